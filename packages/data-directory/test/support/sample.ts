import { access, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import {
  clusterId,
  EntryBatch,
  EntryKind,
  type GroupId,
  groupId,
  nodeId,
  type RaftStorage,
  type SnapshotRecord,
} from '@lolraft/raft-core';
import { encodeSnapshotRecord } from '@lolraft/raft-core/internal';

export const MAIN = groupId('main');
export const IDENTITY = { cluster: clusterId('ab'.repeat(16)), node: nodeId('n1') };
const N2 = nodeId('n2');

/** Creates a folder, in memory if possible, because these tests open and sync hundreds of stores. */
export async function temporaryFolder(): Promise<string> {
  const parent = await access('/dev/shm').then(
    () => '/dev/shm',
    () => tmpdir(),
  );
  return mkdtemp(path.join(parent, 'lol-data-'));
}

export function removeFolder(folder: string): Promise<void> {
  return rm(folder, { recursive: true, force: true });
}

export function commands(first: number, count: number, term = 1, bytes = 40): EntryBatch {
  const proposals = Array.from({ length: count }, (_, i) => ({
    ...{ kind: EntryKind.Command, session: 0, sequence: first + i },
    payload: new Uint8Array(bytes).fill((first + i) * 7 + term),
  }));
  return EntryBatch.pack(first, term, first, proposals);
}

const BOOTSTRAP_RECORD: SnapshotRecord = {
  ...{ tag: undefined, index: 0, term: 0, time: 0, configurationIndex: 0, size: 0, checksum: 0, version: 1 },
  configuration: {
    voters: [{ id: IDENTITY.node, address: 'ws://127.0.0.1:7001' }],
    ...{ outgoing: [], learners: [], clusterVersion: 1 },
  },
};

function snapshotAt(index: number, term: number): SnapshotRecord {
  return { ...BOOTSTRAP_RECORD, index, term, time: index, tag: new Uint8Array([1, 2, 3]), size: 9, checksum: 7 };
}

/**
 * Writes groups in every state: a log that starts before its snapshot, one longer than a page, an empty one after a
 * snapshot, a freshly bootstrapped group, a blank group, and a removed group.
 */
export async function fill(storage: RaftStorage): Promise<void> {
  await storage.bind(IDENTITY);
  const found = (name: string): GroupId => groupId(name);
  const hardState = { term: 1, votedFor: undefined };
  await storage.write([
    { group: MAIN, hardState, snapshot: BOOTSTRAP_RECORD, notes: new Uint8Array([5, 6]) },
    { group: found('long'), hardState, snapshot: BOOTSTRAP_RECORD },
    { group: found('empty'), hardState, snapshot: BOOTSTRAP_RECORD },
    { group: found('new'), hardState: { term: 4, votedFor: N2 }, snapshot: BOOTSTRAP_RECORD },
    {
      group: found('blank'),
      snapshot: { ...BOOTSTRAP_RECORD, configuration: { voters: [], outgoing: [], learners: [], clusterVersion: 1 } },
    },
  ]);
  for (let i = 0; i < 3; i++) await storage.write([{ group: MAIN, entries: [commands(i * 10 + 1, 10)] }]);
  await storage.write([
    { group: MAIN, snapshot: snapshotAt(12, 1), compactTo: 4, hardState: { term: 3, votedFor: N2 } },
  ]);
  await storage.write([{ group: MAIN, truncateFrom: 28, entries: [commands(28, 6, 3)] }]);
  for (let i = 0; i < 4; i++)
    await storage.write([{ group: found('long'), entries: [commands(i * 100 + 1, 100, 1, 3000)] }]);
  await storage.write([{ group: found('empty'), entries: [commands(1, 5)] }]);
  await storage.write([{ group: found('empty'), snapshot: snapshotAt(5, 1), compactTo: 5 }]);
  storage.noteCommit?.(MAIN, 30);
  await storage.write([{ group: found('gone'), hardState, snapshot: BOOTSTRAP_RECORD }]);
  await storage.removeGroup(found('gone'));
}

/** A store's contents, except for its open count, as comparable text. */
export async function dump(storage: RaftStorage): Promise<string> {
  const { store, identity, groups, removed } = await storage.load();
  const parts: unknown[] = [store, identity?.cluster, identity?.node, removed];
  for (const found of groups.toSorted((a, b) => (a.group < b.group ? -1 : 1))) {
    const { group, hardState, snapshot, firstIndex, lastIndex, commitIndex = 0, notes = new Uint8Array(0) } = found;
    let packed = '';
    for (let next = firstIndex; next <= lastIndex; ) {
      const batch = await storage.read(group, next, lastIndex, 1 << 20);
      packed += Buffer.from(batch.bytes).toString('latin1');
      next = batch.lastIndex + 1;
    }
    const record = Buffer.from(encodeSnapshotRecord(snapshot)).toString('hex');
    parts.push([group, hardState.term, hardState.votedFor, record, firstIndex, lastIndex, commitIndex, [...notes]]);
    parts.push(packed);
  }
  return JSON.stringify(parts);
}
