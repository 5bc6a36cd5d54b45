import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { agreedLeader, type Cluster } from '../cluster/cluster.js';
import { TICKS_PER_SECOND } from '../cluster/usage.js';
import { startKvs } from '../kvs/kvs-cluster.js';
import { Latencies } from '../load/latencies.js';
import type { BenchOptions } from '../options.js';
import { significant } from '../report/table.js';
import { print, printTable, logProgress } from './output.js';

const KVS = fileURLToPath(new URL('../../bin/kvs.cjs', import.meta.resolve('@lolraft/kvs')));

/** CPU seconds of all exited child processes. Undefined if the system has no /proc. */
function cpuOfExitedChildren(): number | undefined {
  try {
    const text = readFileSync('/proc/self/stat', 'utf8');
    const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
    throw error;
  }
}

interface Program {
  readonly name: string;
  readonly args: readonly string[];
  readonly wall: Latencies;
  cpu: number;
}

/** @throws if the program fails. */
function runOnce({ name, args }: Program): void {
  const { status, stderr, error } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (error !== undefined) throw error;
  if (status !== 0) throw new Error(`${name} ended with code ${String(status)}: ${stderr}`);
}

/** The minimum work of a WebSocket client: a random key and one request. */
const ONE_REQUEST = `const key = require('node:crypto').randomBytes(16).toString('base64');
require('node:http').get(process.argv[1].replace('ws', 'http'), { headers: { key }, agent: false }, (answer) => answer.resume());`;

function programs({ nodes }: Cluster): Program[] {
  const endpoints = ['--endpoints', nodes.map(({ address }) => address).join()];
  const program = (name: string, ...args: readonly string[]): Program => ({
    name,
    args,
    wall: new Latencies(),
    cpu: 0,
  });
  return [
    program('node -e 0', '-e', '0'),
    program('one HTTP request', '-e', ONE_REQUEST, nodes[0]?.address ?? ''),
    program('kvs --version', KVS, '--version'),
    program('kvs put', KVS, 'put', 'key', 'value', ...endpoints),
    program('kvs get', KVS, 'get', 'key', ...endpoints),
    program('kvs status', KVS, 'status', ...endpoints),
  ];
}

/** A program's time from start to exit, in milliseconds. */
export interface StartTime {
  readonly name: string;
  /** Mean CPU time. */
  readonly cpu: number;
  /** Median wall time. */
  readonly wall: number;
}

/** Runs each command `times` times, interleaved with an empty Node process, which is the first result. */
export async function startTimes(cluster: Cluster, times: number): Promise<StartTime[]> {
  await agreedLeader(cluster);
  const all = programs(cluster);
  // The first run fills the system's file cache.
  for (const program of all) runOnce(program);
  for (let n = 1; n <= times; n++) {
    for (const program of all) {
      const [cpu = 0, began] = [cpuOfExitedChildren(), performance.now()];
      runOnce(program);
      program.wall.record(performance.now() - began);
      program.cpu += (cpuOfExitedChildren() ?? NaN) - cpu;
    }
    logProgress(`${n} of ${times}`);
  }
  return all.map(({ name, cpu, wall }) => ({ name, cpu: (1_000 * cpu) / times, wall: wall.summary().p50 }));
}

/** Measures short commands from start to exit, compared with an empty Node process. */
export async function start(options: BenchOptions, times: number): Promise<void> {
  const cluster = await startKvs({ ...options, profile: undefined });
  try {
    const results = await startTimes(cluster, times);
    if (options.json) {
      print(JSON.stringify(results, undefined, 2));
      return;
    }
    const bare = results[0]?.cpu ?? NaN;
    const rows = results.map(({ name, cpu, wall }) => [name, ...[cpu, cpu / bare, wall].map(significant)]);
    printTable(['command', 'ms of CPU', 'ratio to the first', 'elapsed ms, p50'], rows);
  } finally {
    await cluster.stop();
  }
}
