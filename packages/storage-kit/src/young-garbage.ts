// V8 starts a scavenge when the young generation is full, but a full collection when buffers have grown by some
// megabytes. A large entry passes through several buffers, and makes almost no objects. So a node that only replicates
// such entries would spend much of its time in full collections. Garbage in proportion to the entries lets a scavenge
// come first, which frees those buffers. This rests on V8's heuristics: `npm run bench -- --libraries` shows the gain.
import type { GroupWrite } from '@lolraft/raft-core';

/** Bytes of garbage for each byte of entries. */
const FACTOR = 2;
/** Up to this size, an entry makes enough garbage of its own. More would slow small writes. */
const FREE_BYTES = 1024;
/** The most garbage for one write, so that a huge entry does not block the event loop. */
const MAX_GARBAGE_BYTES = 16 * 1024 * 1024;
/** An array with so many slots has `ARRAY_BYTES`. One above 128 KiB would get pages of its own. */
const SLOTS = 4096;
const ARRAY_BYTES = 8 * SLOTS;

let owed = 0;
/** Holds the last array, because the compiler would drop an allocation that is stored nowhere. */
const last: unknown[] = [];

/** Allocates garbage in proportion to the large entries. Call it with each write of a storage. */
export function allocateYoungGarbage(writes: readonly GroupWrite[]): void {
  for (const { entries = [] } of writes)
    for (const { byteLength, count } of entries) owed += FACTOR * Math.max(0, byteLength - count * FREE_BYTES);
  for (owed = Math.min(owed, MAX_GARBAGE_BYTES); owed >= ARRAY_BYTES; owed -= ARRAY_BYTES) last[0] = new Array(SLOTS);
}
