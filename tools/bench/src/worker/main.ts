// The load generator. It runs in a separate process, so that its CPU time can be measured.
import { failureText } from '../errors.js';
import { closedLoop, type LoadResult, type WindowListener } from '../load/closed-loop.js';
import { etcdMutexLoad } from '../lock/etcd-mutex.js';
import { runModuleLoad } from '../module/module-load.js';
import { monotonicTime } from '../profile/window.js';
import type { Job, WorkerMessage } from './job.js';

const MICROSECONDS = 1e6;

function send(message: WorkerMessage): void {
  process.send?.(message);
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / MICROSECONDS;
}

async function load(job: Job, listener: WindowListener): Promise<LoadResult> {
  if (job.compiled !== undefined) return runModuleLoad(job.compiled, job.addresses, job.workload, listener);
  const program = job.workload.lockLoad?.etcdProgram;
  if (job.target === 'etcd' && program !== undefined) return etcdMutexLoad(program, job, listener);
  // Imported here, so that the client of a user's app loads only the user's copy of lolraft.
  if (job.target === 'lock') return (await import('../lock/lock-load.js')).lockLoad(job, listener);
  const { openClient } = await import('../load/open-client.js');
  const client = await openClient(job.target, job.addresses, job.connections);
  try {
    return await closedLoop(client, job.workload, listener);
  } finally {
    await client.close();
  }
}

async function run(job: Job): Promise<void> {
  const window = { from: 0, to: 0 };
  let cpuAtStart = 0;
  let cpu = 0;
  const result = await load(job, {
    onBegin: () => {
      window.from = monotonicTime();
      cpuAtStart = cpuSeconds();
      send({ type: 'begin' });
    },
    onEnd: () => {
      window.to = monotonicTime();
      cpu = cpuSeconds() - cpuAtStart;
      send({ type: 'end' });
    },
  });
  send({ type: 'result', result, window, cpu, rss: process.memoryUsage.rss() });
}

// The `disconnect` event also fires if the parent process dies.
process.once('disconnect', () => process.exit());
process.once('message', (job: Job) => {
  run(job)
    .catch((error: unknown) => {
      send({ type: 'failed', message: failureText(error) });
    })
    .finally(() => {
      process.disconnect?.();
    });
});
