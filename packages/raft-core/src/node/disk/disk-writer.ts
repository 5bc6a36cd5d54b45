import type { Effect } from '../../consensus/effects.js';
import { errorMessage } from '../../internal/error-message.js';
import { ClosedError, InvalidArgumentError, StorageFailedError, StorageFullError } from '../../model/errors.js';
import type { GroupId } from '../../model/ids.js';
import type { HardState } from '../../model/state.js';
import type { Clock, Timer } from '../../ports/clock.js';
import type { RaftStorage } from '../../ports/storage.js';
import { PendingWrite, type Housekeeping } from './pending-write.js';
import { FULL_RETRY_MS, ReserveBudget } from './reserve.js';

/** The space above the reserve with which a disk no longer counts as full. */
const RESUME_BYTES = 4 * 1024 * 1024;

/** For a storage whose reserve can be used. */
export interface ReserveDeps {
  /** See `RaftStorage.checkSpace`. */
  checkSpace(bytes: number): Promise<void>;
  /** See `reserveShareOf`. */
  shareOf(group: GroupId): number;
  /** The least `retryDelayOf` of all groups. */
  retryDelay(): number;
  /** Called repeatedly while the disk is full. */
  freeSpace(): void;
}

export interface DiskWriterHandlers {
  /** Writes of the group up to number `write` are durable. */
  onWritten(group: GroupId, write: number): void;
  /** The group's hard state as of write number `write` is durable, ahead of entries that wait for disk space. */
  onHardState(group: GroupId, write: number): void;
  /** The storage has failed permanently. No pending write will ever be confirmed. */
  onFailed(error: StorageFailedError): void;
  onFull(full: boolean): void;
  /** Entries were refused for lack of disk space. Called again after each failed retry. */
  onNoSpace(): void;
  /** No entries wait for space any more. They may have used the reserve. */
  onUnblocked?(): void;
  onSlow(milliseconds: number): void;
  /** A write has succeeded. Called before `onWritten`. */
  onDone(batch: readonly PendingWrite[], milliseconds: number): void;
  /** The disk is idle, and the next write may begin. */
  onFree(): void;
}

/** A task that needs exclusive access to the storage. */
interface Task {
  /** Never rejects. Resolves with the error if it is fatal to the storage. */
  readonly run: () => Promise<unknown>;
  readonly refuse: (error: Error) => void;
}

/**
 * Group commit over all groups of a host: one batch is in flight while the next one forms. There is no timer: a batch
 * is complete when the disk is ready for it.
 */
export class DiskWriter {
  readonly #storage: Pick<RaftStorage, 'write'>;
  readonly #clock: Clock;
  readonly #slowAfter: number;
  readonly #handlers: DiskWriterHandlers;
  /** A non-empty queue of writes per group. The next batch takes the first of each queue. */
  readonly #forming = new Map<GroupId, PendingWrite[]>();
  #inFlight: Promise<void> | undefined;
  /** The batch in flight, which may have to be retried. */
  #batch: readonly PendingWrite[] = [];
  readonly #tasks: Task[] = [];
  /** Whether a task ran last. Tasks and batches alternate. */
  #wasTask = false;
  /** The batch that was refused for lack of space. It is retried after `#retry` fires. */
  #waiting: readonly PendingWrite[] | undefined;
  #retry: Timer | undefined;
  /** Whether even writes that need no space were refused. They then wait for the retry too. */
  #smallWritesRefused = false;
  #full = false;
  /** Whether refused entries wait. */
  #isBlocked = false;
  readonly #reserve: ReserveDeps | undefined;
  readonly #budget = new ReserveBudget();
  /** Whether the last write that was allowed to use the reserve has succeeded, and the disk is still full. */
  #usesReserve = false;
  #spaceCheck: Timer | undefined;
  #stopped = false;
  #failure: StorageFailedError | undefined;

  constructor(
    storage: Pick<RaftStorage, 'write'>,
    clock: Clock,
    slowAfter: number,
    handlers: DiskWriterHandlers,
    reserve?: ReserveDeps,
  ) {
    this.#reserve = reserve;
    this.#storage = storage;
    this.#clock = clock;
    this.#slowAfter = slowAfter;
    this.#handlers = handlers;
  }

  /** Whether the store has refused a write for lack of space and has had no space above its reserve since. */
  get full(): boolean {
    return this.#full;
  }

  /**
   * Whether a leader may append a command of this size. On a full disk, it counts against a budget.
   * @param needsPeerReserve Whether its commit needs a follower's full disk. The same budget holds then.
   */
  admit(bytes: number, needsPeerReserve: boolean): boolean {
    if (this.#full && !this.#usesReserve) return false;
    return !(this.#full || needsPeerReserve) || this.#budget.tryTake(bytes, this.#clock.now());
  }

  /** The fatal error of the storage, if any. */
  get failure(): StorageFailedError | undefined {
    return this.#failure;
  }

  add(group: GroupId, effect: Extract<Effect, { type: 'write' }>): void {
    this.#open(group).add(effect);
  }

  /** Queues housekeeping that frees space. It is written even while the disk is too full for entries. */
  addHousekeeping(group: GroupId, housekeeping: Housekeeping): void {
    this.#open(group).addHousekeeping(housekeeping);
  }

  #open(group: GroupId): PendingWrite {
    const waiting = this.#forming.get(group) ?? [];
    let last = waiting[waiting.length - 1];
    if (last === undefined || !last.open || last.isFull) {
      last = new PendingWrite(group);
      waiting.push(last);
      this.#forming.set(group, waiting);
    }
    return last;
  }

  /** Discards the writes of a stopped group. A write in flight may still complete, but is not retried. */
  drop(group: GroupId): void {
    this.#forming.delete(group);
    for (const pending of [...this.#batch, ...(this.#waiting ?? [])]) if (pending.group === group) pending.abandon();
  }

  /**
   * Runs a task while no write is in flight, alternating with the groups' writes. Writes that were dropped earlier
   * have ended by then.
   * @throws what the task throws. Unless that is a refusal (`isRefusal`), it stops the storage like a failed write.
   * @throws {ClosedError | StorageFailedError} if the writer has stopped.
   */
  exclusively<T>(task: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const run = async (): Promise<unknown> => {
        try {
          resolve(await task());
          return undefined;
        } catch (error) {
          reject(error instanceof Error ? error : new StorageFailedError(errorMessage(error), error));
          return isRefusal(error) ? undefined : error;
        }
      };
      if (this.#stopped) reject(this.#failure ?? new ClosedError('the node'));
      else {
        this.#tasks.push({ run, refuse: reject });
        if (this.#inFlight === undefined) this.#beginTask();
      }
    });
  }

  #beginTask(): boolean {
    const task = this.#tasks.shift();
    if (task === undefined) return false;
    this.#wasTask = true;
    this.#inFlight = task.run().then((failure) => {
      this.#inFlight = undefined;
      if (failure !== undefined) this.#fail(failure);
      else if (!this.#stopped) this.#handlers.onFree();
    });
    return true;
  }

  /** Starts the next write or task if the disk is idle. */
  kick(): void {
    if (this.#stopped || this.#inFlight !== undefined) return;
    if (!this.#wasTask && this.#beginTask()) return;
    this.#wasTask = false;
    this.#beginWrite();
    if (this.#isFree) this.#beginTask();
  }

  get #isFree(): boolean {
    return this.#inFlight === undefined;
  }

  #beginWrite(): void {
    if (this.#waiting !== undefined) {
      this.#continueWhileFull(this.#waiting);
      return;
    }
    const batch: PendingWrite[] = [];
    for (const [group, waiting] of this.#forming) {
      const next = waiting.shift();
      if (next !== undefined && !next.isEmpty) batch.push(next);
      if (waiting.length === 0) this.#forming.delete(group);
    }
    if (batch.length === 0) return;
    this.#inFlight = this.#run(batch);
  }

  async #run(batch: readonly PendingWrite[], reserveShare = 0): Promise<void> {
    this.#batch = batch;
    const startedAt = this.#clock.now();
    try {
      await this.#write(batch, reserveShare);
      if (reserveShare > 0) this.#usesReserve = true;
    } catch (error) {
      if (reserveShare > 0) this.#usesReserve = false;
      this.#inFlight = undefined;
      if (error instanceof StorageFullError) this.#waitForSpace(batch);
      else this.#fail(error);
      return;
    }
    this.#inFlight = undefined;
    if (this.#stopped) return;
    this.#clearFull();
    this.#batch = [];
    const took = this.#clock.now() - startedAt;
    this.#handlers.onDone(batch, took);
    if (took >= this.#slowAfter) this.#handlers.onSlow(took);
    this.#written(batch);
  }

  #clearFull(): void {
    if (this.#full && !this.#usesReserve) {
      this.#full = false;
      this.#handlers.onFull(false);
    }
    if (!this.#isBlocked) return;
    this.#isBlocked = false;
    this.#handlers.onUnblocked?.();
  }

  /** A write that may use the reserve does not show whether space has returned, so the storage is polled. */
  #scheduleSpaceCheck(): void {
    const reserve = this.#reserve;
    if (reserve === undefined || !this.#full || this.#stopped) return;
    this.#spaceCheck ??= this.#clock.setTimer(FULL_RETRY_MS, () => void this.#checkSpace(reserve));
  }

  async #checkSpace(reserve: ReserveDeps): Promise<void> {
    try {
      await reserve.checkSpace(RESUME_BYTES);
      this.#usesReserve = false;
      if (!this.#isBlocked && !this.#stopped) this.#clearFull();
    } catch (error) {
      if (!(error instanceof StorageFullError)) this.#fail(error);
      else if (!this.#stopped) reserve.freeSpace();
    }
    this.#spaceCheck = undefined;
    this.#scheduleSpaceCheck();
  }

  /** Async, so that a synchronous throw of the storage is handled only after `#inFlight` is set. */
  async #write(batch: readonly PendingWrite[], reserveShare = 0): Promise<void> {
    const writes = batch.filter((pending) => !pending.hasNoData).map((pending) => pending.toGroupWrite());
    if (writes.length > 0)
      await this.#storage.write(reserveShare === 0 ? writes : writes.map((write) => ({ ...write, reserveShare })));
  }

  #written(batch: readonly PendingWrite[]): void {
    for (const pending of batch) {
      if (pending.last > 0) this.#handlers.onWritten(pending.group, pending.last);
      pending.done();
    }
    this.#handlers.onFree();
  }

  /**
   * Retries a refused batch until there is space. Only writes that need no space may overtake it: housekeeping, and
   * hard states, so that this node can still vote and respond in every term.
   */
  #waitForSpace(batch: readonly PendingWrite[]): void {
    if (this.#stopped) return;
    this.#waiting = batch.filter((pending) => !pending.isEmpty);
    if (!this.#full) {
      this.#full = true;
      this.#handlers.onFull(true);
    }
    this.#isBlocked = true;
    this.#scheduleSpaceCheck();
    this.#retry = this.#clock.setTimer(this.#reserve?.retryDelay() ?? FULL_RETRY_MS, () => {
      this.#retry = undefined;
      this.kick();
    });
    this.#handlers.onNoSpace();
    this.kick();
  }

  #continueWhileFull(batch: readonly PendingWrite[]): void {
    if (this.#retry === undefined) {
      this.#waiting = undefined;
      this.#smallWritesRefused = false;
      const wanted = batch.filter((pending) => !pending.isEmpty);
      if (wanted.length === 0) this.#endWait();
      else this.#inFlight = this.#freeSpaceAndRetry(wanted);
      return;
    }
    if (this.#smallWritesRefused) return;
    const small = batch.filter((pending) => !pending.needsSpace);
    const hardStates = this.#newestHardStates(batch, small);
    if (small.length + hardStates.size > 0) this.#inFlight = this.#writeSmall(small, hardStates);
  }

  /**
   * The newest hard state of each group outside `except`. Includes queued writes, whose hard states replace older ones.
   */
  #newestHardStates(
    batch: readonly PendingWrite[],
    except: readonly PendingWrite[],
  ): ReadonlyMap<GroupId, { readonly write: number; readonly state: HardState }> {
    const others = new Set(except.map(({ group }) => group));
    const newest = new Map<GroupId, { readonly write: number; readonly state: HardState }>();
    for (const { group, hardState } of [...batch, ...[...this.#forming.values()].flat()])
      if (hardState !== undefined && !others.has(group)) newest.set(group, hardState);
    return newest;
  }

  async #writeSmall(
    small: readonly PendingWrite[],
    hardStates: ReadonlyMap<GroupId, { readonly write: number; readonly state: HardState }>,
  ): Promise<void> {
    try {
      await this.#storage.write([
        ...small.filter((pending) => !pending.hasNoData).map((pending) => pending.toGroupWrite()),
        ...[...hardStates].map(([group, { state }]) => ({ group, hardState: state })),
      ]);
    } catch (error) {
      this.#inFlight = undefined;
      // No bundled storage refuses such writes, but one without a space reserve may.
      if (error instanceof StorageFullError) this.#smallWritesRefused = true;
      else this.#fail(error);
      return;
    }
    this.#inFlight = undefined;
    if (this.#stopped) return;
    this.#waiting = this.#waiting?.filter((pending) => !small.includes(pending));
    for (const pending of [...(this.#waiting ?? []), ...[...this.#forming.values()].flat()])
      pending.hardStateWritten(hardStates.get(pending.group)?.write ?? 0);
    if (this.#waiting?.length === 0) {
      this.#waiting = undefined;
      this.#retry?.cancel();
      this.#retry = undefined;
      this.#clearFull();
    }
    for (const [group, { write }] of hardStates) this.#handlers.onHardState(group, write);
    this.#written(small);
  }

  /** Merges a queued snapshot install into the refused write that it replaces, so that it does not wait behind it. */
  #mergeReplacement(pending: PendingWrite): void {
    const waiting = this.#forming.get(pending.group);
    if (waiting === undefined || waiting.every(({ open }) => open)) return;
    while (pending.open) {
      const next = waiting.shift();
      if (next === undefined) break;
      pending.absorb(next);
    }
    if (waiting.length === 0) this.#forming.delete(pending.group);
  }

  async #freeSpaceAndRetry(batch: readonly PendingWrite[]): Promise<void> {
    this.#batch = batch;
    for (const pending of batch) this.#mergeReplacement(pending);
    const waiting = [...batch, ...[...this.#forming.values()].flat()];
    const groups = new Set<GroupId>();
    const housekeeping: PendingWrite[] = [];
    for (const pending of waiting) {
      // One write per group, to keep their order. The others follow at the next retry.
      const split = groups.has(pending.group) ? undefined : pending.splitHousekeeping();
      if (split === undefined) continue;
      groups.add(pending.group);
      housekeeping.push(split);
    }
    if (housekeeping.length > 0) {
      try {
        await this.#write(housekeeping);
      } catch (error) {
        this.#inFlight = undefined;
        this.#fail(error);
        return;
      }
      if (this.#stopped) return;
      this.#written(housekeeping);
    }
    const remaining = batch.filter((pending) => !pending.isEmpty);
    // Queued writes wait for this batch, so their groups count too.
    const share = waiting.reduce((most, { group }) => Math.max(most, this.#reserve?.shareOf(group) ?? 0), 0);
    if (remaining.length > 0) await this.#run(remaining, share);
    else this.#endWait();
  }

  /** All groups that waited have stopped. The others refuse commands, so no later write would end the full state. */
  #endWait(): void {
    this.#inFlight = undefined;
    this.#clearFull();
    this.#beginWrite();
  }

  #fail(error: unknown): void {
    if (this.#stopped) return;
    this.#stopped = true;
    this.#forming.clear();
    this.#waiting = undefined;
    const failure =
      error instanceof StorageFailedError
        ? error
        : new StorageFailedError(`a write failed: ${errorMessage(error)}`, error);
    this.#failure = failure;
    this.#refuseTasks(failure);
    this.#handlers.onFailed(failure);
  }

  #refuseTasks(error: Error): void {
    for (const { refuse } of this.#tasks.splice(0)) refuse(error);
  }

  /** Stops writing. Resolves when the write in flight has ended. */
  async close(): Promise<void> {
    this.#stopped = true;
    this.#retry?.cancel();
    this.#spaceCheck?.cancel();
    this.#forming.clear();
    this.#refuseTasks(new ClosedError('the node'));
    await this.#inFlight;
  }
}

/** Whether the error means that the storage changed nothing and is still usable. */
function isRefusal(error: unknown): boolean {
  return error instanceof InvalidArgumentError || error instanceof StorageFullError;
}
