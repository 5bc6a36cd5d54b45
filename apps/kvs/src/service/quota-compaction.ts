import { type QuotaUse, spareHistory } from '../machine/quota-use.js';
import type { StoreHistory } from './store-history.js';

/** One compaction frees this fraction of the quota, so that not every put needs one. */
const STEP_FRACTION = 1 / 32;
/** The leader walks through the changes that it compacts, and must not block for long. */
const MAX_STEP_BYTES = 8 * 2 ** 20;

export function stepBytes(quota: number): number {
  return Math.min(quota * STEP_FRACTION, MAX_STEP_BYTES);
}

/**
 * Compacts the oldest history of the stores that this node leads, the largest history first. The compaction is queued
 * before this returns. So a put can follow at once, and no API has to repeat it.
 * @param histories of the stores that share the quota.
 * @returns whether compactions that are under way free the missing bytes.
 */
export function compactForQuota(histories: readonly StoreHistory[], use: QuotaUse, missing: number): boolean {
  const spare = spareHistory(use);
  if (spare < missing) return false;
  let freed = histories.reduce((sum, history) => sum + history.compactingBytes, 0);
  if (freed >= missing) return true;
  const wanted = Math.min(spare, Math.max(missing, stepBytes(use.quota)));
  for (const history of histories.toSorted((a, b) => b.bytes - a.bytes)) {
    if (freed >= wanted) break;
    freed += history.compactOldest(wanted - freed);
  }
  return freed >= missing;
}
