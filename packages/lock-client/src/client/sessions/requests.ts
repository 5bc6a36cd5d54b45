import { AbortedError, type Clock, DeadlineExceededError, ProtocolError, RaftError } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { ACQUIRE, LEAVE, RELEASE } from '../../codec/methods.js';
import { EndSignal } from '../end-signal.js';
import { Gate } from './gate.js';
import { Hold, type Holder, type ReleaseOptions } from '../hold.js';
import { LinkedSignal } from '../linked-signal.js';
import type { LockCalls } from '../lock-calls.js';
import { LockError, type LossCause, NotAcquiredError, RequestEndedError, SessionExpiredError } from '../lock-error.js';
import { pause } from '../pause.js';
import { RequestNumbers } from './request-numbers.js';
import { SessionWatch } from './session-watch.js';
import type { Want } from '../wants.js';

/** The session that owns the requests. */
export interface RequestsSession {
  readonly idBytes: Uint8Array;
  readonly namespace: string;
  /** Fires with the session's end. */
  readonly ended: EndSignal;
  /** Whether the session is still alive by the local clock. */
  check(): boolean;
  /** Called when the service reports that the session has ended. */
  gone(error?: unknown): void;
  /** Called when a node does not know the session. Sends an early keep-alive to check with the leader. */
  isInDoubt(): void;
}

export interface RequestsDeps {
  readonly clock: Clock;
  readonly calls: LockCalls;
  /** Milliseconds that a call may take. */
  readonly timeout: number;
  readonly background: (task: Promise<void>) => void;
}

export interface WaitOptions {
  /** Milliseconds to wait in the queue; undefined for no limit. */
  readonly wait?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface RequestOptions extends WaitOptions {
  /** See `AcquireOptions`. */
  readonly atLeastFor?: number | undefined;
}

/** A request, tracked from its first attempt until it neither holds nor waits. */
interface Entry {
  readonly request: number;
  readonly name: string;
  readonly want: Want;
  /** Releases the session's local gate. */
  readonly leave: () => void;
  /** Whether an administrator has broken the hold. */
  isBroken: boolean;
  hold: Hold | undefined;
  givingBack: Promise<void> | undefined;
  /** The hold is not released before this time. */
  keptUntil: number;
}

/** How long one call of a long wait lasts, before it is repeated with the same request id. */
const LONG_POLL_MS = 600_000;

/**
 * The lock requests of one session. Each is retried under the same id until its outcome is known, and is reliably
 * released or withdrawn.
 */
export class Requests implements Holder {
  readonly #session: RequestsSession;
  readonly #deps: RequestsDeps;
  readonly #numbers = new RequestNumbers();
  readonly #entries = new Map<number, Entry>();
  readonly #gates = new Map<string, Gate>();
  readonly #watch: SessionWatch;

  constructor(session: RequestsSession, deps: RequestsDeps) {
    this.#session = session;
    this.#deps = deps;
    this.#watch = new SessionWatch(session, deps, {
      onState: () => {
        for (const entry of this.#entries.values()) this.#verifyIfOld(entry);
      },
      onBroken: (requests) => this.#broken(requests),
    });
  }

  check(): boolean {
    return this.#session.check();
  }

  /** Marks all holds as lost, when the session has ended. */
  loseAll(why: LossCause, cause: unknown): void {
    for (const { hold } of this.#entries.values()) hold?.lose(why, cause);
  }

  /**
   * If this throws, nothing is held: a request that may be queued or granted is withdrawn in the background.
   * @throws {LockError} such as `NotAcquiredError` if the wait times out; {RaftError} otherwise.
   */
  async acquire(name: string, want: Want, { wait, signal, atLeastFor = 0 }: RequestOptions): Promise<Hold> {
    const { ended } = this.#session;
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    if (!this.check()) throw ended.reason;
    const until = wait === undefined ? Infinity : this.#deps.clock.now() + wait;
    using linked = new LinkedSignal(signal, ended);
    try {
      const leave = await this.#enterGate(name, want, until, linked.signal);
      const entry = this.#begin(name, want, leave);
      const hold = await this.#acquire(entry, until, linked.signal);
      // The grant came just before now, so this keeps the hold for at least `atLeastFor`.
      entry.keptUntil = this.#deps.clock.now() + atLeastFor;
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

  async #enterGate(name: string, { within }: Want, until: number, signal: AbortSignal): Promise<() => void> {
    if (within === 'free') return () => undefined;
    let gate = this.#gates.get(name);
    if (gate === undefined) {
      gate = new Gate(name, this.#deps.clock, () => this.#gates.delete(name));
      this.#gates.set(name, gate);
    }
    return gate.enter(within === 'shared', { until, signal });
  }

  #begin(name: string, want: Want, leave: () => void): Entry {
    const request = this.#numbers.next();
    const state = { isBroken: false, hold: undefined, givingBack: undefined, keptUntil: 0 };
    const entry: Entry = { request, name, want, leave, ...state };
    this.#entries.set(request, entry);
    this.#watch.begin();
    return entry;
  }

  async #acquire(entry: Entry, until: number, signal: AbortSignal): Promise<Hold> {
    const { request, name } = entry;
    try {
      const token = await this.#sendAcquire(entry, until, signal);
      // During the call, the session may have expired or the caller may have aborted.
      if (!this.check()) throw this.#session.ended.reason;
      signal.throwIfAborted();
      const hold = new Hold(this, name, request, token);
      this.#numbers.settle(request);
      entry.hold = hold;
      if (entry.isBroken) this.#lost(entry);
      else this.#verifyIfOld(entry);
      return hold;
    } catch (error) {
      this.#endIfExpired(error);
      if (error instanceof LockError) this.#forget(entry);
      else this.#deps.background(this.#withdraw(entry));
      throw error;
    }
  }

  /** Sends the request under the same id until there is a response. @returns the token. */
  async #sendAcquire({ request, name, want }: Entry, until: number, signal: AbortSignal): Promise<number> {
    const { clock, calls, timeout } = this.#deps;
    for (;;) {
      const left = Math.max(0, Math.ceil(until - clock.now()));
      const isLong = left > LONG_POLL_MS;
      const message = {
        session: this.#session.idBytes,
        request,
        floor: this.#numbers.floor,
        name,
        want: want.message,
        ...(isLong ? { waitOpen: true } : { waitFor: left }),
      };
      const options = { signal, waits: true, timeout: isLong ? LONG_POLL_MS : left + timeout };
      try {
        const { token, busy } = await calls.call(ACQUIRE, message, options);
        if (busy === true) throw new NotAcquiredError(name);
        if (typeof token === 'number') return token;
        throw new ProtocolError('a blocking request got a queue position as its response');
      } catch (error) {
        if (!isLong || !isTimeout(error)) throw error;
      }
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
    entry.leave();
  }

  giveBack(hold: Hold, { signal, timeout = this.#deps.timeout }: ReleaseOptions): Promise<void> {
    const entry = this.#entries.get(hold.request);
    if (entry === undefined || this.#session.ended.isOver) return Promise.resolve();
    const task = this.#withdraw(entry);
    this.#deps.background(task);
    return this.#withTimeout(task, timeout + this.#keptFor(entry), signal);
  }

  /** Waits for a task. A timeout or abort ends the wait but not the task. */
  async #withTimeout(task: Promise<void>, timeout: number, signal: AbortSignal | undefined): Promise<void> {
    const over = new EndSignal();
    using linked = new LinkedSignal(signal, over);
    const isDone = task.then(() => true);
    const isOver = waitFor(this.#deps.clock, timeout, linked.signal).then(() => false);
    try {
      if (await Promise.race([isDone, isOver])) return;
    } finally {
      over.end(undefined);
    }
    throw signal?.aborted === true ? new AbortedError('unknown', signal.reason) : new DeadlineExceededError('unknown');
  }

  /** Releases or withdraws a request in any state, retrying for as long as the session lives. */
  #withdraw(entry: Entry): Promise<void> {
    entry.givingBack ??= this.#releaseWhenDue(entry).then(() => this.#forget(entry));
    return entry.givingBack;
  }

  /** The remaining milliseconds of `atLeastFor`. */
  #keptFor({ keptUntil }: Entry): number {
    return Math.max(0, keptUntil - this.#deps.clock.now());
  }

  #releaseWhenDue(entry: Entry): Promise<void> {
    const left = this.#keptFor(entry);
    return left === 0 ? this.#release(entry.request) : this.#sleep(left).then(() => this.#release(entry.request));
  }

  async #sleep(milliseconds: number): Promise<void> {
    using linked = new LinkedSignal(undefined, this.#session.ended);
    await waitFor(this.#deps.clock, milliseconds, linked.signal);
  }

  async #release(request: number): Promise<void> {
    const { clock, calls, timeout } = this.#deps;
    const { ended, idBytes: session } = this.#session;
    using linked = new LinkedSignal(undefined, ended);
    const { signal } = linked;
    // The request will not be retried. An attempt still in flight will find it released or below the floor.
    this.#numbers.settle(request);
    for (let failures = 1; !signal.aborted; failures++) {
      try {
        await calls.call(RELEASE, { session, request, floor: this.#numbers.floor }, { signal, timeout });
        return;
      } catch (error) {
        this.#endIfExpired(error);
        // The request is not held or has already ended. Only a quota error is retried, because capacity may be freed.
        if (error instanceof LockError && error.code !== 'QUOTA_EXCEEDED') return;
      }
      await pause(clock, failures, signal);
    }
  }

  /**
   * Waits until all parties have left the barrier, which ends the hold.
   * @throws as `acquire`. The party is then still inside.
   */
  async leave(hold: Hold, { wait, signal }: WaitOptions): Promise<void> {
    const { ended, idBytes: session } = this.#session;
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    if (!this.check()) throw ended.reason;
    const until = wait === undefined ? Infinity : this.#deps.clock.now() + wait;
    const request = this.#numbers.next();
    using linked = new LinkedSignal(signal, ended);
    try {
      const message = { session, request, floor: this.#numbers.floor, name: hold.name };
      await this.#sendLeave(message, until, linked.signal);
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
    const entry = this.#entries.get(hold.request);
    if (entry !== undefined) this.#forget(entry);
  }

  async #sendLeave(
    message: { session: Uint8Array; request: number; floor: number; name: string },
    until: number,
    signal: AbortSignal,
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
        if (left <= LONG_POLL_MS || !isTimeout(error)) throw error;
      }
    }
  }

  #broken(requests: readonly number[]): void {
    for (const request of requests) {
      const entry = this.#entries.get(request);
      if (entry === undefined) continue;
      entry.isBroken = true;
      if (entry.hold !== undefined) this.#lost(entry);
    }
  }

  /** Handles a hold that an administrator has broken. */
  #lost(entry: Entry): void {
    entry.hold?.lose('broken');
    if (entry.givingBack === undefined) this.#forget(entry);
  }

  /** A hold granted before the watch started may have been broken without an event reaching this client. */
  #verifyIfOld(entry: Entry): void {
    const { hold } = entry;
    if (hold !== undefined && hold.grantedToken <= this.#watch.beganAt)
      this.#deps.background(this.#verify(entry, hold));
  }

  /** Checks that the hold still exists, by repeating its request: the response then has the same token. */
  async #verify(entry: Entry, hold: Hold): Promise<void> {
    const { request, name, want } = entry;
    const { clock, calls, timeout } = this.#deps;
    const { ended, idBytes: session } = this.#session;
    using linked = new LinkedSignal(undefined, ended);
    const { signal } = linked;
    // Send no floor, because a floor above the request id would make the request invalid.
    const message = { session, request, floor: 0, name, want: want.message, waitFor: 0 };
    for (let failures = 1; hold.isHeld; failures++) {
      try {
        const { token } = await calls.call(ACQUIRE, message, { signal, timeout });
        if (token === hold.grantedToken) return;
        this.#broken([request]);
      } catch (error) {
        this.#endIfExpired(error);
        if (error instanceof RequestEndedError) this.#broken([request]);
        if (error instanceof LockError) return;
      }
      await pause(clock, failures, signal);
    }
  }
}

function isTimeout(error: unknown): boolean {
  return error instanceof RaftError && error.code === 'DEADLINE_EXCEEDED';
}
