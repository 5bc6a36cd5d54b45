import { complete, WorkBudget } from '@lolraft/app/parts';
import { type Command, type KeyRange as WatchedRange, leaseRoutingKey } from '@lolraft/kvs-client';
import { keysOf } from '@lolraft/kvs-client/internal';
import { invariant } from '@lolraft/raft-core/internal';
import {
  type ExportedKeys,
  type ImportContext,
  type KeyRange,
  type Keys,
  type Marks,
  type ShardableApp,
  type Position,
  type Serving,
  watchCoverageOf,
} from '@lolraft/sharding';
import { ALL_KEYS, endsAfter, holdsKey } from '@lolraft/sharding/internal';
import { KvsApp, type KvsAppOptions } from '../machine/app.js';
import { type Bounds, keyBytes } from '../machine/tree/keys.js';
import { firstNewRevision, readNewRevisions } from '../machine/state/new-revisions.js';
import { readCommand, readQuery } from '../machine/users/requests.js';
import type { ShardCoverage } from '../service/watch/coverage.js';
import { type DecodedKeys, decodeKeys, encodeKeys, selectKeys } from './moved-keys.js';
import { addGuards, encodeGuards } from './moved-guards.js';
import { refuseOnShards } from './refuse.js';
import { retentionAfter } from './retention.js';
import { boundsOf } from './shard-bounds.js';

/**
 * The store as the app of one shard: the same state machine, plus export and import of keys.
 *
 * A key keeps its revisions and version when it moves, and the importing shard advances its revision past the
 * source's. So a key's revisions only grow, and comparisons with them behave as in an unsharded store.
 */
export class ShardedKvsApp extends KvsApp implements ShardableApp {
  readonly #onServing: (rangesChanged: boolean) => void;
  readonly #knowsMap: () => boolean;
  /** The ranges that this shard serves, with their boundaries converted to byte keys. */
  #serving: Serving = { held: [], stays: [], settled: 0 };
  #isInstalling = false;
  #hasWideBoundary = false;
  /** The revision of the backup, if this app holds one of its shards for a restore. */
  #backupRevision: number | undefined;
  /** @internal Leases are restored last: one runs out once its shard serves, but its client may await the restore. */
  readonly restoredLast: KeyRange = { from: '', to: leaseRoutingKey(Number.MAX_SAFE_INTEGER + 1) };

  constructor({ onServing, knowsMap = () => true, ...options }: ShardedKvsAppOptions) {
    // See rule 5 in `new-revisions.ts`.
    super({ ...options, longRevisions: true });
    this.#onServing = onServing;
    this.#knowsMap = knowsMap;
  }

  /** Whether and how far this shard can serve a watch of the range. */
  watchCoverage(range: WatchedRange, position: Position): ShardCoverage {
    if (this.#isInstalling) return { type: 'later' };
    const [keys = NO_KEYS] = keysOf({ type: 'deleteRange', ...range, prevKv: false });
    const coverage = watchCoverageOf(this.#serving, keys, position, this.store.revision);
    if (coverage.type !== 'here' || coverage.gone === undefined) return coverage as ShardCoverage;
    const { from, to, at, move, group } = coverage.gone;
    const gone = { key: keyBytes(from), rangeEnd: to === undefined ? TO_THE_END : keyBytes(to) };
    return { ...coverage, gone: { range: gone, revision: at, move, group } };
  }

  /** Whether this shard owns the lease id. The lease need not exist. */
  override isHomeOf(id: number): boolean {
    const routingKey = leaseRoutingKey(id);
    return this.#serving.held.some((range) => holdsKey(range, routingKey));
  }

  /** @internal */
  protected override servesKeysOf(command: Command): boolean {
    return keysOf(command).every((range) => this.#holdsAllBytes(range));
  }

  /** Whether keys may be attached to leases of other shards. */
  get isDivided(): boolean {
    return this.#serving.settled > 0;
  }

  /** @internal The served ranges are stale until `onServing` follows the installation. */
  protected override replacing(): void {
    this.#isInstalling = true;
  }

  /** The keys of a command. No kind is rejected, since the log may have any command from before the sharding. */
  keysOfCommand(payload: Uint8Array): Keys {
    if (readNewRevisions(payload) !== undefined) return [];
    const { request } = readCommand(payload);
    // An etcd auth command needs all keys: auth only works while the store is undivided.
    return request === undefined ? ALL_KEYS : keysOf(request);
  }

  keysOfQuery(payload: Uint8Array): Keys {
    const { request } = readQuery(payload);
    if (request === undefined) return ALL_KEYS;
    if (!this.#isConverting) refuseOnShards(request);
    const keys = keysOf(request);
    return this.#hasWideBoundary && !this.#isInstalling ? keys.filter((range) => !this.#holdsAllBytes(range)) : keys;
  }

  /**
   * Whether this shard holds all byte keys of a range. Clients round a boundary with non-byte characters up to the next
   * byte key, and the extra range contains no key.
   */
  #holdsAllBytes({ from, to }: KeyRange): boolean {
    return this.#serving.held.some((held) => held.from <= from && !endsAfter(to, held.to));
  }

  /** Whether the group has all keys, and there may be no map yet. Clients then have to use it as a whole store. */
  get #isConverting(): boolean {
    const [held] = this.#serving.held;
    return !this.isDivided && held?.from === '' && held.to === undefined && !this.#knowsMap();
  }

  override validate(payload: Uint8Array): void {
    const { request } = readCommand(payload);
    // A client's request means the entire store. The leader's own request means this shard.
    if (request !== undefined && !this.isOwn(payload)) refuseOnShards(request);
    super.validate(payload);
  }

  exportKeys(range: KeyRange, maxBytes: number): ExportedKeys {
    const bounds = boundsOf(range);
    return bounds === undefined ? encodeKeys(this.store, NOTHING, maxBytes) : encodeKeys(this.store, bounds, maxBytes);
  }

  measureKeys(range: KeyRange, maxBytes: number): { readonly size: number; readonly next: string | undefined } {
    return selectKeys(this.store, boundsOf(range) ?? NOTHING, maxBytes);
  }

  importKeys(range: KeyRange, bytes: Uint8Array | undefined, { index }: Pick<ImportContext, 'index'>): void {
    const { revision, records, leases, pastBytes } = bytes === undefined ? NO_CONTENT : decodeKeys(bytes);
    this.store.replace(boundsOf(range) ?? NOTHING, records, revision, leases, index);
    complete(this.store.setRetention(retentionAfter(this.store, pastBytes), new WorkBudget()));
    this.changed();
  }

  /** Exports the guards: a fencing token stays in force when a key moves. */
  exportCommon(from: string, maxBytes: number): ExportedKeys {
    return encodeGuards(this.store, from, maxBytes);
  }

  importCommon(bytes: Uint8Array): void {
    addGuards(this.store, bytes);
    this.changed();
  }

  /** @internal The first group has no keys, so its revision is the number of `commandAfterRestore`. */
  afterRestore(first: ShardableApp): void {
    invariant(first instanceof ShardedKvsApp, 'the first group of a store runs another app');
    this.#backupRevision ??= this.store.revision;
    const revision = firstNewRevision(this.#backupRevision, first.store.revision);
    if (revision > this.store.revision) complete(this.store.advanceTo(revision, new WorkBudget()));
  }

  /** The size of the shard without its history, which does not move with the keys. */
  sizeInBytes(): number {
    return this.store.memoryBytes - this.store.history.bytes;
  }

  marks(): Marks {
    return { now: this.store.revision, oldest: this.store.compactRevision };
  }

  onServing({ held, stays, settled }: Serving): void {
    const before = JSON.stringify(this.#serving.held);
    this.#serving = { held: held.flatMap(inBytes), stays: stays.flatMap(inBytes), settled };
    this.#hasWideBoundary = held.some(({ to = '' }) => /[\u0100-\uffff]/.test(to));
    this.#isInstalling = false;
    // Leases are divided only after the first move. Until then, a member may still run without shards.
    if (settled > 0) this.store.divideLeases((id) => this.isHomeOf(id));
    this.#onServing(JSON.stringify(this.#serving.held) !== before);
  }
}

export interface ShardedKvsAppOptions extends KvsAppOptions {
  /** Called when the served ranges or the locations of moved keys may have changed. Must not throw. */
  readonly onServing: (rangesChanged: boolean) => void;
  /** Whether the node has read a map of shards. Default: yes. */
  readonly knowsMap?: () => boolean;
}

/** Bounds that contain no key. */
const NOTHING: Bounds = { from: '', to: '' };
const NO_CONTENT: DecodedKeys = { revision: 0, records: [], leases: [] };
const NO_KEYS: KeyRange = { from: '', to: '' };
/** A `rangeEnd` that means: from the key on to the end. */
const TO_THE_END = Uint8Array.of(0);

/** The range with its boundaries converted to byte keys, or no range if it contains no key. */
function inBytes<T extends KeyRange>(range: T): T[] {
  const bounds = boundsOf(range);
  return bounds === undefined || bounds.from === bounds.to ? [] : [{ ...range, ...bounds }];
}
