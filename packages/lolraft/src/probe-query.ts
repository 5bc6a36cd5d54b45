/**
 * The query of the readiness check. It is not valid JSON, so no client sends it. Any response from the app will do.
 */
export const PROBE_QUERY = Uint8Array.of(0xff);
