import { setTimeout as pause } from 'node:timers/promises';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { RaftClient } from '@lolraft/raft-client';
import { type ClientConnection, DEFAULT_GROUP, RaftError } from '@lolraft/raft-core';
import { WsClientTransport } from '@lolraft/transport-ws';
import { agreedLeader } from '../cluster/cluster.js';
import type { KvsCluster } from '../kvs/kvs-cluster.js';

export type HandOverMethod = 'transfer' | 'SIGTERM';

/** The cost of one leadership transfer, in milliseconds since it was requested. */
export interface HandOver {
  readonly way: HandOverMethod;
  /** The time until another node had acknowledged a write. */
  readonly served: number;
  /** The longest gap between responses to a client that writes sequentially and retries. */
  readonly pause: number;
}

const KEY = new TextEncoder().encode('handover');
const COMMAND = encodeCommand({ type: 'put', key: KEY, value: KEY, prevKv: false });
/** Delay between attempts on a node that is not yet the leader. */
const POLL_MS = 1;
/** Writes of the client before the change, and after it. */
const WRITES_AROUND = 50;
const TIMEOUT_MS = 30_000;

/** Retries a write on a follower until that node acknowledges it. Returns the time of the acknowledgement. */
export async function servedBy(connection: ClientConnection, signal: AbortSignal): Promise<number> {
  const end = performance.now() + TIMEOUT_MS;
  for (;;) {
    try {
      await connection.call({
        type: 'write',
        group: DEFAULT_GROUP,
        session: 0,
        sequence: 0,
        window: 0,
        payload: COMMAND,
      });
      return performance.now();
    } catch (error) {
      if (!(error instanceof RaftError) || signal.aborted || performance.now() > end) throw error;
    }
    await pause(POLL_MS);
  }
}

/** Writes sequentially, and tracks the longest gap between two responses. */
class SequentialWriter {
  readonly #client: RaftClient;
  #responses = 0;
  #last = performance.now();
  #longest = 0;
  #running = true;
  readonly #done: Promise<void>;

  constructor(client: RaftClient) {
    this.#client = client;
    this.#done = this.#run();
  }

  async #run(): Promise<void> {
    while (this.#running) {
      await this.#client.write(COMMAND, { idempotent: true, timeout: TIMEOUT_MS });
      const now = performance.now();
      this.#longest = Math.max(this.#longest, now - this.#last);
      this.#last = now;
      this.#responses++;
    }
  }

  async waitForWrites(count: number): Promise<void> {
    const goal = this.#responses + count;
    while (this.#responses < goal) await Promise.race([pause(POLL_MS), this.#done]);
  }

  resetLongest(): void {
    this.#longest = 0;
  }

  async end(): Promise<number> {
    this.#running = false;
    await this.#done;
    return this.#longest;
  }
}

/** Makes the leader hand over, measures the gap, and restarts the node if it was stopped. */
export async function handOver(cluster: KvsCluster, way: HandOverMethod): Promise<HandOver> {
  const leader = await agreedLeader(cluster);
  const others = cluster.nodes.filter((node) => node !== leader);
  const transport = new WsClientTransport();
  await using client = new RaftClient({ transport, endpoints: cluster.nodes.map(({ address }) => address) });
  await using administrator = new RaftClient({ transport, endpoints: [leader.address], timeout: TIMEOUT_MS });
  const connections = await Promise.all(others.map(({ address }) => transport.connect(address)));
  const writer = new SequentialWriter(client);
  const found = new AbortController();
  try {
    // Connect both clients to the leader before measuring.
    await administrator.write(COMMAND);
    await writer.waitForWrites(WRITES_AROUND);
    writer.resetLongest();
    const startedAt = performance.now();
    const handedOver = way === 'SIGTERM' ? cluster.end(leader.id, 'SIGTERM') : administrator.transferLeadership();
    const served = Promise.any(connections.map((connection) => servedBy(connection, found.signal)));
    const servedAt = await served;
    found.abort();
    await handedOver;
    await writer.waitForWrites(WRITES_AROUND);
    const longest = await writer.end();
    if (way === 'SIGTERM') await cluster.restart(leader.id);
    return { way, served: servedAt - startedAt, pause: longest };
  } finally {
    found.abort();
    await writer.end();
    await Promise.all(connections.map((connection) => connection.close()));
  }
}
