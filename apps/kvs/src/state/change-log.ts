import { crc32c } from '@lolraft/raft-core';
import { Chunk, CHUNK_CHANGES, type Link, type LoggedChange } from './chunk.js';
import type { Version } from './version.js';

/** So many versions of a key have one link at least. */
const LINK_VERSIONS = 16;
const FIRST_LINK: Link = { ordinal: 0, farBack: 0 };

/** The low 32 bits of the numbers of the newest links, by a hash of their keys. They are guesses that a log checks, so all logs share them. */
const lastLinks = new Int32Array(64 * 1024);

/**
 * Whether the change that replaces a version is a link: one that leads far back. It has to look for the link before it, in
 * memory that nobody has used for long. So most changes are none, and a key that has changed only some times needs none.
 */
function isLink({ exists, version, change }: Version): boolean {
  // The versions of a key that comes again are counted anew.
  return exists ? version % LINK_VERSIONS === 0 : change > 0;
}

/**
 * The changes that are kept, in the order in which they were made, each with the version that it has replaced. They
 * are numbered one by one; the numbers belong to this node, and are neither stored nor compared with those of other
 * members.
 */
export class ChangeLog {
  /** As in `VersionTree`: who does not own the last chunk copies it before adding to it. */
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

  /** Undefined if it is dropped, or was none. */
  at(number: number): LoggedChange | undefined {
    if (number < this.#first || number >= this.end) return undefined;
    const place = number - this.#base;
    return this.#chunks[Math.floor(place / CHUNK_CHANGES)]?.at(place % CHUNK_CHANGES);
  }

  /**
   * @param exists whether the key is there from now on.
   * @param isMove see `LoggedChange`.
   * @returns its number.
   */
  push(exists: boolean, revision: number, replaced: Version, isMove = false): number {
    const link = isLink(replaced) ? this.#linkAfter(this.#towardsLink(replaced)) : undefined;
    const chunk = this.#writable();
    chunk.push({ exists, isMove, revision }, link, replaced);
    if (exists !== replaced.exists) chunk.changesPresence = true;
    return this.end - 1;
  }

  /** A change of the key with no link behind it, as far back as is known without looking at each. Notes that the next change is a link. */
  #towardsLink(replaced: Version): number {
    const slot = crc32c(replaced.bytes, replaced.keyAt, replaced.keyAt + replaced.keyLength) % lastLinks.length;
    const guess = this.end - ((this.end - (lastLinks[slot] as number)) | 0);
    lastLinks[slot] = this.end;
    const then = this.at(guess)?.replaced;
    const isRight =
      then?.version === replaced.version - LINK_VERSIONS &&
      then.createRevision === replaced.createRevision &&
      then.compareWith(replaced) === 0;
    return isRight ? guess : replaced.change;
  }

  /**
   * How the next link of a key leads back: to the one whose ordinal is its own without the lowest bit that is set. So any
   * earlier change of the key is reached in some steps, however many there are.
   * @param number of a change of the key that has no link behind it.
   */
  #linkAfter(number: number): Link {
    let at = number;
    let one = this.at(at);
    while (one !== undefined && one.link === undefined) one = this.at((at = one.madeBefore));
    const last = one?.link;
    if (last === undefined) return FIRST_LINK;
    for (let bits = last.ordinal; bits % 2 === 1 && one !== undefined; bits = Math.floor(bits / 2)) {
      at = one.link?.farBack ?? 0;
      one = this.at(at);
    }
    return { ordinal: last.ordinal + 1, farBack: one === undefined ? 0 : at };
  }

  #writable(): Chunk {
    const last = this.#last;
    if (last.isFull) this.#chunks.push(new Chunk(this.#owner, last.used));
    else if (last.owner !== this.#owner) this.#chunks[this.#chunks.length - 1] = last.copy(this.#owner);
    return this.#last;
  }

  /** Takes the newest change back. It is valid until another one is added; undefined if there is none. */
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
    const place = number - this.#base;
    this.#chunks[Math.floor(place / CHUNK_CHANGES)]?.settle(place % CHUNK_CHANGES, exists);
  }
}
