import type { CallerOptions } from '@lolraft/raft-client';
import { CALLER_OPTIONS, copyBytes, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { PROCLAIM } from '../codec/methods.js';
import type { ClientSession } from './sessions/client-session.js';
import type { Hold, Lock, ReleaseOptions } from './hold.js';
import type { LockCalls } from './lock-calls.js';

/** An election that you have won. You hold it like a `Lock`. */
export interface Leadership extends Lock {
  /**
   * Changes the value that observers see. Calls take effect in their order.
   * @throws {LockLostError} if you do not lead any more, {NotHeldError} if the cluster notices it first.
   */
  proclaim(value: Uint8Array | string, options?: CallerOptions): Promise<void>;
  /** Same as `release`. */
  resign(options?: ReleaseOptions): Promise<void>;
}

const encoder = new TextEncoder();

/** Returns a copy of a value's bytes, because the caller may reuse its buffer while the call waits. */
export function valueBytes(value: Uint8Array | string): Uint8Array {
  return typeof value === 'string' ? encoder.encode(value) : copyBytes(value, 'a value that is no string');
}

export class HeldLeadership implements Leadership {
  readonly #hold: Hold;
  readonly #session: ClientSession;
  readonly #calls: LockCalls;
  #last: Promise<unknown> = Promise.resolve();

  constructor(hold: Hold, session: ClientSession, calls: LockCalls) {
    this.#hold = hold;
    this.#session = session;
    this.#calls = calls;
  }

  get name(): string {
    return this.#hold.name;
  }

  get token(): number {
    return this.#hold.token;
  }

  get isHeld(): boolean {
    return this.#hold.isHeld;
  }

  get signal(): AbortSignal {
    return this.#hold.signal;
  }

  proclaim(value: Uint8Array | string, options: CallerOptions = {}): Promise<void> {
    warnOfUnknownOptions('proclaim', options, CALLER_OPTIONS);
    const bytes = valueBytes(value);
    // Calls are serialized, so that a retry cannot overwrite a later value.
    const done = this.#last.then(async () => {
      const { name, token } = this.#hold;
      const message = { session: this.#session.idBytes, name, token, value: bytes };
      await this.#calls.call(PROCLAIM, message, options);
    });
    this.#last = done.catch(() => undefined);
    return done;
  }

  release(options?: ReleaseOptions): Promise<void> {
    return this.#hold.release(options);
  }

  resign(options?: ReleaseOptions): Promise<void> {
    return this.#hold.release(options);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#hold[Symbol.asyncDispose]();
  }
}
