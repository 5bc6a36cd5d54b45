import { type ClientMemory, HeldBytes } from './client-memory.js';
import type { ClientScheduler, IncrementalTask } from './client-scheduler.js';
import type { ServedCall } from './served-call.js';

interface ReservationsDeps {
  readonly memory: ClientMemory | undefined;
  readonly scheduler: ClientScheduler;
  /** Limit on the total reservations of the connection. A single write may exceed it. */
  readonly maxBytes: number;
  /** Whether the client has read enough of earlier responses. */
  readonly hasCapacity: () => boolean;
}

interface WaitingWrite {
  readonly call: ServedCall;
  readonly bytes: number;
  readonly run: () => void;
}

/**
 * Runs the writes of a connection in order, each when there is memory for its response. A read is repeated if its
 * response does not fit. A write cannot be repeated, and a session keeps only a few MiB of responses.
 */
export class WriteReservations implements IncrementalTask {
  readonly #deps: ReservationsDeps;
  readonly #account: HeldBytes;
  #waiting: WaitingWrite[] = [];
  #bytes = 0;
  #isScheduled = false;

  constructor(deps: ReservationsDeps) {
    this.#deps = deps;
    this.#account = new HeldBytes(deps.memory);
  }

  /** Reserves the bytes for a write that may run now. @returns false if it has to `wait`. */
  reserve(call: ServedCall, bytes: number): boolean {
    return this.#waiting.length === 0 && this.#tryReserve(call, bytes);
  }

  /** Calls `run` once the bytes are reserved, or the call has been abandoned. */
  wait(call: ServedCall, bytes: number, run: () => void): void {
    this.#waiting.push({ call, bytes, run });
  }

  #tryReserve(call: ServedCall, bytes: number): boolean {
    if (bytes === 0) return true;
    const hasMemory = this.#account.allows(bytes);
    if (this.#bytes > 0 && (!hasMemory || this.#bytes + bytes > this.#deps.maxBytes)) return false;
    if (!this.#deps.hasCapacity()) return false;
    // If other clients hold the budget, one write at a time runs without a reservation: its response may be short.
    call.reservedBytes = hasMemory ? bytes : 1;
    this.#count(call.reservedBytes);
    return true;
  }

  #count(bytes: number): void {
    this.#bytes += bytes;
    this.#account.set(this.#bytes);
  }

  /** The call has ended. */
  release(call: ServedCall): void {
    if (call.reservedBytes === 0) return;
    this.#count(-call.reservedBytes);
    this.resume();
  }

  /** Waiting writes may fit now. They run later, because the connection may be in the middle of a flush. */
  resume(): void {
    if (this.#isScheduled || this.#waiting.length === 0) return;
    this.#isScheduled = true;
    queueMicrotask(() => this.#deps.scheduler.add(this));
  }

  work(): boolean {
    const [next] = this.#waiting;
    this.#isScheduled = next !== undefined && (next.call.isOver() || this.#tryReserve(next.call, next.bytes));
    if (!this.#isScheduled) return false;
    this.#waiting.shift()?.run();
    return true;
  }

  /** The connection has ended. */
  close(): void {
    this.#waiting = [];
    this.#account.close();
  }
}
