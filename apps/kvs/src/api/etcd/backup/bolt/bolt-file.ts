import { createHash } from 'node:crypto';
import { TimeSlicer } from '@lolraft/app/parts';
import { damaged } from './damage.js';
import { HEAD_BYTES, hasMagic, META_PAGE_BYTES, readMeta, readNumber, type StoredMeta } from './format.js';
import { childrenOf, entriesOf, isBranch, type LeafEntry, overflowOf } from './read-page.js';

/** The valid page sizes, 512 bytes to 16 MiB. A database has the page size of the machine that created it. */
const PAGE_SIZES = Array.from({ length: 16 }, (_, i) => 512 << i);
/** `etcdctl snapshot save` appends a SHA-256. The database itself is a multiple of the smallest page. */
const TRAILER_BYTES = 32;
const SIZE_UNIT = 512;
const HASH_STEP_BYTES = 256 * 1024;
/** The size limit of a page with its overflow pages. bbolt puts up to four entries into one, whatever their size. */
const MAX_NODE_BYTES = 256 * 1024 * 1024;
/** The depth limit of a tree: far more levels than any real file has. */
const MAX_DEPTH = 64;
/** The children of a branch are read at once up to this size, since each read waits for another thread. */
const READ_AHEAD_BYTES = 128 * 1024;

/** A file that can be read at any position. */
export interface ByteSource {
  readonly size: number;
  /** Returns fewer bytes only at the end of the file. */
  read(position: number, length: number): Promise<Buffer>;
}

type Visitor = (entry: LeafEntry) => void;

/**
 * Reads a database of bbolt (see `format.ts`), in slices. It holds one path of a tree in memory, and a bit for each
 * page. All methods throw `CorruptionError` if the file is cut or damaged.
 */
export class BoltFile {
  /** Whether the file ends with a checksum, which is verified then. */
  readonly hasChecksum: boolean;
  readonly #source: ByteSource;
  readonly #meta: StoredMeta;
  readonly #slicer = new TimeSlicer();

  private constructor(source: ByteSource, meta: StoredMeta) {
    this.#source = source;
    this.#meta = meta;
    this.hasChecksum = source.size % SIZE_UNIT === TRAILER_BYTES;
  }

  /** @returns undefined if the file is not a bbolt database. */
  static async open(source: ByteSource): Promise<BoltFile | undefined> {
    const head = await source.read(0, META_PAGE_BYTES);
    const first = readMeta(head);
    const second = await secondMeta(source, first?.pageBytes);
    const meta = second !== undefined && second.transaction > (first?.transaction ?? -1) ? second : first;
    if (meta === undefined) {
      if (hasMagic(head)) throw damaged('it has no valid meta page');
      return undefined;
    }
    if (!PAGE_SIZES.includes(meta.pageBytes)) throw damaged(`it has pages of ${meta.pageBytes} bytes`);
    const file = new BoltFile(source, meta);
    if (meta.pages * meta.pageBytes > source.size || (source.size % SIZE_UNIT !== 0 && !file.hasChecksum))
      throw damaged(`it is cut short at ${source.size} bytes`);
    if (first === undefined || second === undefined)
      throw damaged('one of its two meta pages is invalid, so the last writes may be missing');
    if (file.hasChecksum) await verifyChecksum(source);
    return file;
  }

  /**
   * Calls `visit` for each entry of a bucket, in the order of keys. A view that it keeps holds its whole page.
   * @returns false if there is no such bucket.
   */
  async forEach(bucket: string, visit: (key: Buffer, value: Buffer) => void): Promise<boolean> {
    const head = await this.#headOf(Buffer.from(bucket));
    if (head === undefined) return false;
    if (head.length < HEAD_BYTES) throw damaged(`the bucket ${bucket} has no root page`);
    const visitor = inOrder(({ key, value, isBucket }) => {
      if (isBucket) throw damaged(`the bucket ${bucket} contains a bucket`);
      visit(key, value);
    });
    const root = readNumber(head, 0);
    if (root === 0) await this.#visitLeaf(head.subarray(HEAD_BYTES), visitor);
    else await this.#visitTree(root, visitor);
    return true;
  }

  async #headOf(name: Buffer): Promise<Buffer | undefined> {
    let head: Buffer | undefined;
    const visitor = inOrder(({ key, value, isBucket }) => {
      if (!isBucket) throw damaged('the list of buckets has an entry that is not a bucket');
      if (key.equals(name)) head = value;
    });
    await this.#visitTree(this.#meta.root, visitor);
    return head;
  }

  #visitTree(root: number, visit: Visitor): Promise<void> {
    return this.#visitPages([root], 0, new Uint8Array(Math.ceil(this.#meta.pages / 8)), visit);
  }

  /** @param seen has a bit for each page that the tree has used so far. */
  async #visitPages(ids: readonly number[], depth: number, seen: Uint8Array, visit: Visitor): Promise<void> {
    if (depth > MAX_DEPTH) throw damaged(`a tree has more than ${MAX_DEPTH} levels`);
    const step = Math.ceil(READ_AHEAD_BYTES / this.#meta.pageBytes);
    for (let at = 0; at < ids.length; at += step) {
      for (const first of await Promise.all(ids.slice(at, at + step).map((id) => this.#firstPage(id)))) {
        const page = await this.#withOverflow(first, seen);
        if (isBranch(page)) await this.#visitPages(childrenOf(page), depth + 1, seen, visit);
        else await this.#visitLeaf(page, visit);
      }
    }
  }

  async #visitLeaf(page: Buffer, visit: Visitor): Promise<void> {
    for (const entry of entriesOf(page)) {
      visit(entry);
      if (this.#slicer.areOver()) await this.#slicer.pause();
    }
  }

  async #firstPage(id: number): Promise<Buffer> {
    const page = await this.#read(id, 1);
    if (readNumber(page, 0) !== id) throw damaged(`page ${id} has another page's number`);
    return page;
  }

  async #withOverflow(first: Buffer, seen: Uint8Array): Promise<Buffer> {
    const id = readNumber(first, 0);
    const count = 1 + overflowOf(first);
    const page = count === 1 ? first : await this.#read(id, count);
    for (let used = id; used < id + count; used++) {
      const [at, bit] = [Math.floor(used / 8), 1 << (used % 8)];
      const bits = seen[at] ?? 0;
      if ((bits & bit) !== 0) throw damaged(`page ${used} is used twice`);
      seen[at] = bits | bit;
    }
    return page;
  }

  async #read(id: number, count: number): Promise<Buffer> {
    const { pages, pageBytes } = this.#meta;
    if (id + count > pages) throw damaged(`page ${id} ends outside the database`);
    const length = count * pageBytes;
    if (length > MAX_NODE_BYTES) throw damaged(`page ${id} has more than ${MAX_NODE_BYTES} bytes`);
    const bytes = await this.#source.read(id * pageBytes, length);
    if (bytes.length < length) throw damaged('it has become shorter while it was read');
    return bytes;
  }
}

/** @param pageBytes is undefined if the first meta page is invalid. Then each size is tried. */
async function secondMeta(source: ByteSource, pageBytes: number | undefined): Promise<StoredMeta | undefined> {
  for (const size of pageBytes === undefined ? PAGE_SIZES : [pageBytes]) {
    const meta = readMeta(await source.read(size, META_PAGE_BYTES));
    if (meta?.pageBytes === size) return meta;
  }
  return undefined;
}

async function verifyChecksum(source: ByteSource): Promise<void> {
  const end = source.size - TRAILER_BYTES;
  const hash = createHash('sha256');
  for (let at = 0; at < end; at += HASH_STEP_BYTES)
    hash.update(await source.read(at, Math.min(HASH_STEP_BYTES, end - at)));
  if (!hash.digest().equals(await source.read(end, TRAILER_BYTES))) throw damaged('it fails its checksum');
}

function inOrder(visit: Visitor): Visitor {
  let last: Buffer | undefined;
  return (entry) => {
    if (last !== undefined && last.compare(entry.key) >= 0) throw damaged('its keys are out of order');
    last = entry.key;
    visit(entry);
  };
}
