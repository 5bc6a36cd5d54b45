import { spawnSync } from 'node:child_process';
import { cpus, loadavg, totalmem } from 'node:os';
import type { Measurement } from '../measure.js';
import type { BenchOptions, LockPart } from '../options.js';
import { ratios, summarize, type Ratio, type Summary } from './summary.js';
import { significant, table } from './table.js';

const MIB = 1024 * 1024;
const LOAD_AT_START = process.platform === 'linux' ? loadavg()[0] : undefined;

/** The environment in which a result was measured. */
export interface Machine {
  /** The commit of the checkout. It ends with `-dirty` if a file was changed, and is `unknown` without git. */
  readonly commit: string;
  readonly cpus: number;
  readonly cpu: string;
  readonly memoryMiB: number;
  readonly node: string;
  readonly platform: string;
  /** One-minute load average at the start of the run. Undefined outside Linux. */
  readonly load: number | undefined;
  readonly etcd: string | undefined;
}

export function machine(etcd: string | undefined): Machine {
  const all = cpus();
  const git = spawnSync('git', ['describe', '--always', '--dirty', '--exclude=*'], {
    cwd: new URL('.', import.meta.url),
    encoding: 'utf8',
  });
  return {
    commit: git.status === 0 ? git.stdout.trim() : 'unknown',
    cpus: all.length,
    cpu: all[0]?.model.trim() ?? 'unknown',
    memoryMiB: Math.round(totalmem() / MIB),
    node: process.version,
    platform: `${process.platform} ${process.arch}`,
    load: LOAD_AT_START,
    etcd,
  };
}

export function asJson(options: BenchOptions, on: Machine, measurements: readonly Measurement[]): string {
  return JSON.stringify(
    { machine: on, options, summaries: summarize(measurements), ratios: ratios(measurements), measurements },
    undefined,
    2,
  );
}

export function windowLine(m: Measurement): string {
  const failed = Object.values(m.errors).reduce((a, b) => a + b, 0);
  return (
    `${m.target} with ${m.concurrency} outstanding: ${significant(m.throughput)}/s, ` +
    `p50 ${significant(m.latency.p50)} ms` +
    (failed === 0 ? '' : `, ${failed} failed`)
  );
}

/** The throughput and latency of a profiled window, for the head of its flame graph. */
export function loadSummary(m: Pick<Measurement, 'concurrency' | 'throughput' | 'latency'>): string {
  return (
    `${significant(m.throughput)} requests/s with ${m.concurrency} outstanding, ` +
    `p50 ${significant(m.latency.p50)} ms, p99 ${significant(m.latency.p99)} ms`
  );
}

const LOCK_LOADS: Readonly<Record<LockPart, string>> = {
  free: 'free locks, acquired and released',
  waiters: "handovers of one lock, with lol's waiters in their client's own session",
  sessions: 'handovers of one lock, with a session for each waiter',
};

function workloadLine(options: BenchOptions): string {
  const { reads, readLevel, valueBytes, duration, rounds, storage, module, lockLoad } = options;
  const setting = `three nodes and the client on this machine; ${rounds} x ${duration} s each`;
  if (lockLoad !== undefined) return `${LOCK_LOADS[lockLoad.part]}, ${setting}`;
  if (module !== undefined) return `requests of ${module}, ${setting}`;
  const what =
    reads === 0
      ? 'puts'
      : reads === 1
        ? `${readLevel} reads`
        : `${Math.round(reads * 100)}% ${readLevel} reads, the rest puts`;
  return (
    `${what} of ${valueBytes} B, ${setting}` +
    (storage === 'rocksdb' ? '' : `; kvs keeps its log in ${storage === 'wal' ? 'storage-wal' : 'memory'}`)
  );
}

function seconds(value: number | undefined): string {
  return value === undefined ? '-' : value.toFixed(1);
}

function mebibytes(value: number | undefined): string {
  return value === undefined ? '-' : String(Math.round(value / MIB));
}

function summaryRow(s: Summary): string[] {
  return [
    String(s.concurrency),
    s.target,
    significant(s.throughput),
    significant(s.latency.p50),
    significant(s.latency.p99),
    significant(s.latency.p999),
    significant(s.latency.max),
    String(s.errors),
    seconds(s.leader.cpu),
    seconds(s.followers.cpu),
    seconds(s.client.cpu),
    s.cpuPerOperation === undefined ? '-' : significant(s.cpuPerOperation),
    s.others === undefined ? '-' : s.others.toFixed(2),
    mebibytes(s.leader.rss),
    mebibytes(s.followers.rss),
    mebibytes(s.client.rss),
  ];
}

function ratioRow(r: Ratio): string[] {
  return [
    String(r.concurrency),
    `${r.target}/etcd`,
    `${significant(r.throughput)}x`,
    `${significant(r.p50)}x`,
    `${significant(r.p99)}x`,
  ];
}

const HEADER = [
  'out',
  'target',
  'ops/s',
  'p50 ms',
  'p99 ms',
  'p99.9 ms',
  'max ms',
  'errors',
  'cpu s: leader',
  'followers',
  'client',
  'us/op',
  'others',
  'MiB: leader',
  'followers',
  'client',
];

/** Describes the machine in one line. @param programs Other programs that the result depends on. */
export function machineLine(on: Machine, programs: readonly string[] = []): string {
  const software = [`Node ${on.node}`, on.etcd?.replace(' Version:', '') ?? [], programs].flat().join(', ');
  const load = on.load === undefined ? '' : `; load average at the start ${on.load.toFixed(2)}`;
  const hardware = `${on.cpus} x ${on.cpu}, ${on.memoryMiB} MiB, ${on.platform}`;
  return `Measured at commit ${on.commit} with ${software},\non ${hardware}${load}.`;
}

/** The result as human-readable text. */
export function asText(options: BenchOptions, on: Machine, measurements: readonly Measurement[]): string {
  const pairs = ratios(measurements);
  const rows: string[][] = [];
  let concurrency: number | undefined;
  for (const summary of summarize(measurements)) {
    if (concurrency !== undefined && concurrency !== summary.concurrency) rows.push(...rowsOf(pairs, concurrency));
    concurrency = summary.concurrency;
    rows.push(summaryRow(summary));
  }
  if (concurrency !== undefined) rows.push(...rowsOf(pairs, concurrency));
  const errors = new Map<string, number>();
  for (const m of measurements) {
    for (const [text, count] of Object.entries(m.errors)) {
      const line = `${m.target}: ${text}`;
      errors.set(line, (errors.get(line) ?? 0) + count);
    }
  }
  return [
    workloadLine(options),
    machineLine(on),
    '',
    table(HEADER, rows),
    ...(errors.size === 0 ? [] : ['', 'errors:', ...[...errors].map(([text, count]) => `  ${count} x ${text}`)]),
  ].join('\n');
}

function rowsOf(pairs: readonly Ratio[], concurrency: number): string[][] {
  return pairs.filter((pair) => pair.concurrency === concurrency).map(ratioRow);
}
