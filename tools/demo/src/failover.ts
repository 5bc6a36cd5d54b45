// npm run failover -w tools/demo -- --times 20
// Repeatedly kills the leader, and measures the time until the next acknowledged write.
import { LOCAL_KVS } from './local-kvs.js';
import { LocalCluster, LocalFailure, seconds } from '@lolraft/cli/local/internal';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RaftClient } from '@lolraft/raft-client';
import { Command, InvalidArgumentError } from 'commander';
import { NumberedWrites } from './numbered-writes.js';
import { readNode } from './store-calls.js';

const PLAN = {
  data: undefined,
  nodes: 3,
  basePort: undefined,
  storage: undefined,
  demo: false,
  writes: 0,
  keep: false,
};
/** Acknowledged writes between two kills. */
const WRITES_BETWEEN_KILLS = 50;

/** Kills the leader once, and resolves with the milliseconds until the next acknowledged write. */
async function failOver(cluster: LocalCluster, writes: NumberedWrites): Promise<{ id: string; took: number }> {
  const { leader } = cluster;
  if (leader === undefined) throw new LocalFailure('no node leads');
  await writes.many(WRITES_BETWEEN_KILLS, 1);
  const startedAt = performance.now();
  leader.process?.kill('SIGKILL');
  await writes.untilServed();
  const took = performance.now() - startedAt;
  await leader.process?.exited;
  await cluster.startNode(leader.id);
  await cluster.whenLed();
  await readNode(cluster.transport, leader.address, writes.lastIndex);
  return { id: leader.id, took };
}

async function run(times: number): Promise<void> {
  const folder = mkdtempSync(path.join(tmpdir(), 'lol-failover-'));
  const cluster = await LocalCluster.open(LOCAL_KVS, folder, PLAN, {
    onStatus: () => undefined,
    onExit: () => undefined,
  });
  const client = new RaftClient({ transport: cluster.transport, endpoints: cluster.endpoints, timeout: 30_000 });
  try {
    await cluster.start();
    const writes = new NumberedWrites(client);
    const durations: number[] = [];
    for (let n = 1; n <= times; n++) {
      const { id, took } = await failOver(cluster, writes);
      durations.push(took);
      console.log(`${String(n).padStart(3)}  ${id} killed, the next write was acknowledged after ${seconds(took)}`);
    }
    for (const { id, address } of cluster.nodes) {
      const problem = await writes.problemOn(cluster.transport, address);
      if (problem !== undefined) throw new LocalFailure(`${id}: ${problem}`);
    }
    durations.sort((a, b) => a - b);
    const median = durations[Math.floor(durations.length / 2)] ?? 0;
    console.log(
      `median ${seconds(median)}, largest ${seconds(durations.at(-1) ?? 0)}, of ${times}; ` +
        'every acknowledged write is on every node',
    );
  } finally {
    await client.close();
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

const command = new Command('failover').option(
  '--times <count>',
  'how often to kill the leader',
  (text) => {
    const value = Number(text);
    if (Number.isSafeInteger(value) && value > 0) return value;
    throw new InvalidArgumentError('It must be a positive integer.');
  },
  20,
);
await run(command.parse().opts<{ times: number }>().times);
