import { onAbort } from '../../internal/abort.js';
import { errorMessage } from '../../internal/error-message.js';
import type { NodeStatus } from '../../model/service.js';
import {
  AbortedError,
  IdentityMismatchError,
  InvalidArgumentError,
  invariant,
  MethodNotFoundError,
  ProtocolError,
  RaftError,
  StorageFullError,
  UnavailableError,
} from '../../model/errors.js';
import { hasReason, readFailure } from '../../model/failure.js';
import { clusterId, DEFAULT_GROUP, groupId, nodeId, type StoreId } from '../../model/ids.js';
import { drawIncarnation } from '../../model/incarnation.js';
import { checkOptionNames, type OptionNames, REQUIRED } from '../../model/option-names.js';
import { sha256Hex } from '../../model/sha256.js';
import { BUILD_VERSIONS, CLUSTER_VERSION } from '../../model/versions.js';
import { because, errorWithReason, type Failure, withReason } from '../../model/reason.js';
import { hostOfReplica } from '../../model/replica-ids.js';
import type { Clock } from '../../ports/clock.js';
import type { MountedService } from '../../ports/mounted-service.js';
import type { RaftStorage } from '../../ports/storage.js';
import type { CallOptions, ClientConnection, ClientTransport, Transport } from '../../ports/transport.js';
import { bootstrapConfiguration, type MemberOption } from './bootstrap.js';
import { checkAddresses, checkOwnAddress } from './group-bootstrap.js';
import {
  describeWaitingNode,
  decodeInitRequest,
  decodeRestoreResult,
  encodeRestoreResult,
  encodeWaitingNode,
  INIT_SERVICE,
  type InitRequest,
  NO_CLUSTER,
  requestArchiveCheck,
  type WaitingNode,
} from './init-service.js';
import { Mounts } from '../calls/mounts.js';
import { type RestoreSource, restoreDigest } from './restore.js';
import { clusterIdWithBackup, restoreConflict, uncheckedCluster, withSent } from './restore-conflict.js';
import { checkNotRevoked } from './restored-revocations.js';
import { readResourceHeader } from '../snapshots/format/resource.js';
import { type BackupSpool, checkAdmits, receiveBackup, type SentBackup } from './sent-backup.js';
import { isDenial, MemberCaller } from './member-caller.js';
import { planStart } from './start-plan.js';
import { classifyStore } from './store-class.js';
import { systemClock } from '../system-clock.js';
import { waitFor } from '../wait-for.js';
import type { InitHooks, WaitingControl } from './init-hooks.js';
import { SURVEY_TIMEOUT_MS } from '../calls/dialler.js';

/** The interval between searches for the cluster, and the timeout of a call to a member. Milliseconds. */
const SEARCH_INTERVAL = 250;
/** How many milliseconds a dial from a node of another cluster is remembered, and for how many such nodes. */
const CALLER_TTL = 5_000;
const MAX_CALLERS = 16;
/** Milliseconds in which a member must have read its archive, or have given up on it. */
const ARCHIVE_CHECK_TIMEOUT = 20_000;

export interface InitOptions {
  readonly id: string;
  /** The initial members, and later the nodes that are asked for the cluster. The list may be edited afterwards. */
  readonly members: readonly MemberOption[];
  /** The name of the cluster or app. Initial members with different names are refused. */
  readonly name?: string | undefined;
  /** The storage is left open for the host. */
  readonly storage: RaftStorage;
  /** Creates the transport that listens at the node's address during the wait. It is closed before the host starts. */
  readonly transport: () => Transport | Promise<Transport>;
  /** Calls the other members, which must grant this node the role `read`. */
  readonly clients: ClientTransport;
  readonly credential?: string | undefined;
  /** A group that the initial members run. Default: `main`. */
  readonly group?: string | undefined;
  /** The id that the cluster must have, if certificates name it. Default: a random one. */
  readonly clusterId?: string | undefined;
  /** The backup that the host will be given. */
  readonly restore?: RestoreSource | undefined;
  /**
   * @internal Stands in for the digest of `restore`, if the same options may give each member other bytes. Members
   * with the same name agree. The host must be given `restore` only if this node has created the cluster.
   */
  readonly restoreName?: string | undefined;
  /** @internal Lets a client send the backup. The host must then be given `Initialized.restore`. */
  readonly spool?: BackupSpool | undefined;
  /** @internal */
  readonly hooks?: InitHooks | undefined;
  /** @internal When the node's present certificate became valid, in milliseconds since 1970. */
  readonly certificateDate?: (() => number | undefined) | undefined;
  /** @internal Called once the node listens. The node's process may then send the requests of a client. */
  readonly onListening?: ((node: WaitingControl) => void) | undefined;
  /**
   * @internal Takes over the transport if the host has to store a backup first. The transport responds that the node
   * is starting, and must be closed before the host listens.
   */
  readonly keepListening?: ((transport: Transport) => void) | undefined;
  /** Called once the node listens, if it has to wait and no member has a cluster. */
  readonly onWaiting?: (() => void) | undefined;
  /**
   * Called if the node does not join a member's cluster, because that cluster may be an earlier restore attempt. The
   * error says what to do. The node keeps waiting.
   */
  readonly onConflict?: ((error: IdentityMismatchError) => void) | undefined;
  /** @internal Called if a member runs, but the handshake or the access check fails. `onWaiting` is delayed then. */
  readonly onRefused?: ((peer: string, reason: string, refusal: Failure) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly clock?: Clock | undefined;
}

const INIT_OPTIONS: OptionNames<InitOptions> = {
  id: REQUIRED,
  members: REQUIRED,
  storage: REQUIRED,
  transport: REQUIRED,
  clients: REQUIRED,
  name: true,
  onConflict: true,
  credential: true,
  group: true,
  clusterId: true,
  restore: true,
  restoreName: true,
  spool: true,
  hooks: true,
  certificateDate: true,
  onListening: true,
  keepListening: true,
  onWaiting: true,
  onRefused: true,
  signal: true,
  clock: true,
};

/** The options of `RaftHost.start` or `RaftNode.start` that say which cluster the node is in. */
export interface Initialized {
  readonly cluster: {
    readonly id: string;
    /** @internal See `ClusterOption`. */
    readonly initialVersion?: number | undefined;
  };
  readonly initial: 'new' | 'existing';
  readonly members: readonly MemberOption[];
  /** @internal The backup with which the host must begin, if `spool` has received or renumbered it. */
  readonly restore?: RestoreSource;
}

/**
 * The explicit bootstrap: a node with an empty storage waits until it receives an init request, or until one of its
 * `members` has a cluster. It never bootstraps by itself. A node with data does not wait.
 * @throws {AbortedError} once `signal` fires.
 * @throws {IdentityMismatchError | InvalidArgumentError}
 */
export async function waitForInit(options: InitOptions): Promise<Initialized> {
  checkOptionNames('waitForInit', options, INIT_OPTIONS);
  const { members, restore, name = '', clock = systemClock(), group = DEFAULT_GROUP } = options;
  const id = nodeId(options.id);
  bootstrapConfiguration(members);
  const stored = await options.storage.load();
  const { store, identity } = stored;
  const rule = { id, members, clusterId: options.clusterId, bootstrap: 'manual' } as const;
  const plan = planStart({ rule, store: classifyStore(stored), hasBackup: restore !== undefined });
  if (plan.type === 'refuse') throw plan.error;
  if (plan.type === 'open' && 'id' in plan.membership.cluster)
    return { ...plan.membership, cluster: plan.membership.cluster };
  invariant(plan.type === 'wait', 'a manual bootstrap opens its store, refuses it, or waits');
  const restored =
    restore === undefined
      ? ''
      : (options.restoreName ?? (await restoreDigest(clock, new Map([[groupId(group), restore]]))));
  const own = { id, store, name, group, members: members.map((member) => member.id).sort(), restored };
  const ids = { clusterId: options.clusterId, boundTo: identity?.cluster };
  const accepts = { acceptsBackup: options.spool !== undefined, acceptsRequest: true, maxVersion: BUILD_VERSIONS.max };
  const hasArchive = options.hooks !== undefined;
  return await new InitWaiter(options, clock, { ...own, ...ids, ...accepts, hasArchive }).run(store);
}

/** A node without a cluster. It ends with the first of: a bootstrap record, a cluster that exists, the signal. */
class InitWaiter {
  readonly #options: InitOptions;
  readonly #clock: Clock;
  readonly #own: WaitingNode;
  readonly #peers: readonly MemberOption[];
  readonly #end = new AbortController();
  readonly #memberCaller: MemberCaller;
  /** Nodes outside `members` that have dialled this one. The cluster may have grown beyond that list. */
  readonly #callers = new Map<string, { readonly address: string | undefined; readonly at: number }>();
  /** The nodes whose cluster this one has refused to join, and the reason that was reported. */
  readonly #conflicts = new Map<string, { readonly peer: MemberOption; readonly message: string }>();
  /**
   * Connected nodes with the wanted cluster id, and whether each was reported. Used only if this node has a backup.
   */
  readonly #connected = new Map<string, boolean>();
  /** Why the last search at a member has failed, although that member runs. */
  readonly #refusals = new Map<string, Failure>();
  /** The members whose cluster the last search has refused, and why. Unlike a conflict, this ends when they stop. */
  readonly #unjoinable = new Map<string, string>();
  /** The time by which the nodes of a cluster that knows this node's address have dialled it. */
  #listenUntil = Infinity;
  #result: Initialized | undefined;
  /** The requests that are under way, or have created the cluster: one `Restore`, or any number of `Init`. */
  readonly #running: ('Init' | 'Restore')[] = [];
  #restoring: Promise<unknown> | undefined;
  /** Whether the wait has ended, and `keepListening` has the transport. */
  #isKept = false;

  constructor(options: InitOptions, clock: Clock, own: WaitingNode) {
    this.#options = options;
    this.#clock = clock;
    this.#own = own;
    this.#peers = options.members.filter(({ id }) => id !== own.id);
    this.#memberCaller = new MemberCaller(options, clock, this.#end.signal);
  }

  async run(store: StoreId): Promise<Initialized> {
    const { signal, members, onRefused, restore, keepListening } = this.#options;
    let { onWaiting } = this.#options;
    const abort = (): void => this.#end.abort();
    const transport = await this.#options.transport();
    const ended = new Promise<void>((resolve) => onAbort(this.#end.signal, () => resolve()));
    const stopListening = onAbort(signal, abort);
    try {
      checkAddresses(this.#own.id, members, transport);
      checkOwnAddress(this.#own.id, members, transport);
      // The start may wait long for a host name. Closing the transport ends it.
      if (signal?.aborted !== true) await Promise.race([this.#listen(transport, store), ended]);
      this.#listenUntil = this.#clock.now() + (transport.capabilities.redialTime ?? 0);
      this.#options.hooks?.onListening(this.#control());
      this.#options.onListening?.(this.#control());
      for (let searches = 0; this.#result === undefined; searches++) {
        if (signal?.aborted === true) throw new AbortedError('not_applied', signal.reason);
        if (searches > 0 && (onRefused === undefined || this.#refusals.size === 0)) {
          if (this.#conflicts.size === 0) onWaiting?.();
          onWaiting = undefined;
        }
        const callers = this.#recentCallers().flatMap(([id, { address }]) =>
          address === undefined ? [] : { id, address },
        );
        const connected = [...this.#connected.keys()];
        await Promise.all([...this.#peers, ...callers].map((peer) => this.#search(peer)));
        for (const node of connected) this.#reportUnchecked(node);
        await waitFor(this.#clock, SEARCH_INTERVAL, this.#end.signal);
      }
      // The response to `Init` leaves first.
      await waitFor(this.#clock, 0);
      this.#isKept = keepListening !== undefined && (this.#result.restore ?? restore) !== undefined;
      if (this.#isKept) keepListening?.(transport);
      return this.#result;
    } finally {
      stopListening();
      abort();
      if (!this.#isKept) await transport.close();
      // The check of a backup may use the app, which the host is about to start.
      await Promise.allSettled([this.#restoring]);
    }
  }

  /** Reports a connected node that the last search could not reach: it produced neither a result nor a conflict. */
  #reportUnchecked(node: string): void {
    if (this.#result !== undefined || this.#conflicts.has(node) || this.#connected.get(node) !== false) return;
    this.#connected.set(node, true);
    this.#options.onConflict?.(uncheckedCluster(this.#own.id, node));
  }

  #dialledBy(id: string, address: string | undefined, cluster: string | undefined): void {
    const { members, clusterId: wanted } = this.#options;
    // A member that denies this node's calls shows its cluster only by its dial. A node with a backup must know more.
    const isDenied = hasReason(this.#refusals.get(id), 'ACCESS_DENIED');
    if (isDenied && cluster !== undefined && wanted === undefined && this.#own.restored === '')
      this.#finish({ cluster: { id: cluster }, initial: 'existing', members });
    const hasCapacity = this.#callers.has(id) || this.#recentCallers().length < MAX_CALLERS;
    if (hasCapacity && !this.#own.members.includes(id)) this.#callers.set(id, { address, at: this.#clock.now() });
  }

  #recentCallers(): [string, { readonly address: string | undefined }][] {
    for (const [id, { at }] of this.#callers) if (this.#clock.now() - at > CALLER_TTL) this.#callers.delete(id);
    return [...this.#callers];
  }

  #finish(result: Initialized): Initialized {
    this.#result ??= result;
    this.#end.abort();
    return this.#result;
  }

  #listen(transport: Transport, store: StoreId): Promise<void> {
    const { id } = this.#own;
    const { clusterId: wanted, members } = this.#options;
    const mounts = new Mounts([this.#service()]);
    const waiting = (): RaftError => {
      if (this.#isKept || this.#running[0] === 'Restore') return this.#restoringError();
      const text = `${id} has no cluster yet, and waits to be initialized`;
      const [[peer, refusal] = []] = this.#refusals;
      const message =
        refusal === undefined
          ? withReason(text, 'NOT_INITIALIZED')
          : `${text}. It cannot ask ${peer}: ${refusal.message}`;
      const facts = { node: id, peer, refusal: refusal ?? this.#ownRefusal() };
      return because('NOT_INITIALIZED', new UnavailableError(message, 'not_applied'), facts);
    };
    const ignore = (): void => undefined;
    return transport.start(
      {
        cluster: clusterId(wanted ?? NO_CLUSTER),
        node: nodeId(id),
        store,
        incarnation: drawIncarnation(undefined, () => this.#clock.random()),
        clusterVersionMin: BUILD_VERSIONS.min,
        clusterVersionMax: BUILD_VERSIONS.max,
      },
      {
        services: mounts.services,
        onMessages: ignore,
        onDropped: ignore,
        onRefused: ignore,
        // Only a node of the cluster with the wanted id passes the handshake. Waiting nodes dial no peer.
        onPeerUp: ({ node }) => {
          // An earlier attempt to restore has the wanted id too. The search tells the two apart.
          if (this.#own.restored !== '') this.#connected.set(node, false);
          else if (wanted !== undefined) this.#finish({ cluster: { id: wanted }, initial: 'existing', members });
        },
        onPeerDown: ({ node }) => this.#connected.delete(node),
        onDialledByOtherCluster: (node, address, cluster) => this.#dialledBy(node, address, cluster),
        onCall: (request, context) => {
          if (request.type !== 'invoke' || request.service !== INIT_SERVICE || this.#isKept)
            return Promise.reject(waiting());
          this.#memberCaller.noteRequest(context.credential);
          return mounts.call(request, context);
        },
        onDuplex: (request, messages, context) => {
          if (request.service !== INIT_SERVICE || this.#isKept) throw waiting();
          this.#memberCaller.noteRequest(context.credential);
          return mounts.duplex(request, messages, context);
        },
        onStream: () => ({ [Symbol.asyncIterator]: () => ({ next: () => Promise.reject(waiting()) }) }),
      },
    );
  }

  #restoringError(): RaftError {
    const step = this.#options.spool?.step?.() ?? '';
    const text = `${this.#own.id} restores a backup${step === '' ? '' : `, ${step}`}`;
    return because('STARTING', new UnavailableError(text, 'not_applied'));
  }

  /** Why this node neither joins nor creates a cluster. Undefined if it only waits for `init`. */
  #ownRefusal(): Failure | undefined {
    const [message = this.#options.hooks?.whyWaiting?.()] = this.#unjoinable.values();
    return message === undefined ? undefined : { message };
  }

  async #init(request: InitRequest): Promise<Uint8Array> {
    await this.#beginRequest('Init');
    const create = async (): Promise<Initialized> => {
      const nodes = await this.#collect();
      const { restore } = this.#options;
      // A cluster that begins from this node's backup is not empty, so a backup in an archive is no obstacle.
      if (restore !== undefined) return this.#finish(await this.#recordWithOwn(restore, request));
      if (!nodes.some(({ hasArchive }) => hasArchive)) return this.#finish(this.#record(nodes, request));
      await this.#checkArchives(nodes, request);
      // The check may take long, so the members are collected again after it.
      return this.#finish(this.#record(await this.#collect(), request));
    };
    const { cluster, initial } = await this.#findOr(create).finally(() => this.#endRequest());
    if (initial === 'existing') throw new MethodNotFoundError(INIT_SERVICE, 'Init', 'the node has found its cluster');
    return new TextEncoder().encode(cluster.id);
  }

  /** Only this node imports the backup, so it chooses the numbers. The others get its snapshot from the leader. */
  async #recordWithOwn(own: RestoreSource, request: InitRequest): Promise<Initialized> {
    const restore = await this.#options.spool?.renumber?.(own);
    const header = await readResourceHeader((restore ?? own)());
    // Both steps may take long, so the members are collected again after them.
    const nodes = await this.#collect();
    checkNotRevoked(nodes, header);
    return { ...this.#record(nodes, request), ...(restore && { restore }) };
  }

  /** Each member reads its own archive, because an archive may be a folder of one machine. */
  async #checkArchives(nodes: readonly WaitingNode[], request: InitRequest): Promise<void> {
    await this.#options.hooks?.checkEmpty(request);
    const check = (connection: ClientConnection, options: CallOptions): Promise<void> =>
      requestArchiveCheck(connection, options, request);
    const peers = this.#peers.filter(({ id }) => nodes.some((node) => node.id === id && node.hasArchive === true));
    await Promise.all(
      peers.map((peer) =>
        this.#memberCaller.call(peer, check, ARCHIVE_CHECK_TIMEOUT).catch((error: unknown) => {
          if (!(error instanceof RaftError)) throw error;
          const why = error instanceof AbortedError ? 'the archive was not read in time' : error.message;
          const text = `at ${peer.id}, ${why}`;
          if (error instanceof IdentityMismatchError) throw new IdentityMismatchError(text);
          throw new UnavailableError(text, 'not_applied', error);
        }),
      ),
    );
  }

  #control(): WaitingControl {
    const { signal } = this.#end;
    return {
      signal,
      checkMembers: async () => {
        if (!this.#end.signal.aborted) await this.#findOr(() => this.#collect());
        if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
      },
      init: () => this.#init({}),
      restore: async (backup) => {
        const warnings: string[] = [];
        for await (const response of this.#restore(this.#options.spool as BackupSpool, backup, signal))
          warnings.push(...(decodeRestoreResult(response)?.warnings ?? []));
        return warnings;
      },
    };
  }

  #service(): MountedService {
    const { spool, hooks } = this.#options;
    return {
      name: INIT_SERVICE,
      methods: {
        Describe: {
          kind: 'unary',
          role: 'read',
          handle: (request) => this.#describeOwn(new TextDecoder().decode(request)),
        },
        CheckArchive: {
          kind: 'unary',
          role: 'read',
          async handle(request) {
            await hooks?.checkEmpty(decodeInitRequest(request));
            return new Uint8Array();
          },
        },
        Init: { kind: 'unary', role: 'admin', handle: (request) => this.#init(decodeInitRequest(request)) },
      },
      ...(spool && {
        duplex: { Restore: { role: 'admin', handle: (bytes, { signal }) => this.#restore(spool, bytes, signal) } },
      }),
    };
  }

  async #beginRequest(method: 'Init' | 'Restore'): Promise<void> {
    const listening = this.#listenUntil - this.#clock.now();
    if (listening === Infinity) throw new UnavailableError(`${this.#own.id} is starting`, 'not_applied');
    if (listening > 0) await waitFor(this.#clock, listening, this.#end.signal);
    checkAdmits({ ...this.#own, running: this.#running[0] }, method === 'Restore');
    this.#running.push(method);
  }

  #endRequest(): void {
    if (this.#result?.initial !== 'new') this.#running.pop();
  }

  /** Checks the members before the transfer, which may be long, and again after it. */
  async *#restore(
    spool: BackupSpool,
    bytes: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    const checkWaiting = (): void => {
      if (this.#result !== undefined) throw new MethodNotFoundError(INIT_SERVICE, 'Restore', 'the node has a cluster');
      if (signal.aborted) throw new AbortedError('not_applied', signal.reason);
    };
    const create = async (): Promise<Uint8Array> => {
      try {
        const backup = await receiveBackup(this.#own, bytes, { spool, clock: this.#clock, signal });
        const nodes = await this.#collect(backup.space);
        checkNotRevoked(nodes, backup.header);
        const record = this.#record(nodes, {}, backup);
        checkWaiting();
        this.#finish({ ...record, restore: backup.restore });
        return encodeRestoreResult({ ...backup, index: backup.header.index, clusterId: record.cluster.id });
      } catch (error) {
        await spool.clear();
        throw error;
      }
    };
    await this.#beginRequest('Restore');
    try {
      await this.#findOr(() => this.#collect());
      checkWaiting();
      yield new Uint8Array();
      yield await (this.#restoring = create());
    } finally {
      this.#endRequest();
    }
  }

  /**
   * Finds an existing cluster, or else calls `create`. Another member may have got the command a moment ago, or get it
   * while this node collects the stores.
   */
  async #findOr<T>(create: () => Promise<T>): Promise<Initialized | T> {
    const find = async (): Promise<Initialized | undefined> => {
      const others = [...this.#conflicts.values()].flatMap(({ peer }) => (this.#peers.includes(peer) ? [] : peer));
      const conflicts = await Promise.all([...this.#peers, ...others].map((peer) => this.#search(peer)));
      const conflict = conflicts.find((each) => each !== undefined);
      if (this.#result === undefined && conflict !== undefined) throw conflict;
      return this.#result;
    };
    const existing = await find();
    try {
      return existing ?? (await create());
    } catch (error) {
      const found = await find();
      if (found === undefined) throw error;
      return found;
    }
  }

  /** Describes this node to the member with the command. It must reach that member, to find the cluster there later. */
  async #describeOwn(request: string): Promise<Uint8Array> {
    const [, caller, space = 0] = /^(\S+)(?: (\d{1,15}))?$/.exec(request) ?? [];
    const member = this.#peers.find(({ id }) => id === caller);
    if (member !== undefined) {
      await this.#checkSpace(Number(space));
      const problem = await this.#memberCaller
        .call(member, describeWaitingNode)
        .then(({ id }) => (id === caller ? undefined : `that is ${id}`), errorMessage);
      if (problem !== undefined)
        throw new UnavailableError(
          `${this.#own.id} does not reach ${caller} at ${member.address}: ${problem}`,
          'not_applied',
        );
    }
    return encodeWaitingNode({ ...this.#present(), callerAddress: member?.address, running: this.#running[0] });
  }

  /** This node's current description. Its certificate may be replaced during the wait. */
  #present(): WaitingNode {
    return { ...this.#own, certificateDate: this.#options.certificateDate?.() };
  }

  /** Checks the free space. The group is stored only after `Init` has responded, which is too late for that. */
  async #checkSpace(bytes: number): Promise<void> {
    await this.#options.storage.checkSpace?.(bytes).catch((error: unknown) => {
      if (!(error instanceof StorageFullError)) throw error;
      const problem = bytes === 0 ? 'is full' : `lacks the ${bytes} bytes that the restore needs`;
      throw new StorageFullError(`the disk of ${this.#own.id} ${problem}, so no cluster was created. ${error.message}`);
    });
  }

  /** Joins the cluster of a member, if that has one. @returns The error, if this node must not join it. */
  async #search(peer: MemberOption): Promise<IdentityMismatchError | undefined> {
    const { clusterId: wanted, members, onConflict } = this.#options;
    const status = await this.#statusOf(peer);
    if (status === undefined) return undefined;
    const { clusterId: id, membership } = status;
    // A member that still waits for an automatic bootstrap has a cluster id, but no cluster.
    if ((wanted ?? id) !== id || membership.members.every(({ store }) => store === undefined)) return undefined;
    const conflict = restoreConflict(this.#own, status);
    if (conflict !== undefined) {
      if (this.#conflicts.get(peer.id)?.message !== conflict.message) onConflict?.(conflict);
      this.#conflicts.set(peer.id, { peer, message: conflict.message });
      this.#unjoinable.set(peer.id, conflict.message);
      return conflict;
    }
    // A peer that has just started or moved hides addresses: see `CopyGuard`. The leader sends them all later.
    const bound = membership.members.flatMap(({ id: member, address: shown, store }) => {
      const address = shown === '' ? members.find((each) => each.id === hostOfReplica(member))?.address : shown;
      return address === undefined ? [] : { id: member, address, initialStore: store };
    });
    const isBound = bound.some(({ initialStore }) => initialStore === this.#own.store);
    this.#finish({ cluster: { id }, initial: 'existing', members: isBound ? bound : members });
    return undefined;
  }

  async #statusOf(peer: MemberOption): Promise<NodeStatus | undefined> {
    try {
      const response = await this.#memberCaller.call(peer, (connection, options) =>
        connection.call({ type: 'status', group: groupId(this.#own.group) }, options),
      );
      this.#refusals.delete(peer.id);
      this.#unjoinable.delete(peer.id);
      return response.type === 'status' && hostOfReplica(response.status.id) === peer.id ? response.status : undefined;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      if (error instanceof IdentityMismatchError) this.#unjoinable.set(peer.id, error.message);
      else this.#unjoinable.delete(peer.id);
      // Any error but a denial or a protocol error means that the member is down, or waits too.
      if ((isDenial(error) || error instanceof ProtocolError) && this.#peers.includes(peer)) {
        const refusal = readFailure(error);
        if (this.#refusals.get(peer.id)?.message !== error.message)
          this.#options.onRefused?.(peer.id, error.message, refusal);
        this.#refusals.set(peer.id, refusal);
      } else this.#refusals.delete(peer.id);
      return undefined;
    }
  }

  /** Checks that all members are ready, and have `space` bytes free. */
  async #collect(space = 0): Promise<WaitingNode[]> {
    const { members } = this.#options;
    const { id } = this.#own;
    if (!this.#own.members.includes(id))
      throw new InvalidArgumentError(`${id} is not among its own members: send the command to one of those`);
    const [connected] = this.#connected.keys();
    if (connected !== undefined) throw uncheckedCluster(id, connected);
    const [caller] = this.#recentCallers();
    if (caller !== undefined)
      throw errorWithReason(
        IdentityMismatchError,
        `${id} is a member of a cluster that exists: its node ${caller[0]} dials it. ` +
          `If ${id} has lost its data, keep that cluster. For a new cluster, stop the old one first`,
        'CLUSTER_CONFLICT',
      );
    await this.#checkSpace(space);
    const nodes = await Promise.all(
      members.map(async (member) => (member.id === id ? this.#present() : await this.#describe(member, space))),
    );
    // The record uses this node's address from its own list. The other members have checked only the one in their
    // lists.
    const own = members.find((member) => member.id === id);
    if (own !== undefined && nodes.some(({ callerAddress = own.address }) => callerAddress !== own.address))
      await this.#describe(own);
    const duplicates = nodes.filter((node) => nodes.some((other) => other !== node && other.store === node.store));
    if (duplicates.length > 0)
      throw new InvalidArgumentError(
        `${duplicates.map((node) => node.id).join(' and ')} have copies of one data directory: ` +
          'start each with an empty one',
      );
    return nodes;
  }

  /**
   * Builds the bootstrap record. The cluster id is a hash of the stores, so it is random, and two commands at different
   * members agree on it.
   */
  #record(nodes: readonly WaitingNode[], request: InitRequest, sent?: SentBackup): Initialized {
    const { members, clusterId: wanted } = this.#options;
    const stores = nodes.map((node) => [node.id, node.store]).sort();
    const random = sha256Hex(JSON.stringify(['lol cluster 2', stores]));
    const start = sent?.fingerprint === undefined ? random : withSent(random, sent.fingerprint);
    const cluster = wanted ?? clusterIdWithBackup(start, sent?.digest ?? this.#own.restored);
    const bound = nodes.find(({ boundTo = cluster }) => boundTo !== cluster);
    if (bound !== undefined)
      throw new IdentityMismatchError(
        `an interrupted bootstrap or restore has bound ${bound.id} to another cluster: repeat that with the same ` +
          `backup, if it had one, or start ${bound.id} with an empty directory`,
      );
    const record = members.map((member, i) => ({ ...member, initialStore: nodes[i]?.store }));
    // The first leader may be elected before it has met all members, so their builds are compared here.
    const shared = Math.min(request.maxVersion ?? Infinity, ...nodes.map(({ maxVersion = 0 }) => maxVersion));
    return {
      cluster: { id: cluster, initialVersion: Math.max(CLUSTER_VERSION, shared) },
      initial: 'new',
      members: record,
    };
  }

  async #describe(peer: MemberOption, space = 0): Promise<WaitingNode> {
    const own = this.#own;
    const node = await this.#memberCaller
      .call(peer, (connection, options) => describeWaitingNode(connection, options, own.id, space))
      .catch((error: unknown) => {
        if (error instanceof MethodNotFoundError)
          throw new IdentityMismatchError(
            `${peer.id} belongs to a cluster already, or bootstraps automatically. For a new cluster, start every ` +
              'member with an empty directory and the same settings',
          );
        if (!(error instanceof RaftError) || error instanceof StorageFullError) throw error;
        if (isDenial(error))
          throw errorWithReason(
            InvalidArgumentError,
            `${peer.id} does not let ${own.id} read: ${error.message}. With an access file, nodes need certificates ` +
              'that have the role read',
            'PEER_DENIES_READ',
          );
        const reason =
          peer.id === own.id
            ? `${own.id} does not respond at its own address in the members, ${peer.address}`
            : `every initial member must run, and ${own.id} cannot ask ${peer.id}`;
        const cause = error instanceof AbortedError ? `no response within ${SURVEY_TIMEOUT_MS} ms` : error.message;
        throw new UnavailableError(`${reason}: ${cause}`, 'not_applied', error);
      });
    if (node.id !== peer.id) throw new InvalidArgumentError(`${peer.address} is ${node.id}, not ${peer.id}`);
    if (node.name !== own.name)
      throw new InvalidArgumentError(`${peer.address} waits for the cluster "${node.name}", not for "${own.name}"`);
    if (node.group !== own.group)
      throw new InvalidArgumentError(
        `${own.id} begins with the group ${own.group}, and ${peer.id} with ${node.group}: ` +
          'give all the same groups or shards',
      );
    if (node.members.join() !== own.members.join())
      throw new InvalidArgumentError(
        `${own.id} has the members ${own.members.join(', ')}, and ${peer.id} has ${node.members.join(', ')}: ` +
          'give all the same',
      );
    if (node.id !== own.id) checkAdmits(node, this.#running[0] === 'Restore');
    // An older build may stop at the first entry of the restored cluster, or ignore a part of the backup.
    if ((own.restored !== '' || this.#running[0] === 'Restore') && (node.maxVersion ?? 0) < BUILD_VERSIONS.max)
      throw new InvalidArgumentError(`${node.id} runs an older release than ${own.id}: restore with the same on all`);
    // Two members would choose different numbers for one cluster. Of two requests, at least one sees the other.
    const renumbers = own.restored !== '' && this.#options.spool?.renumber !== undefined;
    if (renumbers && node.id !== own.id && node.running !== undefined)
      throw new UnavailableError(`${node.id} is restoring its backup too: try again`, 'not_applied');
    if (node.restored !== '' && node.restored !== own.restored)
      throw new InvalidArgumentError(
        own.restored === ''
          ? `${peer.id} has a backup to restore, and ${own.id} has none: send the command to ${peer.address}`
          : `${own.id} and ${peer.id} have different backups to restore: give all members the same`,
      );
    return node;
  }
}
