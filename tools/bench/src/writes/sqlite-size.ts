import { until } from '@lolraft/tool-process-kit';
import { connect } from 'lolraft';
import { sqliteStore } from '../app/sqlite-store.js';
import { agreedLeader, type Cluster, type ClusterNode } from '../cluster/cluster.js';
import { peakRss } from '../cluster/usage.js';
import { BenchError } from '../errors.js';
import { logProgress } from '../modes/output.js';
import type { BenchOptions } from '../options.js';
import { median } from '../report/summary.js';
import { type Row, withTarget } from './rows.js';

export const MB = 1e6;
const VALUE_BYTES = 256;
/** A command writes about half a megabyte, so that it keeps its time limit, and does not delay heartbeats. */
const ROWS_PER_COMMAND = 2_000;
const TIMEOUT_MS = 120_000;

export const rowCount = ({ sqliteMb }: BenchOptions): number => Math.ceil((sqliteMb * MB) / VALUE_BYTES);

/** The memory of an app with `sqliteMb` megabytes of values in SQLite, and how soon it serves after SIGKILL. */
export function sqliteSizeRows(options: BenchOptions): Promise<Row[]> {
  const count = rowCount(options);
  const row = (what: string, lol: number): Row => ({ what: `sqlite with ${options.sqliteMb} MB: ${what}`, lol });
  return withTarget('sqlite', options, async (cluster) => {
    const peaks: number[] = [];
    const settle = async (): Promise<void> => {
      for (const node of cluster.nodes) await untilServed(node, count);
      peaks.push(...cluster.nodes.map(({ pid }) => peakRss(pid)));
    };
    logProgress(`sqlite: inserts ${count} rows`);
    await fill(cluster, 1, count);
    await settle();
    const times: { one: number; all: number }[] = [];
    for (let round = 0; round < options.rounds; round++) {
      const one = await restartFollower(cluster, count);
      await settle();
      const all = await restartAll(cluster);
      await settle();
      logProgress(`sqlite: a follower is back after ${Math.round(one)} ms, all nodes after ${Math.round(all)} ms`);
      times.push({ one, all });
    }
    return [
      row('peak MB resident', Math.max(...peaks) / MB),
      row('seconds until a killed follower serves a read', median(times.map(({ one }) => one)) / 1_000),
      row('seconds until three killed nodes serve a write', median(times.map(({ all }) => all)) / 1_000),
    ];
  });
}

export async function fill(cluster: Cluster, from: number, to: number): Promise<void> {
  await using client = connect(sqliteStore, [(await agreedLeader(cluster)).address], { timeout: TIMEOUT_MS });
  for (let first = from; first <= to; first += ROWS_PER_COMMAND)
    await client.commands.fill({ first, last: Math.min(to, first + ROWS_PER_COMMAND - 1), valueBytes: VALUE_BYTES });
}

/** Returns the milliseconds from the start of the new process until it serves the row `n`. */
async function restartFollower(cluster: Cluster, n: number): Promise<number> {
  const leader = await agreedLeader(cluster);
  const follower = cluster.nodes.find((node) => node !== leader);
  if (follower === undefined) throw new BenchError('LOAD_FAILED', 'the cluster has no follower');
  await cluster.end(follower.id, 'SIGKILL');
  const startedAt = performance.now();
  await cluster.restart(follower.id);
  // A client that connects earlier would add its backoff to the time.
  const position = cluster.nodes.indexOf(follower);
  await until(async () => (await cluster.views())[position] !== undefined, `${follower.id} responds`);
  await untilServed(follower, n);
  return performance.now() - startedAt;
}

/** Returns the milliseconds from the start of the new processes until a write is acknowledged. */
async function restartAll(cluster: Cluster): Promise<number> {
  await Promise.all(cluster.nodes.map(({ id }) => cluster.end(id, 'SIGKILL')));
  const startedAt = performance.now();
  await Promise.all(cluster.nodes.map(({ id }) => cluster.restart(id)));
  await using client = connect(sqliteStore, [(await agreedLeader(cluster)).address], { timeout: TIMEOUT_MS });
  await client.commands.put({ key: 'restarted', value: '' });
  return performance.now() - startedAt;
}

export async function untilServed({ id, address }: ClusterNode, n: number): Promise<void> {
  await using client = connect(sqliteStore, [address], { timeout: TIMEOUT_MS });
  const value = String(n).padStart(VALUE_BYTES, '0');
  await until(async () => (await client.queries.byNumber(n, { level: 'local' })) === value, `${id} has row ${n}`);
}
