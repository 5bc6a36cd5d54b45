import { isTransferring } from '../../consensus/election/transfer.js';
import type { RaftLog } from '../../consensus/log/log.js';
import type { ConsensusState } from '../../consensus/state.js';
import type { AccessRole } from '../../model/access.js';
import { findMember, isJoint, membersOf, type Configuration } from '../../model/configuration.js';
import { copyBytes } from '../../model/copy-bytes.js';
import type { EntryBatch } from '../../model/entry-batch.js';
import { InvalidArgumentError, type RaftError } from '../../model/errors.js';
import type { GroupId, NodeId } from '../../model/ids.js';
import { copyChanges, type ConfigurationChange, type MemberChange } from '../../model/membership.js';
import { resolveMember } from '../../model/replica-ids.js';
import { replicaRequest } from '../../model/replica-numbers.js';
import {
  copyRequest,
  type NodeStatus,
  type SessionOperation,
  type Setting,
  type SettingValue,
  type SnapshotPart,
} from '../../model/service.js';
import type { CallContext } from '../../ports/transport.js';
import type { SessionTable } from '../../sessions/session-table.js';
import { rejectingRefusals } from '../app/refusals.js';
import type { Lead } from '../app/leads.js';
import { retryDuringChanges } from '../calls/retry-during-changes.js';
import { addReplicaAsLeader } from './add-replica.js';
import type {
  AddedReplica,
  AddReplicaOptions,
  ChangedMembership,
  ChangeOptions,
  TransferredLeadership,
  TuneOptions,
} from './administration.js';
import type { MemberOption } from '../bootstrap/bootstrap.js';
import { errorBeforeStart, PromiseSettle } from '../calls/bounded-call.js';
import { noSnapshots, notApplied } from '../calls/call-errors.js';
import type {
  CallerOptions,
  CommitOptions,
  ReadOptions,
  SessionOptions,
  ClientSessionInfo,
  ApplyOptions,
  WaitOptions,
  WriteOptions,
} from '../calls/call-options.js';
import type { Forward } from '../calls/forwarder.js';
import { followPages } from '../feed/follow.js';
import {
  type Feed,
  type FeedItem,
  checkFollowOptions,
  type FollowOptions,
  itemsOf,
  WATCH_OPTIONS,
  type WatchedResult,
  type WatchQueryOptions,
} from '../feed/items.js';
import { ReplicaReader } from '../feed/replica-reader.js';
import { watchPages } from '../feed/watch.js';
import type { GroupDriver, PendingCalls } from './group-driver.js';
import { refuseRemoval } from './keep-state.js';
import { followsLeader } from '../comparison/deps.js';
import type { WriteResult } from './proposals.js';
import type { ReadResult } from './read-queue.js';
import type { CompactionOptions } from '../snapshots/compaction-options.js';
import type { GroupSnapshots } from '../snapshots/group-snapshots.js';
import type { TakenSnapshot } from '../snapshots/snapshot-waiters.js';
import { changedSettings, listSettings, settingChanges, type NodeChanges, type Settings } from './settings.js';
import { groupStatus } from './status.js';
import { warnOfUnknownOptions } from '../../model/unknown-options.js';
import type { FrozenSessions } from '../../sessions/session-table.js';
import type { ResourceHeader } from '../snapshots/format/resource.js';

/** Whether all changes are moves to addresses that the members already have. */
function areNoOpMoves(changes: readonly ConfigurationChange[], configuration: Configuration): boolean {
  return (
    changes.length > 0 &&
    !isJoint(configuration) &&
    changes.every(
      (change) =>
        change.type === 'move' &&
        findMember(configuration, resolveMember(membersOf(configuration), change.id))?.address === change.address,
    )
  );
}

const WAIT_OPTIONS = { signal: true, timeout: true };
const CALLER_OPTIONS = { ...WAIT_OPTIONS, credential: true };
const SESSION_OPTIONS = { ...CALLER_OPTIONS, acknowledged: true };
const TUNE_OPTIONS = { ...CALLER_OPTIONS, expected: true };
const READ_OPTIONS = { ...CALLER_OPTIONS, level: true, room: true };
const CHANGE_OPTIONS = { ...TUNE_OPTIONS, force: true };
const ADD_REPLICA_OPTIONS = { ...CALLER_OPTIONS, after: true };
const WRITE_OPTIONS = { ...CALLER_OPTIONS, session: true, sequence: true, window: true, acknowledge: true };

/** One group on this host, as its callers see it. */
export class RaftGroup {
  readonly id: GroupId;
  readonly #driver: GroupDriver;
  readonly #stop: (driver: GroupDriver) => Promise<void>;

  /** Groups are made by their host, which gives the same `stop` to all. */
  constructor(driver: GroupDriver, stop: (driver: GroupDriver) => Promise<void>) {
    this.id = driver.id;
    this.#driver = driver;
    this.#stop = stop;
  }

  /**
   * Waits until this replica knows a leader, and resolves with its id. That may be another node, and may change at any
   * time. Other calls do not wait for an election, so call this before the first write.
   * @throws {RaftError} `DeadlineExceededError`, `AbortedError`, or the reason why the group has stopped.
   */
  async waitForLeader(options: WaitOptions = {}): Promise<NodeId> {
    if (typeof options !== 'object')
      throw new InvalidArgumentError('waitForLeader takes options, such as { timeout: 5_000 }');
    warnOfUnknownOptions('RaftGroup.waitForLeader', options, WAIT_OPTIONS);
    const { timeout = Infinity } = options;
    if (typeof timeout !== 'number' || Number.isNaN(timeout))
      throw new InvalidArgumentError('the timeout of waitForLeader must be a number of milliseconds');
    const ended = this.#driver.failure ?? errorBeforeStart(options);
    if (ended !== undefined) throw notApplied(ended);
    return this.consensusState.leader ?? (await this.#driver.leaderWaiters.add(options));
  }

  /**
   * Calls `work` whenever this replica becomes the leader, once it has applied all earlier terms. If `work` throws, the
   * host emits `leadFailed`, and calls it again after a pause. A stop fires the signal, and does not wait for the work.
   * @throws {InvalidArgumentError}
   */
  lead(work: (lead: Lead) => unknown): void {
    this.#driver.lead(work);
  }

  /**
   * Appends a command and waits until it is applied here. With `acknowledge: 'commit'` it waits only for the commit,
   * and returns no value. A follower forwards the write if `HostOptions.forward` is set. The payload is copied before
   * this returns.
   * @throws {AppError} if a `typedApp` refuses the command.
   * @throws {RaftError} `outcome` says whether the command may be applied anyway.
   */
  write(payload: Uint8Array, options?: ApplyOptions): Promise<WriteResult>;
  write(payload: Uint8Array, options: CommitOptions): Promise<WriteResult<undefined>>;
  write(
    payload: Uint8Array,
    options?: WriteOptions,
    origin?: CallContext,
  ): Promise<WriteResult<Uint8Array | undefined>>;
  write(
    payload: Uint8Array,
    options: WriteOptions = {},
    origin?: CallContext,
  ): Promise<WriteResult<Uint8Array | undefined>> {
    warnOfUnknownOptions('RaftGroup.write', options, WRITE_OPTIONS);
    const { app, writes, failure } = this.#driver;
    return new Promise((resolve, reject) =>
      writes.write(payload, options, failure, origin, rejectingRefusals(app, new PromiseSettle(resolve, reject))),
    );
  }

  /**
   * The role that a client needs to write this command.
   * @throws {RaftError} as `write` does, for an invalid command.
   */
  roleOfCommand(payload: Uint8Array): AccessRole {
    return this.#driver.writes.roleOfCommand(payload);
  }

  /** @internal For a node that stops: whenever it leads from now on, it refuses commands. Pending ones go on. */
  endCommands(): void {
    this.#driver.writes.takesCommands = false;
  }

  /** @internal See `RaftApp.roleOfQuery`. */
  roleOfQuery(request: Uint8Array): AccessRole {
    return this.#driver.writes.roleOfQuery(request);
  }

  /**
   * Opens, keeps alive or closes a session at the leader. Pass 0 as `session` to open one. See `WriteOptions`
   * for what a session guarantees.
   * @throws {RaftError} such as `TooManySessionsError` and `SessionExpiredError`.
   */
  session(
    operation: SessionOperation,
    session = 0,
    options: SessionOptions = {},
    origin?: CallContext,
  ): Promise<ClientSessionInfo> {
    warnOfUnknownOptions('RaftGroup.session', options, SESSION_OPTIONS);
    return this.#driver.writes.operate(operation, session, options, this.#driver.failure, origin);
  }

  /** Queries the app at the consistency level `options.level`. The payload is copied before this returns. */
  read(payload: Uint8Array, options: ReadOptions = {}): Promise<ReadResult> {
    warnOfUnknownOptions('RaftGroup.read', options, READ_OPTIONS);
    const { reads, failure } = this.#driver;
    const { room } = options;
    return new Promise((resolve, reject) => reads.read(payload, options, failure, { resolve, reject, room }));
  }

  /**
   * Yields each command that the app has got after the position `after`, once and in order, and then waits for more.
   * It works on every replica, and waits while that reaches no leader.
   * @throws {RaftError} from the loop: `PositionGoneError`, `ForeignPositionError`, or the reason why the replica has
   * stopped or refuses calls.
   */
  follow(options: FollowOptions = {}): Feed<FeedItem> {
    checkFollowOptions('RaftGroup.follow', options);
    const { after } = options;
    return itemsOf((signal) => followPages(new ReplicaReader(this.#driver, signal, false), after), options.signal);
  }

  /**
   * Yields the result of a query, which is linearizable, and then each time that commands have changed it. A slow
   * consumer gets only the newest.
   * @throws {RaftError} from the loop: the error of the query, or as `follow`.
   */
  watch(payload: Uint8Array, options: WatchQueryOptions = {}): Feed<WatchedResult> {
    warnOfUnknownOptions('RaftGroup.watch', options, WATCH_OPTIONS);
    const query = copyBytes(payload);
    return itemsOf((signal) => watchPages(new ReplicaReader(this.#driver, signal, false), query), options.signal);
  }

  /** @internal A read for the node's own checks. The app may refuse it, so it does not count as a call. */
  probe(payload: Uint8Array, options: CallerOptions): Promise<ReadResult> {
    const { reads, failure } = this.#driver;
    return new Promise((resolve, reject) => reads.read(payload, options, failure, { resolve, reject, isProbe: true }));
  }

  /**
   * Takes a snapshot of this node's applied state, and waits until `readSnapshot` can read it.
   * @throws {RaftError} if it cannot be stored, or the host has no snapshot store.
   */
  takeSnapshot(): Promise<TakenSnapshot> {
    return this.#unlessReplayIsNeeded() ?? this.#withSnapshots((snapshots) => snapshots.take());
  }

  /**
   * Compacts this node's log up to the applied state. An app with a durable state takes only a checkpoint for that,
   * and any other app a snapshot.
   * @throws {RaftError} as `takeSnapshot`.
   */
  checkpoint(): Promise<TakenSnapshot> {
    return this.#unlessReplayIsNeeded() ?? this.#withSnapshots((snapshots) => snapshots.checkpoint());
  }

  /** @internal Like `checkpoint`, but retains no trailing entries. */
  compact(): Promise<TakenSnapshot> {
    this.#driver.snapshots?.dropTrailing();
    return this.#withSnapshots((snapshots) => snapshots.checkpoint());
  }

  #unlessReplayIsNeeded(): Promise<never> | undefined {
    const reason = this.#driver.app.comparison?.needsReplay?.();
    if (reason === undefined) return undefined;
    return Promise.reject(new InvalidArgumentError(`this node takes no snapshot, because ${reason}`));
  }

  #withSnapshots(take: (snapshots: GroupSnapshots) => Promise<TakenSnapshot>): Promise<TakenSnapshot> {
    const { failure, snapshots } = this.#driver;
    if (failure !== undefined) return Promise.reject(notApplied(failure));
    return snapshots === undefined ? Promise.reject(noSnapshots()) : take(snapshots);
  }

  /** @internal The open sessions, and their limit. */
  get sessionUsage(): { readonly used: number; readonly limit: number } {
    const { size, settings } = this.#driver.applier.sessions;
    return { used: size, limit: settings.maxSessions };
  }

  /** @internal What a backup of the applied state needs beside the app's snapshot. The app must be idle. */
  describeApplied(): { readonly header: Omit<ResourceHeader, 'cluster'>; readonly sessions: FrozenSessions } {
    const { applied: index, appliedTime: time, sessions } = this.#driver.applier;
    const { term, configuration, configurationIndex } = this.#driver.consensus.describe(index);
    return {
      header: { group: this.id, index, term, time, configuration, configurationIndex },
      sessions: sessions.freeze(),
    };
  }

  /** The bytes of this node's newest snapshot: enough to start a new cluster from. */
  readSnapshot(signal: AbortSignal): AsyncIterable<SnapshotPart> {
    // A stopped consensus learns of no new snapshot, so its newest may be older than the result of `takeSnapshot`.
    const { stopReason } = this.#driver;
    if (stopReason !== undefined) throw notApplied(stopReason);
    if (this.#driver.snapshots === undefined) throw noSnapshots();
    return this.#driver.snapshots.read(signal);
  }

  /**
   * Changes the membership at the leader, and waits for completion. New voters first catch up as learners. After a
   * failure, completed steps remain, and repeating the call resumes from there.
   * @throws {RaftError} `code` says why: see the error classes.
   */
  changeMembership(
    changes: readonly MemberChange[],
    options: ChangeOptions = {},
    origin?: CallContext,
  ): Promise<ChangedMembership> {
    const { expected, force = false } = options;
    // Copy now: forwarding happens after this method has returned.
    const request = copyRequest({ type: 'changeMembership', group: this.id, changes, expected, force } as const);
    return this.#orForward(this.changeConfiguration(changes, options), origin, (to) =>
      to(request, options).then(({ index }) => ({ index })),
    );
  }

  /**
   * Makes a host a member, also one that has had this group before, and resolves with the number of its replica. Pass
   * that to `createGroup` on the host, with `initial: 'existing'`. The host is a learner until it has caught up, and
   * then becomes a voter. This call does not wait for the host, only for other changes that are under way.
   *
   * It is safe to repeat: if the host is a member already, it resolves with that member's number. A host that the group
   * has never had gets 0. A later replica has a member id such as `n3.1`.
   * @throws {RaftError} as `changeMembership`. A leader of 0.3.0 refuses with `InvalidArgumentError`.
   */
  async addReplica(
    host: Pick<MemberOption, 'id' | 'address'>,
    options: AddReplicaOptions = {},
    origin?: CallContext,
  ): Promise<AddedReplica> {
    warnOfUnknownOptions('RaftGroup.addReplica', options, ADD_REPLICA_OPTIONS);
    const addReplica = replicaRequest(host, options.after);
    const request = {
      type: 'changeMembership',
      group: this.id,
      changes: [],
      expected: undefined,
      force: false,
    } as const;
    const attempt = (caller: CallerOptions): Promise<AddedReplica> =>
      this.#orForward(addReplicaAsLeader(this.#driver, addReplica, caller), origin, (to) =>
        to({ ...request, addReplica }, caller).then(({ replica = 0, index }) => ({ replica, index })),
      );
    // A remote caller retries by itself, so that its calls do not pile up here.
    return origin === undefined ? retryDuringChanges(this.#driver.host.clock, options, attempt) : attempt(options);
  }

  /** Like `changeMembership`, for any kind of change. For group settings, `tune` is simpler. */
  changeConfiguration(
    changes: readonly ConfigurationChange[],
    options: ChangeOptions = {},
  ): Promise<ChangedMembership> {
    warnOfUnknownOptions('RaftGroup.changeConfiguration', options, CHANGE_OPTIONS);
    if (this.#driver.failure !== undefined) return Promise.reject(notApplied(this.#driver.failure));
    const refusal = refuseRemoval(this.#driver, changes);
    if (refusal !== undefined) return Promise.reject(refusal);
    const { settings, role, configurations, commitIndex } = this.#driver.consensus.state;
    const { index, configuration } = configurations.current;
    // The leader updates the addresses of moved members by itself, so a request for the same move must still succeed.
    if (
      role === 'leader' &&
      index <= commitIndex &&
      (options.expected ?? index) === index &&
      areNoOpMoves(changes, configuration)
    )
      return Promise.resolve({ index });
    // Copy the changes: lowering `maxSessionSequences` may have to wait.
    const copied = copyChanges(changes);
    const change = (caller: CallerOptions): Promise<ChangedMembership> =>
      this.#driver.administration.change(copied, { ...options, ...caller });
    const limit = Math.min(
      ...copied.map((each) => (each.type === 'settings' ? (each.settings.maxSessionSequences ?? Infinity) : Infinity)),
    );
    return role === 'leader' && limit < settings.maxSessionSequences
      ? this.#driver.writes.sessionRoom.lower(limit, options, change)
      : change(options);
  }

  /**
   * Transfers leadership to `target`, by default the best-suited voter, and waits until that node leads. If `target`
   * leads already, the call succeeds and changes nothing.
   */
  transferLeadership(
    target?: NodeId,
    options: CallerOptions = {},
    origin?: CallContext,
  ): Promise<TransferredLeadership> {
    warnOfUnknownOptions('RaftGroup.transferLeadership', options, CALLER_OPTIONS);
    if (this.#driver.failure !== undefined) return Promise.reject(notApplied(this.#driver.failure));
    if (target !== undefined && this.#staysLeader(target)) {
      const { identity, term } = this.consensusState;
      const ended = errorBeforeStart(options);
      return ended === undefined ? Promise.resolve({ leader: identity.node, term }) : Promise.reject(ended);
    }
    const request = { type: 'transferLeadership', group: this.id, target } as const;
    const { appWork } = this.#driver;
    const transfer = (remaining: CallerOptions): Promise<TransferredLeadership> =>
      this.#driver.failure === undefined
        ? this.#driver.administration.transfer(target, remaining)
        : Promise.reject(notApplied(this.#driver.failure));
    const handOver = (remaining: CallerOptions): Promise<TransferredLeadership> =>
      this.#driver.prepareHandover()?.then(() => transfer(remaining)) ?? transfer(remaining);
    const drains = appWork !== undefined && this.isLeader && target !== this.#driver.consensus.state.identity.node;
    return this.#orForward(drains ? appWork.whileDrained(options, handOver) : handOver(options), origin, (to) =>
      to(request, options).then(({ leader, term }) => ({ leader, term })),
    );
  }

  /** Whether `member` is this replica, which leads and is not handing over. */
  #staysLeader(member: NodeId): boolean {
    const { leadership, configuration, identity } = this.consensusState;
    if (leadership === undefined || isTransferring(leadership)) return false;
    return resolveMember(membersOf(configuration), member) === identity.node;
  }

  #orForward<T>(call: Promise<T>, origin: CallContext | undefined, forward: (to: Forward) => Promise<T>): Promise<T> {
    const { forwarder } = this.#driver.host;
    if (forwarder === undefined) return call;
    return call.catch((error: unknown) => {
      const to = forwarder.target(error, origin);
      if (to === undefined) throw error;
      return forward(to);
    });
  }

  /** Changes when snapshots are taken and how much is retained. @throws {InvalidArgumentError} */
  tuneCompaction(options: Partial<CompactionOptions>): void {
    if (this.#driver.snapshots === undefined) throw noSnapshots();
    this.#driver.snapshots.tune(options);
  }

  /**
   * Changes settings by name, all or none, and returns all current settings. Node settings apply at once and last
   * until a restart. Group settings (prefix `group.`) are changed at the leader through the log, and the call resolves
   * on commit. One call cannot mix both kinds.
   * @throws {InvalidArgumentError} if a setting is unknown or read-only, or its value is invalid.
   * @throws {RaftError} for group settings, as `changeMembership`.
   */
  async tune(wanted: ReadonlyMap<string, SettingValue>, options: TuneOptions = {}): Promise<Setting[]> {
    warnOfUnknownOptions('RaftGroup.tune', options, TUNE_OPTIONS);
    if (wanted.size === 0) return this.getConfig();
    if (this.#driver.failure !== undefined) throw notApplied(this.#driver.failure);
    const changes = settingChanges(this.#settings, wanted);
    if (changes.scope === 'node') {
      if (options.expected !== undefined)
        throw new InvalidArgumentError('settings of the node do not depend on a configuration: omit "expected"');
      this.#tuneNode(changes);
    } else await this.changeConfiguration([{ type: 'settings', settings: changes.settings }], options);
    return this.getConfig();
  }

  /** Applies changes of node settings, which are already validated. */
  #tuneNode({ consensus, compaction, limits }: NodeChanges): void {
    if (limits !== undefined) this.#driver.host.tuneLimits(limits);
    if (compaction !== undefined) this.tuneCompaction(compaction);
    if (consensus !== undefined) this.#driver.step({ type: 'tune', now: this.#driver.host.now(), options: consensus });
    this.#driver.host.wake(this.#driver);
  }

  /** The current settings of this node and of the group. */
  getConfig(): Setting[] {
    return listSettings(this.#settings);
  }

  get #settings(): Settings {
    const { limits, maxMessageBytes } = this.#driver.host;
    const { options: consensus, configuration } = this.#driver.consensus.state;
    return { consensus, compaction: this.#driver.snapshots?.options, limits, configuration, maxMessageBytes };
  }

  /**
   * Raises the cluster version at the leader, and waits for the commit. Every member must be connected and support the
   * version. Older builds cannot participate afterwards. A version up to the floor changes nothing.
   * @throws {ClusterVersionError} if a member does not support it, or its support is unknown.
   * @throws {RaftError} as `changeMembership`.
   */
  raiseClusterVersion(version: number, options: TuneOptions = {}): Promise<ChangedMembership> {
    warnOfUnknownOptions('RaftGroup.raiseClusterVersion', options, TUNE_OPTIONS);
    return this.changeConfiguration([{ type: 'clusterVersion', version }], options);
  }

  /**
   * Raises the version of the app that is in force, at the leader, and waits for the commit. Builds that state a lower
   * `RaftApp.version` stop afterwards. It is safe to repeat.
   * @throws {AppVersionError} unless every member, learners too, responds and states at least that version.
   * @throws {RaftError} `ClusterVersionError` below cluster version 11; otherwise as `changeMembership`.
   */
  raiseAppVersion(version: number, options: TuneOptions = {}): Promise<ChangedMembership> {
    warnOfUnknownOptions('RaftGroup.raiseAppVersion', options, TUNE_OPTIONS);
    return this.changeConfiguration([{ type: 'appVersion', version }], options);
  }

  status(): NodeStatus {
    const { writes, writeBytes, reads } = this.#driver.pending;
    return groupStatus(this.#driver.consensus.state, {
      group: this.id,
      clusterId: this.#driver.host.clusterId,
      ownAddress: this.#driver.host.address(),
      appliedIndex: this.#driver.applier.applied,
      snapshot: this.#driver.snapshots?.status(),
      peersUp: this.#driver.host.peersUp,
      pending: { writes, writeBytes, reads },
      diskFull: this.#driver.host.diskFull(),
      settings: changedSettings(this.#settings),
      failure: this.#driver.failure,
      divergence: this.#driver.comparison.divergence.status,
      beatsOf: (peer) => this.#driver.host.beatsOf(peer),
      now: this.#driver.host.now(),
    });
  }

  /** @internal Permanently cancels this replica's automatic bootstrap, because `peer` shows that the group exists. */
  cancelBootstrap(peer: NodeId): void {
    this.#driver.step({ type: 'olderCluster', now: this.#driver.host.now(), peer });
  }

  /** @internal Stops this replica, also at later starts, because it belongs to a second cluster under the same id. */
  stopAsSecondCluster(): void {
    this.#driver.step({ type: 'secondCluster', now: this.#driver.host.now() });
  }

  /** @internal If the leader's results are the reference: the first applied command that is not compared yet. */
  get firstUnreported(): number {
    return followsLeader(this.#driver) ? this.#driver.comparison.firstUnreported : Infinity;
  }

  /** The number of this replica: see `NewGroupOptions.replica`. */
  get replica(): number {
    return this.#driver.replica;
  }

  /** Whether this replica considers itself the leader. Only a linearizable read proves it. See also `failure`. */
  get isLeader(): boolean {
    return this.consensusState.role === 'leader';
  }

  /** The members and the cluster version in effect on this replica, which may be uncommitted. */
  get configuration(): Configuration {
    return this.consensusState.configuration;
  }

  /** @internal */
  get log(): Readonly<Pick<RaftLog, 'baseIndex' | 'lastIndex' | 'lastTerm' | 'lastTime' | 'cached'>> {
    return this.consensusState.log;
  }

  /** @internal The last entry of the recorded snapshot. */
  get snapshotEntry(): { readonly index: number; readonly term: number; readonly time: number } {
    const { index, term, time } = this.consensusState.snapshot;
    return { index, term, time };
  }

  /** @internal See `GroupDriver.readApplied`. */
  readApplied(from: number, maxBytes: number): Promise<EntryBatch | undefined> {
    return this.#driver.readApplied(from, Infinity, maxBytes);
  }

  /** @internal */
  get commitIndex(): number {
    return this.consensusState.commitIndex;
  }

  /** @internal The current `electionTimeoutMin`. */
  get electionTimeout(): number {
    return this.consensusState.options.electionTimeoutMin;
  }

  /** @internal Whether the app lacks its snapshot or a committed entry. */
  get isAppBehind(): boolean {
    const { loading, appliedIndex, commitIndex } = this.consensusState;
    return loading || appliedIndex < commitIndex;
  }

  /** @internal See `Notes.seated`. */
  get isSeated(): boolean {
    return this.consensusState.seated;
  }

  /** @internal A snapshot from a leader has the bootstrap record, and a backup does not. */
  get hasBootstrapRecord(): boolean {
    return this.consensusState.configurations.current.agreed;
  }

  /**
   * @internal Whether this replica has acknowledged no entry of a leader as a member. It may have the
   * backup to bootstrap from. That is the base of the other members' logs too, because the cluster id depends on it.
   */
  get isBlank(): boolean {
    const { log, snapshot, commitIndex, configurations, identity } = this.consensusState;
    const { index, configuration } = configurations.current;
    // A first leader sends entries before it can refuse a store. No quorum counts one that the record does not name.
    if (commitIndex === 0 && index === 1 && this.failure?.code === 'STORE_REFUSED') {
      const bound = configuration.voters.find(({ id }) => id === identity.node)?.store;
      if (bound !== undefined && bound !== identity.store) return true;
    }
    return log.lastIndex === 0 || (log.lastIndex === snapshot.index && !this.hasBootstrapRecord);
  }

  /** @internal See `stopAsSecondCluster`. */
  get isSecondCluster(): boolean {
    return this.consensusState.refusal === 'secondCluster';
  }

  /** @internal The connected peers, including those that are not members. */
  get connectedPeers(): NodeId[] {
    return [...this.consensusState.peerStores.keys()];
  }

  /** The live consensus state, for tests and tools. Do not retain or modify it. */
  get consensusState(): Readonly<ConsensusState> {
    return this.#driver.consensus.state;
  }

  /** The pending calls, bounded by the host's limits. */
  get pending(): PendingCalls {
    return this.#driver.pending;
  }

  /** The sessions as of the applied index, for tests and tools. Do not retain or modify them. */
  get sessionTable(): SessionTable {
    return this.#driver.applier.sessions;
  }

  /** Why the group has stopped on this node. */
  get failure(): RaftError | undefined {
    return this.#driver.failure;
  }

  /** The group's next timer deadline, in milliseconds of the host's clock. For tests and tools. */
  get deadline(): number {
    return this.#driver.deadline;
  }

  /** Like `RaftHost.stopGroup`. Does nothing if this instance was already stopped. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.#stop(this.#driver);
  }
}
