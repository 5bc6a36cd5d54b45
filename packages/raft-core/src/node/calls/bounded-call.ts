import { timeoutError } from '../../model/call-input.js';
import { AbortedError, DeadlineExceededError, type Outcome, type RaftError } from '../../model/errors.js';
import type { Clock } from '../../ports/clock.js';

/** The callbacks that settle a call. */
export interface Settle<T> {
  resolve(value: T): void;
  reject(error: RaftError): void;
}

/**
 * Settles a promise. If most objects of one literal survive a scavenge, as those of many open calls may, V8 allocates
 * all later ones in the old generation. There they keep their promises and results alive until a full collection. V8
 * does not do that with the instances of a class.
 */
export class PromiseSettle<T> implements Settle<T> {
  readonly resolve: (value: T) => void;
  readonly reject: (error: RaftError) => void;

  constructor(resolve: (value: T) => void, reject: (error: RaftError) => void) {
    this.resolve = resolve;
    this.reject = reject;
  }
}

/** The options that end a call early. */
interface CallBounds {
  readonly signal?: AbortSignal | undefined;
  /** The call's time limit in milliseconds. */
  readonly timeout?: number | undefined;
}

/** The error for a call that is already aborted or timed out before it starts. */
export function errorBeforeStart({ signal, timeout }: CallBounds): RaftError | undefined {
  if (signal?.aborted === true) return new AbortedError('not_applied', signal.reason);
  if (timeout === undefined) return undefined;
  return timeoutError(timeout) ?? (timeout <= 0 ? new DeadlineExceededError('not_applied') : undefined);
}

/**
 * Wraps `settle` so that the call also fails, with `outcome`, on abort or after `timeout` milliseconds. The call
 * settles once. Returns `settle` itself if there is neither a signal nor a timeout.
 */
export function bounded<T>(
  clock: Clock,
  { signal, timeout }: CallBounds,
  outcome: Outcome,
  settle: Settle<T>,
): Settle<T> {
  if (signal === undefined && timeout === undefined) return settle;
  let isSettled = false;
  const timer =
    timeout === undefined
      ? undefined
      : clock.setTimer(timeout, () => {
          end(() => settle.reject(new DeadlineExceededError(outcome)));
        });
  const onAbort = (): void => {
    end(() => settle.reject(new AbortedError(outcome, signal?.reason)));
  };
  signal?.addEventListener('abort', onAbort, { once: true });
  /** Ignores all results but the first, so that a call is not counted twice. */
  const end = (notify: () => void): void => {
    if (isSettled) return;
    isSettled = true;
    timer?.cancel();
    signal?.removeEventListener('abort', onAbort);
    notify();
  };
  return {
    resolve: (value) => {
      end(() => settle.resolve(value));
    },
    reject: (error) => {
      end(() => settle.reject(error));
    },
  };
}
