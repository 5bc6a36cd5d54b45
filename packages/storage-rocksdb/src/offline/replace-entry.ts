import { type Entry, EntryBatch, type GroupId, InvalidArgumentError, type Proposal } from '@lolraft/raft-core';
import { blockKey } from '../log/keys.js';
import { readBlock } from '../log/read.js';
import { closeStore, openStore } from '../open-store.js';

const WRITE_BUFFER_BYTES = 4 * 1024 * 1024;

/**
 * Replaces one entry in the data directory of a stopped node, keeping its index, term and time. Do this on all
 * members: otherwise their states diverge, and Raft cannot detect it.
 *
 * @param replacement Receives the old entry. If it throws, nothing changes.
 * @throws {InvalidArgumentError} if the log lacks the entry, or a snapshot already includes its effect.
 * @throws as `RocksStorage.open` does.
 */
export async function replaceEntry(
  path: string,
  group: GroupId,
  index: number,
  replacement: (entry: Entry) => Promise<Proposal> | Proposal,
): Promise<void> {
  const store = await openStore(path, WRITE_BUFFER_BYTES, false);
  try {
    const log = store.groups.get(group);
    const state = log?.state;
    if (log === undefined || state === undefined)
      throw new InvalidArgumentError(
        `${store.directory.root} has no group ${group}, only ${[...store.groups.keys()].join(', ')}`,
      );
    if (!(index >= state.firstIndex && index <= state.lastIndex))
      throw new InvalidArgumentError(
        `the log of group ${group} holds entries ${state.firstIndex} to ${state.lastIndex}, not ${index}`,
      );
    if (index <= state.snapshot.index)
      throw new InvalidArgumentError(`the snapshot at ${state.snapshot.index} covers entry ${index}`);
    const { blocks, prefix } = log;
    const position = blocks.find(index);
    const block = await readBlock(store.database, log, position);
    const { term, time } = block.entry(index);
    const put = EntryBatch.pack(index, term, time, [await replacement(block.entry(index))]);
    const pieces = [block.slice(block.firstIndex, index - 1), put, block.slice(index + 1)];
    const { bytes } = EntryBatch.concat(pieces.filter(({ count }) => count > 0));
    const value = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    // The key stays the same, because it depends only on the block's last index and epoch.
    const key = blockKey(prefix, blocks.last(position), blocks.epoch(position));
    await store.database.batch([{ type: 'put', key, value }]);
  } finally {
    await closeStore(store);
  }
}
