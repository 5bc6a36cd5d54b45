import { mutantsOf, type Mutant } from '../../mutant.js';

const kit = mutantsOf('packages/transport-kit/src');
const host = mutantsOf('packages/raft-core/src/node/host');
const BREAKS = 'docs/security.md';

/** Faults of authentication and authorization. */
export const SECURITY: readonly Mutant[] = [
  host(
    'a-returned-id-revives-its-old-certificate',
    BREAKS,
    'revocations',
    'node) !== undefined) return false;',
    'node) !== undefined) return true;',
  ),
  host(
    'a-removal-notice-does-not-wait-for-the-term',
    'rule 1',
    'revocations',
    'state.hardStateWrite > state.durableHardState',
    'state.hardStateWrite < 0',
  ),
  kit(
    'a-revoked-certificate-makes-calls',
    BREAKS,
    'security/gate',
    'if (revoked !== undefined)',
    'if (revoked !== undefined && forwarded)',
  ),
  host('every-node-is-a-member', BREAKS, 'current-members', 'hasMember(state, node) && ', ''),
  kit(
    'a-doubtful-member-is-one',
    BREAKS,
    'security/gate',
    'if (results.includes(true))',
    'if (!results.includes(false))',
  ),
  kit(
    'a-forwarded-call-is-one-of-the-member',
    BREAKS,
    'security/gate',
    'if (forwarded) throw',
    'if (forwarded && credential) throw',
  ),
  kit('a-local-client-has-all-rights', BREAKS, 'frame-transport', 'guarded(handlers, guard, local.remote)', 'handlers'),
  kit(
    'any-trusted-certificate-speaks-as-any-node',
    BREAKS,
    'security/tls',
    'if (names.includes(expected)) return undefined;',
    'if (names.includes(expected) || names.length > 0) return undefined;',
  ),
  kit(
    'a-peer-without-tls-needs-no-certificate',
    BREAKS,
    'security/tls',
    '  const isTrusting = ',
    '  if (security === undefined) return undefined;\n  const isTrusting = ',
  ),
  kit(
    'a-client-certificate-is-taken-untrusted',
    BREAKS,
    'security/authenticator',
    'if (security?.authorized !== true || certificate === undefined) return undefined;',
    'if (certificate === undefined) return undefined;',
  ),
  kit(
    'a-certificate-never-expires-on-an-open-connection',
    BREAKS,
    'security/authenticator',
    "throw because('CERTIFICATE_EXPIRED',",
    "because('CERTIFICATE_EXPIRED',",
  ),
  kit(
    'a-token-never-expires',
    BREAKS,
    'security/authenticator',
    'if (now >= record.expires)',
    'if (now >= record.expires && record.expires < 0)',
  ),
  kit('a-token-is-remembered-beyond-its-expiry', BREAKS, 'security/gate', ' && now < last.caller.until)', ')'),
  kit('a-token-is-remembered-beyond-its-policy', BREAKS, 'security/gate', 'last.version === version && ', ''),
  kit('another-token-counts-as-the-last-one', BREAKS, 'security/gate', 'last.credential === credential && ', ''),
  kit(
    'a-wrong-token-falls-back-to-the-certificate',
    BREAKS,
    'security/authenticator',
    'if (credential !== undefined) return this.#byToken(credential, now);',
    `if (credential !== undefined)
      try {
        return this.#byToken(credential, now);
      } catch {
        // Looks at the certificate.
      }`,
  ),
  kit(
    'the-id-of-a-token-is-enough',
    BREAKS,
    'security/token',
    'timingSafeEqual(digest, entry.digest)',
    'timingSafeEqual(digest, entry.digest) || entries.length > 0',
  ),
  kit(
    'authenticated-caller-has-every-role',
    BREAKS,
    'security/gate',
    'if (grants(caller.role, needed)) return;',
    'if (grants(caller.role, needed) || needed !== undefined) return;',
  ),
  kit(
    'a-node-is-an-administrator',
    BREAKS,
    'security/gate',
    "if (grants('read', needed)) return;",
    "if (grants('admin', needed)) return;",
  ),
  kit(
    'any-caller-may-claim-to-forward',
    BREAKS,
    'security/gate',
    "if (caller.type === 'node' && forwarded && isForwardable(request)) return;",
    'if (forwarded && isForwardable(request)) return;',
  ),
  kit(
    'a-node-certificate-is-one-of-a-client-too',
    BREAKS,
    'security/authenticator',
    'if (node !== undefined) return',
    'if (node !== undefined && !this.#certificates.has(name)) return',
  ),
  kit(
    'names-are-split-at-every-comma',
    BREAKS,
    'security/certificate-names',
    '("(?:[^"\\\\]|\\\\.)*"|[^,]*)',
    '([^,]*)',
  ),
  kit(
    'newcomers-are-refused-in-a-flood',
    BREAKS,
    'server/admission',
    'for (const names of this.#pendingOf.values()) if (names.size > (largest?.size ?? 0)) largest = names;',
    'for (const names of this.#pendingOf.values()) if (names.size <= (largest?.size ?? Infinity)) largest = names;',
  ),
  kit(
    'clients-use-the-capacity-of-nodes',
    BREAKS,
    'server/admission',
    "if (as === 'peer' && this.#counts.peer >= maxPeerConnections)",
    "if (as === 'peer' && this.#counts.client >= maxConnections)",
  ),
  kit(
    'connections-of-one-address-are-not-bounded',
    BREAKS,
    'server/admission',
    'if ((this.#clientsOf.get(address) ?? 0) >= maxConnectionsPerAddress)',
    'if (maxConnectionsPerAddress < 0)',
  ),
  kit(
    'unauthenticated-connection-counts-as-admitted',
    BREAKS,
    'security/gate',
    'if (error instanceof UnauthenticatedError) return undefined;',
    'if (error instanceof UnauthenticatedError) return this.#admit();',
  ),
  kit(
    'a-port-needs-only-one-host-on-loopback',
    BREAKS,
    'security/port-rule',
    'host === undefined ||',
    'host === undefined || hosts.some(isLoopback) ||',
  ),
  kit(
    'strangers-may-act-as-nodes',
    BREAKS,
    'security/port-rule',
    'acceptsPeers && tls.require',
    '!acceptsPeers && tls.require',
  ),
  kit('public-authorities-admit-callers', BREAKS, 'security/port-rule', 'tls.ca === undefined', 'tls.ca === null'),
  kit('refusals-fill-the-log', BREAKS, 'security/refusal-log', 'if (this.#tokens === 0) {', 'if (this.#tokens < 0) {'),
  kit(
    'a-policy-that-is-not-valid-is-half-used',
    BREAKS,
    'security/gate',
    'new Authenticator(checkPolicy(policy), this.#nodes)',
    'new Authenticator(policy, this.#nodes)',
  ),
];
