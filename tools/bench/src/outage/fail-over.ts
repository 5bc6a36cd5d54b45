import { type ClientConnection, DEFAULT_GROUP, type NodeStatus } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { agreedLeader, type ClusterNode } from '../cluster/cluster.js';
import { servedBy } from '../handover/hand-over.js';
import type { KvsCluster } from '../kvs/kvs-cluster.js';

/** A killed leader closes its connections. A stopped one is only silent, like one that is cut off. */
export type Failure = 'SIGKILL' | 'SIGSTOP';

export interface FailOver {
  readonly failure: Failure;
  /** Milliseconds from the signal until another node had acknowledged a write. */
  readonly served: number;
  /** Terms that the election used. More than one means that a vote was split. */
  readonly terms: number;
}

const CATCH_UP_MS = 60_000;

/** Makes the leader fail, measures the election, and waits until the old leader has caught up as a follower. */
export async function failOver(cluster: KvsCluster, failure: Failure): Promise<FailOver> {
  const leader = await agreedLeader(cluster);
  const transport = new WsClientTransport();
  const others = cluster.nodes.filter((node) => node !== leader);
  const connections = await Promise.all(others.map(({ address }) => transport.connect(address)));
  const newest = async (field: 'term' | 'commitIndex'): Promise<number> =>
    Math.max(...(await Promise.all(connections.map(statusOf))).map((status) => status[field]));
  const found = new AbortController();
  try {
    const term = await newest('term');
    const begun = performance.now();
    const killed = failure === 'SIGKILL' ? cluster.end(leader.id, failure) : undefined;
    if (failure === 'SIGSTOP') process.kill(leader.pid, failure);
    const writes = connections.map((connection) => servedBy(connection, found.signal));
    // If no node takes a write, the error of the first one says why.
    const served = (await Promise.any(writes).catch(() => Promise.race(writes))) - begun;
    found.abort();
    const terms = (await newest('term')) - term;
    if (killed === undefined) process.kill(leader.pid, 'SIGCONT');
    else await killed.then(() => cluster.restart(leader.id));
    await agreedLeader(cluster);
    await applied(transport, leader, await newest('commitIndex'));
    return { failure, served, terms };
  } finally {
    found.abort();
    await Promise.all(connections.map((connection) => connection.close()));
  }
}

async function statusOf(connection: ClientConnection): Promise<NodeStatus> {
  const response = await connection.call({ type: 'status', group: DEFAULT_GROUP });
  if (response.type !== 'status') throw new Error(`a status request got a response of type ${response.type}`);
  return response.status;
}

async function applied(transport: WsClientTransport, { id, address }: ClusterNode, index: number): Promise<void> {
  const connection = await transport.connect(address);
  try {
    await until(async () => (await statusOf(connection)).appliedIndex >= index, `${id} has caught up`, CATCH_UP_MS);
  } finally {
    await connection.close();
  }
}
