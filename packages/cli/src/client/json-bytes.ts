const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Bytes in JSON: a string if they are valid UTF-8, otherwise an object with their base64. */
export type JsonBytes = string | { readonly base64: string };

export function bytesToJson(bytes: Uint8Array): JsonBytes {
  try {
    return utf8.decode(bytes);
  } catch {
    return { base64: Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64') };
  }
}

/** The inverse of `bytesToJson`. Undefined for an invalid value. */
export function bytesFromJson(json: unknown): Uint8Array | undefined {
  // A lone surrogate has no UTF-8 encoding, and would become U+FFFD.
  if (typeof json === 'string') return /\p{Surrogate}/u.test(json) ? undefined : new TextEncoder().encode(json);
  if (typeof json !== 'object' || json === null || !('base64' in json) || typeof json.base64 !== 'string')
    return undefined;
  const bytes = Buffer.from(json.base64, 'base64');
  return bytes.toString('base64') === json.base64 ? new Uint8Array(bytes) : undefined;
}
