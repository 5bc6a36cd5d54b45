import { onlyClusterWithId } from '@lolraft/raft-client/client/internal';
import {
  type Clock,
  groupId,
  type GroupOptions,
  type MountedService,
  type RaftHost,
  systemClock,
  UnavailableError,
} from '@lolraft/raft-core';
import { type ClusterReport, problemLine, type StatusSource } from '@lolraft/raft-client/internal';
import { because, warnOfUnknownOptions, waitFor } from '@lolraft/raft-core/internal';
import type { AppWithHooks } from '../backup/app-hooks.js';
import { captureService } from '../backup/capture-service.js';
import { joinShards } from '../backup/join-shards.js';
import { StagedBackup } from '../backup/staged-backup.js';
import { DirectoryClient } from '../client/directory-client.js';
import { GroupClients } from '../client/group-clients.js';
import { GroupOrders } from '../client/group-orders.js';
import { DIRECTORY, observedDirectoryApp } from '../directory/directory-app.js';
import { MAX_GROUPS } from '../directory/limits.js';
import { mapService } from '../directory/map-service.js';
import { checkPolicy } from '../directory/policy.js';
import { EMPTY_MAP, isLaterGroup } from '../directory/shard-map.js';
import type { MoveStatus } from '../group/orders.js';
import { encodeShardQuery } from '../group/orders.js';
import { ShardApp } from '../group/shard-app.js';
import { warnings } from '../group/warnings.js';
import { holdsKey, type Key } from '../keys/key-range.js';
import { settledGroups, type ShardMonitor, SurveyMonitor } from '../monitor/shard-monitor.js';
import { shardStatusSource, type ShardStatusOptions } from '../monitor/status-source.js';
import { NO_HOSTS_KNOWN, statusWithoutMap } from '../monitor/status-without-map.js';
import { MoveCoordinator, COORDINATOR_TIMES } from '../moves/move-coordinator.js';
import { readGroupState } from '../reconcile/reconcile-group.js';
import { compareMaps } from '../recovery/compare-maps.js';
import { recoveryService } from '../recovery/recovery-service.js';
import { type MapClaim, refuseSecondMap } from '../recovery/second-map.js';
import { settleFork } from '../recovery/settle-fork.js';
import { type RelayCaller, relayService } from '../relay/relay-service.js';
import { relayedRole } from '../relay/relayed-role.js';
import { healthOf, type ServiceHealth } from '../survey/health.js';
import { ServiceView } from '../survey/service-view.js';
import { ShardSizes } from '../survey/shard-sizes.js';
import { surveyHost } from '../survey/survey.js';
import { RollbackBackups, rollbackService } from '../switch/rollback-backups.js';
import { ServiceSwitch } from '../switch/service-switch.js';
import { Conversion, groupsBeforeMap } from './conversion.js';
import { unconvertedProblem } from '../survey/findings.js';
import { HostNote } from './host-note.js';
import { HostReports } from './host-reports.js';
import { InitialGroups } from './initial-groups.js';
import { LocalReplicas } from './local-replicas.js';
import type { HostCallOptions, ShardRuntimeOptions } from './shard-runtime-options.js';
import { HostAgent } from './host-agent.js';

/** Timeout in milliseconds for checking whether a leader would refuse a replica on this host. */
const STATUS_TIMEOUT = 1_000;

/** The components of a started host. */
interface Running {
  readonly host: RaftHost;
  readonly caller: RelayCaller;
  readonly directory: DirectoryClient;
  readonly groups: GroupClients;
  readonly coordinator: MoveCoordinator;
  readonly agent: HostAgent;
  readonly note: HostNote;
  readonly clock: Clock;
  readonly sizes: ShardSizes;
  /** The addresses of this host and others, as known at its start. */
  readonly endpoints: readonly string[];
  readonly conversion: Conversion;
  readonly serviceSwitch: ServiceSwitch | undefined;
  readonly onClaim: (claim: MapClaim) => Promise<void>;
  readonly stopListening: () => void;
}

export const SHARD_RUNTIME_OPTIONS = {
  initial: true,
  members: true,
  endpoints: true,
  app: true,
  zone: true,
  replicas: true,
  policy: true,
  quota: true,
  conversionObstacle: true,
  first: true,
  cuts: true,
  restore: true,
  firstSnapshot: true,
  times: { interval: true, removeAfter: true, spreadLeaders: true },
  clock: true,
  onTrouble: true,
  log: true,
};

/**
 * Makes a `RaftHost` part of a sharded service. Start the host without groups, and with this object's `storedGroups`
 * and `services`. Then `begin` runs the groups that the shard map places on it, and coordinates moves while the host
 * leads the directory.
 */
export class ShardRuntime implements AsyncDisposable {
  /** The options with which each group of the service starts. */
  readonly storedGroups: (group: string) => GroupOptions;
  readonly services: readonly MountedService[];
  readonly #options: ShardRuntimeOptions;
  readonly #reports: HostReports;
  readonly #apps = new Map<string, ShardApp>();
  readonly #backup: StagedBackup;
  #directoryApp: ReturnType<typeof observedDirectoryApp> | undefined;
  #hasAppliedBootstrap = false;
  #running: Running | undefined;
  #monitor: SurveyMonitor | undefined;
  #endStart: (() => void) | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: ShardRuntimeOptions) {
    warnOfUnknownOptions('ShardRuntime', options, SHARD_RUNTIME_OPTIONS);
    this.#options = options;
    checkPolicy(options.policy ?? {});
    // A host that is starting has not read its note yet.
    const isNewService = (): boolean => this.#running?.note.isNewService ?? true;
    const onBootstrap = (): void => void (this.#hasAppliedBootstrap = true);
    const { first = 'main' } = options;
    this.#backup = new StagedBackup({
      newApp: options.app,
      snapshot: () => this.#readSnapshot(first),
      onCloseError: (error) => options.onTrouble?.('the backup that is restored', error),
    });
    this.storedGroups = (group) => {
      if (group === DIRECTORY)
        return { app: (this.#directoryApp = observedDirectoryApp(EMPTY_MAP, isNewService, onBootstrap)) };
      const app = new ShardApp(options.app(group), {
        begins: isLaterGroup(group) ? 'with nothing' : 'with everything',
        backup: group === first ? this.#backup : undefined,
      });
      this.#apps.set(group, app);
      return { app };
    };
    this.#reports = new HostReports({
      running: () => this.#running,
      begun: () => this.#started,
      appOf: (group) => this.#apps.get(group),
      hooks: options.app as AppWithHooks,
      quota: options.quota,
      onTrouble: options.onTrouble,
    });
    const hooks: AppWithHooks = options.app;
    const { holdEffects, describeBuild } = hooks;
    const { clock = systemClock() } = options;
    this.services = [
      { ...mapService(this.#reports), isStarting: () => this.#running === undefined },
      recoveryService({
        running: () => this.#started,
        groupOptions: this.storedGroups,
        zone: options.zone,
        shardApp: (group) => this.#apps.get(group),
        directoryApp: () => this.#directoryApp,
        onClaim: (claim) => this.#started.onClaim(claim),
      }),
      relayService({
        map: () => this.#reports.routes(),
        caller: () => this.#started.caller,
        roleOf: (request) => relayedRole(request, this.#started.host.services, this.#apps.values(), hooks),
      }),
      ...(holdEffects ? [captureService({ host: () => this.#started.host, clock, holdEffects })] : []),
      ...(describeBuild ? [this.#rollbackService()] : []),
      ...(options.app.services ?? []),
    ];
  }

  /**
   * @internal `services`, for a host that does not listen yet. One that has run before serves no call until `begin`
   * has compared its address with the stored one, because its directory would lead the clients of a copy elsewhere.
   */
  servicesOf(host: RaftHost): readonly MountedService[] {
    host.copyGuard.holdsCalls = true;
    if (host.note !== undefined) this.#endStart = host.copyGuard.refuse(startingError());
    return this.services;
  }

  #rollbackService(): MountedService {
    const warn = warnings(this.#options);
    return rollbackService({
      clientOptions: () => ({ ...this.#started.caller, endpoints: this.#started.endpoints }),
      store: (backup, signal) => this.#started.host.saveRollbackBackup(backup, signal),
      log: (line) => warn(line, line),
    });
  }

  /** @internal A readable reason why this host does not follow the map, if it does not. */
  get problem(): string | undefined {
    return this.#running?.agent.problem;
  }

  /** @internal How far the restore of a backup has come, while shards are missing. */
  get restoreProblem(): string | undefined {
    const progress = this.#apps.get(this.#options.first ?? 'main')?.holdings.standing().restoreProgress;
    if (progress === undefined && this.directory?.recent.isRestoring !== true) return undefined;
    const text = progress ? `${progress.done} of ${progress.total} shards are restored` : 'shards are being restored';
    const isFull = this.#options.quota?.().isFull === true;
    return `${text}: ${isFull ? 'a host with a full quota takes no further one, so raise the quotas' : 'wait'}`;
  }

  /** @internal Waits until all shards are restored, and never rejects. Missing shards would fail a scheduled backup. */
  async untilRestored(signal: AbortSignal): Promise<void> {
    const { clock = systemClock(), times } = this.#options;
    while (this.restoreProblem !== undefined && !signal.aborted)
      await waitFor(clock, times?.interval ?? COORDINATOR_TIMES.interval, signal);
  }

  /** @internal How many split keys a restored backup brings. Infinity if it is staged: it allows no others. */
  get restoredSplits(): number {
    return this.#isStaging ? Infinity : (this.#apps.get(this.#options.first ?? 'main')?.boundaries.length ?? 0);
  }

  get #isStaging(): boolean {
    return this.#apps.get(this.#options.first ?? 'main')?.holdings.standing().staged !== undefined;
  }

  /** Reads a group's stored snapshot. No signal ends the read: a host takes snapshots after this runtime has closed. */
  async *#readSnapshot(group: string): AsyncGenerator<Uint8Array, void> {
    for await (const { bytes } of this.#started.host.group(group).readSnapshot(new AbortController().signal))
      yield bytes;
  }

  /** @internal What the conversion to shards waits for. As a note of the node, it reaches nodes without shards too. */
  get conversionProblem(): string | undefined {
    if (this.#running === undefined) return undefined;
    const { host, conversion, directory } = this.#running;
    const first = host.groups.get(groupId(this.#options.first ?? 'main'));
    const unconverted = unconvertedProblem(directory.known, first?.status().membership);
    return conversion.problem ?? (unconverted && problemLine(unconverted));
  }

  /** @internal While this host leads the directory: what keeps the logs of calls of a declared app from ending. */
  get switchObstacles(): readonly string[] {
    const { host, serviceSwitch } = this.#running ?? {};
    return host?.groups.get(groupId(DIRECTORY))?.isLeader === true ? (serviceSwitch?.obstacles ?? []) : [];
  }

  /** @internal Addresses by which clients in this process reach the service. Empty until `begin`. */
  get endpoints(): readonly string[] {
    return this.#running?.endpoints ?? [];
  }

  /** @internal Counts a call of a mounted service towards the load of a shard, as commands and queries count. */
  countCall(group: string, key: Key): void {
    this.#apps.get(group)?.calls.add(key);
  }

  /** @internal As `ShardAdmin.health`. */
  async health(): Promise<ServiceHealth> {
    const { map, reports } = await this.#reports.survey();
    return healthOf(new ServiceView(map, reports));
  }

  /** The metrics of the service, and what this host needs to be ready. The first call begins surveys of all hosts. */
  monitor(): ShardMonitor {
    const { clock = systemClock(), times, onTrouble } = this.#options;
    const intervalPerHost = 2 * (times?.interval ?? COORDINATOR_TIMES.interval);
    const refusal = (): string | undefined => this.#running?.agent.refusal;
    const sources = { health: () => this.health(), ownGroups: () => this.ownGroups, refusal };
    this.#monitor ??= new SurveyMonitor({ ...sources, clock, intervalPerHost, onTrouble });
    if (this.#running !== undefined && this.#closing === undefined) this.#monitor.start();
    return this.#monitor;
  }

  /**
   * What a `StatusPage` of `@lolraft/node` shows of the service. It wakes no quiescent shard.
   * @throws {InvalidArgumentError}
   */
  statusSource(options: ShardStatusOptions = {}): StatusSource {
    return shardStatusSource(
      {
        survey: () => this.#reports.survey(),
        self: () => ({ id: this.#started.host.id, report: () => this.#reports.report() }),
        withoutMap: () => this.#statusWithoutMap(),
      },
      options,
    );
  }

  async #statusWithoutMap(): Promise<ClusterReport> {
    const { host, caller } = this.#started;
    const { first = 'main', conversionObstacle } = this.#options;
    if (groupsBeforeMap(host, first) === undefined) return NO_HOSTS_KNOWN;
    const { members } = host.group(first).status().membership;
    return statusWithoutMap(host.id, members, { ...caller, group: first }, conversionObstacle?.());
  }

  async #initialSplits(host: RaftHost, first: string): Promise<readonly Key[]> {
    const wanted = (await this.#options.cuts?.(host)) ?? [];
    const { neededSplits }: AppWithHooks = this.#options.app;
    // This host may not have the restored state yet.
    await host.group(first).read(encodeShardQuery({ type: 'standing' }));
    const needed = neededSplits?.(first) ?? [];
    // A needed split is at the first key of a saved shard, so that shard's boundary would only add an empty one.
    const boundaries = (this.#apps.get(first)?.boundaries ?? []).filter((from, i, all) =>
      needed.every((key) => !holdsKey({ from, to: all[i + 1] }, key)),
    );
    // The first group and the directory count towards the limit, and the boundaries of a backup are optional.
    const capacity = Math.max(0, MAX_GROUPS - 2 - wanted.length - needed.length);
    const added = [...needed, ...boundaries.slice(0, capacity)];
    return added.length === 0 ? wanted : [...new Set([...wanted, ...added])].sort();
  }

  /** @internal See `MonitorDeps.ownGroups`. */
  get ownGroups(): readonly string[] | undefined {
    if (this.#running === undefined) return undefined;
    const { host, directory, agent, note } = this.#running;
    // A host that does not follow the map, or has only an inferred one, continues with its current groups.
    if (agent.problem !== undefined || (note.hasSeenMap && directory.recent.isInferred === true))
      return [...host.groups.keys()];
    return settledGroups(directory.committed, host.id) ?? groupsBeforeMap(host, this.#options.first ?? 'main');
  }

  get #started(): Running {
    if (this.#running === undefined) throw startingError();
    return this.#running;
  }

  /** The map of shards. Undefined until `begin`. */
  get directory(): DirectoryClient | undefined {
    return this.#running?.directory;
  }

  /** Resolves when the host has started. New groups are created later. @throws {RaftError} Close the host then. */
  async begin(host: RaftHost, allOptions: HostCallOptions): Promise<DirectoryClient> {
    warnOfUnknownOptions('ShardRuntime.begin', allOptions, { clients: true, credential: true });
    const { clients, credential } = allOptions;
    const { initial, members, clock = systemClock(), times = {}, onTrouble, zone, app } = this.#options;
    const warn = warnings(this.#options);
    const { restore: backup, firstSnapshot } = this.#options;
    const restore = firstSnapshot ?? (backup && joinShards(backup, app, (text) => warn('restore', text)));
    const {
      first = 'main',
      replicas = 3,
      endpoints: configuredEndpoints = members.map(({ address }) => address),
      policy,
    } = this.#options;
    const note = new HostNote(host);
    const { onRestoring, onMap, describeBuild: build }: AppWithHooks = app;
    onRestoring?.(note.isRestoring);
    host.useRemovalTimes((node) => this.directory?.committed.removals?.find(({ id }) => id === node)?.time);
    host.useHosts((node) => {
      const map = this.directory?.recent;
      return map === undefined || map.epoch === 0 ? undefined : Object.hasOwn(map.hosts, node);
    });
    if (!host.hasSnapshotStore)
      warn(
        'snapshots',
        `${host.id} has no snapshot store, so ITS LOGS GROW UNTIL THE DISK IS FULL. ` +
          'Give the host the option `snapshots`, such as a FsSnapshots of @lolraft/snapshot-fs.',
      );
    const bootstrapOptions = {
      host,
      initial,
      members,
      first,
      restore,
      groupOptions: this.storedGroups,
      warn,
      onTrouble,
    };
    const initialGroups = new InitialGroups(bootstrapOptions);
    const stopJoining = await initialGroups.create();
    const stopForgetting = host.events.on('groupChanged', ({ group, change }) => {
      if (change === 'removed') this.#apps.delete(group);
      if (change === 'removed' && group === first) void this.#backup.close();
    });
    const end = new AbortController();
    const sizes = new ShardSizes(clock, end.signal, (error) => onTrouble?.('the size of a shard', error));
    const stopListening = (): void => {
      end.abort();
      stopJoining();
      stopForgetting();
    };
    const endpoints = [...new Set([...configuredEndpoints, ...note.addresses, host.address])];
    // Another service may run at a host's address. Its groups have the same names, and their members would pass for
    // those of this service: this host would then delete its replicas.
    const transport = onlyClusterWithId(host.clusterId, clients, {
      credential,
      groups: [first, DIRECTORY],
      onOther: (address, cluster) => {
        this.#running?.agent.foundOtherCluster(cluster);
        throw new UnavailableError(`${address} runs another cluster`, 'not_applied');
      },
    });
    const caller = { transport, clock, ...(credential === undefined ? undefined : { credential }) };
    const directory = new DirectoryClient({ ...caller, endpoints });
    directory.isReplaced = (map) => map.id === note.mapId && (map.generation ?? 0) < note.generation;
    const interval = times.interval ?? COORDINATOR_TIMES.interval;
    const conversion = new Conversion({
      ...bootstrapOptions,
      caller: { ...caller, endpoints: configuredEndpoints },
      obstacle: this.#options.conversionObstacle,
      knowsMap: () => directory.known.epoch > 0,
      interval,
    });
    const groups = new GroupClients(caller);
    const common = { directory, clock, times, ...(onTrouble === undefined ? undefined : { onTrouble }) };
    const backups = new RollbackBackups(groups, clock);
    const saveBackups = backups.save.bind(backups);
    const onObstacle = (text: string): void => warn(text, `the logs of calls cannot end yet, because ${text}`);
    const serviceSwitch = build && new ServiceSwitch({ directory, groups, build, saveBackups, onObstacle });
    const coordinator = new MoveCoordinator({
      ...common,
      groups,
      serviceSwitch,
      keepsKeys: (group) => group === first && this.#options.conversionObstacle?.() !== undefined,
      isActive: () => host.groups.get(groupId(DIRECTORY))?.isLeader === true,
    });
    const localReplicas = new LocalReplicas({
      host,
      onTrouble,
      groupOptions: this.storedGroups,
      clusterVersion: () => directory.clusterVersion(),
      ownStanding: (group) => this.#apps.get(group)?.holdings.standing(),
      standing: (map, group) => new GroupOrders(groups, map).standing(group),
      members: async (map, group) =>
        (await groups.call(group, map, (client) => readGroupState(client, map, group))).membership.members,
      recentMembers: async (map, group) =>
        (await groups.call(group, map, (client) => client.status(undefined, { timeout: STATUS_TIMEOUT }))).membership
          .members,
    });
    const agent = new HostAgent({
      ...common,
      host,
      note,
      policy,
      hasAppliedBootstrap: () => this.#hasAppliedBootstrap,
      replicas: localReplicas,
      onMap: (map) => {
        groups.retain(map);
        onRestoring?.(map.isRestoring === true);
        onMap?.(map);
      },
      fetchRegistered: (map) => surveyHost(host.id, map, groups),
      warn,
      bootstrap: {
        group: first,
        directory: DIRECTORY,
        replicas: () => (typeof replicas === 'number' ? replicas : replicas(host)),
        cuts: () => this.#initialSplits(host, first),
        isRestoring: () => this.#isStaging,
        inherited: () => this.#apps.get(first)?.inherited,
      },
      ...(zone === undefined ? undefined : { zone }),
    });
    const parts = { directory, groups, coordinator, agent, note, conversion, sizes, serviceSwitch };
    const onClaim = async (claim: MapClaim): Promise<void> => {
      await refuseSecondMap(claim, { host, note, directory, initialGroups, warn });
      if (claim.map !== undefined && claim.map === note.mapId) await agent.stopIfExcluded(claim.generation);
    };
    this.#running = { ...parts, host, caller, clock, endpoints, onClaim, stopListening };
    await agent.stopIfExcluded();
    conversion.start();
    coordinator.start();
    agent.start();
    this.#endStart?.();
    this.#monitor?.start();
    compareMaps({ host, note, agent, directory, caller, interval, warn, signal: end.signal }).catch((error: unknown) =>
      onTrouble?.('the comparison of maps with other hosts', error),
    );
    const moveStatuses = (): MoveStatus[] => [...this.#apps.values()].map(({ holdings }) => holdings.standing());
    settleFork({ host, directory, standings: moveStatuses, caller, interval, onTrouble, signal: end.signal }).catch(
      (error: unknown) => onTrouble?.('the recovery of the shards', error),
    );
    return directory;
  }

  /** Stops all background work. Call it before the host closes. Idempotent. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    if (this.#running === undefined) return;
    const { directory, groups, coordinator, agent, conversion, stopListening } = this.#running;
    stopListening();
    // Calls that are under way end with the clients.
    const ends = [coordinator.close(), agent.close(), conversion.close(), this.#backup.close()];
    if (this.#monitor !== undefined) ends.push(this.#monitor.close());
    await Promise.all([groups.close(), directory.close()]);
    await Promise.all(ends);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function startingError(): UnavailableError {
  return because('STARTING', new UnavailableError('the host is starting', 'not_applied'));
}
