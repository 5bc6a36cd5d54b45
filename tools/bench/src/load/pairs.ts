// Compares two systems in short alternating rounds. Their clients run in this process, so that they stay warm too.
import { agreedLeader, type Cluster } from '../cluster/cluster.js';
import { processUsage } from '../cluster/usage.js';
import { BenchError } from '../errors.js';
import { CONNECTIONS } from '../measure.js';
import { logProgress } from '../modes/output.js';
import type { BenchOptions, TargetName } from '../options.js';
import { median } from '../report/summary.js';
import { significant } from '../report/table.js';
import { startTarget, workloadOf } from '../run.js';
import { type Call, keyValueCall, measureCalls } from './closed-loop.js';
import { openClient } from './open-client.js';
import { Operations } from './workload.js';

/** Registers a cleanup. Cleanups run in reverse order. */
export type Defer = (cleanUp: () => unknown) => void;

interface Load {
  readonly name: string;
  readonly call: Call;
  /** Whether the servers run JavaScript, which V8 must optimize first. */
  readonly needsWarmup: boolean;
  readonly cluster?: Cluster;
}

/** Starts the servers and the client of one side of a comparison. */
export type Side = (options: BenchOptions, defer: Defer) => Promise<Load>;

/** `rate` is calls per second, and `cpu` the microseconds that all servers use for a call. */
type Sample = Readonly<Record<'rate' | 'cpu' | 'leaderCpu', number>>;

/** The medians of both sides, and the ratio of each round. */
export interface Comparison {
  readonly lol: number;
  readonly other: number;
  readonly ratios: readonly number[];
}

/** Seconds of warm-up if only the client needs one. A long one with large values would fill etcd's quota. */
const CLIENT_WARMUP = 2;
/** Seconds in which the load of a round becomes steady. */
const ROUND_WARMUP = 0.1;

export async function withCleanups<T>(use: (defer: Defer) => Promise<T>): Promise<T> {
  let cleanUpAll = (): Promise<unknown> => Promise.resolve();
  return use((cleanUp) => {
    const earlier = cleanUpAll;
    cleanUpAll = () => Promise.resolve().then(cleanUp).finally(earlier);
  }).finally(() => cleanUpAll());
}

/** Resolves once the cluster has a leader, whose address is the first. */
export async function startCluster(
  target: TargetName,
  options: BenchOptions,
  defer: Defer,
): Promise<{ cluster: Cluster; addresses: string[] }> {
  const cluster = await startTarget(target, options);
  defer(() => cluster.stop());
  const nodes = new Set([await agreedLeader(cluster), ...cluster.nodes]);
  return { cluster, addresses: [...nodes].map(({ address }) => address) };
}

export function targetSide(target: TargetName): Side {
  return async (options, defer) => {
    const { cluster, addresses } = await startCluster(target, options, defer);
    const client = await openClient(target, addresses, CONNECTIONS[target]);
    defer(() => client.close());
    const call = keyValueCall(client, new Operations(workloadOf(options, 1)), options.readLevel);
    return { name: target, call, cluster, needsWarmup: target !== 'etcd' };
  };
}

/** The sides alternate each second, because V8 drops optimized code in a process that is idle for long. */
export async function warmUp(loads: readonly Load[], options: BenchOptions, concurrency: number): Promise<void> {
  for (let left = options.warmup; left > 0; left--)
    for (const load of loads)
      if (load.needsWarmup || left <= CLIENT_WARMUP)
        await sample(load, { ...options, duration: Math.min(1, left) }, concurrency);
}

/** One comparison for each concurrency. Both sides run throughout, and get the load in turn, or at once. */
export function compare(
  sides: readonly [lol: Side, other: Side],
  options: BenchOptions,
  figure: keyof Sample = 'rate',
  atOnce = false,
): Promise<(Comparison & { concurrency: number; leaderCpu: Comparison })[]> {
  return withCleanups(async (defer) => {
    const [lol, other] = [await sides[0](options, defer), await sides[1](options, defer)];
    const results = [];
    for (const concurrency of options.concurrency) {
      await warmUp([lol, other], options, concurrency);
      const pairs: (readonly [Sample, Sample])[] = [];
      const sampleOf = (load: Load): Promise<Sample> => sample(load, options, concurrency);
      for (let round = 0; round < options.rounds; round++) {
        const pair = atOnce
          ? await Promise.all([sampleOf(lol), sampleOf(other)])
          : ([await sampleOf(lol), await sampleOf(other)] as const);
        const figures = pair.map((each) => significant(each[figure]));
        logProgress(`${lol.name} / ${other.name}, ${concurrency} outstanding: ${figures.join(' / ')}`);
        pairs.push(pair);
      }
      const comparisonOf = (name: keyof Sample): Comparison => ({
        lol: median(pairs.map(([a]) => a[name])),
        other: median(pairs.map(([, b]) => b[name])),
        ratios: pairs.map(([a, b]) => a[name] / b[name]),
      });
      results.push({ concurrency, ...comparisonOf(figure), leaderCpu: comparisonOf('leaderCpu') });
    }
    return results;
  });
}

/** @throws {BenchError} if a call has failed, because a ratio would hide that. */
async function sample({ name, call, cluster }: Load, options: BenchOptions, concurrency: number): Promise<Sample> {
  const leader = cluster && (await agreedLeader(cluster));
  let [cpu, leaderCpu] = [0, 0];
  const count = (sign: number): void => {
    for (const { pid } of cluster?.nodes ?? []) {
      const microseconds = sign * 1e6 * (processUsage(pid)?.cpu ?? NaN);
      cpu += microseconds;
      if (pid === leader?.pid) leaderCpu += microseconds;
    }
  };
  const window = { onBegin: () => count(-1), onEnd: () => count(1) };
  const workload = workloadOf({ ...options, warmup: ROUND_WARMUP }, concurrency);
  const { operations, elapsed, errors } = await measureCalls(call, workload, window, concurrency);
  const [error] = Object.keys(errors);
  if (error === undefined)
    return { rate: (1_000 * operations) / elapsed, cpu: cpu / operations, leaderCpu: leaderCpu / operations };
  throw new BenchError(
    'LOAD_FAILED',
    `a call of ${name} failed: ${error}. Try an idle machine, or a lower --duration.`,
  );
}
