import type { KeyValue } from '@lolraft/kvs-client';
import type { Version } from '../tree/version.js';

const EMPTY = new Uint8Array(0);

/** Converts a version for a response. The result stays valid when the store changes. */
export function toKeyValue(found: Version, keysOnly = false): KeyValue {
  const { createRevision, modRevision, version, lease } = found;
  const value = keysOnly ? EMPTY : found.value;
  return { key: found.keyBytes, value, createRevision, modRevision, version, lease };
}

/** Like `toKeyValue`, but valid only until the store changes. @param key Must equal the key of the version. */
export function viewOf(found: Version, key: Uint8Array, keysOnly: boolean): KeyValue {
  const { createRevision, modRevision, version, lease } = found;
  return { key, value: keysOnly ? EMPTY : found.valueView, createRevision, modRevision, version, lease };
}

/** The approximate size of a key in a response. */
export function responseBytes({ keyLength, valueLength }: Version, keysOnly = false): number {
  return 32 + keyLength + (keysOnly ? 0 : valueLength);
}
