import { type Clock, InvalidArgumentError } from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { Acquired } from './acquire.js';
import { NotAcquiredError, NotHeldError } from './lock-error.js';
import { checkWait } from './options.js';

export interface BarrierWait {
  /** Milliseconds to wait for the other parties. By default there is no limit. */
  readonly wait?: number;
  readonly signal?: AbortSignal;
}

/** A double barrier: its parties begin together, and end together. One handle is one party. */
export interface Barrier extends AsyncDisposable {
  readonly name: string;
  /**
   * The token of this round, while this party is inside.
   * @throws {LockLostError} if it is not inside any more, {NotHeldError} if it never was.
   */
  readonly token: number;
  /**
   * Like `Lock.signal`, while this party is inside the barrier.
   * @throws {NotHeldError} if this party has never entered.
   */
  readonly signal: AbortSignal;
  /**
   * Waits until all parties have arrived.
   * @throws {NotAcquiredError} if they do not arrive in time. This party then stops waiting.
   */
  enter(options?: BarrierWait): Promise<void>;
  /**
   * Waits until all other parties of this round have left, or their sessions have ended. A repeated call succeeds.
   * @throws {NotAcquiredError} if they do not leave in time. This party is still inside then, and may leave again;
   *   {LockLostError} if it is not inside any more.
   */
  leave(options?: BarrierWait): Promise<void>;
  /** Releases this party's hold without waiting for the others. */
  [Symbol.asyncDispose](): Promise<void>;
}

export class ClientBarrier implements Barrier {
  readonly name: string;
  readonly #clock: Clock;
  readonly #acquire: (options: BarrierWait) => Promise<Acquired>;
  /** Closes the barrier's own session, if it opened one. */
  readonly #dispose: () => Promise<void>;
  /** The party's hold and session while it is inside. They stay set if the hold is lost. */
  #entered: Acquired | undefined;
  #hasLeft = false;
  #isBusy = false;

  constructor(
    name: string,
    clock: Clock,
    acquire: (options: BarrierWait) => Promise<Acquired>,
    dispose: () => Promise<void>,
  ) {
    this.name = name;
    this.#clock = clock;
    this.#acquire = acquire;
    this.#dispose = dispose;
  }

  #requireEntered(): Acquired {
    if (this.#entered === undefined) throw new NotHeldError(`barrier ${this.name} was not entered`);
    return this.#entered;
  }

  get token(): number {
    return this.#requireEntered().hold.token;
  }

  get signal(): AbortSignal {
    return this.#requireEntered().hold.signal;
  }

  async enter(options: BarrierWait = {}): Promise<void> {
    warnOfUnknownOptions('Barrier.enter', options, { wait: true, signal: true });
    if (this.#entered?.hold.isHeld === true) throw new InvalidArgumentError(`barrier ${this.name} is entered already`);
    await this.#runExclusively(async () => {
      this.#hasLeft = false;
      this.#entered = await this.#acquire(options).catch((error: unknown) => {
        if (!(error instanceof NotAcquiredError)) throw error;
        throw new NotAcquiredError(this.name, `not all parties have arrived at ${this.name}`);
      });
    });
  }

  async leave(options: BarrierWait = {}): Promise<void> {
    warnOfUnknownOptions('Barrier.leave', options, { wait: true, signal: true });
    checkWait(options);
    if (this.#hasLeft) return;
    const { wait = Infinity, signal } = options;
    const { hold, session } = this.#requireEntered();
    if (!hold.isHeld) throw hold.signal.reason;
    await this.#runExclusively(async () => {
      await session.requests.leave(hold, { until: this.#clock.now() + wait, signal });
      this.#entered = undefined;
      this.#hasLeft = true;
    });
  }

  async #runExclusively(run: () => Promise<void>): Promise<void> {
    if (this.#isBusy) throw new InvalidArgumentError(`barrier ${this.name} is being entered or left`);
    this.#isBusy = true;
    try {
      await run();
    } finally {
      this.#isBusy = false;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const entered = this.#entered;
    this.#entered = undefined;
    await entered?.hold[Symbol.asyncDispose]();
    await this.#dispose();
  }
}
