import { startKvs } from '../kvs/kvs-cluster.js';
import type { BenchOptions } from '../options.js';
import { machine } from '../report/report.js';
import { significant } from '../report/table.js';
import { measureWatches, type WatchMeasurement, watchScenarios } from '../watch/watch-load.js';
import { print, printTable, logProgress } from './output.js';

/** Connections that the watchers share. */
const CLIENTS = 100;
const MIB = 1024 * 1024;

/** Measures the cost of `count` watchers, compared with none. */
export async function watchers(options: BenchOptions, count: number): Promise<void> {
  const results: WatchMeasurement[] = [];
  for (const scenario of watchScenarios(count)) {
    const cluster = await startKvs({ ...options, profile: undefined });
    try {
      const clients = Math.min(count, options.clients ?? CLIENTS);
      results.push(await measureWatches(cluster, scenario, { clients, duration: options.duration }));
      logProgress(`${scenario.name}: done`);
    } finally {
      await cluster.stop();
    }
  }
  const on = machine(undefined);
  if (options.json) {
    print(JSON.stringify({ machine: on, watchers: results }, undefined, 2));
    return;
  }
  const rows = results.map(({ name, puts, events, serverCpu, clientCpu, delay, rss }) => [
    name,
    ...[puts, events, serverCpu, clientCpu, delay.p50, delay.p99, rss / MIB].map(significant),
  ]);
  const header = ['', 'puts', 'events', 'servers µs/put', 'client µs/put', 'p50 ms', 'p99 ms', 'MiB'];
  printTable(header, rows);
}
