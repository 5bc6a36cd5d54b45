// Sends the requests of a session to a cluster that keeps them apart. The rules:
//
// 1. A request is submitted once, in the order of the calls. The floor passes it as soon as it is queued.
// 2. One poll learns of all later grants and broken holds, so a waiting request keeps no call open.
// 3. If the poll may have missed a change, all open requests are submitted again, which only tells their states.
// 4. Releases have their own batches, so a handover waits for no request. One that overtakes its request cancels it.
import { AppError, DeadlineExceededError, InvalidArgumentError, type Timer } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import type { proto } from '../../codec/generated.js';
import { POLL } from '../../codec/methods.js';
import { asLockError, NotAcquiredError, RequestEndedError, SessionExpiredError } from '../lock-error.js';
import { pause } from '../pause.js';
import { type Entry, isTimeout, LONG_POLL_MS, type SenderDeps } from './entry.js';
import { Submitter } from './submitter.js';

/** The caller of a request that is not granted yet. */
interface Waiter {
  readonly until: number;
  readonly resolve: (token: number) => void;
  readonly reject: (error: unknown) => void;
  stopListening?: () => void;
  timer?: Timer | undefined;
  isQueued?: true;
}

export class SeparateSender {
  readonly #deps: SenderDeps;
  readonly #submitter: Submitter;
  readonly #releases: Submitter;
  readonly #waiters = new Map<Entry, Waiter>();
  #isPolling = false;

  constructor(deps: SenderDeps) {
    const { ended } = deps.session;
    this.#deps = deps;
    this.#submitter = new Submitter(deps);
    this.#releases = new Submitter(deps);
    ended.add(() => {
      for (const entry of this.#waiters.keys()) this.#take(entry)?.reject(ended.reason);
    });
    if (deps.entries.size > 0) this.#beginPolling();
  }

  /** Submits a request and waits for its grant. The session must be alive. @returns the token. */
  acquire(entry: Entry, until: number, signal: AbortSignal | undefined): Promise<number> {
    const { clock, timeout } = this.#deps;
    this.#beginPolling();
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      const left = Math.max(0, until - clock.now());
      this.#submit(entry, left > 0);
      const waiter: Waiter = { until, resolve, reject };
      this.#waiters.set(entry, waiter);
      this.#failAt(clock.now() + left + timeout, entry, waiter, () => new DeadlineExceededError('unknown'));
      waiter.stopListening = onAbort(signal, () => this.#take(entry)?.reject(signal?.reason));
    });
  }

  #failAt(time: number, entry: Entry, waiter: Waiter, error: () => Error): void {
    const { clock } = this.#deps;
    waiter.timer?.cancel();
    if (time === Infinity) return;
    waiter.timer = clock.setTimer(Math.max(0, time - clock.now()), () => {
      // The timer of a very long wait fires early.
      if (clock.now() < time) this.#failAt(time, entry, waiter, error);
      else this.#take(entry)?.reject(error());
    });
  }

  #take(entry: Entry): Waiter | undefined {
    const waiter = this.#waiters.get(entry);
    this.#waiters.delete(entry);
    waiter?.timer?.cancel();
    waiter?.stopListening?.();
    return waiter;
  }

  #submit(entry: Entry, queue: boolean): void {
    const { request, order, name, want } = entry;
    this.#submitter.add({
      operation: { request, name, want: want.message, queue },
      order,
      onResult: (result) => this.#onResult(entry, result),
      onError: (error) => this.#take(entry)?.reject(error),
    });
  }

  #onResult(entry: Entry, { token, busy, refusal }: proto.OperationResult.$Properties): void {
    this.#deps.numbers.settle(entry.request);
    if (typeof token === 'number') this.#take(entry)?.resolve(token);
    else if (refusal) this.#onRefusal(entry, errorOf(refusal));
    else if (busy === true) this.#onRefusal(entry, new NotAcquiredError(entry.name));
    else this.#onQueued(entry);
  }

  #onRefusal(entry: Entry, error: unknown): void {
    const waiter = this.#take(entry);
    if (error instanceof SessionExpiredError) this.#deps.session.gone(error);
    if (waiter === undefined) {
      if (error instanceof RequestEndedError && !entry.hasAskedToLeave) this.#deps.onBroken(entry);
      return;
    }
    entry.isRefused = true;
    // The service has withdrawn a request of `ReentrantSender` at the end of its wait.
    const hasTimedOut = error instanceof RequestEndedError && error.ending === 'cancelled';
    waiter.reject(hasTimedOut ? new NotAcquiredError(entry.name) : error);
  }

  /** A wait ends only once the request is known to be queued. So even a short one gets a lock that is free. */
  #onQueued(entry: Entry): void {
    const waiter = this.#waiters.get(entry);
    if (waiter === undefined || waiter.isQueued === true) return;
    waiter.isQueued = true;
    this.#failAt(waiter.until, entry, waiter, () => new NotAcquiredError(entry.name));
  }

  release(request: number): Promise<void> {
    return new Promise((resolve, onError) => {
      const onResult = ({ refusal }: proto.OperationResult.$Properties): void =>
        refusal ? onError(errorOf(refusal)) : resolve();
      this.#releases.add({ operation: { request }, order: this.#deps.nextOrder(), onResult, onError });
    });
  }

  #beginPolling(): void {
    if (!this.#isPolling) this.#deps.background(this.#poll());
    this.#isPolling = true;
  }

  async #poll(): Promise<void> {
    const { clock, calls, session } = this.#deps;
    const options = { signal: session.ended.signal, waits: true, timeout: LONG_POLL_MS };
    for (let after = 0, failures = 0; !session.ended.isOver; ) {
      try {
        const { index, skipped, changes } = await calls.call(POLL, { session: session.idBytes, after }, options);
        [after, failures] = [index, 0];
        for (const change of changes) this.#onChange(change);
        if (skipped) this.#deps.background(this.#submitAgain());
      } catch (error) {
        // Keep-alives decide whether the session lives, so all other errors are retried.
        if (error instanceof SessionExpiredError) session.gone(error);
        else if (!isTimeout(error)) await pause(clock, ++failures, options.signal);
      }
    }
  }

  #onChange({ request, token }: proto.RequestChange.$Properties): void {
    const entry = this.#deps.entries.get(request ?? 0);
    if (entry === undefined) return;
    if (token) this.#take(entry)?.resolve(token);
    else this.#deps.onBroken(entry);
  }

  /** Resubmits requests after the batch in flight, which, unlike later ones, may have been applied before the gap. */
  async #submitAgain(): Promise<void> {
    const { entries, numbers } = this.#deps;
    await this.#submitter.inFlight;
    for (const entry of entries.values())
      if (!numbers.isOpen(entry.request) && entry.givingBack === undefined) this.#submit(entry, true);
  }
}

function errorOf({ code, message, details, unknownOutcome }: proto.Refusal.$Properties): Error {
  if (code === 'INVALID_ARGUMENT') return new InvalidArgumentError(message ?? '');
  const outcome = unknownOutcome === true ? 'unknown' : 'not_applied';
  return asLockError(
    new AppError(code ?? '', message ?? '', { outcome, details: details ?? new Uint8Array() }),
  ) as Error;
}
