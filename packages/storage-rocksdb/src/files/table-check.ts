import { open, readdir, type FileHandle } from 'node:fs/promises';
import path from 'node:path';
import { type CorruptionError, crc32c } from '@lolraft/raft-core';
import { errorCode } from '@lolraft/storage-kit';
import { damage } from '@lolraft/storage-kit/internal';
import { unmasked } from './masked-crc.js';

/**
 * Verifies the data blocks of RocksDB's table files before RocksDB iterates over them. The package's iterators skip
 * checksums, and a damaged key can crash the process with an assertion failure.
 *
 * A file ends with a 53-byte footer: checksum type (1), two block handles, of which the second is the index, padding,
 * format version (4), magic number (8). Each block is followed by its type (1) and the masked CRC-32C of block and
 * type (4). The index lists the data blocks, which are contiguous from the start of the file.
 */
const FOOTER_BYTES = 53;
const TRAILER_BYTES = 5;
const MAGIC = '88e241b785f4cff7';
const CRC_32C = 1;
/** The binary for Windows is RocksDB 5.3, which writes format 2. Other formats are not checked. */
const FORMATS = new Set([2, 4, 5]);
const READ_BYTES = 1024 * 1024;

interface Extent {
  readonly offset: number;
  /** Without the trailer. */
  readonly size: number;
}

/** @throws {CorruptionError} if a data block of a table fails its checksum. */
export async function checkTables(database: string): Promise<void> {
  const names = (await readdir(database)).filter((name) => /^\d+\.sst$/.test(name));
  for (const name of names) {
    const file = path.join(database, name);
    try {
      const handle = await open(file, 'r');
      try {
        await checkTable(file, handle);
      } finally {
        await handle.close();
      }
    } catch (error) {
      // RocksDB merges tables in the background, and deletes those that it has merged.
      if (errorCode(error) !== 'ENOENT') throw error;
    }
  }
}

async function checkTable(file: string, handle: FileHandle): Promise<void> {
  const { size } = await handle.stat();
  // A file without a footer is still being written, or is not a table. RocksDB rejects it if it needs that table.
  if (size < FOOTER_BYTES) return;
  const footer = new Varints(await readAt(handle, size - FOOTER_BYTES, FOOTER_BYTES));
  const { bytes } = footer;
  const magic = Buffer.from(bytes.subarray(-8)).reverse().toString('hex');
  const format = bytes.readUInt32LE(FOOTER_BYTES - 12);
  if (magic !== MAGIC || footer.next() !== CRC_32C || !FORMATS.has(format)) return;
  footer.extent();
  const index = footer.extent();
  if (index.offset + index.size + TRAILER_BYTES > size) throw damaged(file, size - FOOTER_BYTES);
  await checkBlocks(file, handle, [index]);
  const blocks = dataBlocks(await readAt(handle, index.offset, index.size), format);
  for (let at = 0; at < blocks.length; ) {
    const run: Extent[] = [];
    for (let length = 0; at < blocks.length && length < READ_BYTES; at++) {
      const block = blocks[at] as Extent;
      run.push(block);
      length += block.size + TRAILER_BYTES;
    }
    await checkBlocks(file, handle, run);
  }
}

/** The blocks must be contiguous. */
async function checkBlocks(file: string, handle: FileHandle, blocks: readonly Extent[]): Promise<void> {
  const start = blocks[0]?.offset ?? 0;
  const length = blocks.reduce((sum, block) => sum + block.size + TRAILER_BYTES, 0);
  const bytes = await readAt(handle, start, length);
  for (const { offset, size } of blocks) {
    const at = offset - start;
    if (at < 0 || at + size + TRAILER_BYTES > bytes.length) throw damaged(file, offset);
    const expected = unmasked(bytes.readUInt32LE(at + size + 1));
    if (crc32c(bytes, at, at + size + 1) !== expected) throw damaged(file, offset);
  }
}

/**
 * An index entry has: length of the key prefix shared with the previous entry, suffix length, suffix, block handle.
 * Before format 4, the handle's length precedes the suffix, and no handle is a delta.
 */
function dataBlocks(index: Buffer, format: number): Extent[] {
  // The top bit is the index type.
  const restarts = index.readUInt32LE(index.length - 4) & 0x7fff_ffff;
  const entries = new Varints(index.subarray(0, index.length - 4 - 4 * restarts));
  const blocks: Extent[] = [];
  while (!entries.isAtEnd) {
    const shared = entries.next();
    const suffixBytes = entries.next();
    if (format < 4) entries.next();
    entries.skip(suffixBytes);
    const previous = blocks.at(-1);
    if (format < 4 || shared === 0 || previous === undefined) {
      blocks.push(entries.extent());
    } else {
      // The size is a zigzag-encoded delta from the previous block's: the lowest bit is the sign.
      const coded = entries.next();
      const difference = coded % 2 === 0 ? coded / 2 : -(coded + 1) / 2;
      blocks.push({ offset: previous.offset + previous.size + TRAILER_BYTES, size: previous.size + difference });
    }
  }
  return blocks;
}

class Varints {
  readonly bytes: Buffer;
  #offset = 0;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  get isAtEnd(): boolean {
    return this.#offset >= this.bytes.length;
  }

  next(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = this.bytes.readUInt8(this.#offset++);
      value += (byte % 128) * scale;
      if (byte < 128) return value;
    }
  }

  extent(): Extent {
    return { offset: this.next(), size: this.next() };
  }

  skip(bytes: number): void {
    this.#offset += bytes;
  }
}

async function readAt(handle: FileHandle, position: number, length: number): Promise<Buffer> {
  const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafe(length), 0, length, position);
  return buffer.subarray(0, bytesRead);
}

function damaged(file: string, offset: number): CorruptionError {
  return damage(`${file} is damaged in the block at byte ${offset}`);
}
