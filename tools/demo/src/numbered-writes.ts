import { setTimeout as sleep } from 'node:timers/promises';
import type { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import type { WsClientTransport } from '@lolraft/transport-ws';
import { put, readNode } from './store-calls.js';

const PREFIX = 'number/';
/** The range of all keys with the prefix: "0" follows "/". */
const NUMBERED = { from: PREFIX, to: 'number0' };
const RETRY_DELAY_MS = 2;

function keyOf(n: number): string {
  return `${PREFIX}${String(n).padStart(9, '0')}`;
}

/**
 * A stream of numbered writes, each to its own key. An acknowledged write must be on every node, exactly once and in
 * order. A write with an unknown outcome may be present.
 */
export class NumberedWrites {
  readonly #client: RaftClient;
  readonly #acknowledged = new Set<number>();
  readonly #unknown = new Set<number>();
  #next = 1;
  /** Index in the log of the newest acknowledged write. */
  lastIndex = 0;

  constructor(client: RaftClient) {
    this.#client = client;
  }

  get acknowledged(): number {
    return this.#acknowledged.size;
  }

  get unknown(): number {
    return this.#unknown.size;
  }

  /** The key and value of an acknowledged number. */
  static pair(n: number): { readonly key: string; readonly value: string } {
    return { key: keyOf(n), value: String(n) };
  }

  /** Writes the next number, once; resolves with whether it was acknowledged. */
  async one(): Promise<boolean> {
    const n = this.#next++;
    const { key, value } = NumberedWrites.pair(n);
    try {
      const index = await put(this.#client, key, value);
      this.#acknowledged.add(n);
      this.lastIndex = Math.max(this.lastIndex, index);
      return true;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      if (error.outcome === 'unknown') this.#unknown.add(n);
      return false;
    }
  }

  /** Writes `count` numbers, `parallel` at a time. */
  async many(count: number, parallel: number): Promise<void> {
    const end = this.#next + count;
    const worker = async (): Promise<void> => {
      while (this.#next < end) await this.one();
    };
    await Promise.all(Array.from({ length: Math.min(parallel, count) }, worker));
  }

  /** Writes one number after the other until `signal` fires. @param pause milliseconds between two. */
  async until(signal: AbortSignal, pause = 0): Promise<void> {
    while (!signal.aborted) {
      const delay = (await this.one()) ? pause : Math.max(pause, RETRY_DELAY_MS);
      if (delay > 0) await sleep(delay);
    }
  }

  /** Milliseconds until the next write that begins now or later is acknowledged. */
  async untilServed(): Promise<number> {
    const startedAt = performance.now();
    while (!(await this.one())) await sleep(RETRY_DELAY_MS);
    return performance.now() - startedAt;
  }

  /**
   * Waits until a node has applied all acknowledged writes, and checks that each is present exactly once, in order,
   * and that no rejected write is present.
   * @param inOrder False skips the order check, since concurrent writes may be applied in any order.
   * @returns the first violation, or undefined.
   */
  async problemOn(transport: WsClientTransport, address: string, inOrder = true): Promise<string | undefined> {
    const keys = await readNode(transport, address, this.lastIndex, NUMBERED);
    const numbers = new Map(keys.map((stored) => [Number(stored.key.slice(PREFIX.length)), stored]));
    for (const n of this.#acknowledged) {
      const stored = numbers.get(n);
      if (stored === undefined) return `write ${n} was acknowledged but is missing`;
      if (stored.value !== String(n)) return `write ${n} holds ${JSON.stringify(stored.value)}`;
    }
    let before = 0;
    for (const [n, { version, modRevision }] of [...numbers].sort(([a], [b]) => a - b)) {
      if (!this.#acknowledged.has(n) && !this.#unknown.has(n)) return `write ${n} was refused but is stored`;
      if (version !== 1) return `write ${n} was applied ${version} times`;
      if (inOrder && modRevision <= before) return `write ${n} was applied before the one ahead of it`;
      before = modRevision;
    }
    return undefined;
  }
}
