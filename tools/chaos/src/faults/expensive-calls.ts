import { type Command, deleteKeys, getRange, putKey, type Query } from '@lolraft/kvs-client';
import { encodeCommand, encodeQuery } from '@lolraft/kvs-client/internal';
import { type ClientConnection, groupId, RaftError } from '@lolraft/raft-core';
import type { ChaosCluster } from '../cluster/chaos-cluster.js';
import { keyIn, type ShardLocation, rangeIn } from '../cluster/shard-location.js';

const CONCURRENCY = 32;
const TIMEOUT = 3_000;

/** The most expensive calls for one shard. */
interface Calls {
  readonly writes: readonly Uint8Array[];
  readonly page: Uint8Array;
  readonly historical: Uint8Array;
}

function callsOf(shard: ShardLocation): Calls {
  // These keys exist only to be read and deleted. The workload uses other names.
  const prefix = keyIn(shard, 'dear/');
  const fill: Command = {
    type: 'txn',
    compare: [],
    success: Array.from({ length: 128 }, (_, i) => putKey(`${prefix}${String(i)}`, 'x'.repeat(4_096))),
    failure: [],
  };
  // Historical reads cost the most. A sharded store keeps no history and rejects them.
  const historical = (revision: number): Query => ({
    type: 'txn',
    compare: [],
    success: Array.from({ length: 128 }, () => ({ ...getRange(rangeIn(shard), 1), revision })),
    failure: [],
  });
  const isUnsharded = shard.from === '' && shard.to === undefined;
  return {
    writes: [fill, putKey(`${prefix}large`, new Uint8Array(1_500_000)), deleteKeys({ prefix })].map(encodeCommand),
    page: encodeQuery(getRange(rangeIn(shard))),
    historical: encodeQuery(historical(isUnsharded ? 2 : 0)),
  };
}

/** A client that keeps many of the most expensive legal calls in flight at one node. */
export class ExpensiveCalls {
  readonly #cluster: ChaosCluster;
  readonly #target: string;
  readonly #shard: ShardLocation;
  readonly #calls: Calls;
  #isOver = false;
  #working: Promise<unknown> = Promise.resolve();

  /** @param shard A shard that the node hosts. */
  constructor(cluster: ChaosCluster, target: string, shard: ShardLocation) {
    this.#cluster = cluster;
    this.#target = target;
    this.#shard = shard;
    this.#calls = callsOf(shard);
  }

  begin(): void {
    this.#working = this.#work();
  }

  /** Resolves when every call is settled. */
  async end(): Promise<void> {
    this.#isOver = true;
    await this.#working;
  }

  async #work(): Promise<void> {
    const address = this.#cluster.addressOf(this.#target);
    const connection = await unlessRefused(
      this.#cluster.transport.connect(address, { signal: AbortSignal.timeout(TIMEOUT) }),
    );
    if (connection === undefined) return;
    await Promise.all(Array.from({ length: CONCURRENCY }, (_, worker) => this.#sendLoop(connection, worker)));
    await connection.close();
  }

  async #sendLoop(connection: ClientConnection, worker: number): Promise<void> {
    const { writes, page, historical } = this.#calls;
    const group = groupId(this.#shard.group);
    for (let turn = worker; !this.#isOver; turn++) {
      const write = writes[turn % 16];
      const payload = write ?? (turn % 2 === 0 ? page : historical);
      const request =
        write === undefined
          ? ({ type: 'query', group, level: { type: 'linearizable' }, payload } as const)
          : ({ type: 'write', group, session: 0, sequence: 0, window: 0, payload } as const);
      const response = await unlessRefused(connection.call(request, { timeout: TIMEOUT }));
      // The node is down or not the leader. Stop until the next fault.
      if (response === undefined) return;
    }
  }
}

/**
 * Ignores the errors expected from a follower, a stopping node or a shard that has moved. Other errors are bugs in
 * this tool.
 */
async function unlessRefused<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof RaftError && error.code !== 'INVALID_ARGUMENT' && error.code !== 'PROTOCOL') return undefined;
    throw error;
  }
}
