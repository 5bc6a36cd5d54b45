import { isObject, type OptionRules, readOptions, rule } from '../input/option-rules.js';
import { warnOnce } from '../internal/warn-once.js';
import type { RaftApp } from '../ports/app.js';
import { DEFAULT_GROUP, type ClusterId, type NodeId } from '../model/ids.js';
import type { MemberChange } from '../model/membership.js';
import type { NodeStatus, Setting, SettingValue, SnapshotPart } from '../model/service.js';
import type { MountedService, Mounting } from '../ports/mounted-service.js';
import { type AppCodec, codecOf } from './app/codec.js';
import type { Lead } from './app/leads.js';
import type { Events, HostEvents } from './events.js';
import type { ChangedMembership, ChangeOptions, TransferredLeadership, TuneOptions } from './group/administration.js';
import type {
  CallerOptions,
  CommitOptions,
  ReadOptions,
  SessionOptions,
  ClientSessionInfo,
  ApplyOptions,
  WaitOptions,
  WriteOptions,
} from './calls/call-options.js';
import {
  decodeCommands,
  decodeResults,
  type Feed,
  type FeedItem,
  type FollowOptions,
  type WatchedResult,
  type WatchQueryOptions,
} from './feed/items.js';
import type { RaftGroup } from './group/group.js';
import { RaftHost } from './host/host.js';
import type { WriteResult } from './group/proposals.js';
import type { ReadResult } from './group/read-queue.js';
import type { TakenSnapshot } from './snapshots/snapshot-waiters.js';
import type { HostOptions } from './host/host-options.js';
import type { RestoreSource } from './bootstrap/restore.js';
import type { CodedApp } from './app/typed-app.js';
import { closeAdapters } from './host/checked-options.js';
import { HOST_RULES, restoreRule } from './host/host-rules.js';
import type { OptionsInput } from '../input/options-input.js';

export interface NodeOptions<C, R, Q, A> extends Omit<HostOptions, 'groups'> {
  /** The state machine: a `RaftApp`, such as the result of `typedApp`. Without a `codec`, its calls take bytes. */
  readonly app: CodedApp<C, R, Q, A>;
  /**
   * A backup to bootstrap from, such as `() => createReadStream(file)`. It must be the same on each initial member, and
   * is ignored after the bootstrap. The log continues at the backup's index, unless `changeSnapshot` raises that.
   */
  readonly restore?: RestoreSource;
  /** Services of the app; a function is called before the node listens. */
  readonly services?: Mounting<RaftNode<C, R, Q, A>>;
}

/** An app whose calls are bytes needs no codec. */
type StartOptions<C, R, Q, A> = Omit<NodeOptions<C, R, Q, A>, 'app'> & {
  readonly app: RaftApp & Partial<Pick<CodedApp<C, R, Q, A>, 'codec'>>;
};
type AnyOptions = StartOptions<unknown, unknown, unknown, unknown>;

const RULES: OptionRules<AnyOptions> = {
  ...HOST_RULES,
  // The host checks the app's methods.
  app: { required: rule('a RaftApp, such as the result of typedApp or hostApp', isObject) },
  restore: restoreRule,
};

/** A host with one group, and calls in the app's own types. */
export class RaftNode<C, R, Q = C, A = R> {
  readonly host: RaftHost;
  readonly #group: RaftGroup;
  readonly #codec: AppCodec<C, R, Q, A>;

  private constructor(host: RaftHost, codec: AppCodec<C, R, Q, A>) {
    this.host = host;
    this.#group = host.group(DEFAULT_GROUP);
    this.#codec = codec;
  }

  /** @internal Wraps a host that runs the default group. */
  static of<C, R, Q, A>(host: RaftHost, codec: AppCodec<C, R, Q, A>): RaftNode<C, R, Q, A> {
    return new RaftNode(host, codec);
  }

  /** See `RaftHost.start`. */
  static start<C = Uint8Array, R = Uint8Array, Q = C, A = R>(
    options: OptionsInput<StartOptions<C, R, Q, A>>,
  ): Promise<RaftNode<C, R, Q, A>>;
  /** Starts a node with the narrower options, which `Parameters<typeof RaftNode.start>` gives. */
  // oxlint-disable-next-line typescript/unified-signatures -- A union would widen that released type.
  static start<C, R, Q, A>(options: NodeOptions<C, R, Q, A>): Promise<RaftNode<C, R, Q, A>>;
  static async start<C, R, Q, A>(options: OptionsInput<StartOptions<C, R, Q, A>>): Promise<RaftNode<C, R, Q, A>> {
    let checked: AnyOptions;
    try {
      checked = readOptions('a node', options, RULES, { warn: warnOnce });
    } catch (error) {
      await closeAdapters(options);
      throw error;
    }
    const { app, restore, services = [], ...hostOptions } = checked;
    const codec = codecOf(app) as AppCodec<C, R, Q, A>;
    const group = { app, restore };
    const mounting = (host: RaftHost): readonly MountedService[] => [
      ...(typeof services === 'function' ? services(new RaftNode(host, codec)) : services),
      ...(app.servicesToMount ?? []),
    ];
    const host = await RaftHost.start({ ...hostOptions, groups: { [DEFAULT_GROUP]: group }, services: mounting });
    return new RaftNode(host, codec);
  }

  get id(): NodeId {
    return this.host.id;
  }

  get clusterId(): ClusterId {
    return this.host.clusterId;
  }

  get address(): string {
    return this.host.address;
  }

  get events(): Events<HostEvents> {
    return this.host.events;
  }

  /** Waits until this node knows a leader, and resolves with its id. See `RaftGroup.waitForLeader`. */
  waitForLeader(options?: WaitOptions): Promise<NodeId> {
    return this.#group.waitForLeader(options);
  }

  /** Calls `work` whenever this node becomes the leader. See `RaftGroup.lead`. */
  lead(work: (lead: Lead) => unknown): void {
    this.#group.lead(work);
  }

  /** See `RaftGroup.write`. */
  write(command: C, options?: ApplyOptions): Promise<WriteResult<R>>;
  write(command: C, options: CommitOptions): Promise<WriteResult<undefined>>;
  write(command: C, options?: WriteOptions): Promise<WriteResult<R | undefined>>;
  async write(command: C, options?: WriteOptions): Promise<WriteResult<R | undefined>> {
    const { index, value } = await this.#group.write(this.#codec.command.encode(command), options);
    return { index, value: value === undefined ? undefined : this.#codec.response.decode(value) };
  }

  /** Opens a session, for writes that are applied once however often they are tried: see `WriteOptions`. */
  openSession(options?: CallerOptions): Promise<ClientSessionInfo> {
    return this.#group.session('open', 0, options);
  }

  /** Keeps an idle session from expiring. */
  keepSession(session: number, options?: SessionOptions): Promise<ClientSessionInfo> {
    return this.#group.session('keep', session, options);
  }

  /** Closes a session. Succeeds even if it no longer exists. */
  closeSession(session: number, options?: CallerOptions): Promise<ClientSessionInfo> {
    return this.#group.session('close', session, options);
  }

  /** Like `RaftGroup.read`, but returns only the value. */
  async read(query: Q, options?: ReadOptions): Promise<A> {
    return (await this.readAt(query, options)).value;
  }

  /** Like `read`, but also returns the applied index at which the query ran. */
  async readAt(query: Q, options?: ReadOptions): Promise<ReadResult<A>> {
    const { index, value } = await this.#group.read(this.#codec.query.encode(query), options);
    return { index, value: this.#codec.answer.decode(value) };
  }

  /** See `RaftGroup.follow`. */
  follow(options?: FollowOptions): Feed<FeedItem<C>> {
    return decodeCommands(this.#group.follow(options), this.#codec.command);
  }

  /** See `RaftGroup.watch`. */
  watch(query: Q, options?: WatchQueryOptions): Feed<WatchedResult<A>> {
    return decodeResults(this.#group.watch(this.#codec.query.encode(query), options), this.#codec.answer);
  }

  /** See `RaftGroup.takeSnapshot`. */
  takeSnapshot(): Promise<TakenSnapshot> {
    return this.#group.takeSnapshot();
  }

  /** See `RaftGroup.checkpoint`. */
  checkpoint(): Promise<TakenSnapshot> {
    return this.#group.checkpoint();
  }

  /** See `RaftGroup.readSnapshot`. */
  readSnapshot(signal: AbortSignal): AsyncIterable<SnapshotPart> {
    return this.#group.readSnapshot(signal);
  }

  /** See `RaftGroup.changeMembership`. */
  changeMembership(changes: readonly MemberChange[], options?: ChangeOptions): Promise<ChangedMembership> {
    return this.#group.changeMembership(changes, options);
  }

  /** See `RaftGroup.transferLeadership`. */
  transferLeadership(target?: NodeId, options?: CallerOptions): Promise<TransferredLeadership> {
    return this.#group.transferLeadership(target, options);
  }

  /** See `RaftGroup.tune`. The keys are setting names, such as `compaction.entries`. */
  tune(settings: Readonly<Record<string, SettingValue>>, options?: TuneOptions): Promise<Setting[]> {
    return this.#group.tune(new Map(Object.entries(settings)), options);
  }

  /** See `RaftGroup.getConfig`. */
  getConfig(): Setting[] {
    return this.#group.getConfig();
  }

  /** See `RaftGroup.raiseClusterVersion`. */
  raiseClusterVersion(version: number, options?: TuneOptions): Promise<ChangedMembership> {
    return this.#group.raiseClusterVersion(version, options);
  }

  /** See `RaftGroup.raiseAppVersion`. */
  raiseAppVersion(version: number, options?: TuneOptions): Promise<ChangedMembership> {
    return this.#group.raiseAppVersion(version, options);
  }

  status(): NodeStatus {
    return this.#group.status();
  }

  /** See `RaftHost.shutdown`. */
  shutdown(): Promise<void> {
    return this.host.shutdown();
  }

  /** See `RaftHost.close`. */
  close(): Promise<void> {
    return this.host.close();
  }

  /** Same as `shutdown`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.host.shutdown();
  }
}
