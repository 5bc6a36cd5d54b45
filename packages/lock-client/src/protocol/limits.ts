/** @limit Milliseconds of a session's time to live, at least. */
export const MIN_TTL_MS = 100;
/** @limit Milliseconds of a session's time to live, at most: seven days. */
export const MAX_TTL_MS = 7 * 24 * 3_600_000;
/** @limit Sessions in one `KeepAlive` request. */
export const MAX_KEPT_SESSIONS = 1_024;
/** @limit Operations in one `Submit` request. */
export const MAX_OPERATIONS = 1_024;
/** @limit Entries of a list in one response. */
export const MAX_LIST = 1_000;
export const DEFAULT_LIST = 100;
/** The namespace of requests that specify none. */
export const DEFAULT_NAMESPACE = 'default';
/** @limit Bytes of one request. The largest names, values and session lists all fit. */
export const MAX_REQUEST_BYTES = 64 * 1024;
/** The largest `uint32`, which limits a semaphore's permits and the milliseconds of `wait_for`. */
export const MAX_UINT32 = 0xffff_ffff;
/** The maximum number of parties of a barrier. */
export const MAX_PARTIES = 65_536;

export function requestTooLong(bytes: number): string {
  return (
    `a request of ${bytes} bytes is over the limit of ${MAX_REQUEST_BYTES}: a name has at most 4096 bytes, ` +
    `a value 32768, and one keep-alive names at most ${MAX_KEPT_SESSIONS} sessions`
  );
}
