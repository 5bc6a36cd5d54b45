import {
  answererOf,
  callHandler,
  grants,
  InternalError,
  isPassedOn,
  OverloadedError,
  PermissionDeniedError,
  roleOf,
  UnauthenticatedError,
  type AccessRole,
  type AnyRequest,
  type CallContext,
  type ServiceDescription,
  type TransportHandlers,
} from '@lolraft/raft-core';
import { duplexAnswers } from '../served-duplex.js';
import { Authenticator, type Caller, type Shown } from './authenticator.js';
import { checkPolicy, type AccessPolicy } from './access-policy.js';
import type { NodeName } from './node-name.js';

export type ServiceHandlers = Pick<
  TransportHandlers,
  'onCall' | 'onStream' | 'onDuplex' | 'onRefused' | 'services' | 'roleOf'
>;

/** The one place where it is decided who may call what, whatever a call comes over. */
export class Gate {
  #nodes: NodeName;
  #policy: AccessPolicy | undefined;
  #authenticator: Authenticator | undefined;
  #version = 0;

  /** @throws {InvalidArgumentError} */
  constructor(policy: AccessPolicy | undefined, nodes: NodeName) {
    this.#nodes = nodes;
    this.#policy = policy;
    this.#authenticator = this.#make(policy);
  }

  /** How certificates name nodes; told once the cluster is known. */
  set nodes(nodes: NodeName) {
    this.#nodes = nodes;
    this.#authenticator = this.#make(this.#policy);
  }

  #make(policy: AccessPolicy | undefined): Authenticator | undefined {
    return policy === undefined ? undefined : new Authenticator(checkPolicy(policy), this.#nodes);
  }

  /**
   * @returns what has another policy count for every call from then on, also of connections that are open.
   * @throws {InvalidArgumentError} where it is not valid.
   */
  prepare(policy: AccessPolicy): () => void {
    const authenticator = this.#make(policy);
    return () => {
      this.#policy = policy;
      this.#authenticator = authenticator;
      this.#version++;
    };
  }

  /** Undefined: everybody may do everything. */
  get authenticator(): Authenticator | undefined {
    return this.#authenticator;
  }

  /** Grows with each policy. */
  get version(): number {
    return this.#version;
  }
}

/** What a connection is to its gate. */
export class Visitor {
  readonly #gate: Gate;
  readonly #shown: Shown;
  readonly #onAdmitted: () => string | undefined;
  #isAdmitted = false;
  /** Who the last call came from: connections seldom change their token. */
  #last: { readonly credential: string | undefined; readonly version: number; readonly caller: Caller } | undefined;

  /** @param onAdmitted Called once it has first shown who it is; returns why it may not stay, where it may not. */
  constructor(gate: Gate, shown: Shown, onAdmitted: () => string | undefined) {
    this.#gate = gate;
    this.#shown = shown;
    this.#onAdmitted = onAdmitted;
  }

  /** Admits the connection at once where it needs no token; returns why it may not stay, where it may not. */
  enter(): string | undefined {
    if (this.#isAdmitted) return undefined;
    const { authenticator } = this.#gate;
    if (authenticator !== undefined) {
      try {
        authenticator.authenticate(this.#shown, undefined, Date.now());
      } catch (error) {
        if (error instanceof UnauthenticatedError) return undefined;
        throw error;
      }
    }
    return this.#admit();
  }

  #admit(): string | undefined {
    if (this.#isAdmitted) return undefined;
    const problem = this.#onAdmitted();
    this.#isAdmitted = problem === undefined;
    return problem;
  }

  /**
   * @param needs says which role a request needs; by default its type and `services` do.
   * @throws {UnauthenticatedError}
   * @throws {PermissionDeniedError}
   * @throws {OverloadedError} where there is no room for the connection.
   * @throws {RaftError} what `needs` throws.
   */
  check(
    request: AnyRequest,
    { credential, forwarded }: CallContext,
    services?: readonly ServiceDescription[],
    needs?: (request: AnyRequest) => AccessRole,
  ): void {
    const caller = this.#identify(credential);
    const problem = this.#admit();
    if (problem !== undefined) throw new OverloadedError(problem);
    if (caller === undefined) return;
    // It has checked who asked it. Beyond that a node has no reason to be a client, but to look whom it joins.
    if (caller.type === 'node' && forwarded && isPassedOn(request)) return;
    const needed = needs === undefined ? roleOf(request, services) : needs(request);
    if (caller.type === 'node') {
      if (grants('read', needed)) return;
      throw new PermissionDeniedError(`${caller.name} may only read, and pass on what others ask`);
    }
    if (grants(caller.role, needed)) return;
    throw new PermissionDeniedError(`${request.type} needs the role ${needed}, and ${caller.name} has ${caller.role}`);
  }

  #identify(credential: string | undefined): Caller | undefined {
    const { authenticator, version } = this.#gate;
    if (authenticator === undefined) return undefined;
    const now = Date.now();
    const last = this.#last;
    if (last !== undefined && last.credential === credential && last.version === version && now < last.caller.until)
      return last.caller;
    const caller = authenticator.authenticate(this.#shown, credential, now);
    this.#last = { credential, version, caller };
    return caller;
  }
}

/** The handlers as a visitor may use them. */
export function guarded(handlers: ServiceHandlers, visitor: Visitor, remote: string): ServiceHandlers {
  const check = (request: AnyRequest, context: CallContext): void => {
    try {
      visitor.check(request, context, handlers.services, handlers.roleOf);
    } catch (error) {
      if (error instanceof Error) handlers.onRefused(`${request.type} was refused: ${error.message}`, remote);
      throw error;
    }
  };
  const answer = answererOf(handlers);
  // What a stream throws as it begins is its end; a call rejects.
  return {
    onCall: callHandler((request, context, end) => {
      try {
        check(request, context);
      } catch (error) {
        end.reject(error instanceof Error ? error : new InternalError(String(error)));
        return;
      }
      answer(request, context, end);
    }),
    onStream(request, context) {
      const checkAgain = (): void => check(request, context);
      checkAgain();
      return whileAllowed(handlers.onStream(request, context), checkAgain);
    },
    onDuplex(request, messages, context) {
      const checkAgain = (): void => check(request, context);
      checkAgain();
      const answers = duplexAnswers(handlers, request, whileAllowed(messages, checkAgain), context);
      return whileAllowed(answers, checkAgain);
    },
    onRefused: (reason, from) => handlers.onRefused(reason, from),
  };
}

/** The items, each after a look whether the caller may still have it: streams go on for days, and rights may end before. */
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
