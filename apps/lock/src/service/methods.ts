import type { proto } from '@lolraft/lock-client';
import { MAX_KEPT_SESSIONS } from '@lolraft/lock-client/internal';
import { InvalidArgumentError, type MethodContext } from '@lolraft/raft-core';
import type { ReleaseResult, RequestId, Token } from '../machine/index.js';
import type { AcquireHandler, AcquireHandlerDeps } from './acquire-handler.js';
import type { QueryHandler } from './query-handler.js';
import { rejectionError } from './messages/errors.js';
import { isPresent, namespaceOf, quotasOf, sessionOf } from './messages/requests.js';

/** The service's methods. They take and return protocol messages, independently of the transport. */
export class LockMethods {
  readonly #deps: AcquireHandlerDeps;
  readonly #acquireHandler: AcquireHandler;
  readonly lookUps: QueryHandler;

  constructor(deps: AcquireHandlerDeps, acquireHandler: AcquireHandler, lookUps: QueryHandler) {
    this.#deps = deps;
    this.#acquireHandler = acquireHandler;
    this.lookUps = lookUps;
  }

  async openSession(
    request: proto.OpenSessionRequest,
    context: MethodContext,
  ): Promise<proto.OpenSessionResponse.$Properties> {
    const { commands, keeper } = this.#deps;
    const { owner, ttl: ttlMs } = request;
    const session = sessionOf(request.session);
    const namespace = namespaceOf(request.namespace);
    const result = await commands.runFor(keeper, { type: 'openSession', session, namespace, owner, ttlMs }, context);
    if (result.type !== 'opened') throw rejectionError(result);
    return { ttl: ttlMs, separateRequests: this.#deps.app.store.isUpgraded };
  }

  async keepAlive({ sessions }: proto.KeepAliveRequest): Promise<proto.KeepAliveResponse.$Properties> {
    if (sessions.length === 0 || sessions.length > MAX_KEPT_SESSIONS)
      throw new InvalidArgumentError(`name 1 to ${MAX_KEPT_SESSIONS} sessions, not ${sessions.length}`);
    const ids = sessions.map(sessionOf);
    const { keeper, tally } = this.#deps;
    const ttls = await keeper.keepAlive(ids);
    tally.keepAlives += ttls.length;
    return { sessions: ttls.map((ttl) => ({ ttl })), separateRequests: this.#deps.app.store.isUpgraded };
  }

  async closeSession(
    request: proto.CloseSessionRequest,
    context: MethodContext,
  ): Promise<proto.CloseSessionResponse.$Properties> {
    const { commands, keeper } = this.#deps;
    // Closing a session that is already gone succeeds.
    await commands.runFor(keeper, { type: 'closeSession', session: sessionOf(request.session) }, context);
    return {};
  }

  acquire(request: proto.AcquireRequest, context: MethodContext): Promise<proto.AcquireResponse.$Properties> {
    return this.#acquireHandler.acquire(request, context);
  }

  async release(message: proto.ReleaseRequest, context: MethodContext): Promise<proto.ReleaseResponse.$Properties> {
    const { request, token, name, floor } = message;
    const { commands, keeper } = this.#deps;
    const session = sessionOf(message.session);
    if (isPresent(request))
      return toReleaseResponse(
        await commands.runFor(keeper, { type: 'release', session, request: request as RequestId, floor }, context),
      );
    if (!isPresent(token)) throw new InvalidArgumentError('specify the request, or the object and its token');
    return toReleaseResponse(
      await commands.runFor(keeper, { type: 'releaseToken', session, name, token: token as Token, floor }, context),
    );
  }

  leave(request: proto.LeaveRequest, context: MethodContext): Promise<proto.LeaveResponse.$Properties> {
    return this.#acquireHandler.leave(request, context);
  }

  async proclaim(request: proto.ProclaimRequest, context: MethodContext): Promise<proto.ProclaimResponse.$Properties> {
    const { commands, keeper } = this.#deps;
    const { name, token } = request;
    const session = sessionOf(request.session);
    const value = Uint8Array.from(request.value);
    const command = { type: 'proclaim', session, name, token: token as Token, value } as const;
    const result = await commands.runFor(keeper, command, context);
    if (result.type !== 'proclaimed') throw rejectionError(result);
    return {};
  }

  async break(request: proto.BreakRequest, context: MethodContext): Promise<proto.BreakResponse.$Properties> {
    const { name, token } = request;
    const namespace = namespaceOf(request.namespace);
    const command = { type: 'break', namespace, name, token: token as Token } as const;
    const result = await this.#deps.commands.run(command, context);
    if (result.type !== 'broken') throw rejectionError(result);
    return { holds: result.holds };
  }

  async setQuotas(
    request: proto.SetQuotasRequest,
    context: MethodContext,
  ): Promise<proto.SetQuotasResponse.$Properties> {
    const namespace = namespaceOf(request.namespace);
    const quotas = isPresent(request.quotas) ? quotasOf(request.quotas) : undefined;
    const result = await this.#deps.commands.run({ type: 'setQuotas', namespace, quotas }, context);
    if (result.type !== 'quotasSet') throw rejectionError(result);
    return {};
  }
}

/** Converts the result of a release to its response, or throws its rejection. A repeated release succeeds. */
export function toReleaseResponse(result: ReleaseResult): proto.ReleaseResponse.$Properties {
  switch (result.type) {
    case 'released':
      return { left: result.left };
    case 'cancelled':
      return { left: 0 };
    case 'ended':
      if (result.how === 'released' || result.how === 'cancelled' || result.how === 'left') return { left: 0 };
      throw rejectionError(result);
    case 'notHeld':
    case 'sessionGone':
    case 'quotaExceeded':
      throw rejectionError(result);
  }
}
