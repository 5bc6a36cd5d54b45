import { createHash } from 'node:crypto';
import { getRange, KvsClient } from '@lolraft/kvs-client';
import { RaftError, type ReadLevel } from '@lolraft/raft-core';
import { setTimeout as sleep } from 'node:timers/promises';
import { NodeReader } from './node-reader.js';
import type { ChaosCluster } from './chaos-cluster.js';
import { keyIn, type ShardLocation, rangeIn } from './shard-location.js';

const PAUSE = 50;
const READ_TIMEOUT = 5_000;

/**
 * Checks a healed cluster: every shard accepts a write, and all its replicas then have the same state.
 * @returns The highest revision of those writes.
 * @throws if that does not hold within `bound` milliseconds.
 */
export async function checkAgreement(cluster: ChaosCluster, bound: number): Promise<number> {
  const end = performance.now() + bound;
  const { transport, addresses, shards } = cluster;
  await using client = new KvsClient({ transport, endpoints: addresses, timeout: bound });
  const readers = new Map(cluster.ids.map((id) => [id, new NodeReader(transport, cluster.addressOf(id))]));
  let newest = 0;
  try {
    for (const shard of shards) {
      const { revision } = await client.put(keyIn(shard, 'the end'), 'of the run');
      newest = Math.max(newest, revision);
      await checkShard(shard, readers, end);
    }
  } finally {
    await Promise.all([...readers.values()].map((reader) => reader.close()));
  }
  return newest;
}

async function checkShard(shard: ShardLocation, readers: ReadonlyMap<string, NodeReader>, end: number): Promise<void> {
  const states = new Map<string, string>();
  let minIndex: number | undefined;
  for (const id of shard.nodes) {
    const reader = readers.get(id);
    if (reader === undefined) throw new Error(`${shard.group} is on ${id}, which does not exist`);
    minIndex ??= await retryUntil(end, () => newestIndex(reader, shard));
    const level = { type: 'local', minIndex } as const;
    states.set(id, await retryUntil(end, () => readAll(reader, shard, level)));
  }
  if (new Set(states.values()).size > 1)
    throw new Error(`the nodes of ${shard.group} have different states: ${JSON.stringify([...states])}`);
}

/** Retries until `end`, because a node that has just restarted may reject calls for a while. */
async function retryUntil<T>(end: number, call: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof RaftError) || performance.now() > end) throw error;
      await sleep(PAUSE);
    }
  }
}

/** A log index that covers all acknowledged writes. */
async function newestIndex(reader: NodeReader, shard: ShardLocation): Promise<number> {
  const range = getRange(rangeIn(shard), 1);
  return (await reader.range(shard.group, range, { type: 'linearizable' }, READ_TIMEOUT)).index;
}

/** A digest of all keys of a shard on one node. */
async function readAll(reader: NodeReader, shard: ShardLocation, level: ReadLevel): Promise<string> {
  const hash = createHash('sha256');
  let count = 0;
  let from: Uint8Array | undefined;
  for (;;) {
    const { kvs, more } = await reader.range(shard.group, getRange(rangeIn(shard, from)), level, READ_TIMEOUT);
    for (const { key, value, createRevision, modRevision, version } of kvs) {
      hash
        .update(JSON.stringify([createRevision, modRevision, version, key.length]))
        .update(key)
        .update(value);
      count++;
    }
    const last = kvs.at(-1);
    if (!more || last === undefined) return `${String(count)} keys, ${hash.digest('hex')}`;
    from = Uint8Array.of(...last.key, 0);
  }
}
