/**
 * V8 keeps so few bytes within their array. To copy them takes 20 ns; a view of them, or a look at their `buffer`, takes 500,
 * since they have to move out first.
 */
export const INLINE_BYTES = 64;

/**
 * The same bytes as a plain `Uint8Array`. A `Buffer` is one too, but its `slice` shares where that of `Uint8Array`
 * copies: one that got into the model would turn copies into aliases.
 */
export function plainBytes(bytes: Uint8Array): Uint8Array {
  if (bytes.constructor === Uint8Array.prototype.constructor) return bytes;
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/**
 * Bytes that may be kept for long. A view that makes up at least three quarters of the memory below it is kept as it
 * is; a smaller one is copied, so that it does not pin the whole of a receive buffer.
 */
export function ownBytes(view: Uint8Array): Uint8Array {
  if (view.length <= INLINE_BYTES) return new Uint8Array(view);
  return view.byteLength * 4 >= view.buffer.byteLength * 3 ? view : new Uint8Array(view);
}
