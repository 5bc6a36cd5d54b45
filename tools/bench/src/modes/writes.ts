import { UsageError } from '@lolraft/tool-process-kit';
import { etcdVersion } from '../etcd/etcd-cluster.js';
import type { BenchOptions, WritesPart } from '../options.js';
import { machine, machineLine } from '../report/report.js';
import { significant, table } from '../report/table.js';
import { footprintRows, rateRows, type Row } from '../writes/rows.js';
import { sqliteRestoreRows } from '../writes/sqlite-restore.js';
import { sqliteSizeRows } from '../writes/sqlite-size.js';
import { print } from './output.js';

const SMALL = 256;
const LARGE = 16 * 1024;

type Step = (options: BenchOptions) => Promise<Row[]>;

const footprintOf = (target: 'kvs' | 'baseline'): Step[] => [
  (options) => footprintRows(options, { keys: 20_000, valueBytes: SMALL, passes: 4 }, target),
  (options) => footprintRows(options, { keys: 1_000, valueBytes: LARGE, passes: 30 }, target),
];

const ratesOf = (target: 'kvs' | 'baseline'): Step[] => [
  (options) => rateRows(options, { target, valueBytes: SMALL, concurrency: [1, 64, 256, 1_000] }),
  (options) => rateRows({ ...options, keys: 1_000 }, { target, valueBytes: LARGE, concurrency: [16] }),
];

const PARTS: Readonly<Record<WritesPart, readonly Step[]>> = {
  footprint: footprintOf('kvs'),
  rates: ratesOf('kvs'),
  'sqlite-rate': [(options) => rateRows(options, { target: 'sqlite', valueBytes: SMALL, concurrency: [256] })],
  'sqlite-size': [sqliteSizeRows],
  'sqlite-restore': [sqliteRestoreRows],
  baselines: [
    ...footprintOf('baseline'),
    ...ratesOf('baseline'),
    (options) => rateRows(options, { target: 'app', valueBytes: SMALL, concurrency: [256] }),
  ],
};

/** Prints what writes cost, as ratios to etcd. If a measurement fails, the rows before it are still printed. */
export async function writes(options: BenchOptions, parts: readonly WritesPart[]): Promise<void> {
  const version = etcdVersion();
  if (version === undefined || process.platform !== 'linux')
    throw new UsageError('--writes needs Linux and etcd (in Debian: apt-get install etcd-server)');
  const on = machine(version);
  const rows: Row[] = [];
  try {
    for (const measureRows of parts.flatMap((part) => PARTS[part])) rows.push(...(await measureRows(options)));
  } finally {
    const lines = rows.map(({ what, lol, etcd = NaN, ratio = NaN }) => [what, ...[lol, etcd, ratio].map(significant)]);
    if (options.json) print(JSON.stringify({ machine: on, rows }, undefined, 2));
    else print([machineLine(on), '', table(['', 'lol', 'etcd', 'lol/etcd'], lines, 1)].join('\n'));
  }
}
