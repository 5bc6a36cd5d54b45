import { type Entry, EntryBatch, type GroupId, InvalidArgumentError, type Proposal } from '@lolraft/raft-core';
import { joinRun } from '../log/entry-runs.js';
import type { GroupLog } from '../log/group-log.js';
import { withStore } from './with-store.js';

/** See `DirectoryFormat.replaceEntry`. */
export async function replaceEntry(
  path: string,
  group: GroupId,
  index: number,
  replacement: (entry: Entry) => Promise<Proposal> | Proposal,
): Promise<void> {
  await withStore(path, { create: false }, async ({ log, marks, directory }) => {
    const found = log.groups.get(group);
    if (found === undefined) {
      const names = Array.from(log.groups.all(), (each) => each.group);
      throw new InvalidArgumentError(`${directory.root} has no group ${group}, only ${names.join(', ')}`);
    }
    checkReplaceable(found, index);
    // A block has a single location, so rewrite all of it, as when an old segment is emptied.
    const position = found.blocks.find(index);
    const [first, last] = [found.blocks.first(position), found.blocks.last(position)];
    const block = await readAll(first, last, (from) => log.read(found, from, last, Infinity));
    const entry = block.entry(index);
    const put = EntryBatch.pack(index, entry.term, entry.time, [await replacement(entry)]);
    const pieces = [block.slice(first, index - 1), put, block.slice(index + 1)].filter(({ count }) => count > 0);
    const { run, bytes } = joinRun(pieces, true);
    await log.write([{ change: { group, entries: run }, bytes }]);
    await marks.advance(log.end);
  });
}

/** @throws {InvalidArgumentError} */
function checkReplaceable({ group, state }: GroupLog, index: number): void {
  const { firstIndex, lastIndex, snapshot } = state ?? { firstIndex: 1, lastIndex: 0, snapshot: { index: 0 } };
  if (!(index >= firstIndex && index <= lastIndex))
    throw new InvalidArgumentError(
      `the log of group ${group} holds entries ${firstIndex} to ${lastIndex}, not ${index}`,
    );
  if (index <= snapshot.index)
    throw new InvalidArgumentError(`the snapshot at ${snapshot.index} covers entry ${index}`);
}

async function readAll(first: number, last: number, read: (from: number) => Promise<EntryBatch>): Promise<EntryBatch> {
  const batches: EntryBatch[] = [];
  for (let next = first; next <= last; ) {
    const batch = await read(next);
    batches.push(batch);
    next = batch.lastIndex + 1;
  }
  return EntryBatch.concat(batches);
}
