import { checkedBytes } from './copy-bytes.js';

const BLOCK_BYTES = 64 * 1024;
/** Sizes outside this range get their own allocation. Engines store the smaller ones inline. */
const LARGEST_IN_BLOCK = 4 * 1024;
const SMALLEST_IN_BLOCK = 65;

let block = new ArrayBuffer(0);
let used = 0;

/**
 * Makes a short-lived copy in a shared block, which saves an `ArrayBuffer`: `costs.system.ts` counts those. For
 * internal use only: retaining the copy pins the block, and transferring it to a thread detaches all other copies. Use
 * `copyBytes` for apps and callers.
 * @throws {InvalidArgumentError} for anything but bytes, whose length would let later copies overlap.
 */
export function copyForCall(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const size = checkedBytes(bytes).length;
  if (size < SMALLEST_IN_BLOCK || size > LARGEST_IN_BLOCK) return new Uint8Array(bytes);
  if (used + size > block.byteLength) {
    block = new ArrayBuffer(BLOCK_BYTES);
    used = 0;
  }
  const copy = new Uint8Array(block, used, size);
  used += size;
  copy.set(bytes);
  return copy;
}
