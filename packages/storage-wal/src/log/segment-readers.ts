import { open, type FileHandle } from 'node:fs/promises';
import { CorruptionError } from '@lolraft/raft-core';
import { Semaphore } from '@lolraft/raft-core/internal';
import { retryOpen } from '@lolraft/storage-kit';
import type { SegmentFolder } from '../files/segment-folder.js';
import type { Extent } from './block-index.js';
import type { ExtentReader } from './read-entries.js';
import { segmentSeed } from './record.js';

/** Segments that are held open for reading. */
const MAX_OPEN = 64;
/**
 * File reads in progress at a time. At a start, all groups read at once. Without a limit, each would hold a buffer,
 * and one turn of the event loop would verify them all.
 */
export const MAX_READS = 16;
const NEVER_ABORTED = new AbortController().signal;

interface Reader {
  readonly handle: Promise<FileHandle>;
  /** The number of reads in progress. */
  users: number;
  isForgotten: boolean;
}

/** Reads from segments, and keeps the most recently used files open. */
export class SegmentReaders implements ExtentReader {
  readonly #folder: SegmentFolder;
  /** The open files by segment, least recently used first. */
  readonly #readers = new Map<number, Reader>();
  readonly #slots = new Semaphore(MAX_READS);

  constructor(folder: SegmentFolder) {
    this.#folder = folder;
  }

  /** Reads an extent. The caller owns the returned bytes. @throws {CorruptionError} if the segment is too short. */
  async read({ segment, offset, length }: Extent): Promise<Buffer> {
    const reader = this.#readers.get(segment) ?? {
      handle: retryOpen(() => open(this.#folder.file(segment), 'r')),
      users: 0,
      isForgotten: false,
    };
    reader.users++;
    this.#readers.delete(segment);
    this.#readers.set(segment, reader);
    let release: (() => void) | undefined;
    try {
      // The file is opened first, so that a queued read survives the deletion of its segment.
      const handle = await reader.handle;
      release = await this.#slots.take(NEVER_ABORTED);
      const bytes = Buffer.allocUnsafeSlow(length);
      for (let read = 0; read < length; ) {
        const { bytesRead } = await handle.read(bytes, read, length - read, offset + read);
        if (bytesRead === 0)
          throw new CorruptionError(`${this.#folder.file(segment)} ends before byte ${offset + length}`);
        read += bytesRead;
      }
      return bytes;
    } catch (error) {
      this.forget(segment);
      throw error;
    } finally {
      release?.();
      reader.users--;
      if (reader.isForgotten) this.#closeUnused(reader);
      for (const [other] of this.#readers) {
        if (this.#readers.size <= MAX_OPEN) break;
        this.forget(other);
      }
    }
  }

  seedOf(segment: number): number {
    return segmentSeed(this.#folder.store, segment);
  }

  /** Closes a segment once its reads have finished. */
  forget(segment: number): void {
    const reader = this.#readers.get(segment);
    if (reader === undefined) return;
    this.#readers.delete(segment);
    reader.isForgotten = true;
    this.#closeUnused(reader);
  }

  close(): void {
    for (const segment of [...this.#readers.keys()]) this.forget(segment);
  }

  #closeUnused({ users, handle }: Reader): void {
    // Errors are harmless: closing a read-only file loses nothing, and a failed open leaves nothing to close.
    if (users === 0) handle.then((opened) => opened.close()).catch(() => undefined);
  }
}
