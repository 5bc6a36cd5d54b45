/** @limit Bytes of one key. A key cannot be empty. */
export const MAX_KEY_BYTES = 64 * 1024;
/**
 * @limit Bytes of one value, as in etcd, unless `--max-value-bytes` is set. That flag limits what a node lets into the
 * log: every node applies every committed entry.
 */
export const DEFAULT_MAX_VALUE_BYTES = 1536 * 1024;
/**
 * @limit Bytes that `--max-value-bytes` can allow. A put of this size blocks the event loop for 70 to 130 ms. With the
 * default, no request blocks it for over 100 ms of CPU time.
 */
export const MAX_VALUE_BYTES = 32 * 1024 * 1024;
/**
 * @limit Bytes that a command may have beyond the largest value, for keys and the rest of a transaction. As JSON over
 * HTTP, a transaction may have twice the size of the largest command.
 */
export const REQUEST_OVERHEAD_BYTES = 512 * 1024;
/** @limit Comparisons of one transaction, and operations of each of its branches. */
export const MAX_TXN_OPERATIONS = 128;
/** @limit Comparisons and operations of a transaction, with those of its inner transactions. */
export const MAX_TXN_TOTAL = 1024;
/** @limit Levels of nested transactions, counting the outermost. */
export const MAX_TXN_DEPTH = 8;
/** @limit Bytes of keys and values after which a page of a range ends. A page has at least one key. */
export const PAGE_BYTES = 1024 * 1024;
/** @limit Keys in one page of a range. */
export const PAGE_KEYS = 10_000;
/**
 * @limit Bytes of keys and values in one response. More gets `RESPONSE_TOO_LARGE`. A range over etcd's API may be
 * larger: up to 2 GiB over gRPC.
 */
export const MAX_RESPONSE_BYTES = 33 * 1024 * 1024;
/**
 * @limit Keys that one transaction or delete changes, and keys that it compares. More gets `TOO_MANY_KEYS`. `kvs del
 * --in-parts` and a plain delete over etcd's API take any number.
 */
export const MAX_TXN_KEYS = 32_768;
/** @limit Bytes of the name of a guard, in UTF-8. */
export const MAX_GUARD_NAME_BYTES = 256;
/** @limit Names of guards in a store, or in each shard. They are never deleted. One more gets `TOO_MANY_GUARDS`. */
export const MAX_GUARDS = 10_000;
/** @limit Revisions in the history of a new store. `kvs history` can allow more. */
export const MAX_RETENTION_REVISIONS = 1_000_000;
/** @limit Milliseconds of the shortest time to live of a lease. */
export const MIN_LEASE_TTL = 100;
/** @limit Milliseconds of the longest time to live of a lease: nearly 300 years. */
export const MAX_LEASE_TTL = 9_000_000_000_000;
/** Maximum number of leases that one call renews, or one command expires. */
export const MAX_KEPT_LEASES = 1_024;
