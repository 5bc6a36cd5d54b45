import { open, readdir, unlink } from 'node:fs/promises';
import path from 'node:path';
import type { StoreId } from '@lolraft/raft-core';
import { damage, mixed, syncDirectory } from '@lolraft/storage-kit/internal';
import { SyncedFile } from './synced-file.js';

const NAME = /^\d{10}\.log$/;
/** A segment starts with a space-padded line of text that names its store and its number. */
export const PREAMBLE_BYTES = 64;
const FORMAT = 1;
const MAX_READ_BYTES = 1024 * 1024 * 1024;

/** The segment files of the log, numbered in order of creation. */
export class SegmentFolder {
  readonly path: string;
  readonly store: StoreId;

  constructor(folder: string, store: StoreId) {
    this.path = folder;
    this.store = store;
  }

  file(segment: number): string {
    return path.join(this.path, `${String(segment).padStart(10, '0')}.log`);
  }

  /** The segment numbers, ascending. */
  async list(): Promise<number[]> {
    const names = await readdir(this.path);
    return names
      .filter((name) => NAME.test(name))
      .map((name) => Number.parseInt(name, 10))
      .sort((a, b) => a - b);
  }

  preamble(segment: number): Buffer {
    return Buffer.from(`lol log ${FORMAT} ${this.store} ${segment}`.padEnd(PREAMBLE_BYTES - 1).concat('\n'), 'latin1');
  }

  /** Creates a segment with these initial bytes. The file and its name are durable once this resolves. */
  async create(segment: number, buffers: readonly Uint8Array[]): Promise<SyncedFile> {
    const file = await SyncedFile.open(this.file(segment), 'create');
    try {
      await file.write([this.preamble(segment), ...buffers], 0);
      await syncDirectory(this.path);
      return file;
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** @param scratch A buffer to reuse if it is large enough. */
  async read(segment: number, scratch: Buffer): Promise<Buffer> {
    const handle = await open(this.file(segment), 'r');
    try {
      const { size } = await handle.stat();
      const bytes = size <= scratch.length ? scratch : Buffer.allocUnsafeSlow(size);
      let read = 0;
      while (read < size) {
        const { bytesRead } = await handle.read(bytes, read, Math.min(size - read, MAX_READ_BYTES), read);
        if (bytesRead === 0) break;
        read += bytesRead;
      }
      return bytes.subarray(0, read);
    } finally {
      await handle.close();
    }
  }

  /** Durable once it resolves, so a crash cannot reorder removals. */
  async remove(segment: number): Promise<void> {
    await unlink(this.file(segment));
    await syncDirectory(this.path);
  }

  /**
   * @param mayBeTorn Whether a crash may have interrupted the segment's creation.
   * @throws {CorruptionError} if the bytes do not start with this segment's preamble.
   */
  checkPreamble(segment: number, bytes: Buffer, mayBeTorn: boolean): void {
    const expected = this.preamble(segment);
    const found = bytes.subarray(0, PREAMBLE_BYTES);
    if (found.equals(expected)) return;
    const [, store, number] = /^lol log \d+ ([0-9a-f]{32}) (\d+) *\n$/.exec(found.toString('latin1')) ?? [];
    if (store !== undefined) throw mixed(`${this.file(segment)} is segment ${String(number)} of store ${store}`);
    if (!mayBeTorn) throw damage(`${this.file(segment)} is damaged at its beginning`);
  }
}
