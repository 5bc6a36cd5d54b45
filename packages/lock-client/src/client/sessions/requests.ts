import { AbortedError, DeadlineExceededError } from '@lolraft/raft-core';
import { waitAtMost, waitFor } from '@lolraft/raft-core/internal';
import { LEAVE } from '../../codec/methods.js';
import { EndSignal } from '../end-signal.js';
import { Hold, type Holder, type ReleaseOptions } from '../hold.js';
import { LinkedSignal } from '../linked-signal.js';
import { LockError, NotAcquiredError, NotHeldError, RequestEndedError, SessionExpiredError } from '../lock-error.js';
import { pause } from '../pause.js';
import type { Want } from '../wants.js';
import {
  type Entry,
  isTimeout,
  LONG_POLL_MS,
  type RequestsDeps,
  type RequestsSession,
  type SenderDeps,
} from './entry.js';
import { Gate } from './gate.js';
import { ReentrantSender } from './reentrant-sender.js';
import { RequestNumbers } from './request-numbers.js';
import { SeparateSender } from './separate-sender.js';

export interface WaitOptions {
  /** The clock time at which the wait in the queue ends; Infinity for no limit. */
  readonly until: number;
  readonly signal: AbortSignal | undefined;
}

export interface RequestOptions extends WaitOptions {
  /** See `RequestsDeps.nextOrder`. */
  readonly order: number;
  /** See `AcquireOptions`. */
  readonly atLeastFor: number;
}

/**
 * The lock requests of one session. Each is retried under the same id until its outcome is known, and is reliably
 * released or withdrawn.
 *
 * Until the cluster has confirmed that it keeps requests apart, only the local gates do. After that, all requests move
 * to `SeparateSender`, also those that wait.
 */
export class Requests implements Holder {
  readonly #session: RequestsSession;
  readonly #deps: SenderDeps;
  readonly #numbers = new RequestNumbers();
  readonly #entries = new Map<number, Entry>();
  readonly #gates = new Map<string, Gate>();
  /** Fires when the session ends, or the cluster confirms separate requests. */
  readonly #reentranceEnded = new EndSignal();
  #sender: ReentrantSender | SeparateSender;

  constructor(session: RequestsSession, deps: RequestsDeps) {
    const onBroken = (entry: Entry): void => this.#broken(entry);
    this.#session = session;
    this.#deps = { ...deps, session, numbers: this.#numbers, entries: this.#entries, onBroken };
    this.#sender = new ReentrantSender(this.#deps, this.#reentranceEnded);
    session.ended.add(() => this.#reentranceEnded.end(session.ended.reason));
  }

  /** Switches to `SeparateSender`. Call it when a response for this session has `separateRequests`. */
  confirmSeparate(): void {
    if (this.#reentranceEnded.isOver) return;
    this.#sender = new SeparateSender(this.#deps);
    this.#reentranceEnded.end(undefined);
  }

  check(): boolean {
    return this.#session.check();
  }

  /** The holds that are neither released nor known to be lost. */
  holds(): Hold[] {
    return [...this.#entries.values()].flatMap(({ hold }) => (hold?.isLost === false ? [hold] : []));
  }

  /**
   * Requests a hold. On failure, nothing is held: a request that may be queued or granted is withdrawn in the
   * background.
   * @throws {LockError} such as `NotAcquiredError` if the wait times out; {RaftError} otherwise.
   */
  async acquire(name: string, want: Want, options: RequestOptions): Promise<Hold> {
    const { signal, order, atLeastFor } = options;
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    if (!this.check()) throw this.#session.ended.reason;
    try {
      const leaveGate = this.#needsGate(want) ? await this.#enterGate(name, want, options) : undefined;
      const entry = this.#begin(name, want, order, leaveGate);
      const hold = await this.#acquire(entry, options);
      // The grant came just before now, so this keeps the hold for at least `atLeastFor`.
      if (atLeastFor > 0) entry.keptUntil = this.#deps.clock.now() + atLeastFor;
      return hold;
    } catch (error) {
      throw this.#callerError(error, signal);
    }
  }

  #callerError(error: unknown, signal: AbortSignal | undefined): unknown {
    const { ended } = this.#session;
    if (ended.isOver) return ended.reason;
    return signal?.aborted === true ? new AbortedError('unknown', signal.reason) : error;
  }

  /** Whether a request must pass a gate. At every cluster version, a barrier counts a session as one party. */
  #needsGate({ within }: Want): boolean {
    return within === 'party' || (within !== 'free' && this.#sender instanceof ReentrantSender);
  }

  /** Enters the gate of a name. @returns the function that leaves it, or undefined if it has become needless. */
  async #enterGate(name: string, want: Want, { until, signal }: WaitOptions): Promise<(() => void) | undefined> {
    let gate = this.#gates.get(name);
    if (gate === undefined) {
      gate = new Gate(name, this.#deps.clock, () => this.#gates.delete(name));
      this.#gates.set(name, gate);
    }
    using linked = new LinkedSignal(signal, want.within === 'party' ? this.#session.ended : this.#reentranceEnded);
    try {
      return await gate.enter(want.within === 'shared', { until, signal: linked.signal });
    } catch (error) {
      if (this.#needsGate(want) || error instanceof NotAcquiredError) throw error;
      return undefined;
    }
  }

  #begin(name: string, want: Want, order: number, leaveGate: Entry['leaveGate']): Entry {
    const entry: Entry = {
      request: this.#numbers.next(),
      order,
      name,
      want,
      leaveGate,
      isRefused: false,
      isBroken: false,
      hasAskedToLeave: false,
      hold: undefined,
      givingBack: undefined,
      keptUntil: 0,
    };
    this.#entries.set(entry.request, entry);
    return entry;
  }

  async #acquire(entry: Entry, { until, signal }: WaitOptions): Promise<Hold> {
    const { request, name } = entry;
    try {
      let token: number | undefined;
      // During each call, the session may have expired or the caller may have aborted.
      for (;;) {
        if (!this.check()) throw this.#session.ended.reason;
        signal?.throwIfAborted();
        if (token !== undefined) break;
        token = await this.#sender.acquire(entry, until, signal);
      }
      const hold = new Hold(this, name, request, token);
      this.#numbers.settle(request);
      entry.hold = hold;
      if (entry.isBroken) this.#broken(entry);
      else if (this.#sender instanceof ReentrantSender) this.#sender.verifyIfOld(entry);
      return hold;
    } catch (error) {
      this.#endIfExpired(error);
      if (entry.isRefused) this.#forget(entry);
      else void this.#withdraw(entry);
      throw error;
    }
  }

  /** If one request finds the session gone, ends it for all requests. */
  #endIfExpired(error: unknown): void {
    if (error instanceof SessionExpiredError) this.#session.gone(error);
  }

  /** Stops tracking a request that neither holds nor waits. */
  #forget(entry: Entry): void {
    this.#numbers.settle(entry.request);
    this.#entries.delete(entry.request);
    entry.leaveGate?.();
  }

  /** Releases a hold, and waits for the cluster. A timeout or abort ends the wait, but not the release. */
  async giveBack(hold: Hold, { signal, timeout = this.#deps.timeout }: ReleaseOptions): Promise<void> {
    const entry = this.#entries.get(hold.request);
    if (entry === undefined || this.#session.ended.isOver) return;
    await waitAtMost(this.#deps.clock, this.#withdraw(entry), timeout + this.#keptFor(entry), signal);
    if (!this.#entries.has(hold.request)) return;
    throw signal?.aborted === true ? new AbortedError('unknown', signal.reason) : new DeadlineExceededError('unknown');
  }

  /** Releases or withdraws a request in any state, retrying for as long as the session lives. Never rejects. */
  #withdraw(entry: Entry): Promise<void> {
    if (entry.givingBack === undefined) this.#deps.background((entry.givingBack = this.#releaseWhenDue(entry)));
    return entry.givingBack;
  }

  /** The remaining milliseconds of `atLeastFor`. */
  #keptFor({ keptUntil }: Entry): number {
    return keptUntil === 0 ? 0 : Math.max(0, keptUntil - this.#deps.clock.now());
  }

  async #releaseWhenDue(entry: Entry): Promise<void> {
    const left = this.#keptFor(entry);
    if (left > 0) {
      using linked = new LinkedSignal(undefined, this.#session.ended);
      await waitFor(this.#deps.clock, left, linked.signal);
    }
    await this.#release(entry.request);
    this.#forget(entry);
  }

  async #release(request: number): Promise<void> {
    const { ended } = this.#session;
    // The request will not be retried. An attempt still in flight will find it released or below the floor.
    this.#numbers.settle(request);
    for (let failures = 1; !ended.isOver; failures++) {
      try {
        await this.#sender.release(request);
        return;
      } catch (error) {
        this.#endIfExpired(error);
        // The request is not held or has already ended. Only a quota error is retried, because capacity may be freed.
        if (error instanceof LockError && error.code !== 'QUOTA_EXCEEDED') return;
      }
      using linked = new LinkedSignal(undefined, ended);
      await pause(this.#deps.clock, failures, linked.signal);
    }
  }

  /**
   * Waits until all parties have left the barrier, which ends the hold.
   * @throws as `acquire`. The party may then still be inside.
   */
  async leave(hold: Hold, { until, signal }: WaitOptions): Promise<void> {
    const { ended, idBytes: session } = this.#session;
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    if (!this.check()) throw ended.reason;
    // A hold that is held has its entry.
    const entry = this.#entries.get(hold.request) as Entry;
    const isRepeated = entry.hasAskedToLeave;
    entry.hasAskedToLeave = true;
    const request = this.#numbers.next();
    using linked = new LinkedSignal(signal, ended);
    try {
      const message = { session, request, floor: this.#numbers.floor, name: hold.name };
      await this.#sendLeave(message, until, linked.signal, isRepeated);
    } catch (error) {
      this.#endIfExpired(error);
      if (!(error instanceof LockError)) this.#deps.background(this.#release(request));
      throw isTimeout(error) && !ended.isOver
        ? new NotAcquiredError(hold.name, `not all parties have left ${hold.name}`)
        : this.#callerError(error, signal);
    } finally {
      this.#numbers.settle(request);
    }
    hold.lose('released');
    this.#forget(entry);
  }

  async #sendLeave(
    message: { session: Uint8Array; request: number; floor: number; name: string },
    until: number,
    signal: AbortSignal,
    isRepeated: boolean,
  ): Promise<void> {
    const { clock, calls } = this.#deps;
    for (;;) {
      const left = until - clock.now();
      try {
        await calls.call(LEAVE, message, { signal, waits: true, timeout: Math.min(LONG_POLL_MS, left) });
        return;
      } catch (error) {
        // The response to an earlier attempt was lost.
        if (error instanceof RequestEndedError && error.ending === 'left') return;
        // The round has ended before an earlier request to leave was withdrawn.
        if (error instanceof NotHeldError && isRepeated) return;
        if (left <= LONG_POLL_MS || !isTimeout(error)) throw error;
      }
    }
  }

  /** Handles a hold that an administrator has broken. Its grant may still be on its way. */
  #broken(entry: Entry): void {
    entry.isBroken = true;
    if (entry.hold === undefined) return;
    entry.hold.lose('broken');
    if (entry.givingBack === undefined) this.#forget(entry);
  }
}
