import { CLUSTER_VERSION, RaftError } from '@lolraft/raft-core';
import type { ShardMap } from '../directory/shard-map.js';
import {
  type CopiedPiece,
  decodeShardResponse,
  encodeOrder,
  encodeShardQuery,
  type Order,
  type ShardQuery,
  type MoveStatus,
} from '../group/orders.js';
import type { GroupClients } from './group-clients.js';

/** A piece of a copy with its content. */
export interface FetchedPiece {
  readonly piece: CopiedPiece;
  readonly bytes: Uint8Array;
}

/** Sends the orders and queries of shard moves to groups. */
export class GroupOrders {
  readonly #groups: Pick<GroupClients, 'call'>;
  readonly #map: ShardMap;

  /** @param map says where the groups are. */
  constructor(groups: Pick<GroupClients, 'call'>, map: ShardMap) {
    this.#groups = groups;
    this.#map = map;
  }

  /** Resolves once the group has applied the order. @throws {RaftError} A retry is safe: see `Order`. */
  async give(group: string, order: Order, bytes?: Uint8Array): Promise<MoveStatus> {
    const payload = encodeOrder(order, bytes);
    const { value } = await this.#groups.call(group, this.#map, async (client) => {
      const write = () => client.write(payload, { idempotent: true });
      try {
        return await write();
      } catch (error) {
        if (!(error instanceof RaftError) || error.code !== 'CLUSTER_VERSION') throw error;
        // A leader of the previous release stays below the cluster version floor until it is asked to raise it, and
        // the keys may be unserved by now.
        await client.raiseClusterVersion(CLUSTER_VERSION);
        return write();
      }
    });
    return decodeShardResponse<MoveStatus>(value).value;
  }

  async standing(group: string): Promise<MoveStatus> {
    return decodeShardResponse<MoveStatus>(await this.#query(group, { type: 'standing' })).value;
  }

  /** Fetches a piece of a move's copy. Undefined if the group is in another round. */
  async copy(
    group: string,
    request: Omit<Extract<ShardQuery, { type: 'copy' }>, 'type'>,
  ): Promise<FetchedPiece | undefined> {
    const { value, bytes } = decodeShardResponse<CopiedPiece | null>(
      await this.#query(group, { type: 'copy', ...request }),
    );
    return value === null ? undefined : { piece: value, bytes };
  }

  async #query(group: string, request: ShardQuery): Promise<Uint8Array> {
    const query = encodeShardQuery(request);
    return (await this.#groups.call(group, this.#map, (client) => client.read(query))).value;
  }
}
