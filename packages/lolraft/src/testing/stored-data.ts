import { createReadStream } from 'node:fs';
import { cp, mkdtemp, readdir, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { errorMessage } from '@lolraft/app/internal';
import { existingFormat } from '@lolraft/data-directory';
import {
  type Configuration,
  CorruptionError,
  DEFAULT_GROUP,
  type EntryBatch,
  InvalidArgumentError,
  openResource,
  type ResourceHeader,
  type RaftStorage,
  type StoredGroup,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { isCheckpoint } from '@lolraft/raft-core/internal';
import { FsSnapshots } from '@lolraft/snapshot-fs';

export interface SnapshotData extends StoredSnapshot {
  /** The encoded session table. */
  readonly sessions: readonly Uint8Array[];
  readonly digests: Pick<ResourceHeader, 'results' | 'checks'>;
}

/** The snapshot and the log of a data directory or a backup. */
export interface StoredData {
  readonly snapshot: SnapshotData | undefined;
  readonly configuration: Configuration;
  /** Whether the log reaches back to the start of the cluster. */
  readonly isComplete: boolean;
  readonly lastIndex: number;
  /** The entries after `after`, up to `to`. */
  entries(after: number, to: number): AsyncIterable<EntryBatch> | Iterable<EntryBatch>;
  close(): Promise<void>;
}

const SNAPSHOTS = 'snapshots';
const BATCH_BYTES = 256 * 1024;
/** A running node may delete a file while it is copied. */
const COPY_ATTEMPTS = 3;

/** Never changes `source`. @throws {RaftError} if it is not lol data, or is corrupt. */
export async function openData(source: string): Promise<StoredData> {
  const info = await stat(source).catch((error: unknown) => {
    throw new InvalidArgumentError(`replay needs a data directory or a backup file: ${errorMessage(error)}`);
  });
  if (!info.isDirectory()) {
    const opened = await openSnapshot(() => createReadStream(source));
    return { ...opened, isComplete: false, lastIndex: opened.snapshot.index, entries: () => [], close: async () => {} };
  }
  for (let attempt = 1; ; attempt++) {
    try {
      return await openCopy(source);
    } catch (error) {
      if (error instanceof InvalidArgumentError || attempt === COPY_ATTEMPTS) throw error;
    }
  }
}

async function openSnapshot(
  open: () => AsyncIterable<Uint8Array>,
): Promise<{ readonly snapshot: SnapshotData; readonly configuration: Configuration }> {
  const { header, sessions, state } = await openResource(open());
  // Reading verifies the checksums, so that damage is not taken for a fault of the app.
  for await (const _ of state);
  const { index, term, time, configuration } = header;
  async function* read(): AsyncGenerator<Uint8Array, void, undefined> {
    yield* (await openResource(open())).state;
  }
  return { snapshot: { index, term, time, sessions, digests: header, read }, configuration };
}

/** Opening a store writes to it, so a copy is opened. */
async function openCopy(directory: string): Promise<StoredData> {
  const format = await existingFormat(directory);
  const names = await readdir(directory);
  if (!names.includes(format.files[0]))
    throw new InvalidArgumentError(`${directory} is not the data directory of a node, such as data/shop/n1`);
  const copy = await mkdtemp(path.join(tmpdir(), 'lolraft-replay-'));
  const snapshots = new FsSnapshots(path.join(copy, SNAPSHOTS));
  let storage: RaftStorage | undefined;
  const close = async (): Promise<void> => {
    await Promise.all([storage?.close(), snapshots.close()]);
    await rm(copy, { recursive: true, force: true });
  };
  try {
    // A process that closes RocksDB's file LOCK loses its lock, and the node may run in this process.
    const options = {
      recursive: true,
      dereference: true,
      filter: (file: string) => !/^LOCK\b/.test(path.basename(file)),
    };
    for (const name of [...format.files, SNAPSHOTS].filter((each) => names.includes(each)))
      await cp(path.join(directory, name), path.join(copy, name), options);
    const opened = await format.open(copy, { create: false });
    storage = opened;
    const { groups } = await opened.load();
    const [group] = groups;
    if (group?.group !== DEFAULT_GROUP || groups.length > 1)
      throw new InvalidArgumentError(`${directory} has ${groups.length} groups: replay needs a node without shards`);
    const { configuration } = group.snapshot;
    // A database is changed in place, so the state at its checkpoint no longer exists.
    const tag = isCheckpoint(group.snapshot) ? undefined : group.snapshot.tag;
    if (isCheckpoint(group.snapshot) && group.firstIndex > 1)
      throw new InvalidArgumentError(
        `${directory} has a database, and its log is compacted: replay a backup, or the directory of a newer cluster`,
      );
    if (tag !== undefined && !names.includes(SNAPSHOTS))
      throw new InvalidArgumentError(`the snapshots of ${directory} are in another store: replay a backup instead`);
    return {
      snapshot: tag && (await openSnapshot(() => snapshots.open(tag))).snapshot,
      configuration,
      isComplete: group.firstIndex === 1,
      lastIndex: group.lastIndex,
      entries: (after, to) => readLog(opened, group, after, to),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

async function* readLog(
  storage: RaftStorage,
  { group }: StoredGroup,
  after: number,
  to: number,
): AsyncGenerator<EntryBatch> {
  for (let next = after + 1; next <= to; ) {
    const batch = await storage.read(group, next, to, BATCH_BYTES);
    if (batch.firstIndex !== next || batch.count === 0) throw new CorruptionError(`entry ${next} is missing`);
    batch.verify();
    yield batch;
    next = batch.lastIndex + 1;
  }
}
