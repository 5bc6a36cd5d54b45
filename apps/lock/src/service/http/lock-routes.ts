import { proto } from '@lolraft/lock-client';
import { KIND_NAMES, sessionBytes, sessionHex, SESSION_BYTES } from '@lolraft/lock-client/internal';
import { Fields } from '@lolraft/cli';
import { InvalidArgumentError, type LeaderHint, type MethodContext, type MethodRole } from '@lolraft/raft-core';
import { handleAppCall, json } from '@lolraft/node';
import { randomBytes } from 'node:crypto';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import type { LockService } from '../lock-service.js';
import { lockFailure } from './failures.js';
import type { LockHttpResponse, LockHttpRequest, LockRoute } from './route.js';
import { descriptionView, objectView, sessionView } from './views.js';

export interface LockHttpOptions<R extends LockHttpRequest = LockHttpRequest> {
  /** Returns the leader's HTTP address, such as `https://one.example:8443`, or undefined if it is unknown. */
  readonly leaderUrl?: (leader: LeaderHint) => string | undefined;
  /**
   * Forwards a request to the leader's HTTP address on behalf of the caller. If this is absent or returns undefined,
   * the caller is redirected instead.
   */
  readonly passOn?: (url: string, request: R) => Promise<LockHttpResponse> | undefined;
  /**
   * Authorizes the caller, or throws `UNAUTHENTICATED` or `PERMISSION_DENIED`. By default, all requests are allowed.
   */
  readonly authorize?: (role: MethodRole, request: R) => void | Promise<void>;
}

/** @limit Milliseconds of `wait` in one HTTP request. To wait longer, use `"open"`, and retry with the same number. */
export const MAX_HTTP_WAIT = 600_000;
const TIMEOUT = 30_000;
/** The body limit is large enough for any value in JSON, which takes up to six characters per byte. */
const MAX_BODY = 256 * 1024;

type Handle = (input: RouteInput) => Promise<unknown>;

/** The parsed request that a route handler receives. */
interface RouteInput {
  readonly namespace: string;
  readonly session: Uint8Array;
  readonly name: string;
  readonly body: Fields;
  readonly query: Fields;
  readonly context: MethodContext;
}

/** A response with a status other than 200. */
class StatusResponse {
  readonly status: number;
  readonly value: unknown;
  constructor(status: number, value: unknown) {
    this.status = status;
    this.value = value;
  }
}

/** The lock service as JSON over HTTP, for curl and for programs without a client: see docs/reference/lock.md. */
export function lockRoutes<R extends LockHttpRequest = LockHttpRequest>(
  service: LockService,
  options: LockHttpOptions<R> = {},
): LockRoute<R>[] {
  warnOfUnknownOptions('lockRoutes', options, { leaderUrl: true, passOn: true, authorize: true });
  const { methods } = service;
  const { lookUps } = methods;
  const route = (
    method: LockRoute['method'],
    path: string,
    role: MethodRole,
    handle: Handle,
    timeout = TIMEOUT,
  ): LockRoute<R> => ({
    method,
    path,
    role,
    maxBodyBytes: method === 'GET' ? 0 : MAX_BODY,
    timeout,
    handle: (request) => respond(handle, request, role, options),
  });
  const NAMESPACE = '/v1/namespaces/:namespace';
  const SESSION = '/v1/sessions/:session';
  return [
    route('POST', `${NAMESPACE}/sessions`, 'write', async ({ namespace, body, context }) => {
      const sessionText = body.text('session');
      const session = sessionText === undefined ? randomBytes(SESSION_BYTES) : sessionBytes(sessionText);
      const ttl = body.required('ttl', body.small('ttl'));
      const owner = body.text('owner') ?? '';
      body.end();
      await methods.openSession(new proto.OpenSessionRequest({ session, namespace, owner, ttl }), context);
      return new StatusResponse(201, { session: sessionHex(session), ttl });
    }),
    route('PUT', SESSION, 'write', async ({ session, body }) => {
      body.end();
      const { sessions } = await methods.keepAlive(new proto.KeepAliveRequest({ sessions: [session] }));
      const ttl = sessions?.[0]?.ttl ?? 0;
      if (ttl > 0) return { ttl };
      return new StatusResponse(410, {
        code: 'SESSION_GONE',
        message: 'the session does not exist, or has ended',
        outcome: 'not_applied',
        retryable: false,
        details: {},
      });
    }),
    route('DELETE', SESSION, 'write', ({ session, context }) =>
      methods.closeSession(new proto.CloseSessionRequest({ session }), context),
    ),
    route(
      'POST',
      `${SESSION}/locks/:name`,
      'write',
      async ({ session, name, body, context }) => {
        const message = acquireRequest(session, name, body);
        const { token, position } = await methods.acquire(message, context);
        if (typeof token === 'number') return { token };
        if (typeof position === 'number') return new StatusResponse(202, { position });
        return new StatusResponse(409, {
          code: 'BUSY',
          message: 'the request was not granted in time, and is no longer queued',
          outcome: 'not_applied',
          retryable: false,
          details: {},
        });
      },
      MAX_HTTP_WAIT + TIMEOUT,
    ),
    route('DELETE', `${SESSION}/locks/:name`, 'write', async ({ session, name, query, context }) => {
      const token = query.number('token');
      const request = query.number('request');
      const floor = query.number('floor') ?? 0;
      query.end();
      if ((token === undefined) === (request === undefined))
        throw new InvalidArgumentError('specify the token of the hold, or the request');
      const target = token === undefined ? { request: request ?? 0 } : { token };
      const { left } = await methods.release(new proto.ReleaseRequest({ session, name, floor, ...target }), context);
      return { left };
    }),
    route('PUT', `${SESSION}/locks/:name`, 'write', async ({ session, name, body, context }) => {
      const token = body.required('token', body.number('token'));
      const value = valueOf(body);
      body.end();
      return methods.proclaim(new proto.ProclaimRequest({ session, name, token, value }), context);
    }),
    route(
      'POST',
      `${SESSION}/locks/:name/leave`,
      'write',
      async ({ session, name, body, context }) => {
        const request = body.required('request', body.number('request'));
        const floor = body.number('floor') ?? 0;
        body.end();
        return methods.leave(new proto.LeaveRequest({ session, name, request, floor }), context);
      },
      MAX_HTTP_WAIT + TIMEOUT,
    ),
    route('GET', NAMESPACE, 'read', async ({ namespace, query, context }) => {
      query.end();
      return lookUps.namespace(new proto.NamespaceRequest({ namespace }), context);
    }),
    route('PUT', `${NAMESPACE}/quotas`, 'admin', async ({ namespace, body, context }) => {
      const current = await lookUps.namespace(new proto.NamespaceRequest({ namespace }), context);
      const quotas: Record<string, number> = {};
      for (const [quota, value] of Object.entries(current.quotas ?? {}))
        if (typeof value === 'number') quotas[quota] = body.small(quota) ?? value;
      body.end();
      return methods.setQuotas(new proto.SetQuotasRequest({ namespace, quotas }), context);
    }),
    route('DELETE', `${NAMESPACE}/quotas`, 'admin', ({ namespace, context }) =>
      methods.setQuotas(new proto.SetQuotasRequest({ namespace }), context),
    ),
    route('GET', `${NAMESPACE}/sessions`, 'read', async ({ namespace, query, context }) => {
      const text = query.text('after');
      const after = text === undefined ? new Uint8Array() : sessionBytes(text);
      const limit = query.small('limit') ?? 0;
      query.end();
      const page = await lookUps.listSessions(new proto.ListSessionsRequest({ namespace, after, limit }), context);
      return { sessions: (page.sessions ?? []).map(sessionView), more: page.more };
    }),
    route('GET', `${NAMESPACE}/locks`, 'read', async ({ namespace, query, context }) => {
      const after = query.text('after') ?? '';
      const limit = query.small('limit') ?? 0;
      query.end();
      const page = await lookUps.listObjects(new proto.ListObjectsRequest({ namespace, after, limit }), context);
      return { locks: (page.objects ?? []).map(objectView), more: page.more };
    }),
    route('GET', `${NAMESPACE}/locks/:name`, 'read', async ({ namespace, name, query, context }) => {
      const limit = query.small('limit') ?? 0;
      query.end();
      return descriptionView(await lookUps.describe(new proto.DescribeRequest({ namespace, name, limit }), context));
    }),
    route('GET', `${NAMESPACE}/locks/:name/check`, 'read', async ({ namespace, name, query, context }) => {
      const token = query.required('token', query.number('token'));
      query.end();
      return lookUps.check(new proto.CheckRequest({ namespace, name, token }), context);
    }),
    route('POST', `${NAMESPACE}/locks/:name/break`, 'admin', async ({ namespace, name, body, context }) => {
      const token = body.required('token', body.number('token'));
      body.end();
      return methods.break(new proto.BreakRequest({ namespace, name, token }), context);
    }),
  ];
}

function respond<R extends LockHttpRequest>(
  handle: Handle,
  request: R,
  role: MethodRole,
  options: LockHttpOptions<R>,
): Promise<LockHttpResponse> {
  return handleAppCall(request, role, { ...options, failureOf: lockFailure }, async () => {
    const { namespace = '', session, name = '' } = request.parameters;
    const result = await handle({
      namespace,
      session: session === undefined ? new Uint8Array() : sessionBytes(session),
      name,
      body: Fields.ofBody(request.body),
      query: Fields.ofQuery(request.query),
      context: contextOf(request),
    });
    return result instanceof StatusResponse ? json(result.status, result.value) : json(200, result);
  });
}

function contextOf({ signal, headers, remote }: LockHttpRequest): MethodContext {
  const { traceparent, tracestate } = headers;
  return {
    signal,
    remaining: undefined,
    traceparent: typeof traceparent === 'string' ? traceparent : undefined,
    tracestate: typeof tracestate === 'string' ? tracestate : undefined,
    credential: undefined,
    forwarded: false,
    remote,
  };
}

function acquireRequest(session: Uint8Array, name: string, body: Fields): proto.AcquireRequest {
  const want = wantOf(body);
  const request = body.required('request', body.number('request'));
  const floor = body.number('floor') ?? 0;
  const wait = waitOf(body);
  body.end();
  const waitFields = wait === 'open' ? { waitOpen: true } : wait === 'queue' ? { queue: true } : { waitFor: wait };
  return new proto.AcquireRequest({ session, request, floor, name, want, ...waitFields });
}

function waitOf(body: Fields): number | 'open' | 'queue' {
  const wait = body.numberOr('wait', ['open', 'queue']) ?? 0;
  if (typeof wait === 'number' && wait > MAX_HTTP_WAIT)
    throw new InvalidArgumentError(`wait must be at most ${MAX_HTTP_WAIT} milliseconds, "open" or "queue"`);
  return wait;
}

function wantOf(body: Fields): proto.Want.$Properties {
  switch (body.oneOf('kind', KIND_NAMES) ?? 'mutex') {
    case 'mutex':
      return { mutex: {} };
    case 'rwlock': {
      const mode = body.required('mode', body.oneOf('mode', ['read', 'write']));
      return { rwlock: { mode: mode === 'read' ? proto.Mode.READ : proto.Mode.WRITE } };
    }
    case 'semaphore':
      return {
        semaphore: {
          permits: body.required('permits', body.small('permits')),
          weight: body.small('weight') ?? 1,
        },
      };
    case 'election':
      return { election: { value: valueOf(body) } };
    case 'barrier':
      return { barrier: { parties: body.required('parties', body.small('parties')) } };
  }
}

/** Reads an election's value, which is text or base64. */
function valueOf(body: Fields): Uint8Array {
  const text = body.text('value');
  const base64 = body.text('valueBase64');
  if (text !== undefined && base64 !== undefined) throw new InvalidArgumentError('set value or valueBase64, not both');
  if (base64 === undefined) return new TextEncoder().encode(text ?? '');
  const bytes = Buffer.from(base64, 'base64');
  if (bytes.toString('base64') !== base64) throw new InvalidArgumentError('valueBase64 is not base64');
  return new Uint8Array(bytes);
}
