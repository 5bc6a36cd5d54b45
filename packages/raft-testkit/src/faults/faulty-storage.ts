import {
  ClosedError,
  type EntryBatch,
  type GroupId,
  type GroupWrite,
  InternalError,
  type RaftStorage,
  type StorageCapabilities,
  StorageFailedError,
  StorageFullError,
  type StoredGroup,
  type StoredState,
  type StoreIdentity,
} from '@lolraft/raft-core';
import { Gate } from './gate.js';

/** Whether a fault occurs before or after the write reaches the inner store. */
export type FaultPoint = 'before' | 'after';

interface PlannedFault {
  readonly kind: 'fail' | 'crash';
  readonly point: FaultPoint;
  readonly cause: unknown;
}

/**
 * Wraps a storage and injects faults on command. It uses no timers, so a run depends only on the commands. It also
 * enforces the storage contract on its caller: a concurrent write rejects with `InternalError`.
 */
export class FaultyStorage implements RaftStorage {
  /** The wrapped store. Pass it to the node that restarts after a crash. */
  readonly inner: RaftStorage;
  /**
   * While true, writes with entries reject with `StorageFullError`. Nothing is written, and the store stays usable.
   */
  full = false;
  /** Present only if the inner store has it. Not counted in `writes`. */
  readonly writeNotes?: (notes: Uint8Array) => Promise<void>;

  readonly #gates: Readonly<Record<FaultPoint, Gate>> = { before: new Gate(), after: new Gate() };
  readonly #faults = new Map<number, PlannedFault>();
  readonly #onCrash: (() => void)[] = [];
  #writes = 0;
  #writing = false;
  #inFlight: Promise<void> = Promise.resolve();
  #crashed = false;
  #closed = false;
  #failure: StorageFailedError | undefined;

  constructor(inner: RaftStorage) {
    this.inner = inner;
    const writeNotes = inner.writeNotes?.bind(inner);
    if (writeNotes !== undefined) this.writeNotes = (notes) => this.#call(() => writeNotes(notes));
  }

  get capabilities(): StorageCapabilities {
    return this.inner.capabilities;
  }

  /** Writes begun so far, refused ones included. */
  get writes(): number {
    return this.#writes;
  }

  /** Whether a write is in flight, held or not. */
  get writing(): boolean {
    return this.#writing;
  }

  /**
   * The `k`-th write from now on (1 is the next) rejects with `StorageFailedError`, as does every later call: the
   * store is poisoned. With `'after'`, the write still reaches the inner store.
   */
  failWrite(k: number, point: FaultPoint = 'before', cause: unknown = new Error('injected fault')): void {
    this.#faults.set(this.#writes + k, { kind: 'fail', point, cause });
  }

  /**
   * Crashes at the `k`-th write from now on. That write never settles, and no later call settles or reaches the inner
   * store.
   */
  crashAtWrite(k: number, point: FaultPoint): void {
    this.#faults.set(this.#writes + k, { kind: 'crash', point, cause: undefined });
  }

  /** Simulates a process crash: from now on, no call settles or reaches the inner store. */
  crash(): void {
    this.#crashed = true;
    for (const resolve of this.#onCrash.splice(0)) resolve();
  }

  /** Resolves once the store has crashed. */
  whenCrashed(): Promise<void> {
    return this.#crashed ? Promise.resolve() : new Promise((resolve) => this.#onCrash.push(resolve));
  }

  /**
   * From now on, each write blocks at `point` until it is released, as on a slow or hanging disk. With `'after'`, the
   * data is durable and only the completion is delayed.
   */
  hold(point: FaultPoint = 'after'): void {
    this.#gates[point].shut();
  }

  /** Releases held writes, oldest first. Later writes are still held. */
  release(count = Number.POSITIVE_INFINITY): void {
    for (const gate of [this.#gates.after, this.#gates.before]) {
      const released = Math.min(count, gate.held);
      gate.release(released);
      count -= released;
    }
  }

  /** Ends `hold`, and releases what it held. */
  resume(): void {
    this.#gates.before.open();
    this.#gates.after.open();
  }

  /** Resolves as soon as a write is held at the point. */
  whenHeld(point: FaultPoint = 'after'): Promise<void> {
    return this.#gates[point].whenHeld(1);
  }

  noteCommit(group: GroupId, index: number): void {
    if (!this.#crashed && !this.#closed && this.#failure === undefined) this.inner.noteCommit?.(group, index);
  }

  load(): Promise<StoredState> {
    return this.#call(() => this.inner.load());
  }

  bind(identity: StoreIdentity): Promise<void> {
    return this.#call(() => this.inner.bind(identity));
  }

  read(group: GroupId, from: number, to: number, maxBytes: number): Promise<EntryBatch> {
    return this.#call(() => this.inner.read(group, from, to, maxBytes));
  }

  loadGroup(group: GroupId): Promise<StoredGroup | undefined> {
    return this.#call(async () => this.inner.loadGroup?.(group));
  }

  removeGroup(group: GroupId): Promise<void> {
    return this.#call(() => this.inner.removeGroup(group));
  }

  write(writes: readonly GroupWrite[]): Promise<void> {
    return this.#call(() => {
      if (this.#writing) throw new InternalError('two writes at a time');
      this.#writing = true;
      this.#inFlight = this.#write(writes, this.#faults.get(++this.#writes)).finally(() => {
        this.#writing = false;
      });
      return this.#inFlight;
    });
  }

  /** Releases a held write, waits for it, and closes the inner store. */
  async close(): Promise<void> {
    if (this.#crashed) return never();
    this.#closed = true;
    this.resume();
    await this.#inFlight.catch(() => undefined);
    await this.inner.close();
  }

  async #write(writes: readonly GroupWrite[], fault: PlannedFault | undefined): Promise<void> {
    if (this.full && writes.some((w) => w.entries?.some((batch) => batch.count > 0) === true)) {
      throw new StorageFullError('injected: the disk is full');
    }
    await this.#gates.before.pass();
    await this.#inject(fault, 'before');
    if (this.#crashed) return never();
    await this.inner.write(writes);
    await this.#inject(fault, 'after');
    await this.#gates.after.pass();
  }

  async #inject(fault: PlannedFault | undefined, point: FaultPoint): Promise<void> {
    if (fault?.point !== point) return;
    if (fault.kind === 'crash') {
      this.crash();
      return never();
    }
    this.#failure = new StorageFailedError('injected: a write failed; the store is poisoned', fault.cause);
    throw this.#failure;
  }

  async #call<T>(action: () => Promise<T>): Promise<T> {
    if (this.#crashed) return never();
    if (this.#failure !== undefined) throw this.#failure;
    if (this.#closed) throw new ClosedError('the store');
    try {
      return await this.#unlessCrashed(await action());
    } catch (error) {
      await this.#unlessCrashed(undefined);
      throw error;
    }
  }

  #unlessCrashed<T>(value: T): T | Promise<never> {
    return this.#crashed ? never() : value;
  }
}

function never(): Promise<never> {
  return new Promise(() => {});
}
