import type { WireReaderOptions } from '@lolraft/proto-kit';
import { MAX_TXN_OPERATIONS, MAX_TXN_TOTAL } from '../model/limits.js';

/**
 * Decoding limits for commands and queries. No valid request reaches `maxFields`: transactions are bounded, and their
 * operations have up to six fields. Unknown fields are rejected, since skipping one would change the request's
 * meaning.
 */
export const REQUEST_BOUNDS: WireReaderOptions = {
  maxFields: 16_384,
  tooManyFields:
    `a transaction has at most ${MAX_TXN_OPERATIONS} comparisons, or operations of a branch, ` +
    `and ${MAX_TXN_TOTAL} with those within it`,
  strict: true,
};
