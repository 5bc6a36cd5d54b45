import { SQLITE_BINDING, UsageError } from '@lolraft/tool-process-kit';
import { etcdVersion } from '../etcd/etcd-cluster.js';
import type { BenchOptions, WritesPart } from '../options.js';
import { comparisonTables } from '../report/comparison.js';
import { machine } from '../report/report.js';
import { markdownTable, significant } from '../report/table.js';
import { footprintRows, rateRows, type Row } from '../writes/rows.js';
import { sqliteRestoreRows } from '../writes/sqlite-restore.js';
import { sqliteSizeRows } from '../writes/sqlite-size.js';
import { print, printTables } from './output.js';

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

function tablesOf(rows: readonly Row[]): string[] {
  if (rows.every(({ etcd }) => etcd === undefined))
    return [
      markdownTable(
        ['', 'lol'],
        rows.map(({ what, lol }) => [what, significant(lol)]),
      ),
    ];
  return comparisonTables(
    rows.map((row) => ({ ...row, titles: ['', 'lol', 'etcd'], other: row.etcd ?? NaN, ratios: [] })),
  );
}

/** Prints the table of each part when it ends. If a measurement fails, the rows before it are still printed. */
export async function writes(options: BenchOptions, parts: readonly WritesPart[]): Promise<void> {
  const version = etcdVersion();
  if (version === undefined || process.platform !== 'linux')
    throw new UsageError('--writes needs Linux and etcd (in Debian: apt-get install etcd-server)');
  const on = machine(version);
  const rows: Row[] = [];
  try {
    for (const part of parts) {
      const first = rows.length;
      try {
        for (const measureRows of PARTS[part]) rows.push(...(await measureRows(options)));
      } finally {
        if (!options.json && rows.length > first)
          printTables(tablesOf(rows.slice(first)), on, part.startsWith('sqlite') ? [SQLITE_BINDING] : []);
      }
    }
  } finally {
    if (options.json) print(JSON.stringify({ machine: on, rows }, undefined, 2));
  }
}
