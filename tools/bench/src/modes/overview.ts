import type { Cluster } from '../cluster/cluster.js';
import { etcdVersion } from '../etcd/etcd-cluster.js';
import { startKvs } from '../kvs/kvs-cluster.js';
import { measure, type Measurement } from '../measure.js';
import type { BenchOptions, TargetName } from '../options.js';
import { killLeader, restartAll } from '../outage/outage.js';
import { machine, machineLine, windowLine } from '../report/report.js';
import { median, summarize, type Summary } from '../report/summary.js';
import { significant, table } from '../report/table.js';
import { run, startTarget } from '../run.js';
import { measureCore } from './core.js';
import { print, logProgress } from './output.js';
import { startTimes } from './start.js';

/** One row of the table. Undefined means not measured. */
interface Row {
  readonly what: string;
  readonly kvs: number | undefined;
  /** The value for etcd, or for the baseline that the row names. */
  readonly peer: number | undefined;
}

type Values = Partial<Record<TargetName, number>>;

const MIB = 1024 * 1024;
const LOADS = [
  { name: 'puts/s', reads: 0, readLevel: 'linearizable', concurrency: [1, 16, 64, 256, 1_000] },
  { name: 'linearizable reads/s', reads: 1, readLevel: 'linearizable', concurrency: [1, 64, 256] },
  { name: 'local reads/s', reads: 1, readLevel: 'local', concurrency: [64, 256] },
] as const;
/** The concurrency at which CPU cost is also reported. */
const FULL_CONCURRENCY = 256;
const FEW_KEYS = 20_000;
const MANY_KEYS = 1_000_000;
/** Value size for `MANY_KEYS`. Small, so that the keys dominate the cost. */
const SMALL_VALUE = 20;
const KILLS = 5;
const STARTS = 10;

const row = (what: string, { kvs, etcd }: Values): Row => ({ what, kvs, peer: etcd });

async function loads(targets: readonly TargetName[], options: BenchOptions): Promise<Row[]> {
  const rows: Row[] = [];
  for (const { name, ...load } of LOADS) {
    const summaries = summarize(await run(targets, { ...options, ...load }, (one) => logProgress(windowLine(one))));
    const values = (concurrency: number, value: (summary: Summary) => number | undefined): Values =>
      Object.fromEntries(
        summaries.filter((each) => each.concurrency === concurrency).map((each) => [each.target, value(each)]),
      );
    for (const concurrency of load.concurrency)
      rows.push(
        row(
          `${name}, ${concurrency} open calls`,
          values(concurrency, ({ throughput }) => throughput),
        ),
        row(
          `p99 ms of ${name.replace('/s', '')}, ${concurrency} open calls`,
          values(concurrency, ({ latency }) => latency.p99),
        ),
      );
    if (load.reads === 0)
      rows.push(
        row(
          `us of CPU for a put, ${FULL_CONCURRENCY} open calls`,
          values(FULL_CONCURRENCY, ({ cpuPerOperation }) => cpuPerOperation),
        ),
      );
  }
  return rows;
}

/** Puts `keys` keys, and measures the leader's memory. */
function fill(cluster: Cluster, options: BenchOptions, keys: number, valueBytes: number): Promise<Measurement> {
  const workload = {
    concurrency: 64,
    valueBytes,
    reads: 1,
    readLevel: 'local',
    keys,
    warmup: 0,
    duration: 500,
  } as const;
  return measure(cluster, workload, options.clients);
}

/** Runs a measurement on a fresh cluster of each target, one after another. */
async function onEach<T>(
  targets: readonly TargetName[],
  options: BenchOptions,
  probe: (cluster: Cluster) => Promise<T>,
): Promise<(value: (found: T) => number | undefined) => Values> {
  const found: (readonly [TargetName, T])[] = [];
  for (const target of targets) {
    const cluster = await startTarget(target, options);
    try {
      found.push([target, await probe(cluster)]);
    } finally {
      await cluster.stop();
    }
  }
  return (value) => Object.fromEntries(found.map(([target, each]) => [target, value(each)]));
}

/** The time without writes after a killed leader and after a restart, and the memory of `manyKeys` keys. */
export async function outages(
  targets: readonly TargetName[],
  options: BenchOptions,
  manyKeys = MANY_KEYS,
): Promise<Row[]> {
  const few = await onEach(targets, options, async (cluster) => {
    await fill(cluster, options, FEW_KEYS, options.valueBytes);
    const kills: number[] = [];
    for (let n = 0; n < KILLS; n++) kills.push(await killLeader(cluster));
    logProgress(`${cluster.target}: the leader was killed ${KILLS} times`);
    return { killed: median(kills), restarted: await restartAll(cluster) };
  });
  const many = await onEach(targets, options, async (cluster) => {
    const { leader } = await fill(cluster, options, manyKeys, SMALL_VALUE);
    logProgress(`${cluster.target}: ${manyKeys} keys are written`);
    return { memory: leader.rss, restarted: await restartAll(cluster) };
  });
  const keys = (count: number): string => `${count.toLocaleString('en-US')} keys`;
  return [
    row(
      'ms until a write after the leader was killed',
      few(({ killed }) => killed),
    ),
    row(
      `ms until a write after a restart of all, ${keys(FEW_KEYS)}`,
      few(({ restarted }) => restarted),
    ),
    row(
      `ms until a write after a restart of all, ${keys(manyKeys)}`,
      many(({ restarted }) => restarted),
    ),
    row(
      `MiB of the leader, ${keys(manyKeys)} with ${SMALL_VALUE} B each`,
      many(({ memory }) => memory && memory / MIB),
    ),
  ];
}

/** Compares the time of a CLI command with that of an empty Node process. */
async function commands(options: BenchOptions): Promise<Row[]> {
  const cluster = await startKvs({ ...options, profile: undefined });
  try {
    const [bare, ...all] = await startTimes(cluster, STARTS);
    return all
      .filter(({ name }) => name === 'kvs get')
      .flatMap(({ name, cpu, wall }) => [
        { what: `ms of CPU for ${name}, beside ${bare?.name}`, kvs: cpu, peer: bare?.cpu },
        { what: `ms for ${name}, beside ${bare?.name}`, kvs: wall, peer: bare?.wall },
      ]);
  } finally {
    await cluster.stop();
  }
}

/** Everything once, in one table. */
export async function overview(targets: readonly TargetName[], options: BenchOptions): Promise<void> {
  const on = machine(targets.includes('etcd') ? etcdVersion() : undefined);
  const rows = [...(await loads(targets, options)), ...(await outages(targets, options)), ...(await commands(options))];
  const { throughput } = await measureCore(options, FULL_CONCURRENCY);
  rows.push({
    what: `commits/s of three cores in one process, ${FULL_CONCURRENCY} open calls`,
    kvs: throughput,
    peer: undefined,
  });
  if (options.json) {
    print(JSON.stringify({ machine: on, rows }, undefined, 2));
    return;
  }
  const shown = (value: number | undefined): string => (value === undefined ? '-' : significant(value));
  const lines = rows.map(({ what, kvs, peer }) => [
    what,
    shown(kvs),
    shown(peer),
    kvs === undefined || peer === undefined ? '-' : `${significant(kvs / peer)}x`,
  ]);
  print([machineLine(on), '', table(['', 'kvs', 'etcd', 'kvs/etcd'], lines, 1)].join('\n'));
}
