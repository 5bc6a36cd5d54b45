const BLOCK_BYTES = 64 * 1024;
/** Larger copies have memory of their own; smaller ones too, since engines keep so few bytes within the array itself. */
const LARGEST_IN_BLOCK = 4 * 1024;
const SMALLEST_IN_BLOCK = 65;

let block = new ArrayBuffer(0);
let used = 0;

/**
 * A copy that lives about as long as a call: a part of a block that many share, since an array with memory of its own costs the engine
 * far more than its bytes do. For what stays in our hands: whoever keeps it keeps the whole block, and whoever transfers it to another
 * thread takes the block from everybody. Apps and callers are given copies of their own (`copyBytes`).
 */
export function copyForCall(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const size = bytes.length;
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
