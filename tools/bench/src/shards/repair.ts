import { setTimeout as sleep } from 'node:timers/promises';
import { hostsOf } from '@lolraft/sharding/internal';
import type { BenchOptions } from '../options.js';
import { isFullyReplicated, type ShardedStore } from './sharded-store.js';

/** Milliseconds after which the service replaces the replicas of a dead node. */
const REPLACE_AFTER = 2_000;
const POLL_INTERVAL = 50;
const TIMEOUT = 600_000;

/** The result of one repair. Times are milliseconds from the death of the node. */
export interface Repair {
  /** Replicas that the node had. */
  readonly replicas: number;
  readonly replaceAfter: number;
  /** The time until the first replica was placed elsewhere. */
  readonly begun: number;
  /** The time until all groups had their voters on other nodes. */
  readonly replicated: number;
}

/** Kills the node with the most replicas, and waits until the store has rebuilt them. */
export async function measureRepair(store: ShardedStore, { keys, valueBytes }: BenchOptions): Promise<Repair> {
  const { shards } = await store.admin.map();
  await store.fill(keys, (n) => `${shards[n % shards.length]?.from ?? ''}/${n}`, new Uint8Array(valueBytes));
  await store.admin.configure({ automatic: true, replaceAfter: REPLACE_AFTER });
  const { hosts } = await store.until('all groups have their replicas', isFullyReplicated);
  const { id, replicas } = hosts.reduce((most, host) => (host.replicas > most.replicas ? host : most));
  const death = performance.now();
  await store.servers.end(id, 'SIGKILL');
  let begun: number | undefined;
  // The map gives the time, because a report of all hosts waits for the dead one.
  while (performance.now() - death < TIMEOUT) {
    await sleep(POLL_INTERVAL);
    store.servers.check();
    const groups = Object.values((await store.admin.map()).groups);
    const elapsed = performance.now() - death;
    if (groups.some(({ wanted }) => wanted !== undefined)) begun ??= elapsed;
    if (groups.some((group) => hostsOf(group).includes(id))) continue;
    await store.until('the hosts confirm the map', isFullyReplicated);
    return { replicas, replaceAfter: REPLACE_AFTER, begun: begun ?? elapsed, replicated: elapsed };
  }
  throw new Error(`timed out waiting until the replicas of ${id} are rebuilt`);
}
