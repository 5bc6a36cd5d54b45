import { KvsClient } from '@lolraft/kvs-client';
import type { Random } from '@lolraft/tool-process-kit';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import { checkWriteCount } from './write-count.js';

/** The timeout of a write, in milliseconds. Far longer than any outage. */
const WRITE_TIMEOUT = 900_000;

/**
 * Increments its own key and waits for each response, through any outage. So every outcome is known, and the store
 * must have applied each write exactly once.
 */
export class ExactCounter implements AsyncDisposable {
  readonly key: string;
  readonly #client: KvsClient;
  #count = 0;

  constructor(key: string, { transport, addresses }: ChaosCluster, random: Random) {
    this.key = key;
    this.#client = new KvsClient({ transport, endpoints: random.shuffled(addresses), timeout: WRITE_TIMEOUT });
  }

  get count(): number {
    return this.#count;
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.#client.put(this.key, String(this.#count + 1));
      this.#count++;
    }
  }

  /** @throws if the store has another count. */
  async checkCount(): Promise<void> {
    const found = await this.#client.get(this.key);
    checkWriteCount({ key: this.key, acknowledged: this.#count, unknown: 0 }, found?.version ?? 0);
    const value = found === undefined ? '0' : new TextDecoder().decode(found.value);
    if (value !== String(this.#count)) throw new Error(`${this.key} holds ${value}, not ${String(this.#count)}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client.close();
  }
}
