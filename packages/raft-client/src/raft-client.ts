import type {
  Acknowledge,
  AddedReplica,
  ChangedMembership,
  Feed,
  FeedItem,
  FollowOptions,
  MemberChange,
  NodeId,
  NodeStatus,
  QueryRequest,
  RaftError,
  ReadLevel,
  ServiceRequest,
  SessionOperation,
  ClientSessionInfo,
  Setting,
  SettingValue,
  SnapshotPart,
  StreamItem,
  StreamRequest,
  TakenSnapshot,
  TransferredLeadership,
  WatchedResult,
  WatchQueryOptions,
  WriteRequest,
  WriteResponse,
} from '@lolraft/raft-core';
import {
  AbortedError,
  CALLER_OPTIONS,
  ClosedError,
  copyRequest,
  checkedBytes,
  checkFollowOptions,
  forwarded,
  groupId,
  InvalidArgumentError,
  READ_OPTIONS,
  readLevelOf,
  replicaRequest,
  waitFor,
  warnOfUnknownOptions,
  WATCH_OPTIONS,
} from '@lolraft/raft-core/client/internal';
import { raiseAppVersion } from './app-version.js';
import { AddressBook } from './leader/address-book.js';
import {
  type AddReplicaOptions,
  CHANGE_TIMEOUT,
  type ChangeOptions,
  GROUP_PREFIX,
  type RaiseOptions,
  type TuneOptions,
} from './administration.js';
import { type Call, type CallEnd, unexpectedResponse, type ResponseTo } from './calls/call.js';
import { type CallerOptions, Calls, type CallSelector } from './calls/calls.js';
import { type FeedDeps, follow, watch } from './calls/feeds.js';
import { LeaderCalls } from './leader/leader-calls.js';
import { LeaderSearch } from './leader/leader-search.js';
import type { Link } from './connections/link.js';
import { Links } from './connections/links.js';
import { NodeCalls } from './calls/node-calls.js';
import { checkedOptions, type CheckedOptions, type RaftClientOptions } from './options.js';
import { ServiceCalls, type ServiceCallOptions, type ServiceStreamOptions } from './calls/service-calls.js';
import { Sessions } from './sessions/sessions.js';
import { checkedSnapshotParts } from './snapshot-parts.js';
import type { ErasureStep } from '@lolraft/raft-core/internal';

/** The polling interval while waiting for a follower to catch up. */
const CATCH_UP_POLL_MS = 20;

export interface WriteOptions extends CallerOptions {
  /**
   * The command is safe to apply twice. It then needs no session, and is retried even if an attempt may have been
   * applied.
   */
  readonly idempotent?: boolean;
}

/**
 * Numbers the write in a session that you opened with `operateSession`. It is applied once, however often you send it.
 */
export type NumberedOptions = CallerOptions & { readonly place: SessionNumber };

/**
 * Identifies a command in a session. Sequences start at 1. Send a command only after the response to the previous one.
 */
export interface SessionNumber {
  readonly session: number;
  readonly sequence: number;
}

type AnyWriteOptions = WriteOptions & { readonly place?: SessionNumber };

export interface ReadOptions extends CallerOptions {
  /** The consistency of the read. By default `linearizable`. */
  readonly level?: ReadLevel | ReadLevel['type'];
}

export interface WatchOptions {
  /** Milliseconds after which a status comes even if nothing has changed: 1,000. */
  readonly interval?: number;
  readonly signal?: AbortSignal;
}

/** Resolves the write once it is committed, without the app's response. */
export type CommitOptions = WriteOptions & { readonly acknowledge: 'commit' };

/** A committed write. It may not be applied yet. */
export interface Committed {
  readonly index: number;
  readonly value: undefined;
}

/** The app's response, and the log index at which the command was applied or the query was read. */
export interface Answer {
  readonly index: number;
  readonly value: Uint8Array;
}

/** Receives the result of a write or a read. */
export type AnswerEnd = CallEnd<Answer, { readonly payload: Uint8Array }>;

/** Passes its parent to the client of another group, without a parameter that users would see. */
const PARENTS = new WeakMap<RaftClientOptions, RaftClient>();

const RAISE_OPTIONS = { ...CALLER_OPTIONS, expected: true };
const ANY_WRITE_OPTIONS = { ...CALLER_OPTIONS, idempotent: true, place: true };
const CHANGE_OPTIONS = { ...RAISE_OPTIONS, force: true };
const ADD_REPLICA_OPTIONS = { ...CALLER_OPTIONS, after: true };
const TUNE_OPTIONS = { ...RAISE_OPTIONS, node: true };
const WRITE_OPTIONS = { ...ANY_WRITE_OPTIONS, acknowledge: true };
const SERVICE_STREAM_OPTIONS = { ...CALLER_OPTIONS, idempotent: true, leader: true, node: true };
const SERVICE_CALL_OPTIONS = { ...SERVICE_STREAM_OPTIONS, waits: true };

/**
 * A client of one Raft group. It finds the leader and follows leader changes. Every call settles: with its response,
 * or with an error whose `outcome` says whether a write may have been applied.
 *
 * Until its deadline, a call is retried if it had no effect, and a read after any transient failure. Writes go through
 * a session, so they are retried too, and each is applied once. Without a session (`session: false`), a write that may
 * have been applied is not retried, unless you mark it as idempotent.
 *
 * Calls are pipelined over one connection to the leader, in the order in which you make them. Calls made in one turn
 * of the event loop are sent together. A later call can overtake one that is retried or forwarded.
 */
export class RaftClient implements AsyncDisposable {
  readonly #options: CheckedOptions;
  readonly #addresses: AddressBook;
  readonly #links: Links;
  readonly #search: LeaderSearch;
  readonly #calls: Calls;
  readonly #leader: LeaderCalls;
  readonly #nodes: NodeCalls;
  readonly #sessions: Sessions;
  /** Long-running calls to the leader, which have their own concurrency limit. */
  readonly #longRunning: LeaderCalls;
  readonly #services: ServiceCalls;
  /** The client that has made this one with `group`, and owns the links. */
  readonly #parent: RaftClient | undefined;
  /**
   * The clients of other groups that need the events of the links. One enters when it searches for its leader, and
   * leaves if no node has its group. So ids that are wrong or unused take no memory.
   */
  readonly #linkUsers = new Set<RaftClient>();
  /** For each group, the one of `#linkUsers` that `group` returns. */
  readonly #groups = new Map<string, RaftClient>();
  #refreshing: Promise<void> | undefined;
  #closing: Promise<void> | undefined;
  /**
   * @internal Called repeatedly while calls wait for a leader, so that a higher layer can reroute them with
   * `withdraw`.
   */
  onLeaderless: (() => void) | undefined;
  /** @internal The node that this client belongs to, if any. It serves the client's watches. */
  homeAddress: string | undefined;

  /**
   * Connects when it is first used.
   * @throws {InvalidArgumentError} that says which option is wrong.
   */
  constructor(options: RaftClientOptions) {
    const checked = checkedOptions(options);
    const parent = PARENTS.get(options);
    this.#options = checked;
    this.#parent = parent;
    if (parent === undefined) {
      this.#addresses = new AddressBook(checked.endpoints);
      this.#links = new Links({
        ...checked,
        onSuspect: () => this.#onLinkChanged(),
        onCleared: () => this.#onLinkChanged(),
        onLate: (link) => this.#search.onLateLink(link),
        onEnd: (link) => this.#onLinkChanged(link),
      });
    } else {
      this.#addresses = new AddressBook([], { book: parent.#addresses, refresh: () => parent.#refreshAddresses() });
      this.#links = parent.#links;
    }
    this.#search = new LeaderSearch({
      ...checked,
      links: this.#links,
      addresses: this.#addresses,
      sharesLinks: parent !== undefined,
      unsentOpen: () => this.#sessions.unsentOpen,
      isWanted: () => this.#leader.areWaiting || this.#longRunning.areWaiting,
      onSearch: () => {
        if (parent !== undefined) parent.#remember(this);
      },
      onFound: () => this.#resume(),
      onLeaderless: () => this.onLeaderless?.(),
      onPermanentFailure: (error) => {
        this.#leader.fail(error);
        this.#longRunning.fail(error);
        if (parent !== undefined) parent.#forget(this);
      },
    });
    this.#calls = new Calls(checked, () => this.#sessions.openError ?? this.#search.lastError, parent !== undefined);
    const expired = (call: Call, error: RaftError): void => this.#sessions.expired(call, error);
    this.#leader = new LeaderCalls(checked, this.#search, expired);
    this.#longRunning = new LeaderCalls({ ...checked, maxInFlight: checked.maxWaiting }, this.#search, expired);
    this.#sessions = new Sessions(checked, this.#calls, this.#leader);
    this.#nodes = new NodeCalls(checked, this.#links, this.#addresses);
    this.#services = new ServiceCalls(checked, {
      links: this.#links,
      search: this.#search,
      addresses: this.#addresses,
      nodes: this.#nodes,
      calls: this.#calls,
      ordinary: this.#leader,
      longRunning: this.#longRunning,
    });
  }

  #resume(): void {
    this.#leader.resume();
    this.#longRunning.resume();
  }

  #onLinkChanged(ended?: Link): void {
    for (const client of [this, ...this.#linkUsers]) {
      if (ended !== undefined) client.#search.lost(ended);
      client.#resume();
    }
  }

  /**
   * The client of another group of the same cluster. It uses the connections and options of this client, but has its
   * own session and limits. Once it is used, all callers share it. So it closes only with this client, and its own
   * `close` does nothing.
   * @throws {InvalidArgumentError} if `id` is no valid id of a group.
   * @throws {ClosedError}
   */
  group(id: string): RaftClient {
    if (this.#parent !== undefined) return this.#parent.group(id);
    if (this.#closing !== undefined) throw new ClosedError('the client');
    const known = this.#groups.get(id);
    if (known !== undefined) return known;
    const options = { ...this.#options, group: groupId(id) };
    PARENTS.set(options, this);
    return new RaftClient(options);
  }

  #remember(client: RaftClient): void {
    const { group } = client.#options;
    if (!this.#groups.has(group)) this.#groups.set(group, client);
    this.#linkUsers.add(client);
    if (this.#closing !== undefined) void (client.#closing ??= client.#close());
  }

  #forget(client: RaftClient): void {
    const { group } = client.#options;
    if (this.#groups.get(group) === client) this.#groups.delete(group);
    this.#linkUsers.delete(client);
    client.#sessions.drop();
  }

  #refreshAddresses(): Promise<void> {
    const learn = async (link: Link): Promise<void> =>
      this.#addresses.learnMembers((await link.status(this.#options.silence)).status.membership);
    // A node that fails here adds no address, and the call reports its own error.
    return (this.#refreshing ??= Promise.allSettled(this.#links.open.map(learn)).then(() => {
      this.#refreshing = undefined;
    }));
  }

  /** The node addresses: first the configured ones, then those that the client has learned. */
  get addresses(): readonly string[] {
    return this.#addresses.all;
  }

  /** @internal Replaces the endpoints, also for calls that wait. For a layer above that knows where the group is. */
  setEndpoints(endpoints: readonly string[]): void {
    if (endpoints.length > 0) this.#addresses.configure(endpoints);
  }

  /** @internal Rejects the selected calls that have had no effect, so that a layer above can send them elsewhere. */
  withdraw(error: RaftError, selects: CallSelector): void {
    this.#calls.withdraw(error, selects);
  }

  /**
   * Writes a command, and resolves with the app's response. With `acknowledge: 'commit'` it resolves earlier, with the
   * index alone. To see such a write, make a `local` read with this index as `minIndex`. The payload is copied before
   * this returns.
   * @throws {AppError} if a `typedApp` refuses the command. That is the response, so the client does not retry.
   * @throws {RaftError} `outcome` says whether the command may have been applied.
   */
  write(payload: Uint8Array, options?: WriteOptions & { readonly acknowledge?: 'apply' }): Promise<Answer>;
  write(payload: Uint8Array, options: NumberedOptions): Promise<Answer>;
  write(payload: Uint8Array, options: CommitOptions): Promise<Committed>;
  write(
    payload: Uint8Array,
    options: AnyWriteOptions & { readonly acknowledge?: Acknowledge } = {},
  ): Promise<Answer | Committed> {
    warnOfUnknownOptions('RaftClient.write', options, WRITE_OPTIONS);
    return new Promise((resolve, reject) => {
      if (options.acknowledge === 'commit') resolve(this.#commit(payload, options));
      else this.writeThen(payload, forwarded(options), new PromiseEnd(resolve, reject));
    });
  }

  /** Like `write`, but with callbacks. Saves a promise for a wrapper that creates its own. */
  writeThen(payload: Uint8Array, options: AnyWriteOptions = {}, end: AnswerEnd): void {
    warnOfUnknownOptions('RaftClient.writeThen', options, ANY_WRITE_OPTIONS);
    const { idempotent = false, place } = options;
    const request = this.#writeRequest(payload, 'apply', place);
    const repeatable = idempotent || place !== undefined;
    const inSession = this.#options.session && !repeatable;
    this.#search.refresh();
    const dispatcher = inSession ? this.#sessions : this.#leader;
    // The cast is safe: `Call` rejects the response to an applied write if it has no value.
    const applied = end as CallEnd<WriteResponse, WriteRequest>;
    this.#calls.begin<WriteRequest>(request, options, inSession || repeatable, dispatcher, applied);
  }

  /** A commit-only write. It bypasses the session: a committed session command may still be rejected when applied. */
  async #commit(payload: Uint8Array, options: AnyWriteOptions): Promise<Committed> {
    const { idempotent = false, place } = options;
    const request = this.#writeRequest(payload, 'commit', place);
    const response = await this.#toLeader(request, options, idempotent || place !== undefined);
    // A node that does not support `acknowledge: 'commit'` also returns a value. Drop it.
    return { index: response.index, value: undefined };
  }

  #writeRequest(payload: Uint8Array, acknowledge: Acknowledge, sessionNumber: SessionNumber | undefined): WriteRequest {
    const { session = 0, sequence = 0 } = sessionNumber ?? {};
    const window = sessionNumber === undefined ? 0 : 1;
    return { type: 'write', group: this.#options.group, session, sequence, window, payload, acknowledge };
  }

  /**
   * Opens, keeps alive or closes a session, for a caller that numbers its own commands and may resend them from
   * elsewhere. Other callers do not need this: `write` manages its own session.
   * @throws {SessionExpiredError} if the session no longer exists.
   */
  async operateSession(
    operation: SessionOperation,
    session = 0,
    options: CallerOptions = {},
  ): Promise<ClientSessionInfo> {
    warnOfUnknownOptions('RaftClient.operateSession', options, CALLER_OPTIONS);
    const request = { type: 'session', group: this.#options.group, operation, session, acknowledged: 0 } as const;
    const response = await this.#toLeader(request, options, true);
    const { type: _, ...info } = response;
    return info;
  }

  /**
   * Reads from the leader, or from any node if the level is `local`. The payload is copied before this returns.
   * @throws {RaftError}
   */
  read(payload: Uint8Array, options?: ReadOptions): Promise<Answer> {
    return new Promise((resolve, reject) => this.readThen(payload, options, new PromiseEnd(resolve, reject)));
  }

  /** Like `read`, but with callbacks. See `writeThen`. */
  readThen(payload: Uint8Array, options: ReadOptions = {}, end: AnswerEnd): void {
    warnOfUnknownOptions('RaftClient.readThen', options, READ_OPTIONS);
    const level = readLevelOf(options);
    if (level instanceof InvalidArgumentError) {
      end.reject(level, { payload });
      return;
    }
    const request = { type: 'query', group: this.#options.group, level, payload } as const;
    const isLocal = level.type === 'local';
    if (!isLocal) this.#search.refresh();
    this.#calls.begin<QueryRequest>(request, options, true, isLocal ? this.#nodes : this.#leader, end);
  }

  /**
   * Calls a method of a service that the app has mounted (`MountedService`), at the leader unless `options` say
   * otherwise. It is tried again if the call had no effect, or if it is `idempotent`. The payload is copied before this
   * returns.
   * @throws {AppError} an error of the method itself. If it is `retryable`, the client first retries at the same node.
   * @throws {MethodNotFoundError} if the node has no such method.
   * @throws {RaftError}
   */
  call(service: string, method: string, payload: Uint8Array, options: ServiceCallOptions = {}): Promise<Uint8Array> {
    warnOfUnknownOptions('RaftClient.call', options, SERVICE_CALL_OPTIONS);
    return this.#services.call({ type: 'invoke', service, method, payload }, options);
  }

  /**
   * Calls a server-streaming method. The stream comes from one node, and ends with an error if that node fails. One
   * that was sent to the leader, which is the default, also ends with a retryable error when that term does. Call again
   * to continue. The client itself retries only until the first item has arrived.
   * @throws as `call`.
   */
  stream(
    service: string,
    method: string,
    payload: Uint8Array,
    options: ServiceStreamOptions = {},
  ): AsyncGenerator<Uint8Array, void, undefined> {
    warnOfUnknownOptions('RaftClient.stream', options, SERVICE_STREAM_OPTIONS);
    // Copy now: the stream starts only when it is first read.
    return this.#services.stream(copyRequest({ type: 'invokeStream', service, method, payload }), options);
  }

  /**
   * Calls a duplex method: sends `messages` and yields the responses. Both directions run concurrently, and either may
   * end first. The call starts when its responses are first read, stays with one node, and ends with a leader's
   * term as `stream` does. The client itself retries only until the node has requested the first message.
   *
   * Leaving the loop ends the call on both sides and closes the iterator of `messages`. That iterator is subject to
   * the node's backpressure. If it throws, the call ends and the error is rethrown here.
   * @throws as `call`.
   */
  duplex(
    service: string,
    method: string,
    messages: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    options: ServiceStreamOptions = {},
  ): AsyncGenerator<Uint8Array, void, undefined> {
    warnOfUnknownOptions('RaftClient.duplex', options, SERVICE_STREAM_OPTIONS);
    if (!(Symbol.asyncIterator in Object(messages) || Symbol.iterator in Object(messages)))
      throw new InvalidArgumentError('the messages of a duplex call must be an iterable of Uint8Arrays');
    return this.#services.duplex({ type: 'invokeDuplex', service, method }, messages, options);
  }

  /**
   * Yields each command that the app has got after the position `after`, once and in order, and then waits for more.
   * It continues through failovers and outages. It needs the role `admin`.
   * @throws {RaftError} from the loop: `PositionGoneError` if no node has the position, `ForeignPositionError`, or the
   * last error if the client has never reached its cluster, and does not within its `timeout`.
   */
  follow(options: FollowOptions = {}): Feed<FeedItem> {
    checkFollowOptions('RaftClient.follow', options);
    return follow(this.#feedDeps, options);
  }

  /**
   * Yields the result of a query, which is linearizable, and then each time that commands have changed it. A slow
   * consumer gets only the newest. It continues through failovers, and never goes back to an older state.
   * @throws {RaftError} from the loop: the error of the query, or as `follow`.
   */
  watch(payload: Uint8Array, options: WatchQueryOptions = {}): Feed<WatchedResult> {
    warnOfUnknownOptions('RaftClient.watch', options, WATCH_OPTIONS);
    return watch(this.#feedDeps, checkedBytes(payload), options);
  }

  get #feedDeps(): FeedDeps {
    return {
      options: this.#options,
      services: this.#services,
      addresses: this.#addresses,
      search: this.#search,
      isClosed: () => (this.#parent ?? this).#closing !== undefined,
    };
  }

  /**
   * The status of the node at `endpoint`, by default the leader. A request to an explicit endpoint is not retried.
   * @throws {RaftError} `UnavailableError` if the node does not respond.
   */
  async status(endpoint?: string, options: CallerOptions = {}): Promise<NodeStatus> {
    warnOfUnknownOptions('RaftClient.status', options, CALLER_OPTIONS);
    const request = { type: 'status', group: this.#options.group } as const;
    const response = await this.#toNode(request, endpoint, options);
    return response.status;
  }

  /**
   * The status of the node at `endpoint`: now, after each change of its role, term, leader or configuration, and once
   * per interval. Ends with an error if the connection breaks.
   * @throws {RaftError}
   */
  async *watchStatus(endpoint: string, options: WatchOptions = {}): AsyncGenerator<NodeStatus, void, undefined> {
    warnOfUnknownOptions('RaftClient.watchStatus', options, { interval: true, signal: true });
    const { interval = 1_000, signal } = options;
    const request = { type: 'watchStatus', group: this.#options.group, interval } as const;
    for await (const item of this.#stream(endpoint, request, signal)) {
      if (item.type !== 'status') throw unexpectedResponse(request);
      yield item.status;
    }
  }

  /**
   * Changes the members, all changes in one step. New voters catch up first. Resolves with the index of the new
   * configuration, which is committed then.
   *
   * It is tried again while another change runs, or if nothing was begun. If the leader or the connection is lost
   * meanwhile, or you give up, the change may still be made, in part or whole. The error then has the outcome
   * `unknown`. Look at the status before you try again.
   * @throws {RaftError} such as `ConfigurationChangedError`, `QuorumAtRiskError` and `LearnerBehindError`.
   */
  async changeMembership(changes: readonly MemberChange[], options: ChangeOptions = {}): Promise<ChangedMembership> {
    warnOfUnknownOptions('RaftClient.changeMembership', options, CHANGE_OPTIONS);
    const { expected, force = false, timeout = CHANGE_TIMEOUT, ...caller } = options;
    const request = { type: 'changeMembership', group: this.#options.group, changes, expected, force } as const;
    const response = await this.#toLeader(request, { ...caller, timeout }, false);
    return { index: response.index };
  }

  /**
   * Makes a host a member, also one that has had this group before, and resolves with the number of its replica. Pass
   * that to `createGroup` on the host, with `initial: 'existing'`. The host is a learner until it has caught up, and
   * then becomes a voter. This call does not wait for the host.
   *
   * It is safe to repeat, and is retried: if the host is a member already, it resolves with that member's number.
   * @throws {RaftError} as `changeMembership`. A leader of 0.3.0 refuses with `InvalidArgumentError`.
   */
  async addReplica(
    host: { readonly id: string; readonly address: string },
    options: AddReplicaOptions = {},
  ): Promise<AddedReplica> {
    warnOfUnknownOptions('RaftClient.addReplica', options, ADD_REPLICA_OPTIONS);
    const { after, ...caller } = options;
    const { group } = this.#options;
    const request = { type: 'changeMembership', group, changes: [], expected: undefined, force: false } as const;
    const addReplica = replicaRequest(host, after);
    const { replica = 0, index } = await this.#toLeader({ ...request, addReplica }, caller, true);
    return { replica, index };
  }

  /**
   * Makes another voter the leader: `target`, or the one that is best prepared. Resolves once it leads, also
   * if it led before. A failed transfer is not tried again, because writes wait during each attempt.
   * @throws {RaftError} `TransferFailedError` if the target did not take over.
   */
  async transferLeadership(target?: NodeId, options: CallerOptions = {}): Promise<TransferredLeadership> {
    warnOfUnknownOptions('RaftClient.transferLeadership', options, CALLER_OPTIONS);
    const request = { type: 'transferLeadership', group: this.#options.group, target } as const;
    const response = await this.#toLeader(request, options, false);
    return { leader: response.leader, term: response.term };
  }

  /**
   * Changes settings, all or none. Those of a node, such as `compaction.entries`, last until it restarts. Those of the
   * group, such as `group.leases`, are kept in the log. Resolves with all settings. An empty map changes nothing.
   * @throws {RaftError} `InvalidArgumentError` if a setting does not exist, cannot change, or cannot have this value.
   *   For settings of the group also as `changeMembership`.
   */
  async tune(
    settings: ReadonlyMap<string, SettingValue> = new Map(),
    allOptions: TuneOptions = {},
  ): Promise<readonly Setting[]> {
    warnOfUnknownOptions('RaftClient.tune', allOptions, TUNE_OPTIONS);
    const { node, expected, ...options } = allOptions;
    const hasGroupSetting = [...settings.keys()].some((name) => name.startsWith(GROUP_PREFIX));
    const base = { type: 'tune', group: this.#options.group, settings } as const;
    const request = expected === undefined ? base : { ...base, expected };
    // Do not repeat a change at the next leader: it is not the intended node, or the change may already be made.
    const response =
      (node === undefined || hasGroupSetting) && settings.size > 0
        ? await this.#toLeader(request, options, false)
        : await this.#toNode(request, node, options);
    return response.settings;
  }

  /**
   * All settings of the node at `endpoint` and of its group. Without `endpoint`: of the leader.
   * @throws {RaftError}
   */
  getConfig(endpoint?: string, options: CallerOptions = {}): Promise<readonly Setting[]> {
    warnOfUnknownOptions('RaftClient.getConfig', options, CALLER_OPTIONS);
    return this.tune(new Map(), { ...options, ...(endpoint === undefined ? undefined : { node: endpoint }) });
  }

  /**
   * Raises the cluster version. There is no way back. Every member has to be connected and to support it. Resolves with
   * the index of the new configuration, which is committed then.
   * @throws {RaftError} `ClusterVersionError` if a member does not support it; otherwise as `changeMembership`.
   */
  async raiseClusterVersion(version: number, options: RaiseOptions = {}): Promise<ChangedMembership> {
    warnOfUnknownOptions('RaftClient.raiseClusterVersion', options, RAISE_OPTIONS);
    const { expected, ...caller } = options;
    const request = { type: 'raiseClusterVersion', group: this.#options.group, version, expected } as const;
    const response = await this.#toLeader(request, caller, false);
    return { index: response.index };
  }

  /**
   * Raises the version of the app that is in force in this group: see `RaftApp.version`. There is no way back. It needs
   * the role `admin`, and is safe to repeat.
   * @throws {RaftError} `AppVersionError` unless every member responds and states at least that version.
   */
  async raiseAppVersion(version: number, options: CallerOptions = {}): Promise<ChangedMembership> {
    warnOfUnknownOptions('RaftClient.raiseAppVersion', options, CALLER_OPTIONS);
    return raiseAppVersion(this, this.#options.group, version, options);
  }

  /**
   * The address of a node that this client can dial, and that has all writes acknowledged before the call: the node to
   * take a backup from. It is the leader. If that cannot be dialled, it is a follower that forwards writes, once it has
   * caught up.
   * @throws {RaftError}
   */
  async upToDateNode(allOptions: CallerOptions = {}): Promise<string> {
    warnOfUnknownOptions('RaftClient.upToDateNode', allOptions, CALLER_OPTIONS);
    const { timeout = this.#options.timeout, ...caller } = allOptions;
    const { clock, group } = this.#options;
    const deadline = clock.now() + timeout;
    const remaining = (): CallerOptions => ({ ...caller, timeout: deadline - clock.now() });
    const session = { type: 'session' } as const;
    await this.#calls.make({ type: 'status', group }, remaining(), true, this.#leader.as(session));
    const { leader } = this.#search;
    if (leader !== undefined) return leader.address;
    // A session is the one entry that can be written without knowing the app. All acknowledged writes are before it.
    const opened = await this.operateSession('open', 0, remaining());
    await this.operateSession('close', opened.session, remaining());
    for (;;) {
      const { status } = await this.#calls.make({ type: 'status', group }, remaining(), true, this.#leader.as(session));
      const link = this.#search.leader ?? this.#search.standInFor(session);
      if (link !== undefined && status.appliedIndex >= opened.index) return link.address;
      await waitFor(clock, CATCH_UP_POLL_MS, caller.signal);
    }
  }

  /**
   * Makes the node at `endpoint`, by default the leader, take a snapshot of its applied state. Resolves when the
   * snapshot is stored. A large state takes long, so set `timeout` to match. The node continues if you abort. Safe to
   * retry.
   * @throws {RaftError}
   */
  async takeSnapshot(endpoint?: string, options: CallerOptions = {}): Promise<TakenSnapshot> {
    warnOfUnknownOptions('RaftClient.takeSnapshot', options, CALLER_OPTIONS);
    const request = { type: 'takeSnapshot', group: this.#options.group } as const;
    const response = await this.#toNode(request, endpoint, options);
    return { index: response.index, size: response.size };
  }

  /** @internal See `TakeSnapshotRequest.erase`. @returns false if the node does not support the step. */
  async eraseAt(endpoint: string, erase: ErasureStep, options: CallerOptions = {}): Promise<boolean> {
    const request = { type: 'takeSnapshot', group: this.#options.group, compact: true, erase } as const;
    return (await this.#toNode(request, endpoint, options)).erased === true;
  }

  /** @internal For `raftctl can-stop`: see `StatusRequest.checkSnapshots`. */
  async checkSnapshots(endpoint: string, options: CallerOptions = {}): Promise<NodeStatus> {
    const request = { type: 'status', group: this.#options.group, checkSnapshots: true } as const;
    return (await this.#toNode(request, endpoint, options)).status;
  }

  /** @internal For `raftctl compact`: see `TakeSnapshotRequest.compact`. */
  async compactLog(endpoint: string, options: CallerOptions = {}): Promise<void> {
    await this.#toNode({ type: 'takeSnapshot', group: this.#options.group, compact: true }, endpoint, options);
  }

  /** @internal For `raftctl keep`: see `TransferLeadershipRequest.keep`. */
  async keepState(target: NodeId, options: CallerOptions = {}): Promise<void> {
    await this.#toLeader(
      { type: 'transferLeadership', group: this.#options.group, target, keep: true },
      options,
      false,
    );
  }

  /**
   * Streams the newest snapshot of the node at `endpoint`, as a file that a new cluster can start from. Throws if the
   * connection breaks. Restart from the beginning then, because the newest snapshot may have changed.
   * @throws {RaftError} `ProtocolError` if the parts do not form one complete snapshot.
   */
  async *readSnapshot(
    endpoint: string,
    options: Pick<CallerOptions, 'signal'> = {},
  ): AsyncGenerator<SnapshotPart, void, undefined> {
    warnOfUnknownOptions('RaftClient.readSnapshot', options, { signal: true });
    const request = { type: 'readSnapshot', group: this.#options.group } as const;
    yield* checkedSnapshotParts(this.#stream(endpoint, request, options.signal), () => unexpectedResponse(request));
  }

  /** A stream from one node, for as long as the connection lasts. */
  async *#stream(
    endpoint: string,
    request: StreamRequest,
    signal: AbortSignal | undefined,
  ): AsyncGenerator<StreamItem, void, undefined> {
    if (this.#closing !== undefined) throw new ClosedError('the client');
    if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
    const link = await this.#links.connectWithin(endpoint, this.#options.timeout, signal);
    yield* link.stream(request, signal === undefined ? {} : { signal });
  }

  /** Sends an idempotent request: once to `endpoint`, or with retries to the leader if there is no endpoint. */
  #toNode<T extends ServiceRequest>(
    request: T,
    endpoint: string | undefined,
    options: CallerOptions,
  ): Promise<ResponseTo<T>> {
    return endpoint === undefined
      ? this.#toLeader(request, options, true)
      : this.#calls.make(request, options, true, { dispatch: (call) => this.#nodes.sendOnce(call, endpoint) });
  }

  #toLeader<T extends ServiceRequest>(request: T, options: CallerOptions, repeatable: boolean): Promise<ResponseTo<T>> {
    this.#search.refresh();
    return this.#calls.make(request, options, repeatable, this.#leader);
  }

  /** Settles all calls and ends all connections. Idempotent. It does nothing for a result of `group`. */
  close(): Promise<void> {
    if (this.#parent !== undefined) return Promise.resolve();
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    const sessionClosed = this.#sessions.close(this.#search.leader ?? this.#search.standInFor({ type: 'session' }));
    this.#search.stop();
    this.#services.close();
    this.#calls.close();
    const others = [...this.#linkUsers].map((client) => (client.#closing ??= client.#close()));
    await (others.length === 0 ? sessionClosed : Promise.all([sessionClosed, ...others]));
    if (this.#parent === undefined) await this.#links.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** Settles the promise of a write or a read. It is a class for the reason that raft-core's `PromiseSettle` gives. */
class PromiseEnd implements AnswerEnd {
  readonly #resolve: (answer: Answer) => void;
  readonly reject: (error: unknown) => void;

  constructor(resolve: (answer: Answer) => void, reject: (error: unknown) => void) {
    this.#resolve = resolve;
    this.reject = reject;
  }

  resolve({ index, value }: Answer): void {
    this.#resolve({ index, value });
  }
}
