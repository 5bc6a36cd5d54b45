import { setTimeout } from 'node:timers/promises';
import {
  ClosedError,
  CorruptionError,
  type EntryBatch,
  type GroupId,
  type GroupWrite,
  IdentityMismatchError,
  InternalError,
  InvalidArgumentError,
  RaftError,
  type RaftStorage,
  type StorageCapabilities,
  StorageFailedError,
  type StoredGroup,
  type StoredState,
  type StoreIdentity,
} from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import {
  allocateYoungGarbage,
  isRefusal,
  readNotesFile,
  writeIdentityFile,
  writeNotesFile,
} from '@lolraft/storage-kit/internal';
import { compactionFailure, CompactionMonitor } from './compaction-monitor.js';
import type { SlotChange } from './files/hard-state-file.js';
import { RocksSpaceGuard } from './files/space.js';
import type { TornEnd } from './files/wal-check.js';
import { deleteCompacted, rewriteFiles, stepsToDelete, storedBytes } from './log/erase.js';
import { GroupLog, type WritePlan } from './log/group-log.js';
import { copySnapshot } from './log/group-record.js';
import { blockKey } from './log/keys.js';
import { readBlock, readEntries } from './log/read.js';
import { LowerBounds } from './lower-bounds.js';
import { closeStore, deleteKeys, isDiskFull, openStore, type OpenStore } from './open-store.js';
import { SpaceKeeper } from './space-keeper.js';
import { checkOptions, type RocksStorageOptions } from './options.js';

/** How long a read waits for a free file descriptor, which connections may have taken, and how often it tries. */
const DESCRIPTOR_WAIT_MS = 10_000;
const DESCRIPTOR_RETRY_MS = 20;

/**
 * Stores any number of groups in one directory: logs and snapshot records in a RocksDB database, and hard states in a
 * small separate file. Acknowledged writes survive a crash or a power loss. `docs/reference/durability.md` says which
 * damage cannot be detected. One sync is in flight at a time, so libuv's default thread pool is enough.
 */
export class RocksStorage implements RaftStorage {
  readonly capabilities: StorageCapabilities = { durable: true, remembers: true };
  readonly #store: OpenStore;
  readonly #groups: Map<GroupId, GroupLog>;
  readonly #space: SpaceKeeper;
  readonly #bounds: LowerBounds;
  readonly #compactions: CompactionMonitor;
  #identity: StoreIdentity | undefined;
  /** The change in progress. There is at most one. */
  #change: Promise<void> | undefined;
  #failure: StorageFailedError | undefined;
  #closing: Promise<void> | undefined;

  private constructor(store: OpenStore, options: Required<RocksStorageOptions>) {
    this.#store = store;
    this.#groups = store.groups;
    this.#identity = store.file.identity;
    const onFailure = (error: unknown): void => void this.#poison(error);
    const guard = new RocksSpaceGuard(store.directory.root, options.reserveBytes);
    this.#space = new SpaceKeeper(store.database, guard, onFailure);
    this.#bounds = new LowerBounds(store.hardStates, store.groups, options.boundIntervalMs, onFailure);
    this.#compactions = new CompactionMonitor(store.database, store.directory.database, onFailure);
  }

  /**
   * Opens the store in a directory and verifies everything in it. Formats an empty or missing directory, unless
   * `create` is false. Takes time proportional to the size of the log.
   *
   * @throws {StorageLockedError} if the store is already open, in this or another process.
   * @throws {StorageFormatError} if the path is a file, the directory holds something else, or a newer build formatted
   * it.
   * @throws {CorruptionError} if acknowledged state is damaged or missing. The store never opens without it.
   * @throws {StorageFullError} if the disk is too full to open the store.
   * @throws {StorageFailedError} if the directory cannot be read and written, or RocksDB's native code does not load.
   * @throws {InvalidArgumentError} if an option is out of range.
   */
  static async open(path: string, options: RocksStorageOptions = {}): Promise<RocksStorage> {
    const checked = checkOptions(options);
    return new RocksStorage(await openStore(path, checked.writeBufferBytes, checked.create), checked);
  }

  /**
   * The unreadable tail of the log that was discarded on open, if any. It is either an unacknowledged write that a
   * crash tore, or a write that the disk lost.
   */
  get tornEnd(): TornEnd | undefined {
    return this.#store.torn;
  }

  /** @internal The directory in which a node keeps the files that the offline tools need. */
  get storeDirectory(): string {
    return this.#store.directory.root;
  }

  async load(): Promise<StoredState> {
    this.#checkUsable();
    const notes = await readNotesFile(this.#path);
    return {
      store: this.#store.file.store,
      identity: this.#identity === undefined ? undefined : { ...this.#identity },
      groups: [...this.#groups.values()].flatMap(({ state }) => copyOf(state) ?? []),
      removed: this.#store.hardStates.slots().flatMap(({ group, state }) => (state === 'removing' ? [group] : [])),
      opened: this.#store.opened,
      ...notes,
    };
  }

  async writeNotes(notes: Uint8Array): Promise<void> {
    const copy = Uint8Array.from(notes);
    await this.#exclusively(() => writeNotesFile(this.#path, copy));
  }

  async bind({ cluster, node }: StoreIdentity): Promise<void> {
    await this.#exclusively(async () => {
      const owner = this.#identity;
      if (owner === undefined) {
        const identity = { cluster, node };
        const { directory, file } = this.#store;
        await writeIdentityFile(directory.storeFile, 'storage-rocksdb', { ...file, identity });
        this.#identity = identity;
      } else if (owner.cluster !== cluster || owner.node !== node) {
        throw new IdentityMismatchError(
          `${this.#path} belongs to node ${owner.node} of cluster ${owner.cluster}, not to ${node} of ${cluster}: ` +
            'name the directory of this node, or a new one',
        );
      }
    });
  }

  async write(writes: readonly GroupWrite[]): Promise<void> {
    allocateYoungGarbage(writes);
    await this.#exclusively(() => this.#write(writes));
  }

  async checkSpace(bytes: number): Promise<void> {
    this.#checkUsable();
    await this.#space.check(bytes);
  }

  /** @internal */
  async eraseCompacted(exclusively: (step: () => Promise<void>) => Promise<void>): Promise<void> {
    const { database } = this.#store;
    const change = (step: () => Promise<void>): Promise<void> => exclusively(() => this.#exclusively(step));
    let bytes = 0;
    for (const log of [...this.#groups.values()]) {
      for (let left = stepsToDelete(log); left > 0; left--)
        await change(async () => {
          if (this.#groups.get(log.group) === log) await deleteCompacted(database, log);
        });
      bytes += storedBytes(log);
    }
    await this.checkSpace(bytes);
    const isRewritten = await rewriteFiles(database, (batch) => change(() => database.batch(batch)));
    if (!isRewritten) throw await compactionFailure(this.#store.directory.database);
  }

  noteCommit(group: GroupId, index: number): void {
    if (this.#closing === undefined && this.#failure === undefined) this.#bounds.noteCommit(group, index);
  }

  async read(group: GroupId, from: number, to: number, maxBytes: number): Promise<EntryBatch> {
    const deadline = performance.now() + DESCRIPTOR_WAIT_MS;
    for (;;) {
      this.#checkUsable();
      const log = this.#groups.get(group);
      if (log === undefined) throw new CorruptionError(`group ${group} is not in ${this.#path}`);
      const { version } = log;
      try {
        return await readEntries(this.#store.database, log, from, to, maxBytes);
      } catch (error) {
        if (isOutOfDescriptors(error) && performance.now() < deadline) {
          await setTimeout(DESCRIPTOR_RETRY_MS);
          continue;
        }
        // A concurrent write may have split the block and so moved the entries. If so, retry.
        if (!(error instanceof CorruptionError)) throw error instanceof RaftError ? error : this.#poison(error);
        await this.#change?.catch(() => undefined);
        if (log.version === version) throw error;
      }
    }
  }

  async loadGroup(group: GroupId): Promise<StoredGroup | undefined> {
    this.#checkUsable();
    return copyOf(this.#groups.get(group)?.state);
  }

  async removeGroup(group: GroupId): Promise<void> {
    await this.#exclusively(async () => {
      const log = this.#groups.get(group);
      if (log === undefined) return;
      const { database, hardStates } = this.#store;
      this.#groups.delete(group);
      this.#bounds.forget(group);
      const { blocks, garbage, prefix } = log;
      const keys = [log.recordKey, ...garbage.take(prefix, garbage.length)];
      for (let at = 0; at < blocks.length; at++) keys.push(blockKey(prefix, blocks.last(at), blocks.epoch(at)));
      // After this commit, the next start finishes an interrupted removal. The slot stays, to record the removed name.
      await hardStates.commit([{ group, state: 'removing' }]);
      await deleteKeys(database, keys);
    });
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  get #path(): string {
    return this.#store.directory.root;
  }

  async #write(writes: readonly GroupWrite[]): Promise<void> {
    const plans = await this.#plan(writes);
    await this.#space.admit(plans, writes[0]?.reserveShare);
    // Background work may have failed while this write waited.
    if (this.#failure !== undefined) throw this.#failure;
    const { database, hardStates } = this.#store;
    const created = plans.filter(({ isNew }) => isNew);
    this.#bounds.beginTruncation(plans);
    try {
      // Write hard states first (rule 3), and lower the bounds before deleting the entries that they cover.
      const changes = plans.flatMap((plan) => (plan.isNew ? creatingSlot(plan) : (this.#bounds.changeFor(plan) ?? [])));
      if (changes.length > 0) await hardStates.commit(changes);
      const operations = plans.flatMap((plan) => plan.log.operations(plan));
      if (operations.length > 0) await database.batch([...operations, ...this.#space.deletions(plans)]);
      if (created.length > 0) {
        await hardStates.commit(created.map(({ log, last }) => ({ group: log.group, state: 'live', bound: last })));
      }
    } finally {
      this.#bounds.endTruncation();
    }
    for (const plan of plans) {
      plan.log.apply(plan);
      this.#groups.set(plan.log.group, plan.log);
    }
    this.#bounds.schedule();
  }

  async #plan(writes: readonly GroupWrite[]): Promise<WritePlan[]> {
    const plans: WritePlan[] = [];
    const seen = new Set<GroupId>();
    for (const write of writes) {
      if (seen.has(write.group)) throw new InvalidArgumentError(`group ${write.group} appears twice in one write`);
      seen.add(write.group);
      const log = this.#groups.get(write.group) ?? new GroupLog(write.group);
      const position = log.blockCutBy(write.truncateFrom);
      const block = position === undefined ? undefined : await readBlock(this.#store.database, log, position);
      plans.push(log.plan(write, block));
    }
    return plans;
  }

  async #close(): Promise<void> {
    this.#compactions.stop();
    await this.#change?.catch(() => undefined);
    this.#bounds.cancel();
    try {
      if (this.#failure === undefined) await this.#bounds.raise();
    } catch (error) {
      throw this.#poison(error);
    } finally {
      await closeStore(this.#store);
    }
  }

  /** Runs one change at a time. Any failure other than a refusal (see `isRefusal`) poisons the store. */
  async #exclusively(change: () => Promise<void>): Promise<void> {
    this.#checkUsable();
    if (this.#change !== undefined) throw new InternalError('a second write began before the first one had ended');
    this.#change = change();
    try {
      await this.#change;
      // A background sync may have failed meanwhile. The change is then not known to be durable.
      if (this.#failure !== undefined) throw this.#failure;
    } catch (error) {
      throw isRefusal(error) ? error : this.#poison(error);
    } finally {
      this.#change = undefined;
    }
  }

  #poison(cause: unknown): StorageFailedError {
    this.#bounds.stop();
    this.#space.stop();
    this.#compactions.stop();
    this.#failure ??= new StorageFailedError(
      `${this.#path} has failed, and nothing more is written to it: ${errorMessage(cause)}. ` +
        `${adviceFor(cause)}, then start again.`,
      cause,
    );
    return this.#failure;
  }

  #checkUsable(): void {
    if (this.#closing !== undefined) throw new ClosedError(`the store in ${this.#path}`);
    if (this.#failure !== undefined) throw this.#failure;
  }
}

function isOutOfDescriptors(error: unknown): boolean {
  return error instanceof Error && /too many open files/i.test(error.message);
}

function adviceFor(cause: unknown): string {
  if (isOutOfDescriptors(cause)) return 'Raise the limit of open files';
  return isDiskFull(cause) ? 'Free some space' : 'Check the disk';
}

/** A deep copy. */
function copyOf(state: StoredGroup | undefined): StoredGroup | undefined {
  if (state === undefined) return undefined;
  const { hardState, snapshot, notes } = state;
  return {
    ...state,
    hardState: { ...hardState },
    snapshot: copySnapshot(snapshot),
    ...(notes === undefined ? undefined : { notes: new Uint8Array(notes) }),
  };
}

/** The slot of a new group, until the database is known to hold the group. */
function creatingSlot({ log, next: { hardState, notes } }: WritePlan): SlotChange {
  const kept = notes === undefined ? undefined : Buffer.from(notes);
  return { group: log.group, state: 'creating', hardState, bound: { index: 0, term: 0 }, notes: kept };
}
