import { complete, WorkBudget, ended, type Stepwise } from '@lolraft/app/parts';
import {
  type Command,
  DEFAULT_MAX_VALUE_BYTES,
  MAX_VALUE_BYTES,
  type Operation,
  type Query,
} from '@lolraft/kvs-client';
import {
  AppFailedError,
  CorruptionError,
  type AccessRole,
  type AppComparison,
  type AppHost,
  type AppliedCommand,
  ClosedError,
  type EntryBatch,
  InvalidArgumentError,
  type RaftApp,
  RaftError,
  requireClusterVersion,
  type RestoreCommand,
  type SnapshotSource,
  type StoredSnapshot,
  UnknownEntryError,
  type ValidationInfo,
} from '@lolraft/raft-core';
import { errorMessage, warnOfUnknownOptions, encodeError } from '@lolraft/raft-core/internal';
import { defaultQuotaBytes, heapWarning, Quota } from './quota.js';
import { QuotaWarnings } from './quota-use.js';
import { decodeState } from './snapshot/decode-state.js';
import { encodeState } from './snapshot/encode-state.js';
import { findFault } from './state/check.js';
import { checkComparedValues } from './state/compare.js';
import { checkReturnedKeys } from './state/large-deletes.js';
import { LoggedAdvance } from './state/logged-advance.js';
import { firstNewRevision, LONG_REVISIONS, newRevisionsCommand, readNewRevisions } from './state/new-revisions.js';
import { STATS_QUERY } from './state/stats-query.js';
import { Store } from './state/store.js';
import { bytesReadBy } from './state/transaction.js';
import {
  serveQuery,
  servePlainGet,
  type DecodedRequest,
  checkHasUser,
  applyPlainPut,
  applyRequest,
  ownCommand,
  readCommand,
  readQuery,
} from './users/requests.js';
import { openEnvelope } from './users/envelope.js';
import { ETCD_HASH_SINCE } from './users/user-change.js';
import { comparedState } from './values/compared-state.js';
import { ResponseLostError } from './values/salvage.js';
import { type FolderOptions, SegmentFolder } from './values/segment-folder.js';
import { StateFiles } from './values/state-files.js';

const LOST_RESPONSE = encodeError(new ResponseLostError());

export interface KvsAppOptions {
  /**
   * The largest value that this node accepts into the log, in bytes; at most 32 MiB. Commands that are already in the
   * log are always applied.
   */
  readonly maxValueBytes?: number;
  /**
   * The size that the state may have before this node, as leader, rejects puts, in bytes. Default: less than half of
   * the memory of the machine or container. Deletes, reads and compaction continue. Commands that are already in the
   * log are always applied.
   */
  readonly quotaBytes?: number;
  /**
   * Whether this node, as the first leader after a restore or recovery, continues the revisions at the time in
   * microseconds. Default: only if the store has reached 10^14.
   */
  readonly longRevisions?: boolean | undefined;
  /** The bytes of the same quota that other stores on this node use. Default: 0. */
  readonly othersBytes?: () => number;
  /** Called when four fifths of the quota are used, and when the store is full. Default: `process.emitWarning`. */
  readonly onWarning?: (text: string) => void;
  /** Called when `store` has changed: after each batch of commands, and after a snapshot install. Must not throw. */
  readonly onChange?: () => void;
  /** Called before a command that discards history of `store`. Must not throw. */
  readonly onCompaction?: () => void;
  /** @internal Where large and replaced values are kept. Default: in memory. */
  readonly folder?: FolderOptions | undefined;
  /** @internal A promise while local reads of keys have to wait: see `Readiness`. */
  readonly whenReady?: () => Promise<void> | undefined;
}

/** Notified right after the state machine of a node grants or ends a lease. */
export interface LeaseListener {
  granted(id: number): void;
  ended(id: number): void;
  /** A snapshot has replaced the state. */
  replaced(): void;
  /** Records the time that leases have left, before the leadership is handed over. */
  checkpoint?(): Promise<void>;
}

/** The services that the node provides to its app. */
export interface KvsAppNode {
  readonly leases: LeaseListener;
  /** Compacts history for a put that exceeds the quota by `missing` bytes. Returns whether that frees enough. */
  freeSpace?(missing: number): boolean;
}

const KVS_APP_OPTIONS = {
  maxValueBytes: true,
  quotaBytes: true,
  longRevisions: true,
  othersBytes: true,
  onWarning: true,
  onChange: true,
  onCompaction: true,
  folder: { path: true, onWarning: true, onDamage: true, minFreeBytes: true, segmentBytes: true },
  whenReady: true,
};

/** The key-value store as the app of a Raft group. */
export class KvsApp implements RaftApp {
  readonly hasPrivateLog = true;
  readonly hasNewResponses = true;
  /** Change `format` if a response, or the encoding of a state, changes by a single byte. */
  readonly comparison: AppComparison = {
    format: 'kvs 2',
    repair: true,
    byMajority: true,
    lostResponse: LOST_RESPONSE,
    state: () => {
      const view = this.#store.clone();
      return { read: () => comparedState(view) };
    },
  };
  /** @internal The files that hold the state. Undefined without the option `folder`. */
  readonly durableState: StateFiles | undefined;
  readonly #maxValueBytes: number;
  readonly #quota: Quota;
  readonly #warnings: QuotaWarnings;
  readonly #othersBytes: () => number;
  readonly #onChange: () => void;
  readonly #onCompaction: () => void;
  readonly #whenReady: KvsAppOptions['whenReady'];
  readonly #own = new WeakSet<Uint8Array>();
  readonly #longRevisions: boolean;
  readonly #logged = new LoggedAdvance();
  #hasState = false;
  #store = Store.empty();
  #node: KvsAppNode | undefined;

  /** @throws {InvalidArgumentError} */
  constructor(options: KvsAppOptions = {}) {
    warnOfUnknownOptions('KvsApp', options, KVS_APP_OPTIONS);
    const { maxValueBytes = DEFAULT_MAX_VALUE_BYTES, quotaBytes = defaultQuotaBytes() } = options;
    if (!Number.isSafeInteger(maxValueBytes) || maxValueBytes < 1 || maxValueBytes > MAX_VALUE_BYTES) {
      throw new InvalidArgumentError(`maxValueBytes must be 1 to ${MAX_VALUE_BYTES}, not ${maxValueBytes}`);
    }
    if (!Number.isSafeInteger(quotaBytes) || quotaBytes < 1)
      throw new InvalidArgumentError(`quotaBytes must be a positive integer, not ${quotaBytes}`);
    this.#maxValueBytes = maxValueBytes;
    const warn = options.onWarning ?? ((text: string) => process.emitWarning(text, { code: 'KVS_QUOTA' }));
    this.#quota = new Quota(quotaBytes, (missing) => this.#node?.freeSpace?.(missing) ?? false);
    this.#warnings = new QuotaWarnings(warn);
    this.#othersBytes = options.othersBytes ?? (() => 0);
    this.#onChange = options.onChange ?? (() => undefined);
    this.#onCompaction = options.onCompaction ?? (() => undefined);
    this.#whenReady = options.whenReady;
    this.#longRevisions = options.longRevisions ?? false;
    this.durableState =
      options.folder &&
      new StateFiles(new SegmentFolder(options.folder), {
        current: () => this.#store,
        replace: async (load, snapshot) => {
          this.replacing?.();
          this.#replace(await load(), snapshot);
        },
      });
    const warning = heapWarning(quotaBytes);
    if (warning !== undefined) warn(warning);
  }

  /** Without an attached node, leases never expire. */
  attach(node: KvsAppNode): void {
    this.#node = node;
  }

  /** @internal */
  attachToHost({ signal }: AppHost): void {
    signal.addEventListener('abort', () => this.durableState?.close(), { once: true });
  }

  /** @internal */
  wantsSnapshot(): boolean {
    return this.durableState?.wantsCheckpoint === true;
  }

  /** @internal Called when a snapshot or checkpoint begins to replace the state. */
  protected replacing?(): void;

  /** The state as of the last command; for reading. */
  get store(): Store {
    return this.#store;
  }

  /** Updates the quota warnings and notifies the listeners. Call it after `store` has changed. */
  protected changed(): void {
    this.#warnings.update({ quota: this.#quota.bytes, used: this.#usedBytes, history: this.#store.history.bytes });
    this.#onChange();
    this.durableState?.changed();
  }

  /** @internal Whether this store serves the keys of a command. Absent in a store that has all keys. */
  protected servesKeysOf?(command: Command): boolean;

  /** Whether this store decides about the lease, if there is one. A store without shards decides about all. */
  isHomeOf(_id: number): boolean {
    return true;
  }

  async prepareHandover(): Promise<void> {
    await this.#node?.leases.checkpoint?.();
  }

  /** Encodes a command that this node itself issues as leader. */
  ownCommand(command: Command): Uint8Array {
    const payload = ownCommand(this.#store.users, command);
    this.#own.add(payload);
    return payload;
  }

  /** Whether this array came from `ownCommand`. A client can send the same bytes, but not the same array. */
  protected isOwn(payload: Uint8Array): boolean {
    return this.#own.has(payload);
  }

  /** Clients may have seen revisions that were lost, so the store continues above all of them. */
  commandAfterRestore(): RestoreCommand {
    // The stored log may not be applied yet when the node is elected.
    const needsLong = this.#longRevisions || this.#logged.isLong;
    const isShort = this.#hasState && !needsLong && this.#store.revision < LONG_REVISIONS;
    return newRevisionsCommand(Date.now(), isShort ? 'short' : 'long');
  }

  /** @internal */
  previewLog(entries: EntryBatch): void {
    this.#logged.add(entries);
  }

  /** @throws {UnknownEntryError} if this build cannot decode a command: skipping it would make replicas diverge. */
  apply(commands: readonly AppliedCommand[]): Uint8Array[] {
    return complete(this.applyInSteps(commands));
  }

  /** @throws {UnknownEntryError} as `apply`. */
  *applyInSteps(commands: readonly AppliedCommand[]): Stepwise<Uint8Array[]> {
    const budget = new WorkBudget();
    const responses: Uint8Array[] = [];
    for (const { index, term, payload } of commands) {
      const time = readNewRevisions(payload);
      if (time !== undefined) {
        yield* this.#store.advanceTo(firstNewRevision(this.#store.revision, time), budget);
        responses.push(new Uint8Array());
        continue;
      }
      const decoded = readEntry(payload, index);
      const { request: command } = decoded;
      if (command?.type === 'compact' || command?.type === 'setRetention') this.#onCompaction();
      const change = command?.type === 'guarded' ? command.change : command;
      const readBytes = change?.type === 'put' ? bytesReadBy(this.#store, change) : 0;
      try {
        responses.push(
          applyPlainPut(this.#store, decoded) ?? (yield* applyRequest(this.#store, decoded, { index, term }, budget)),
        );
      } catch (error) {
        // The node would name the first entry of the batch, but an operator may have to skip this one.
        if (error instanceof CorruptionError) throw new AppFailedError(index, error);
        if (!(error instanceof ResponseLostError)) throw error;
        responses.push(LOST_RESPONSE);
      }
      if (command !== undefined) {
        this.#quota.applied(command);
        this.#notifyLeaseListener(command, index);
      }
      if (budget.spend(payload.length + readBytes)) yield;
    }
    yield* this.#store.tidy(budget);
    this.changed();
    return responses;
  }

  get #usedBytes(): number {
    return this.#store.memoryBytes + this.#othersBytes();
  }

  #notifyLeaseListener(command: Command, index: number): void {
    const { leases } = this.#store;
    if (command.type === 'leaseGrant' && leases.get(command.id)?.epoch === index)
      this.#node?.leases.granted(command.id);
    else if (command.type === 'leaseRevoke' && !leases.has(command.id)) this.#node?.leases.ended(command.id);
    else if (command.type === 'leaseExpire')
      for (const { id } of command.leases) if (!leases.has(id)) this.#node?.leases.ended(id);
  }

  /** @internal The statistics show no keys, and an operator needs them most while a node catches up. */
  beforeLocalRead(request: Uint8Array): Promise<void> | undefined {
    const isStats = request.length === STATS_QUERY.length && Buffer.compare(request, STATS_QUERY) === 0;
    return isStats ? undefined : this.#whenReady?.();
  }

  /**
   * Runs a query. Failures other than those below are encoded in the response.
   * @throws {ProtocolError | UnknownEntryError} if the bytes are not a query.
   * @throws {PermissionDeniedError} if etcd's users are enabled, and a query for keys names no user.
   */
  query(request: Uint8Array): Uint8Array {
    const decoded = readQuery(request);
    return servePlainGet(this.#store, decoded) ?? complete(serveQuery(this.#store, decoded, new WorkBudget()));
  }

  /** @throws {ProtocolError | UnknownEntryError | PermissionDeniedError} as `query`. */
  queryInSteps(request: Uint8Array): Stepwise<Uint8Array> {
    const decoded = readQuery(request);
    const response = servePlainGet(this.#store, decoded);
    return response === undefined ? this.#runQuery(decoded) : ended(response);
  }

  *#runQuery(decoded: DecodedRequest<Query>): Stepwise<Uint8Array> {
    const store = this.#store;
    const work = serveQuery(store, decoded, new WorkBudget());
    const unpin = store.pin();
    try {
      for (;;) {
        const step = work.next();
        if (step.done === true) return step.value;
        // Later commands change a clone, so the query continues on the state that it began with.
        if (this.#store === store) this.#store = store.clone();
        yield;
      }
    } finally {
      unpin();
    }
  }

  /** Captures the current state at a cost that is independent of its size. `apply` continues while it is read. */
  snapshot(): SnapshotSource {
    let view: Store | undefined = this.#store.clone();
    const unpin = view.pin();
    this.durableState?.saved();
    return {
      read: (options) => {
        if (view === undefined) throw new ClosedError('the view of the state');
        return encodeState(view, options);
      },
      release: () => {
        view = undefined;
        unpin();
      },
    };
  }

  /**
   * Builds the new state in slices, and replaces the old one when the new one is complete.
   * @throws {CorruptionError | UnknownEntryError} if this build cannot decode the snapshot; the old state stays.
   */
  async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    if (this.durableState !== undefined) return this.durableState.install(snapshot);
    this.replacing?.();
    this.#replace(snapshot === undefined ? Store.empty() : await decodeState(snapshot.read()), snapshot);
  }

  #replace(store: Store, snapshot: StoredSnapshot | undefined): void {
    store.recallAdvance(this.#store.advancedTo);
    store.recallAdvance(snapshot && this.#logged.numberIn(snapshot));
    this.#hasState = true;
    this.#store = store;
    this.changed();
    this.#node?.leases.replaced();
  }

  /** @throws {RaftError} if this node cannot decode the command, or if the state machine would reject it anyway. */
  validate(payload: Uint8Array, info?: ValidationInfo): void {
    const decoded = readCommand(payload);
    const { request: command } = decoded;
    checkHasUser(this.#store, decoded);
    if (decoded.change?.type === 'addEtcdHash')
      requireClusterVersion(ETCD_HASH_SINCE, info?.clusterVersion ?? 0, 'adding a password hash for etcd');
    if (command === undefined) return;
    if (command.type === 'leaseCheckpoint' && !this.isOwn(payload))
      throw new InvalidArgumentError('only the leader writes checkpoints of leases');
    const fault = findFault(command);
    if (fault !== undefined) throw new InvalidArgumentError(fault);
    const change = command.type === 'guarded' ? command.change : command;
    if (change.type === 'put' || change.type === 'txn') this.#checkValues(change);
    if (change.type === 'deleteRange' || change.type === 'txn') checkReturnedKeys(change, this.#store);
    if (change.type === 'txn') checkComparedValues(change, this.#store);
    if (command.type === 'leaseGrant') this.#quota.admitLease(this.#store.leases.size);
    // A shard skips a command for keys that it lacks, so applying it would not release a reservation.
    this.#quota.admit(command, this.#usedBytes, this.servesKeysOf?.(command));
  }

  /** Until users are enabled, only an administrator may manage them. After that, the users' own permissions apply. */
  roleOfCommand(payload: Uint8Array): AccessRole {
    return openEnvelope(payload)?.envelope.change === undefined ? 'write' : 'admin';
  }

  #checkValues(operation: Operation): void {
    if (operation.type === 'txn') {
      for (const inner of [...operation.success, ...operation.failure]) this.#checkValues(inner);
    } else if (operation.type === 'put' && operation.value.length > this.#maxValueBytes) {
      const size = `a value of ${operation.value.length} bytes`;
      throw new RaftError('ENTRY_TOO_LARGE', `${size} is over the limit of ${this.#maxValueBytes} bytes`);
    }
  }
}

function readEntry(payload: Uint8Array, index: number): DecodedRequest<Command> {
  try {
    return readCommand(payload);
  } catch (error) {
    const reason = errorMessage(error);
    throw new UnknownEntryError(`the command at index ${index} is not one of this build: ${reason}`);
  }
}
