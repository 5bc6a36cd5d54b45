import { until } from '@lolraft/tool-process-kit';
import { agreedLeader, type Cluster, type ClusterNode } from '../cluster/cluster.js';
import { bytesWritten, processUsage, type ProcessUsage } from '../cluster/usage.js';
import { BenchError } from '../errors.js';
import type { BenchClient } from '../load/client.js';
import { preload } from '../load/closed-loop.js';
import { openClient } from '../load/open-client.js';
import { Operations } from '../load/workload.js';
import { restartAll } from '../outage/outage.js';
import { median } from '../report/summary.js';

/** A fixed amount of work, so that the faster server does not have to store more. */
export interface Overwrites {
  readonly keys: number;
  readonly valueBytes: number;
  /** How often each key is put. */
  readonly passes: number;
}

/** What the overwrites cost one node. */
export interface Footprint {
  /** Bytes of resident memory afterwards: the median of the nodes. */
  readonly rss: number;
  /** Bytes that a follower passed to write calls. The leader's would include the entries that it sends. */
  readonly written: number;
  /** Seconds of CPU from a start after SIGKILL until all nodes have applied their logs: the median of the nodes. */
  readonly restartCpu: number;
}

/** @param cluster New nodes, whose client sends a local read to the node that it was given. */
export async function measureFootprint(cluster: Cluster, work: Overwrites): Promise<Footprint> {
  const leader = await agreedLeader(cluster);
  const followers = cluster.nodes.filter((node) => node !== leader);
  const writtenSoFar = (): number => median(followers.map(({ pid }) => bytesWritten(pid)));
  const before = writtenSoFar();
  const operations = new Operations({ ...work, reads: 0, readLevel: 'local', concurrency: 0, warmup: 0, duration: 0 });
  await withClient(cluster, leader, async (client) => {
    for (let pass = 0; pass < work.passes; pass++) await preload(client, operations);
  });
  await untilApplied(cluster, 'overwritten');
  if ((await agreedLeader(cluster)) !== leader)
    throw new BenchError('LOAD_FAILED', `${cluster.target} changed its leader: run it again on an idle machine`);
  const written = writtenSoFar() - before;
  const rss = medianUsage(cluster, 'rss');
  await restartAll(cluster);
  await untilApplied(cluster, 'restarted');
  return { rss, written, restartCpu: medianUsage(cluster, 'cpu') };
}

function medianUsage(cluster: Cluster, field: keyof ProcessUsage): number {
  return median(cluster.nodes.map(({ pid }) => processUsage(pid)?.[field] ?? NaN));
}

/** Puts a new key, and waits until each node has it. */
async function untilApplied(cluster: Cluster, name: string): Promise<void> {
  const key = Buffer.from(name);
  await withClient(cluster, await agreedLeader(cluster), (client) => client.put(key, key));
  for (const node of cluster.nodes)
    await withClient(cluster, node, (client) =>
      until(async () => (await client.get(key, 'local')) !== undefined, `${node.id} has applied its log`),
    );
}

async function withClient(
  { target }: Cluster,
  { address }: ClusterNode,
  use: (client: BenchClient) => Promise<void>,
): Promise<void> {
  const client = await openClient(target, [address], 1);
  try {
    await use(client);
  } finally {
    await client.close();
  }
}
