import type { AnyReason, Grounds } from '@lolraft/raft-core/client/internal';

/** Patterns for the codes of Node and OpenSSL. The first match counts. */
const REASONS: readonly (readonly [AnyReason, RegExp])[] = [
  ['CONNECTION_REFUSED', /ECONNREFUSED/],
  ['SERVER_CERTIFICATE_EXPIRED', /^CERT_HAS_EXPIRED$/],
  ['CERTIFICATE_EXPIRED', /alert.certificate.expired/i],
  ['HOST_NOT_IN_CERTIFICATE', /^ERR_TLS_CERT_ALTNAME_INVALID$/],
  ['UNKNOWN_CA', /SELF_SIGNED_CERT|UNABLE_TO_(VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT)/],
  ['CERTIFICATE_REJECTED', /^CERT_|certificate|unknown.ca/i],
  ['CONNECTION_RESET', /ECONNRESET|hang up/],
];

/** Why a socket did not open. EPROTO has the precise code only in its text. */
export function socketReason(error: unknown): Grounds | undefined {
  if (!(error instanceof Error)) return undefined;
  const find = (text: string): Grounds | undefined => {
    const [reason] = REASONS.find(([, pattern]) => pattern.test(text)) ?? [];
    return reason && { reason, facts: {} };
  };
  const code = 'code' in error ? String(error.code) : '';
  return find(code) ?? socketReason(error.cause) ?? find(error.message);
}

/** Whether a proxy responds with this HTTP status while its node is down, so that a later dial may succeed. */
export function isTransientStatus(status: number | undefined): boolean {
  return status === 429 || status === 502 || status === 503 || status === 504;
}

/** Whether a web server responds with this HTTP status if no transport is mounted on it: with a page, or with 404. */
export function isUnmountedStatus(status: number | undefined): boolean {
  return status !== undefined && (status < 400 || status === 404);
}
