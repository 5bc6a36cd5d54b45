import type { Cluster } from '../cluster/cluster.js';
import { compare, type Pair, targetSide } from '../load/pairs.js';
import { logProgress } from '../modes/output.js';
import type { BenchOptions, TargetName } from '../options.js';
import { significant } from '../report/table.js';
import { startTarget } from '../run.js';
import { type Footprint, measureFootprint, type Overwrites } from './footprint.js';

/** One figure of lol, and the same one of etcd if it has one. */
export interface Row {
  readonly what: string;
  readonly lol: number;
  readonly etcd?: number;
  readonly ratio?: number;
  /** Only a rate has these. */
  readonly p99?: Pair;
  readonly snapshots?: Pair;
}

export interface Rates {
  readonly target: TargetName;
  readonly valueBytes: number;
  readonly concurrency: readonly number[];
}

const KIB = 1024;
const MIB = 1024 * KIB;

const sizeText = (bytes: number): string => (bytes % KIB === 0 ? `${bytes / KIB} KiB` : `${bytes} B`);

export async function withTarget<T>(
  target: TargetName,
  options: BenchOptions,
  use: (cluster: Cluster) => Promise<T>,
): Promise<T> {
  const cluster = await startTarget(target, options);
  try {
    return await use(cluster);
  } finally {
    await cluster.stop();
  }
}

/** Memory, bytes written and restart time of lol and etcd, after the same overwrites. */
export async function footprintRows(
  options: BenchOptions,
  work: Overwrites,
  name: 'kvs' | 'baseline' = 'kvs',
): Promise<Row[]> {
  const puts = `${significant(work.keys * work.passes)} puts of ${sizeText(work.valueBytes)}`;
  const footprintOf = (target: TargetName): Promise<Footprint> => {
    logProgress(`${target}: ${puts}, and a restart`);
    return withTarget(target, options, (cluster) => measureFootprint(cluster, work));
  };
  const [lol, etcd] = [await footprintOf(name === 'kvs' ? 'kvs-api' : name), await footprintOf('etcd')];
  const row = (what: string, field: keyof Footprint, unit: number): Row => ({
    what: `${name}: ${what} ${puts}`,
    lol: lol[field] / unit,
    etcd: etcd[field] / unit,
    ratio: lol[field] / etcd[field],
  });
  return [
    row('MiB resident after', 'rss', MIB),
    row('MiB written for', 'written', MIB),
    row('CPU seconds to restart after', 'restartCpu', 1),
  ];
}

/** Puts per second of lol and etcd. */
export async function rateRows(options: BenchOptions, { target, ...load }: Rates): Promise<Row[]> {
  const results = await compare([targetSide(target), targetSide('etcd')], { ...options, ...load });
  return results.map(({ concurrency, lol, other, p99, snapshots }) => ({
    what: `${target}: puts/s of ${sizeText(load.valueBytes)} at concurrency ${concurrency}`,
    lol,
    etcd: other,
    ratio: lol / other,
    p99,
    snapshots,
  }));
}
