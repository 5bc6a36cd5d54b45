import { firstKeyFrom } from '@lolraft/kvs-client/internal';
import type { KeyRange } from '@lolraft/sharding';
import { type Bounds, toKey } from '../machine/tree/keys.js';

/** Converts a shard's range to byte keys. Undefined if it starts after every byte key. */
export function boundsOf({ from, to }: KeyRange): Bounds | undefined {
  const first = firstKeyFrom(from);
  const end = to === undefined ? undefined : firstKeyFrom(to);
  return first && { from: toKey(first), to: end && toKey(end) };
}
