import {
  InternalError,
  MethodNotFoundError,
  OverloadedError,
  PermissionDeniedError,
  UnauthenticatedError,
  UnavailableError,
  type AccessRole,
  type AnyRequest,
  type CallContext,
  type NodeId,
  type ServiceDescription,
  type TransportHandlers,
} from '@lolraft/raft-core';
import {
  type Failure,
  responderOf,
  callHandler,
  findMethod,
  grants,
  isForwardable,
  roleOf,
} from '@lolraft/raft-core/internal';
import { duplexResponses } from '../server/served-duplex.js';
import { Authenticator, type Caller, type ConnectionCredentials } from './authenticator.js';
import { checkPolicy, type AccessPolicy } from './access-policy.js';
import { namesOf } from './certificate-names.js';
import type { NodeName } from './node-name.js';
import type { RevocationCheck } from './revocation.js';
import { asFailure } from '../connection/handshake.js';

export type ServiceHandlers = Pick<
  TransportHandlers,
  'onCall' | 'onStream' | 'onDuplex' | 'onRefused' | 'services' | 'roleOf'
>;

export const NEEDS_CERTIFICATE =
  'this node has no access file, so a caller needs a certificate of its authority: see docs/security.md';

/** Whether the other side has presented a certificate that the handshake has accepted. */
export function isCertified(security: ConnectionCredentials['security']): boolean {
  return security?.authorized === true && security.certificate !== undefined;
}

/** Holds the access policy for all of a node's connections, whatever their protocol. */
export class Gate {
  /** @internal The check for revoked certificates. It applies with or without a policy, and with any token. */
  revocation: ((certificate: Parameters<RevocationCheck>[0]) => string | Failure | undefined) | undefined;
  /** @internal Checks whether a node is a member. Without this check, no node counts as a member. */
  isMember: TransportHandlers['isMember'];
  /** @internal Whether a caller needs a trusted certificate while there is no policy. */
  needsCertificate = false;
  #nodes: NodeName;
  #policy: AccessPolicy | undefined;
  #authenticator: Authenticator | undefined;
  #version = 0;

  /** @throws {InvalidArgumentError} */
  constructor(policy: AccessPolicy | undefined, nodes: NodeName) {
    this.#nodes = nodes;
    this.#policy = policy;
    this.#authenticator = this.#createAuthenticator(policy);
  }

  /** The pattern of node names in certificates. Set once the cluster id is known. */
  set nodes(nodes: NodeName) {
    this.#nodes = nodes;
    this.#authenticator = this.#createAuthenticator(this.#policy);
  }

  /** @internal The nodes that a certificate names. Several nodes may share one. */
  nodesIn(security: ConnectionCredentials['security']): NodeId[] {
    const names = security?.certificate === undefined ? [] : namesOf(security.certificate);
    return names.flatMap((name) => this.#nodes.nodeOf(name) ?? []);
  }

  #createAuthenticator(policy: AccessPolicy | undefined): Authenticator | undefined {
    return policy === undefined ? undefined : new Authenticator(checkPolicy(policy), this.#nodes);
  }

  /**
   * Validates a new policy.
   * @returns a function that applies it to all later calls, including those on open connections.
   * @throws {InvalidArgumentError} if the policy is invalid.
   */
  prepare(policy: AccessPolicy): () => void {
    const authenticator = this.#createAuthenticator(policy);
    return () => {
      this.#policy = policy;
      this.#authenticator = authenticator;
      this.#version++;
    };
  }

  /** The policy's authenticator. Undefined if there is no policy, so every caller that is let in has full access. */
  get authenticator(): Authenticator | undefined {
    return this.#authenticator;
  }

  /** The version of the policy, which is incremented whenever the policy is replaced. */
  get version(): number {
    return this.#version;
  }
}

/** Authenticates and authorizes the calls of one connection. */
export class ConnectionGuard {
  readonly #gate: Gate;
  readonly #credentials: ConnectionCredentials;
  readonly #onAdmitted: () => string | undefined;
  #isAdmitted = false;
  /** The TLS state. It is cached, because each read parses the certificate, and a closed socket has none. */
  readonly #security: ConnectionCredentials['security'];
  /** The `notBefore` of the caller's certificate. */
  readonly #certificateDate: number;
  #certifiedNodes: readonly NodeId[] | undefined;
  /** Caches the last caller, since a connection rarely changes its token. */
  #last: { readonly credential: string | undefined; readonly version: number; readonly caller: Caller } | undefined;

  /** @param onAdmitted Admits the connection once it has authenticated, or returns the reason for rejecting it. */
  constructor(gate: Gate, credentials: ConnectionCredentials, onAdmitted: () => string | undefined) {
    this.#gate = gate;
    this.#credentials = credentials;
    this.#security = credentials.security;
    this.#certificateDate = Date.parse(this.#security?.certificate?.valid_from ?? '');
    this.#onAdmitted = onAdmitted;
  }

  /** Admits the connection now if it needs no token. Returns the reason if it is rejected. */
  enter(): string | undefined {
    if (this.#isAdmitted) return undefined;
    if (this.#lacksCertificate()) return undefined;
    const { authenticator } = this.#gate;
    if (authenticator !== undefined) {
      try {
        authenticator.authenticate(this.#credentials, undefined, Date.now());
      } catch (error) {
        if (error instanceof UnauthenticatedError) return undefined;
        throw error;
      }
    }
    return this.#admit();
  }

  #lacksCertificate(): boolean {
    const { needsCertificate, authenticator } = this.#gate;
    return needsCertificate && authenticator === undefined && !isCertified(this.#security);
  }

  #admit(): string | undefined {
    if (this.#isAdmitted) return undefined;
    const problem = this.#onAdmitted();
    this.#isAdmitted = problem === undefined;
    return problem;
  }

  /**
   * @param needs Returns the role that a request needs. By default, its type and `services` determine that.
   * @throws {UnauthenticatedError}
   * @throws {PermissionDeniedError}
   * @throws {MethodNotFoundError} in place of that, for a unary method that `services` lacks.
   * @throws {UnavailableError} if the caller should try another node.
   * @throws {OverloadedError} if a connection limit is reached.
   * @throws {RaftError} from `needs`.
   */
  check(
    request: AnyRequest,
    { credential, forwarded }: CallContext,
    services?: readonly ServiceDescription[],
    needs?: (request: AnyRequest) => AccessRole,
  ): void {
    const revoked = this.#gate.revocation?.(this.#security?.certificate);
    // The client of a forwarded call has done nothing wrong, and should try another node.
    if (revoked !== undefined) {
      const { message, ...grounds } = asFailure(revoked);
      const error = forwarded ? new UnavailableError(message, 'not_applied') : new UnauthenticatedError(message);
      throw Object.assign(error, grounds);
    }
    const caller = this.#identify(credential);
    const problem = this.#admit();
    if (problem !== undefined) throw new OverloadedError(problem);
    if (caller === undefined) return;
    // The forwarding node has authorized its own client.
    if (caller.type === 'node' && forwarded && isForwardable(request)) return;
    const needed = needs === undefined ? roleOf(request, services) : needs(request);
    if (caller.type === 'node') {
      // A node needs to read in order to join.
      if (grants('read', needed)) return;
      // The rights of a member are for its own calls only.
      if (forwarded) throw new PermissionDeniedError(`${caller.name} may not forward ${request.type}`);
      this.#checkMember(caller.node);
      return;
    }
    if (grants(caller.role, needed)) return;
    // Clients call methods to find out what a node runs, such as shards. That is no attempt beyond their role.
    if (request.type === 'invoke' && services !== undefined && findMethod(services, request, 'unary') === undefined)
      throw new MethodNotFoundError(request.service, request.method);
    throw new PermissionDeniedError(`${request.type} needs the role ${needed}, and ${caller.name} has ${caller.role}`);
  }

  /** Throws unless the node is a member. The result is never cached, so that a removal applies to open connections. */
  #checkMember(node: NodeId): void {
    const { isMember } = this.#gate;
    const nodes = (this.#certifiedNodes ??= this.#gate.nodesIn(this.#security));
    const results = nodes.map((each) => isMember !== undefined && isMember(each, this.#certificateDate));
    if (results.includes(true)) return;
    if (results.includes(undefined))
      throw new UnavailableError(`this node does not know yet whether ${node} is a member`, 'not_applied');
    throw new PermissionDeniedError(
      `node ${node} is not known as a member, so it may only read, and forward client requests: ` +
        'add it to the cluster, or give it a token as its credential',
    );
  }

  #identify(credential: string | undefined): Caller | undefined {
    if (this.#lacksCertificate()) throw new UnauthenticatedError(NEEDS_CERTIFICATE);
    const { authenticator, version } = this.#gate;
    if (authenticator === undefined) return undefined;
    const now = Date.now();
    const last = this.#last;
    if (last !== undefined && last.credential === credential && last.version === version && now < last.caller.until)
      return last.caller;
    const caller = authenticator.authenticate(this.#credentials, credential, now);
    this.#last = { credential, version, caller };
    return caller;
  }
}

/** Wraps the handlers in the access checks of one connection. */
export function guarded(handlers: ServiceHandlers, guard: ConnectionGuard, remote: string): ServiceHandlers {
  const check = (request: AnyRequest, context: CallContext): void => {
    try {
      guard.check(request, context, handlers.services, handlers.roleOf);
    } catch (error) {
      if (error instanceof Error && !(error instanceof MethodNotFoundError))
        handlers.onRefused(`${request.type} was refused: ${error.message}`, remote);
      throw error;
    }
  };
  const handle = responderOf(handlers);
  // A failed check rejects a unary call. For a stream it throws, which ends the stream.
  return {
    onCall: callHandler((request, context, end) => {
      try {
        check(request, context);
      } catch (error) {
        end.reject(error instanceof Error ? error : new InternalError(String(error)));
        return;
      }
      handle(request, context, end);
    }),
    onStream(request, context) {
      const checkAgain = (): void => check(request, context);
      checkAgain();
      return whileAllowed(handlers.onStream(request, context), checkAgain);
    },
    onDuplex(request, messages, context) {
      const checkAgain = (): void => check(request, context);
      checkAgain();
      const responses = duplexResponses(handlers, request, whileAllowed(messages, checkAgain), context);
      return whileAllowed(responses, checkAgain);
    },
    onRefused: (reason, from) => handlers.onRefused(reason, from),
  };
}

/** Checks access again before each item: a stream can run for days, and outlive the caller's rights. */
function whileAllowed<T>(items: AsyncIterable<T>, check: () => void): AsyncIterable<T> {
  return {
    [Symbol.asyncIterator]() {
      const iterator = items[Symbol.asyncIterator]();
      const next = async (): Promise<IteratorResult<T>> => {
        const result = await iterator.next();
        if (result.done === true) return result;
        try {
          check();
        } catch (error) {
          await iterator.return?.();
          throw error;
        }
        return result;
      };
      return { next, return: async () => (await iterator.return?.()) ?? { done: true, value: undefined } };
    },
  };
}
