import { createReadStream } from 'node:fs';
import { cp, mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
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
  type RaftStorage,
  type StoredGroup,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { isCheckpoint, openResource } from '@lolraft/raft-core/internal';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { findRestorePoint, isSqliteFile, listBackups, openArchive, openBundle, SHARDS } from '@lolraft/node/internal';
import { openBucket } from '../node/open-bucket.js';
import { warnOnConsole } from '../open-client.js';

export interface SnapshotData extends StoredSnapshot {
  /** The encoded session table. */
  readonly sessions: readonly Uint8Array[];
}

/** The snapshot and the log of a data directory, an archive or a backup. */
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
/** Attempts to copy a data directory, because a running node may delete a file while it is copied. */
const COPY_ATTEMPTS = 3;

/** Opens the data at `source`, and never changes it. @throws {RaftError} if it is not lol data, or is corrupt. */
export async function openData(source: string, cluster?: string): Promise<StoredData> {
  if (/^s3:\/\//i.test(source)) return openLatestPoint(source, cluster);
  const info = await stat(source).catch((error: unknown) => {
    throw new InvalidArgumentError(
      `replay needs a data directory, an archive or a backup file: ${errorMessage(error)}`,
    );
  });
  if (!info.isDirectory()) return { ...(await openFile(source)), close: async () => {} };
  const { files } = await existingFormat(source);
  if (!(await readdir(source)).includes(files[0])) return openLatestPoint(path.resolve(source), cluster);
  for (let attempt = 1; ; attempt++) {
    try {
      return await openCopy(source);
    } catch (error) {
      if (error instanceof InvalidArgumentError || attempt === COPY_ATTEMPTS) throw error;
    }
  }
}

/** The last backup of an archive and the entries after it, as a restore reads them. */
async function openLatestPoint(location: string, cluster: string | undefined): Promise<StoredData> {
  using opened = await openArchive(location, openBucket);
  const backups = await listBackups(opened.archive);
  if (backups.length === 0)
    throw new InvalidArgumentError(
      `${location} is not the data directory of a node, such as data/shop/n1, and no archive with a backup`,
    );
  const point = await findRestorePoint(
    opened.archive,
    { cluster },
    { onProgress: () => undefined, warn: warnOnConsole },
  );
  if (backups.some(({ history, version }) => history === point.history && version === SHARDS))
    throw new InvalidArgumentError(`${location} has shards: replay needs a cluster without them`);
  const folder = await mkdtemp(path.join(tmpdir(), 'lolraft-replay-'));
  const close = (): Promise<void> => rm(folder, { recursive: true, force: true });
  try {
    await writeFile(path.join(folder, 'point'), point.read());
    return { ...(await openFile(path.join(folder, 'point'))), close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** @param file a backup, or a bundle. */
async function openFile(file: string): Promise<Omit<StoredData, 'close'>> {
  if (await isSqliteFile(file))
    throw new InvalidArgumentError(
      `${file} is a plain SQLite file: pass an archive, or a backup from "raftctl snapshot save"`,
    );
  const bundle = await openBundle(file);
  const opened = await openSnapshot(() => bundle?.backup() ?? createReadStream(file));
  const { index } = opened.snapshot;
  async function* entries(after: number, to: number): AsyncGenerator<EntryBatch> {
    for await (const batch of bundle?.entries(index) ?? []) {
      if (batch.firstIndex > to) return;
      if (batch.lastIndex > after)
        yield batch.slice(Math.max(batch.firstIndex, after + 1), Math.min(batch.lastIndex, to));
    }
  }
  return { ...opened, isComplete: false, lastIndex: bundle?.lastIndex ?? index, entries };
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
  return { snapshot: { index, term, time, sessions, read }, configuration };
}

/** Opens a copy of a data directory, because opening a store writes to it. */
async function openCopy(directory: string): Promise<StoredData> {
  const format = await existingFormat(directory);
  const names = await readdir(directory);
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
        `${directory} has a database, and its log is compacted: replay its archive, or a backup`,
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
