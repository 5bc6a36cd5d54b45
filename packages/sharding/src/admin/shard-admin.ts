import {
  AppError,
  type Clock,
  DeadlineExceededError,
  type ErrorCode,
  InvalidArgumentError,
  type MaybePromise,
  MethodNotFoundError,
  type NodeStatus,
  type Outcome,
  RaftError,
  systemClock,
  waitFor,
} from '@lolraft/raft-core';
import { hostOfReplica } from '@lolraft/raft-core/internal';
import { DirectoryClient, type DirectoryClientOptions } from '../client/directory-client.js';
import { GroupClients } from '../client/group-clients.js';
import type { MapChange, MapChanged } from '../directory/changes.js';
import { BUSY, REFUSED, STALE } from '../directory/change-map.js';
import { sameIds } from '../directory/group-records.js';
import { checkPolicy, type ShardPolicy } from '../directory/policy.js';
import {
  EMPTY_MAP,
  groupOf,
  groupOfEpoch,
  hostsOf,
  type Move,
  type ShardMap,
  shardsOf,
} from '../directory/shard-map.js';
import { describeRange, type Key, type KeyRange, sameRange } from '../keys/key-range.js';
import type { GroupWeights } from '../planner/placement.js';
import { conditionsOf } from '../planner/conditions.js';
import {
  obstaclesOf,
  placeNewWith,
  planLeaders,
  type PlannedChange,
  type PlannedLeader,
  planWith,
} from '../planner/plan.js';
import { reconcileGroup } from '../reconcile/reconcile-group.js';
import { transferLeader } from '../reconcile/spread-leaders.js';
import { recover, type RecoveryOptions, type RecoveryResult } from '../recovery/recover.js';
import { healthOf, type ServiceHealth } from '../survey/health.js';
import { ServiceView } from '../survey/service-view.js';
import { survey } from '../survey/survey.js';
import { withRelay } from '../relay/relay-transport.js';
import { AnyHost } from './any-host.js';
import { checkNoLearner, hasLearner, planLearners } from './learners.js';
import { renewHost } from './renew-host.js';
import { type LeftChange, UnfinishedPlanError } from './unfinished-plan.js';

export interface AdminCallOptions {
  /** Milliseconds to wait for the end: 600,000. What has begun goes on after it. */
  readonly timeout?: number | undefined;
  /** Ends the waiting. */
  readonly signal?: AbortSignal | undefined;
}

/** What is to go where. */
type Wish = Pick<Extract<MapChange, { readonly type: 'move' }>, 'range' | 'to'>;

const OF_THE_CALLER: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  ...(['ABORTED', 'CLOSED', 'PERMISSION_DENIED', 'UNAUTHENTICATED'] as const),
]);

/** What becomes of a change that was waited for too long. */
const UNDER_WAY = { outcome: 'unknown', hint: 'it goes on: look at the map' } as const;

/** Milliseconds between two looks at the map. */
const LOOK_EVERY = 100;
const TIMEOUT = 600_000;
/** See `DirectoryClientOptions.timeout`. */
const CALL_TIMEOUT = 10_000;

/**
 * Changes how a service is split, while it serves. The hosts do the work. Each call waits for its end, and can be made again if the waiting was
 * interrupted.
 */
export class ShardAdmin implements AsyncDisposable {
  readonly #directory: DirectoryClient;
  readonly #groups: GroupClients;
  readonly #anyHost: AnyHost;
  readonly #clock: Clock;
  readonly #options: DirectoryClientOptions;

  /** @throws {InvalidArgumentError} */
  constructor(given: DirectoryClientOptions) {
    const options = withRelay(given);
    const { transport, clock = systemClock(), credential } = options;
    this.#directory = new DirectoryClient(options);
    const caller = { transport, clock, ...(credential === undefined ? undefined : { credential }) };
    this.#groups = new GroupClients(caller, options.endpoints);
    this.#anyHost = new AnyHost({ ...caller, endpoints: options.endpoints }, options.timeout ?? CALL_TIMEOUT);
    this.#clock = clock;
    this.#options = options;
  }

  /** The map of shards as of now. */
  map(): Promise<ShardMap> {
    return this.#directory.read();
  }

  /** What the hosts report now. It needs only one host that responds, and no majority of any group. */
  async health(): Promise<ServiceHealth> {
    return healthOf(await this.#view());
  }

  /** @internal As `health`. Undefined if the service has no shards, or not yet. */
  async healthIfSharded(): Promise<ServiceHealth | undefined> {
    const view = await this.#viewIfSharded();
    return view && healthOf(view);
  }

  async #viewIfSharded(): Promise<ServiceView | undefined> {
    try {
      const view = await this.#view();
      return view.map.epoch === 0 ? undefined : view;
    } catch (error) {
      if (error instanceof MethodNotFoundError) return undefined;
      throw error;
    }
  }

  /** @throws {MethodNotFoundError} if the hosts run without shards. */
  async #view(): Promise<ServiceView> {
    const { map, reports = await survey(map, this.#groups) } = await this.#anyHost.survey();
    return new ServiceView(map, reports);
  }

  /** As `#view`, with every change of the map that was made before the call. */
  async #currentView(): Promise<ServiceView> {
    const { epoch } = await this.map();
    const view = await this.#view();
    // A host shares a survey that it has begun for another caller.
    return view.map.epoch >= epoch ? view : new ServiceView(await this.map(), (await this.#view()).reports);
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
    await this.#change(options, () => ({ type: 'configure', policy, replicas }));
    return this.map();
  }

  /**
   * Gives a host that has lost its data directory all its replicas again. Start the host with an empty directory,
   * before or during the call. An automatic service does the same by itself.
   * @returns False if the host had all its replicas already.
   * @throws {RaftError} that names the groups which it could not repair.
   */
  async renew(host: string, { timeout = TIMEOUT, signal }: AdminCallOptions = {}): Promise<boolean> {
    const clients = { groups: this.#groups, directory: this.#directory };
    return renewHost(host, { ...clients, clock: this.#clock, view: () => this.#currentView(), timeout, signal });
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
  async split(
    at: Key,
    { hosts, ...options }: AdminCallOptions & { readonly hosts?: readonly string[] } = {},
  ): Promise<ShardMap> {
    checkKey(at);
    if ((await this.founded(options)).automaticSplits?.includes(at) === true)
      await this.#directory.change({ type: 'keepSplit', at });
    return this.#moveBy(options, async (map) => {
      if (map.shards.some(({ from }) => from === at)) {
        // A merge may be about to remove the boundary.
        const move = map.moves.find(({ range, phase }) => range.from === at && phase === 'copy');
        if (move !== undefined) throw busyWith(move);
        return undefined;
      }
      const to = map.shards.find(({ from }) => from > at)?.from;
      return { range: { from: at, to }, to: hosts ?? (await this.#hostsForSplit(map, at)) };
    });
  }

  async #hostsForSplit(map: ShardMap, at: Key): Promise<string[]> {
    const view = new ServiceView(map, (await this.#currentView()).reports);
    const bytes = Math.ceil(view.bytes(shardsOf(map, { from: at })[0]?.group ?? '') / 2);
    const hosts = placeNewWith(map, conditionsOf(view), bytes);
    if (hosts.length > 0) return hosts;
    throw new AppError(
      REFUSED,
      `too few hosts are up, and have room in their quota for a copy of about ${bytes} bytes`,
    );
  }

  /** The shard that begins at `at` goes to the group of the one before it. A group without keys is removed after a while. */
  async merge(at: Key, options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.#moveBy(options, ({ shards }) => {
      const place = shards.findIndex(({ from }) => from === at);
      const before = shards[place - 1];
      if (before === undefined)
        throw new InvalidArgumentError(`no shard but the first begins at ${JSON.stringify(at)}`);
      return { range: { from: at, to: shards[place + 1]?.from }, to: before.group };
    });
  }

  /**
   * Moves a range that is in one shard to another group, or to a new one on these hosts. If the range is moving
   * elsewhere, it waits for the end of that move first.
   * @throws {AppError} `appCode` says why it cannot be.
   */
  async move(range: KeyRange, to: string | readonly string[], options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.#moveBy(options, () => ({ range, to }));
  }

  /** Moves what is to move by the map as of when the move begins: others may change it meanwhile. Undefined: nothing is to. */
  async #moveBy(
    options: AdminCallOptions,
    wishOf: (map: ShardMap) => MaybePromise<Wish | undefined>,
  ): Promise<ShardMap> {
    await this.founded(options);
    let wish: Wish | undefined;
    const changed = await this.#change(options, async () => {
      const map = await this.map();
      wish = await wishOf(map);
      if (wish === undefined) return undefined;
      checkSameGoal(map, wish);
      return { type: 'move', ...wish, expected: map.epoch };
    });
    return wish === undefined ? this.map() : this.#follow(wish, changed, options);
  }

  /** Waits for the end of a move. */
  async #follow({ range, to }: Wish, changed: MapChanged | undefined, options: AdminCallOptions): Promise<ShardMap> {
    const move = changed?.move;
    const target = typeof to === 'string' ? to : groupOfEpoch(move ?? 0);
    /** The move as it was seen last. */
    let last: Move | undefined;
    return this.#until(`the keys from ${describeRange(range)} have moved`, options, (map) => {
      const now = map.moves.find(({ id }) => id === move);
      last = now ?? last;
      const owners = shardsOf(map, range).map(({ group }) => group);
      // The keys may have moved on since. But a recovery can give them back to the source after the switch.
      const hasLeftSource = last?.phase === 'clean' || (last?.phase === 'switch' && !owners.includes(last.source));
      const hasMoved = move === undefined || hasLeftSource || owners.includes(target);
      if (now?.phase === 'cancel' || (now === undefined && !hasMoved))
        throw new AppError('SHARD_MOVE_CANCELLED', `move ${move ?? 0} was given up`);
      return now === undefined;
    });
  }

  /**
   * Gives up a move, if its keys are still copied.
   * @throws {AppError} with `appCode` `REFUSED` if the move has passed its switch. It goes on then.
   */
  async cancel(move: number, options: AdminCallOptions = {}): Promise<ShardMap> {
    await this.#directory.change({ type: 'step', move, phase: 'cancel' });
    const { phase = 'cancel' } = (await this.map()).moves.find(({ id }) => id === move) ?? {};
    if (phase !== 'cancel') throw new AppError(REFUSED, `move ${move} has switched to its target already, and goes on`);
    return this.#until(`move ${move} is over`, options, ({ moves }) => moves.every(({ id }) => id !== move));
  }

  /** Everything leaves a host with the next plan, and nothing comes to it; or it takes its share again. */
  async drain(host: string, isLeaving = true): Promise<void> {
    await this.#directory.change({ type: 'drain', id: host, isLeaving });
  }

  /** Forgets a host that has no groups any more, not even as a learner. */
  async forget(host: string): Promise<void> {
    const view = await this.#viewIfSharded();
    if (view !== undefined) await checkNoLearner(view, host, this.#groups);
    await this.#directory.change({ type: 'forget', id: host });
  }

  /** What has to change so that replicas are where they should be. See `plan`. It uses no host that is down or full. */
  async plan(weights?: GroupWeights): Promise<PlannedChange[]> {
    return planOf(await this.#currentView(), weights);
  }

  /** What would still be wrong after the plan, and why, for people. Empty if the plan reaches its goal. */
  async obstacles(): Promise<string[]> {
    const view = await this.#currentView();
    return obstaclesOf(view.map, conditionsOf(view));
  }

  /**
   * @internal `plan` and `obstacles` as of one moment. Only then do they tell whether the goal is reached: a group that
   * gets its leader between two calls is in neither result.
   */
  async review(): Promise<{ changes: PlannedChange[]; obstacles: string[]; isPlacing: boolean }> {
    const view = await this.#currentView();
    const isPlacing = Object.values(view.map.groups).some(({ wanted }) => wanted !== undefined);
    return { changes: planOf(view), obstacles: obstaclesOf(view.map, conditionsOf(view)), isPlacing };
  }

  /**
   * Makes planned changes, one after the other. It leaves out groups that are gone by then.
   * @throws {UnfinishedPlanError} at the first change that does not fit the service any more, because others have changed it: the rest is not what
   * would be planned now. Plan anew.
   */
  async apply(changes: readonly PlannedChange[], options: AdminCallOptions = {}): Promise<void> {
    for (const [i, change] of changes.entries()) {
      const { group, hosts } = change;
      try {
        await this.#removeLearner(change, options);
        await this.#change(options, async () => {
          const found = groupOf(await this.map(), group);
          if (found === undefined) return undefined;
          checkDue(change, found.wanted ?? found.hosts);
          if (found.wanted !== undefined && !sameIds(found.wanted, hosts))
            await this.#arrival(group, found.wanted, options);
          return { type: 'place', group, hosts };
        });
        await this.#arrival(group, hosts, options);
      } catch (error) {
        if (!(error instanceof AppError) || error.appCode !== REFUSED) throw error;
        throw new UnfinishedPlanError(
          changes.slice(i).map((left) => ({ change: left, error })),
          changes.length,
        );
      }
    }
  }

  /** Makes a change of `planLearners`, by the steps of the reconciling loop. So both may work at a time. */
  async #removeLearner({ group, from, to }: PlannedChange, options: AdminCallOptions): Promise<void> {
    if (from === undefined || to !== undefined) return;
    const clients = { groups: this.#groups, directory: this.#directory };
    const { signal = new AbortController().signal } = options;
    await this.#until(`the learner ${from} has left group ${group}`, options, async (map) => {
      const record = groupOf(map, group);
      if (record === undefined || hostsOf(record).includes(from)) return true;
      if (!(await hasLearner(map, group, from, this.#groups))) return true;
      if (map.hosts[from]?.isLeaving !== true) throw new AppError(REFUSED, `${from} is not drained any more`);
      try {
        await reconcileGroup(new ServiceView(map, {}), group, clients, (host) => host === from, signal);
      } catch (error) {
        if (!isOvertaken(error)) throw error;
      }
      return false;
    });
  }

  /** Waits for the end of a placement. @throws {AppError} with `appCode` `REFUSED` if it was cancelled or replaced. */
  async #arrival(id: string, hosts: readonly string[], options: AdminCallOptions): Promise<void> {
    await this.#until(`group ${id} is on ${hosts.join(', ')}`, options, (map) => {
      const group = groupOf(map, id);
      if (group === undefined || sameIds(group.hosts, hosts)) return true;
      if (group.wanted !== undefined && sameIds(group.wanted, hosts)) return false;
      throw new AppError(REFUSED, `the placement of group ${id} on ${hosts.join(', ')} was cancelled`);
    });
  }

  /** @internal Waits until no group is on its way to other hosts. */
  async placed(options: AdminCallOptions = {}): Promise<void> {
    await this.#until('all groups are on the hosts that they are wanted on', options, ({ groups }) =>
      Object.values(groups).every(({ wanted }) => wanted === undefined),
    );
  }

  /** Which groups should get another leader, so that hosts lead alike many. */
  async planLeaders(): Promise<PlannedLeader[]> {
    const map = await this.map();
    const leaders = new Map<string, string>();
    await Promise.all(
      Object.keys(map.groups).map(async (group) => {
        try {
          const { leader } = await this.#groups.call(group, map, (client) => client.status());
          if (leader !== undefined) leaders.set(group, hostOfReplica(leader));
        } catch (error) {
          // It has none to hand over.
          if (!isOfGroup(error)) throw error;
        }
      }),
    );
    return planLeaders(map, leaders);
  }

  /**
   * Makes planned changes, one after the other. It leaves out groups that have another leader by then, or have left the host.
   * @throws {UnfinishedPlanError} at the end, if some leaders could not be handed over.
   */
  async applyLeaders(changes: readonly PlannedLeader[]): Promise<void> {
    const left: LeftChange<PlannedLeader>[] = [];
    for (const change of changes) {
      try {
        await this.#handOver(change);
      } catch (error) {
        if (!isOfGroup(error)) throw error;
        left.push({ change, error });
      }
    }
    if (left.length > 0) throw new UnfinishedPlanError(left, changes.length);
  }

  async #handOver(change: PlannedLeader): Promise<void> {
    const map = await this.map();
    try {
      await transferLeader(map, this.#groups, change);
    } catch (error) {
      if (isDueStill(change, await this.#groups.call(change.group, map, (client) => client.status()))) throw error;
    }
  }

  /** The map, once the service has one: its hosts see to that as soon as a majority of them runs. */
  founded(options: AdminCallOptions = {}): Promise<ShardMap> {
    return this.#until('the service has shards', options, ({ epoch }) => epoch > 0, {
      outcome: 'not_applied',
      hint: 'its hosts have not founded it yet: nothing was changed',
    });
  }

  /**
   * Makes a change once it can be made: it waits while a group is busy with another one. If the change expects a map that is not there any more,
   * it asks for another one. Undefined: there is nothing to change.
   */
  async #change(
    options: AdminCallOptions,
    changeOf: () => MaybePromise<MapChange | undefined>,
  ): Promise<MapChanged | undefined> {
    const deadline = this.#clock.now() + (options.timeout ?? TIMEOUT);
    let busy: unknown;
    for (;;) {
      try {
        const change = await changeOf();
        return change === undefined ? undefined : await this.#directory.change(change);
      } catch (error) {
        const why = error instanceof AppError ? error.appCode : undefined;
        if (why !== BUSY && why !== STALE) throw error;
        if (why === BUSY) busy = error;
        if (this.#clock.now() >= deadline) throw busy ?? error;
        if (why === STALE) continue;
      }
      await waitFor(this.#clock, LOOK_EVERY, options.signal);
      options.signal?.throwIfAborted();
    }
  }

  async #until(
    what: string,
    { timeout = TIMEOUT, signal }: AdminCallOptions,
    holds: (map: ShardMap) => MaybePromise<boolean>,
    { outcome, hint }: { readonly outcome: Outcome; readonly hint: string } = UNDER_WAY,
  ): Promise<ShardMap> {
    const deadline = this.#clock.now() + timeout;
    for (;;) {
      const map = await this.#mapOrNone();
      if (await holds(map)) return map;
      if (this.#clock.now() >= deadline)
        throw new DeadlineExceededError(outcome, `not within ${timeout} ms: ${what}; ${hint}`);
      await waitFor(this.#clock, LOOK_EVERY, signal);
      signal?.throwIfAborted();
    }
  }

  /** While a service gets its shards, its hosts have no directory yet. */
  async #mapOrNone(): Promise<ShardMap> {
    try {
      return await this.map();
    } catch (error) {
      if (!(error instanceof RaftError) || error.code !== 'GROUP_NOT_FOUND' || this.#directory.known.epoch > 0)
        throw error;
      if ((await mapOfAnyHost(this.#anyHost))?.epoch !== 0) throw error;
      return EMPTY_MAP;
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.#groups.close(), this.#directory.close(), this.#anyHost.close()]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function planOf(view: ServiceView, weights?: GroupWeights): PlannedChange[] {
  return [...planLearners(view), ...planWith(view.map, conditionsOf(view), weights)];
}

/** Undefined if the host runs without shards. */
function mapOfAnyHost(host: AnyHost): Promise<ShardMap | undefined> {
  return host.map().catch((error: unknown) => {
    if (error instanceof MethodNotFoundError) return undefined;
    throw error;
  });
}

/**
 * The directory responds with any move of the same range, whatever its target. It has to go on doing so, because
 * released builds apply the same log.
 * @throws {AppError} with `appCode` `BUSY` if the range is moving with another goal.
 */
function checkSameGoal(map: ShardMap, { range, to }: Wish): void {
  const move = map.moves.find((each) => sameRange(each.range, range));
  if (move === undefined) return;
  const { hosts = [], wanted = hosts } = groupOf(map, move.target) ?? {};
  const isSame =
    typeof to === 'string' ? move.target === to : move.target === groupOfEpoch(move.id) && sameIds(wanted, to);
  if (!isSame || move.phase === 'cancel') throw busyWith(move);
}

function busyWith({ id, range, target }: Move): AppError {
  const message = `move ${id} takes the keys from ${describeRange(range)} to ${target}: wait for its end`;
  return new AppError(BUSY, message, { retryable: true });
}

function checkKey(key: unknown): void {
  if (typeof key !== 'string') throw new InvalidArgumentError(`a shard begins at a string, not at ${String(key)}`);
}

/** Whether another change of the map or of the members came first. */
function isOvertaken(error: unknown): boolean {
  if (error instanceof AppError) return error.appCode === STALE;
  return error instanceof RaftError && ['CHANGE_IN_PROGRESS', 'CONFIGURATION_CHANGED'].includes(error.code);
}

/** Not one that every other group would meet too. */
const isOfGroup = (error: unknown): error is Error => error instanceof RaftError && !OF_THE_CALLER.has(error.code);

/** @throws {AppError} if the group is neither where it was when the change was planned, nor where it is to be. */
function checkDue({ group, from, to, hosts }: PlannedChange, present: readonly string[]): void {
  const before = [...hosts.filter((id) => id !== to), ...(from === undefined ? [] : [from])];
  if (sameIds(before, present) || sameIds(hosts, present)) return;
  throw new AppError(REFUSED, `group ${group} is on ${present.join(', ')} by now`);
}

/** Whether the host that is to hand over leads still, and the other one could. */
function isDueStill({ from, to }: PlannedLeader, { leader, membership }: NodeStatus): boolean {
  const isVoter = membership.members.some(({ id, role }) => hostOfReplica(id) === to && role === 'voter');
  return hostOfReplica(leader ?? '') === from && isVoter;
}
