import { setTimeout as sleep } from 'node:timers/promises';
import type { KvsClient } from '@lolraft/kvs-client';
import { check } from './steps.js';

/** Writers that each increment their own key until `check` stops them. */
export class Counters {
  readonly #client: KvsClient;
  readonly #pause: number;
  readonly #counts = new Map<string, number>();
  /** Resolves once all writers have stopped. Rejects if a write fails. */
  readonly ended: Promise<void>;
  #isStopped = false;

  /** @param pause Milliseconds between two writes of a key, which leaves CPU time for the rest of the demo. */
  constructor(client: KvsClient, keys: readonly string[], pause = 250) {
    this.#client = client;
    this.#pause = pause;
    for (const key of keys) this.#counts.set(key, 0);
    this.ended = Promise.all(keys.map((key) => this.#count(key))).then(() => undefined);
    // Avoids an unhandled rejection. `check` throws the error later.
    this.ended.catch(() => undefined);
  }

  /** The last acknowledged value of each key. */
  get counts(): ReadonlyMap<string, number> {
    return this.#counts;
  }

  /** The total number of acknowledged writes. */
  get acknowledged(): number {
    return [...this.#counts.values()].reduce((sum, count) => sum + count, 0);
  }

  async #count(key: string): Promise<void> {
    for (let n = 1; !this.#isStopped; n++) {
      await this.#client.put(key, String(n));
      this.#counts.set(key, n);
      await sleep(this.#pause);
    }
  }

  /**
   * Stops the writers, and checks that every write was applied exactly once.
   * @throws {LocalFailure} if the check fails.
   * @throws {RaftError} if a write has failed.
   */
  async check(): Promise<void> {
    this.#isStopped = true;
    await this.ended;
    for (const [key, n] of this.#counts) {
      const found = await this.#client.get(key);
      const value = Buffer.from(found?.value ?? []).toString();
      check(value === String(n), `${key} holds ${JSON.stringify(value)}, not ${n}`);
      check(found?.version === n, `${key} was written ${String(found?.version)} times, not ${n}`);
    }
  }
}
