import type { WorkBudget, Stepwise } from '@lolraft/app/parts';
import { ChangeLog } from './change-log.js';
import type { Chunk, LoggedChange } from './chunk.js';
import { encodeDeletion } from '../tree/encode-version.js';
import { type Bounds, type Key, within } from '../tree/keys.js';
import { NetChanges } from './net-changes.js';
import type { Change } from './records.js';
import { Version } from '../tree/version.js';
import { VersionTree } from '../tree/version-tree.js';
import { MAX_TINY_VALUE_BYTES } from '../values/reference.js';
import type { ValueLog } from '../values/value-log.js';

/** Full chunks form a group once there are this many, or once they create or delete `GROUP_KEYS` keys. */
const GROUP_CHUNKS = 64;
/** Merging this many keys takes a few milliseconds. */
const GROUP_KEYS = 4_096;

/** The overhead that retention counts for a change. It is the same on every member, and above the real one. */
export const CHANGE_BYTES = 160;

/**
 * The versions of keys at recent revisions. Each version points to the change that wrote it, and each change to the
 * version that it replaced. So the history of a key is found from its newest version, and needs no index.
 */
export class History {
  /** Has the replaced values, and the large values of live keys. Undefined if all are in memory. */
  readonly values: ValueLog | undefined;
  /** The live keys; read-only. */
  readonly #live: VersionTree;
  readonly #log: ChangeLog;
  /** The tombstones of keys whose deletion is retained. */
  readonly #deleted: VersionTree;
  #bytes: number;

  private constructor(live: VersionTree, log: ChangeLog, deleted: VersionTree, bytes: number, values?: ValueLog) {
    this.values = values;
    this.#live = live;
    this.#log = log;
    this.#deleted = deleted;
    this.#bytes = bytes;
  }

  /** An empty history for these live keys. */
  static of(live: VersionTree, values?: ValueLog): History {
    return new History(live, ChangeLog.empty(), new VersionTree(), 0, values);
  }

  /** An independent copy. @param live A clone of the live keys. */
  clone(live: VersionTree): History {
    return new History(live, this.#log.clone(), this.#deleted.clone(), this.#bytes, this.values);
  }

  /** The number of retained changes. */
  get size(): number {
    return this.#log.size;
  }

  /** The size that retention counts. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Undefined if the history is empty. */
  get oldestRevision(): number | undefined {
    return this.#log.at(this.#log.first)?.revision;
  }

  /** The tombstones of keys that existed within the retained history. */
  get deleted(): VersionTree {
    return this.#deleted;
  }

  /**
   * Records a put at the newest revision.
   * @param current The version that it replaces; undefined if the key does not exist.
   * @returns the number of the change, which the new version stores.
   */
  put(key: Uint8Array, revision: number, current: Version | undefined): number {
    if (current !== undefined) return this.#add(true, revision, current);
    const deleted = this.#deleted.size === 0 ? undefined : this.#deleted.seek(key);
    const number = this.#add(true, revision, deleted ?? absentVersion(key));
    if (deleted !== undefined) this.#deleted.remove();
    return number;
  }

  /** Records a deletion at the newest revision. */
  delete(key: Uint8Array, revision: number, current: Version): void {
    this.loadDeletion(this.#add(false, revision, current), key);
  }

  /**
   * Records that a key has moved in from another shard, at the newest revision. That is not a change of the key. But
   * if the key was here before, its old history must not be mistaken for that of the new version.
   * @returns as `put`; 0 if the key has no history here.
   */
  arrive(key: Uint8Array, revision: number): number {
    const deleted = this.#deleted.size === 0 ? undefined : this.#deleted.seek(key);
    if (deleted === undefined) return 0;
    const number = this.#add(true, revision, deleted, true);
    this.#deleted.remove();
    return number;
  }

  /** Records that a key has moved out, at the newest revision. Its history stays for watches that are behind. */
  depart(key: Uint8Array, revision: number, current: Version): void {
    if (this.#log.at(current.change) !== undefined) this.loadDeletion(this.#add(false, revision, current, true), key);
    else this.values?.release(current);
  }

  #add(exists: boolean, revision: number, replaced: Version, isMove = false): number {
    this.#bytes += bytesOf(replaced);
    return this.#log.push(exists, revision, this.values?.spill(replaced, MAX_TINY_VALUE_BYTES) ?? replaced, isMove);
  }

  /**
   * Removes the last change, which must be uncommitted.
   * @returns the version that it replaced, valid until the next change.
   */
  takeBack(): Version | undefined {
    const change = this.#log.pop();
    if (change === undefined) return undefined;
    const { replaced } = change;
    this.#bytes -= bytesOf(replaced);
    if (!change.exists) {
      this.#deleted.seek(replaced.keyBytes);
      this.#deleted.remove();
    } else if (!replaced.exists && replaced.change > 0) {
      this.#deleted.seek(replaced.keyBytes);
      this.#deleted.put(replaced);
    }
    return replaced;
  }

  /** Adds a change from a snapshot. `settle` records its result later. */
  load(revision: number, replaced: Version, isMove: boolean): number {
    return this.#add(true, revision, replaced, isMove);
  }

  /** Records whether the key exists after that change. */
  settle(number: number, exists: boolean): void {
    this.#log.settle(number, exists);
  }

  /** Adds the tombstone for a key that this change has deleted. */
  loadDeletion(number: number, key: Uint8Array): void {
    this.#deleted.seek(key);
    this.#deleted.put(encodeDeletion(number, key));
  }

  /**
   * Summarizes the full chunks up to this revision that have no summary yet, so that `netSince` need not visit each
   * change. This is lazy, because keys are rarely counted at old revisions.
   * @param revision Must be committed.
   */
  *sumUp(revision: number, budget: WorkBudget): Stepwise<void> {
    const { chunks } = this.#log;
    let open = chunks.length - 1;
    while (open > 0 && chunks[open - 1]?.net === undefined) open--;
    for (; isFullUpTo(chunks[open], revision); open++) {
      const chunk = chunks[open] as Chunk;
      // Meanwhile, another reader may have done it.
      if (chunk.net !== undefined) continue;
      chunk.net = NetChanges.of(chunk.changesPresence ? netsAfter(chunk, 0) : []);
      summarizeGroup(chunks, open);
      if (budget.spend(chunk.changesPresence ? chunk.used : 0)) yield;
    }
  }

  /** Drops the oldest change, which is committed. @returns the length of its key. */
  dropOldest(): number {
    const number = this.#log.first;
    const { exists, replaced } = this.#log.at(number) as LoggedChange;
    this.#bytes -= bytesOf(replaced);
    this.values?.release(replaced);
    // Remove the tombstone, unless the key has changed since.
    if (!exists && this.#deleted.seek(replaced.keyBytes)?.change === number) this.#deleted.remove();
    this.#log.shift();
    return replaced.keyLength;
  }

  /**
   * The version of a key at a retained revision, found from its live version or its tombstone.
   * @param isBeforeMoves Whether to return the version before the key moved in or out at that revision.
   */
  at(newest: Version, revision: number, isBeforeMoves = false): Version {
    let version = newest;
    for (let change = this.#after(newest.change, revision, isBeforeMoves); change !== undefined; ) {
      version = change.replaced;
      change =
        this.#after(change.link?.farBack, revision, isBeforeMoves) ??
        this.#after(version.change, revision, isBeforeMoves);
    }
    return version;
  }

  /** The change with that number, if it is retained and later than the revision. Moves come last in a revision. */
  #after(number: number | undefined, revision: number, isBeforeMoves: boolean): LoggedChange | undefined {
    const change = number === undefined ? undefined : this.#log.at(number);
    if (change === undefined) return undefined;
    const isAfter = change.revision > revision || (isBeforeMoves && change.isMove && change.revision === revision);
    return isAfter ? change : undefined;
  }

  /** The number of the first retained change after the revision; if there is none, the next number. */
  firstAfter(revision: number): number {
    let low = this.#log.first;
    let high = this.#log.end;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if ((this.#log.at(middle) as LoggedChange).revision <= revision) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The change of this number, valid until the store changes; undefined if it is not kept, or was never made. */
  logged(number: number): LoggedChange | undefined {
    return this.#log.at(number);
  }

  /** The version that a change wrote, valid until the store changes; undefined for a deletion. */
  madeBy({ exists, replaced, revision, isMove }: LoggedChange): Version | undefined {
    if (!exists) return undefined;
    const bytes = replaced.keyBytes;
    const newest = this.#live.get(bytes) ?? this.#deleted.get(bytes);
    return newest === undefined ? undefined : this.at(newest, revision, !isMove);
  }

  /** The changes after `revision`, in the order in which they were made. The store must not change meanwhile. */
  *since(revision: number): Generator<Change> {
    for (let number = this.firstAfter(revision); number < this.#log.end; number++) {
      const change = this.#log.at(number) as LoggedChange;
      const { replaced } = change;
      yield {
        key: replaced.key,
        revision: change.revision,
        record: this.madeBy(change)?.record,
        previous: replaced.record,
      };
    }
  }

  /** The net change in the number of keys within bounds since the revision, which must not be compacted. */
  netSince(revision: number, bounds: Bounds): number {
    const { chunks } = this.#log;
    let net = 0;
    for (let at = chunks.length - 1; at >= 0; ) {
      const chunk = chunks[at] as Chunk;
      if (chunk.size > 0 && chunk.at(chunk.size - 1).revision <= revision) break;
      const { group } = chunk;
      if (group !== undefined && isAfter(chunks[at - group.chunks + 1], revision)) {
        net += group.net.within(bounds);
        at -= group.chunks;
      } else {
        net += netOfChunk(chunk, revision, bounds);
        at--;
      }
    }
    return net;
  }
}

function isFullUpTo(chunk: Chunk | undefined, revision: number): boolean {
  return chunk?.isFull === true && chunk.at(chunk.size - 1).revision <= revision;
}

/** @param last The index of the last chunk that has a summary. */
function summarizeGroup(chunks: readonly Chunk[], last: number): void {
  let first = last;
  while (first > 0 && chunks[first - 1]?.group === undefined) first--;
  const nets = chunks.slice(first, last + 1).flatMap(({ net }) => net ?? []);
  if (nets.length < GROUP_CHUNKS && nets.reduce((keys, { size }) => keys + size, 0) < GROUP_KEYS) return;
  (chunks[last] as Chunk).group = { chunks: nets.length, net: NetChanges.merged(nets) };
}

function isAfter(chunk: Chunk | undefined, revision: number): boolean {
  return chunk !== undefined && chunk.size > 0 && chunk.at(0).revision > revision;
}

function netOfChunk(chunk: Chunk, revision: number, bounds: Bounds): number {
  if (chunk.net !== undefined && isAfter(chunk, revision)) return chunk.net.within(bounds);
  let sum = 0;
  for (const [key, net] of netsAfter(chunk, revision)) if (within(key, bounds)) sum += net;
  return sum;
}

/** The keys that were created (1) or deleted (-1) after this revision. */
function* netsAfter(chunk: Chunk, revision: number): Generator<readonly [Key, number], void, undefined> {
  for (let i = chunk.size - 1; i >= 0; i--) {
    const { exists, replaced, revision: at } = chunk.at(i);
    if (at <= revision) return;
    if (exists !== replaced.exists) yield [replaced.key, exists ? 1 : -1];
  }
}

function bytesOf({ size }: Version): number {
  return CHANGE_BYTES + size;
}

/** A tombstone for a key without history. It is valid until the next version is encoded. */
export function absentVersion(key: Uint8Array): Version {
  const { bytes, start, end } = encodeDeletion(0, key);
  return new Version(bytes, start, end);
}
