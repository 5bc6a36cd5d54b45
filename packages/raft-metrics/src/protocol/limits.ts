/** Milliseconds between two samples of a stream. */
export const MIN_INTERVAL = 100;
export const MAX_INTERVAL = 3_600_000;
/** Used if the request has no interval. */
export const DEFAULT_INTERVAL = 1_000;
/** The limits of a filter. */
export const MAX_PREFIXES = 64;
export const MAX_GROUPS = 64;
/** Characters of a prefix. */
export const MAX_PREFIX = 128;
/** The limit on the series of one sample, which is built synchronously: a few hundred kilobytes. */
export const MAX_SERIES = 16_384;
