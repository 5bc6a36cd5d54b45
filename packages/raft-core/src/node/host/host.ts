import { GroupNotFoundError, RaftError, type StorageFailedError } from '../../model/errors.js';
import { DEFAULT_GROUP, nodeId, type ClusterId, type GroupId, type NodeId } from '../../model/ids.js';
import { NO_GROUP, type ReceivedEnvelope } from '../../model/messages.js';
import { membersOf } from '../../model/configuration.js';
import { hostOfReplica, numberOfReplica, replicaId } from '../../model/replica-ids.js';
import { envelopeGroup, parseEnvelopeGroup } from '../../model/replica-names.js';
import type { BackupStatus, FailedCheck, HostCondition, NodeStatus } from '../../model/service.js';
import { BUILD_VERSIONS, type BuildVersions } from '../../model/versions.js';
import { callHandler } from '../../ports/call-handler.js';
import type { Clock } from '../../ports/clock.js';
import type { Mounting } from '../../ports/mounted-service.js';
import type { SnapshotStore } from '../../ports/snapshots.js';
import type { RaftStorage, StoredState } from '../../ports/storage.js';
import type { CallContext, PeerIdentity, PeerTraffic, Transport, TransportHandlers } from '../../ports/transport.js';
import { Contacts } from './contacts.js';
import { CopyGuard } from './copy-guard.js';
import { DiskWriter, type DiskWriterHandlers, type ReserveDeps } from '../disk/disk-writer.js';
import { FULL_RETRY_MS, retryDelayOf } from '../disk/reserve.js';
import { Elections } from './elections.js';
import { Events, type HostEvents } from '../events.js';
import type { GroupDriver } from '../group/group-driver.js';
import { establishIdentity } from '../bootstrap/bootstrap.js';
import { NO_CLUSTER } from '../bootstrap/init-service.js';
import { Forwarder } from '../calls/forwarder.js';
import { FoundMembers } from './found-members.js';
import type { RaftGroup } from '../group/group.js';
import { checkAddresses, checkOwnAddress } from '../bootstrap/group-bootstrap.js';
import {
  type FencedSurvivor,
  type ForcedRecovery,
  type Inspected,
  planRecovery,
} from '../../consensus/recovery/forced-recovery.js';
import { enterEra, fence } from '../group/enter-era.js';
import { HostGroups, type GroupCallOptions, type HostedGroup } from './host-groups.js';
import { checkedOptions, type CheckedHostOptions, closeAdapters } from './checked-options.js';
import type { GroupOptions, HostOptions, NewGroupOptions } from './host-options.js';
import { HostLiveness } from './host-liveness.js';
import type { ServiceDescription } from '../../model/service-description.js';
import type { HostServices } from './host-services.js';
import type { HostLimits } from '../limits.js';
import { LogMemory } from '../disk/log-memory.js';
import type { HandoverReason } from '../group/handover.js';
import { failedChecks } from '../calls/host-problems.js';
import { appVersionService } from '../app/app-version.js';
import { feedService } from '../feed/feed-service.js';
import { Mounts } from '../calls/mounts.js';
import { neededRole } from '../calls/needed-role.js';
import { Outbox } from './outbox.js';
import { PeerRequests } from './peer-requests.js';
import type { PendingWrite } from '../disk/pending-write.js';
import { ReplicaStorage } from '../disk/replica-storage.js';
import { restoreDigest, type RestoreSource } from '../bootstrap/restore.js';
import { Service } from '../calls/service.js';
import { noSnapshots } from '../calls/call-errors.js';
import { saveServiceBackup, serviceOwnerOf } from '../snapshots/rollback-backup.js';
import { Semaphore } from '../snapshots/transfer/semaphore.js';
import { type RemovalTimes, Revocations } from './revocations.js';
import { CurrentMembers, type HostCheck } from './current-members.js';
import { RecordedStart } from './start-history.js';
import { Scheduler } from './scheduler.js';
import { SnapshotAudit } from './snapshot-audit.js';
import { waitFor } from '../wait-for.js';
import { warnOfUnknownOptions } from '../../model/unknown-options.js';
import { dateOf, systemClock } from '../system-clock.js';
import { detached } from '../../internal/detached.js';

/** The restore sources of the groups that are not in the storage yet. */
function restoresOf(options: CheckedHostOptions, stored: StoredState): Map<GroupId, RestoreSource> {
  const known = new Set(stored.groups.map(({ group }) => group));
  const restores = new Map<GroupId, RestoreSource>();
  for (const [group, { restore }] of options.groups)
    if (restore !== undefined && !known.has(group)) restores.set(group, restore);
  return restores;
}

/** The options of a host, plus the services to mount beside the built-in one. */
export interface MountingHostOptions extends HostOptions {
  /** The app's services. A function is called after the groups are loaded and before the host listens. */
  readonly services?: Mounting<RaftHost>;
}

const GROUP_CALL_OPTIONS = { signal: true, whileListening: true, evenIfAbsent: true };
/** Checking a group takes microseconds, so a stream of status requests spends a few percent of a core on checks. */
const CHECKS_REUSE_MS_PER_GROUP = 0.25;

/**
 * One node: a transport, a storage and any number of groups. Inputs step the groups' consensus immediately. Their
 * effects are flushed together at the end of each turn of the event loop: one send per peer, and one disk write.
 */
export class RaftHost {
  readonly id: NodeId;
  readonly clusterId: ClusterId;
  /** @internal The id of the data directory, also if the host has no group. */
  readonly storeId: string;
  readonly events = new Events<HostEvents>();
  /** @internal */
  readonly copyGuard: CopyGuard = new CopyGuard(this);
  readonly #start: RecordedStart;
  readonly #clock: Clock;
  readonly #transport: Transport;
  #isListening = false;
  readonly #storage: RaftStorage;
  readonly #replicas: ReplicaStorage;
  readonly #snapshots: SnapshotStore | undefined;
  readonly #audit: SnapshotAudit | undefined;
  readonly #outbox: Outbox;
  readonly #requests: PeerRequests;
  readonly #forwarder: Forwarder | undefined;
  readonly #disk: DiskWriter;
  readonly #scheduler: Scheduler;
  readonly #groups: HostGroups;
  readonly #liveness: HostLiveness;
  readonly #contacts: Contacts;
  /** Fallback addresses of members, from the options and from `lookFor`. */
  readonly #fallbackAddresses: Map<NodeId, string>;
  readonly #found: FoundMembers;
  readonly #members: CurrentMembers;
  readonly #revocations: Revocations;
  readonly #service: Service;
  /** @internal Runs the checks of the option `problems`. */
  readonly failedChecks: () => readonly FailedCheck[];
  /**
   * @internal What a status request adds to the status of a group. Its checks look at all groups, and a survey or a
   * backup requests the status of each. So any group but the default one may get a recent result of the checks.
   */
  readonly condition: (group?: GroupId) => HostCondition;
  #lastChecks: { readonly result: HostCondition; readonly at: number } | undefined;
  /** @internal The state of the continuous backup. Set by that backup, which runs outside the core. */
  backupStatus: (() => BackupStatus) | undefined;
  /** @internal Set by the backup: whether the archive no longer needs a group's log up to an index. Never rejects. */
  isArchived: ((group: GroupId, index: number) => Promise<boolean>) | undefined;
  /** @internal Readiness and the last migration. Set by the monitoring, which runs outside the core. */
  deployStatus: (() => Pick<HostCondition, 'ready' | 'lastMigration'>) | undefined;
  #mounts = new Mounts([]);
  readonly #build: BuildVersions;
  #limits: HostLimits;
  #peers: ReadonlyMap<NodeId, string> = new Map();
  readonly #peersUp = new Set<NodeId>();
  /** The peers whose latest dial has found a build without the floor, each with the refusal. */
  readonly #outdatedPeers = new Map<string, string>();
  /** The message size limit that each peer announced when it connected, if any. */
  readonly #peerMessageLimits = new Map<NodeId, number>();
  #maxMessageBytes: number;
  #peersChanged = false;
  #hasSystemClock = false;
  /** No audit runs with a custom clock: that may not advance, so a store that hangs would block the shutdown. */
  #auditsSnapshots = false;
  #closing: Promise<void> | undefined;
  #shuttingDown: Promise<void> | undefined;
  #closed = false;

  private constructor(
    options: CheckedHostOptions,
    stored: StoredState,
    replicas: ReplicaStorage,
    clusterId: ClusterId,
    build: BuildVersions,
    start: RecordedStart,
  ) {
    this.id = options.id;
    this.#build = build;
    this.#start = start;
    this.#limits = options.limits;
    this.#maxMessageBytes = options.transport.capabilities.maxMessageBytes;
    this.clusterId = clusterId;
    this.storeId = stored.store;
    this.#clock = options.clock;
    this.#transport = options.transport;
    this.#storage = options.storage;
    this.#replicas = replicas;
    this.#snapshots = options.snapshots;
    this.#outbox = new Outbox(options.transport);
    this.#scheduler = new Scheduler(options.clock, () => {
      if (this.#peersChanged) this.#updatePeers();
      this.#outbox.flush();
      this.#disk.kick();
    });
    this.#requests = new PeerRequests(options.clock, start.incarnation, (to, group, message) => {
      this.#outbox.add(to, group, message);
      this.#scheduler.ask();
    });
    this.#liveness = new HostLiveness(
      {
        now: () => options.clock.now(),
        scheduler: this.#scheduler,
        send: (to, beat) => {
          this.#outbox.add(to, NO_GROUP, beat);
        },
      },
      options.consensus,
    );
    this.#scheduler.add(this.#liveness);
    this.#fallbackAddresses = new Map(options.members.map(({ id, address }) => [nodeId(id), address]));
    this.#contacts = new Contacts(options.id);
    this.events.on('state', ({ group, role }) => {
      if (role === 'leader') this.#found.consider(group);
    });
    if (options.forward !== undefined)
      this.#forwarder = new Forwarder(options.forward, () => this.#limits, options.clock);
    this.failedChecks = () => failedChecks(options.problems);
    this.condition = (group = DEFAULT_GROUP) => {
      const { size } = this.groups;
      const maxAge = group === DEFAULT_GROUP ? 0 : (size - 1) * CHECKS_REUSE_MS_PER_GROUP;
      if (this.#lastChecks === undefined || options.clock.now() - this.#lastChecks.at >= maxAge)
        this.#lastChecks = { result: this.#runChecks(), at: options.clock.now() };
      return { date: dateOf(options.clock), ...this.#lastChecks.result, ...(size > 1 && { groupCount: size }) };
    };
    this.#service = new Service(
      (group) => this.group(group),
      (group) => this.#driver(group),
      this.events,
      options.clock,
      () => this.#closed,
      () => this.#mounts,
      this.condition,
      () => this.#groups.running,
      async () => {
        const { storage } = options;
        await storage.eraseCompacted?.((step) => this.#disk.exclusively(step));
        return storage.eraseCompacted !== undefined || !storage.capabilities.durable;
      },
      async () => {
        await this.#audit?.request();
        this.#lastChecks = undefined;
      },
      this.copyGuard,
    );
    const handlers: DiskWriterHandlers = {
      onWritten: (group, write) => {
        this.#groups.drivers.get(group)?.written(write);
      },
      onHardState: (group, write) => {
        this.#groups.drivers.get(group)?.hardStateWritten(write);
      },
      onFailed: (error) => {
        this.#storageFailed(error);
      },
      onFull: (full) => {
        this.events.emit('diskFull', { full });
        // Set `lacksSpace` before the entries are stored: a follower that rests after that could not report it.
        const lacksSpace = full && options.storage.checkSpace !== undefined;
        for (const { consensus } of this.#groups.drivers.values()) consensus.setLacksSpace(lacksSpace);
      },
      onUnblocked: () => {
        for (const group of this.#groups.drivers.values()) group.diskFull(false);
      },
      onNoSpace: () => {
        for (const group of this.#groups.drivers.values()) group.diskFull(true);
      },
      onSlow: (milliseconds) => {
        this.events.emit('diskSlow', { milliseconds });
      },
      onDone: (batch, milliseconds) => {
        this.#diskWritten(batch, milliseconds);
      },
      onFree: () => {
        this.#scheduler.ask();
      },
    };
    const slowAfter = options.consensus.electionTimeoutMin / 2;
    this.#disk = new DiskWriter(replicas, options.clock, slowAfter, handlers, this.#reserveDeps(options));
    const services = this.#services(options);
    this.#groups = new HostGroups({ options, services, storage: replicas, disk: this.#disk, build }, stored);
    this.#revocations = new Revocations(this.#groups.drivers, options.groups.keys());
    const { clock, snapshots: store } = options;
    this.#audit = store && new SnapshotAudit({ clock, store, events: this.events, drivers: this.#groups.drivers });
    this.#members = new CurrentMembers(this.id, this.#groups.drivers, this.#revocations);
    this.#found = new FoundMembers(options.clock, this.#groups.running, options.transport);
    this.events.on('groupChanged', ({ group, change }) => {
      if (change !== 'started') this.#found.forget(group);
    });
  }

  /**
   * Loads the storage, bootstraps if configured to, listens, and starts the groups. When it resolves, the node
   * participates, but a leader may not be known yet.
   * @param build the cluster versions that this node supports, for tests of mixed-version clusters.
   * @throws {RaftError} that says what to do. The transport and the stores are closed then.
   */
  static start(input: MountingHostOptions, build: BuildVersions = BUILD_VERSIONS): Promise<RaftHost> {
    // A request may start the host, and its sockets would keep that context.
    return detached(() => RaftHost.#open(input, build));
  }

  static async #open(input: MountingHostOptions, build: BuildVersions): Promise<RaftHost> {
    let host: RaftHost | undefined;
    try {
      const options = checkedOptions(input);
      checkOwnAddress(options.id, options.members, options.transport);
      const replicas = new ReplicaStorage(options.storage);
      const stored = replicas.adopt(await options.storage.load());
      if (stored.identity === undefined) checkAddresses(options.id, options.members, options.transport);
      const restores = restoresOf(options, stored);
      const cluster = await establishIdentity(options.storage, stored, {
        ...options,
        restored: restores.size === 0 ? undefined : await restoreDigest(options.clock, restores),
        isAlreadyRestored: restores.size === 0 && [...options.groups.values()].some((g) => g.restore !== undefined),
      });
      const start = await RecordedStart.record(options.storage, stored, () => options.clock.random());
      host = new RaftHost(options, stored, replicas, cluster, build, start);
      await host.#begin(stored, options.services);
      host.#hasSystemClock = input.clock === undefined;
      host.#auditsSnapshots = host.#hasSystemClock || input.clock === systemClock();
      if (host.#auditsSnapshots) host.#audit?.start();
      await host.#awaitListening();
      return host;
    } catch (error) {
      if (host !== undefined) await host.close();
      else await closeAdapters(input);
      throw error;
    }
  }

  async #begin(stored: StoredState, mounting: Mounting<RaftHost>): Promise<void> {
    const { incarnation, shown } = this.#start;
    const { store } = stored;
    const identity = {
      cluster: this.clusterId,
      node: this.id,
      store,
      incarnation,
      ...(shown !== undefined && { history: shown }),
      clusterVersionMin: this.#build.min,
      clusterVersionMax: this.#build.max,
      maxMessageBytes: this.#transport.capabilities.maxMessageBytes,
      rests: true,
      responds: true,
    };
    try {
      await this.#groups.load(stored);
      const appVersions = appVersionService((group, version) => this.group(group).raiseAppVersion(version));
      const feeds = feedService((id) => this.#mounts.findGroup((group) => this.#driver(group), id));
      const services = typeof mounting === 'function' ? mounting(this) : mounting;
      this.#mounts = new Mounts([...services, appVersions, feeds], this.#forwarder);
      this.copyGuard.begin(this.#clock);
      await this.#transport.start(identity, this.#handlers());
      this.#isListening = true;
    } catch (error) {
      // If the storage fails too, the history keeps a start that no peer has met. That is harmless.
      await this.#start.undo().catch(() => undefined);
      throw error;
    }
    this.#groups.begin();
    this.#scheduler.ask();
  }

  /**
   * Waits while a sole voter listens for an older cluster, because programs rely on it leading right after its start.
   * Skipped with a custom clock, which may not advance.
   */
  async #awaitListening(signal?: AbortSignal): Promise<void> {
    const listening = this.#groups.soleVoterListensUntil - this.#clock.now();
    if (listening > 0 && this.#hasSystemClock) await waitFor(this.#clock, listening, signal);
  }

  #reserveDeps({ storage }: CheckedHostOptions): ReserveDeps | undefined {
    if (storage.checkSpace === undefined) return undefined;
    return {
      checkSpace: storage.checkSpace.bind(storage),
      shareOf: (group) => this.#groups.drivers.get(group)?.reserveShare ?? 0,
      retryDelay: () =>
        [...this.#groups.drivers.values()].reduce(
          (least, { consensus }) => Math.min(least, retryDelayOf(consensus.state)),
          FULL_RETRY_MS,
        ),
      freeSpace: () => this.#groups.drivers.forEach((group) => group.freeSpace()),
    };
  }

  #services(options: CheckedHostOptions): HostServices {
    const fetches = new Semaphore(options.limits.maxFetches);
    const limits = (): HostLimits => this.#limits;
    const maxMessageBytes = (): number => this.#maxMessageBytes;
    return {
      clock: this.#clock,
      checkAddress: (address) => this.#transport.checkAddress?.(address),
      transport: this.#transport,
      credential: options.credential,
      storage: this.#replicas,
      snapshots: this.#snapshots,
      fetches,
      get limits() {
        return limits();
      },
      get maxMessageBytes() {
        return maxMessageBytes();
      },
      tuneLimits: (tuned) => {
        this.#limits = tuned;
        fetches.resize(tuned.maxFetches);
      },
      forwarder: this.#forwarder,
      events: this.events,
      clusterId: this.clusterId,
      clusterName: 'name' in options.cluster ? options.cluster.name : undefined,
      requests: {
        request: (to, group, request, timeout) => {
          if (this.#excludes(group, to)) return Promise.resolve(undefined);
          return this.#requests.request(hostOfReplica(to), this.#envelopeGroup(to, group), request, timeout);
        },
      },
      peersUp: { has: (member) => this.#peersUp.has(hostOfReplica(member)) },
      peerOf: (member) => this.#groups.peerOf(member),
      now: () => this.#clock.now(),
      turns: this.#scheduler,
      logMemory: new LogMemory(() => this.#limits.maxCachedLogBytes),
      elections: new Elections(this.#scheduler, this.#clock),
      wake: (group) => {
        this.#scheduler.wake(group);
      },
      write: (group, effect) => {
        this.#disk.add(group, effect);
      },
      tidy: (group, housekeeping) => {
        this.#disk.addHousekeeping(group, housekeeping);
        this.#scheduler.ask();
      },
      dropWrites: (group) => {
        this.#disk.drop(group);
      },
      diskFull: () => this.#disk.full,
      address: () => (this.#isListening ? this.address : undefined),
      checkSpace: async (bytes) => await options.storage.checkSpace?.(bytes),
      isArchived: async (group, index) => (await this.isArchived?.(group, index)) ?? true,
      admitToDisk: (bytes, needsPeerReserve) => this.#disk.admit(bytes, needsPeerReserve),
      send: (member, group, message) => {
        if (message.type !== 'memberRemoved' && this.#excludes(group, member)) return;
        const to = hostOfReplica(member);
        this.#outbox.add(to, this.#envelopeGroup(member, group), this.#liveness.stamp(to, message));
      },
      companionsChanged: (group, peers) => {
        this.#liveness.set(group, peers.map(hostOfReplica));
      },
      beatsOf: (peer) => this.#liveness.beatsOf(hostOfReplica(peer)),
      contactsChanged: (group, members) => {
        this.#contacts.set(group, members);
        this.#peersChanged = true;
        this.#scheduler.ask();
      },
    };
  }

  #envelopeGroup(to: NodeId, group: GroupId): GroupId {
    return envelopeGroup(group, this.#replicas.numberOf(group), numberOfReplica(to));
  }

  /**
   * Reports the members that are refused for their build, which would otherwise only appear as not connected. Other
   * peers are left out, because a leader also dials nodes that it has removed.
   */
  #outdatedMembers(): FailedCheck[] {
    const isMember = (peer: string): boolean =>
      [...this.groups.values()].some((group) =>
        membersOf(group.configuration).some(({ id }) => hostOfReplica(id) === peer),
      );
    return [...this.#outdatedPeers]
      .filter(([peer]) => isMember(peer))
      .map(([peer, text]) => ({ name: 'peers', kind: 'check', severity: 'error', text, peers: [peer] }));
  }

  #excludes(group: GroupId, member: NodeId): boolean {
    return this.#revocations.excludes(group, this.#groups.peerOf(member)?.identity);
  }

  #handlers(): TransportHandlers {
    return {
      services: this.#mounts.services,
      roleOf: (request) => neededRole(request, this.#mounts.services, this.#groups.running),
      onMessages: (from, envelopes) => {
        this.copyGuard.onMessage();
        this.#liveness.recordActivity(from);
        for (const envelope of envelopes) this.#received(from, envelope);
      },
      knows: (peer) => [...this.#groups.drivers.values()].some((driver) => driver.knows(peer)),
      revocation: (node, certificateDate, as) => this.revocation(node, certificateDate, as),
      isMember: (node, certificateDate) => this.#members.has(node, certificateDate),
      onPeerUp: (peer) => {
        this.#outdatedPeers.delete(peer.node);
        if (peer.maxMessageBytes === undefined) this.#peerMessageLimits.delete(peer.node);
        else this.#peerMessageLimits.set(peer.node, peer.maxMessageBytes);
        this.#fitMessages();
        // A message from before the handshake does not say whether the group knows this peer's store (rule 22).
        this.#outbox.drop(peer.node);
        this.#peersUp.add(peer.node);
        this.#liveness.peerUp(peer);
        this.#requests.peerUp(peer);
        // A copied data directory without groups cannot record its refusal. The disk writer reports a failure, and
        // stops the host.
        if (this.#start.isUnmet && this.#groups.drivers.size > 0)
          this.#disk.exclusively(() => this.#start.noteMet()).catch(() => undefined);
        this.#groups.peerUp(peer);
        this.events.emit('peerUp', { peer: peer.node });
      },
      onPeerDown: (peer, reason, kind) => {
        if (!this.#peers.has(peer.node)) this.#peerMessageLimits.delete(peer.node);
        this.#peersUp.delete(peer.node);
        this.#outbox.drop(peer.node);
        this.#liveness.peerDown(peer.node);
        this.#requests.peerDown(peer.node);
        this.#groups.peerDown(peer.node);
        this.events.emit('peerDown', { peer: peer.node, reason, ...(kind !== undefined && { kind }) });
      },
      onFound: (node, address) => {
        this.events.emit('memberFound', { node, address });
        this.#found.add(node, address);
      },
      onOtherCluster: (peer, _address, cluster) => {
        if (cluster !== NO_CLUSTER) this.#groups.otherCluster(peer);
      },
      onOriginalRunning: () => this.#groups.originalRunning(),
      onDropped: (peer, messages) => {
        this.events.emit('messagesDropped', { peer, messages });
      },
      onRefused: (reason, remote, details) => {
        const { kind, dialled } = details ?? {};
        if (dialled !== undefined) this.copyGuard.onDialFailed(dialled);
        if (dialled !== undefined && kind === 'OUTDATED_BUILD') this.#outdatedPeers.set(dialled, reason);
        else if (dialled !== undefined) this.#outdatedPeers.delete(dialled);
        this.events.emit('connectionRefused', { reason, remote, ...details });
      },
      onCall: callHandler((request, context, end) => this.#service.handle(request, context, end)),
      onStream: (request, context) => this.#service.stream(request, context),
      onDuplex: (request, messages, context) => this.#service.duplex(request, messages, context),
    };
  }

  #received(from: PeerIdentity, { group: name, message }: ReceivedEnvelope): void {
    const route = name.includes('.') ? parseEnvelopeGroup(name) : undefined;
    const group = route?.group ?? name;
    const sender = route?.from ?? 0;
    const receiver = route?.to ?? 0;
    if (this.#revocations.excludes(group, from)) {
      const notice = this.#revocations.notice(group, from.node);
      // Two removed nodes would respond to each other for ever.
      if (notice === undefined || message.type === 'memberRemoved' || sender !== 0) return;
      this.#outbox.add(from.node, envelopeGroup(group, receiver, sender), notice);
      this.#scheduler.ask();
      return;
    }
    const running = this.#groups.drivers.get(group);
    // A message for another replica of the group has no effect (rule 19).
    const driver = running?.replica === receiver ? running : undefined;
    switch (message.type) {
      case 'hostBeat':
        this.#liveness.received(from, message);
        return;
      case 'peerRequest':
        void this.#requests.respond(
          from.node,
          envelopeGroup(group, receiver, sender),
          message,
          driver?.respond(message, replicaId(from.node, sender)),
        );
        return;
      case 'peerResponse':
        this.#requests.received(from.node, message);
        return;
      default:
        if (running === undefined) this.#groups.missed(group, from.node, message);
        else driver?.received(from, this.#liveness.admit(from, message), replicaId(from.node, sender));
    }
  }

  /** The address at which others reach this node. */
  get address(): string {
    return this.#transport.address;
  }

  /** @throws {GroupNotFoundError} */
  group(id: GroupId | string): RaftGroup {
    const group = this.#groups.running.get(id as GroupId);
    if (group === undefined) throw new GroupNotFoundError(id);
    return group;
  }

  #driver(id: GroupId): GroupDriver {
    const driver = this.#groups.drivers.get(id);
    if (driver === undefined) throw new GroupNotFoundError(id);
    return driver;
  }

  /** The running and failed groups. The map changes as groups come and go. */
  get groups(): ReadonlyMap<GroupId, RaftGroup> {
    return this.#groups.running;
  }

  /**
   * Calls a method of a mounted service as a client would. Use it to expose the service over another protocol.
   * @throws {MethodNotFoundError | RaftError}
   */
  async invoke(service: string, method: string, payload: Uint8Array, caller: CallContext): Promise<Uint8Array> {
    this.copyGuard.check();
    return (await this.#mounts.call({ type: 'invoke', service, method, payload }, caller)).value;
  }

  /** Every group that the storage of this host holds, in whatever state. */
  listGroups(): HostedGroup[] {
    return this.#groups.list();
  }

  /** @internal The item of `listGroups` for one group, without the cost of the list. */
  findGroup(id: GroupId): HostedGroup | undefined {
    return this.#groups.find(id);
  }

  #runChecks(): HostCondition {
    const problems = [...this.failedChecks(), ...this.#outdatedMembers(), ...(this.#audit?.problems() ?? [])];
    const backup = this.backupStatus?.();
    return { ...(problems.length > 0 && { problems }), ...(backup && { backup }), ...this.deployStatus?.() };
  }

  /** @internal The use of two limits: the connections of this host's clients, and the sessions of its fullest group. */
  clientUsage(): { readonly name: 'connections' | 'sessions'; readonly used: number; readonly limit: number }[] {
    const connections = this.#transport.clientConnections?.();
    let sessions: RaftGroup['sessionUsage'] = { used: 0, limit: 1 };
    for (const { sessionUsage: each } of this.groups.values())
      if (each.used / each.limit > sessions.used / sessions.limit) sessions = each;
    return [
      { name: 'sessions', ...sessions },
      ...(connections ? [{ name: 'connections', ...connections } as const] : []),
    ];
  }

  /** @internal The stored groups that do not run, apart from those that are being created, started or removed. */
  stoppedGroups(): GroupId[] {
    return this.#groups.listStopped();
  }

  /**
   * Creates a group on this host: either a new group, on each of its initial members, or a replica of a group that
   * runs elsewhere. Resolves when the group runs here. A leader may not be known yet.
   * @throws {GroupExistsError} if the host already has the group, running or not.
   * @throws {GroupRemovedError} if the group was removed from this host, unless it joins with a higher `replica`.
   * @throws {StorageFullError | InvalidArgumentError} Nothing was changed.
   */
  createGroup(id: GroupId | string, options: NewGroupOptions, call: GroupCallOptions = {}): Promise<RaftGroup> {
    warnOfUnknownOptions('RaftHost.createGroup', call, GROUP_CALL_OPTIONS);
    const created = this.#groups.create(id, options, call);
    if (!this.#hasSystemClock || call.whileListening === true || options.members?.length !== 1) return created;
    return created.then(async (group) => {
      await this.#awaitListening(call.signal);
      return group;
    });
  }

  /**
   * Starts a group that was stopped, that has failed, or that this host was started without. The group resumes from
   * its stored data.
   * @param options Must have an app that no other group uses.
   * @throws {GroupNotFoundError | GroupExistsError | GroupRemovedError}
   */
  startGroup(id: GroupId | string, options: GroupOptions, call: GroupCallOptions = {}): Promise<RaftGroup> {
    warnOfUnknownOptions('RaftHost.startGroup', call, GROUP_CALL_OPTIONS);
    return this.#groups.start(id, options, call);
  }

  /**
   * Transfers the group's leadership if this host has it, and stops the group here. Its data stays, and the other
   * members continue as if this host were down. Resolves when all its work has ended. Does nothing if it is already
   * stopped.
   * @throws {GroupNotFoundError}
   */
  stopGroup(id: GroupId | string): Promise<void> {
    return this.#groups.stop(id);
  }

  /**
   * @internal Unsafe: makes this replica the only voter of a group that has permanently lost its majority. Its entire
   * log becomes committed. The group keeps running.
   * @throws {GroupNotFoundError | UnavailableError | InvalidArgumentError}
   */
  async recoverGroup(id: string, recovery: ForcedRecovery): Promise<void> {
    const driver = this.#groups.driverOf(id);
    await enterEra(driver, planRecovery(driver.consensus.state, this.address, recovery));
  }

  /**
   * @internal Prepares this replica to stay a member when another one is recovered. From now on, it ignores the others.
   * @throws {GroupNotFoundError | UnavailableError}
   */
  async fenceGroup(id: string, inspected: Inspected): Promise<FencedSurvivor> {
    return await fence(this.#groups.driverOf(id), inspected);
  }

  /**
   * Stops a group on this host and permanently deletes its log, votes and snapshots. Its id cannot be used here again.
   * If the other members should continue, remove this host from the membership first (see
   * `RaftGroup.changeMembership`). An interrupted removal resumes at the next call or host start. Does nothing if the
   * group is already removed.
   * @throws {GroupNotFoundError}
   * @throws {SnapshotStoreError} if its snapshots cannot be deleted now.
   */
  removeGroup(id: GroupId | string, call: GroupCallOptions = {}): Promise<void> {
    warnOfUnknownOptions('RaftHost.removeGroup', call, GROUP_CALL_OPTIONS);
    return this.#groups.remove(id, call);
  }

  /** @internal The number of the last replica of a group that was removed from this host, and has not returned. */
  removedReplica(id: GroupId): number | undefined {
    return this.#groups.removedReplica(id);
  }

  status(): NodeStatus[] {
    return [...this.#groups.running.values()].map((group) => group.status());
  }

  /** Whether the storage has refused a write for lack of space and has had no space above its reserve since. */
  get diskFull(): boolean {
    return this.#disk.full;
  }

  /**
   * @internal A text that the data directory keeps for the code that places groups on this host. A storage
   * without `writeNotes` keeps it only until the host closes.
   */
  get note(): string | undefined {
    return this.#start.note;
  }

  /**
   * @internal Resolves when the note is durable.
   * @throws {InvalidArgumentError} if the note has more than about 2,500 bytes as JSON.
   * @throws {StorageFailedError | StorageFullError}
   */
  writeNote(note: string): Promise<void> {
    return this.#disk.exclusively(() => this.#start.writeNote(note));
  }

  /** @internal As `TransportHandlers.revocation`, for the other ports of this node. */
  revocation(node: NodeId, certificateDate: number, as: 'peer' | 'client'): string | undefined {
    return this.#revocations.check(node, certificateDate, as);
  }

  /** @internal For the code that places groups on this host: these removals count, and those of groups do not. */
  useRemovalTimes(times: RemovalTimes): void {
    this.#revocations.times = times;
  }

  /** @internal The members of this group are the cluster's nodes. No other group accepts or revokes a certificate. */
  useNodesGroup(group: GroupId): void {
    this.#revocations.nodesGroup = group;
  }

  /** @internal For a group that this host may be added to later: emits `groupMissing` again at the next message. */
  reportAgain(group: GroupId): void {
    this.#groups.reportAgain(group);
  }

  /** @internal For the code that places groups on this host: these hosts count as members too. */
  useHosts(isHost: HostCheck): void {
    this.#members.isHost = isHost;
  }

  /** @internal Without a snapshot store, no log is ever compacted. */
  get hasSnapshotStore(): boolean {
    return this.#snapshots !== undefined;
  }

  /**
   * @internal Stores a backup of all shards for the release before, in place of an earlier one. An erasure deletes it.
   * @returns where it is, for people. @throws whatever the snapshot store or `backup` throws.
   */
  async saveRollbackBackup(backup: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<string> {
    if (this.#snapshots === undefined) throw noSnapshots();
    const owner = serviceOwnerOf({ cluster: this.clusterId, node: this.id });
    return saveServiceBackup({ store: this.#snapshots, clock: this.#clock, owner }, backup, signal);
  }

  /** @internal Whether this host closes its groups, or has closed them. */
  get isClosing(): boolean {
    return this.#closing !== undefined;
  }

  /** @internal The services that are mounted. */
  get services(): readonly ServiceDescription[] {
    return this.#mounts.services;
  }

  /** The traffic to and from each peer since the start. Undefined if the transport does not count it. */
  traffic(): ReadonlyMap<NodeId, PeerTraffic> | undefined {
    return this.#transport.traffic?.();
  }

  /**
   * Adds fallback addresses for members that do not respond at their configured ones, such as after a network was
   * renumbered. The `members` option supplies the first fallbacks. A member that is found at one is moved there in the
   * configuration.
   */
  lookFor(members: ReadonlyMap<NodeId, string>): void {
    for (const [id, address] of members) this.#fallbackAddresses.set(hostOfReplica(id), address);
    this.#peersChanged = true;
    this.#scheduler.ask();
  }

  #updatePeers(): void {
    this.#peersChanged = false;
    const { peers } = this.#contacts;
    this.#transport.setPeers(peers, this.#fallbackAddresses);
    this.#peers = peers;
    this.#fitMessages();
    this.#forwarder?.keep(new Set(peers.values()));
  }

  /**
   * Adopts the smallest message size limit of all peers. A message that a peer cannot receive would be resent forever.
   */
  #fitMessages(): void {
    let limit = this.#transport.capabilities.maxMessageBytes;
    for (const [peer, bytes] of this.#peerMessageLimits) if (this.#peers.has(peer)) limit = Math.min(limit, bytes);
    if (limit === this.#maxMessageBytes) return;
    this.#maxMessageBytes = limit;
    for (const group of this.#groups.drivers.values()) group.fitMessages();
  }

  #diskWritten(batch: readonly PendingWrite[], milliseconds: number): void {
    if (!this.events.isWatched('diskWritten')) return;
    let entries = 0;
    let bytes = 0;
    for (const { size } of batch) {
      entries += size.entries;
      bytes += size.bytes;
    }
    this.events.emit('diskWritten', { milliseconds, groups: batch.length, entries, bytes });
  }

  #storageFailed(error: StorageFailedError): void {
    for (const group of this.#groups.drivers.values()) group.stop(error);
    this.#scheduler.ask();
  }

  /**
   * Transfers leadership, so that the other nodes need not wait for an election timeout, and closes. A leader first
   * has its last writes compared. Each of the two steps takes at most its group's `electionTimeoutMin`. A replica
   * that serves results which others lack also takes a snapshot, and so does one whose snapshot is missing. Before
   * that, a declared app's handlers may finish.
   */
  shutdown(): Promise<void> {
    // If the host is already closing, return that promise.
    this.#shuttingDown ??= this.#closing ?? this.#handOverAndClose();
    return this.#shuttingDown;
  }

  async #handOverAndClose(): Promise<void> {
    const audited = this.#auditsSnapshots ? this.#audit?.beforeShutdown() : undefined;
    await this.#handOver('stop');
    await audited;
    await this.close();
  }

  /**
   * Transfers the leadership of all groups, as the first step of `shutdown`. The node keeps running as a follower, so
   * pending calls can complete. It remains the leader if no other node takes over in time.
   */
  async handOver(): Promise<void> {
    await this.#handOver('transfer');
  }

  /** @internal `handOver` for a node that stops soon: its apps start no work again. */
  async handOverToStop(): Promise<void> {
    await this.#handOver('beforeStop');
  }

  /** @internal `handOverToStop` while the program finishes its calls. False if a group must lead until that ends. */
  drain(): Promise<boolean> {
    return this.#handOver('drain');
  }

  async #handOver(reason: HandoverReason): Promise<boolean> {
    const results = await Promise.all([...this.#groups.drivers.values()].map((group) => group.handover.run(reason)));
    return !results.includes(false);
  }

  /**
   * Settles pending calls, waits for the disk write in flight, and closes the transport and the storage. Idempotent.
   */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#groups.close();
    this.#closed = true;
    this.#audit?.stop();
    this.#found.close();
    this.#requests.close();
    this.#scheduler.close();
    // A group that stopped in this turn may have a final message, such as a removed leader's to its successor.
    this.#outbox.flush();
    // Give aborted service methods one turn to send their final responses.
    if (this.#mounts.close()) await new Promise<void>((resolve) => this.#clock.defer(resolve));
    const results = await Promise.allSettled([
      this.#transport.close(),
      this.#forwarder?.close(),
      this.#disk.close(),
      this.#snapshots?.close(),
    ]);
    await this.#groups.ended();
    results.push(...(await Promise.allSettled([this.#storage.close()])));
    this.events.clear();
    for (const result of results) {
      if (result.status === 'rejected')
        throw result.reason instanceof Error ? result.reason : new RaftError('INTERNAL', String(result.reason));
    }
  }

  /** Same as `shutdown`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.shutdown();
  }
}
