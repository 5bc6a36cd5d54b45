import { copyInto, readVarint, varintLength, writeVarint } from './bytes.js';
import { MAX_INLINE_BYTES, readMaker, type Span } from './encode-version.js';
import type { NetChanges } from './net-changes.js';
import { Version } from './version.js';

/** Changes of a full chunk. */
export const CHUNK_CHANGES = 256;

/** Kinds of an entry: they may come together. */
const EXISTS = 1;
const MOVED = 2;
const LINKED = 4;

/** What an entry has before a version at most: its kind, and three numbers. */
const HEAD_BYTES = 1 + 3 * 8;
/** Room of a chunk that is added to. */
const MIN_ROOM = HEAD_BYTES + MAX_INLINE_BYTES;

/** How a change leads to an earlier one of the same key, mostly far back. */
export interface Link {
  /** Links of the same key before it, as far back as was known when it was made. */
  readonly ordinal: number;
  /** Number of one of them; 0: there is none. */
  readonly farBack: number;
}

/** One change of one key. Valid until the log changes. */
export class LoggedChange {
  // Declared, and not defined: see `Version`.
  declare readonly revision: number;
  /** Most changes have none: see `ChangeLog`. */
  declare readonly link: Link | undefined;
  /** Whether the key was there from then on. */
  declare readonly exists: boolean;
  /** The key has come from another store, or gone there: no change for anybody who reads or watches it. */
  declare readonly isMove: boolean;
  /** Where the version lies that it has replaced. */
  declare readonly bytes: Buffer;
  declare readonly start: number;
  declare readonly end: number;

  /** @param large is the version that was replaced, if it has memory of its own. */
  constructor(bytes: Buffer, start: number, end: number, large: Buffer | undefined) {
    const kind = bytes[start] as number;
    this.exists = (kind & EXISTS) !== 0;
    this.isMove = (kind & MOVED) !== 0;
    this.revision = readVarint(bytes, start + 1);
    let at = start + 1 + varintLength(this.revision);
    let link: Link | undefined;
    if ((kind & LINKED) !== 0) {
      const ordinal = readVarint(bytes, at);
      at += varintLength(ordinal);
      link = { ordinal, farBack: readVarint(bytes, at) };
      at += varintLength(link.farBack);
    }
    this.link = link;
    this.bytes = large ?? bytes;
    this.start = large === undefined ? at : 0;
    this.end = large?.length ?? end;
  }

  /** Number of the change that made what it has replaced. */
  get madeBefore(): number {
    return readMaker(this.bytes, this.end);
  }

  /** What the key was before. */
  get replaced(): Version {
    return new Version(this.bytes, this.start, this.end);
  }
}

/** What several full chunks in a row have done together. */
export interface Group {
  /** How many: the chunk that has the group is the last one. */
  readonly chunks: number;
  readonly net: NetChanges;
}

/** Changes in the order in which they were made, as bytes. */
export class Chunk {
  /** The log that may add to it; see `ChangeLog`. */
  readonly owner: object;
  #bytes: Buffer;
  readonly #places = new Uint32Array(CHUNK_CHANGES + 1);
  /** By places of changes: what they have replaced, if that has memory of its own. */
  readonly #large: (Buffer | undefined)[] = [];
  #count = 0;
  /** Whether a key may have come or gone with one of them: most changes give a key another value. */
  changesPresence = false;
  /** What its changes have done together; undefined as long as it is added to. */
  net: NetChanges | undefined;
  group: Group | undefined;

  /** @param bytes that it will need, about. */
  constructor(owner: object, bytes = 0) {
    this.owner = owner;
    this.#bytes = Buffer.allocUnsafeSlow(bytes + MIN_ROOM);
  }

  /** The same chunk for another owner. */
  copy(owner: object): Chunk {
    const copy = new Chunk(owner, this.#bytes.length - MIN_ROOM);
    copy.#bytes.set(this.#bytes);
    copy.#places.set(this.#places);
    copy.#large.push(...this.#large);
    copy.#count = this.#count;
    copy.changesPresence = this.changesPresence;
    return copy;
  }

  get size(): number {
    return this.#count;
  }

  get isFull(): boolean {
    return this.#count === CHUNK_CHANGES;
  }

  /** Bytes that are in use. */
  get used(): number {
    return this.#places[this.#count] as number;
  }

  at(index: number): LoggedChange {
    return new LoggedChange(
      this.#bytes,
      this.#places[index] as number,
      this.#places[index + 1] as number,
      this.#large[index],
    );
  }

  push(
    { exists, isMove, revision }: Pick<LoggedChange, 'exists' | 'isMove' | 'revision'>,
    link: Link | undefined,
    { bytes, start, end }: Span,
  ): void {
    const isLarge = end - start > MAX_INLINE_BYTES;
    let at = this.used;
    if (at + MIN_ROOM > this.#bytes.length) this.#grow();
    this.#bytes[at++] = (exists ? EXISTS : 0) | (isMove ? MOVED : 0) | (link === undefined ? 0 : LINKED);
    at = writeVarint(this.#bytes, at, revision);
    if (link !== undefined) {
      at = writeVarint(this.#bytes, at, link.ordinal);
      at = writeVarint(this.#bytes, at, link.farBack);
    }
    if (isLarge) this.#large[this.#count] = bytes;
    else {
      if (this.#count < this.#large.length) this.#large[this.#count] = undefined;
      copyInto(this.#bytes, at, bytes, start, end);
      at += end - start;
    }
    this.#places[++this.#count] = at;
  }

  #grow(): void {
    const bytes = Buffer.allocUnsafeSlow(2 * this.#bytes.length);
    bytes.set(this.#bytes);
    this.#bytes = bytes;
  }

  /** Takes the last change back. What it was is valid until another one is added. */
  pop(): LoggedChange {
    const change = this.at(this.#count - 1);
    this.#count--;
    return change;
  }

  /** Says whether the key was there from a change on, if that was not known before. */
  settle(index: number, exists: boolean): void {
    const at = this.#places[index] as number;
    this.#bytes[at] = ((this.#bytes[at] as number) & ~EXISTS) | (exists ? EXISTS : 0);
    if (!exists) this.changesPresence = true;
  }
}
