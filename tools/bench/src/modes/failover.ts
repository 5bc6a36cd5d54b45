import { setTimeout as pause } from 'node:timers/promises';
import { KvsBenchClient } from '../kvs/kvs-client.js';
import { startKvs } from '../kvs/kvs-cluster.js';
import { keyValueCall, Lanes } from '../load/closed-loop.js';
import { Operations } from '../load/workload.js';
import type { BenchOptions } from '../options.js';
import { failOver, type FailOver, type Failure } from '../outage/fail-over.js';
import { significant } from '../report/table.js';
import { print, printTable, logProgress } from './output.js';

const FAILURES: readonly Failure[] = ['SIGKILL', 'SIGSTOP'];
/** Load before each failure. It is longer than the election timeout, in which a restarted node refuses votes. */
const LOAD_MS = 1_200;

function row(failure: Failure, all: readonly FailOver[]): string[] {
  const results = all.filter((result) => result.failure === failure);
  const times = results.map(({ served }) => served).sort((a, b) => a - b);
  const quantile = (share: number): string => significant(times[Math.ceil(share * times.length) - 1] ?? 0);
  const split = results.filter(({ terms }) => terms > 1).length;
  return [failure, `${split} of ${results.length}`, ...[0.5, 0.9, 1].map(quantile)];
}

/** How long a busy cluster takes no write after its leader has failed, and how often the vote is split. */
export async function failover(options: BenchOptions, times: number): Promise<void> {
  const cluster = await startKvs({ ...options, profile: undefined });
  const addresses = cluster.nodes.map(({ address }) => address);
  const client = new KvsBenchClient(addresses, options.clients ?? 1);
  const concurrency = Math.max(...options.concurrency);
  const lanes = new Lanes(
    keyValueCall(client, new Operations({ ...options, concurrency }), options.readLevel),
    concurrency,
  );
  const results: FailOver[] = [];
  try {
    for (let n = 1; n <= times; n++) {
      for (const failure of FAILURES) {
        await pause(LOAD_MS);
        const result = await failOver(cluster, failure);
        results.push(result);
        logProgress(`${n} ${failure}: a write after ${significant(result.served)} ms, ${result.terms} term(s)`);
      }
    }
  } finally {
    await lanes.end();
    await client.close();
    await cluster.stop();
  }
  const rows = FAILURES.map((failure) => row(failure, results));
  if (options.json) print(JSON.stringify(results, undefined, 2));
  else printTable(['leader', 'split votes', 'p50 ms', 'p90 ms', 'longest ms'], rows);
}
