import { type AppHost, type MountedService, UnavailableError, waitFor } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import { WATCH_METHOD, WATCH_SERVICE } from '../watch-protocol.js';

/** Milliseconds after which a query runs again without a change, so that a node without a leader ends the watch. */
const RECHECK_INTERVAL = 1_000;
const READ_TIMEOUT = 3_000;
/** The minimum pause between two runs of one query, in milliseconds. */
const MIN_PAUSE = 10;
/** The pause grows by this many milliseconds for each watch, so all of them make at most 5,000 reads a second. */
const PAUSE_PER_WATCH = 0.2;

/** Runs watched queries again after changes. A slow client skips results: nothing is queued for it. */
export class Watches {
  /** Known once the group has started. */
  host: AppHost | undefined;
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
    this.#count++;
    try {
      for (let last: Uint8Array | undefined; !signal.aborted; ) {
        const seen = this.#changes;
        const result = await host.read(request, { signal, timeout: READ_TIMEOUT });
        if (last === undefined || Buffer.compare(last, result) !== 0) yield result;
        last = result;
        await waitFor(host.clock, MIN_PAUSE + this.#count * PAUSE_PER_WATCH, signal);
        if (seen === this.#changes) await this.#nextChange(host, signal);
      }
    } finally {
      this.#count--;
    }
  }

  #nextChange({ clock }: AppHost, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = (): void => {
        timer.cancel();
        this.#waiters.delete(wake);
        stopListening();
        resolve();
      };
      const timer = clock.setTimer(RECHECK_INTERVAL, wake);
      this.#waiters.add(wake);
      const stopListening = onAbort(signal, wake);
    });
  }
}
