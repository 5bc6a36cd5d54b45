import { DeadlineExceededError, type RaftError } from '../../model/errors.js';
import type { Settle } from '../calls/bounded-call.js';

export interface ReadResult<T = Uint8Array> {
  /** The applied index at which the query ran. */
  readonly index: number;
  readonly value: T;
}

/** Receives the result of a read. */
export interface ReadCaller extends Settle<ReadResult> {
  /** See `RaftGroup.probe`. */
  readonly isProbe?: true;
  /** Fires if a remote caller cancels or disconnects. Its first use allocates it, so only slow queries use it. */
  readonly signal?: AbortSignal;
  /** See `AppHost.readState`. */
  readonly readState?: (index: number) => void;
  /** See `ReadOptions`. */
  readonly room?: (() => Promise<void> | undefined) | undefined;
}

export interface PendingRead {
  readonly payload: Uint8Array;
  readonly caller: ReadCaller;
  readonly isLocal: boolean;
  /** `caller`, wrapped for metrics and abort handling. Settle the read through this. */
  readonly settle: Settle<ReadResult>;
  /** When the caller stops waiting, by the clock of the host. */
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
  /** The position in the queue's list of running reads. */
  position: number;
}

/** The levels that need a read index from the leader. */
export type RoundLevel = 'linearizable' | 'lease';

const ROUND_LEVELS: readonly RoundLevel[] = ['linearizable', 'lease'];

/**
 * A group's unsettled reads. A linearizable read passes three stages: queued for the next turn, waiting for its round
 * to be confirmed, and waiting for its index to be applied. A read whose query is slow or deferred is then tracked as
 * running, so that it still fails on timeout or when the node stops.
 */
export class ReadQueue {
  readonly #queued: Record<RoundLevel, PendingRead[]> = { linearizable: [], lease: [] };
  readonly #confirming = new Map<number, PendingRead[]>();
  #waiting: { index: number; read: PendingRead }[] = [];
  /**
   * Each read stores its position here. Not a `Set`, whose old hash tables retain finished reads until a full garbage
   * collection.
   */
  #running: PendingRead[] = [];
  #nextId = 1;
  #count = 0;
  /** A lower bound on the deadlines of all reads. */
  #earliest = Infinity;

  get count(): number {
    return this.#count;
  }

  /** The total payload size. Takes O(`count`) time. */
  get bytes(): number {
    return this.#all().reduce((sum, { payload }) => sum + payload.length, 0);
  }

  get hasQueued(): boolean {
    for (const level of ROUND_LEVELS) if (this.#queued[level].length > 0) return true;
    return false;
  }

  #admit(read: PendingRead): void {
    this.#count++;
    this.#earliest = Math.min(this.#earliest, read.deadline);
  }

  queue(read: PendingRead, level: RoundLevel): void {
    this.#admit(read);
    this.#queued[level].push(read);
  }

  /** All queued reads of a level become one round; returns the rounds that this makes. */
  startRounds(): { readonly id: number; readonly level: RoundLevel }[] {
    const rounds = [];
    for (const level of ROUND_LEVELS) {
      const reads = this.#queued[level];
      if (reads.length === 0) continue;
      const id = this.#nextId++;
      this.#confirming.set(id, reads);
      this.#queued[level] = [];
      rounds.push({ id, level });
    }
    return rounds;
  }

  /** The round is confirmed: its reads wait for `index` to be applied. */
  confirmed(id: number, index: number): void {
    const reads = this.#confirming.get(id);
    if (reads === undefined) return;
    this.#confirming.delete(id);
    for (const read of reads) this.#waiting.push({ index, read });
  }

  failRound(id: number, error: RaftError): void {
    const reads = this.#confirming.get(id);
    if (reads === undefined) return;
    this.#confirming.delete(id);
    for (const read of reads) this.#settle(read, error);
  }

  /** A local read: waits for `index` only. */
  wait(read: PendingRead, index: number): void {
    this.#admit(read);
    this.#waiting.push({ index, read });
  }

  /** Removes and returns the reads that can be served at `applied`. The caller must settle them. */
  takeReady(applied: number): PendingRead[] {
    if (this.#waiting.length === 0) return [];
    const ready: PendingRead[] = [];
    const stillWaiting = [];
    for (const item of this.#waiting) {
      if (item.index <= applied) ready.push(item.read);
      else stillWaiting.push(item);
    }
    if (ready.length > 0) {
      this.#waiting = stillWaiting;
      this.#count -= ready.length;
    }
    return ready;
  }

  /** Tracks a read whose query has started, or is about to, and completes later. */
  addRunning(read: PendingRead): void {
    this.#admit(read);
    read.position = this.#running.push(read) - 1;
  }

  /** Whether the read is still tracked as running. */
  isRunning(read: PendingRead): boolean {
    return this.#running[read.position] === read;
  }

  /** Stops tracking a running read. Returns false if the queue has already failed it. */
  takeRunning(read: PendingRead): boolean {
    if (!this.isRunning(read)) return false;
    this.#removeRunning(read);
    this.#count--;
    return true;
  }

  #removeRunning({ position }: PendingRead): void {
    const last = this.#running.pop() as PendingRead;
    if (last.position === position) return;
    last.position = position;
    this.#running[position] = last;
  }

  #settle(read: PendingRead, error: RaftError): void {
    this.#count--;
    read.settle.reject(error);
  }

  #all(): PendingRead[] {
    return [
      ...this.#queued.linearizable,
      ...this.#queued.lease,
      ...[...this.#confirming.values()].flat(),
      ...this.#waiting.map((item) => item.read),
      ...this.#running,
    ];
  }

  /** No read times out before this time. */
  get deadline(): number {
    return this.#count === 0 ? Infinity : this.#earliest;
  }

  /** Settles the reads whose time is up. */
  expire(now: number): void {
    if (now < this.deadline) return;
    const isExpired = (read: PendingRead): boolean => read.deadline <= now;
    for (const read of this.#all().filter(isExpired)) {
      this.#settle(read, new DeadlineExceededError('not_applied', 'the read was not confirmed and applied in time'));
    }
    for (const level of ROUND_LEVELS) this.#queued[level] = this.#queued[level].filter((read) => !isExpired(read));
    for (const [id, reads] of this.#confirming) {
      this.#confirming.set(
        id,
        reads.filter((read) => !isExpired(read)),
      );
    }
    this.#waiting = this.#waiting.filter((item) => !isExpired(item.read));
    for (const read of this.#running.filter(isExpired)) this.#removeRunning(read);
    this.#earliest = Infinity;
    for (const read of this.#all()) this.#earliest = Math.min(this.#earliest, read.deadline);
  }

  failAll(error: () => RaftError): void {
    const all = this.#all();
    for (const level of ROUND_LEVELS) this.#queued[level] = [];
    this.#confirming.clear();
    this.#waiting = [];
    this.#running = [];
    for (const read of all) this.#settle(read, error());
  }
}
