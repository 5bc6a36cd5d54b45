import { setTimeout as sleep } from 'node:timers/promises';
import { GroupsCluster } from '../groups/groups-cluster.js';
import type { BenchOptions } from '../options.js';
import { significant } from '../report/table.js';
import { print, printTable, logProgress } from './output.js';

/** Groups that are busy at once, at most. */
const BUSY = 1_000;
/** Concurrent calls: in total for the first load, and per group for the second. */
const OPEN = 1_000;
const OPEN_EACH = 32;
const SETTLE_MS = 5_000;

interface Figures {
  readonly groups: number;
  /** Seconds from the start of all nodes until every group takes writes. */
  readonly start: number;
  /** Seconds of processor time that this took on each node. */
  readonly startCpu: readonly number[];
  /** Groups that each node leads then. */
  readonly leaders: readonly number[];
  /** Bytes of memory of each node, without garbage. */
  readonly rss: readonly number[];
  /** Bytes of live data on each node. */
  readonly live: readonly number[];
  /** Share of a core that each node uses while idle. */
  readonly idle: readonly number[];
  /** Throughput with `OPEN` calls in total, and with `OPEN_EACH` calls per group. */
  readonly writes: Writes;
  readonly manyWrites: Writes;
  /** After killing the node that led the most groups: their number, and the seconds until all accept writes again. */
  readonly death: { readonly led: number; readonly seconds: number; readonly cpu: readonly number[] } | undefined;
}

interface Writes {
  readonly groups: number;
  readonly perSecond: number;
  readonly p99: number;
  /** CPU microseconds per write, summed over all nodes. */
  readonly cpu: number;
  readonly errors: Readonly<Record<string, number>>;
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

/** Seconds of processor time of each node so far. */
const cpuOf = (cluster: GroupsCluster): number[] => cluster.nodes.map(({ cpu }) => cpu);

async function measure(groups: number, options: BenchOptions): Promise<Figures> {
  const duration = options.duration * 1000;
  const startedAt = performance.now();
  const cluster = await GroupsCluster.start(groups, options.data);
  try {
    const start = (performance.now() - startedAt) / 1000;
    const startCpu = cpuOf(cluster);
    logProgress(`${groups} groups: all take writes after ${significant(start)} s`);
    await sleep(SETTLE_MS);
    const statuses = await Promise.all(cluster.nodes.map((node) => node.status(true)));
    await sleep(SETTLE_MS);
    const before = cpuOf(cluster);
    await sleep(duration);
    const idle = cpuOf(cluster).map((cpu, i) => ((cpu - (before[i] ?? 0)) * 1000) / duration);
    logProgress(`idle: ${idle.map((share) => `${significant(100 * share)}%`).join(', ')} of a core`);
    const busy = Math.min(groups, BUSY);
    const writes = await write(cluster, options, busy, Math.ceil(OPEN / busy));
    const manyWrites = await write(cluster, options, busy, OPEN_EACH);
    await sleep(SETTLE_MS);
    const death = groups === 1 ? undefined : await killOne(cluster);
    return {
      groups,
      start,
      startCpu,
      leaders: statuses.map(({ serving }) => serving),
      rss: statuses.map(({ rss }) => rss),
      live: statuses.map(({ live }) => live),
      idle,
      writes,
      manyWrites,
      death,
    };
  } finally {
    await cluster.stop();
  }
}

/** @param open Concurrent calls per group. */
async function write(cluster: GroupsCluster, options: BenchOptions, groups: number, open: number): Promise<Writes> {
  const duration = options.duration * 1000;
  const load = { groups, open, valueBytes: options.valueBytes };
  await cluster.load({ ...load, duration: options.warmup * 1000 });
  const before = sum(cpuOf(cluster));
  const { writes, p99, errors } = await cluster.load({ ...load, duration });
  const used = sum(cpuOf(cluster)) - before;
  const perSecond = (writes * 1000) / duration;
  logProgress(
    `${groups} busy, ${open} open calls each: ${significant(perSecond)} writes/s, errors: ${JSON.stringify(errors)}`,
  );
  return { groups, perSecond, p99, cpu: (used * 1e6) / Math.max(1, writes), errors };
}

async function killOne(cluster: GroupsCluster): Promise<Figures['death']> {
  const statuses = await Promise.all(cluster.nodes.map(async (node) => ({ node, led: (await node.status()).serving })));
  const [most] = statuses.sort((a, b) => b.led - a.led);
  if (most === undefined) return undefined;
  const killed = performance.now();
  await cluster.kill(most.node);
  const before = cpuOf(cluster);
  await cluster.served();
  const seconds = (performance.now() - killed) / 1000;
  return { led: most.led, seconds, cpu: cpuOf(cluster).map((cpu, i) => cpu - (before[i] ?? 0)) };
}

function writeRows(what: string, one: Writes, many: Writes): string[][] {
  return [
    [`writes/s, ${what}`, significant(one.perSecond), significant(many.perSecond)],
    ['p99 ms on the slowest node', significant(one.p99), significant(many.p99)],
    ['microseconds of processor time for a write', significant(one.cpu), significant(many.cpu)],
  ];
}

/** Compares many groups on three nodes with a single group: idle cost, write throughput and failover time. */
export async function groups(options: BenchOptions, count: number): Promise<void> {
  const one = await measure(1, options);
  const many = await measure(count, options);
  if (options.json) {
    print(JSON.stringify({ one, many }, undefined, 2));
    return;
  }
  const perGroup = (bytes: (of: Figures) => readonly number[]): number[] =>
    bytes(many).map((value, i) => (value - (bytes(one)[i] ?? 0)) / count / 1024);
  const list = (values: readonly number[]): string => values.map(significant).join(' / ');
  const rows = [
    ['seconds until all take writes', significant(one.start), significant(many.start)],
    ['seconds of processor time for that', list(one.startCpu), list(many.startCpu)],
    ['leaders on each node', one.leaders.join(' / '), many.leaders.join(' / ')],
    ['% of a core of each node, idle', list(one.idle.map((x) => 100 * x)), list(many.idle.map((x) => 100 * x))],
    ['MiB of each node', list(one.rss.map((x) => x / 2 ** 20)), list(many.rss.map((x) => x / 2 ** 20))],
    ['KiB for a group on each node', '-', list(perGroup(({ rss }) => rss))],
    ['KiB of them with data', '-', list(perGroup(({ live }) => live))],
    ...writeRows(`${significant(many.writes.groups)} groups busy, ${OPEN} open calls`, one.writes, many.writes),
    ...writeRows(`the same, ${OPEN_EACH} open calls for each group`, one.manyWrites, many.manyWrites),
    ['groups led by the node that is killed', '-', significant(many.death?.led ?? NaN)],
    ['seconds until all take writes again', '-', significant(many.death?.seconds ?? NaN)],
    ['seconds of processor time for that', '-', list(many.death?.cpu ?? [])],
  ];
  printTable(['', '1 group', `${significant(count)} groups`], rows);
}
