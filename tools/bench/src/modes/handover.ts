import { handOver, type HandOver, type HandOverMethod } from '../handover/hand-over.js';
import { startKvs } from '../kvs/kvs-cluster.js';
import { Latencies, type LatencySummary } from '../load/latencies.js';
import type { BenchOptions } from '../options.js';
import { significant } from '../report/table.js';
import { print, printTable, logProgress } from './output.js';

const METHODS: readonly HandOverMethod[] = ['transfer', 'SIGTERM'];

function summaryOf(numbers: readonly number[]): LatencySummary {
  const latencies = new Latencies();
  for (const number of numbers) latencies.record(number);
  return latencies.summary();
}

function row(way: HandOverMethod, results: readonly HandOver[]): string[] {
  const served = summaryOf(results.map((result) => result.served));
  const pause = summaryOf(results.map((result) => result.pause));
  return [way, ...[served.p50, served.max, pause.p50, pause.max].map(significant)];
}

/** Measures how long a leadership transfer blocks writes, `times` times for each method. */
export async function handover(options: BenchOptions, times: number): Promise<void> {
  const cluster = await startKvs({ ...options, profile: undefined });
  const results: HandOver[] = [];
  try {
    for (let n = 1; n <= times; n++) {
      for (const way of METHODS) {
        const result = await handOver(cluster, way);
        results.push(result);
        const { served, pause } = result;
        logProgress(
          `${n} ${way}: another node has taken a write after ${significant(served)} ms, ` +
            `the client waited ${significant(pause)} ms`,
        );
      }
    }
  } finally {
    await cluster.stop();
  }
  if (options.json) print(JSON.stringify(results, undefined, 2));
  else {
    const header = ['ms', 'served, p50', 'served, longest', 'pause, p50', 'pause, longest'];
    const rows = METHODS.map((way) =>
      row(
        way,
        results.filter((result) => result.way === way),
      ),
    );
    printTable(header, rows);
  }
}
