import {
  type Clock,
  type Configuration,
  groupId,
  type GroupOptions,
  type MaybePromise,
  type MemberOption,
  RaftError,
  type RaftGroup,
  type RaftHost,
  waitFor,
} from '@lolraft/raft-core';
import type { DirectoryClient } from '../client/directory-client.js';
import { sameIds } from '../directory/change-map.js';
import type { HostsChange } from '../directory/changes.js';
import { STORES_SINCE } from '../directory/directory-app.js';
import { groupOfEpoch, hostsOf, isRetired, type ShardGroup, type ShardMap } from '../directory/shard-map.js';
import type { Standing } from '../group/orders.js';
import type { Key } from '../keys/key-range.js';
import { CONDUCTOR_TIMES, type ConductorTimes } from '../moves/conductor.js';
import { createReplica } from './initial-groups.js';

export interface StewardOptions {
  readonly host: Pick<RaftHost, 'id' | 'address' | 'storeId' | 'groups' | 'listGroups' | 'createGroup' | 'removeGroup'>;
  readonly directory: DirectoryClient;
  readonly groupOptions: (group: string) => GroupOptions;
  /** Asks a group how far it is in its moves. */
  readonly standing: (map: ShardMap, group: string) => Promise<Standing>;
  /** What the map begins with. */
  readonly founding: {
    readonly group: string;
    readonly directory: string;
    readonly replicas: number;
    /** Keys at which shards are to begin. */
    readonly cuts?: () => MaybePromise<readonly Key[]>;
  };
  readonly zone?: string;
  readonly clock: Clock;
  readonly times: Partial<ConductorTimes>;
  readonly onTrouble?: (what: string, error: unknown) => void;
}

/** Sees to it that a host runs what the map places on it, and nothing else; and that the map knows the host. */
export class Steward {
  readonly #options: StewardOptions;
  readonly #end = new AbortController();
  /** Groups that the store is known to remember as removed. */
  readonly #excluded = new Set<string>();
  /**
   * Whether this host has seen the service without a map. The version of an older service is raised by its
   * administrator, because that ends the way back to the older build.
   */
  #isNewService = false;
  #running: Promise<void> | undefined;

  constructor(options: StewardOptions) {
    this.#options = options;
  }

  start(): void {
    this.#running ??= this.#run();
  }

  async #run(): Promise<void> {
    const { clock, directory, times, onTrouble } = this.#options;
    while (!this.#isOver()) {
      try {
        await this.#look(await directory.read());
      } catch (error) {
        if (!this.#isOver()) onTrouble?.('the groups of this host', error);
      }
      await waitFor(clock, times.interval ?? CONDUCTOR_TIMES.interval, this.#end.signal);
    }
  }

  async #look(map: ShardMap): Promise<void> {
    if (map.epoch === 0) {
      this.#isNewService = true;
      await this.#raiseVersion();
      await this.#createMap();
      return;
    }
    await this.#register(map);
    await this.#tend(map);
    if (this.#isNewService) await this.#raiseVersion();
  }

  get #ownDirectory(): RaftGroup | undefined {
    const { host, founding } = this.#options;
    return host.groups.get(groupId(founding.directory));
  }

  /** The configuration of the directory, if this host leads it. */
  get #ledDirectory(): Configuration | undefined {
    const state = this.#ownDirectory?.consensusState;
    return state?.role === 'leader' ? state.configuration : undefined;
  }

  /** Lets the map have stores, once every member of the directory is connected and its build knows them. */
  async #raiseVersion(): Promise<void> {
    if ((this.#ledDirectory?.clusterVersion ?? Infinity) >= STORES_SINCE) return;
    try {
      await this.#ownDirectory?.raiseClusterVersion(STORES_SINCE);
    } catch (error) {
      if (!(error instanceof RaftError) || !['CLUSTER_VERSION', 'CHANGE_IN_PROGRESS'].includes(error.code)) throw error;
    }
  }

  /** The leader of the directory creates the map, from its members and the stores that they are bound to. */
  async #createMap(): Promise<void> {
    const { directory, founding } = this.#options;
    const configuration = this.#ledDirectory;
    if (configuration === undefined) return;
    const { voters, clusterVersion } = configuration;
    const hosts = voters.map(({ id, address }) => ({ id, address }));
    const change: HostsChange = { type: 'found', ...founding, hosts, cuts: await founding.cuts?.() };
    const stores = Object.fromEntries(voters.flatMap(({ id, store }) => (store === undefined ? [] : [[id, store]])));
    await directory.change(clusterVersion >= STORES_SINCE ? { type: 'withStores', change, stores } : change);
  }

  async #register(map: ShardMap): Promise<void> {
    const { host, directory, zone } = this.#options;
    const known = map.hosts[host.id];
    const change: HostsChange = { type: 'host', id: host.id, address: host.address, zone };
    if (known?.store !== host.storeId && this.#takesStores(map))
      await directory.change({ type: 'withStores', change, stores: { [host.id]: host.storeId } });
    else if (known?.address !== host.address || known.zone !== zone) await directory.change(change);
  }

  /** A host without a replica of the directory sees its version by the stores of other hosts. */
  #takesStores({ hosts }: ShardMap): boolean {
    const version = this.#ownDirectory?.consensusState.configuration.clusterVersion ?? 0;
    return version >= STORES_SINCE || Object.values(hosts).some(({ store }) => store !== undefined);
  }

  /** One by one: what fails for one group does not keep the others waiting for long. */
  async #tend(map: ShardMap): Promise<void> {
    const { host, onTrouble } = this.#options;
    const present = new Set<string>(host.listGroups().map(({ id }) => id));
    const changes: [string, () => Promise<unknown>][] = [];
    for (const id of this.#formerInitialGroups(map))
      if (!present.has(id) && !this.#excluded.has(id)) changes.push([id, () => this.#exclude(id)]);
    for (const [id, group] of Object.entries(map.groups))
      if (!present.has(id) && hostsOf(group).includes(host.id))
        changes.push([id, async () => this.#create(id, await this.#initialMembers(id, group, map))]);
    for (const id of present) if (this.#isGone(id, map)) changes.push([id, () => host.removeGroup(id)]);
    for (const [id, change] of changes) {
      if (this.#isOver()) return;
      try {
        await change();
      } catch (error) {
        if (!this.#isOver()) onTrouble?.(`group ${id} of this host`, error);
      }
    }
  }

  /** Only if the map says so: a group that it does not know may be newer than the map, or none of its groups. */
  #isGone(id: string, map: ShardMap): boolean {
    const group = Object.hasOwn(map.groups, id) ? map.groups[id] : undefined;
    return group === undefined ? isRetired(map, id) : group.left.includes(this.#options.host.id);
  }

  /**
   * The first group and the directory, if this host was an initial member and they have left it. After a lost disk the
   * host has no note of that, and its first command (`initial: 'new'`) would bootstrap them again.
   */
  #formerInitialGroups(map: ShardMap): string[] {
    const { first, directory, groups } = map;
    if (directory === undefined || !groups[directory]?.founders.some(({ id }) => id === this.#options.host.id))
      return [];
    return [first, directory].filter((id) => this.#isGone(id, map));
  }

  /** A store remembers the groups that were removed from it, and never creates them again. */
  async #exclude(id: string): Promise<void> {
    await this.#create(id, undefined);
    await this.#options.host.removeGroup(id);
    this.#excluded.add(id);
  }

  /** @param members undefined for a blank replica. */
  #create(id: string, members: readonly MemberOption[] | undefined): Promise<void> {
    const { host, groupOptions } = this.#options;
    return createReplica(host, id, groupOptions(id), members);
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

  #isOver(): boolean {
    return this.#end.signal.aborted;
  }

  /** Ends before the next step, and waits for the present one. */
  async close(): Promise<void> {
    this.#end.abort();
    await this.#running;
  }
}
