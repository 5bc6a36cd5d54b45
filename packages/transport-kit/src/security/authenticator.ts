import { UnauthenticatedError, type AccessRole, type NodeId } from '@lolraft/raft-core';
import { because } from '@lolraft/raft-core/internal';
import type { ChannelSecurity } from '../connection/channel.js';
import type { AccessPolicy } from './access-policy.js';
import { isOutOfDate, namesOf } from './certificate-names.js';
import type { NodeName } from './node-name.js';
import { TokenTable } from './token.js';

/** An authenticated caller. */
export type Caller = {
  /** For logs; holds no secret. */
  readonly name: string;
  /** When the credential expires, in milliseconds since 1970. */
  readonly until: number;
} & (
  | { readonly type: 'client'; readonly role: AccessRole }
  /** A node. It may read, and forward the requests of its clients. A current member may also make any call itself. */
  | { readonly type: 'node'; readonly node: NodeId }
);

/** The credentials that a connection presents before its first request. */
export interface ConnectionCredentials {
  readonly security: ChannelSecurity | undefined;
}

/** Identifies a caller by certificate or token. Shared by all transports. */
export class Authenticator {
  readonly #tokens: TokenTable;
  readonly #certificates: ReadonlyMap<string, AccessRole>;
  readonly #anonymous: AccessRole | undefined;
  readonly #nodes: NodeName | undefined;

  /** @param nodes Undefined if no certificate is that of a node. */
  constructor({ tokens, certificates, anonymous }: AccessPolicy, nodes: NodeName | undefined) {
    this.#tokens = new TokenTable(tokens);
    this.#certificates = new Map(certificates.map(({ name, role }) => [name, role]));
    this.#anonymous = anonymous;
    this.#nodes = nodes;
  }

  /**
   * A token takes precedence: an invalid one is rejected even with a valid certificate.
   * @param now Milliseconds since 1970.
   * @throws {UnauthenticatedError}
   */
  authenticate({ security }: ConnectionCredentials, credential: string | undefined, now: number): Caller {
    if (credential !== undefined) return this.#byToken(credential, now);
    const caller = this.#byCertificate(security, now);
    if (caller !== undefined) return caller;
    if (this.#anonymous !== undefined)
      return { type: 'client', name: 'anonymous', role: this.#anonymous, until: Infinity };
    throw new UnauthenticatedError('no token, and no certificate that is known here');
  }

  #byToken(credential: string, now: number): Caller {
    const record = this.#tokens.find(credential);
    if (record === undefined) throw new UnauthenticatedError('the token is not known here');
    if (now >= record.expires) throw new UnauthenticatedError(`the token ${record.id} has expired`);
    return { type: 'client', name: `token ${record.id}`, role: record.role, until: record.expires };
  }

  #byCertificate(security: ChannelSecurity | undefined, now: number): Caller | undefined {
    const certificate = security?.certificate;
    if (security?.authorized !== true || certificate === undefined) return undefined;
    if (isOutOfDate(certificate, now))
      throw because('CERTIFICATE_EXPIRED', new UnauthenticatedError('the certificate has expired'));
    const until = Date.parse(certificate.valid_to);
    const names = namesOf(certificate);
    for (const name of names) {
      const node = this.#nodes?.nodeOf(name);
      if (node !== undefined) return { type: 'node', name: `node ${node}`, node, until };
    }
    for (const name of names) {
      const role = this.#certificates.get(name);
      if (role !== undefined) return { type: 'client', name, role, until };
    }
    return undefined;
  }
}
