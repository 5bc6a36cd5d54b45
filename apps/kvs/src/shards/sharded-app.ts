import { complete, Effort } from '@lolraft/app-kit';
import { keysOf, type KeyRange as WatchedRange, placeOfLease } from '@lolraft/kvs-client';
import type { CommandTerms, StoredSnapshot } from '@lolraft/raft-core';
import {
  ALL_KEYS,
  endsBehind,
  type ExportedKeys,
  holdsKey,
  type ImportContext,
  type KeyRange,
  type Keys,
  type Marks,
  type PartedApp,
  type Position,
  type Serving,
  sightOf,
} from '@lolraft/sharding';
import { KvsApp, type KvsAppOptions } from '../app.js';
import { type Bounds, keyBytes } from '../state/keys.js';
import { readNewRevisions } from '../state/new-revisions.js';
import { readCommand, readQuery } from '../users/asked.js';
import type { WatchSight } from '../watch/sight.js';
import { type DecodedKeys, decodeKeys, encodeKeys } from './moved-keys.js';
import { addGuards, encodeGuards } from './moved-guards.js';
import { refuseOnShards } from './refuse.js';
import { retentionAfter } from './retention.js';
import { boundsOf } from './shard-bounds.js';

/**
 * The store as the app of one shard: the same state machine, and how its keys go to other shards.
 *
 * A key keeps its revisions and its version wherever it goes. For that, a shard that gets keys goes on behind the revision of the one that had
 * them. So the revisions of a key only grow, and a comparison with one of them holds or fails as in a store without shards.
 */
export class ShardedKvsApp extends KvsApp implements PartedApp {
  readonly #onServing: (isOther: boolean) => void;
  readonly #knowsMap: () => boolean;
  /** In keys of bytes. */
  #serving: Serving = { held: [], stays: [], settled: 0 };
  #isInstalling = false;
  #hasWideBoundary = false;

  constructor({ onServing, knowsMap = () => true, ...options }: ShardedKvsAppOptions) {
    super(options);
    this.#onServing = onServing;
    this.#knowsMap = knowsMap;
  }

  /** What watches of these keys can be told here. */
  sight(range: WatchedRange, position: Position): WatchSight {
    if (this.#isInstalling) return { type: 'later' };
    const [keys = NO_KEYS] = keysOf({ type: 'deleteRange', ...range, prevKv: false });
    const sight = sightOf(this.#serving, keys, position, this.store.revision);
    if (sight.type !== 'here' || sight.gone === undefined) return sight as WatchSight;
    const { from, to, at, move, group } = sight.gone;
    const gone = { key: keyBytes(from), rangeEnd: to === undefined ? TO_THE_END : keyBytes(to) };
    return { ...sight, gone: { range: gone, revision: at, move, group } };
  }

  /** Whether this shard decides about the lease, if there is one. */
  override isHomeOf(id: number): boolean {
    const place = placeOfLease(id);
    return this.#serving.held.some((range) => holdsKey(range, place));
  }

  /** Whether keys may be attached to leases of other shards. */
  get isDivided(): boolean {
    return this.#serving.settled > 0;
  }

  /** The state and what the group serves of it come one after the other. */
  override async install(snapshot: StoredSnapshot | undefined): Promise<void> {
    this.#isInstalling = true;
    await super.install(snapshot);
  }

  /** A log may have commands of the time before the store had shards, whatever they are about. */
  keysOfCommand(payload: Uint8Array): Keys {
    if (readNewRevisions(payload) !== undefined) return [];
    const { request } = readCommand(payload);
    // As long as there are etcd's users, the store is whole, and so it is for who changes them.
    return request === undefined ? ALL_KEYS : keysOf(request);
  }

  keysOfQuery(payload: Uint8Array): Keys {
    const { request } = readQuery(payload);
    if (request === undefined) return ALL_KEYS;
    if (!this.#isConverting) refuseOnShards(request);
    const keys = keysOf(request);
    return this.#hasWideBoundary && !this.#isInstalling ? keys.filter((range) => !this.#holdsAllBytes(range)) : keys;
  }

  /** Clients round a boundary that stands for no bytes up to the next key. No key is in what they ask for beyond it. */
  #holdsAllBytes({ from, to }: KeyRange): boolean {
    return this.#serving.held.some((held) => held.from <= from && !endsBehind(to, held.to));
  }

  /** Whether the group has all keys, and there may be no map yet. Clients then have to use it as a whole store. */
  get #isConverting(): boolean {
    const [held] = this.#serving.held;
    return !this.isDivided && held?.from === '' && held.to === undefined && !this.#knowsMap();
  }

  override validate(payload: Uint8Array, terms: CommandTerms): void {
    const { request } = readCommand(payload);
    // Callers mean the store as a whole, and the leader this shard.
    if (request !== undefined && !this.isOwn(payload)) refuseOnShards(request);
    super.validate(payload, terms);
  }

  exportKeys(range: KeyRange, maxBytes: number): ExportedKeys {
    const bounds = boundsOf(range);
    return bounds === undefined ? encodeKeys(this.store, NOTHING, maxBytes) : encodeKeys(this.store, bounds, maxBytes);
  }

  importKeys(range: KeyRange, bytes: Uint8Array | undefined, { index }: Pick<ImportContext, 'index'>): void {
    const { revision, records, leases, pastBytes } = bytes === undefined ? NO_CONTENT : decodeKeys(bytes);
    this.store.replace(boundsOf(range) ?? NOTHING, records, revision, leases, index);
    complete(this.store.setRetention(retentionAfter(this.store, pastBytes), new Effort()));
    this.changed();
  }

  /** Guards: a token that was seen for a key counts wherever the key goes. */
  exportCommon(from: string, maxBytes: number): ExportedKeys {
    return encodeGuards(this.store, from, maxBytes);
  }

  importCommon(bytes: Uint8Array): void {
    addGuards(this.store, bytes);
    this.changed();
  }

  /** Without the history, which does not move with the keys. */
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
    // From the first move on: until then, a member may run that does not know of shards yet.
    if (settled > 0) this.store.divideLeases((id) => this.isHomeOf(id));
    this.#onServing(JSON.stringify(this.#serving.held) !== before);
  }
}

export interface ShardedKvsAppOptions extends KvsAppOptions {
  /** Told when the group may serve other keys than before, or knows more of where others are. Must not throw. */
  readonly onServing: (isOther: boolean) => void;
  /** Whether the node has read a map of shards. Default: yes. */
  readonly knowsMap?: () => boolean;
}

/** Without keys: none is empty. */
const NOTHING: Bounds = { from: '', to: '' };
const NO_CONTENT: DecodedKeys = { revision: 0, records: [], leases: [] };
const NO_KEYS: KeyRange = { from: '', to: '' };
/** A `rangeEnd` that means: from the key on to the end. */
const TO_THE_END = Uint8Array.of(0);

/** The same range with boundaries that are keys of bytes; nothing if none is in it. */
function inBytes<T extends KeyRange>(range: T): T[] {
  const bounds = boundsOf(range);
  return bounds === undefined || bounds.from === bounds.to ? [] : [{ ...range, ...bounds }];
}
