import { ProtocolError } from '@lolraft/raft-core';
import { ACQUIRE, RELEASE } from '../../codec/methods.js';
import type { EndSignal } from '../end-signal.js';
import type { Hold } from '../hold.js';
import { LinkedSignal } from '../linked-signal.js';
import { LockError, NotAcquiredError, RequestEndedError, SessionExpiredError } from '../lock-error.js';
import { pause } from '../pause.js';
import { type Entry, isTimeout, LONG_POLL_MS, type SenderDeps } from './entry.js';
import { SessionWatch } from './session-watch.js';

/**
 * Sends each request in a call of its own, to a cluster below version 11. Such a cluster takes the session for one
 * holder, so each request must have passed its `Gate`.
 */
export class ReentrantSender {
  readonly #deps: SenderDeps;
  readonly #stopped: EndSignal;
  readonly #watch: SessionWatch;

  /** @param stopped fires when the session ends, or `SeparateSender` takes over. */
  constructor(deps: SenderDeps, stopped: EndSignal) {
    const { session, entries, onBroken } = deps;
    this.#deps = deps;
    this.#stopped = stopped;
    this.#watch = new SessionWatch({ ...session, ended: stopped }, deps, {
      onState: () => {
        for (const entry of entries.values()) this.verifyIfOld(entry);
      },
      onBroken: (requests) => {
        for (const entry of requests.flatMap((request) => entries.get(request) ?? [])) onBroken(entry);
      },
    });
  }

  /** Sends a request and waits for its grant. @returns the token, or undefined once this sender has stopped. */
  async acquire(entry: Entry, until: number, signal: AbortSignal | undefined): Promise<number | undefined> {
    using linked = new LinkedSignal(signal, this.#stopped);
    this.#watch.begin();
    try {
      return await this.#send(entry, until, linked.signal);
    } catch (error) {
      entry.isRefused = error instanceof LockError;
      if (entry.isRefused || !this.#stopped.isOver) throw error;
      return undefined;
    }
  }

  /** Sends the request under the same id until there is a response. */
  async #send({ request, name, want }: Entry, until: number, signal: AbortSignal): Promise<number> {
    const { clock, calls, timeout, session, numbers } = this.#deps;
    for (;;) {
      const left = Math.max(0, Math.ceil(until - clock.now()));
      const isLong = left > LONG_POLL_MS;
      const message = {
        session: session.idBytes,
        request,
        floor: numbers.floor,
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

  async release(request: number): Promise<void> {
    const { calls, timeout, session, numbers } = this.#deps;
    using linked = new LinkedSignal(undefined, session.ended);
    const message = { session: session.idBytes, request, floor: numbers.floor };
    await calls.call(RELEASE, message, { signal: linked.signal, timeout });
  }

  /** Verifies a hold granted before the watch started: it may have been broken without an event reaching the client. */
  verifyIfOld(entry: Entry): void {
    const { hold } = entry;
    if (hold !== undefined && hold.grantedToken <= this.#watch.beganAt && !entry.hasAskedToLeave)
      this.#deps.background(this.#verify(entry, hold));
  }

  /** Checks that the hold still exists, by repeating its request: the response then has the same token. */
  async #verify(entry: Entry, hold: Hold): Promise<void> {
    const { request, name, want } = entry;
    const { clock, calls, timeout, session, onBroken } = this.#deps;
    using linked = new LinkedSignal(undefined, this.#stopped);
    const { signal } = linked;
    // Send no floor, because a floor above the request id would make the request invalid.
    const message = { session: session.idBytes, request, floor: 0, name, want: want.message, waitFor: 0 };
    for (let failures = 1; hold.isHeld && !signal.aborted; failures++) {
      try {
        const { token } = await calls.call(ACQUIRE, message, { signal, timeout });
        if (token === hold.grantedToken) return;
        onBroken(entry);
      } catch (error) {
        if (error instanceof SessionExpiredError) session.gone(error);
        if (error instanceof RequestEndedError) onBroken(entry);
        if (error instanceof LockError) return;
      }
      await pause(clock, failures, signal);
    }
  }
}
