/** Timeouts count periodic checks, so a blocked event loop is not held against clients. */
export const CHECK_INTERVAL_MS = 5_000;
/**
 * Long, since a slow reader shows its progress only after it has read a good part of its window.
 * @limit Checks, 5 s apart, during which a client of etcd's port may read nothing of a pending response. Then its call
 * fails with `INTERNAL`, or its connection ends.
 */
export const RESPONSE_TIMEOUT_CHECKS = 300_000 / CHECK_INTERVAL_MS;
/** Idle time before TCP sends keep-alive probes. */
export const KEEP_ALIVE_MS = 60_000;
