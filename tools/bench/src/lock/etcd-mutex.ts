import { execFile } from 'node:child_process';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { processUsage, type ProcessUsage } from '../cluster/usage.js';
import type { LoadResult, WindowListener } from '../load/closed-loop.js';
import { Latencies } from '../load/latencies.js';
import type { Job } from '../worker/job.js';

const MODULE = fileURLToPath(new URL('../../../programs/mutex', import.meta.url));
/** The longest warm-up of etcd's mutex. It is short, because Go needs no time to optimize code. */
const MAX_WARMUP_MS = 2_000;

const run = promisify(execFile);

/** Compiles the load of etcd's mutex into `folder`, and returns the path of the program. */
export async function compileMutex(folder: string): Promise<string> {
  const program = path.join(folder, 'mutex');
  await run('go', ['build', '-o', program, '.'], { cwd: MODULE });
  return program;
}

/** Runs that program. Its resources count as those of the client. */
export async function etcdMutexLoad(
  program: string,
  { addresses, connections, workload }: Job,
  listener: WindowListener,
): Promise<LoadResult> {
  const args = [
    ...['-endpoint', addresses[0] as string, '-connections', String(connections)],
    ...['-concurrency', String(workload.concurrency), `-contended=${String(workload.lockLoad?.part !== 'free')}`],
    ...['-warmup', `${Math.min(workload.warmup, MAX_WARMUP_MS)}ms`, '-duration', `${workload.duration}ms`],
  ];
  const running = run(program, args, { maxBuffer: Infinity });
  const { pid, stdout } = running.child;
  const usage: (ProcessUsage | undefined)[] = [];
  const latencies = new Latencies();
  createInterface(stdout as Readable).on('line', (line) => {
    if (line === 'begin') listener.onBegin();
    else if (line === 'end') listener.onEnd();
    else for (const latency of JSON.parse(line) as number[]) latencies.record(latency);
    usage.push(processUsage(pid as number));
  });
  await running;
  const [from, to] = usage;
  const client = { cpu: from && to && to.cpu - from.cpu, rss: to?.rss };
  return { elapsed: workload.duration, operations: latencies.count, latency: latencies.summary(), errors: {}, client };
}
