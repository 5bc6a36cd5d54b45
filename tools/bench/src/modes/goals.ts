import { existsSync } from 'node:fs';
import path from 'node:path';
import { errorMessage } from '@lolraft/raft-core/internal';
import { buildCommit, prepareSqlite, SQLITE_BINDING, UsageError } from '@lolraft/tool-process-kit';
import { failureText } from '../errors.js';
import { etcdVersion } from '../etcd/etcd-cluster.js';
import { moduleSide } from '../goals/module-side.js';
import { findPostgres, postgresSide, postgresVersion } from '../goals/postgres.js';
import { watchCosts } from '../goals/watches.js';
import { compare, type Comparison, type Side, targetSide } from '../load/pairs.js';
import type { BenchOptions, GoalsPart } from '../options.js';
import { machine, machineLine } from '../report/report.js';
import { median } from '../report/summary.js';
import { markdownTable, significant } from '../report/table.js';
import { logProgress, print } from './output.js';
import { compareLatency, FIXED_RATE } from '../goals/latency.js';

/** The first three column titles of a table. */
type Titles = readonly [string, string, string];

interface Row extends Comparison {
  readonly titles: Titles;
  readonly what: string;
}

/** Seconds. A scan and a watch run little code, which V8 optimizes soon. */
const SHORT_WARMUP = 3;

function skip(program: string, debianPackage: string): Row[] {
  logProgress(`${program} is not installed here (in Debian: ${debianPackage}): going on without it`);
  return [];
}

async function rates(titles: Titles, name: string, sides: [Side, Side], options: BenchOptions): Promise<Row[]> {
  const results = await compare(sides, options);
  return results.map((result) => ({ titles, what: `${name}, concurrency ${result.concurrency}`, ...result }));
}

async function againstEtcd(name: string, side: Side, options: BenchOptions): Promise<Row[]> {
  if (etcdVersion() === undefined) return skip('etcd', 'etcd-server');
  return rates(['writes/s', 'lol', 'etcd'], name, [side, targetSide('etcd')], options);
}

async function againstOlder(name: string, module: string, options: BenchOptions, own = module): Promise<Row[]> {
  const { against } = options;
  const checkout = existsSync(path.join(against, 'packages/lolraft/dist'))
    ? path.resolve(against)
    : await buildCommit(against).catch((error: unknown) => {
        throw new UsageError(`--against must be a commit or a built checkout: ${errorMessage(error)}`);
      });
  const sides: [Side, Side] = [moduleSide(own), moduleSide(module, checkout)];
  return rates(['realistic app', 'this build', against], name, sides, options);
}

const shortened = (options: BenchOptions): BenchOptions => ({
  ...options,
  warmup: Math.min(options.warmup, SHORT_WARMUP),
});

const PARTS: Readonly<Record<GoalsPart, (options: BenchOptions) => Promise<Row[]>>> = {
  realistic: (options) =>
    againstEtcd('realistic app', moduleSide('shop-changes'), { ...options, concurrency: [256, 1] }),
  older: (options) => againstOlder('writes/s', 'shop', { ...options, concurrency: [256] }),
  scan: (options) => againstOlder('scans/s of 2,000 rows', 'scan', { ...shortened(options), concurrency: [2] }),
  strings: (options) => againstEtcd('app with strings', moduleSide('strings'), { ...options, concurrency: [256, 1] }),
  sqlite: (options) => againstEtcd('app on SQLite', targetSide('sqlite'), { ...options, concurrency: [256] }),
  kvs: (options) => againstEtcd('kvs', targetSide('kvs'), { ...options, concurrency: [256, 1] }),
  async latency(options) {
    if (etcdVersion() === undefined) return skip('etcd', 'etcd-server');
    const titles = [`milliseconds at ${FIXED_RATE} writes/s, lower is better`, 'lol', 'etcd'] as const;
    const rows: Row[] = [];
    for (const [name, side] of Object.entries({
      'realistic app': moduleSide('shop-changes'),
      kvs: targetSide('kvs'),
    })) {
      const { lol, other, snapshots } = await compareLatency([side, targetSide('etcd')], options);
      for (const at of ['p50', 'p99'] as const) {
        const what = `${name}, ${at} over ${snapshots} snapshots`;
        rows.push({ titles, what, lol: lol[at], other: other[at], ratios: [lol[at] / other[at]] });
      }
    }
    return rows;
  },
  async postgres(options) {
    const bin = findPostgres();
    if (bin === undefined) return skip('PostgreSQL', 'postgresql');
    const sides: [Side, Side] = [targetSide('sqlite'), postgresSide(bin)];
    return rates(['writes/s', 'lol', postgresVersion(bin)], 'app on SQLite', sides, { ...options, concurrency: [64] });
  },
  async floors(options) {
    await prepareSqlite();
    const at = (...concurrency: number[]): BenchOptions => ({ ...options, concurrency });
    return [
      ...(await againstOlder('floor, writes/s', 'shop', at(256), 'floor-shop')),
      ...(await againstEtcd('floor with strings', moduleSide('floor-strings'), at(64, 256))),
      ...(await againstEtcd('floor on SQLite', moduleSide('floor-sqlite'), at(256))),
      ...(await againstEtcd('floor of kvs', targetSide('baseline'), at(1, 256))),
    ];
  },
  async changes(options) {
    await prepareSqlite();
    const rows: Row[] = [];
    for (const [module, what] of Object.entries({ shop: 'realistic app', drizzle: 'Drizzle', sql: 'plain SQL' })) {
      const sides = [moduleSide(`${module}-changes`), moduleSide(module)] as const;
      const load = {
        ...options,
        concurrency: [256],
        startOptions: module === 'shop' ? {} : { sqlite: SQLITE_BINDING },
      };
      for (const { leaderCpu, ...rate } of await compare(sides, load)) {
        rows.push({ titles: ['writes/s', 'changes', 'calls'], what, ...rate });
        rows.push({ titles: ['microseconds of CPU, leader', 'changes', 'calls'], what, ...leaderCpu });
      }
    }
    return rows;
  },
  async archive(options) {
    const plain = targetSide('kvs');
    const archiving: Side = (each, defer) => plain({ ...each, archive: true }, defer);
    const titles = ['writes/s', 'with continuous backup', 'without'] as const;
    // The difference is smaller than the machine's noise, so both get the load at once. A round spans several uploads.
    const long = { ...options, duration: 15 * options.duration, concurrency: [1, 256] };
    const results = await compare([archiving, plain], long, 'rate', true);
    return results.map((result) => ({ titles, what: `kvs, concurrency ${result.concurrency}`, ...result }));
  },
  async unused(options) {
    const titles = ['`count++`', 'beside 100 tables and a Map of 100,000 entries', 'alone'] as const;
    const sides = [moduleSide('large-counter'), moduleSide('counter')] as const;
    const results = await compare(sides, { ...options, concurrency: [256] }, 'cpu');
    return results.map((result) => ({ titles, what: 'microseconds of CPU, all nodes', ...result }));
  },
  async watches(options) {
    const titles = ['a watch', 'beside 10,000 others', 'beside 10'] as const;
    const [many, few] = await watchCosts(shortened(options), 10_000, 10);
    return [
      { titles, what: 'delay in ms', lol: many.delay, other: few.delay, ratios: [many.delay / few.delay] },
      { titles, what: 'query runs in an idle second', lol: many.idleRuns, other: few.idleRuns, ratios: [] },
    ];
  },
};

function cells({ what, lol, other, ratios }: Row): string[] {
  const range = [Math.min(...ratios), Math.max(...ratios)].map(significant).join(' to ');
  const ratio = ratios.length === 0 ? '' : significant(median(ratios));
  return [what, significant(lol), significant(other), ratios.length > 1 ? `${ratio} (${range})` : ratio];
}

/** Prints a table for each comparison. A part that fails sets the exit code, and the others still run. */
export async function goals(options: BenchOptions, parts: readonly GoalsPart[]): Promise<void> {
  const on = machine(etcdVersion());
  const rows: Row[] = [];
  for (const part of parts) {
    logProgress(`measuring ${part}`);
    try {
      rows.push(...(await PARTS[part](options)));
    } catch (error) {
      if (error instanceof UsageError) throw error;
      logProgress(`${part} failed: ${failureText(error)}`);
      process.exitCode = 1;
    }
  }
  const tables = [...new Map(rows.map(({ titles }) => [titles.join(), titles]))].map(([key, titles]) =>
    markdownTable([...titles, 'ratio'], rows.filter((row) => row.titles.join() === key).map(cells)),
  );
  print(options.json ? JSON.stringify({ machine: on, rows }, undefined, 2) : [machineLine(on), ...tables].join('\n\n'));
}
