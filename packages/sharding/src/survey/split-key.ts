import type { Clock } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { MAX_BOUNDARY } from '../directory/limits.js';
import { measureKeys } from '../group/measure-keys.js';
import type { ShardApp } from '../group/shard-app.js';
import { holdsKey, type Key } from '../keys/key-range.js';
import { MAX_PIECE, piecesOf } from './shard-sizes.js';

/** A shard is read in at least this many pieces, so that one of them begins near its middle. */
const PIECES = 64;

/** The measure that a split divides evenly. */
export type SplitBy = 'size' | 'calls';

/**
 * The key at which a group is split. Undefined if it cannot be, because one key has the bytes, or gets the calls.
 * @param bytes The size of the group, about.
 */
export async function splitKey(
  app: ShardApp,
  by: SplitBy,
  bytes: number,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<Key | undefined> {
  const found = by === 'calls' ? middleOfCalls(app) : await middleOfBytes(app, bytes, clock, signal);
  const key = found?.slice(0, MAX_BOUNDARY);
  const { held } = app.holdings.standing();
  // U+FFFF is reserved for state that belongs to no key: see `KeyTransfer.exportCommon`.
  if (key === undefined || key === held[0]?.from || key.startsWith('\uffff')) return undefined;
  if (!held.some((range) => holdsKey(range, key))) return undefined;
  // An app whose keys must not move throws here, before the map shows one of them.
  measureKeys(app.parts, { from: key, to: `${key}\0` }, 1);
  return key;
}

function middleOfCalls({ calls, holdings }: ShardApp): Key | undefined {
  const keys = calls.keys.filter((key) => holdings.serves(key)).sort();
  // Each part must get a quarter of the calls, or one of them would be split again and again.
  const boundaries = keys.flatMap((key, i) =>
    key !== keys[i - 1] && i >= keys.length / 4 && i <= (3 * keys.length) / 4 ? [i] : [],
  );
  const [best] = boundaries.sort((a, b) => Math.abs(a - keys.length / 2) - Math.abs(b - keys.length / 2));
  return best === undefined ? undefined : keys[best];
}

async function middleOfBytes(
  app: ShardApp,
  bytes: number,
  clock: Clock,
  signal: AbortSignal,
): Promise<Key | undefined> {
  const size = Math.ceil(Math.min(MAX_PIECE, Math.max(1, bytes / PIECES)));
  const starts: { readonly key: Key; readonly bytesBefore: number }[] = [];
  let total = 0;
  for (const piece of piecesOf(app, size)) {
    if (total > 0) starts.push({ key: piece.key, bytesBefore: total });
    total += piece.bytes;
    await waitFor(clock, 0);
    if (signal.aborted) return undefined;
  }
  return starts.sort((a, b) => Math.abs(a.bytesBefore - total / 2) - Math.abs(b.bytesBefore - total / 2))[0]?.key;
}
