import { setTimeout as sleep } from 'node:timers/promises';
import { RaftError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { KEY_PREFIXES, type Store } from './kinds.js';

/** Milliseconds between two writes. */
const PAUSE = 80;
const READS_AT_ONCE = 50;
const TIMEOUT = 60_000;

/** Numbered writes, one after the other, and which of them were acknowledged. */
export class Load {
  readonly #acknowledged: number[] = [];
  #next = 1;
  #lastError: unknown;
  #running: { readonly store: Store; readonly stop: AbortController; readonly done: Promise<void> } | undefined;

  get count(): number {
    return this.#acknowledged.length;
  }

  /** Takes the store over, and closes it in `stop`. */
  start(store: Store): void {
    const stop = new AbortController();
    this.#running = { store, stop, done: this.#write(store, stop.signal) };
  }

  async stop(): Promise<void> {
    if (this.#running === undefined) return;
    const { store, stop, done } = this.#running;
    this.#running = undefined;
    stop.abort();
    await store.close();
    await done;
  }

  /** For the days that may lose writes: only the first `count` have to stay. */
  keepFirst(count: number): void {
    this.#acknowledged.length = count;
  }

  /** Waits until new writes to all shards are acknowledged. */
  async reachAllShards(): Promise<void> {
    const first = this.#next;
    const prefixes = () => new Set(this.#acknowledged.filter((n) => n >= first).map((n) => n % KEY_PREFIXES.length));
    try {
      await until(() => prefixes().size === KEY_PREFIXES.length, 'writes to all shards', TIMEOUT);
    } catch (error) {
      throw new Error(`writes fail: ${String(this.#lastError)}`, { cause: error });
    }
  }

  /** @throws if an acknowledged write is not there. */
  async verify(store: Store): Promise<void> {
    const lost: number[] = [];
    for (const left = [...this.#acknowledged]; left.length > 0; )
      await Promise.all(left.splice(0, READS_AT_ONCE).map(async (n) => (await store.has(n)) || lost.push(n)));
    if (lost.length > 0) throw new Error(`acknowledged, but lost: writes ${lost.join(' ')}`);
  }

  async #write(store: Store, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const n = this.#next++;
      try {
        await store.write(n);
        this.#acknowledged.push(n);
      } catch (error) {
        // Nodes are killed, so a write may fail. `reachAllShards` notices if that lasts.
        if (!(error instanceof RaftError)) throw error;
        this.#lastError = error;
      }
      await sleep(PAUSE);
    }
  }
}
