import { agreedLeader } from '../cluster/cluster.js';
import { measure, type Measurement } from '../measure.js';
import type { BenchOptions, TargetName } from '../options.js';
import { windowLine } from '../report/report.js';
import { startTarget, workloadOf } from '../run.js';
import { ElectionCounter, watchElections, type ElectionCount } from '../soak/election-watch.js';
import { print, logProgress } from './output.js';

const POLL_MS = 500;

interface SoakResult {
  readonly target: TargetName;
  readonly minutes: number;
  readonly elections: ElectionCount;
  readonly measurement: Measurement;
}

async function soakOne(target: TargetName, options: BenchOptions, minutes: number): Promise<SoakResult> {
  const concurrency = Math.max(...options.concurrency);
  const workload = { ...workloadOf(options, concurrency), duration: minutes * 60_000 };
  const cluster = await startTarget(target, options);
  try {
    const leader = await agreedLeader(cluster);
    const terms = (await cluster.views()).map((view) => view?.term ?? 0);
    const counter = new ElectionCounter(leader.id, Math.max(...terms));
    const end = new AbortController();
    const watching = watchElections(cluster, counter, POLL_MS, end.signal);
    const stopWatching = async (): Promise<void> => {
      end.abort();
      await watching;
    };
    const measurement = await measure(cluster, workload, options.clients).finally(stopWatching);
    return { target, minutes, elections: counter.count, measurement };
  } finally {
    await cluster.stop();
  }
}

/** Runs full load for `minutes` without faults, and fails if an election happens. */
export async function soak(targets: readonly TargetName[], options: BenchOptions, minutes: number): Promise<void> {
  const results: SoakResult[] = [];
  for (const target of targets) {
    const result = await soakOne(target, options, minutes);
    results.push(result);
    const { terms, leaderChanges, silent, looks } = result.elections;
    logProgress(windowLine(result.measurement));
    logProgress(
      `${target}, ${minutes} min: ${terms} new terms, ${leaderChanges} changes of leader; ` +
        `${silent} times a node did not respond, in ${looks} polls`,
    );
  }
  if (options.json) print(JSON.stringify(results, undefined, 2));
  const withElections = results.filter(({ elections }) => elections.terms > 0 || elections.leaderChanges > 0);
  if (withElections.length > 0) throw new Error(`spurious elections: ${withElections.map((r) => r.target).join(', ')}`);
}
