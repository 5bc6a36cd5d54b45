import type { Bytes } from '../client/keys.js';

const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * The string under which a map holds a key: its text. If the key is not UTF-8, each byte above 127 becomes a lone
 * surrogate. No text has those, so no two keys share a name.
 */
export function nameOf(key: Bytes): string {
  if (typeof key === 'string') return key;
  try {
    return decoder.decode(key);
  } catch {
    return Array.from(key, (byte) => String.fromCharCode(byte < 0x80 ? byte : 0xdc00 + byte)).join('');
  }
}
