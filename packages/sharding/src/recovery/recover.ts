import { RaftClient } from '@lolraft/raft-client';
import {
  type ArchiveReading,
  checkArchivedWrites,
  fetchArchivedWrites,
  findHosts,
  type HostSearch,
  RECOVERY_REFUSED,
} from '@lolraft/raft-client/internal';
import {
  AppError,
  type Clock,
  InvalidArgumentError,
  type NodeId,
  nodeId,
  RaftError,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import { numberOfReplica, onAbort, replicaId, waitFor } from '@lolraft/raft-core/internal';
import type { DirectoryClientOptions } from '../client/directory-client.js';
import { GroupClients } from '../client/group-clients.js';
import { GroupOrders } from '../client/group-orders.js';
import { STALE } from '../directory/change-map.js';
import { DIRECTORY, directoryCodec } from '../directory/directory-app.js';
import { epochOfGroup, groupOf, type ShardMap, type ShardRange, shardsOf } from '../directory/shard-map.js';
import { encodeOrder, type RecoveryRecord, type MoveStatus } from '../group/orders.js';
import { ALL_KEYS, type KeyRange } from '../keys/key-range.js';
import { KeySet } from '../keys/key-set.js';
import { amendMap } from './amend-map.js';
import { type Assignment, assignRanges } from './assign-ranges.js';
import { nextGeneration } from './generations.js';
import { assessLosses, type GroupLoss, type Losses, refuse, startingGroups } from './losses.js';
import { recordOf, withLostMembers, withoutLostHosts, withRealMembers } from './rebuild-map.js';
import { lastRecoveryText, type RecoveredGroup, recoveredGroups, unfinishedRecovery } from './recovered-groups.js';
import { callRecovery, type HostState } from './recovery-service.js';

/** A recovered directory skips this many epochs: clients and lost hosts may have seen later ones than any survivor. */
export const EPOCH_GAP = 1_000_000;
/** A recovery starts over if the map or a log changes under it, up to this many attempts. */
const MAX_ATTEMPTS = 20;
const TIMEOUT = 60_000;
/** Milliseconds between two inspections while a new group starts. */
const START_POLL = 100;

export interface RecoveryOptions {
  /** The hosts whose data directories are permanently lost. They may run again with empty ones. */
  readonly hosts: readonly string[];
  /** Recover only this group. Default: every group that has lost its majority. */
  readonly group?: string | undefined;
  /** Keys of which no replica has survived are served again, without their data. */
  readonly allowEmpty?: boolean | undefined;
  /** Go on although the hosts' archive cannot be read, or its newest backup has writes that the survivors lack. */
  readonly dropArchived?: boolean | undefined;
  /** Called if archived writes are dropped, or the archive cannot be compared. */
  readonly onWarning?: ((message: string) => void) | undefined;
  /** Timeout of each step, in milliseconds. Default: 60,000. */
  readonly timeout?: number | undefined;
}

export interface RecoveryResult {
  /** Includes the groups that earlier, interrupted runs of this recovery have recovered. */
  readonly recovered: readonly RecoveredGroup[];
  /** Groups that still have no majority, and whether a replica of them has survived. */
  readonly unavailable: readonly { readonly group: string; readonly hasSurvivor: boolean }[];
  /** Recovered groups that serve no key yet, because their ranges depend on an unavailable group or a missing range. */
  readonly waiting: readonly string[];
  /** Ranges of which no group had a complete copy. They are served only with `allowEmpty`. */
  readonly missing: readonly ShardRange[];
  /** Hosts that respond, but take no part because they have missed an earlier recovery of the directory. */
  readonly excluded: readonly string[];
  /** The map from now on. Undefined if the directory still has no majority. */
  readonly map: ShardMap | undefined;
}

/** See `ShardAdmin.recover`. @param signal Ends all calls. */
export async function recover(
  connection: DirectoryClientOptions,
  options: RunOptions,
  signal?: AbortSignal,
): Promise<RecoveryResult> {
  for (const id of options.hosts) nodeId(id);
  const { transport, endpoints, credential, clock = systemClock() } = connection;
  const { timeout = TIMEOUT } = options;
  const caller = { transport, clock, timeout, credential };
  const client = new RaftClient({ ...caller, endpoints });
  const groups = new GroupClients(caller);
  const close = (): Promise<unknown> => Promise.all([client.close(), groups.close()]);
  const stopListening = onAbort(signal, () => void close());
  try {
    return await new Recovery({ client, groups, endpoints, timeout, clock }, options).run();
  } catch (error) {
    // Callers of `ShardAdmin` know one code for all refusals.
    if (error instanceof AppError && error.appCode === RECOVERY_REFUSED) refuse(error.message);
    // Only a leader of 0.3.0 or 0.4.0 can be below the cluster version floor.
    if (error instanceof RaftError && error.code === 'CLUSTER_VERSION')
      refuse(`${error.message}. Upgrade the surviving hosts, and repeat the recovery`);
    throw error;
  } finally {
    stopListening();
    await close();
  }
}

interface RunOptions extends RecoveryOptions {
  /** No group is forced, so no write can be lost: halted groups only get their ranges. */
  readonly onlySettles?: true;
}

interface Deps {
  readonly client: RaftClient;
  readonly groups: GroupClients;
  readonly endpoints: readonly string[];
  readonly timeout: number;
  readonly clock: Clock;
}

/**
 * One run of a recovery. It stores no state of its own, so it can be repeated after a crash at any step:
 *
 * 1. Groups in a move are halted, so that no source deletes keys that a recovered target lacks.
 * 2. Each lost shard is forced to restart from its newest replica. The same write halts it: it keeps its keys, and
 *    serves none.
 * 3. Once every shard with a survivor has a majority, the map is rebuilt from the groups' logs, and committed. A lost
 *    directory restarts with that map, again in one write.
 * 4. Each halted group receives its ranges. Only this step deletes keys.
 */
class Recovery {
  readonly #deps: Deps;
  readonly #options: RunOptions;
  /** See `RecoveryRecord.id`. Undefined until this run forces a group, or finds one that an earlier run has forced. */
  #id: number | undefined;
  /** The archived writes. They are read once, because each attempt would wait for an archive that hangs. */
  #archived: Promise<ArchiveReading> | undefined;

  constructor(deps: Deps, options: RunOptions) {
    this.#deps = deps;
    this.#options = options;
  }

  async run(): Promise<RecoveryResult> {
    for (let attempt = 1; ; attempt++)
      try {
        await this.#recoverShards(attempt === 1);
        return await this.#finish();
      } catch (error) {
        if (!(error instanceof AppError) || error.appCode !== STALE || attempt >= MAX_ATTEMPTS) throw error;
      }
  }

  async #recoverShards(isFirstAttempt: boolean): Promise<void> {
    const losses = await this.#assess();
    const statuses = await this.#readStatuses(losses);
    this.#id ??= unfinishedRecovery(statuses);
    const due = losses.groups.filter((loss) => this.#isDue(losses, loss));
    if (isFirstAttempt) this.#checkNeed(losses, due, statuses);
    this.#checkGroup(losses);
    const shards = due.filter(({ id }) => id !== DIRECTORY);
    await this.#checkArchive(losses, shards);
    if (shards.length > 0) await this.#haltMoves(losses, statuses, shards);
    for (const loss of shards) {
      // A survivor keeps all its claims for `assignRanges`. An empty replica of the first group would claim all keys.
      const drop = loss.newest === undefined ? [ALL_KEYS] : [];
      await this.#force(losses, loss, (_, recovery) =>
        encodeOrder({ type: 'halt', move: Number.MAX_SAFE_INTEGER, drop, isForced: true, recovery }),
      );
    }
  }

  async #checkArchive({ hosts }: Losses, shards: readonly GroupLoss[]): Promise<void> {
    const { allowEmpty: servesEmpty = false, dropArchived, onWarning, timeout } = this.#options;
    if (shards.length === 0 && !servesEmpty) return;
    const archived = await (this.#archived ??= fetchArchivedWrites(this.#deps.client, hosts, timeout));
    const survivors = shards.flatMap(({ newest }) => newest ?? []);
    for (const text of checkArchivedWrites(archived, { survivors, servesEmpty, dropArchived })) onWarning?.(text);
  }

  /**
   * Inspects the hosts. If the directory has a majority, the map is its present one, and did not change during the
   * inspection. Otherwise a group that was created or moved meanwhile would seem to have no survivor.
   */
  async #assess(): Promise<Losses> {
    const { client, groups, endpoints, timeout, clock } = this.#deps;
    const query = directoryCodec.query.encode({});
    const search: HostSearch<HostState> = {
      inspect: (address, within) => callRecovery(client, address, 'Inspect', null, within),
      addressesOf: ({ addresses, maps }) => [
        ...addresses,
        ...maps.flatMap(({ hosts }) => Object.values(hosts).map((each) => each.address)),
      ],
    };
    const silent = new Set<string>();
    // Only this inspection waits for dead hosts, so each later one sees all hosts at about the same time.
    await findHosts(search, endpoints, silent);
    const deadline = clock.now() + timeout;
    for (let before: ShardMap[] = []; ; ) {
      const found = await findHosts(search, endpoints, silent);
      const hosts = found.map((host) => ({ ...host, maps: [...host.maps, ...before] }));
      const losses = assessLosses(hosts, this.#options.hosts);
      if (!directoryOf(losses).hasMajority) return losses;
      const { value } = await groups.call(DIRECTORY, this.#routes(losses), (directory) => directory.read(query));
      const map = directoryCodec.answer.decode(value) ?? losses.map;
      const isStable = map.epoch === before[0]?.epoch;
      if (isStable && startingGroups(losses).length === 0) return losses;
      if (clock.now() >= deadline)
        refuse(
          'the map keeps changing, or a new group does not start: pause the service, cancel its moves, and repeat',
        );
      if (isStable) await waitFor(clock, START_POLL);
      before = [map];
    }
  }

  /** A map that is only used to locate the groups. */
  #routes(losses: Losses): ShardMap {
    return withRealMembers(losses, () => true);
  }

  #isDue(losses: Losses, { id, hasMajority, newest }: GroupLoss): boolean {
    const { group = id, allowEmpty = false, onlySettles = false } = this.#options;
    return (
      !onlySettles &&
      !hasMajority &&
      group === id &&
      (newest !== undefined || id === DIRECTORY || allowEmpty || isLostTarget(losses, id))
    );
  }

  /**
   * Refuses to recover one group while other shards with a survivor lack a majority. No range can be assigned without
   * the claims of all survivors, and only a group with a majority reports them.
   */
  #checkGroup(losses: Losses): void {
    const { group } = this.#options;
    const others = unreadShards(losses).filter((id) => id !== group);
    if (group !== undefined && others.length > 0)
      refuse(
        `group ${group} cannot be recovered alone: ${others.join(', ')} also lost the majority, and a survivor may ` +
          'have newer data of its keys. Recover all groups together',
      );
  }

  #checkNeed({ groups, hosts, lost, map }: Losses, due: readonly GroupLoss[], statuses: Map<string, MoveStatus>): void {
    const { group } = this.#options;
    if (group !== undefined && !groups.some(({ id }) => id === group))
      throw new InvalidArgumentError(`there is no group ${group}`);
    const isUnfinished = [...statuses.values()].some(({ halted }) => halted !== undefined);
    // After a recovery from a data directory, the map may be older or newer than the groups.
    const { missing, shards } = assignRanges(map, statuses, false);
    // No group serves a range during its switch.
    const moving = new KeySet(map.moves.filter(({ phase }) => phase !== 'clean').map(({ range }) => range));
    const isMapWrong =
      missing.some((range) => !moving.covers(range)) ||
      (map.moves.length === 0 && JSON.stringify(shards) !== JSON.stringify(map.shards));
    if (due.length > 0 || isUnfinished || isMapWrong) return;
    if (groups.some(({ id, hasMajority }) => !hasMajority && (group ?? id) === id)) return;
    const running = hosts.find(({ id, replicas }) => lost.includes(id) && replicas.some((each) => each.lastIndex > 0));
    const unknown = lost.filter((id) => !Object.hasOwn(map.hosts, id));
    const cause = [
      ...(unknown.length === 0 ? [] : [`the map has no host ${unknown.join(', ')}, and `]),
      ...(running === undefined ? [] : [`${running.id} responds with its data, and `]),
    ].join('');
    refuse(
      `${cause}${group === undefined ? 'each group' : `group ${group}`} has a majority: there is nothing to recover` +
        lastRecoveryText(statuses, map),
    );
  }

  /** The move status of each shard with a majority, read from its leader. */
  async #readStatuses(losses: Losses): Promise<Map<string, MoveStatus>> {
    const orders = new GroupOrders(this.#deps.groups, this.#routes(losses));
    const ids = losses.groups.filter(({ id, hasMajority }) => hasMajority && id !== DIRECTORY).map(({ id }) => id);
    return new Map(await Promise.all(ids.map(async (id) => [id, await orders.standing(id)] as const)));
  }

  /** Halts the groups in a move, except those whose partner stays lost, and updates `statuses`. */
  async #haltMoves(losses: Losses, statuses: Map<string, MoveStatus>, due: readonly GroupLoss[]): Promise<void> {
    const willRun = (id: string): boolean => statuses.has(id) || due.some((loss) => loss.id === id);
    for (const [id, { leaving, coming, halted }] of statuses) {
      const move = losses.map.moves.find(({ source, target }) => source === id || target === id);
      const isMoving =
        move === undefined ? (leaving ?? coming) !== undefined : willRun(move.source) && willRun(move.target);
      if (isMoving && halted === undefined) statuses.set(id, await this.#halt(losses, id));
    }
  }

  async #halt(losses: Losses, id: string): Promise<MoveStatus> {
    const orders = new GroupOrders(this.#deps.groups, this.#routes(losses));
    const status = await orders.give(id, { type: 'halt', move: highestEpoch(losses) + 1, drop: [] });
    if (status.halted === undefined) throw new AppError(STALE, `group ${id} has begun another move: try again`);
    return status;
  }

  /** @param commandOf Gets the id of the only member, and the record that the command is to store. */
  async #force(
    losses: Losses,
    loss: GroupLoss,
    commandOf: (member: NodeId, record: RecoveryRecord) => Uint8Array,
  ): Promise<void> {
    const { id: group, newest, members: removed } = loss;
    const host = newest?.host ?? hostForEmpty(losses, group);
    const replica = highestEpoch(losses) + EPOCH_GAP;
    const empty = { replica, clusterVersion: serviceVersion(losses) };
    const from = newest === undefined ? empty : { lastIndex: newest.lastIndex, lastTerm: newest.lastTerm };
    const replicas = losses.hosts.flatMap((each) => each.replicas);
    const terms = replicas.filter((each) => newest === undefined || each.group === group).map(({ term }) => term);
    this.#id ??= highestEpoch(losses) + 1;
    const record = { id: this.#id, host: host.id, lastIndex: newest?.lastIndex ?? 0 };
    const command = Buffer.from(commandOf(newest?.id ?? replicaId(nodeId(host.id), replica), record)).toString(
      'base64',
    );
    const request = { group, from, removed, command, term: terms.reduce((a, b) => Math.max(a, b), 0) };
    try {
      await callRecovery(this.#deps.client, host.address, 'Force', request, this.#deps.timeout);
    } catch (error) {
      // A former leader may still append, and then the newest log has to be chosen again.
      if (error instanceof UnavailableError && error.outcome === 'not_applied')
        throw new AppError(STALE, error.message);
      throw error;
    }
  }

  async #finish(): Promise<RecoveryResult> {
    const losses = await this.#assess();
    const [unread] = unreadShards(losses);
    if (unread !== undefined) throw new AppError(STALE, `group ${unread} has lost its majority meanwhile: try again`);
    const directory = directoryOf(losses);
    const unavailable = losses.groups
      .filter((loss) => !loss.hasMajority && (loss !== directory || !this.#isDue(losses, loss)))
      .map(({ id, newest }) => ({ group: id, hasSurvivor: newest !== undefined }));
    const statuses = await this.#readStatuses(losses);
    const forced = [...statuses].filter(([, { halted }]) => halted?.isForced === true).map(([id]) => id);
    const excluded = losses.excluded.map(({ id }) => id);
    const recoveredBy = (map: ShardMap): RecoveredGroup[] => recoveredGroups(this.#id, statuses, map);
    if (unavailable.some(({ group }) => group === DIRECTORY))
      return {
        recovered: recoveredBy(losses.map),
        unavailable,
        waiting: forced,
        missing: [],
        excluded,
        map: undefined,
      };
    await this.#haltMoves(losses, statuses, []);
    const assignment = assignRanges(losses.map, statuses, this.#options.allowEmpty === true);
    const map = await this.#writeMap(losses, statuses, assignment);
    const { client, timeout } = this.#deps;
    const sendMap = (hosts: readonly HostState[]): Promise<unknown> =>
      Promise.all(hosts.map(({ address }) => callRecovery(client, address, 'Learn', map, timeout)));
    await sendMap(losses.hosts);
    // Forced groups come last: as long as one is halted, a repeated run knows which recovery it continues.
    const inOrder = [...assignment.held].sort(([a], [b]) => Number(forced.includes(a)) - Number(forced.includes(b)));
    for (const [id, held] of inOrder) await this.#settle(losses, id, statuses.get(id), held, map.epoch);
    await sendMap(losses.excluded.filter(({ generations }) => !generations.isExcluded));
    const left = unavailable.filter(({ group }) => Object.hasOwn(map.groups, group));
    const waiting = forced.filter((id) => !assignment.held.has(id));
    return {
      recovered: recoveredBy(map),
      unavailable: left,
      waiting,
      missing: assignment.missing,
      excluded,
      map,
    };
  }

  async #writeMap(losses: Losses, statuses: Map<string, MoveStatus>, { shards, moves }: Assignment): Promise<ShardMap> {
    const directory = directoryOf(losses);
    const isStale = (id: string): boolean => !directory.hasMajority || statuses.get(id)?.halted !== undefined;
    const real = withRealMembers(losses, isStale);
    // A stale map may have a group that has given its keys away since.
    const unused = (id: string): boolean =>
      losses.groups.some((loss) => loss.id === id && loss !== directory && loss.newest === undefined) &&
      !shardsOf({ shards }, ALL_KEYS).some(({ group }) => group === id) &&
      !moves.some(({ source, target }) => source === id || target === id);
    const groups = Object.fromEntries(Object.entries(real.groups).filter(([id]) => !unused(id)));
    const completed = (next: ShardMap): ShardMap => withLostMembers(withoutLostHosts(next, losses), losses);
    let map: ShardMap = { ...real, groups, shards, moves };
    if (directory.hasMajority) {
      // Later replicas get epochs as their numbers, which must be above that of an empty replica.
      map = completed({ ...map, epoch: highestEpoch(losses) + 1 });
      return this.#deps.groups.call(DIRECTORY, this.#routes(losses), (client) => amendMap(client, losses.map, map));
    }
    const generation = await this.#beginGeneration(losses);
    await this.#force(losses, directory, (member, recovery) => {
      const record = recordOf(losses, directory, [member], [...Object.keys(map.hosts), ...losses.lost]);
      const epoch = highestEpoch(losses) + 2 * EPOCH_GAP;
      map = completed({ ...map, epoch, generation, recovery, groups: { ...groups, [DIRECTORY]: record } });
      return directoryCodec.command.encode({ type: 'recover', map });
    });
    return map;
  }

  /** Each survivor stores the generation before any map has it, so that only absent hosts are excluded by it. */
  async #beginGeneration({ hosts }: Losses): Promise<number> {
    const { client, timeout } = this.#deps;
    const generation = nextGeneration(hosts.map(({ generations }) => generations));
    await Promise.all(
      hosts.map(({ address }) => callRecovery(client, address, 'EnterGeneration', generation, timeout)),
    );
    return generation;
  }

  async #settle(
    losses: Losses,
    id: string,
    status: MoveStatus | undefined,
    held: readonly KeyRange[],
    move: number,
  ): Promise<void> {
    const { client, groups, timeout } = this.#deps;
    const before = new KeySet(status?.held ?? []);
    const isGaining = held.some((range) => !before.covers(range));
    if (status?.halted === undefined) {
      if (!isGaining && before.ranges.every((range) => new KeySet(held).covers(range))) return;
      await this.#halt(losses, id);
    }
    const address = losses.groups.find((loss) => loss.id === id)?.newest?.host.address ?? '';
    const command = isGaining ? await callRecovery(client, address, 'RestoreCommand', id, timeout) : '';
    const orders = new GroupOrders(groups, this.#routes(losses));
    const { halted } = await orders.give(id, { type: 'settle', move, held }, Buffer.from(command, 'base64'));
    if (halted !== undefined) throw new AppError(STALE, `group ${id} knows of a later map: try again`);
  }
}

function directoryOf({ groups }: Losses): GroupLoss {
  return groups.find(({ id }) => id === DIRECTORY) as GroupLoss;
}

/** The cluster version of the directory or, if the directory has no survivor, the lowest of any shard. */
function serviceVersion(losses: Losses): number | undefined {
  const directory = directoryOf(losses);
  const groups = directory.newest === undefined ? losses.groups : [directory];
  const versions = groups.flatMap(({ newest }) => newest?.configuration.clusterVersion ?? []);
  return versions.length === 0 ? undefined : Math.min(...versions);
}

/** The shards that have a survivor but no majority. */
function unreadShards({ groups }: Losses): string[] {
  return groups
    .filter(({ id, hasMajority, newest }) => !hasMajority && newest !== undefined && id !== DIRECTORY)
    .map(({ id }) => id);
}

/** Whether the group was on a lost host, and had no keys but those of a move that its source still serves. */
function isLostTarget({ map, lost }: Losses, id: string): boolean {
  return (
    map.moves.some(({ target, phase }) => target === id && (phase === 'copy' || phase === 'cancel')) &&
    !map.shards.some(({ group }) => group === id) &&
    groupOf(map, id)?.hosts.some((host) => lost.includes(host)) === true
  );
}

/** The highest epoch that any host knows. Numbers of moves, of groups and of replicas are epochs too. */
function highestEpoch({ hosts }: Losses): number {
  const numbersOf = ({ maps, knownHosts, replicas }: HostState): number[] => [
    knownHosts.epoch,
    ...maps.map(({ epoch }) => epoch),
    ...replicas.flatMap(({ lastMove, group, id }) => [lastMove, epochOfGroup(group), numberOfReplica(id)]),
  ];
  return hosts.flatMap(numbersOf).reduce((a, b) => Math.max(a, b), 0);
}

/** The surviving host with the fewest replicas, and without data of the group. */
function hostForEmpty({ hosts, lost, map }: Losses, group: string): HostState {
  const drained = ({ id }: HostState): number => Number(map.hosts[id]?.isLeaving === true);
  const hasData = ({ replicas, stopped }: HostState): boolean =>
    stopped.includes(group) || replicas.some((each) => each.group === group && each.lastIndex > 0);
  const [host] = hosts
    .filter((each) => !lost.includes(each.id) && !hasData(each))
    .sort((a, b) => drained(a) - drained(b) || a.replicas.length - b.replicas.length);
  return host ?? refuse(`no host can take an empty replica of group ${group}: start a new one`);
}
