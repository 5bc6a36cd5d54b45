/**
 * Verifies the checksums of many short entries with one CRC, because `folding.ts` is fast only for long inputs.
 *
 * An entry is its length, its checksum, and the body that the checksum covers. A body that is followed by its inverted
 * checksum leaves the CRC register at zero, and zeros keep it there. So in a copy, each header is replaced by those two
 * words, and the next four bytes are inverted, which stands for the initial register. If all entries are intact, the
 * copy has the checksum of its last entry. One damaged entry is found exactly if its own check would find it. The
 * errors of several cancel out with the probability with which a CRC misses any error.
 */
import { crc32cOf } from '../crc32c.js';
import { ENTRY_HEADER_BYTES } from '../entry.js';
import { MIN_FOLDED_BYTES } from './folding.js';

const [CHECKSUM_AT, BODY_AT] = [4, 8];
/** The longest entry in a run. A longer one is verified faster alone, without the copy. */
const MAX_ENTRY_BYTES = 4 * 1024;
const MAX_RUN_BYTES = 32 * 1024;

const copy = new Uint8Array(MAX_RUN_BYTES);
const copyView = new DataView(copy.buffer);

/**
 * The offset up to which the packed entries of `view[start, end)` match their checksums. The caller checks the others
 * one by one: they are damaged, long, or too few.
 */
export function verifiedUpTo(view: DataView, start: number, end: number): number {
  let verified = start;
  for (;;) {
    const size = runBytes(view, verified, Math.min(end, verified + MAX_RUN_BYTES));
    if (size < MIN_FOLDED_BYTES || !isIntact(new Uint8Array(view.buffer, view.byteOffset + verified, size)))
      return verified;
    verified += size;
  }
}

/** The size of the short, complete entries at `start`. */
function runBytes(view: DataView, start: number, end: number): number {
  let at = start;
  while (at + ENTRY_HEADER_BYTES <= end) {
    const length = view.getUint32(at, true);
    if (length < ENTRY_HEADER_BYTES || length > MAX_ENTRY_BYTES || at + length > end) break;
    at += length;
  }
  return at - start;
}

function isIntact(run: Uint8Array): boolean {
  copy.set(run);
  let checksum = copyView.getInt32(CHECKSUM_AT, true);
  for (let at = copyView.getUint32(0, true); at < run.length; ) {
    const length = copyView.getUint32(at, true);
    copyView.setInt32(at, ~checksum, true);
    checksum = copyView.getInt32(at + CHECKSUM_AT, true);
    copyView.setInt32(at + CHECKSUM_AT, 0, true);
    copyView.setInt32(at + BODY_AT, ~copyView.getInt32(at + BODY_AT, true), true);
    at += length;
  }
  return crc32cOf(copyView, BODY_AT, run.length) === checksum >>> 0;
}
