import { crc32c } from '@lolraft/raft-core';
import { unmasked } from './masked-crc.js';

export const BLOCK_BYTES = 32 * 1024;
const HEADER_BYTES = 7;
const BATCH_HEADER_BYTES = 12;
const FULL = 1;
const FIRST = 2;
/** Beyond FULL, FIRST, MIDDLE and LAST, recycled logs and newer versions have types up to 11. */
const LAST_TYPE = 11;
/** If a process is killed during a write, the kernel stops the write at a page boundary. */
const PAGE_BYTES = 4096;

/**
 * Finds the end of a RocksDB write-ahead log, and whether it is readable. The log is a sequence of 32 KiB blocks. A
 * record has one fragment per block that it spans: masked CRC-32C of type and payload (4 bytes), payload length (2),
 * type (1), payload. A record starts with its sequence number (8 bytes) and its operation count (4).
 */
export class WalScan {
  /** Offset of the first damage, or of the zeros after the end. */
  damage: number | undefined;
  /** Offset of the first bytes that are neither zeros nor a valid fragment. */
  torn: number | undefined;
  /** Whether a record starts after the damage. */
  isDamagedBeforeEnd = false;
  /** Whether there is a record that changes anything: RocksDB writes an empty one when it opens. */
  hasOperations = false;
  /** Whether the damage looks like an interrupted write. */
  isInterruptedWrite = false;
  /** The lowest sequence number that the next record can have. */
  #nextSequence = 0;

  block(block: Buffer, offset: number): void {
    let at = 0;
    while (block.length - at >= HEADER_BYTES) {
      const length = fragmentAt(block, at);
      if (length === undefined) {
        if (this.damage === undefined) {
          this.damage = offset + at;
          this.isInterruptedWrite = isInterrupted(block, at);
        }
        if (isZero(block, at)) return;
        this.torn ??= offset + at;
        at = this.#nextRecord(block, at + 1);
        continue;
      }
      if (this.damage !== undefined && this.#isRecord(block, at)) {
        this.isDamagedBeforeEnd = true;
        return;
      }
      this.#advance(block, at, length);
      at += HEADER_BYTES + length;
    }
    // A full block may end with padding too short for a header. In any other block, such bytes are a torn header.
    if (block.length === BLOCK_BYTES || at >= block.length || this.damage !== undefined) return;
    this.damage = offset + at;
    this.isInterruptedWrite = isInterrupted(block, at);
    if (!isZero(block, at)) this.torn = offset + at;
  }

  /** The next offset at which a valid record starts. Tries every offset, because earlier lengths may be wrong. */
  #nextRecord(block: Buffer, from: number): number {
    for (let at = from; block.length - at >= HEADER_BYTES + BATCH_HEADER_BYTES; at++) {
      if (this.#isRecord(block, at) && fragmentAt(block, at) !== undefined) return at;
    }
    return block.length;
  }

  /** Whether the type and sequence number here fit the start of a record, rather than a later fragment. */
  #isRecord(block: Buffer, at: number): boolean {
    const type = block[at + 6];
    if ((type !== FULL && type !== FIRST) || block.readUInt16LE(at + 4) < BATCH_HEADER_BYTES) return false;
    return sequenceAt(block, at) >= this.#nextSequence;
  }

  #advance(block: Buffer, at: number, length: number): void {
    const type = block[at + 6];
    if ((type !== FULL && type !== FIRST) || length < BATCH_HEADER_BYTES) return;
    const count = block.readUInt32LE(at + HEADER_BYTES + 8);
    if (count > 0) this.hasOperations = true;
    this.#nextSequence = sequenceAt(block, at) + count;
  }
}

/** The payload length of the fragment, or undefined if the fragment is invalid. */
function fragmentAt(block: Buffer, at: number): number | undefined {
  const length = block.readUInt16LE(at + 4);
  const type = block[at + 6] ?? 0;
  const end = at + HEADER_BYTES + length;
  if (type === 0 || type > LAST_TYPE || end > block.length) return undefined;
  return crc32c(block, at + 6, end) === unmasked(block.readUInt32LE(at)) ? length : undefined;
}

/**
 * Whether the last block, from `at` on, can be a fragment that was being written when the process died. The fragment
 * must extend past the end of the file. That end must be at a page boundary, or between the header and the payload,
 * which RocksDB may write separately.
 */
function isInterrupted(block: Buffer, at: number): boolean {
  const remaining = block.length - at;
  if (remaining >= HEADER_BYTES) {
    const end = at + HEADER_BYTES + block.readUInt16LE(at + 4);
    const type = block[at + 6] ?? 0;
    if (type === 0 || type > LAST_TYPE || end <= block.length || end > BLOCK_BYTES) return false;
  }
  return remaining === HEADER_BYTES || block.length % PAGE_BYTES === 0;
}

function sequenceAt(block: Buffer, at: number): number {
  return block.readUInt32LE(at + HEADER_BYTES) + block.readUInt32LE(at + HEADER_BYTES + 4) * 0x1_0000_0000;
}

function isZero(block: Buffer, from: number): boolean {
  return block.subarray(from).every((byte) => byte === 0);
}
