// Compares two systems in alternating rounds. Their clients run in this process, so that they stay warm too.
import { setTimeout as pause } from 'node:timers/promises';
import { agreedLeader, type Cluster } from '../cluster/cluster.js';
import { processUsage } from '../cluster/usage.js';
import { BenchError } from '../errors.js';
import { CONNECTIONS } from '../measure.js';
import { logProgress } from '../modes/output.js';
import type { BenchOptions, TargetName } from '../options.js';
import { significant } from '../report/table.js';
import { startTarget, workloadOf } from '../run.js';
import { type Call, keyValueCall, Lanes, preload } from './closed-loop.js';
import { Latencies } from './latencies.js';
import { openClient } from './open-client.js';
import { Operations } from './workload.js';

/** Registers a cleanup. Cleanups run in reverse order. */
export type Defer = (cleanUp: () => unknown) => void;

export interface Load {
  readonly name: string;
  readonly call: Call;
  /** Whether the servers run JavaScript, which V8 must optimize first. */
  readonly needsWarmup: boolean;
  readonly cluster?: Cluster;
}

/** Starts the servers and the client of one side of a comparison. */
export type Side = (options: BenchOptions, defer: Defer) => Promise<Load>;

/** The totals of one round of one side. CPU time is in microseconds. `NaN` means unknown. */
type Sample = Readonly<Record<'calls' | 'seconds' | 'cpu' | 'snapshots', number>>;

/** One figure of each side. */
export interface Pair {
  readonly lol: number;
  readonly other: number;
}

/** The figures over all rounds, because a median would leave out those with a snapshot, and the ratio of each round. */
export interface Comparison extends Pair {
  readonly ratios: readonly number[];
}

export interface LoadComparison extends Comparison {
  readonly concurrency: number;
  /** The 99th percentile of the latency in milliseconds, over the calls of all rounds. */
  readonly p99: Pair;
  /** The number of snapshots that each leader has completed in its rounds. */
  readonly snapshots: Pair;
}

/** Seconds of warm-up if only the client needs one. A long one with large values would fill etcd's quota. */
const CLIENT_WARMUP = 2;
/** The time in which the load of a round becomes steady. */
const ROUND_WARMUP_MS = 200;
/** How long a round may wait for a running snapshot, which would otherwise slow the other side instead of its own. */
export const SNAPSHOT_GRACE_MS = 10_000;
/** Waiting for `--snapshots` takes at most this multiple of `--rounds`. */
const MAX_ROUNDS_FACTOR = 4;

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
    const operations = new Operations(workloadOf(options, 1));
    if (options.reads > 0) await preload(client, operations);
    const call = keyValueCall(client, operations, options.readLevel);
    return { name: target, call, cluster, needsWarmup: target !== 'etcd' };
  };
}

/** The sides alternate each second, because V8 drops optimized code in a process that is idle for long. */
export async function warmUp(loads: readonly Load[], options: BenchOptions, concurrency: number): Promise<void> {
  for (let left = options.warmup; left > 0; left--)
    for (const load of loads)
      if (load.needsWarmup || left <= CLIENT_WARMUP) await sample(load, concurrency, Math.min(1, left));
}

const total = (samples: readonly Sample[], name: keyof Sample): number =>
  samples.reduce((sum, each) => sum + each[name], 0);

const FIGURES = {
  /** Calls a second. */
  rate: (samples: readonly Sample[]) => total(samples, 'calls') / total(samples, 'seconds'),
  /** The microseconds that all servers use for a call. */
  cpu: (samples: readonly Sample[]) => total(samples, 'cpu') / total(samples, 'calls'),
};

/** Whether to run another round, after `done` in which lol has taken `taken` snapshots. */
export function needsRound(
  { rounds, snapshots }: Pick<BenchOptions, 'rounds' | 'snapshots'>,
  concurrency: number,
  done: number,
  taken: number,
): boolean {
  // With one call at a time, a snapshot may be minutes away.
  return done < (concurrency > 1 && taken < snapshots ? MAX_ROUNDS_FACTOR * rounds : rounds);
}

/** One comparison for each concurrency. Both sides run throughout, and get the load in turn, or at once. */
export function compare(
  sides: readonly [lol: Side, other: Side],
  options: BenchOptions,
  figure: keyof typeof FIGURES = 'rate',
  atOnce = false,
): Promise<LoadComparison[]> {
  return withCleanups(async (defer) => {
    const loads = [await sides[0](options, defer), await sides[1](options, defer)] as const;
    const results = [];
    for (const concurrency of options.concurrency) {
      await warmUp(loads, options, concurrency);
      const [lol, other] = [newRounds(loads[0]), newRounds(loads[1])];
      const runRound = async ({ load, samples, latencies }: Rounds): Promise<number> => {
        // Loads that run at once must also end at once.
        samples.push(await sample(load, concurrency, options.duration, latencies, atOnce ? 0 : SNAPSHOT_GRACE_MS));
        return FIGURES[figure](samples.slice(-1));
      };
      const ratios: number[] = [];
      while (needsRound(options, concurrency, ratios.length, total(lol.samples, 'snapshots'))) {
        const [a, b] = atOnce
          ? await Promise.all([runRound(lol), runRound(other)])
          : [await runRound(lol), await runRound(other)];
        const figures = [a, b].map(significant).join(' / ');
        logProgress(`${lol.load.name} / ${other.load.name}, ${concurrency} outstanding: ${figures}`);
        ratios.push(a / b);
      }
      const pair = (of: (rounds: Rounds) => number): Pair => ({ lol: of(lol), other: of(other) });
      results.push({
        concurrency,
        ...pair(({ samples }) => FIGURES[figure](samples)),
        ratios,
        p99: pair(({ latencies }) => latencies.summary().p99),
        snapshots: pair(({ samples }) => total(samples, 'snapshots')),
      });
    }
    return results;
  });
}

/** What one side has measured so far. */
interface Rounds {
  readonly load: Load;
  readonly samples: Sample[];
  readonly latencies: Latencies;
}

const newRounds = (load: Load): Rounds => ({ load, samples: [], latencies: new Latencies() });

/** Runs one round, and adds its calls to `latencies`. @throws {BenchError} if one fails, which a ratio would hide. */
async function sample(
  { name, call, cluster }: Load,
  concurrency: number,
  seconds: number,
  latencies = new Latencies(),
  grace = SNAPSHOT_GRACE_MS,
): Promise<Sample> {
  const leader = cluster && (await agreedLeader(cluster));
  const totals = { calls: 0, seconds: 0, cpu: 0, snapshots: NaN };
  const count = (sign: number): void => {
    totals.calls += sign * latencies.count;
    totals.seconds += (sign * performance.now()) / 1_000;
    for (const { pid } of cluster?.nodes ?? []) totals.cpu += sign * 1e6 * (processUsage(pid)?.cpu ?? NaN);
  };
  const lanes = new Lanes(call, concurrency);
  try {
    await pause(ROUND_WARMUP_MS);
    lanes.latencies = latencies;
    count(-1);
    const duration = 1_000 * seconds;
    if (cluster === undefined || leader === undefined) await pause(duration);
    else totals.snapshots = await cluster.countSnapshots({ id: leader.id, duration, grace });
    count(1);
  } finally {
    // The outstanding calls still count for the latency, because they may be the slowest.
    await lanes.end();
  }
  const [error] = Object.keys(lanes.errors);
  if (error === undefined) return totals;
  throw new BenchError(
    'LOAD_FAILED',
    `a call of ${name} failed: ${error}. Try an idle machine, or a lower --duration.`,
  );
}
