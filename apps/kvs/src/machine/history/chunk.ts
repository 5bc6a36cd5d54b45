import { copyInto, readVarint, varintLength, writeVarint } from '../tree/bytes.js';
import { MAX_INLINE_BYTES, readChangeNumber, type Span } from '../tree/encode-version.js';
import type { NetChanges } from './net-changes.js';
import { Version } from '../tree/version.js';

/** The number of changes in a full chunk. */
export const CHUNK_CHANGES = 256;

/** The flags of an entry. */
const EXISTS = 1;
const MOVED = 2;
const LINKED = 4;

/** The maximum size of an entry's header: its flags and three varints. */
const HEAD_BYTES = 1 + 3 * 8;
/** The free space that a chunk needs before an append. */
const MIN_FREE_BYTES = HEAD_BYTES + MAX_INLINE_BYTES;

/** A skip link from a change to an earlier one of the same key. */
export interface Link {
  /** The number of earlier links of the key that were known when this one was created. */
  readonly ordinal: number;
  /** The change number of the target; 0 if there is none. */
  readonly farBack: number;
}

/** One change of one key. Valid until the log changes. */
export class LoggedChange {
  // Declared, and not defined: see `Version`.
  declare readonly revision: number;
  /** Most changes have none: see `ChangeLog`. */
  declare readonly link: Link | undefined;
  /** Whether the key exists after the change. */
  declare readonly exists: boolean;
  /** The key has moved from or to another shard. Reads and watches do not see that as a change. */
  declare readonly isMove: boolean;
  /** The location of the replaced version. */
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

  /** The number of the change that wrote the replaced version. */
  get madeBefore(): number {
    return readChangeNumber(this.bytes, this.end);
  }

  /** The previous version of the key. */
  get replaced(): Version {
    return new Version(this.bytes, this.start, this.end);
  }
}

/** The summary of several consecutive full chunks. */
export interface ChunkGroup {
  /** The number of chunks. The last of them holds the group. */
  readonly chunks: number;
  readonly net: NetChanges;
}

/** Changes in the order in which they were made, as bytes. */
export class Chunk {
  /** The log that may add to it; see `ChangeLog`. */
  readonly owner: object;
  #bytes: Buffer;
  readonly #offsets = new Uint32Array(CHUNK_CHANGES + 1);
  /** The replaced versions that have their own buffer, by the index of the change. */
  readonly #large: (Buffer | undefined)[] = [];
  #count = 0;
  /** Whether a change may have created or deleted a key. Most changes only update a value. */
  changesPresence = false;
  /** The summary of the changes. It is computed on demand, once the chunk is full. */
  net: NetChanges | undefined;
  group: ChunkGroup | undefined;

  /** @param bytes The expected size. */
  constructor(owner: object, bytes = 0) {
    this.owner = owner;
    this.#bytes = Buffer.allocUnsafeSlow(bytes + MIN_FREE_BYTES);
  }

  /** A copy for another owner. */
  copy(owner: object): Chunk {
    const copy = new Chunk(owner, this.#bytes.length - MIN_FREE_BYTES);
    copy.#bytes.set(this.#bytes);
    copy.#offsets.set(this.#offsets);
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
    return this.#offsets[this.#count] as number;
  }

  at(index: number): LoggedChange {
    return new LoggedChange(
      this.#bytes,
      this.#offsets[index] as number,
      this.#offsets[index + 1] as number,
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
    if (at + MIN_FREE_BYTES > this.#bytes.length) this.#grow();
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
    this.#offsets[++this.#count] = at;
  }

  #grow(): void {
    const bytes = Buffer.allocUnsafeSlow(2 * this.#bytes.length);
    bytes.set(this.#bytes);
    this.#bytes = bytes;
  }

  /** Removes the last change. The result is valid until the next `push`. */
  pop(): LoggedChange {
    const change = this.at(this.#count - 1);
    this.#count--;
    return change;
  }

  /** Records whether the key exists after a change. A snapshot reveals that only after the change is loaded. */
  settle(index: number, exists: boolean): void {
    const at = this.#offsets[index] as number;
    this.#bytes[at] = ((this.#bytes[at] as number) & ~EXISTS) | (exists ? EXISTS : 0);
    if (!exists) this.changesPresence = true;
  }
}
