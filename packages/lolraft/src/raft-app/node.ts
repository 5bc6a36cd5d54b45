import { RaftAppClient } from '@lolraft/raft-client';
import { DEFAULT_GROUP, type HostedGroup, InvalidArgumentError, type RaftNode } from '@lolraft/raft-core';
import type { Groups } from '../groups/groups.js';
import { openGroups, openStagedGroups } from '../groups/open-groups.js';
import type { CreateGroupOptions, GroupChangeOptions } from '../groups/options.js';
import { AppFolders } from '../node/app-folders.js';
import type { CheckedOptions, NodeOptions } from '../node/options.js';
import type { NodeHealth } from '../node/start-host.js';
import { type RunningNode, startNode } from '../node/start-node.js';
import { type GroupContext, type Instance, openInstance, type RaftAppFactory } from './factory.js';
import { type GroupLead, groupLeads } from './group-leads.js';

export interface RaftAppStartOptions<C = Uint8Array, R = Uint8Array, Q = C, A = R> extends NodeOptions {
  /** Makes a `RaftApp`, such as `() => typedApp(new Counter(), codec)`. */
  readonly app: RaftAppFactory<C, R, Q, A, GroupContext>;
  /**
   * For a `RaftApp`: runs further groups beside `main`, each with a log and an instance of `app`. All stored groups
   * start again. Those in this list are created once all nodes run; it may be empty. Default: only `main` runs.
   */
  readonly groups?: readonly string[] | undefined;
}

/** A running node of a `RaftApp`, and a client of its cluster. You can call any node. */
export class RaftAppNode<C = Uint8Array, R = Uint8Array, Q = C, A = R> extends RaftAppClient<C, R, Q, A> {
  /** The underlying Raft node, for its status, events and members. */
  readonly raft: RaftNode<C, R, Q, A>;
  /**
   * Calls `work` whenever this node becomes the leader of a group, and again after a pause if it throws. With the
   * option `groups`, it runs once for each group that this node leads.
   */
  readonly lead: (work: (lead: GroupLead) => unknown) => void;
  readonly #node: RunningNode<C, R, Q, A>;
  readonly #groups: Groups | undefined;

  /** @internal Use `start`. */
  constructor(node: RunningNode<C, R, Q, A>, groups: Groups | undefined, lead: RaftAppNode['lead']) {
    super(node.client, node.codec);
    this.raft = node.raft;
    this.lead = lead;
    this.#node = node;
    this.#groups = groups;
  }

  get id(): string {
    return this.raft.id;
  }

  /** The URL of health and metrics, such as `http://127.0.0.1:9464`; undefined without the option `http`. */
  get httpUrl(): string | undefined {
    return this.#node.httpUrl;
  }

  /** The current results of `/livez` and `/readyz`. */
  health(): NodeHealth {
    return this.#node.health();
  }

  /** The metrics of this node, in the text format of Prometheus. */
  metrics(): string {
    return this.#node.metrics();
  }

  /** The groups that this node stores, with `main`. */
  listGroups(): HostedGroup[] {
    return this.raft.host.listGroups();
  }

  /**
   * Creates a group, unless a node of the cluster has it or has removed it. A new group needs a response from every
   * node. Its other members then create their replicas by themselves, and the call resolves once it has a leader.
   * Without `restore`, it is safe to call on each node, at each start.
   * @returns Whether this node has a replica now.
   * @throws {UnavailableError} that names the node which it has waited for.
   * @throws {RaftError} or the error of the function `app`.
   */
  async createGroup(id: string, options?: CreateGroupOptions): Promise<boolean> {
    return await this.#requireGroups().create(id, options);
  }

  /**
   * Gives this node a replica of a group that runs on others, also if it has had one before. Resolves once it votes.
   * It is safe to repeat. Default timeout: 10 minutes.
   * @throws {RaftError} or the error of the function `app`. After a timeout, the replica may still catch up and vote.
   */
  async joinGroup(id: string, options?: GroupChangeOptions): Promise<void> {
    await this.#requireGroups().join(id, options);
  }

  /**
   * Takes this node out of a group, and then deletes its replica. The group continues on its other members. It is safe
   * to repeat. Default timeout: 10 minutes.
   * @throws {RaftError} The replica is kept then.
   */
  async leaveGroup(id: string, options?: GroupChangeOptions): Promise<void> {
    await this.#requireGroups().leave(id, options);
  }

  /**
   * Ends a group, and deletes its data on all nodes. Call it on any node. It resolves once a majority of the nodes has
   * recorded that; a node that is down, or runs an older release, follows when it is back, or upgraded. The name stays
   * used. It is safe to repeat, and needs the role `admin`.
   * @throws {GroupNotFoundError} if the group has never existed.
   * @throws {UnavailableError} without a majority. With the outcome `unknown`, the deletion may still spread.
   */
  async deleteGroup(id: string, options?: GroupChangeOptions): Promise<void> {
    await this.#requireGroups().delete(id, options);
  }

  /**
   * Deletes only this node's replica, and changes no membership. `deleteGroup` ends a group on all nodes. The name
   * cannot be used again in this cluster.
   * @throws {GroupNotFoundError} if no node that responds knows the group.
   */
  async removeGroup(id: string): Promise<void> {
    await this.#requireGroups().remove(id);
  }

  /** Hands leadership to another node if this one leads, and stops this node. */
  override close(): Promise<void> {
    return this.#node.close();
  }

  #requireGroups(): Groups {
    if (this.#groups !== undefined) return this.#groups;
    throw new InvalidArgumentError('this node runs only main: pass the option groups to start, such as groups: []');
  }
}

/** `start` for the factory of a `RaftApp`. */
export async function startRaftApp<C, R, Q, A>(
  options: CheckedOptions & Pick<RaftAppStartOptions<C, R, Q, A>, 'app' | 'groups'>,
): Promise<RaftAppNode<C, R, Q, A>> {
  const folders = new AppFolders(options);
  const openApp = (folder: string): Promise<Instance<C, R, Q, A>> => openInstance(options.app, DEFAULT_GROUP, folder);
  const openGroupApp = (id: string, folder: string): Promise<Instance<C, R, Q, A>> =>
    openInstance(options.app, id, folder);
  let groups: Groups | undefined;
  let lead!: RaftAppNode['lead'];
  let serving: Instance<C, R, Q, A> | undefined;
  const node = await startNode(async () => (serving = await openApp(folders.state)).app, options, {
    openApp,
    checkBackup: (backup) => folders.tryBackup(backup, openApp),
    ...(options.groups !== undefined && {
      stagedGroups: openStagedGroups(folders, openGroupApp),
      otherGroups: { client: () => groups?.client, names: async () => (await groups?.describeAll()) ?? new Map() },
      notes: [
        {
          name: 'groupRestore',
          problem: () => groups?.restore.problem(),
          get severity() {
            return groups?.restore.severity;
          },
        },
      ],
    }),
    services(host) {
      lead = groupLeads(host, options);
      if (options.groups === undefined) return [];
      groups = openGroups(host, options, folders, openGroupApp);
      return [groups.service];
    },
    async attach() {
      await groups?.startStored();
      return () => groups?.abort();
    },
    async close() {
      await groups?.close();
      await serving?.close();
      await folders.removeTemporary();
    },
  });
  groups?.begin(node.client, node.network.members);
  return new RaftAppNode(node, groups, lead);
}
