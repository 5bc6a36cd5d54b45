/** Copies bytes that must outlive a call. Use this instead of `slice()`, which returns a view on a Node `Buffer`. */
export function copyBytes(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return new Uint8Array(bytes);
}
