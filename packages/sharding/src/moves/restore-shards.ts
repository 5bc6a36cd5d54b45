import { UnavailableError } from '@lolraft/raft-core';
import type { DirectoryClient } from '../client/directory-client.js';
import type { GroupClients } from '../client/group-clients.js';
import { GroupOrders } from '../client/group-orders.js';
import type { ShardMap } from '../directory/shard-map.js';
import type { Key } from '../keys/key-range.js';
import type { Conditions } from '../planner/conditions.js';
import { placeNewWith } from '../planner/plan.js';
import type { ServiceView } from '../survey/service-view.js';

/** A map that a recovery has rebuilt lacks `isRestoring`, so the report of the first group counts too. */
export function isRestoring(view: ServiceView): boolean {
  const { map } = view;
  return map.isRestoring === true || view.leader(map.first)?.standing?.staged !== undefined;
}

/** Begins the moves of a restore, one at a time: see `backup/staged-backup.ts`. */
export class RestoreMoves {
  readonly #directory: DirectoryClient;
  readonly #groups: GroupClients;
  /** The sizes of the shards that this coordinator has placed, by first key. Their hosts measure them only later. */
  readonly #sizes = new Map<Key, number>();

  constructor(directory: DirectoryClient, groups: GroupClients) {
    this.#directory = directory;
    this.#groups = groups;
  }

  /** Moves the next shard, or ends the restore. @returns Whether the map has changed. @throws {RaftError} */
  async advance(map: ShardMap, conditions: Conditions): Promise<boolean> {
    if (map.moves.some(({ source }) => source === map.first)) return false;
    const hasKeys = map.shards.some(({ group }) => group === map.first);
    const next = hasKeys ? (await new GroupOrders(this.#groups, map).standing(map.first)).staged : undefined;
    if (next === undefined) {
      this.#sizes.clear();
      return map.isRestoring === true && (await this.#directory.change({ type: 'restored' })).epoch > map.epoch;
    }
    const { range, size } = next;
    const weights = this.#weights(map, conditions);
    // A shard may exceed the rest of a quota, which then refuses later writes. Only a full host takes none.
    const to = [size, 0].map((bytes) => placeNewWith(map, conditions, bytes, weights)).find(({ length }) => length > 0);
    if (to === undefined)
      throw new UnavailableError('too few hosts are up and have capacity for a shard of the backup', 'not_applied');
    this.#sizes.set(range.from, size);
    return (await this.#directory.change({ type: 'restore', range, to })).epoch > map.epoch;
  }

  /** Bytes by group. The first group and the directory take next to no memory. */
  #weights({ groups, shards, first }: ShardMap, { bytes }: Conditions): Map<string, number> {
    const weights = new Map(Object.keys(groups).map((id) => [id, 0]));
    for (const { from, group } of shards)
      if (group !== first) weights.set(group, Math.max(1, this.#sizes.get(from) ?? bytes.get(group) ?? 0));
    return weights;
  }
}
