import type { AccessRole } from '@lolraft/raft-core';
import { type Authenticator, tokenIn } from './authenticator.js';
import type { Caller, EtcdCall } from '../contract.js';
import { type Credential, tokenOf } from './credential.js';
import { etcdError } from '../errors.js';

/** A call in progress. It is a class because an object with closures for each call would be much slower to create. */
export class ServedCall implements EtcdCall {
  readonly credential: Credential | undefined;
  readonly forwardedToken: string | undefined;
  readonly #callers: Authenticator;
  readonly #caller: Caller;

  constructor(callers: Authenticator, caller: Caller) {
    this.#callers = callers;
    this.#caller = caller;
    this.credential = tokenIn(caller.authorization) ?? (caller.isCertified ? callers.userIn(caller) : undefined);
    this.forwardedToken = callers.users.areEnabled ? undefined : tokenOf(this.credential);
  }

  get gone(): AbortSignal {
    return this.#caller.gone;
  }

  get connection(): object | undefined {
    return this.#caller.connection;
  }

  get usesGateway(): boolean {
    return !this.#caller.isCertified;
  }

  get needsLeader(): boolean {
    return this.#caller.needsLeader;
  }

  requireRole(role: AccessRole): void {
    this.#authorize(role, this.#caller);
  }

  #authorize(
    role: AccessRole,
    { authorization, certificate }: Pick<Caller, 'authorization' | 'certificate'>,
  ): string | undefined {
    const headers = authorization === undefined ? {} : { authorization };
    return this.#callers.authorize(role, { headers, certificate }, this.credential);
  }

  async logIn(name: string, password: string): Promise<string> {
    const token = await this.#callers.logIn(name, password);
    if (token !== undefined) return token;
    if (!this.#callers.requiresAuthentication) throw etcdError('authenticationOff');
    try {
      const known = this.#authorize('read', { authorization: `Bearer ${password}`, certificate: undefined });
      if (known === `token ${name}`) return password;
    } catch (error) {
      throw etcdError('authenticationFailed', error);
    }
    throw etcdError('authenticationFailed');
  }
}
