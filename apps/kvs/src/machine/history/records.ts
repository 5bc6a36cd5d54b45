import type { Key } from '../tree/keys.js';

/** One version of a key, decoded. */
export interface KeyRecord {
  readonly key: Key;
  readonly value: Uint8Array;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: number;
}

/** A change of one key. Key and revision identify it, since no transaction changes a key twice. */
export interface Change {
  readonly key: Key;
  readonly revision: number;
  /** The new version; undefined for a deletion. */
  readonly record: KeyRecord | undefined;
  /** The previous version; undefined if the key did not exist. */
  readonly previous: KeyRecord | undefined;
}
