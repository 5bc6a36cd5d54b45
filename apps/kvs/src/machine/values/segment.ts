import { readSync, writeSync } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import path from 'node:path';
import { ClosedError, CorruptionError, crc32c, OverloadedError, type RaftError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { isOutOfDescriptors } from '@lolraft/storage-kit';
import { syncHandle } from '@lolraft/storage-kit/internal';
import { copyInto } from '../tree/bytes.js';
import { closeDescriptor, descriptorOf } from './descriptors.js';

export const SEGMENT_SUFFIX = '.values';
/** The length of a segment's random id. */
export const ID_BYTES = 8;
/** Small values are collected up to this size, and then written in one call. */
const BUFFER_BYTES = 64 * 1024;
/** From this size on, a value is written without a copy. */
const DIRECT_BYTES = 8 * 1024;
const EMPTY = Buffer.alloc(0);

/** The segments of this process, by handle. The `ValueLog` of a store keeps its segments alive. */
const segments = new Map<number, WeakRef<Segment>>();
const handles = new FinalizationRegistry<number>((handle) => segments.delete(handle));
let lastHandle = 0;

/** The folder that a segment is in. */
export interface SegmentOwner {
  readonly path: string;
  /** Records that a segment is damaged. @returns the error to throw. */
  damaged(what: string): Error;
}

/** An append-only file of values. Their lengths and checksums are in the references to them. */
export class Segment {
  /** Names the segment within this process, so that a reference needs no object. */
  readonly handle = ++lastHandle;
  /** The hexadecimal id in the file name. It is random, so a file of another replica is never taken for this one. */
  readonly id: string;
  readonly path: string;
  /** The bytes that the current state refers to. */
  used = 0;
  /** The number of the first pin whose view may refer to this segment: see `SegmentFolder.pin`. */
  firstPin = 0;
  /** The number of the last pin before this segment was created. */
  createdAfterPin = 0;
  readonly #owner: SegmentOwner;
  #written: number;
  #synced: number;
  #buffer = EMPTY;
  #buffered = 0;

  /**
   * @param size The bytes that the file has already.
   * @param synced How many of them are known to be durable. A killed process leaves others in the page cache.
   */
  constructor(owner: SegmentOwner, id: string, size = 0, synced = 0) {
    this.#owner = owner;
    this.id = id;
    this.path = path.join(owner.path, id + SEGMENT_SUFFIX);
    this.#written = size;
    this.#synced = synced;
    segments.set(this.handle, new WeakRef(this));
    handles.register(this, this.handle);
  }

  /** @throws {ClosedError} if the segment is deleted, which a view prevents with `Store.pin`. */
  static of(handle: number): Segment {
    const segment = segments.get(handle)?.deref();
    if (segment === undefined) throw new ClosedError('the view of the state');
    return segment;
  }

  get size(): number {
    return this.#written + this.#buffered;
  }

  get isSynced(): boolean {
    return this.#synced === this.#written;
  }

  /** Appends `bytes[start, end)`. @throws the errors of the file system; the segment is unchanged then. */
  append(bytes: Uint8Array, start: number, end: number): void {
    const length = end - start;
    if (length >= DIRECT_BYTES || this.#buffered + length > BUFFER_BYTES) this.#writeBuffer();
    if (length >= DIRECT_BYTES) {
      this.#write(bytes, start, end);
      return;
    }
    if (this.#buffered + length > this.#buffer.length) {
      const larger = Buffer.allocUnsafeSlow(Math.min(BUFFER_BYTES, 4 * (this.#buffered + length)));
      larger.set(this.#buffer);
      this.#buffer = larger;
    }
    copyInto(this.#buffer, this.#buffered, bytes, start, end);
    this.#buffered += length;
  }

  /** Writes and frees the buffer. @throws as `append`. */
  flush(): void {
    this.#writeBuffer();
    this.#buffer = EMPTY;
  }

  #writeBuffer(): void {
    this.#write(this.#buffer, 0, this.#buffered);
    this.#buffered = 0;
  }

  #write(bytes: Uint8Array, start: number, end: number): void {
    for (let at = start; at < end; )
      at += writeSync(descriptorOf(this), bytes, at, end - at, this.#written + at - start);
    this.#written += end - start;
  }

  /** Makes all flushed bytes durable. */
  async sync(): Promise<void> {
    const written = this.#written;
    // A shared descriptor could be closed during the call.
    const file = await open(this.path, 'r+');
    try {
      await syncHandle(file, 'datasync');
    } finally {
      await file.close();
    }
    this.#synced = written;
  }

  /** Reads a value into `target` at `at`. @throws {CorruptionError | OverloadedError | ClosedError} */
  read(offset: number, length: number, checksum: number, target: Uint8Array, at: number): void {
    this.readUnchecked(offset, length, target, at);
    if (crc32c(target, at, at + length) !== checksum)
      throw this.#owner.damaged(`the value at byte ${offset} of ${this.path} fails its checksum`);
  }

  /** Like `read`, for a copy that keeps the checksum of the original. */
  readUnchecked(offset: number, length: number, target: Uint8Array, at: number): void {
    const start = offset - this.#written;
    if (start >= 0) copyInto(target, at, this.#buffer, start, start + length);
    else if (!this.#fill(offset, length, target, at)) throw this.#owner.damaged(`${this.path} is cut short`);
  }

  /** @returns false if the file ends too early. */
  #fill(offset: number, length: number, target: Uint8Array, at: number): boolean {
    try {
      for (let done = 0; done < length; ) {
        const count = readSync(descriptorOf(this), target, at + done, length - done, offset + done);
        if (count === 0) return false;
        done += count;
      }
      return true;
    } catch (error) {
      if (isOutOfDescriptors(error)) throw new OverloadedError('too many files are open: raise the limit (ulimit -n)');
      throw this.#owner.damaged(`${this.path} cannot be read: ${errorMessage(error)}`);
    }
  }

  /** Deletes the file asynchronously, since freeing the blocks of a large file takes long. */
  async delete(): Promise<void> {
    segments.delete(this.handle);
    closeDescriptor(this);
    await rm(this.path, { force: true });
  }
}

/** Whether `Segment.read` can throw this error. */
export function isReadError(error: unknown): error is RaftError {
  return error instanceof CorruptionError || error instanceof OverloadedError || error instanceof ClosedError;
}
