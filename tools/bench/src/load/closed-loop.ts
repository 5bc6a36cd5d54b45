import { setTimeout as pause } from 'node:timers/promises';
import { errorMessage } from '@lolraft/raft-core/internal';
import { ends } from '@lolraft/tool-process-kit';
import type { ResourceUse } from '../cluster/usage.js';
import type { BenchClient } from './client.js';
import type { ReadLevel } from '../options.js';
import { Latencies, type LatencySummary } from './latencies.js';
import { Operations, type Workload } from './workload.js';

export interface LoadResult {
  /** Length of the measured window, in milliseconds. */
  readonly elapsed: number;
  readonly operations: number;
  readonly latency: LatencySummary;
  /** Failed calls by their message; they are not among `operations`. */
  readonly errors: Readonly<Record<string, number>>;
  /** The client's resource use. Set if the client was another process than the caller's. */
  readonly client?: ResourceUse;
}

/** Notified at the start and end of the measured window, so that each process's CPU time can be sampled. */
export interface WindowListener {
  onBegin(): void;
  onEnd(): void;
}

/** The pause after a failed call, so that calls that fail at once do not become a busy loop. */
const PAUSE_AFTER_ERROR_MS = 20;
const PRELOAD_CONCURRENCY = 64;
export const WARMUP_CONCURRENCY = 64;
const SETTLE_MS = 500;

/** Puts every key once, so that reads find something. */
export async function preload(client: BenchClient, operations: Operations): Promise<void> {
  const { keys } = operations;
  let next = 0;
  const lane = async (): Promise<void> => {
    for (let key = keys[next++]; key !== undefined; key = keys[next++]) await client.put(key, operations.value());
  };
  await Promise.all(Array.from({ length: PRELOAD_CONCURRENCY }, lane));
}

/**
 * Runs a closed loop: a fixed number of calls is outstanding, and each response triggers the next call. Warms up at
 * `WARMUP_CONCURRENCY` or more, so that the server is JIT-compiled and connected. Then runs briefly at the requested
 * concurrency, and then measures.
 */
export async function closedLoop(client: BenchClient, workload: Workload, window: WindowListener): Promise<LoadResult> {
  const operations = new Operations(workload);
  if (workload.reads > 0) await preload(client, operations);
  const call = keyValueCall(client, operations, workload.readLevel);
  return measureCalls(call, workload, window, Math.max(workload.concurrency, WARMUP_CONCURRENCY));
}

/** Makes one request, and resolves with its response. */
export type Call = () => Promise<unknown>;

export function keyValueCall(client: BenchClient, operations: Operations, readLevel: ReadLevel): Call {
  return () =>
    operations.isRead() ? client.get(operations.key(), readLevel) : client.put(operations.key(), operations.value());
}

/** The closed loop of `closedLoop`, for any kind of request. */
export async function measureCalls(
  call: Call,
  workload: Workload,
  window: WindowListener,
  warmupConcurrency: number,
): Promise<LoadResult> {
  const warm = new Lanes(call, warmupConcurrency);
  await pause(workload.warmup);
  await warm.end();
  const lanes = new Lanes(call, workload.concurrency);
  await pause(Math.min(SETTLE_MS, workload.warmup));
  window.onBegin();
  const startedAt = performance.now();
  const latencies = new Latencies();
  lanes.latencies = latencies;
  await pause(workload.duration);
  lanes.latencies = undefined;
  const elapsed = performance.now() - startedAt;
  window.onEnd();
  const errors = { ...warm.errors };
  for (const [message, count] of Object.entries(lanes.errors)) errors[message] = (errors[message] ?? 0) + count;
  await lanes.end();
  return { elapsed, operations: latencies.count, latency: latencies.summary(), errors };
}

/** Runs `count` concurrent loops of sequential calls, until `end`. */
export class Lanes {
  readonly errors: Record<string, number> = {};
  /** Receives the latencies. Undefined outside the measured window. */
  latencies: Latencies | undefined;
  readonly #call: Call;
  readonly #lanes: Promise<void>[];
  #ended = false;

  constructor(call: Call, count: number) {
    this.#call = call;
    this.#lanes = Array.from({ length: count }, () => this.#lane());
  }

  async #lane(): Promise<void> {
    let startedAt = performance.now();
    while (!this.#ended) {
      try {
        await this.#call();
        const ended = performance.now();
        this.latencies?.record(ended - startedAt);
        startedAt = ended;
      } catch (error) {
        const name = errorMessage(error);
        this.errors[name] = (this.errors[name] ?? 0) + 1;
        await pause(PAUSE_AFTER_ERROR_MS);
        startedAt = performance.now();
      }
    }
  }

  /** Stops starting calls, and resolves when the outstanding calls have finished. */
  async end(): Promise<void> {
    this.#ended = true;
    await ends(Promise.all(this.#lanes), 'a request of the load');
  }
}
