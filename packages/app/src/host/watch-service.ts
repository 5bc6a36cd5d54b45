import { type AppHost, type MountedService, UnavailableError, waitFor } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import { decodeMessage, encodeMessage, type Request } from '../machine/messages.js';
import { WATCH_METHOD, WATCH_SERVICE } from '../watch-protocol.js';

/** Milliseconds after which a query runs again without a change, so that a node without a leader ends the watch. */
const RECHECK_INTERVAL = 1_000;
const READ_TIMEOUT = 3_000;
/** Milliseconds for a query that may wait for a worker thread. */
const SLOW_READ_TIMEOUT = 600_000;
/** Without a change, such a query runs again only after this multiple of its duration. */
const SLOW_IDLE_FACTOR = 10;
/** The minimum pause between two runs of one query, in milliseconds. */
const MIN_PAUSE = 10;
/** The pause grows by this many milliseconds for each watch, so all of them make at most 5,000 reads a second. */
const PAUSE_PER_WATCH = 0.2;

/** Runs watched queries again after changes. A slow client skips results: nothing is queued for it. */
export class Watches {
  /** Known once the group has started. */
  host: AppHost | undefined;
  /** Whether a query may take long on a node that works. */
  hasSlowQueries = false;
  #count = 0;
  #changes = 0;
  readonly #waiters = new Set<() => void>();

  readonly service: MountedService = {
    name: WATCH_SERVICE,
    methods: {
      [WATCH_METHOD]: { kind: 'stream', role: 'read', handle: (request, { signal }) => this.watch(request, signal) },
    },
  };

  /** Call when the state may have changed. */
  changed(): void {
    this.#changes++;
    for (const wake of this.#waiters) wake();
  }

  /** Each read is linearizable, so a watch never returns an older result, even if the client switches nodes. */
  async *watch(request: Uint8Array, signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
    const { host } = this;
    if (host === undefined) throw new UnavailableError('the app has not started on this node', 'not_applied');
    const wait = <T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> =>
      this.hasSlowQueries ? whileUpToDate(host, request, signal, work) : work(signal);
    const [timeout, idleFactor] = this.hasSlowQueries ? [SLOW_READ_TIMEOUT, SLOW_IDLE_FACTOR] : [READ_TIMEOUT, 0];
    this.#count++;
    try {
      for (let last: Uint8Array | undefined; !signal.aborted; ) {
        const seen = this.#changes;
        const startedAt = host.clock.now();
        const result = await wait((each) => host.read(request, { signal: each, timeout }));
        const idle = Math.max(RECHECK_INTERVAL, idleFactor * (host.clock.now() - startedAt));
        if (last === undefined || Buffer.compare(last, result) !== 0) yield result;
        last = result;
        await waitFor(host.clock, MIN_PAUSE + this.#count * PAUSE_PER_WATCH, signal);
        if (seen === this.#changes) await wait((each) => this.#nextChange(host, idle, each));
      }
    } finally {
      this.#count--;
    }
  }

  #nextChange({ clock }: AppHost, timeout: number, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        timer.cancel();
        this.#waiters.delete(wake);
        stopListening();
        resolve();
      };
      const timer = clock.setTimer(timeout, wake);
      this.#waiters.add(wake);
      const stopListening = onAbort(signal, wake);
    });
  }
}

/** Waits for `work` as long as quick reads of the status show that this node is up to date. */
async function whileUpToDate<T>(
  host: AppHost,
  request: Uint8Array,
  signal: AbortSignal,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const ended = new AbortController();
  const stopListening = onAbort(signal, () => ended.abort());
  const probe = async (): Promise<never> => {
    for (;;) {
      await waitFor(host.clock, RECHECK_INTERVAL, ended.signal);
      ended.signal.throwIfAborted();
      const status = encodeMessage({ ...decodeMessage<Request>(request).header, type: 'status' });
      await host.read(status, { signal: ended.signal, timeout: READ_TIMEOUT });
    }
  };
  try {
    return await Promise.race([work(ended.signal), probe()]);
  } finally {
    stopListening();
    ended.abort();
  }
}
