import {
  DamagedDirectoryError,
  type GroupId,
  type InspectedEntry,
  type InspectedGroup,
  RaftError,
  type StoreId,
  type StoreIdentity,
  type StoreInspection,
} from '@lolraft/raft-core';
import { type IdentityFile, readIdentityFile } from '@lolraft/storage-kit/internal';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { DataDirectory } from '../files/directory.js';
import { HardStateFile } from '../files/hard-state-file.js';
import type { Slot } from '../files/slot.js';
import { checkTables } from '../files/table-check.js';
import { decodeGroupRecord, type GroupRecord } from '../log/group-record.js';
import { ALL_KEYS, blockKey, groupPrefix, parseKey } from '../log/keys.js';
import { isSameBoot } from '../files/openings.js';
import { checkWriteAheadLogs } from '../files/wal-check.js';
import { Database } from '../native/database.js';
import { claim, release } from '../open-directories.js';
import { checkStoreRecord, existingDirectory, withNodeId, translate } from '../open-store.js';
import { LogWalk, requireRecord } from './walk-log.js';

export interface InspectorOptions {
  /**
   * Opens the database even if that destroys data: RocksDB deletes everything after damage in its write-ahead log. Use
   * it only on a copy of a directory. Default: false.
   */
  readonly isCopy?: boolean;
}

const WRITE_BUFFER_BYTES = 4 * 1024 * 1024;
const MAX_U32 = 0xffff_ffff;

/**
 * Inspects the data directory of a stopped node, even one too damaged to start. Opening RocksDB flushes its
 * write-ahead log to tables, as a normal start does. No stored state changes.
 */
export class StoreInspector implements StoreInspection {
  readonly path: string;
  readonly store: StoreId;
  readonly identity: StoreIdentity | undefined;
  readonly groups: readonly InspectedGroup[];
  /** Human-readable problems, other than those of individual entries. */
  readonly problems: readonly string[];
  readonly #database: Database;
  readonly #records: ReadonlyMap<GroupId, GroupRecord>;

  private constructor(directory: DataDirectory, file: IdentityFile, database: Database, found: Findings) {
    this.path = directory.root;
    this.store = file.store;
    this.identity = file.identity;
    this.problems = found.problems;
    this.#database = database;
    this.#records = found.records;
    const names = new Set([...found.records.keys(), ...found.slots.keys()]);
    this.groups = [...names].sort().map((group) => inspected(group, found.records.get(group), found.slots.get(group)));
  }

  /**
   * @throws {StorageFormatError} if there is no store, or a newer build wrote it.
   * @throws {StorageLockedError} if the node is running.
   * @throws {CorruptionError} if nothing is readable, or opening the store would destroy the remaining data.
   */
  static async open(path: string, allOptions: InspectorOptions = {}): Promise<StoreInspector> {
    warnOfUnknownOptions('StoreInspector.open', allOptions, { isCopy: true });
    const { isCopy = false } = allOptions;
    const directory = await existingDirectory(path);
    claim(directory.root);
    try {
      const file = await readIdentityFile(directory.storeFile);
      const problems = new Problems(isCopy);
      await problems.attemptCritical(async () => {
        await checkWriteAheadLogs(directory.database, await isSameBoot(directory.hardStateFile));
      });
      const options = { createIfMissing: false, writeBufferBytes: WRITE_BUFFER_BYTES };
      const database = await Database.open(directory.database, options);
      try {
        return new StoreInspector(directory, file, database, await scanStore(directory, file, database, problems));
      } catch (error) {
        await database.close();
        throw error;
      }
    } catch (error) {
      release(directory.root);
      throw await withNodeId(directory, translate(directory.root, error));
    }
  }

  /**
   * The entries of a group from `from` to `to`, in order, including damaged ones.
   * @throws {CorruptionError} if the group's record, which holds its first index, is missing.
   */
  async *entries(group: GroupId, from = 0, to = Infinity): AsyncGenerator<InspectedEntry, void, undefined> {
    const record = requireRecord(this.#records.get(group), group);
    const prefix = groupPrefix(group);
    const start = Math.max(from, record.firstIndex);
    const reach = this.groups.find((each) => each.group === group)?.reach ?? 0;
    const walk = new LogWalk(record, start);
    const [lowest, highest] = [blockKey(prefix, start, 0), blockKey(prefix, Number.MAX_SAFE_INTEGER, MAX_U32)];
    try {
      for await (const page of this.#database.scan(lowest, highest)) {
        for (const stored of page) {
          for (const entry of walk.block(stored)) {
            if (entry.index > to) return;
            yield entry;
          }
        }
      }
    } catch (error) {
      if (!(error instanceof DamagedDirectoryError)) throw error;
      yield walk.unreadable(error.what);
      return;
    }
    yield* walk.end(Math.min(reach, to));
  }

  async close(): Promise<void> {
    await this.#database.close().finally(() => release(this.path));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

interface Findings {
  readonly records: ReadonlyMap<GroupId, GroupRecord>;
  readonly slots: ReadonlyMap<GroupId, Slot>;
  readonly problems: readonly string[];
}

function inspected(group: GroupId, record: GroupRecord | undefined, slot: Slot | undefined): InspectedGroup {
  return {
    group,
    hardState: slot?.hardState,
    snapshot: record?.snapshot,
    firstIndex: record?.firstIndex ?? 0,
    // If the log is empty, the bound is the snapshot's position.
    reach: Math.max(record?.lastIndex ?? 0, slot?.bound.index ?? 0),
  };
}

/** Collects human-readable problems. The damaged parts are skipped. */
class Problems {
  readonly found: string[] = [];
  /** Whether to continue even if that may destroy the remaining data. */
  readonly #isCopy: boolean;

  constructor(isCopy: boolean) {
    this.#isCopy = isCopy;
  }

  add(error: unknown): void {
    if (!(error instanceof RaftError)) throw error;
    this.found.push(error instanceof DamagedDirectoryError ? error.what : error.message);
  }

  /** @throws the error of `part`, unless this is a copy: continuing could destroy the remaining data. */
  async attemptCritical(part: () => Promise<void>): Promise<void> {
    try {
      await part();
    } catch (error) {
      if (!this.#isCopy) throw error;
      this.add(error);
    }
  }

  async attempt<T>(part: () => Promise<T>): Promise<T | undefined> {
    try {
      return await part();
    } catch (error) {
      this.add(error);
      return undefined;
    }
  }
}

async function scanStore(
  directory: DataDirectory,
  file: IdentityFile,
  database: Database,
  found: Problems,
): Promise<Findings> {
  const problems = found.found;
  const attempt = found.attempt.bind(found);
  await attempt(() => checkStoreRecord(directory, database, file.store));
  await attempt(() => checkTables(directory.database));
  const slots = (await attempt(() => readSlots(directory, file))) ?? [];
  const records = new Map<GroupId, GroupRecord>();
  const groups = new Set<GroupId>();
  await found.attemptCritical(async () => {
    for await (const page of database.scan(ALL_KEYS.gte, ALL_KEYS.lt)) {
      for (const { key, value } of page) {
        const parsed = parseKey(key);
        if (parsed === undefined) problems.push('the database has a key that this build cannot have written');
        if (parsed === undefined || parsed.kind === 'store') continue;
        groups.add(parsed.group);
        if (parsed.kind !== 'record') continue;
        await attempt(async () =>
          records.set(parsed.group, decodeGroupRecord(key, value, `the record of group ${parsed.group}`)),
        );
      }
    }
  });
  const live = slots.filter(({ group, state }) => state === 'live' || (state === 'creating' && groups.has(group)));
  const known = new Map(live.map((slot) => [slot.group, slot]));
  const removing = new Set(slots.filter(({ state }) => state === 'removing').map(({ group }) => group));
  for (const group of removing) {
    records.delete(group);
    groups.delete(group);
  }
  for (const group of groups)
    if (!known.has(group)) problems.push(`group ${group} has no hard state: its term and its vote are lost`);
  for (const group of known.keys())
    if (!groups.has(group)) problems.push(`group ${group} is missing from the database`);
  return { records, slots: known, problems };
}

async function readSlots(directory: DataDirectory, file: IdentityFile): Promise<Slot[]> {
  const hardStates = await HardStateFile.open(directory.hardStateFile, file.store);
  const slots = hardStates.slots();
  await hardStates.close();
  return slots;
}
