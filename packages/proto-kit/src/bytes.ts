/**
 * V8 stores typed arrays up to this size on the heap. A view must first move the bytes off the heap: with views
 * instead of copies, a loop of one-key `KvsApp.query` calls takes 1.2 times the CPU time.
 */
export const INLINE_BYTES = 64;

/**
 * Returns the same bytes as a plain `Uint8Array`. `slice` shares memory on a `Buffer` but copies on a `Uint8Array`, so
 * a `Buffer` in the model would turn copies into aliases.
 */
export function plainBytes(bytes: Uint8Array): Uint8Array {
  if (bytes.constructor === Uint8Array.prototype.constructor) return bytes;
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/**
 * Returns bytes that are safe to retain. Copies the view if it is tiny or covers less than three quarters of its
 * buffer, so that it does not pin an entire receive buffer.
 */
export function ownBytes(view: Uint8Array): Uint8Array {
  if (view.length <= INLINE_BYTES) return new Uint8Array(view);
  return view.byteLength * 4 >= view.buffer.byteLength * 3 ? view : new Uint8Array(view);
}
