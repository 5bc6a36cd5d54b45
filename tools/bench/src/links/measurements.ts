import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { ends, until } from '@lolraft/tool-process-kit';
import type { ClusterNode } from '../cluster/cluster.js';
import type { BenchClient } from '../load/client.js';
import type { BenchOptions } from '../options.js';
import { median } from '../report/summary.js';
import { LinkedCluster } from './linked-cluster.js';
import type { CatchUp, Side } from './sides.js';

/** Starts a cluster, and returns one figure for each row of its part. */
export type Measure = (side: Side, options: Pick<BenchOptions, 'data' | 'rounds'>) => Promise<number[]>;

const MB = 1_000_000;
/** One Mbit/s, in bytes per second. */
const MBIT = 125_000;
/** Milliseconds after which a measured operation counts as failed. */
const TIMEOUT = 40_000;
const KEY = Buffer.from('key');
const SMALL = Buffer.from('value');

async function secondsOf(what: string, work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await ends(work(), what, TIMEOUT);
  return (performance.now() - start) / 1000;
}

/** The MB/s of values at which a restarted follower catches up: until it has received them, and serves them. */
export function catchUp(by: CatchUp): Measure {
  const [megabytes, valueBytes] = [100, 100_000];
  return async (side, { data }) => {
    await using cluster = await LinkedCluster.start(side, data, {}, { flags: side.flags[by] });
    const { leader, follower } = await cluster.roles();
    const client = await cluster.connect(leader);
    await client.put(SMALL, SMALL);
    const applied = (key: Buffer): Promise<void> =>
      until(() => side.hasKey(follower.address, key), 'the follower has the key', TIMEOUT);
    await applied(SMALL);
    await cluster.servers.end(follower.id, 'SIGKILL');
    const put = (): Promise<void> => client.put(randomBytes(16), randomBytes(valueBytes));
    for (let i = 0; i < megabytes; i++) await Promise.all(Array.from({ length: MB / valueBytes }, put));
    await client.put(KEY, SMALL);
    if (by === 'snapshot') await side.compact(leader.address);
    cluster.setShape({ roundTrip: 150, rate: 100 * MBIT });
    const before = cluster.bytes;
    const crossed = (bytes: number): Promise<void> =>
      until(
        () => cluster.bytes - before >= bytes,
        () => `${bytes} bytes have crossed the links, not only ${cluster.bytes - before}`,
        TIMEOUT - 1_000,
      );
    await cluster.servers.restart(follower.id);
    // The start of the process does not count.
    await crossed(valueBytes);
    const transfer = await secondsOf('the transfer', () => crossed(megabytes * MB));
    const apply = await secondsOf('a read of the last key', () => applied(KEY));
    const used: CatchUp = (await side.hasReceivedSnapshot(follower.address)) ? 'snapshot' : 'log';
    if (used !== by) throw new Error(`the follower caught up by ${used}, not by ${by}`);
    return [megabytes / transfer, megabytes / (transfer + apply)];
  };
}

/** The seconds of a write that crosses a slow link to the leader and then to its followers, and the new terms. */
export const largeWrite: Measure = async (side, { data }) => {
  await using cluster = await LinkedCluster.start(side, data, { roundTrip: 40, rate: 4 * MBIT });
  const client = await cluster.connect((await cluster.roles()).leader);
  await client.put(KEY, SMALL);
  const term = await cluster.term();
  const seconds = await secondsOf('the write', () => client.put(KEY, randomBytes(1.4 * MB)));
  // An election that the write has caused ends before the next write does.
  await client.put(KEY, SMALL);
  return [seconds, (await cluster.term()) - term];
};

/** The bytes on a slow link for each byte of a write, and of a read. A single node has no other traffic. */
export const slowCalls: Measure = async (side, { data }) => {
  await using cluster = await LinkedCluster.start(side, data, { roundTrip: 40, rate: 2 * MBIT }, { ids: ['n1'] });
  const client = await cluster.connect((await cluster.roles()).leader);
  const copies = async (what: string, call: Promise<unknown>): Promise<number> => {
    const before = cluster.bytes;
    await ends(call, what, TIMEOUT);
    // A second copy that is still on its way arrives before this response.
    await client.put(SMALL, SMALL);
    return (cluster.bytes - before) / MB;
  };
  return [
    await copies('the write', client.put(KEY, randomBytes(MB))),
    await copies('the read', client.get(KEY, 'linearizable')),
  ];
};

/** The round trips of a new client's first write, if it knows only the leader, and if it knows only a follower. */
export const firstWrite: Measure = async (side, { data, rounds }) => {
  const roundTrip = 300;
  await using cluster = await LinkedCluster.start(side, data, {});
  const { leader, follower } = await cluster.roles();
  const write = async (node: ClusterNode): Promise<void> => (await cluster.connect(node)).put(KEY, SMALL);
  await write(follower);
  cluster.setShape({ roundTrip });
  const roundTrips = async (node: ClusterNode): Promise<number> => {
    const seconds: number[] = [];
    while (seconds.length < rounds) seconds.push(await secondsOf('the first write', () => write(node)));
    // Processor and disk only add time, so the fastest round is the most exact.
    return Math.round((Math.min(...seconds) * 1000) / roundTrip);
  };
  return [await roundTrips(leader), await roundTrips(follower)];
};

/** Begins a write every 20 ms until one succeeds, because etcd holds a write to a dead leader for seconds. */
async function writeUntilServed(client: BenchClient): Promise<void> {
  const served = Symbol('served');
  const writes: Promise<void>[] = [];
  for (const end = performance.now() + TIMEOUT; performance.now() < end; ) {
    writes.push(client.put(KEY, SMALL));
    if ((await Promise.any([Promise.any(writes).then(() => served), sleep(20)])) === served) return;
  }
  await Promise.any(writes);
}

/** The median seconds from the leader's exit until a connected client has written. */
export const failover: Measure = async (side, { data, rounds }) => {
  await using cluster = await LinkedCluster.start(side, data, { roundTrip: 40, rate: 100 * MBIT });
  const seconds: number[] = [];
  while (seconds.length < rounds) {
    const { leader, follower } = await cluster.roles();
    const client = await cluster.connect(follower, ...cluster.servers.nodes.filter((node) => node !== follower));
    // These writes outlast an election timeout, in which a restarted node does not vote.
    for (let i = 0; i < 25; i++) await client.put(KEY, SMALL);
    await cluster.servers.end(leader.id, 'SIGKILL');
    seconds.push(await secondsOf('a write after the kill', () => writeUntilServed(client)));
    if (seconds.length < rounds) await cluster.servers.restart(leader.id);
  }
  return [median(seconds)];
};
