import { isRefusedBlank } from '@lolraft/raft-client/internal';
import {
  groupId,
  type GroupOptions,
  type HostedGroup,
  type MemberOption,
  type MemberStatus,
  RaftError,
  type RaftHost,
} from '@lolraft/raft-core';
import { replicaId } from '@lolraft/raft-core/internal';
import { sameIds } from '../directory/group-records.js';
import {
  groupOf,
  groupOfEpoch,
  hostsOf,
  isRetired,
  replicaNumberOf,
  type ShardGroup,
  type ShardMap,
  shardsOf,
} from '../directory/shard-map.js';
import type { MoveStatus } from '../group/orders.js';
import { KeySet } from '../keys/key-set.js';
import { createReplica } from './initial-groups.js';

/** How many groups are changed at a time. One that waits for its leader must not hold up all others. */
const MAX_CONCURRENT = 16;

export interface LocalReplicasOptions {
  readonly host: Pick<
    RaftHost,
    'id' | 'storeId' | 'groups' | 'listGroups' | 'createGroup' | 'startGroup' | 'removeGroup'
  >;
  readonly groupOptions: (group: string) => GroupOptions;
  /** The move status that the replica on this host has applied. */
  readonly ownStanding: (group: string) => MoveStatus | undefined;
  /** The next three functions query the leader of a group. The first two are linearizable. */
  readonly standing: (map: ShardMap, group: string) => Promise<MoveStatus>;
  readonly members: (map: ShardMap, group: string) => Promise<readonly MemberStatus[]>;
  readonly recentMembers: (map: ShardMap, group: string) => Promise<readonly MemberStatus[]>;
  /** The cluster version of the directory, as its leader has it now. */
  readonly clusterVersion: () => Promise<number>;
  readonly onTrouble?: ((what: string, error: unknown) => void) | undefined;
}

/** Creates the replicas that the map places on a host, and deletes those that are obsolete. */
export class LocalReplicas {
  readonly #options: LocalReplicasOptions;
  /** Groups that the store is known to remember as removed. */
  readonly #excluded = new Set<string>();
  /** The next change of each group, oldest first. */
  readonly #waiting = new Map<string, () => Promise<void>>();
  readonly #running = new Map<string, Promise<void>>();
  #isClosed = false;

  constructor(options: LocalReplicasOptions) {
    this.#options = options;
  }

  /**
   * Begins the changes that the map asks for.
   * @param map It must be the map of this data directory: see `HostNote`.
   */
  follow(map: ShardMap): void {
    const { host } = this.#options;
    const present = new Map(host.listGroups().map((group) => [group.id as string, group]));
    const changes = new Map<string, () => Promise<void>>();
    for (const id of this.#formerInitialGroups(map))
      if (!present.has(id) && !this.#excluded.has(id)) changes.set(id, () => this.#exclude(id));
    for (const [id, group] of Object.entries(map.groups))
      if (!present.has(id) && hostsOf(group).includes(host.id)) changes.set(id, () => this.#create(id, group, map));
    for (const [id, replica] of present)
      if (this.#hasTombstone(replica, map)) changes.set(id, () => this.#deleteIfObsolete(replica, map));
      else if (isRefusedBlank(host.groups.get(replica.id))) changes.set(id, () => this.#restart(replica, map));
    for (const id of this.#waiting.keys()) if (!changes.has(id)) this.#waiting.delete(id);
    for (const [id, change] of changes) if (!this.#running.has(id)) this.#waiting.set(id, change);
    this.#beginNext();
  }

  #beginNext(): void {
    for (const [id, change] of this.#waiting) {
      if (this.#isClosed || this.#running.size >= MAX_CONCURRENT) return;
      this.#waiting.delete(id);
      const report = (error: unknown): void => {
        if (!this.#isClosed) this.#options.onTrouble?.(`group ${id} of this host`, error);
      };
      const ended = change()
        .catch(report)
        .finally(() => {
          this.#running.delete(id);
          this.#beginNext();
        });
      this.#running.set(id, ended);
    }
  }

  /** Stops starting changes, and waits for those in progress. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#running.values());
  }

  /** Whether the map marks a replica as removed. An unknown group may be newer than the map, or outside the service. */
  #hasTombstone({ id, replica = 0 }: Pick<HostedGroup, 'id' | 'replica'>, map: ShardMap): boolean {
    const { host } = this.#options;
    const group = groupOf(map, id);
    if (group === undefined) return isRetired(map, id);
    const last = replicaNumberOf(group, host.id);
    return replica < last || (replica === last && group.left.includes(host.id));
  }

  async #deleteIfObsolete(replica: HostedGroup, map: ShardMap): Promise<void> {
    if (await this.#isObsolete(replica, map)) await this.#options.host.removeGroup(replica.id);
  }

  /** A tombstone alone deletes nothing. A log must confirm it: the replica's own, or that of its successors. */
  async #isObsolete({ id, state, replica = 0 }: HostedGroup, map: ShardMap): Promise<boolean> {
    const { host, members, ownStanding } = this.#options;
    const group = host.groups.get(id);
    if (state === 'removing' || group?.failure?.code === 'REMOVED' || group?.log.lastIndex === 0) return true;
    if (groupOf(map, id) !== undefined)
      return (await members(map, id)).every((member) => member.id !== replicaId(host.id, replica));
    if (group === undefined) return false;
    if (group.failure === undefined && group.isAppBehind) return false;
    const own = ownStanding(id);
    return own !== undefined && (await this.#haveMoved(own, map));
  }

  /** Whether other groups serve all of a replica's keys. It may have been down while its group handed them over. */
  async #haveMoved({ held, last }: MoveStatus, map: ShardMap): Promise<boolean> {
    for (const part of held.flatMap((range) => shardsOf(map, range))) {
      const owner = await this.#options.standing(map, part.group);
      if (owner.last < last || !new KeySet(owner.held).covers(part)) return false;
    }
    return true;
  }

  /**
   * The first group and the directory, if this host was an initial member and they have left it. After a lost disk the
   * host has no note of that, and its first command (`initial: 'new'`) would bootstrap them again.
   */
  #formerInitialGroups(map: ShardMap): string[] {
    const { first, directory, groups } = map;
    if (directory === undefined || !groups[directory]?.founders.some(({ id }) => id === this.#options.host.id))
      return [];
    const hasLeft = (id: string): boolean => groups[id]?.left.includes(this.#options.host.id) ?? isRetired(map, id);
    return [first, directory].filter(hasLeft);
  }

  /** Creates and removes a replica, because a store remembers removed replicas, and never creates them again. */
  async #exclude(id: string): Promise<void> {
    const { host, groupOptions } = this.#options;
    await createReplica(host, id, groupOptions(id), undefined);
    await host.removeGroup(id);
    this.#excluded.add(id);
  }

  async #create(id: string, group: ShardGroup, map: ShardMap): Promise<void> {
    const { host, groupOptions } = this.#options;
    const replica = replicaNumberOf(group, host.id);
    const members = replica === 0 ? await this.#initialMembers(id, group, map) : undefined;
    // After a lost disk, the group would refuse the replica until the member is renewed.
    if (members === undefined && group.hosts.includes(host.id) && (await this.#admits(id, replica, map)) === false)
      return;
    // The version is read after the map, so a shard that a raise does not find in the map begins with the new one.
    const clusterVersion = members === undefined ? 0 : await this.#options.clusterVersion();
    await createReplica(host, id, { ...groupOptions(id), clusterVersion }, members, replica);
  }

  async #restart({ id, replica = 0 }: HostedGroup, map: ShardMap): Promise<void> {
    const { host, groupOptions } = this.#options;
    if (groupOf(map, id) !== undefined && (await this.#admits(id, replica, map)) === true)
      await host.startGroup(id, groupOptions(id));
  }

  /** Whether the group has a member for this replica that is not bound to another store. Undefined without a leader. */
  async #admits(id: string, replica: number, map: ShardMap): Promise<boolean | undefined> {
    const { host, recentMembers } = this.#options;
    try {
      const member = (await recentMembers(map, groupId(id))).find((each) => each.id === replicaId(host.id, replica));
      return member === undefined ? undefined : (member.store ?? host.storeId) === host.storeId;
    } catch (error) {
      if (error instanceof RaftError) return undefined;
      throw error;
    }
  }

  /**
   * The initial members of a group that this host is to bootstrap. Undefined if it only joins the group.
   *
   * A host bootstraps a group only during the move that creates it. A bootstrap record names the stores that may do so.
   * Without a record, an empty directory cannot be told from a new one, so the group must not have had a leader. The
   * source begins the move only after the leader of the target has responded.
   */
  async #initialMembers(id: string, group: ShardGroup, map: ShardMap): Promise<readonly MemberOption[] | undefined> {
    const { host, standing } = this.#options;
    const { founders, hosts } = group;
    const ids = founders.map((member) => member.id);
    const move = map.moves.find((each) => groupOfEpoch(each.id) === id);
    if (move === undefined || !ids.includes(host.id) || !sameIds(ids, hosts)) return undefined;
    if (founders.some(({ initialStore }) => initialStore !== undefined)) return founders;
    return (await standing(map, move.source)).last < move.id ? founders : undefined;
  }
}
