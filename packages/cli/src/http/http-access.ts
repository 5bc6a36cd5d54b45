import type { IncomingHttpHeaders } from 'node:http';
import type { PeerCertificate } from 'node:tls';
import { type AccessRole, PermissionDeniedError, UnauthenticatedError } from '@lolraft/raft-core';
import { grants } from '@lolraft/raft-core/internal';
import { type AccessPolicy, Authenticator, type NodeName } from '@lolraft/transport-kit';
import { checkPolicy } from '@lolraft/transport-kit/internal';

const BEARER = /^bearer +(\S+)$/i;

/** The credentials of an HTTP request. */
export interface HttpCaller {
  readonly headers: IncomingHttpHeaders;
  readonly certificate: PeerCertificate | undefined;
}

/** Applies the node's access policy to the HTTP routes of an app. Health and metrics are exempt. */
export class HttpAccess {
  readonly #nodes: NodeName | undefined;
  readonly #withoutCertificate: string | undefined;
  #authenticator: Authenticator | undefined;

  /**
   * @param policy Undefined gives full access to every caller that is let in.
   * @param nodes Undefined if the callers' authority is not that of the nodes.
   * @param withoutCertificate If callers need a certificate while there is no policy: the refusal of the others.
   */
  constructor(policy: AccessPolicy | undefined, nodes: NodeName | undefined, withoutCertificate?: string) {
    this.#nodes = nodes;
    this.#withoutCertificate = withoutCertificate;
    if (policy !== undefined) this.renew(policy);
  }

  /** Replaces the policy for later requests. @throws {InvalidArgumentError} and keeps the previous policy. */
  renew(policy: AccessPolicy): void {
    this.#authenticator = new Authenticator(checkPolicy(policy), this.#nodes);
  }

  /**
   * @returns the caller's name, such as `token ci`; undefined if there is no policy.
   * @throws {UnauthenticatedError} if the caller cannot be identified.
   * @throws {PermissionDeniedError} if the caller lacks the role.
   */
  authorize(needed: AccessRole, { headers, certificate }: HttpCaller): string | undefined {
    if (this.#authenticator === undefined) {
      if (this.#withoutCertificate !== undefined && certificate === undefined)
        throw new UnauthenticatedError(this.#withoutCertificate);
      return undefined;
    }
    const security = certificate === undefined ? undefined : { authorized: true, problem: '', certificate };
    const caller = this.#authenticator.authenticate({ security }, credentialOf(headers), Date.now());
    // Over HTTP, a node's certificate grants only read access: a member presents it with the requests that it forwards.
    const role = caller.type === 'node' ? 'read' : caller.role;
    if (!grants(role, needed))
      throw new PermissionDeniedError(`this needs the role ${needed}, and ${caller.name} has ${role}`);
    return caller.name;
  }
}

function credentialOf({ authorization }: IncomingHttpHeaders): string | undefined {
  if (authorization === undefined) return undefined;
  const [, token] = BEARER.exec(authorization) ?? [];
  if (token === undefined) throw new UnauthenticatedError('the authorization is not a bearer token');
  return token;
}
