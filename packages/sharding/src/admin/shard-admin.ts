import { RaftError } from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { DIRECTORY_CLIENT_OPTIONS, type DirectoryClientOptions } from '../client/directory-client.js';
import { checkPolicy, type ShardPolicy } from '../directory/policy.js';
import { isRemovedHost, type ShardMap } from '../directory/shard-map.js';
import type { Key, KeyRange } from '../keys/key-range.js';
import type { GroupWeights } from '../planner/placement.js';
import type { PlannedChange, PlannedLeader } from '../planner/plan.js';
import { recover, type RecoveryOptions, type RecoveryResult } from '../recovery/recover.js';
import { withRelay } from '../relay/relay-transport.js';
import { healthOf, type ServiceHealth } from '../survey/health.js';
import { surveyHost } from '../survey/survey.js';
import { type AdminCallOptions, AdminClient, ADMIN_TIMEOUT } from './admin-client.js';
import { LeaderBalance } from './leader-balance.js';
import { checkNoLearner } from './learners.js';
import { RangeMoves } from './range-moves.js';
import { renewHost } from './renew-host.js';
import { ReplicaPlans } from './replica-plans.js';

const ADMIN_CALL_OPTIONS = { timeout: true, signal: true };
const SPLIT_OPTIONS = { ...ADMIN_CALL_OPTIONS, hosts: true };
const RECOVERY_OPTIONS = {
  hosts: true,
  group: true,
  allowEmpty: true,
  dropArchived: true,
  onWarning: true,
  timeout: true,
};

/**
 * `ShardAdmin` changes the shards of a running service. The hosts do the work. Each call waits for completion, and can
 * be repeated if the wait was interrupted. A sharded service has these values of `appCode`.
 *
 * - `SHARD_CHANGE_REFUSED`: The change does not fit the shard map. The message says why.
 * - `SHARD_NOT_LOADED`: A host cannot load a shard of the backup that it restores. It retries: read its log.
 * - `SHARD_BUSY`: The group takes part in another move or change of members. Retry after it.
 * - `SHARD_MAP_CHANGED`: The change expected another epoch. Read the map again.
 * - `SHARD_MOVE_CANCELLED`: The move was cancelled while the call waited for it.
 * - `SHARDS_DIFFER`: The two groups of a move have different migrations, tables or logs. Finish the deploy.
 * - `SHARD_MOVE_NOT_FOUND`: No such move is under way.
 * - `SHARD_PLAN_UNFINISHED`: Some planned changes could not be made. Plan again.
 * - `SHARD_NOT_HERE`: The key has moved to another group. No effect; clients retry by themselves.
 * - `BAD_KEY`: The app has returned no valid keys for a command.
 * - `RECOVERY_REFUSED`: A recovery is not possible or not safe as requested, with or without shards. The message says
 *   why.
 */
export class ShardAdmin implements AsyncDisposable {
  readonly #options: DirectoryClientOptions;
  readonly #client: AdminClient;
  readonly #moves: RangeMoves;
  readonly #replicas: ReplicaPlans;
  readonly #leaders: LeaderBalance;

  /** @throws {InvalidArgumentError} */
  constructor(options: DirectoryClientOptions) {
    warnOfUnknownOptions('ShardAdmin', options, DIRECTORY_CLIENT_OPTIONS);
    this.#options = withRelay(options);
    this.#client = new AdminClient(this.#options);
    this.#moves = new RangeMoves(this.#client);
    this.#replicas = new ReplicaPlans(this.#client);
    this.#leaders = new LeaderBalance(this.#client);
  }

  /** The map of shards as of now. */
  map(): Promise<ShardMap> {
    return this.#client.map();
  }

  /** Waits until the map exists, and returns it. The initial hosts create it after their bootstrap. */
  founded(options: AdminCallOptions = {}): Promise<ShardMap> {
    warnOfUnknownOptions('ShardAdmin.founded', options, ADMIN_CALL_OPTIONS);
    return this.#client.bootstrapped(options);
  }

  /** The current health, as the hosts report it. Needs only one responding host, and no majority of any group. */
  async health(): Promise<ServiceHealth> {
    return healthOf(await this.#client.view());
  }

  /** @internal As `health`. Undefined if the service has no shards, or not yet. */
  async healthIfSharded(): Promise<ServiceHealth | undefined> {
    const view = await this.#client.viewIfSharded();
    return view && healthOf(view);
  }

  /** @internal Why the service has no directory, and what to do. Undefined if its hosts know no reason. */
  conversionProblem(): Promise<string | undefined> {
    return this.#client.conversionProblem();
  }

  /**
   * Changes the automation policy and the number of replicas per group. Omitted settings stay unchanged.
   */
  async configure(
    { replicas, ...policy }: Partial<ShardPolicy> & { readonly replicas?: number | undefined },
    options: AdminCallOptions = {},
  ): Promise<ShardMap> {
    warnOfUnknownOptions('ShardAdmin.configure', options, ADMIN_CALL_OPTIONS);
    checkPolicy(policy);
    await this.#client.change(options, () => ({ type: 'configure', policy, replicas }));
    return this.#client.map();
  }

  /**
   * Gives a host that has lost its data directory all its replicas again. Start the host with an empty directory,
   * before or during the call. An automatic service does the same by itself.
   * @returns False if the host had all its replicas already.
   * @throws {RaftError} that names the groups which it could not repair.
   */
  async renew(host: string, options: AdminCallOptions = {}): Promise<boolean> {
    warnOfUnknownOptions('ShardAdmin.renew', options, ADMIN_CALL_OPTIONS);
    const { timeout = ADMIN_TIMEOUT, signal } = options;
    const clients = { groups: this.#client.groups, directory: this.#client.directory };
    return renewHost(host, {
      ...clients,
      clock: this.#client.clock,
      view: () => this.#client.currentView(),
      timeout,
      signal,
    });
  }

  /**
   * Unsafe: revives each group, including the directory, whose majority was on permanently lost hosts. Acknowledged
   * writes may be lost. See docs/runbooks/losing-a-majority.md. It can be called again after any failure.
   * @throws {AppError} with `appCode` `REFUSED` if the hosts do not look lost, or their archive has newer writes.
   * Nothing was changed then.
   */
  recover(options: RecoveryOptions): Promise<RecoveryResult> {
    warnOfUnknownOptions('ShardAdmin.recover', options, RECOVERY_OPTIONS);
    return recover(this.#options, options);
  }

  /**
   * Moves the keys from `at` to the end of their shard to a new group. By default it is placed on the hosts with the
   * fewest replicas, among those that are up and have capacity.
   */
  split(at: Key, options: AdminCallOptions & { readonly hosts?: readonly string[] } = {}): Promise<ShardMap> {
    warnOfUnknownOptions('ShardAdmin.split', options, SPLIT_OPTIONS);
    return this.#moves.split(at, options);
  }

  /** Merges the shard that begins at `at` into the previous one. A group without keys is removed after a while. */
  merge(at: Key, options: AdminCallOptions = {}): Promise<ShardMap> {
    warnOfUnknownOptions('ShardAdmin.merge', options, ADMIN_CALL_OPTIONS);
    return this.#moves.merge(at, options);
  }

  /**
   * Moves a range within one shard to another group, or to a new group on the listed hosts. If the range is moving
   * elsewhere, it waits for that move first.
   * @throws {AppError} with the reason in `appCode`.
   */
  move(range: KeyRange, to: string | readonly string[], options: AdminCallOptions = {}): Promise<ShardMap> {
    warnOfUnknownOptions('ShardAdmin.move', options, ADMIN_CALL_OPTIONS);
    return this.#moves.move(range, to, options);
  }

  /**
   * Cancels a move that is still copying keys.
   * @throws {AppError} with `appCode` `REFUSED` if the move has already switched. It then continues.
   */
  cancel(move: number, options: AdminCallOptions = {}): Promise<ShardMap> {
    warnOfUnknownOptions('ShardAdmin.cancel', options, ADMIN_CALL_OPTIONS);
    return this.#moves.cancel(move, options);
  }

  /** Drains a host: the next plan moves its replicas away, and it gets no new ones. Pass false to undo that. */
  async drain(host: string, isLeaving = true): Promise<void> {
    await this.#client.directory.change({ type: 'drain', id: host, isLeaving });
  }

  /** Forgets a host that has no groups any more, not even as a learner. */
  async forget(host: string): Promise<void> {
    await this.#checkNoLearner(host);
    await this.#client.directory.change({ type: 'forget', id: host });
  }

  /**
   * @internal As `forget`, but also revokes the host's certificates, and refuses its name until `admit`.
   * @returns False if the host was only forgotten, because a leader of 0.4.0 has the directory below version 7.
   */
  async remove(host: string): Promise<boolean> {
    await this.#checkNoLearner(host);
    try {
      await this.#client.directory.change({ type: 'removeHost', id: host, time: Date.now() });
      return true;
    } catch (error) {
      if (!(error instanceof RaftError) || error.code !== 'CLUSTER_VERSION') throw error;
    }
    await this.#client.directory.change({ type: 'forget', id: host });
    return false;
  }

  /** @internal Lets a host with a removed name join, if it has another data directory. */
  async admit(host: string): Promise<void> {
    if (isRemovedHost(await this.map(), host)) await this.#client.directory.change({ type: 'admitHost', id: host });
  }

  /**
   * @internal Enters a host in the map, if it runs at this address and waits to be entered. So a mistyped id or
   * address changes nothing.
   */
  async register(id: string, address: string): Promise<void> {
    const map = await this.map();
    if (Object.hasOwn(map.hosts, id)) return;
    const report = await surveyHost(id, { ...map, hosts: { ...map.hosts, [id]: { address } } }, this.#client.groups);
    if ('failure' in report || report.joining === undefined || report.mapId !== map.id) return;
    await this.#client.directory.change({ type: 'host', id, address, zone: report.joining.zone });
  }

  async #checkNoLearner(host: string): Promise<void> {
    const view = await this.#client.viewIfSharded();
    if (view !== undefined) await checkNoLearner(view, host, this.#client.groups);
  }

  /** Plans the changes that put the replicas on the right hosts. See `plan`. It uses no host that is down or full. */
  plan(weights?: GroupWeights): Promise<PlannedChange[]> {
    return this.#replicas.plan(weights);
  }

  /** Describes what would still be wrong after the plan. Empty if the plan reaches its goal. */
  obstacles(): Promise<string[]> {
    return this.#replicas.obstacles();
  }

  /**
   * @internal `plan` and `obstacles` as of one moment. Only then do they tell whether the goal is reached: a group that
   * gets its leader between two calls is in neither result.
   */
  review(): Promise<{ changes: PlannedChange[]; obstacles: string[]; isPlacing: boolean }> {
    return this.#replicas.review();
  }

  /**
   * Makes planned changes one by one, and skips groups that no longer exist.
   * @throws {UnfinishedPlanError} at the first change that a concurrent change has invalidated. The rest of the plan
   * is then stale too, so plan again.
   */
  apply(changes: readonly PlannedChange[], options: AdminCallOptions = {}): Promise<void> {
    warnOfUnknownOptions('ShardAdmin.apply', options, ADMIN_CALL_OPTIONS);
    return this.#replicas.apply(changes, options);
  }

  /** @internal Waits until no group is on its way to other hosts. */
  placed(options: AdminCallOptions = {}): Promise<void> {
    return this.#replicas.placed(options);
  }

  /** Plans leadership transfers, so that all hosts lead about the same number of groups. */
  planLeaders(): Promise<PlannedLeader[]> {
    return this.#leaders.plan();
  }

  /**
   * Makes planned transfers one by one. Skips groups whose leader has changed, or that have left the target host.
   * @throws {UnfinishedPlanError} at the end, if some transfers failed.
   */
  applyLeaders(changes: readonly PlannedLeader[]): Promise<void> {
    return this.#leaders.apply(changes);
  }

  close(): Promise<void> {
    return this.#client.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
