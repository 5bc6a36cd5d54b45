import { randomBytes } from 'node:crypto';
import {
  DamagedDirectoryError,
  RaftError,
  StorageFailedError,
  StorageFormatError,
  StorageFullError,
  storeId,
  type GroupId,
  type StoreId,
  type StoreOrigin,
} from '@lolraft/raft-core';
import { syncDirectory } from '@lolraft/storage-kit';
import {
  damage,
  explain,
  type IdentityFile,
  makePrivate,
  mixed,
  readIdentityFile,
  writeIdentityFile,
} from '@lolraft/storage-kit/internal';
import { DataDirectory } from './files/directory.js';
import { HardStateFile, type SlotChange } from './files/hard-state-file.js';
import { isSameBoot } from './files/openings.js';
import { checkTables } from './files/table-check.js';
import { checkWriteAheadLogs, type TornEnd } from './files/wal-check.js';
import type { GroupLog } from './log/group-log.js';
import { ALL_KEYS, STORE_KEY } from './log/keys.js';
import { adopt, loadGroups } from './log/load.js';
import { seal, unseal } from './log/sealed.js';
import { Database, loadNative } from './native/database.js';
import { claim, release } from './open-directories.js';

const STORE_RECORD_VERSION = 1;
/** Keys that one batch deletes; more would hold up the event loop. */
const DELETES_PER_BATCH = 4096;

/** The parts of a store that is open. */
export interface OpenStore {
  readonly directory: DataDirectory;
  readonly database: Database;
  readonly hardStates: HardStateFile;
  readonly groups: Map<GroupId, GroupLog>;
  readonly file: IdentityFile;
  /** How many times the store has been opened, including this time. */
  readonly opened: number;
  /** The torn tail that was discarded on open. */
  readonly torn: TornEnd | undefined;
}

/**
 * Opens the store in a directory and verifies everything in it.
 * @param create Formats a directory that is empty or missing.
 * @param origin The id and open count that a new store inherits. By default it gets a new id.
 * @throws as `RocksStorage.open` does.
 */
export async function openStore(
  path: string,
  writeBufferBytes: number,
  create: boolean,
  origin?: StoreOrigin,
): Promise<OpenStore> {
  // First, so that a missing RocksDB leaves no files behind that would mark the directory as one of RocksDB.
  await loadNative();
  const directory = create ? await DataDirectory.at(path, true) : await existingDirectory(path);
  claim(directory.root);
  try {
    const formatted = !create || (await directory.inspect()) === 'formatted';
    const fresh = formatted ? undefined : await format(directory, writeBufferBytes, origin);
    if (create) await makePrivate(directory.root);
    if (fresh !== undefined) return await openFormatted(directory, fresh, undefined);
    const { database, torn } = await openDatabase(directory, writeBufferBytes);
    return await openFormatted(directory, database, torn);
  } catch (error) {
    release(directory.root);
    throw await withNodeId(directory, translate(directory.root, error));
  }
}

/** Adds the node id to a damage error, if the store file is still readable. */
export async function withNodeId(directory: DataDirectory, error: unknown): Promise<unknown> {
  if (!(error instanceof DamagedDirectoryError)) return error;
  const file = await readIdentityFile(directory.storeFile).catch(() => undefined);
  return file?.identity === undefined ? error : error.of(file.identity.node);
}

/**
 * Returns the directory of an existing store, without changing it.
 * @throws {StorageFormatError} if the directory is missing or holds no store.
 */
export async function existingDirectory(path: string): Promise<DataDirectory> {
  const directory = await DataDirectory.at(path, false);
  if ((await directory.inspect()) === 'formatted') return directory;
  throw new StorageFormatError(`${directory.root} holds no store of lol: name the data directory of a node`);
}

/** Closes both files, and lets the directory be opened again. */
export async function closeStore({ directory, database, hardStates }: OpenStore): Promise<void> {
  try {
    await hardStates.close();
  } finally {
    await database.close().finally(() => release(directory.root));
  }
}

/** Returns the new database, or undefined if another process has formatted the directory meanwhile. */
async function format(
  directory: DataDirectory,
  writeBufferBytes: number,
  { store, opened }: StoreOrigin = { store: storeId(randomBytes(16).toString('hex')), opened: 0 },
): Promise<Database | undefined> {
  await directory.beginFormatting();
  // RocksDB's lock also guards the directory: only the process that has the database open may change it.
  const database = await Database.open(directory.database, { createIfMissing: true, writeBufferBytes });
  try {
    if ((await directory.inspect()) === 'formatted') {
      await database.close();
      return undefined;
    }
    await requireEmpty(directory, database);
    const value = seal(STORE_KEY, STORE_RECORD_VERSION, Buffer.from(store));
    await database.batch([{ type: 'put', key: STORE_KEY, value }]);
    await HardStateFile.create(directory.hardStateFile, store, opened);
    await syncDirectory(directory.root);
    await writeIdentityFile(directory.storeFile, 'storage-rocksdb', {
      store,
      identity: undefined,
      isFormatting: false,
    });
    return database;
  } catch (error) {
    await database.close();
    throw error;
  }
}

/** Interrupted formatting leaves only the store key. Any other key is real data and must not be overwritten. */
async function requireEmpty(directory: DataDirectory, database: Database): Promise<void> {
  for await (const page of database.scan(ALL_KEYS.gte, ALL_KEYS.lt)) {
    if (page.some(({ key }) => !key.equals(STORE_KEY))) {
      throw damage(`${directory.root} holds data, but its store file is missing`);
    }
  }
}

async function openDatabase(
  directory: DataDirectory,
  writeBufferBytes: number,
): Promise<Pick<OpenStore, 'database' | 'torn'>> {
  // Check the format first: a newer build may use different files.
  await readIdentityFile(directory.storeFile);
  // Check the logs before RocksDB opens them, because it deletes what it cannot read and so hides the damage.
  const torn = await checkWriteAheadLogs(directory.database, await isSameBoot(directory.hardStateFile));
  return { database: await Database.open(directory.database, { createIfMissing: false, writeBufferBytes }), torn };
}

async function openFormatted(
  directory: DataDirectory,
  database: Database,
  torn: TornEnd | undefined,
): Promise<OpenStore> {
  try {
    const file = await readIdentityFile(directory.storeFile);
    await checkStoreRecord(directory, database, file.store);
    const hardStates = await HardStateFile.open(directory.hardStateFile, file.store);
    try {
      await checkTables(directory.database);
      const groups = await reconcile(database, hardStates);
      await directory.endFormatting();
      return { directory, database, hardStates, groups, file, torn, opened: await hardStates.countOpening() };
    } catch (error) {
      await hardStates.close();
      throw error;
    }
  } catch (error) {
    await database.close();
    throw error;
  }
}

export async function checkStoreRecord(directory: DataDirectory, database: Database, store: StoreId): Promise<void> {
  const value = await database.get(STORE_KEY);
  const found =
    value === undefined
      ? undefined
      : unseal(STORE_KEY, STORE_RECORD_VERSION, value, 'the store record').toString('latin1');
  if (found === store) return;
  if (found === undefined) throw damage(`the database in ${directory.database} has lost everything that was in it`);
  throw mixed(`the database in ${directory.database} belongs to store ${found}, and the store file names ${store}`);
}

/**
 * Checks the database against the hard state file, and resolves group creations and removals that a crash interrupted.
 */
async function reconcile(database: Database, hardStates: HardStateFile): Promise<Map<GroupId, GroupLog>> {
  const slots = hardStates.slots();
  const bounds = new Map(slots.filter(({ state }) => state !== 'removing').map(({ group, bound }) => [group, bound]));
  const removing = new Set(slots.filter(({ state }) => state === 'removing').map(({ group }) => group));
  const loaded = await loadGroups(database, bounds, removing);
  const groups = new Map<GroupId, GroupLog>();
  const changes: SlotChange[] = [];
  for (const [group, found] of loaded.groups) {
    const slot = hardStates.get(group);
    if (slot === undefined) {
      throw damage(
        `the database holds group ${group}, and the hard state file does not: its term and its vote are lost`,
      );
    }
    const log = adopt(found, slot);
    groups.set(group, log);
    if (slot.state === 'creating' || slot.bound.index !== log.last.index) {
      changes.push({ group, state: 'live', bound: log.last });
    }
  }
  for (const { group, state } of slots) {
    if (groups.has(group)) continue;
    if (state === 'live') {
      throw damage(`group ${group} is missing from the database, which held its log and its snapshot record`);
    }
    if (state === 'creating') changes.push({ group, state: 'free' });
  }
  await deleteKeys(database, loaded.removed);
  if (changes.length > 0) await hardStates.commit(changes);
  return groups;
}

export async function deleteKeys(database: Database, keys: readonly Buffer[]): Promise<void> {
  for (let at = 0; at < keys.length; at += DELETES_PER_BATCH) {
    await database.batch(keys.slice(at, at + DELETES_PER_BATCH).map((key) => ({ type: 'del', key })));
  }
}

/** Converts an error during open to one of the storage port's errors. */
export function translate(root: string, error: unknown): unknown {
  if (error instanceof RaftError || !(error instanceof Error)) return error;
  const explained = explain(root, error);
  if (explained instanceof RaftError) return explained;
  if (isDiskFull(error)) {
    return new StorageFullError(
      `${root} cannot be opened because its disk is full: free some space (${error.message})`,
    );
  }
  if (/permission denied|read-only file system/i.test(error.message)) {
    return explain(root, Object.assign(new Error(error.message), { code: 'EACCES' }));
  }
  if (/^(corruption|invalid argument|not ?found|io error.*no such file)/i.test(error.message)) {
    return damage(`the database in ${root} is damaged: ${error.message}`, error);
  }
  return new StorageFailedError(`${root} cannot be opened: ${error.message}`, error);
}

export function isDiskFull(error: unknown): boolean {
  return error instanceof Error && /no space left on device|ENOSPC|disk quota|EDQUOT/i.test(error.message);
}
