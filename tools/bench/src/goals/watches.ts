import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { ends } from '@lolraft/tool-process-kit';
import { connect, type DeclaredClient } from 'lolraft';
import type { ClusterNode } from '../cluster/cluster.js';
import { BenchError } from '../errors.js';
import { type Defer, startCluster, withCleanups } from '../load/pairs.js';
import type { BenchOptions } from '../options.js';
import { median } from '../report/summary.js';
import { app, request } from './apps/rooms.js';
import { APPS } from './module-side.js';

/** Several clients spread the watches over the nodes. */
const WATCHES_PER_CLIENT = 1_000;
/** Each write finds the nodes idle, so that no limit on the rate of a watch counts as its delay. */
const WRITE_PAUSE_MS = 50;
/** On SQLite, the last write reruns all watches. Those runs are not idle ones. */
const SETTLE_MS = 2_000;

/** A module in `apps`. */
export type RoomsApp = 'rooms' | 'rooms-sqlite';

interface WatchCosts {
  /** Median milliseconds from the call of a command until its watch yields. */
  readonly delay: number;
  /** Runs of the watched query on all nodes, in a second without writes. */
  readonly idleRuns: number;
}

/** Watches beside `many` others and then beside `few`, so that the warmer code favors the baseline. */
export function watchCosts(
  options: BenchOptions,
  many: number,
  few: number,
  name: RoomsApp = 'rooms',
): Promise<[WatchCosts, WatchCosts]> {
  return withCleanups(async (defer) => {
    const module = path.join(APPS, `${name}.js`);
    const { cluster, addresses } = await startCluster('app', { ...options, module }, defer);
    const seconds = options.rounds * options.duration;
    const beside = (others: number, warmup: number): Promise<WatchCosts> =>
      withCleanups(async (deferClient) => {
        const watches = await openWatches(addresses, others + 1, deferClient);
        await medianDelay(watches, warmup);
        const delay = await medianDelay(watches, seconds);
        if (name === 'rooms-sqlite') await pause(SETTLE_MS);
        const runs = await Promise.all(cluster.nodes.map((node) => runsPerSecond(node, seconds)));
        return { delay, idleRuns: runs.reduce((a, b) => a + b) };
      });
    return [await beside(many, options.warmup), await beside(few, Math.min(options.warmup, 1))];
  });
}

interface Watch {
  readonly client: DeclaredClient<typeof app>;
  readonly results: AsyncIterator<number>;
  /** Always pending, as in a `for await` loop. */
  next: Promise<unknown>;
}

/** One watch for each room. Resolves when all have their first result. */
async function openWatches(addresses: readonly string[], count: number, defer: Defer): Promise<Watch[]> {
  const watches: Watch[] = [];
  while (watches.length < count) {
    const client = connect(app, addresses, { timeout: 60_000 });
    defer(() => client.close());
    const length = Math.min(WATCHES_PER_CLIENT, count - watches.length);
    const opened = Array.from({ length }, async (_, i) => {
      const results = client.watch.posts(watches.length + i)[Symbol.asyncIterator]();
      await results.next();
      return { client, results, next: results.next() };
    });
    watches.push(...(await Promise.all(opened)));
  }
  return watches;
}

async function medianDelay(watches: readonly Watch[], seconds: number): Promise<number> {
  const delays: number[] = [];
  const end = performance.now() + 1_000 * seconds;
  while (performance.now() < end) {
    const room = Math.floor(Math.random() * watches.length);
    const watch = watches[room] as Watch;
    const startedAt = performance.now();
    const seen = watch.next.then(() => delays.push(performance.now() - startedAt));
    await Promise.all([request(watch.client, room), ends(seen, 'the result of a watch')]);
    watch.next = watch.results.next();
    await pause(WRITE_PAUSE_MS);
  }
  return median(delays);
}

async function runsPerSecond(node: ClusterNode, seconds: number): Promise<number> {
  await using client = connect(app, [node.address]);
  const read = async (): Promise<{ runs: number; at: number }> => {
    const { pid, runs } = await client.queries.runs(undefined, { level: 'local' });
    if (pid === node.pid) return { runs, at: performance.now() };
    throw new BenchError('LOAD_FAILED', `another node responded for ${node.id}. Try an idle machine.`);
  };
  const before = await read();
  await pause(1_000 * seconds);
  const after = await read();
  return (1_000 * (after.runs - before.runs)) / (after.at - before.at);
}
