import {
  crc32c,
  InvalidArgumentError,
  type SavedSnapshot,
  type SnapshotTag,
  type SnapshotWriter,
} from '@lolraft/raft-core';
import { copyBytes } from '@lolraft/raft-core/internal';
import { pathOf, type MemorySnapshotBucket } from './memory-bucket.js';

/** The store operations that a writer needs. */
export interface WriterStore {
  /** Throws if the store is closed or the signal has aborted. */
  check(): void;
  step<T>(what: 'write' | 'commit', bytes: number, effect: () => T): Promise<T>;
  end(what: 'suspend' | 'abort', effect: () => void): Promise<void>;
  ended(): void;
}

const EMPTY = new Uint8Array(0);

export class MemorySnapshotWriter implements SnapshotWriter {
  readonly offset: number;
  readonly #bucket: MemorySnapshotBucket;
  readonly #tag: SnapshotTag;
  readonly #path: string;
  readonly #store: WriterStore;
  /** The chunks so far, `#written` bytes in total. They are concatenated when the writer ends. */
  #chunks: Uint8Array[];
  #written: number;
  #state: 'open' | 'busy' | 'failed' | 'ended' = 'open';

  constructor(bucket: MemorySnapshotBucket, tag: SnapshotTag, store: WriterStore) {
    this.#bucket = bucket;
    this.#tag = tag;
    this.#path = pathOf(tag);
    this.#store = store;
    const found = bucket.partial.get(this.#path) ?? EMPTY;
    this.#chunks = [found];
    this.#written = found.length;
    this.offset = found.length;
    bucket.partial.set(this.#path, found);
  }

  get written(): number {
    return this.#written;
  }

  write(chunk: Uint8Array): Promise<void> {
    return this.#exclusively(() =>
      this.#store.step('write', chunk.length, () => {
        this.#chunks.push(copyBytes(chunk));
        this.#written += chunk.length;
      }),
    );
  }

  commit(): Promise<SavedSnapshot> {
    return this.#exclusively(() =>
      this.#store.step('commit', this.#written, () => {
        const bytes = this.#concat();
        this.#bucket.whole.set(this.#path, bytes);
        this.#bucket.partial.delete(this.#path);
        this.#end();
        return { tag: copyBytes(this.#tag), size: bytes.length, checksum: crc32c(bytes) };
      }),
    );
  }

  async suspend(): Promise<void> {
    if (this.#state === 'ended') return;
    await this.#store.end('suspend', () => this.leave(undefined));
  }

  async abort(): Promise<void> {
    if (this.#state === 'ended') return;
    await this.#store.end('abort', () => {
      if (this.#state === 'ended') return;
      this.#bucket.partial.delete(this.#path);
      this.#end();
    });
  }

  /** Ends the writer and keeps the first `keep` bytes for a later one. Default: all bytes. */
  leave(keep = this.#written): void {
    if (this.#state === 'ended') return;
    this.#bucket.partial.set(this.#path, this.#concat().subarray(0, keep));
    this.#end();
  }

  #concat(): Uint8Array {
    const bytes = new Uint8Array(this.#written);
    let at = 0;
    for (const chunk of this.#chunks) {
      bytes.set(chunk, at);
      at += chunk.length;
    }
    return bytes;
  }

  #end(): void {
    this.#state = 'ended';
    this.#chunks = [];
    this.#store.ended();
  }

  async #exclusively<T>(body: () => Promise<T>): Promise<T> {
    this.#store.check();
    if (this.#state !== 'open') throw new InvalidArgumentError(`a writer that is ${this.#state} takes no more calls`);
    this.#state = 'busy';
    try {
      const result = await body();
      if (this.#isBusy()) this.#state = 'open';
      return result;
    } catch (error) {
      if (this.#isBusy()) this.#state = 'failed';
      throw error;
    }
  }

  #isBusy(): boolean {
    return this.#state === 'busy';
  }
}
