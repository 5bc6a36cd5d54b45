import { InvalidArgumentError, type AccessRole } from '@lolraft/raft-core';
import { ACCESS_ROLES } from '@lolraft/raft-core/internal';
import { warnOnce } from '@lolraft/raft-core/client/internal';
import { checkPolicy, checkRole, type AccessPolicy, type CertificateRule } from './access-policy.js';
import type { TokenRecord } from './token.js';
import { readDate } from '../date.js';

const EXPECTED =
  'expected "token ID ROLE EXPIRY sha256:HEX", "certificate NAME ROLE", "anonymous ROLE", or a comment with #';

type Rule =
  | { readonly type: 'token'; readonly token: TokenRecord }
  | { readonly type: 'certificate'; readonly certificate: CertificateRule }
  | { readonly type: 'anonymous'; readonly role: AccessRole };

/** Matches the line endings of all platforms. */
const LINE_END = /\r\n?|\n/;

/** Parses an expiry; NaN if it is no date. A doubtful one only warns: a node must start with the file of a release. */
function expiryOf(text: string, lineIndex: number): number {
  const { value, problem } = readDate(text);
  if (problem === undefined) return value;
  const released = Date.parse(text);
  if (!Number.isNaN(released))
    warnOnce(
      `the expiry in line ${lineIndex + 1} of the access file counts as ${new Date(released).toISOString()}`,
      `${problem}. Write it like 2027-01-31T00:00:00Z`,
    );
  return released;
}

/** Parses one line; undefined if it has no rule. @throws {InvalidArgumentError} that does not quote the line. */
function parseRule(line: string, lineIndex: number): Rule | undefined {
  const words = line
    .replace(/(^|\s)#.*$/s, '')
    .trim()
    .split(/\s+/);
  const [kind, ...rest] = words;
  if (kind === '' || kind === undefined) return undefined;
  const fail = (reason: string): never => {
    throw new InvalidArgumentError(`line ${String(lineIndex + 1)} of the access file is not valid: ${reason}`);
  };
  const roleOf = (word: string | undefined): AccessRole => {
    try {
      return checkRole(word ?? '');
    } catch {
      return fail('the role must be read, write or admin');
    }
  };
  if (kind === 'token' && rest.length === 4) {
    const [id = '', role, expiry = '', digest = ''] = rest;
    if (!/^sha256:[0-9a-f]{64}$/.test(digest)) fail('a token is kept as sha256: and 64 hexadecimal digits');
    const expires = expiry === 'never' ? Infinity : expiryOf(expiry, lineIndex);
    if (Number.isNaN(expires)) fail('the expiry must be a time like 2027-01-31T00:00:00Z, or never');
    return { type: 'token', token: { id, role: roleOf(role), expires, hash: digest.slice('sha256:'.length) } };
  }
  if (kind === 'certificate' && rest.length === 2) {
    const [name = '', role] = rest;
    return { type: 'certificate', certificate: { name, role: roleOf(role) } };
  }
  if (kind === 'anonymous' && rest.length === 1) return { type: 'anonymous', role: roleOf(rest[0]) };
  return fail(EXPECTED);
}

/**
 * Reads an access file: one rule on each line.
 *
 *     token        ci      write  2027-01-31T00:00:00Z  sha256:5e88...
 *     certificate  CN:ops  admin
 *     anonymous    read
 *
 * @throws {InvalidArgumentError} with the line's number but not its text, which may contain a secret.
 */
export function parseAccessFile(text: string): AccessPolicy {
  const tokens: TokenRecord[] = [];
  const certificates: CertificateRule[] = [];
  let anonymous: AccessRole | undefined;
  for (const [lineIndex, line] of text.split(LINE_END).entries()) {
    const rule = parseRule(line, lineIndex);
    if (rule?.type === 'token') tokens.push(rule.token);
    else if (rule?.type === 'certificate') certificates.push(rule.certificate);
    else if (rule !== undefined) {
      if (anonymous !== undefined)
        throw new InvalidArgumentError(
          `line ${String(lineIndex + 1)} of the access file is not valid: anonymous is named twice`,
        );
      anonymous = rule.role;
    }
  }
  return checkPolicy({ tokens, certificates, anonymous });
}

/**
 * The policy to use after its file has become invalid: the intersection of the previous policy and the lines that
 * still parse. So revocations take effect, and no caller gains rights.
 */
export function narrowPolicy(former: AccessPolicy, text: string): AccessPolicy {
  const rules = text.split(LINE_END).flatMap((line, lineIndex): Rule[] => {
    try {
      return [parseRule(line, lineIndex) ?? []].flat();
    } catch (error) {
      // An invalid line grants nothing. `parseAccessFile` has reported the error.
      if (error instanceof InvalidArgumentError) return [];
      throw error;
    }
  });
  const lines = rules.flatMap((rule) => (rule.type === 'token' ? rule.token : []));
  const names = rules.flatMap((rule) => (rule.type === 'certificate' ? rule.certificate : []));
  const anyone = rules.flatMap((rule) => (rule.type === 'anonymous' ? rule.role : []));
  return {
    tokens: former.tokens.flatMap((token) => {
      const matching = lines.filter(({ id, hash }) => id === token.id && hash === token.hash);
      if (matching.length === 0) return [];
      const expires = Math.min(token.expires, ...matching.map((each) => each.expires));
      return { ...token, role: weakestRole([token.role, ...matching.map(({ role }) => role)]), expires };
    }),
    certificates: former.certificates.flatMap((rule) => {
      const matching = names.filter(({ name }) => name === rule.name);
      return matching.length === 0
        ? []
        : { ...rule, role: weakestRole([rule.role, ...matching.map(({ role }) => role)]) };
    }),
    anonymous:
      former.anonymous === undefined || anyone.length === 0 ? undefined : weakestRole([former.anonymous, ...anyone]),
  };
}

/** The role that every one of `roles` includes. */
function weakestRole(roles: readonly AccessRole[]): AccessRole {
  return ACCESS_ROLES.find((role) => roles.includes(role)) ?? 'read';
}

/** The line of an access file for this token. */
export function formatToken({ id, role, expires, hash }: TokenRecord): string {
  return `token ${id} ${role} ${expires === Infinity ? 'never' : new Date(expires).toISOString()} sha256:${hash}`;
}
