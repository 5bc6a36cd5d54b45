import { raceAbort } from '@lolraft/raft-core/internal';
import type { Interruptible } from './interruptible.js';

/** @limit Milliseconds after which an archive in a bucket repeats a request without response, plus 1,000 per MiB. */
const FIRST_TIMEOUT = 3_000;
const BYTES_PER_MS = (1024 * 1024) / 1_000;

export interface Attempts<T> {
  /** As S3 calls it. */
  readonly action: string;
  /** Names the request in an error. */
  readonly what: string;
  /** The size of its body. */
  readonly bytes: number;
  /** Milliseconds for the last attempt. */
  readonly timeout: number;
  readonly send: (options: { readonly abortSignal: AbortSignal }) => Promise<T>;
}

/**
 * Repeats a request that gets no response within seconds. The kernel's buffers hide whether a link is dead or slow, so
 * two short attempts are followed by one with the full timeout.
 */
export class EarlyRetry {
  /** The actions whose last response was late. Short attempts would only waste their slow link. */
  readonly #slow = new Set<string>();

  async send<T>(work: Interruptible, { action, what, bytes, timeout, send }: Attempts<T>): Promise<T> {
    const first = FIRST_TIMEOUT + bytes / BYTES_PER_MS;
    const short = this.#slow.has(action) ? [] : [first, 2 * first].filter((each) => each < timeout);
    for (;;) {
      const limit = short.shift();
      const expired = new AbortController();
      const timer = limit === undefined ? undefined : setTimeout(() => expired.abort(), limit);
      const startedAt = performance.now();
      try {
        const sent = send({ abortSignal: AbortSignal.any([work.signal, expired.signal]) });
        const response = await work.within(raceAbort(sent, expired.signal), timeout, what);
        if (performance.now() - startedAt > first) this.#slow.add(action);
        else this.#slow.delete(action);
        return response;
      } catch (error) {
        work.check();
        if (!expired.signal.aborted) throw error;
      } finally {
        clearTimeout(timer);
      }
    }
  }
}
