/** @limit Milliseconds between two samples of a stream, at least. */
export const MIN_INTERVAL = 100;
/** @limit Milliseconds between two samples of a stream, at most. */
export const MAX_INTERVAL = 3_600_000;
/** Used if the request has no interval. */
export const DEFAULT_INTERVAL = 1_000;
/** @limit Prefixes of names in one filter. */
export const MAX_PREFIXES = 64;
/** @limit Groups in one filter. */
export const MAX_GROUPS = 64;
/** Characters of a prefix. */
export const MAX_PREFIX = 128;
/** @limit Series of one sample, which is built synchronously. For more, use several filters. */
export const MAX_SERIES = 16_384;
