import { AppError, type ErrorCode, RaftError, systemClock, waitFor } from '@lolraft/raft-core';
import { VERSION_PENDING } from '../errors.js';
import { textOf } from '../machine/messages.js';
import { decode } from '../state/codec.js';

export interface WatchOptions {
  /** Ends the watch, without an error. */
  readonly signal?: AbortSignal | undefined;
}

/** Errors that another connection would bring again. */
const PERMANENT: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'APP_ERROR',
  'INVALID_ARGUMENT',
  'METHOD_NOT_FOUND',
  'PERMISSION_DENIED',
  'UNAUTHENTICATED',
]);

/** Milliseconds before a broken stream is opened again. */
const RECONNECT_PAUSE = 100;
const clock = systemClock();

function isPermanent(error: unknown): boolean {
  if (error instanceof AppError && error.appCode === VERSION_PENDING) return false;
  return !(error instanceof RaftError) || PERMANENT.has(error.code);
}

/**
 * Yields the latest result of a stream, across reconnects. Results that arrive while the caller is busy replace each
 * other. It ends when one of the signals fires.
 * @param timeout milliseconds for the first result. After it, the watch reconnects for as long as it takes.
 */
export function watch(
  open: (signal: AbortSignal) => AsyncIterable<Uint8Array>,
  signals: readonly (AbortSignal | undefined)[],
  timeout: number,
): AsyncGenerator<unknown, void, undefined> {
  const stop = new AbortController();
  const results = latestResults(open, stop, signals, timeout);
  // `return` of a generator waits for a pending `next`, which waits for a change that may never come.
  const leave = results.return.bind(results);
  results.return = (value) => {
    stop.abort();
    return leave(value);
  };
  return results;
}

async function* latestResults(
  open: (signal: AbortSignal) => AsyncIterable<Uint8Array>,
  stop: AbortController,
  signals: readonly (AbortSignal | undefined)[],
  timeout: number,
): AsyncGenerator<unknown, void, undefined> {
  const { signal } = stop;
  const received: { text?: string; failure?: { readonly error: unknown } } = {};
  let wake: (() => void) | undefined;
  const end = (): void => stop.abort();
  signal.addEventListener('abort', () => wake?.(), { once: true });
  for (const each of signals) {
    if (each?.aborted === true) end();
    each?.addEventListener('abort', end, { once: true, signal });
  }

  const receive = async (): Promise<void> => {
    const deadline = clock.now() + timeout;
    while (!signal.aborted) {
      try {
        for await (const bytes of open(signal)) {
          received.text = textOf(bytes);
          wake?.();
        }
      } catch (error) {
        if (isPermanent(error) || (received.text === undefined && clock.now() >= deadline)) {
          received.failure = { error };
          wake?.();
          return;
        }
      }
      await waitFor(clock, RECONNECT_PAUSE * (1 + clock.random()), signal);
    }
  };
  void receive();

  try {
    for (let last: string | undefined; !signal.aborted; ) {
      if (received.text !== undefined && received.text !== last) {
        last = received.text;
        yield decode(last);
      } else if (received.failure !== undefined) throw received.failure.error;
      else await new Promise<void>((resolve) => (wake = resolve));
    }
  } finally {
    end();
  }
}
