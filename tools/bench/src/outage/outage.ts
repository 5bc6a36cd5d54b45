import { setTimeout as pause } from 'node:timers/promises';
import { agreedLeader, type Cluster, type ClusterNode } from '../cluster/cluster.js';
import type { BenchClient } from '../load/client.js';
import { openClient } from '../load/open-client.js';
import type { TargetName } from '../options.js';

const KEY = new TextEncoder().encode('outage');
/** Retry delay for a node that does not respond. Equal for both targets, so that only the servers are compared. */
const RETRY_MS = 25;
/** Delay between writes after the leader was killed. */
const NEXT_MS = 20;
const TIMEOUT_MS = 60_000;

/**
 * The addresses for each client. A kvs client finds the leader itself. An etcd client knows one node, which forwards
 * its calls.
 */
function addressesOfClients(target: TargetName, nodes: readonly ClusterNode[]): string[][] {
  const addresses = nodes.map(({ address }) => address);
  return target === 'kvs' ? [addresses] : addresses.map((address) => [address]);
}

/** Resolves once a node has acknowledged a write, possibly a forwarded one. */
async function putThrough(target: TargetName, addresses: readonly string[], signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    try {
      const client = await openClient(target, addresses, 1, RETRY_MS);
      try {
        await client.put(KEY, KEY);
        return;
      } finally {
        await client.close();
      }
    } catch {
      // The node is not up yet, or knows no leader.
      await pause(RETRY_MS);
    }
  }
}

/** Waits until any node acknowledges a write. @returns `performance.now()` at that time. */
async function served(target: TargetName, nodes: readonly ClusterNode[]): Promise<number> {
  const found = new AbortController();
  const tries = addressesOfClients(target, nodes).map((known) => putThrough(target, known, found.signal));
  await Promise.race(tries);
  const at = performance.now();
  found.abort();
  await Promise.all(tries);
  return at;
}

/** Kills and restarts all nodes. Returns the milliseconds from the restart to the first acknowledged write. */
export async function restartAll(cluster: Cluster): Promise<number> {
  await agreedLeader(cluster);
  await Promise.all(cluster.nodes.map(({ id }) => cluster.end(id, 'SIGKILL')));
  const startedAt = performance.now();
  await Promise.all(cluster.nodes.map(({ id }) => cluster.restart(id)));
  return (await served(cluster.target, cluster.nodes)) - startedAt;
}

/**
 * Kills the leader, and returns the milliseconds until an already connected client gets a write acknowledged. Restarts
 * the node afterwards.
 */
export async function killLeader(cluster: Cluster): Promise<number> {
  const { target } = cluster;
  const leader = await agreedLeader(cluster);
  const others = cluster.nodes.filter((node) => node !== leader);
  const clients = await Promise.all(addressesOfClients(target, others).map((known) => openClient(target, known, 1)));
  try {
    await Promise.all(clients.map((client) => client.put(KEY, KEY)));
    const startedAt = performance.now();
    const killed = cluster.end(leader.id, 'SIGKILL');
    const puts = clients.map((client) => putUntilAcknowledged(client));
    await Promise.race(puts);
    const elapsed = performance.now() - startedAt;
    await Promise.all([killed, ...puts]);
    await cluster.restart(leader.id);
    return elapsed;
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

/**
 * Sends puts until one is acknowledged, without awaiting earlier ones: etcd holds a call for 7 s if it has no leader.
 */
async function putUntilAcknowledged(client: BenchClient): Promise<void> {
  let onAcknowledged: () => void = () => undefined;
  const acknowledged = new Promise<true>((resolve) => {
    onAcknowledged = () => resolve(true);
  });
  for (const end = performance.now() + TIMEOUT_MS; performance.now() < end; ) {
    client.put(KEY, KEY).then(onAcknowledged, () => undefined);
    if ((await Promise.race([acknowledged, pause(NEXT_MS)])) === true) return;
  }
  throw new Error(`no write was taken within ${TIMEOUT_MS / 1_000} s`);
}
