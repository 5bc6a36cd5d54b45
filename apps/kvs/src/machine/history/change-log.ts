import { crc32c } from '@lolraft/raft-core';
import { Chunk, CHUNK_CHANGES, type Link, type LoggedChange } from './chunk.js';
import type { Version } from '../tree/version.js';

/** A key has at least one skip link in this many versions. */
const LINK_VERSIONS = 16;
const FIRST_LINK: Link = { ordinal: 0, farBack: 0 };

/**
 * The low 32 bits of the change number of each key's newest link, by a hash of the key. A log verifies these hints, so
 * all logs can share them.
 */
const lastLinks = new Int32Array(64 * 1024);

/**
 * Whether the change that replaces a version gets a skip link. Creating one has to find the previous link, in cold
 * memory. So most changes have none, and a key with few changes needs none.
 */
function isLink({ exists, version, change }: Version): boolean {
  // The version count restarts when a deleted key is created again.
  return exists ? version % LINK_VERSIONS === 0 : change > 0;
}

/**
 * The retained changes in order, each with the version that it replaced. They have consecutive numbers, which are
 * local to this node: they are neither stored nor compared between members.
 */
export class ChangeLog {
  /** Copy-on-write as in `VersionTree`: a log that does not own the last chunk copies it before appending. */
  #owner: object;
  /** At least one; all but the last one are full. */
  readonly #chunks: Chunk[];
  /** Number of the first change of the first chunk: never 0, which means none. */
  #base: number;
  /** Number of the oldest change that is kept, or of the next one. */
  #first: number;

  private constructor(owner: object, chunks: Chunk[], base: number, first: number) {
    this.#owner = owner;
    this.#chunks = chunks;
    this.#base = base;
    this.#first = first;
  }

  static empty(): ChangeLog {
    const owner = {};
    return new ChangeLog(owner, [new Chunk(owner)], CHUNK_CHANGES, CHUNK_CHANGES);
  }

  /** Copies the list of chunks, not the changes: some microseconds for a million of them. */
  clone(): ChangeLog {
    this.#owner = {};
    return new ChangeLog({}, [...this.#chunks], this.#base, this.#first);
  }

  get first(): number {
    return this.#first;
  }

  /** Number of the change that is added next. */
  get end(): number {
    return this.#base + (this.#chunks.length - 1) * CHUNK_CHANGES + this.#last.size;
  }

  get size(): number {
    return this.end - this.#first;
  }

  /** The oldest one may have changes that are dropped already. */
  get chunks(): readonly Chunk[] {
    return this.#chunks;
  }

  get #last(): Chunk {
    return this.#chunks[this.#chunks.length - 1] as Chunk;
  }

  /** Undefined if the change is dropped, or never existed. */
  at(number: number): LoggedChange | undefined {
    if (number < this.#first || number >= this.end) return undefined;
    const offset = number - this.#base;
    return this.#chunks[Math.floor(offset / CHUNK_CHANGES)]?.at(offset % CHUNK_CHANGES);
  }

  /**
   * @param exists Whether the key exists after the change.
   * @param isMove See `LoggedChange`.
   * @returns the number of the change.
   */
  push(exists: boolean, revision: number, replaced: Version, isMove = false): number {
    const link = isLink(replaced) ? this.#linkAfter(this.#linkSearchStart(replaced)) : undefined;
    const chunk = this.#writable();
    chunk.push({ exists, isMove, revision }, link, replaced);
    if (exists !== replaced.exists) chunk.changesPresence = true;
    return this.end - 1;
  }

  /**
   * Returns the change from which to search for the key's previous link: that link if the hint is right, or else the
   * key's last change. It also records the next change as the new hint.
   */
  #linkSearchStart(replaced: Version): number {
    const slot = crc32c(replaced.bytes, replaced.keyAt, replaced.keyAt + replaced.keyLength) % lastLinks.length;
    const hint = this.end - ((this.end - (lastLinks[slot] as number)) | 0);
    lastLinks[slot] = this.end;
    const hinted = this.at(hint)?.replaced;
    const isRight =
      hinted?.version === replaced.version - LINK_VERSIONS &&
      hinted.createRevision === replaced.createRevision &&
      hinted.compareWith(replaced) === 0;
    return isRight ? hint : replaced.change;
  }

  /**
   * Creates the next link of a key. It points to the link whose ordinal is its own with the lowest set bit cleared. So
   * any earlier change of the key is reached in few steps, however many there are.
   * @param number A change of the key after which the key has no link.
   */
  #linkAfter(number: number): Link {
    let at = number;
    let change = this.at(at);
    while (change !== undefined && change.link === undefined) change = this.at((at = change.madeBefore));
    const last = change?.link;
    if (last === undefined) return FIRST_LINK;
    for (let bits = last.ordinal; bits % 2 === 1 && change !== undefined; bits = Math.floor(bits / 2)) {
      at = change.link?.farBack ?? 0;
      change = this.at(at);
    }
    return { ordinal: last.ordinal + 1, farBack: change === undefined ? 0 : at };
  }

  #writable(): Chunk {
    const last = this.#last;
    if (last.isFull) this.#chunks.push(new Chunk(this.#owner, last.used));
    else if (last.owner !== this.#owner) this.#chunks[this.#chunks.length - 1] = last.copy(this.#owner);
    return this.#last;
  }

  /** Removes the newest change. The result is valid until the next `push`; undefined if the log is empty. */
  pop(): LoggedChange | undefined {
    if (this.size === 0) return undefined;
    if (this.#last.size === 0) this.#chunks.pop();
    if (this.#last.owner !== this.#owner) this.#chunks[this.#chunks.length - 1] = this.#last.copy(this.#owner);
    return this.#last.pop();
  }

  /** Drops the oldest change. */
  shift(): void {
    this.#first++;
    if (this.#first - this.#base < CHUNK_CHANGES || this.#chunks.length === 1) return;
    this.#chunks.shift();
    this.#base += CHUNK_CHANGES;
  }

  /** See `Chunk.settle`. */
  settle(number: number, exists: boolean): void {
    const offset = number - this.#base;
    this.#chunks[Math.floor(offset / CHUNK_CHANGES)]?.settle(offset % CHUNK_CHANGES, exists);
  }
}
