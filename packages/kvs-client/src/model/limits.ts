/** Longest key, in bytes. */
export const MAX_KEY_BYTES = 64 * 1024;
/** The default size limit of a value, in bytes. The same as etcd's. */
export const DEFAULT_MAX_VALUE_BYTES = 1536 * 1024;
/** Largest value that a server can be configured for, in bytes. */
export const MAX_VALUE_BYTES = 32 * 1024 * 1024;
/** Bytes that a command may have beyond the value limit, for keys and the rest of a transaction. */
export const REQUEST_OVERHEAD_BYTES = 512 * 1024;
/** Most comparisons, and most operations of either branch, of one transaction. */
export const MAX_TXN_OPERATIONS = 128;
/** Most comparisons and operations of a transaction, with those of its inner transactions. */
export const MAX_TXN_TOTAL = 1024;
/** Maximum nesting depth of transactions. One without inner transactions has depth 1. */
export const MAX_TXN_DEPTH = 8;
/** A page of a range ends when it has this many bytes of keys and values, and has at least one key. */
export const PAGE_BYTES = 1024 * 1024;
/** A page of a range ends when it has this many keys. */
export const PAGE_KEYS = 10_000;
/** A response with more bytes of keys and values is rejected. */
export const MAX_RESPONSE_BYTES = 33 * 1024 * 1024;
/** Maximum number of keys that a transaction changes, and also that it compares. */
export const MAX_TXN_KEYS = 32_768;
/** Longest name of a guard, in bytes of UTF-8. */
export const MAX_GUARD_NAME_BYTES = 256;
/** Maximum number of guard names. Names are never deleted. */
export const MAX_GUARDS = 10_000;
/** Maximum number of revisions in the history at cluster version 1. Later versions have no limit. */
export const MAX_RETENTION_REVISIONS = 1_000_000;
/** A lease's time to live, in milliseconds: from a tenth of a second to nearly 300 years. */
export const MIN_LEASE_TTL = 100;
export const MAX_LEASE_TTL = 9_000_000_000_000;
/** Maximum number of leases that one call renews, or one command expires. */
export const MAX_KEPT_LEASES = 1_024;
