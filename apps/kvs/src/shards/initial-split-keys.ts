import { keyOfBytes } from '@lolraft/sharding/client';
import type { Store } from '../machine/state/store.js';

/** The characters that most keys consist of, sorted. */
const LETTERS = '0123456789abcdefghijklmnopqrstuvwxyz';
const DIGITS = 3;
/** Longest key at which a shard may begin, in characters. */
export const MAX_BOUNDARY = 256;
/** With fewer keys per shard, the existing keys do not predict the distribution of future keys. */
const MIN_KEYS_PER_SHARD = 16;

/**
 * The split keys that divide a store into `shards` shards with equal key counts. If the store has few keys, divides
 * the alphanumeric key space evenly instead. Duplicates are dropped, so there may be fewer shards.
 */
export function initialSplitKeys(store: Store, shards: number): string[] {
  // Protected keys cannot move, and the map would show them to callers without a user.
  if (store.users.areEnabled) return [];
  const splitKeys = Array.from({ length: shards - 1 }, (_, i) =>
    store.size >= shards * MIN_KEYS_PER_SHARD
      ? keyOfBytes(store.live.keyAt(Math.floor(((i + 1) * store.size) / shards)) ?? new Uint8Array()).slice(
          0,
          MAX_BOUNDARY,
        )
      : textAt((i + 1) / shards),
  );
  return splitKeys.filter((key, i) => key > (splitKeys[i - 1] ?? ''));
}

/** The string at this fraction of the alphanumeric key space. */
function textAt(fraction: number): string {
  let remainder = Math.floor(fraction * LETTERS.length ** DIGITS);
  let text = '';
  for (let i = 0; i < DIGITS; i++) {
    text = `${LETTERS[remainder % LETTERS.length] ?? ''}${text}`;
    remainder = Math.floor(remainder / LETTERS.length);
  }
  // Split at "a", not "a0": keys such as "a/b" sort before "a0", but belong with the other "a" keys.
  return text.replace(/0+$/, '');
}
