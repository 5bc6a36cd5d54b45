import { SQLITE_BINDING, UsageError } from '@lolraft/tool-process-kit';
import { failureText } from '../errors.js';
import { etcdVersion } from '../etcd/etcd-cluster.js';
import { etcdShopSide } from '../goals/etcd-shop.js';
import { moduleSide } from '../goals/module-side.js';
import { olderCheckout, olderLoads } from '../goals/older.js';
import { orders, upserts } from '../goals/postgres-loads.js';
import { findPostgres, postgresSide, postgresVersion } from '../goals/postgres.js';
import { type RoomsApp, watchCosts } from '../goals/watches.js';
import { compare, type LoadComparison, type Side, targetSide } from '../load/pairs.js';
import type { BenchOptions, GoalsPart } from '../options.js';
import { type ComparisonRow as Row, comparisonTables, type Titles } from '../report/comparison.js';
import { machine } from '../report/report.js';
import { logProgress, print, printTables } from './output.js';
import { outages } from './overview.js';
import { compareLatency, FIXED_RATE } from '../goals/latency.js';

/** The larger state of the part `restarts`. etcd takes minutes to store a million keys. */
const RESTART_KEYS = 200_000;
/** Seconds of warm-up for a scan or a watch. They run little code, which V8 optimizes soon. */
const SHORT_WARMUP = 3;

function skip(program: string, debianPackage: string): Row[] {
  logProgress(`${program} is not installed here (in Debian: ${debianPackage}): going on without it`);
  return [];
}

function rateRows(titles: Titles, name: string, results: readonly LoadComparison[]): Row[] {
  return results.map((result) => ({
    ...result,
    titles,
    what: `${name}, concurrency ${result.concurrency}`,
  }));
}

async function rates(titles: Titles, name: string, sides: [Side, Side], options: BenchOptions): Promise<Row[]> {
  return rateRows(titles, name, await compare(sides, options));
}

const ETCD_PEERS = { etcd: targetSide('etcd'), "etcd's transaction": etcdShopSide };

async function againstEtcd(
  name: string,
  side: Side,
  options: BenchOptions,
  peer: keyof typeof ETCD_PEERS = 'etcd',
): Promise<Row[]> {
  if (etcdVersion() === undefined) return skip('etcd', 'etcd-server');
  return rates([options.reads > 0 ? 'reads/s' : 'writes/s', 'lol', peer], name, [side, ETCD_PEERS[peer]], options);
}

async function againstOlder(name: string, module: string, options: BenchOptions): Promise<Row[]> {
  const sides: [Side, Side] = [moduleSide(module), moduleSide(module, await olderCheckout(options.against))];
  return rates(['realistic app', 'this build', options.against], name, sides, options);
}

const shortened = (options: BenchOptions): BenchOptions => ({
  ...options,
  warmup: Math.min(options.warmup, SHORT_WARMUP),
  snapshots: 0,
});

const PARTS: Readonly<Record<GoalsPart, (options: BenchOptions) => Promise<Row[]>>> = {
  async realistic(options) {
    const [side, load] = [moduleSide('shop'), { ...options, concurrency: [256, 1] }];
    return [
      ...(await againstEtcd('realistic app', side, load, "etcd's transaction")),
      ...(await againstEtcd('realistic app', side, load)),
    ];
  },
  async older(options) {
    const titles = ['calls/s', 'this build', options.against] as const;
    const rows: Row[] = [];
    for (const { name, sides, load } of olderLoads(await olderCheckout(options.against)))
      rows.push(...rateRows(titles, name, await compare(sides, { ...options, ...load }, 'rate', true)));
    return rows;
  },
  scan: (options) => againstOlder('scans/s of 2,000 rows', 'scan', { ...shortened(options), concurrency: [2] }),
  strings: (options) => againstEtcd('app with strings', moduleSide('strings'), { ...options, concurrency: [256, 1] }),
  sqlite: (options) => againstEtcd('app on SQLite', moduleSide('sql'), { ...options, concurrency: [256] }),
  kvs: (options) => againstEtcd('kvs', targetSide('kvs'), { ...options, concurrency: [256, 1] }),
  api: (options) => againstEtcd("kvs over etcd's API", targetSide('kvs-api'), { ...options, concurrency: [256] }),
  large: (options) =>
    againstEtcd('kvs with 16 KiB', targetSide('kvs'), {
      ...options,
      keys: 1_000,
      valueBytes: 16 * 1024,
      concurrency: [16],
    }),
  async reads(options) {
    const [side, load] = [targetSide('kvs'), { ...options, reads: 1, snapshots: 0 }];
    return [
      ...(await againstEtcd('kvs, linearizable', side, { ...load, concurrency: [256, 1] })),
      ...(await againstEtcd('kvs, local', side, { ...load, readLevel: 'local', concurrency: [256] })),
    ].map((row) => ({ ...row, snapshots: undefined }));
  },
  async restarts(options) {
    if (etcdVersion() === undefined) return skip('etcd', 'etcd-server');
    const titles = ['lower is better', 'kvs', 'etcd'] as const;
    const rows = await outages(['kvs', 'etcd'], options, RESTART_KEYS);
    return rows.map(({ what, kvs = NaN, peer = NaN }) => ({ titles, what, lol: kvs, other: peer, ratios: [] }));
  },
  storage(options) {
    const wal = targetSide('kvs');
    const rocksdb: Side = (each, defer) => wal({ ...each, storage: 'rocksdb' }, defer);
    return rates(['writes/s', '`wal`', '`rocksdb`'], 'kvs', [wal, rocksdb], { ...options, concurrency: [256] });
  },
  async latency(options) {
    if (etcdVersion() === undefined) return skip('etcd', 'etcd-server');
    const titles = [`p50 ms at ${FIXED_RATE} writes/s`, 'lol', 'etcd'] as const;
    const rows: Row[] = [];
    for (const [name, side] of Object.entries({
      'realistic app': moduleSide('shop'),
      kvs: targetSide('kvs'),
    })) {
      const results = await compareLatency([side, targetSide('etcd')], options);
      for (const [policy, { p50, ...details }] of Object.entries(results))
        rows.push({ titles, what: `${name}, ${policy}`, ...p50, ratios: [], ...details });
    }
    return rows;
  },
  async postgres(options) {
    const bin = findPostgres();
    if (bin === undefined) return skip('PostgreSQL', 'postgresql');
    const titles = ['writes/s', 'lol', postgresVersion(bin)] as const;
    const rows: Row[] = [];
    for (const [name, module, load] of [
      ['shop, against the same transaction', 'shop-sqlite', orders('row')],
      ['shop, against a sequence as counter', 'shop-sqlite', orders('sequence')],
      ['one upsert', 'sql', upserts],
    ] as const) {
      const sides: [Side, Side] = [moduleSide(module), postgresSide(bin, load)];
      rows.push(...(await rates(titles, name, sides, { ...options, concurrency: [64] })));
    }
    return rows;
  },
  floor: (options) => againstEtcd('floor of kvs', targetSide('baseline'), { ...options, concurrency: [1, 256] }),
  async limits(options) {
    const titles = ['calls/s', 'with time limits', 'without'] as const;
    const measure = (what: string, module: string, load: Partial<BenchOptions> = {}): Promise<Row[]> => {
      const sides: [Side, Side] = [moduleSide(module), moduleSide(`${module}-unlimited`)];
      return rates(titles, what, sides, { ...options, concurrency: [256, 1], ...load });
    };
    return [
      ...(await measure('writes', 'strings')),
      ...(await measure('reads', 'one-row', { snapshots: 0 })),
      ...(await measure('1,000 rows of SQL', 'many-rows', { snapshots: 0, concurrency: [16] })),
    ];
  },
  async archive(options) {
    const plain = targetSide('kvs');
    const archiving: Side = (each, defer) => plain({ ...each, archive: true }, defer);
    const titles = ['writes/s', 'with continuous backup', 'without'] as const;
    // The difference is smaller than the machine's noise, so both get the load at once.
    const results = await compare([archiving, plain], { ...options, concurrency: [256, 1] }, 'rate', true);
    return rateRows(titles, 'kvs', results);
  },
  async unused(options) {
    const titles = ['`count++`', 'beside 100 tables and a Map of 100,000 entries', 'alone'] as const;
    const sides = [moduleSide('large-counter'), moduleSide('counter')] as const;
    const results = await compare(sides, { ...options, concurrency: [256], snapshots: 0 }, 'cpu');
    return results.map((result) => ({ titles, what: 'microseconds of CPU, all nodes', ...result }));
  },
  watches: (options) => watchRows('a watch', options, 10_000, 'rooms'),
  'sqlite-watches': (options) => watchRows('a watch on SQLite', options, 2_000, 'rooms-sqlite'),
};

async function watchRows(title: string, options: BenchOptions, others: number, app: RoomsApp): Promise<Row[]> {
  const titles = [title, `beside ${others.toLocaleString('en-US')} others`, 'beside 10'] as const;
  const [many, few] = await watchCosts(shortened(options), others, 10, app);
  return [
    { titles, what: 'delay in ms', lol: many.delay, other: few.delay, ratios: [many.delay / few.delay] },
    { titles, what: 'query runs in an idle second', lol: many.idleRuns, other: few.idleRuns, ratios: [] },
  ];
}

const SQLITE_PARTS: readonly GoalsPart[] = ['older', 'sqlite', 'postgres', 'sqlite-watches'];

/** Prints the table of each part when it ends. A part that fails sets the exit code, and the others still run. */
export async function goals(options: BenchOptions, parts: readonly GoalsPart[]): Promise<void> {
  const on = machine(etcdVersion());
  const rows: Row[] = [];
  for (const part of parts) {
    logProgress(`measuring ${part}`);
    try {
      const own = await PARTS[part](options);
      rows.push(...own);
      if (!options.json && own.length > 0)
        printTables(comparisonTables(own), on, SQLITE_PARTS.includes(part) ? [SQLITE_BINDING] : []);
    } catch (error) {
      if (error instanceof UsageError) throw error;
      logProgress(`${part} failed: ${failureText(error)}`);
      process.exitCode = 1;
    }
  }
  if (options.json) print(JSON.stringify({ machine: on, rows }, undefined, 2));
}
