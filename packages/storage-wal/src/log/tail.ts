import { findMagic, HEADER_BYTES, readHeader } from './record.js';

/** The smallest unit that a disk writes atomically. */
const SECTOR_BYTES = 512;

/** The part of a log after its last complete write. */
export interface Tail {
  /** The entire segment. */
  readonly bytes: Buffer;
  readonly seed: number;
  /** The offset at which the last complete write ends. */
  readonly start: number;
  /** The first offset without a valid record. Greater than `start` if a write of several records is incomplete. */
  readonly stop: number;
  /** The number of the next write. */
  readonly write: number;
}

/**
 * Distinguishes the end of a log from damage. A write that a crash tore was never acknowledged and can be discarded.
 * An acknowledged write was complete on disk, so any defect in it is damage. A write counts as acknowledged if
 * - the mark covers it (the mark is written shortly after each write); or
 * - a later write follows it, because each write starts only after the previous one is acknowledged; or
 * - none of its sectors is missing. A sector that was never written reads as zeros, or lies beyond the file's end.
 *
 * @param marked The number of the last write that is known to be acknowledged.
 */
export function classifyTail(tail: Tail, marked: number): 'clean' | 'torn' | 'damaged' {
  const { bytes, seed, start, stop, write } = tail;
  if (marked >= write) return 'damaged';
  if (isZero(bytes, start, bytes.length)) return 'clean';
  for (let at = findMagic(bytes, stop + 1); at !== -1; at = findMagic(bytes, at + 1)) {
    if ((readHeader(bytes, at, seed)?.write ?? 0) > write) return 'damaged';
  }
  const header = readHeader(bytes, stop, seed);
  return lacksSectors(bytes, stop, stop + HEADER_BYTES + (header?.bodyLength ?? 0)) ? 'torn' : 'damaged';
}

/** Whether part of this range was never written. If it is complete, its last byte is not zero. */
function lacksSectors(bytes: Buffer, from: number, to: number): boolean {
  if (to > bytes.length || bytes[to - 1] === 0) return true;
  for (let at = from; at < to; ) {
    const next = Math.min(to, at - (at % SECTOR_BYTES) + SECTOR_BYTES);
    if (isZero(bytes, at, next)) return true;
    at = next;
  }
  return false;
}

const ZEROS = Buffer.alloc(64 * 1024);

function isZero(bytes: Buffer, from: number, to: number): boolean {
  for (let at = from; at < to; at += ZEROS.length) {
    const length = Math.min(ZEROS.length, to - at);
    if (bytes.compare(ZEROS, 0, length, at, at + length) !== 0) return false;
  }
  return true;
}
