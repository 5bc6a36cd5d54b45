import type { ErrorCode } from '@lolraft/raft-core';
import { AppError, RaftError, systemClock, waitFor, backoff, onAbort } from '@lolraft/raft-core/client/internal';
import { FUNCTION_SUSPENDED, VERSION_PENDING } from '../errors.js';
import { textOf } from '../machine/messages.js';
import { decode } from '../state/codec.js';
import { MAX_HOLD, OwnWrites, type Positioned } from './own-writes.js';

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
/** Milliseconds after which a watch takes its first result from its query, because the stream has given none. */
const FIRST_STREAM_TIMEOUT = 1_000;
/** The reason of an abort. The default one captures a stack each time. */
const ENDED = 'the watch has left this stream';
const clock = systemClock();

/** Whether the query is refused for a while, and has not itself exceeded its limit. */
function isDelayed(error: unknown): boolean {
  if (!(error instanceof AppError && error.appCode === FUNCTION_SUSPENDED)) return false;
  return (error.data as { readonly hasExceeded?: boolean } | undefined)?.hasExceeded !== true;
}

function isPermanent(error: unknown): boolean {
  if (isDelayed(error) || (error instanceof AppError && error.appCode === VERSION_PENDING)) return false;
  return !(error instanceof RaftError) || PERMANENT.has(error.code);
}

export interface WatchSource {
  /** Reads one result, with the timeout and the errors of a query. */
  read(signal: AbortSignal): Promise<Uint8Array>;
  /** Opens a stream of results, of which the first is linearizable. */
  stream(signal: AbortSignal): AsyncIterable<Positioned>;
}

/** The open watches of one client. */
export class OpenWatches {
  /** By shard key. A query on shards sees only the commands of its key. */
  readonly #byKey = new Map<string | undefined, { readonly writes: OwnWrites; readonly watches: Set<Watch> }>();
  #isClosed = false;

  /** The client's own writes to this key. Undefined if no watch is open for it. */
  writesOf(key: string | undefined): OwnWrites | undefined {
    return this.#byKey.get(key)?.writes;
  }

  /** Opens a `Watch`, which starts when it is first read. */
  open(
    source: WatchSource,
    key: string | undefined,
    { signal }: WatchOptions,
  ): AsyncGenerator<unknown, void, undefined> {
    let watch: Watch | undefined;
    const results = this.#results(key, signal, (writes) => (watch = new Watch(source, writes)));
    // `return` of a generator waits for a pending `next`, which waits for a change that may never come.
    const originalReturn = results.return.bind(results);
    results.return = (value) => {
      watch?.end();
      return originalReturn(value);
    };
    return results;
  }

  async *#results(
    key: string | undefined,
    signal: AbortSignal | undefined,
    start: (writes: OwnWrites) => Watch,
  ): AsyncGenerator<unknown, void, undefined> {
    if (this.#isClosed || signal?.aborted === true) return;
    const { writes, watches } = this.#byKey.get(key) ?? { writes: new OwnWrites(), watches: new Set<Watch>() };
    const watch = start(writes);
    this.#byKey.set(key, { writes, watches: watches.add(watch) });
    const end = (): void => {
      watch.end();
      if (watches.delete(watch) && watches.size === 0) this.#byKey.delete(key);
    };
    const stopListening = onAbort(signal, end);
    try {
      while (!watch.hasEnded) {
        // No `await` may come between the check of a result and its yield: a command could resolve meanwhile.
        const text = watch.take();
        if (text === undefined) await watch.changed();
        else yield decode(text);
      }
    } finally {
      stopListening();
      end();
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const { watches } of this.#byKey.values()) for (const watch of watches) watch.end();
  }
}

/**
 * Receives the latest result of a query. Results that arrive while the caller is busy replace each other. After the
 * first result it reconnects for as long as it takes. It has one read or stream at a time, and each begins with a
 * linearizable result, so no result is older than the last.
 */
class Watch {
  hasEnded = false;
  readonly #source: WatchSource;
  readonly #writes: OwnWrites;
  /** Ends the current read or stream. */
  #attempt = new AbortController();
  /** For `known`, see `OwnWrites.areIn`. */
  #received: { readonly result: Positioned; readonly known: number } | undefined;
  #failure: { readonly error: unknown } | undefined;
  #lastText: string | undefined;
  /** Set from the reopening for an outdated result until a result is accepted. */
  #reopenedAt: number | undefined;
  #waitsForHold = false;
  #wake: (() => void) | undefined;
  /** Set while the result of the first query waits for that of the stream. */
  #fallback: { readonly use: () => void; readonly timer: { cancel(): void } } | undefined;

  constructor(source: WatchSource, writes: OwnWrites) {
    this.#source = source;
    this.#writes = writes;
    this.#start(true);
  }

  /** The latest result, if it is new and includes the client's commands. @throws the error that ended the watch. */
  take(): string | undefined {
    const received = this.#received;
    this.#received = undefined;
    if (received !== undefined) {
      const text = textOf(received.result.value);
      const isNew = text !== this.#lastText;
      if (isNew && !this.#writes.areIn(received.result, received.known)) this.#catchUp();
      else {
        this.#lastText = text;
        this.#reopenedAt = undefined;
        this.#waitsForHold = false;
        this.#writes.release(this.#reopen);
        if (isNew) return text;
      }
    }
    if (this.#failure !== undefined) throw this.#failure.error;
    return undefined;
  }

  changed(): Promise<void> {
    return new Promise((resolve) => (this.#wake = resolve));
  }

  end(): void {
    this.hasEnded = true;
    this.#dropFallback();
    this.#attempt.abort(ENDED);
    this.#writes.release(this.#reopen);
    this.#wake?.();
  }

  /** Reopens the stream after an outdated result: it would stay silent if later commands have not changed that. */
  #catchUp(): void {
    if (this.#waitsForHold || this.#failure !== undefined) return;
    // A hold is for the second try, and is of no use if the query takes longer than it lasts.
    this.#waitsForHold = this.#reopenedAt !== undefined && clock.now() - this.#reopenedAt < MAX_HOLD;
    if (this.#waitsForHold) this.#writes.requestHold(this.#reopen);
    else this.#reopen();
  }

  readonly #reopen = (): void => {
    this.#waitsForHold = false;
    this.#reopenedAt = clock.now();
    this.#restart();
  };

  #restart(): void {
    this.#attempt.abort(ENDED);
    this.#attempt = new AbortController();
    this.#start(false);
  }

  #dropFallback(): void {
    this.#fallback?.timer.cancel();
    this.#fallback = undefined;
  }

  #start(readsFirst: boolean): void {
    const { signal } = this.#attempt;
    this.#receive(signal, readsFirst).catch((error: unknown) => {
      if (signal.aborted) return;
      this.#failure = { error };
      this.#wake?.();
    });
  }

  async #receive(signal: AbortSignal, readsFirst: boolean): Promise<void> {
    if (readsFirst)
      await this.#readFirst(signal).catch((error: unknown) => {
        // The loop waits for the end of a refusal.
        if (!isDelayed(error)) throw error;
      });
    for (let failures = 1; !signal.aborted; failures++) {
      const known = this.#writes.count;
      let results = 0;
      try {
        for await (const result of this.#source.stream(signal)) {
          results++;
          this.#onResult(result, known, signal);
        }
      } catch (error) {
        if (isPermanent(error) && this.#fallback === undefined) throw error;
      }
      if (signal !== this.#attempt.signal || this.hasEnded) return;
      if (this.#fallback !== undefined) {
        this.#fallback.use();
        return;
      }
      if (results > 0) failures = 1;
      else await this.#poll(signal);
      await waitFor(clock, backoff(BACKOFF, failures) * (1 + clock.random()), signal);
    }
  }

  /**
   * The first query has the timeout and the errors that the caller expects. But the leader's clock or code may be ahead
   * of those of the stream's node, whose results would then seem to go back. So its result is only a fallback.
   */
  async #readFirst(signal: AbortSignal): Promise<void> {
    const known = this.#writes.count;
    const value = await this.#source.read(signal);
    const use = (): void => {
      this.#onResult({ value }, known, signal);
      this.#restart();
    };
    if (!signal.aborted) this.#fallback = { use, timer: clock.setTimer(FIRST_STREAM_TIMEOUT, use) };
  }

  async #read(signal: AbortSignal): Promise<void> {
    const known = this.#writes.count;
    this.#onResult({ value: await this.#source.read(signal) }, known, signal);
  }

  /** Polls the query. Clients and nodes limit their streams, and a watch that gets none would silently go stale. */
  async #poll(signal: AbortSignal): Promise<void> {
    try {
      await this.#read(signal);
    } catch (error) {
      if (isPermanent(error)) throw error;
      // A read fails over if a node closes, so `CLOSED` means that the Raft client itself is closed.
      if (error instanceof RaftError && error.code === 'CLOSED') this.end();
    }
  }

  #onResult(result: Positioned, known: number, signal: AbortSignal): void {
    if (signal.aborted) return;
    this.#dropFallback();
    this.#received = { result, known };
    this.#wake?.();
  }
}
