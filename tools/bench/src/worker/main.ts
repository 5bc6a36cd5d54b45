// The load generator. It runs in a separate process, so that its CPU time can be measured.
import { closedLoop } from '../load/closed-loop.js';
import { openClient } from '../load/open-client.js';
import type { Job, WorkerMessage } from './job.js';

const MICROSECONDS = 1e6;

function send(message: WorkerMessage): void {
  process.send?.(message);
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / MICROSECONDS;
}

async function run(job: Job): Promise<void> {
  const client = await openClient(job.target, job.addresses, job.connections);
  try {
    let cpuAtStart = 0;
    let cpu = 0;
    const result = await closedLoop(client, job.workload, {
      onBegin: () => {
        cpuAtStart = cpuSeconds();
        send({ type: 'begin' });
      },
      onEnd: () => {
        cpu = cpuSeconds() - cpuAtStart;
        send({ type: 'end' });
      },
    });
    send({ type: 'result', result, cpu, rss: process.memoryUsage.rss() });
  } finally {
    await client.close();
  }
}

// Also fires if the parent process dies.
process.once('disconnect', () => process.exit());
process.once('message', (job: Job) => {
  run(job)
    .catch((error: unknown) => {
      send({ type: 'failed', message: error instanceof Error ? (error.stack ?? error.message) : String(error) });
    })
    .finally(() => {
      process.disconnect();
    });
});
