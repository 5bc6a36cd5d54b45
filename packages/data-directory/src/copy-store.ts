import {
  CorruptionError,
  type EntryBatch,
  type RaftStorage,
  type SnapshotRecord,
  type StoredGroup,
  type StoredState,
} from '@lolraft/raft-core';
import { BLANK_CONFIGURATION, encodeSnapshotRecord } from '@lolraft/raft-core/internal';

const PAGE_BYTES = 1024 * 1024;

/** Copies the contents of a store into a new store with the same id. */
export async function copyStore(state: StoredState, from: RaftStorage, to: RaftStorage): Promise<void> {
  if (state.identity !== undefined) await to.bind(state.identity);
  for (const stored of state.groups) {
    const { group, hardState, snapshot, notes, firstIndex, commitIndex } = stored;
    // If the log has entries that its snapshot covers, write a placeholder snapshot record first. Otherwise the new
    // log would start after the snapshot.
    const isTrailing = firstIndex <= snapshot.index;
    const initialRecord = isTrailing ? recordBefore(firstIndex, snapshot) : snapshot;
    await to.write([{ group, hardState, snapshot: initialRecord, ...(notes === undefined ? undefined : { notes }) }]);
    for await (const batch of pages(from, stored)) await to.write([{ group, entries: [batch] }]);
    if (isTrailing) await to.write([{ group, snapshot }]);
    if (commitIndex !== undefined) to.noteCommit?.(group, commitIndex);
  }
  // A storage records a group as removed only if the group existed.
  for (const group of state.removed ?? []) {
    await to.write([{ group, snapshot: recordBefore(1, { configuration: BLANK_CONFIGURATION, version: 1 }) }]);
    await to.removeGroup(group);
  }
}

function recordBefore(
  firstIndex: number,
  { configuration, version }: Pick<SnapshotRecord, 'configuration' | 'version'>,
): SnapshotRecord {
  return {
    tag: undefined,
    index: firstIndex - 1,
    term: 0,
    time: 0,
    configuration,
    configurationIndex: 0,
    size: 0,
    checksum: 0,
    version,
  };
}

async function* pages(storage: RaftStorage, { group, firstIndex, lastIndex }: StoredGroup): AsyncGenerator<EntryBatch> {
  for (let next = firstIndex; next <= lastIndex; ) {
    const batch = await storage.read(group, next, lastIndex, PAGE_BYTES);
    yield batch;
    next = batch.lastIndex + 1;
  }
}

/**
 * Compares the contents of two stores, byte for byte.
 * @throws {CorruptionError} at the first difference.
 */
export async function compareStores(
  expected: StoredState,
  from: RaftStorage,
  found: StoredState,
  to: RaftStorage,
): Promise<void> {
  expectSame('the store', ownerOf(expected), ownerOf(found));
  if ((found.opened ?? 0) <= (expected.opened ?? 0)) throw mismatchError('how often the store was opened');
  expectSame('the groups that were removed', [...(found.removed ?? [])].sort(), [...(expected.removed ?? [])].sort());
  const groups = new Map(found.groups.map((each) => [each.group, each]));
  expectSame('the groups', [...groups.keys()].sort(), expected.groups.map(({ group }) => group).sort());
  for (const group of expected.groups) {
    expectSame(`the state of group ${group.group}`, stateOf(group), stateOf(groups.get(group.group)));
    for await (const batch of pages(from, group)) await compareEntries(group, batch, to);
  }
}

async function compareEntries({ group }: StoredGroup, batch: EntryBatch, to: RaftStorage): Promise<void> {
  for (let next = batch.firstIndex; next <= batch.lastIndex; ) {
    const copy = await to.read(group, next, batch.lastIndex, PAGE_BYTES);
    if (Buffer.compare(copy.bytes, batch.slice(next, copy.lastIndex).bytes) !== 0)
      throw mismatchError(`an entry from ${next} to ${copy.lastIndex} of group ${group}`);
    next = copy.lastIndex + 1;
  }
}

function ownerOf({ store, identity }: StoredState): unknown[] {
  return [store, identity?.cluster, identity?.node];
}

function stateOf(group: StoredGroup | undefined): unknown[] {
  if (group === undefined) return [];
  const { hardState, snapshot, firstIndex, lastIndex, commitIndex = 0, notes } = group;
  const bytes = [encodeSnapshotRecord(snapshot), notes ?? new Uint8Array(0)];
  return [
    ...[hardState.term, hardState.votedFor, firstIndex, lastIndex, commitIndex],
    ...bytes.map((each) => Buffer.from(each).toString('base64')),
  ];
}

function expectSame(what: string, expected: unknown, found: unknown): void {
  if (JSON.stringify(expected) !== JSON.stringify(found)) throw mismatchError(what);
}

function mismatchError(what: string): CorruptionError {
  return new CorruptionError(`the copy differs in ${what}, so the directory was left as it is: report this fault`);
}
