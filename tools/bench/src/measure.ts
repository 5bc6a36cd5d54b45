import { fork } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { agreedLeader, type Cluster, type ClusterNode } from './cluster/cluster.js';
import { BenchError, failureText } from './errors.js';
import { profilingFlags } from './profile/flags.js';
import type { TimeWindow } from './profile/window.js';
import { machineBusy, processUsage, type ProcessUsage, type ResourceUse } from './cluster/usage.js';
import type { LatencySummary } from './load/latencies.js';
import type { Workload } from './load/workload.js';
import type { TargetName } from './options.js';
import type { Job, WorkerMessage } from './worker/job.js';

/** One window of load on one cluster. */
export interface Measurement {
  readonly target: TargetName;
  readonly concurrency: number;
  /** The length of the measured window, in milliseconds. */
  readonly elapsed: number;
  /** When the load was measured, by `monotonicTime`. */
  readonly window: TimeWindow;
  readonly operations: number;
  /** Operations per second. */
  readonly throughput: number;
  readonly latency: LatencySummary;
  readonly errors: Readonly<Record<string, number>>;
  readonly leader: ResourceUse;
  readonly followers: readonly ResourceUse[];
  readonly client: ResourceUse;
  /** CPUs that unrelated processes kept busy during the window. A high value makes the result unreliable. */
  readonly others: number | undefined;
}

const WORKER = fileURLToPath(new URL('worker/main.js', import.meta.url));

/** How long the worker may take to exit before it is killed. This includes the time to write its profile. */
const WORKER_END_MS = 30_000;

/**
 * Default connection counts. kvs sends one frame per event loop iteration and connection; etcd serves connections in
 * parallel.
 */
export const CONNECTIONS: Readonly<Record<TargetName, number>> = {
  kvs: 1,
  app: 1,
  sqlite: 1,
  baseline: 1,
  lock: 1,
  'kvs-api': 8,
  etcd: 8,
};

/**
 * Puts load on the leader from a worker process. If `profile` is set, the worker writes a CPU profile to that file.
 */
export async function measure(
  cluster: Cluster,
  workload: Workload,
  connections: number | undefined,
  profile?: string,
): Promise<Measurement> {
  const leader = await agreedLeader(cluster);
  const followers = cluster.nodes.filter((node) => node !== leader);
  const before = new Map<ClusterNode, ProcessUsage | undefined>();
  const after = new Map<ClusterNode, ProcessUsage | undefined>();
  const busy: (number | undefined)[] = [];
  const sample = (into: Map<ClusterNode, ProcessUsage | undefined>): void => {
    for (const node of cluster.nodes) into.set(node, processUsage(node.pid));
    busy.push(machineBusy());
  };
  const job: Job = {
    target: cluster.target,
    addresses: [leader, ...followers].map(({ address }) => address),
    connections: Math.min(workload.concurrency, connections ?? CONNECTIONS[cluster.target]),
    workload,
    compiled: cluster.compiled,
  };
  const { result, window, cpu, rss } = await runWorker(job, profile, {
    begin: () => {
      sample(before);
    },
    end: () => {
      sample(after);
    },
  }).catch((error: unknown) => {
    // Only the nodes have the stack of a command that threw.
    const log = cluster.logTail?.(leader.id) ?? '';
    if (log === '') throw error;
    throw new BenchError('LOAD_FAILED', `${failureText(error)}\n\nThe log of ${leader.id} ends with:\n${log}`);
  });
  const used = (node: ClusterNode): ResourceUse => {
    const [from, to] = [before.get(node), after.get(node)];
    return { cpu: from && to && to.cpu - from.cpu, rss: to?.rss };
  };
  const client = result.client ?? { cpu, rss };
  const own = [leader, ...followers].map((node) => used(node).cpu ?? 0).reduce((a, b) => a + b, client.cpu ?? 0);
  const [from, to] = busy;
  return {
    target: cluster.target,
    concurrency: workload.concurrency,
    elapsed: result.elapsed,
    window,
    operations: result.operations,
    throughput: (result.operations * 1000) / result.elapsed,
    latency: result.latency,
    errors: result.errors,
    leader: used(leader),
    followers: followers.map(used),
    client,
    others:
      from === undefined || to === undefined ? undefined : Math.max(0, ((to - from - own) * 1000) / result.elapsed),
  };
}

async function runWorker(
  job: Job,
  profile: string | undefined,
  on: Readonly<Record<'begin' | 'end', () => void>>,
): Promise<Extract<WorkerMessage, { type: 'result' }>> {
  const worker = fork(WORKER, {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    execArgv: [...process.execArgv, ...(profile === undefined ? [] : profilingFlags(profile))],
  });
  // A worker in an endless loop would not notice that this process has ended.
  const kill = (): boolean => worker.kill('SIGKILL');
  process.prependOnceListener('exit', kill);
  const exited = new Promise<void>((resolve) => {
    worker.once('exit', () => {
      resolve();
    });
    worker.once('error', () => {
      resolve();
    });
  });
  try {
    return await new Promise((resolve, reject) => {
      worker.once('error', reject);
      worker.once('exit', (code, signal) => {
        reject(new BenchError('LOAD_FAILED', `the client ended (${signal ?? String(code)}) without a result`));
      });
      worker.on('message', (message: WorkerMessage) => {
        if (message.type === 'result') resolve(message);
        else if (message.type === 'failed') reject(new BenchError('LOAD_FAILED', `client: ${message.message}`));
        else on[message.type]();
      });
      worker.send(job);
    });
  } finally {
    // The worker normally exits after sending its result.
    const timer = setTimeout(kill, WORKER_END_MS);
    await exited;
    clearTimeout(timer);
    process.off('exit', kill);
  }
}
