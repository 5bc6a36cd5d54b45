import { InvalidArgumentError, type AccessRole } from '@lolraft/raft-core';
import { ACCESS_ROLES } from '@lolraft/raft-core/internal';
import { warnOfUnknownOptions } from '@lolraft/raft-core/client/internal';
import { checkTokenId, type TokenRecord } from './token.js';

/** A certificate that carries this name, and that the node trusts, has this role. */
export interface CertificateRule {
  /** An exact name: `CN:alice`, `URI:spiffe://prod/app`, `DNS:app.example` or `email:alice@example.com`. */
  readonly name: string;
  readonly role: AccessRole;
}

/** The clients that may call a node. Peers are not listed: their certificates identify them. */
export interface AccessPolicy {
  readonly tokens: readonly TokenRecord[];
  readonly certificates: readonly CertificateRule[];
  /** The role of a caller with neither a token nor a listed certificate. Undefined denies access. */
  readonly anonymous: AccessRole | undefined;
}

const NAME = /^(CN|URI|DNS|email):.{1,512}$/;
const MAX_RULES = 10_000;

/** @throws {InvalidArgumentError} that never shows a hash. */
export function checkPolicy(policy: AccessPolicy): AccessPolicy {
  warnOfUnknownOptions('access', policy, { tokens: true, certificates: true, anonymous: true });
  const { tokens, certificates, anonymous } = policy;
  if (tokens.length + certificates.length > MAX_RULES)
    throw new InvalidArgumentError(`an access policy has at most ${String(MAX_RULES)} tokens and certificates`);
  const seen = new Set<string>();
  const once = (what: string, key: string): void => {
    if (seen.has(`${what} ${key}`)) throw new InvalidArgumentError(`${what} ${key} is named twice`);
    seen.add(`${what} ${key}`);
  };
  for (const { id, hash, role, expires } of tokens) {
    once('token', checkTokenId(id));
    checkRole(role);
    if (!/^[0-9a-f]{64}$/.test(hash))
      throw new InvalidArgumentError(`the hash of token ${id} is not valid: expected 64 hexadecimal digits`);
    if (!(expires > 0)) throw new InvalidArgumentError(`the expiry of token ${id} is not valid`);
  }
  for (const { name, role } of certificates) {
    once('certificate', name);
    checkRole(role);
    if (!NAME.test(name))
      throw new InvalidArgumentError(
        `the certificate name ${JSON.stringify(name)} is not valid: expected CN:, URI:, DNS: or email: and a name`,
      );
  }
  if (anonymous !== undefined) checkRole(anonymous);
  return policy;
}

/** @throws {InvalidArgumentError} */
export function checkRole(role: string): AccessRole {
  const known = ACCESS_ROLES.find((each) => each === role);
  if (known === undefined)
    throw new InvalidArgumentError(`the role ${JSON.stringify(role)} is not one of ${ACCESS_ROLES.join(', ')}`);
  return known;
}
