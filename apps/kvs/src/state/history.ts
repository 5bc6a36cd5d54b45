import type { Effort, Stepwise } from '@lolraft/app-kit';
import { ChangeLog } from './change-log.js';
import type { Chunk, LoggedChange } from './chunk.js';
import { encodeDeletion } from './encode-version.js';
import { type Bounds, type Key, within } from './keys.js';
import { NetChanges } from './net-changes.js';
import type { Change } from './records.js';
import { Version } from './version.js';
import { VersionTree } from './version-tree.js';

/**
 * Full chunks are summed up together once there are so many of them, or so many keys that they have created or
 * deleted.
 */
const GROUP_CHUNKS = 64;
/** To sum them up takes some milliseconds. */
const GROUP_KEYS = 4_096;

/** What retention counts for a change beside key and value: the same on every member, and more than it takes. */
export const CHANGE_BYTES = 160;

/**
 * What keys were at the last revisions. Each version of a key leads to the change that made it, and each change to the
 * version that it replaced: so the past of a key is found from its newest version, and costs nothing until it is asked
 * for.
 */
export class History {
  /** Keys as they are now; for reading. */
  readonly #live: VersionTree;
  readonly #log: ChangeLog;
  /** Keys that are not there now, and whose deletion is kept. */
  readonly #deleted: VersionTree;
  #bytes: number;

  private constructor(live: VersionTree, log: ChangeLog, deleted: VersionTree, bytes: number) {
    this.#live = live;
    this.#log = log;
    this.#deleted = deleted;
    this.#bytes = bytes;
  }

  /** @param live has the keys as they are now, of which nothing is known yet. */
  static of(live: VersionTree): History {
    return new History(live, ChangeLog.empty(), new VersionTree(), 0);
  }

  /** Neither of the two sees the other change. @param live is a clone of the keys too. */
  clone(live: VersionTree): History {
    return new History(live, this.#log.clone(), this.#deleted.clone(), this.#bytes);
  }

  /** Changes held. */
  get size(): number {
    return this.#log.size;
  }

  /** What retention counts. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Undefined where there is none. */
  get oldestRevision(): number | undefined {
    return this.#log.at(this.#log.first)?.revision;
  }

  /** Keys that are not there now, and were at a revision that is kept, or between two. */
  get deleted(): VersionTree {
    return this.#deleted;
  }

  /**
   * A key gets a new version at the newest revision.
   * @param current is what it was until now; undefined: it was not there.
   * @returns the number of the change, which the new version names.
   */
  put(key: Uint8Array, revision: number, current: Version | undefined): number {
    if (current !== undefined) return this.#add(true, revision, current);
    const deleted = this.#deleted.size === 0 ? undefined : this.#deleted.seek(key);
    const number = this.#add(true, revision, deleted ?? neverThere(key));
    if (deleted !== undefined) this.#deleted.remove();
    return number;
  }

  /** A key is deleted at the newest revision. */
  delete(key: Uint8Array, revision: number, current: Version): void {
    this.loadDeletion(this.#add(false, revision, current), key);
  }

  /**
   * A key comes from another store, at the newest revision. That is no change of it, but what is known from before, when the key was here already,
   * must not be taken for its past from now on.
   * @returns as `put`; 0 if nothing is known.
   */
  arrive(key: Uint8Array, revision: number): number {
    const deleted = this.#deleted.size === 0 ? undefined : this.#deleted.seek(key);
    if (deleted === undefined) return 0;
    const number = this.#add(true, revision, deleted, true);
    this.#deleted.remove();
    return number;
  }

  /** A key goes to another store, at the newest revision. Its past stays here, for who is still to read it. */
  depart(key: Uint8Array, revision: number, current: Version): void {
    if (this.#log.at(current.change) !== undefined) this.loadDeletion(this.#add(false, revision, current, true), key);
  }

  #add(exists: boolean, revision: number, replaced: Version, isMove = false): number {
    this.#bytes += bytesOf(replaced);
    return this.#log.push(exists, revision, replaced, isMove);
  }

  /**
   * Takes the change back that was added last, and is not committed. What it has replaced is valid until the next
   * change.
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

  /**
   * Adds a change of a state that is put together again. What it has made of its key is said later, by `settle`.
   */
  load(revision: number, replaced: Version, isMove: boolean): number {
    return this.#add(true, revision, replaced, isMove);
  }

  /** Whether the key was there from that change on. */
  settle(number: number, exists: boolean): void {
    this.#log.settle(number, exists);
  }

  /** The key is not there since that change. */
  loadDeletion(number: number, key: Uint8Array): void {
    this.#deleted.seek(key);
    this.#deleted.put(encodeDeletion(number, key));
  }

  /**
   * Sums up the changes up to this revision that nobody has summed up yet, so that `netSince` does not look at each of them. Not when they are made: the
   * past is seldom counted.
   * @param revision is committed.
   */
  *sumUp(revision: number, effort: Effort): Stepwise<void> {
    const { chunks } = this.#log;
    let open = chunks.length - 1;
    while (open > 0 && chunks[open - 1]?.net === undefined) open--;
    for (; isWholeUpTo(chunks[open], revision); open++) {
      const chunk = chunks[open] as Chunk;
      // Meanwhile, another reader may have done it.
      if (chunk.net !== undefined) continue;
      chunk.net = NetChanges.of(chunk.changesPresence ? netsAfter(chunk, 0) : []);
      sumUpGroup(chunks, open);
      if (effort.spend(chunk.changesPresence ? chunk.used : 0)) yield;
    }
  }

  /** Drops the oldest change, which is committed. @returns the length of its key. */
  dropOldest(): number {
    const number = this.#log.first;
    const { exists, replaced } = this.#log.at(number) as LoggedChange;
    this.#bytes -= bytesOf(replaced);
    // What is left of a deleted key, unless it has changed since.
    if (!exists && this.#deleted.seek(replaced.keyBytes)?.change === number) this.#deleted.remove();
    this.#log.shift();
    return replaced.keyLength;
  }

  /**
   * What a key was at a revision that is kept, from what it is now, or from its deletion.
   * @param isBeforeMoves Before it came or went at that revision.
   */
  at(newest: Version, revision: number, isBeforeMoves = false): Version {
    let then = newest;
    for (let change = this.#after(newest.change, revision, isBeforeMoves); change !== undefined; ) {
      then = change.replaced;
      change =
        this.#after(change.link?.farBack, revision, isBeforeMoves) ?? this.#after(then.change, revision, isBeforeMoves);
    }
    return then;
  }

  /** The change of that number, if it is kept and was made after the revision. Moves come after the changes of a revision. */
  #after(number: number | undefined, revision: number, isBeforeMoves: boolean): LoggedChange | undefined {
    const change = number === undefined ? undefined : this.#log.at(number);
    if (change === undefined) return undefined;
    const isAfter = change.revision > revision || (isBeforeMoves && change.isMove && change.revision === revision);
    return isAfter ? change : undefined;
  }

  /** Number of the first change after the revision that is kept; if there is none, that of the next one. */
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

  /** What a change has made of its key, valid until the store changes; undefined: it has deleted the key. */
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

  /**
   * By how much the number of keys within bounds has changed since the revision, which is not below those that were
   * dropped.
   */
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

function isWholeUpTo(chunk: Chunk | undefined, revision: number): boolean {
  return chunk?.isFull === true && chunk.at(chunk.size - 1).revision <= revision;
}

/** @param last is the last chunk that is summed up. */
function sumUpGroup(chunks: readonly Chunk[], last: number): void {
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

/** Keys that came (1) or went (-1) at a revision after this one. */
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

/** A key of which nothing is known. Valid until the next version is made. */
export function neverThere(key: Uint8Array): Version {
  const { bytes, start, end } = encodeDeletion(0, key);
  return new Version(bytes, start, end);
}
