import type { SnapshotPart, StreamItem } from '@lolraft/raft-core';
import { ProtocolError } from '@lolraft/raft-core/client/internal';

/**
 * Yields the parts of a snapshot and checks that they are complete. Otherwise a truncated backup would go unnoticed
 * until it is needed.
 * @throws {ProtocolError} on a gap, a part of another snapshot, or a premature end.
 */
export async function* checkedSnapshotParts(
  items: AsyncIterable<StreamItem>,
  unexpectedItem: () => Error,
): AsyncGenerator<SnapshotPart, void, undefined> {
  let first: SnapshotPart | undefined;
  let nextOffset = 0;
  for await (const item of items) {
    if (item.type !== 'snapshotPart') throw unexpectedItem();
    first ??= item;
    const { index, size, offset, bytes } = item;
    if (index !== first.index || size !== first.size)
      throw new ProtocolError(`the snapshot at ${first.index} continues with a part of the one at ${index}`);
    if (offset !== nextOffset || offset + bytes.length > size)
      throw new ProtocolError(
        `a part of ${bytes.length} bytes comes at ${offset} of ${size}, expected at ${nextOffset}`,
      );
    nextOffset += bytes.length;
    yield item;
  }
  if (first === undefined) throw new ProtocolError('a snapshot ends before its first part');
  if (nextOffset !== first.size) throw new ProtocolError(`a snapshot of ${first.size} bytes ends after ${nextOffset}`);
}
