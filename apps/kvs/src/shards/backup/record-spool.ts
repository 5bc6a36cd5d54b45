import { randomBytes } from 'node:crypto';
import { closeSync, openSync, readSync, unlinkSync, writeSync } from 'node:fs';
import path from 'node:path';
import { ItemSplitter } from '@lolraft/app/parts';
import { LENGTH_BYTES } from '@lolraft/app/parts/internal';
import { LocalFileError } from '@lolraft/cli';
import { Version } from '../../machine/tree/version.js';

/** Bytes that are written or read at a time. */
const CHUNK_BYTES = 256 * 1024;
/** `ItemSplitter` expects a version before the items. */
const VERSION = Uint8Array.of(1);

/**
 * A list of records in a temporary file. The file has no name, so nothing stays behind, however the process ends.
 * Its calls block for one chunk, because the state is encoded synchronously.
 * All methods throw `LocalFileError`.
 */
export class RecordSpool implements Disposable {
  readonly #folder: string;
  readonly #file: number;
  #written = 0;
  #pending: Buffer[] = [];
  #pendingBytes = 0;

  constructor(folder: string) {
    this.#folder = folder;
    const name = path.join(folder, `.kvs-${randomBytes(6).toString('hex')}.spool`);
    this.#file = this.#onFile(() => openSync(name, 'wx+', 0o600));
    this.#onFile(() => unlinkSync(name));
  }

  /** The end of the list, for `truncate`. */
  get position(): number {
    return this.#written + this.#pendingBytes;
  }

  append({ bytes, start, end }: Version): void {
    const item = Buffer.allocUnsafe(LENGTH_BYTES + end - start);
    bytes.copy(item, item.writeUInt32LE(end - start), start, end);
    this.#pending.push(item);
    this.#pendingBytes += item.length;
    if (this.#pendingBytes >= CHUNK_BYTES) this.#flush();
  }

  /** Drops the records after an earlier `position`. */
  truncate(position: number): void {
    this.#flush();
    this.#written = position;
  }

  /** Reads the records back in order. Each is valid until the next one is requested. */
  *records(): Generator<Version, void, undefined> {
    this.#flush();
    const items = new ItemSplitter(() => undefined, Infinity);
    items.visit(VERSION, () => undefined);
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    for (let at = 0; at < this.#written; ) {
      const count = this.#onFile(() => readSync(this.#file, chunk, 0, Math.min(CHUNK_BYTES, this.#written - at), at));
      if (count === 0) throw new LocalFileError(this.#problem, 'it is cut short');
      at += count;
      for (const { buffer, byteOffset, length } of items.add(chunk.subarray(0, count)))
        yield new Version(Buffer.from(buffer, byteOffset, length), 0, length);
    }
  }

  #flush(): void {
    const bytes = Buffer.concat(this.#pending);
    for (let at = 0; at < bytes.length; )
      at += this.#onFile(() => writeSync(this.#file, bytes, at, bytes.length - at, this.#written + at));
    this.#written += bytes.length;
    this.#pending = [];
    this.#pendingBytes = 0;
  }

  get #problem(): string {
    return `a temporary file in ${this.#folder} cannot be used`;
  }

  #onFile<T>(call: () => T): T {
    try {
      return call();
    } catch (error) {
      throw new LocalFileError(this.#problem, error);
    }
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
  }
}
