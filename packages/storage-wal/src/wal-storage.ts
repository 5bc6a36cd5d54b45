import path from 'node:path';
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
import { SpaceGuard, isOutOfDescriptors } from '@lolraft/storage-kit';
import {
  allocateYoungGarbage,
  isRefusal,
  readNotesFile,
  writeIdentityFile,
  writeNotesFile,
} from '@lolraft/storage-kit/internal';
import { DelayedTask } from './delayed-task.js';
import { adviceFor, Failure } from './failure.js';
import { LockRemovedError } from './files/directory-lock.js';
import { GroupLog, type StoredChange } from './log/group-log.js';
import type { TornEnd } from './log/replay.js';
import { closeStore, openStore, type OpenStore } from './open-store.js';
import { checkOptions, type WalStorageOptions } from './options.js';

/** A commit index that no other write has carried is written on its own after this delay. */
const COMMIT_DELAY_MS = 1000;

/**
 * Stores the hard states, logs and snapshot records of any number of groups in one log of plain files, without native
 * code. One sync covers all groups of a write. Acknowledged writes survive a crash or a power loss.
 * `docs/reference/durability.md` says which damage cannot be detected.
 */
export class WalStorage implements RaftStorage {
  readonly capabilities: StorageCapabilities = { durable: true, remembers: true };
  readonly #store: OpenStore;
  readonly #failure: Failure;
  readonly #space: SpaceGuard;
  readonly #markTask: DelayedTask;
  readonly #commitTask: DelayedTask;
  /** Reported commit indexes that may not be in the log yet. */
  readonly #commits = new Map<GroupId, number>();
  #identity: StoreIdentity | undefined;
  /** Whether a caller's change is in progress. */
  #isChanging = false;
  /** Settles when the last queued change ends, whether a caller's or a background one. */
  #queue: Promise<unknown> = Promise.resolve();
  #closing: Promise<void> | undefined;

  private constructor(store: OpenStore, failure: Failure, options: Required<WalStorageOptions>) {
    this.#store = store;
    this.#failure = failure;
    this.#identity = store.file.identity;
    this.#space = new SpaceGuard(store.directory.root, options.reserveBytes);
    const onFailure = (error: unknown): void => void failure.note(error);
    this.#markTask = new DelayedTask(options.markIntervalMs, () => this.#mark(), onFailure);
    this.#commitTask = new DelayedTask(COMMIT_DELAY_MS, () => this.#enqueue(() => this.#writeCommits()), onFailure);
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
   * @throws {StorageFailedError} if the directory cannot be read, written or locked.
   * @throws {InvalidArgumentError} if an option is out of range.
   */
  static async open(directory: string, options: WalStorageOptions = {}): Promise<WalStorage> {
    const checked = checkOptions(options);
    const failure = new Failure(path.resolve(directory));
    const { create, segmentBytes } = checked;
    return new WalStorage(await openStore(directory, create, { segmentBytes, failure }), failure, checked);
  }

  /** The tail of the log that was discarded on open, if any: an unacknowledged write that a crash tore. */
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
    const { file, log, marks } = this.#store;
    return {
      store: file.store,
      identity: this.#identity === undefined ? undefined : { ...this.#identity },
      groups: Array.from(log.groups.all(), (group) => group.copyState()),
      removed: [...log.groups.removed],
      opened: marks.mark.opened,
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
        await writeIdentityFile(directory.identityFile, 'storage-wal', { ...file, identity });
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
    // The last known free space may be old if the node has written no entries.
    await this.#enqueue(async () => {
      if (!(await this.#space.refreshAndTryAdmit(bytes))) await this.#admit(bytes);
    });
  }

  /** @internal Copies the live entries of all groups to new segments, and deletes the present ones. */
  async eraseCompacted(): Promise<void> {
    const { log } = this.#store;
    const last = log.lastSegment;
    while (log.hasSegmentsUpTo(last)) {
      this.#checkUsable();
      await this.#enqueue(async () => {
        await this.#admit(log.moveBytes);
        await log.moveFromSegmentsUpTo(last);
        this.#markTask.schedule();
      });
    }
    await log.whenRemoved();
    this.#failure.check();
  }

  noteCommit(group: GroupId, index: number): void {
    if (this.#closing !== undefined || this.#failure.error !== undefined) return;
    this.#commits.set(group, index);
    this.#commitTask.schedule();
  }

  async read(group: GroupId, from: number, to: number, maxBytes: number): Promise<EntryBatch> {
    const { log } = this.#store;
    for (;;) {
      this.#checkUsable();
      const found = log.groups.get(group);
      if (found === undefined) throw new CorruptionError(`group ${group} is not in ${this.#path}`);
      const { moves } = log;
      try {
        return await log.read(found, from, to, maxBytes);
      } catch (error) {
        // A concurrent write may have relocated the entries and deleted their old segment.
        if (log.moves !== moves) continue;
        // The disk is healthy, so do not fail the store for the other groups.
        if (isOutOfDescriptors(error))
          throw new StorageFailedError(`${this.#path} cannot be read. ${adviceFor(error)}, then start again.`, error);
        throw error instanceof RaftError ? error : this.#failure.note(error);
      }
    }
  }

  async loadGroup(group: GroupId): Promise<StoredGroup | undefined> {
    this.#checkUsable();
    return this.#store.log.groups.get(group)?.copyState();
  }

  async removeGroup(group: GroupId): Promise<void> {
    await this.#exclusively(async () => {
      if (this.#store.log.groups.get(group) === undefined) return;
      this.#commits.delete(group);
      await this.#append([{ change: { group, isRemoved: true }, bytes: [] }]);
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
    const { groups } = this.#store.log;
    const changes: StoredChange[] = [];
    const seen = new Set<GroupId>();
    let bytes = 0;
    let isNew = false;
    for (const write of writes) {
      const { group, entries = [] } = write;
      if (seen.has(group)) throw new InvalidArgumentError(`group ${group} appears twice in one write`);
      seen.add(group);
      const known = groups.get(group);
      isNew ||= known === undefined;
      const log = known ?? new GroupLog(group, groups.usage);
      for (const change of log.plan(write, this.#commits.get(group) ?? 0)) changes.push(change);
      for (const batch of entries) bytes += batch.byteLength;
    }
    if (bytes > 0 || isNew) await this.#admit(bytes, writes[0]?.reserveShare);
    if (changes.length > 0) await this.#append(changes);
  }

  /** @throws {StorageFullError} if the write would use the reserve, even after a step of reclaiming dead space. */
  async #admit(bytes: number, share = 0): Promise<void> {
    if (this.#space.tryAdmit(bytes, share) || (await this.#space.refreshAndTryAdmit(bytes, share))) return;
    await this.#store.log.reclaim(this.#space.free);
    if (!(await this.#space.refreshAndTryAdmit(bytes, share))) throw this.#space.refusal();
  }

  async #append(changes: readonly StoredChange[]): Promise<void> {
    await this.#store.log.write(changes);
    this.#markTask.schedule();
  }

  async #writeCommits(): Promise<void> {
    const { groups } = this.#store.log;
    const changes: StoredChange[] = [];
    for (const [group, index] of this.#commits) {
      const state = groups.get(group)?.state;
      const commitIndex = Math.min(index, state?.lastIndex ?? 0);
      if (commitIndex > (state?.commitIndex ?? 0)) changes.push({ change: { group, commitIndex }, bytes: [] });
    }
    this.#commits.clear();
    if (changes.length > 0) await this.#append(changes);
  }

  async #mark(): Promise<void> {
    const { marks, log, lock } = this.#store;
    await lock.verify();
    if (this.#failure.error === undefined && marks.mark.write !== log.end.write) await marks.advance(log.end);
  }

  async #close(): Promise<void> {
    await this.#commitTask.end();
    await this.#queue;
    await this.#markTask.end();
    try {
      if (this.#failure.error !== undefined) return;
      await this.#store.lock.verify();
      await this.#writeCommits();
      await this.#mark();
    } catch (error) {
      // A program may remove the directory before it closes the store. No acknowledged write depends on the last
      // commit indexes or the mark.
      if (!(error instanceof LockRemovedError)) throw this.#failure.note(error);
    } finally {
      await closeStore(this.#store);
    }
  }

  /** Runs a caller's change. */
  async #exclusively(change: () => Promise<void>): Promise<void> {
    this.#checkUsable();
    if (this.#isChanging) throw new InternalError('a second write began before the first one had ended');
    this.#isChanging = true;
    try {
      await this.#enqueue(change);
      // Background work may have failed meanwhile. The change is then not known to be durable.
      this.#failure.check();
    } catch (error) {
      throw isRefusal(error) ? error : this.#failure.note(error);
    } finally {
      this.#isChanging = false;
    }
  }

  /** Runs a change after the one before it. Any failure but a refusal stops the store before the next change begins. */
  #enqueue(change: () => Promise<void>): Promise<void> {
    const begin = (): Promise<void> => {
      this.#failure.check();
      return change();
    };
    const done = this.#queue.then(() => this.#store.lock.verify()?.then(begin) ?? begin());
    this.#queue = done.catch((error: unknown) => {
      if (!isRefusal(error)) this.#failure.note(error);
    });
    return done;
  }

  #checkUsable(): void {
    if (this.#closing !== undefined) throw new ClosedError(`the store in ${this.#path}`);
    this.#failure.check();
  }
}
