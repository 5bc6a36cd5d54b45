// A job orchestrator: the leader assigns jobs to workers, and takes them back from a worker whose heartbeats end.
import { setTimeout as sleep } from 'node:timers/promises';
import { AppError, RaftAppClient, RaftClient, start, WsClientTransport } from 'lolraft';
import { codec, createApp, TTL } from './orchestrator/app.js';
import { audit } from './orchestrator/audit.js';

const members = { n1: 'ws://127.0.0.1:7001', n2: 'ws://127.0.0.1:7002', n3: 'ws://127.0.0.1:7003' };
const [role, argument = '', version = '1'] = process.argv.slice(2);

/** A command can be out of date when it is applied. The app refuses it, and the caller continues from the new state. */
function ignoreConflict(error: unknown): void {
  if (!(error instanceof AppError && error.appCode === 'CONFLICT')) throw error;
}

async function serve(id: string): Promise<void> {
  const node = await start({ id, cluster: 'orchestrator', members, app: () => createApp(Number(version)) });
  node.lead(async ({ signal }) => {
    console.log(`${id} schedules`);
    // Each assignment changes the state, so the watch yields again for the next one.
    for await (const { value } of node.watch(null, { signal })) {
      const job = value.jobs.find(({ worker }) => worker === undefined);
      const idle = value.workers.find((each) => !value.jobs.some(({ worker }) => worker === each.id));
      if (job && idle) await node.write({ type: 'assign', job: job.id, worker: idle.id }).catch(ignoreConflict);
    }
  });
}

const raft = new RaftClient({ transport: new WsClientTransport(), endpoints: Object.values(members), timeout: 60_000 });
await using cluster = new RaftAppClient(raft, codec);

async function sendHeartbeats(worker: string): Promise<never> {
  for (;;) {
    await sleep(TTL / 5);
    const ttl = await raft.call('jobs.Workers', 'Beat', Buffer.from(worker), { idempotent: true });
    if (Buffer.from(ttl).toString() === '0') await cluster.write({ type: 'join', worker });
  }
}

async function runNextJob(worker: string): Promise<void> {
  for await (const { value } of cluster.watch(null)) {
    const job = value.jobs.find((each) => each.worker === worker);
    if (job === undefined) continue;
    console.log(`${worker} runs job ${job.id}`);
    await sleep(job.duration);
    await cluster.write({ type: 'finish', job: job.id, worker }).catch(ignoreConflict);
    return; // Only a new watch is sure to begin after that write.
  }
}

async function work(worker: string): Promise<never> {
  await cluster.write({ type: 'join', worker });
  void sendHeartbeats(worker); // Its failure ends the process.
  for (;;) await runNextJob(worker);
}

if (role === 'node') await serve(argument);
else if (role === 'worker') await work(argument);
else if (role === 'submit') console.log(await cluster.write({ type: 'submit', duration: Number(argument) }));
else if (role === 'cancel') await cluster.write({ type: 'cancel', job: Number(argument) });
else if (role === 'raise') await cluster.raiseAppVersion(2);
else if (role === 'audit') await audit(cluster, 'data/orchestrator/audit.jsonl');
else throw new Error('usage: node ID [VERSION] | worker ID | submit MILLISECONDS | cancel JOB | raise | audit');
