import { withAdvice } from '@lolraft/raft-client/internal';
import {
  type AccessRole,
  type ErrorCode,
  type LeaderHint,
  type MaybePromise,
  NotLeaderError,
  type Outcome,
  PermissionDeniedError,
  RaftError,
} from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';

/** The parts of an HTTP request that `handleAppCall` uses. */
export interface AppRequest {
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
}

export interface JsonResponse {
  readonly status: number;
  readonly type: 'application/json';
  readonly body: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** The JSON body of an error response. */
export interface FailureBody {
  readonly code: string;
  /** A description of the error for people. */
  readonly message: string;
  readonly outcome: Outcome;
  readonly retryable: boolean;
  readonly details?: Readonly<Record<string, unknown>>;
}

export interface AppCallOptions<R extends AppRequest, A = JsonResponse> {
  /** The HTTP address of a node, such as `https://one.example:8443`. Undefined if unknown. */
  readonly leaderUrl?: ((leader: LeaderHint) => string | undefined) | undefined;
  /**
   * Forwards the request to the leader's HTTP address on behalf of the caller. If this is absent or returns undefined,
   * the caller is redirected instead.
   */
  readonly passOn?: ((url: string, request: R) => Promise<A> | undefined) | undefined;
  /** Throws `UNAUTHENTICATED` or `PERMISSION_DENIED` unless the caller has the role. Default: allows everything. */
  readonly authorize?: ((role: AccessRole, request: R) => MaybePromise<void>) | undefined;
  /** Maps the app's own errors to a response. Returns undefined for other errors. */
  readonly failureOf?:
    | ((error: unknown) => { readonly status: number; readonly body: FailureBody } | undefined)
    | undefined;
}

const STATUS: Partial<Readonly<Record<ErrorCode, number>>> = {
  INVALID_ARGUMENT: 400,
  ENTRY_TOO_LARGE: 413,
  UNAUTHENTICATED: 401,
  PERMISSION_DENIED: 403,
  GROUP_NOT_FOUND: 404,
  SEQUENCE_FORGOTTEN: 409,
  RESPONSE_EVICTED: 409,
  SESSION_EXPIRED: 410,
  TOO_MANY_SESSIONS: 429,
  NOT_LEADER: 503,
  OVERLOADED: 503,
  // Another node can serve the request.
  STORE_REFUSED: 503,
  STORAGE_FULL: 507,
  DEADLINE_EXCEEDED: 504,
};

export function json(status: number, value: unknown, headers: Readonly<Record<string, string>> = {}): JsonResponse {
  return { status, type: 'application/json', body: `${JSON.stringify(value)}\n`, headers };
}

const APP_CALL_OPTIONS = { leaderUrl: true, passOn: true, authorize: true, failureOf: true };

/**
 * Authorizes and handles one request to an app. A request that needs the leader is forwarded if possible, and
 * redirected otherwise. Failures become responses: only bugs are thrown.
 * @param handle receives a function that checks a further role, for requests that turn out to need one.
 */
export async function handleAppCall<R extends AppRequest, A = JsonResponse>(
  request: R,
  role: AccessRole,
  options: AppCallOptions<R, A>,
  handle: (requireRole: (role: AccessRole) => Promise<void>) => Promise<A>,
): Promise<A | JsonResponse> {
  warnOfUnknownOptions('handleAppCall', options, APP_CALL_OPTIONS);
  const needs = (needed: AccessRole): Promise<void> => authorize(request, needed, options);
  try {
    await needs(role);
    return await handle(needs);
  } catch (error) {
    const { leaderUrl, passOn } = options;
    const leader = error instanceof NotLeaderError ? error.leader : undefined;
    const url = leader === undefined ? undefined : leaderUrl?.(leader);
    const forwarded = url === undefined ? undefined : passOn?.(url, request);
    if (forwarded === undefined) return errorResponse(error, request, options);
    // An unreachable leader is usually down, so the caller should retry later instead of being redirected to it.
    return forwarded.catch((forwardError: unknown) => errorResponse(forwardError, request, options));
  }
}

/** The error response if the caller lacks the role, otherwise undefined. Call it before reading a large body. */
export async function refuseAppCall<R extends AppRequest, A>(
  request: R,
  role: AccessRole,
  options: AppCallOptions<R, A>,
): Promise<JsonResponse | undefined> {
  warnOfUnknownOptions('refuseAppCall', options, APP_CALL_OPTIONS);
  try {
    await authorize(request, role, options);
    return undefined;
  } catch (error) {
    return errorResponse(error, request, options);
  }
}

async function authorize<R extends AppRequest, A>(
  request: R,
  role: AccessRole,
  options: AppCallOptions<R, A>,
): Promise<void> {
  // Prevents cross-site request forgery. A page can make the browser send a request to any server, such as a local
  // development server. The page cannot read the response, but a write would take effect. The browser marks such
  // requests, and they carry no token.
  if (role !== 'read' && isCrossOrigin(request) && request.headers['authorization'] === undefined)
    throw new PermissionDeniedError('cross-origin writes are not allowed');
  await options.authorize?.(role, request);
}

/**
 * Whether a browser has sent the request from another origin. Another port of localhost is the same site, and another
 * origin. Old browsers send only `Origin`.
 */
function isCrossOrigin({ headers: { 'sec-fetch-site': fetchSite, origin, host } }: AppRequest): boolean {
  if (fetchSite !== undefined) return fetchSite === 'cross-site' || fetchSite === 'same-site';
  return typeof origin === 'string' && origin.replace(/^https?:\/\//, '') !== host;
}

/**
 * Converts an error to JSON: `code`, `message`, `outcome`, `retryable`, and `details` for the app's own errors.
 * `NotLeaderError` becomes a redirect if the leader's HTTP address is known.
 */
function errorResponse<R extends AppRequest, A>(
  error: unknown,
  { path, query }: R,
  { leaderUrl, failureOf }: AppCallOptions<R, A>,
): JsonResponse {
  const appFailure = failureOf?.(error);
  if (appFailure !== undefined) return json(appFailure.status, appFailure.body);
  if (!(error instanceof RaftError)) throw error;
  const { code, outcome } = error;
  const message = withAdvice(error);
  // A closed object stays closed, but an HTTP client can reach another node, or this one after its restart.
  const retryable = error.retryable || code === 'CLOSED';
  if (error instanceof NotLeaderError) {
    const { leader } = error;
    const url = leader === undefined ? undefined : leaderUrl?.(leader);
    const body = { code, message, outcome, retryable, leader };
    if (url === undefined) return json(503, body, { 'retry-after': '1' });
    const search = query.size === 0 ? '' : `?${query.toString()}`;
    return json(307, body, { location: `${url.replace(/\/$/, '')}${encodedPath(path)}${search}` });
  }
  const status = STATUS[code] ?? (retryable ? 503 : 500);
  const isInternal = status === 500;
  return json(
    status,
    { code, message: isInternal ? 'an internal error: see the log of the node' : message, outcome, retryable },
    status === 503 && retryable ? { 'retry-after': '1' } : {},
  );
}

/** Escapes the path for use in a header. Servers may supply it raw or decoded, so it can contain line breaks. */
function encodedPath(path: string): string {
  return path.replace(/[^A-Za-z0-9\-._~!$&'()*+,;=:@/%]/gu, (char) => encodeURIComponent(char));
}
