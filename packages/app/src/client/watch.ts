import { AppError, type ErrorCode, RaftError, systemClock, waitFor } from '@lolraft/raft-core';
import { backoff, onAbort } from '@lolraft/raft-core/internal';
import { VERSION_PENDING } from '../errors.js';
import { textOf } from '../machine/messages.js';
import { decode } from '../state/codec.js';

export interface WatchOptions {
  /** Ends the watch, without an error. */
  readonly signal?: AbortSignal | undefined;
}

/** Errors that reconnecting would not fix. */
const PERMANENT: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'APP_ERROR',
  'IDENTITY_MISMATCH',
  'INVALID_ARGUMENT',
  'METHOD_NOT_FOUND',
  'PERMISSION_DENIED',
  'UNAUTHENTICATED',
]);

/** The initial and maximum delay before a broken stream is reopened, without jitter. */
const BACKOFF = { min: 100, max: 1_000 };
const clock = systemClock();

function isPermanent(error: unknown): boolean {
  if (error instanceof AppError && error.appCode === VERSION_PENDING) return false;
  return !(error instanceof RaftError) || PERMANENT.has(error.code);
}

export interface WatchSource {
  /** Reads one result, with the timeout and the errors of a query. */
  read(signal: AbortSignal): Promise<Uint8Array>;
  stream(signal: AbortSignal): AsyncIterable<Uint8Array>;
}

/**
 * Yields the latest result of a query. Results that arrive while the caller is busy replace each other. After the first
 * result it reconnects for as long as it takes. It ends when one of the signals fires.
 */
export function watch(
  source: WatchSource,
  signals: readonly (AbortSignal | undefined)[],
): AsyncGenerator<unknown, void, undefined> {
  const stop = new AbortController();
  const results = latestResults(source, stop, signals);
  // `return` of a generator waits for a pending `next`, which waits for a change that may never come.
  const originalReturn = results.return.bind(results);
  results.return = (value) => {
    stop.abort();
    return originalReturn(value);
  };
  return results;
}

async function* latestResults(
  source: WatchSource,
  stop: AbortController,
  signals: readonly (AbortSignal | undefined)[],
): AsyncGenerator<unknown, void, undefined> {
  const { signal } = stop;
  const received: { text?: string; failure?: { readonly error: unknown } } = {};
  let wake: (() => void) | undefined;
  const end = (): void => stop.abort();
  onAbort(signal, () => wake?.());
  for (const each of signals) {
    const stopListening = onAbort(each, end);
    onAbort(signal, stopListening);
  }

  const onResult = (bytes: Uint8Array): void => {
    received.text = textOf(bytes);
    wake?.();
  };
  // Clients and nodes limit their streams. Without polling, a watch that gets no stream would silently go stale.
  const poll = async (): Promise<void> => {
    try {
      onResult(await source.read(signal));
    } catch (error) {
      if (isPermanent(error)) throw error;
      // A read fails over if a node closes, so `CLOSED` means that the Raft client itself is closed.
      if (error instanceof RaftError && error.code === 'CLOSED') end();
    }
  };
  const receive = async (): Promise<void> => {
    onResult(await source.read(signal));
    for (let failures = 1; !signal.aborted; failures++) {
      let results = 0;
      try {
        for await (const bytes of source.stream(signal)) {
          results++;
          onResult(bytes);
        }
      } catch (error) {
        if (isPermanent(error)) throw error;
      }
      if (results > 0) failures = 1;
      else await poll();
      await waitFor(clock, backoff(BACKOFF, failures) * (1 + clock.random()), signal);
    }
  };
  receive().catch((error: unknown) => {
    received.failure = { error };
    wake?.();
  });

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
