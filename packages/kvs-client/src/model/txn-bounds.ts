import { MAX_TXN_DEPTH, MAX_TXN_OPERATIONS, MAX_TXN_TOTAL } from './limits.js';
import type { TxnRequest } from './requests.js';

/** Describes the limit that a transaction exceeds, if any. */
export function findTxnExcess(txn: TxnRequest): string | undefined {
  return excessOf(txn, { total: 0 }, 1);
}

function excessOf(
  { compare, success, failure }: TxnRequest,
  seen: { total: number },
  depth: number,
): string | undefined {
  if (depth > MAX_TXN_DEPTH) return `transactions lie more than ${MAX_TXN_DEPTH} deep within each other`;
  for (const list of [compare, success, failure]) {
    if (list.length > MAX_TXN_OPERATIONS)
      return `a transaction has more than ${MAX_TXN_OPERATIONS} comparisons or operations in a branch`;
    seen.total += list.length;
  }
  if (seen.total > MAX_TXN_TOTAL)
    return `a transaction has more than ${MAX_TXN_TOTAL} comparisons and operations in all`;
  for (const operation of [...success, ...failure]) {
    const excess = operation.type === 'txn' ? excessOf(operation, seen, depth + 1) : undefined;
    if (excess !== undefined) return excess;
  }
  return undefined;
}
