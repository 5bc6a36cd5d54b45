import type { Cluster } from '../cluster/cluster.js';
import { BenchError } from '../errors.js';
import { measure, type Measurement } from '../measure.js';
import { logProgress } from '../modes/output.js';
import type { BenchOptions, TargetName } from '../options.js';
import { windowLine } from '../report/report.js';
import { median } from '../report/summary.js';
import { significant } from '../report/table.js';
import { startTarget, workloadOf } from '../run.js';
import { type Footprint, measureFootprint, type Overwrites } from './footprint.js';

/** One figure of lol, and the same one of etcd if it has one. */
export interface Row {
  readonly what: string;
  readonly lol: number;
  readonly etcd?: number;
  readonly ratio?: number;
}

export interface Rates {
  readonly target: TargetName;
  readonly valueBytes: number;
  readonly concurrency: readonly number[];
}

const KIB = 1024;
const MIB = 1024 * KIB;
/** Seconds of warm-up once the servers are warm: each measurement has a new client process. */
const CLIENT_WARMUP = 1;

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

/** Puts per second. Both clusters run throughout, so that each warms up once, and get the load in turn. */
export function rateRows(options: BenchOptions, rates: Rates): Promise<Row[]> {
  return withTarget(rates.target, options, (lol) =>
    withTarget('etcd', options, (etcd) => alternate(lol, etcd, { ...options, ...rates })),
  );
}

async function alternate(lol: Cluster, etcd: Cluster, options: BenchOptions): Promise<Row[]> {
  const rateOf = async (cluster: Cluster, concurrency: number, warmup: number): Promise<number> =>
    checkedRate(await measure(cluster, workloadOf({ ...options, warmup }, concurrency), undefined));
  // etcd has no code to optimize, and a long warm-up with large values would fill its quota.
  const short = Math.min(options.warmup, CLIENT_WARMUP);
  let { warmup } = options;
  const rows: Row[] = [];
  for (const concurrency of options.concurrency) {
    const pairs: { lol: number; etcd: number }[] = [];
    for (let round = 0; round < options.rounds; round++) {
      pairs.push({ lol: await rateOf(lol, concurrency, warmup), etcd: await rateOf(etcd, concurrency, short) });
      warmup = short;
    }
    rows.push({
      what: `${lol.target}: puts/s of ${sizeText(options.valueBytes)} at concurrency ${concurrency}`,
      lol: median(pairs.map((pair) => pair.lol)),
      etcd: median(pairs.map((pair) => pair.etcd)),
      ratio: median(pairs.map((pair) => pair.lol / pair.etcd)),
    });
  }
  return rows;
}

/** @throws {BenchError} if a put has failed, because a ratio would hide that. */
function checkedRate(measurement: Measurement): number {
  logProgress(windowLine(measurement));
  const [error] = Object.keys(measurement.errors);
  if (error === undefined) return measurement.throughput;
  throw new BenchError(
    'LOAD_FAILED',
    `a put to ${measurement.target} failed: ${error}. Try an idle machine, or a lower --duration.`,
  );
}
