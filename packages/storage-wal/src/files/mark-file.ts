import { readFile } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import type { StoreId } from '@lolraft/raft-core';
import { ByteWriter, errorCode } from '@lolraft/storage-kit';
import { damage } from '@lolraft/storage-kit/internal';
import type { Acknowledged } from '../log/replay.js';
import { SyncedFile } from './synced-file.js';

/** The unit that a disk writes or loses at once. Two copies never share a page. */
const PAGE_BYTES = 4096;
/** CRC-32 seeded with the store id, write number, checksum of the write's last record, open count. */
export const MARK_BYTES = 4 + 8 + 4 + 8;

interface Mark extends Acknowledged {
  readonly opened: number;
}

/**
 * A high-water mark, stored outside the log, that reveals a lost tail. Two copies are written alternately, because a
 * crash can tear one. The mark is written after the writes that it covers, and no write waits for it.
 */
export class MarkFile {
  readonly #file: SyncedFile;
  readonly #seed: number;
  #mark: Mark;
  #lastCopy = 0;

  private constructor(file: SyncedFile, store: StoreId, mark: Mark) {
    this.#file = file;
    this.#seed = crc32(store);
    this.#mark = mark;
  }

  /**
   * Creates the file with a mark of zero. The caller must sync the directory.
   * @param opened How many times the store has been opened.
   */
  static async create(path: string, store: StoreId, opened = 0): Promise<void> {
    const marks = new MarkFile(await SyncedFile.open(path, 'create'), store, { write: 0, checksum: 0, opened });
    try {
      await marks.#writeBoth();
    } finally {
      await marks.close();
    }
  }

  /** @throws {CorruptionError} if the file is missing or both copies are damaged. */
  static async open(path: string, store: StoreId): Promise<MarkFile> {
    const bytes = await readFile(path).catch((error: unknown) => {
      if (errorCode(error) === 'ENOENT') throw damage(`${path} is missing: it records where the log ends`);
      throw error;
    });
    const marks = [0, PAGE_BYTES].flatMap((offset) =>
      decode(bytes.subarray(offset, offset + MARK_BYTES), crc32(store)),
    );
    const [first, second = first] = marks;
    if (first === undefined || second === undefined)
      throw damage(`${path}, which records where the log ends, is damaged or from another store`);
    const newest = second.opened > first.opened || second.write > first.write ? second : first;
    return new MarkFile(await SyncedFile.open(path, 'change'), store, newest);
  }

  get mark(): Mark {
    return this.#mark;
  }

  /** Increments the open count, and records that the log ends with this write. */
  async countOpening({ write, checksum }: Acknowledged): Promise<void> {
    this.#mark = { write, checksum, opened: this.#mark.opened + 1 };
    await this.#writeBoth();
  }

  /** Records that the log contains this write. */
  async advance({ write, checksum }: Acknowledged): Promise<void> {
    this.#mark = { write, checksum, opened: this.#mark.opened };
    this.#lastCopy = 1 - this.#lastCopy;
    await this.#writeCopy(this.#lastCopy);
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  async #writeBoth(): Promise<void> {
    await this.#writeCopy(0);
    await this.#writeCopy(1);
  }

  async #writeCopy(copy: number): Promise<void> {
    const { write, checksum, opened } = this.#mark;
    const fields = new ByteWriter(MARK_BYTES).u64(write).u32(checksum).u64(opened).view();
    await this.#file.write([new ByteWriter(4).u32(crc32(fields, this.#seed)).view(), fields], copy * PAGE_BYTES);
  }
}

function decode(bytes: Buffer, seed: number): Mark[] {
  if (bytes.length < MARK_BYTES || bytes.readUInt32LE(0) !== crc32(bytes.subarray(4), seed)) return [];
  const number = (offset: number): number => Number(bytes.readBigUInt64LE(offset));
  return [{ write: number(4), checksum: bytes.readUInt32LE(12), opened: number(16) }];
}
