import type { DirectoryClientOptions } from '../client/directory-client.js';
import { checkPolicy, type ShardPolicy } from '../directory/policy.js';
import type { ShardMap } from '../directory/shard-map.js';
import type { Key, KeyRange } from '../keys/key-range.js';
import type { GroupWeights } from '../planner/placement.js';
import type { PlannedChange, PlannedLeader } from '../planner/plan.js';
import { recover, type RecoveryOptions, type RecoveryResult } from '../recovery/recover.js';
import { withRelay } from '../relay/relay-transport.js';
import { healthOf, type ServiceHealth } from '../survey/health.js';
import { type AdminCallOptions, AdminClient, ADMIN_TIMEOUT } from './admin-client.js';
import { LeaderBalance } from './leader-balance.js';
import { checkNoLearner } from './learners.js';
import { RangeMoves } from './range-moves.js';
import { renewHost } from './renew-host.js';
import { ReplicaPlans } from './replica-plans.js';

/**
 * Changes how a service is split, while it serves. The hosts do the work. Each call waits for its end, and can be made again if the waiting was
 * interrupted.
 */
export class ShardAdmin implements AsyncDisposable {
  readonly #options: DirectoryClientOptions;
  readonly #client: AdminClient;
  readonly #moves: RangeMoves;
  readonly #replicas: ReplicaPlans;
  readonly #leaders: LeaderBalance;

  /** @throws {InvalidArgumentError} */
  constructor(given: DirectoryClientOptions) {
    this.#options = withRelay(given);
    this.#client = new AdminClient(this.#options);
    this.#moves = new RangeMoves(this.#client);
    this.#replicas = new ReplicaPlans(this.#client);
    this.#leaders = new LeaderBalance(this.#client);
  }

  /** The map of shards as of now. */
  map(): Promise<ShardMap> {
    return this.#client.map();
  }

  /** The map, once the service has one: its hosts see to that as soon as a majority of them runs. */
  founded(options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.#client.founded(options);
  }

  /** What the hosts report now. It needs only one host that responds, and no majority of any group. */
  async health(): Promise<ServiceHealth> {
    return healthOf(await this.#client.view());
  }

  /** @internal As `health`. Undefined if the service has no shards, or not yet. */
  async healthIfSharded(): Promise<ServiceHealth | undefined> {
    const view = await this.#client.viewIfSharded();
    return view && healthOf(view);
  }

  /**
   * Changes what the service does by itself, and how many replicas a group is to have. What is not named stays.
   * @throws {ClusterVersionError} if the directory does not have cluster version 5.
   */
  async configure(
    { replicas, ...policy }: Partial<ShardPolicy> & { readonly replicas?: number | undefined },
    options: AdminCallOptions = {},
  ): Promise<ShardMap> {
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
  async renew(host: string, { timeout = ADMIN_TIMEOUT, signal }: AdminCallOptions = {}): Promise<boolean> {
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
   * Unsafe: lets each group go on that has lost its majority to hosts that are lost for good, the directory too.
   * Acknowledged writes may be lost. See docs/runbooks/losing-a-majority.md. It can be called again after any failure.
   * @throws {AppError} with `appCode` `REFUSED` if the hosts do not look lost. Nothing was changed then.
   */
  recover(options: RecoveryOptions): Promise<RecoveryResult> {
    return recover(this.#options, options);
  }

  /**
   * The keys from `at` on, up to the end of the shard that has them, go to a new group. By default its hosts are those
   * with the fewest replicas, of those that are up and have room.
   */
  split(at: Key, options: AdminCallOptions & { readonly hosts?: readonly string[] } = {}): Promise<ShardMap> {
    return this.#moves.split(at, options);
  }

  /** The shard that begins at `at` goes to the group of the one before it. A group without keys is removed after a while. */
  merge(at: Key, options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.#moves.merge(at, options);
  }

  /**
   * Moves a range that is in one shard to another group, or to a new one on these hosts. If the range is moving
   * elsewhere, it waits for the end of that move first.
   * @throws {AppError} `appCode` says why it cannot be.
   */
  move(range: KeyRange, to: string | readonly string[], options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.#moves.move(range, to, options);
  }

  /**
   * Gives up a move, if its keys are still copied.
   * @throws {AppError} with `appCode` `REFUSED` if the move has passed its switch. It goes on then.
   */
  cancel(move: number, options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.#moves.cancel(move, options);
  }

  /** Everything leaves a host with the next plan, and nothing comes to it; or it takes its share again. */
  async drain(host: string, isLeaving = true): Promise<void> {
    await this.#client.directory.change({ type: 'drain', id: host, isLeaving });
  }

  /** Forgets a host that has no groups any more, not even as a learner. */
  async forget(host: string): Promise<void> {
    const view = await this.#client.viewIfSharded();
    if (view !== undefined) await checkNoLearner(view, host, this.#client.groups);
    await this.#client.directory.change({ type: 'forget', id: host });
  }

  /** What has to change so that replicas are where they should be. See `plan`. It uses no host that is down or full. */
  plan(weights?: GroupWeights): Promise<PlannedChange[]> {
    return this.#replicas.plan(weights);
  }

  /** What would still be wrong after the plan, and why, for people. Empty if the plan reaches its goal. */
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
   * Makes planned changes, one after the other. It leaves out groups that are gone by then.
   * @throws {UnfinishedPlanError} at the first change that does not fit the service any more, because others have changed it: the rest is not what
   * would be planned now. Plan anew.
   */
  apply(changes: readonly PlannedChange[], options: AdminCallOptions = {}): Promise<void> {
    return this.#replicas.apply(changes, options);
  }

  /** @internal Waits until no group is on its way to other hosts. */
  placed(options: AdminCallOptions = {}): Promise<void> {
    return this.#replicas.placed(options);
  }

  /** Which groups should get another leader, so that hosts lead alike many. */
  planLeaders(): Promise<PlannedLeader[]> {
    return this.#leaders.plan();
  }

  /**
   * Makes planned changes, one after the other. It leaves out groups that have another leader by then, or have left the host.
   * @throws {UnfinishedPlanError} at the end, if some leaders could not be handed over.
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
