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

/** What is used of a request; an HTTP server's own has more. */
export interface AppRequest {
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
}

export interface JsonAnswer {
  readonly status: number;
  readonly type: 'application/json';
  readonly body: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** What a caller is told of a failure, as JSON. */
export interface FailureBody {
  readonly code: string;
  /** For people. */
  readonly message: string;
  readonly outcome: Outcome;
  readonly retryable: boolean;
  readonly details?: Readonly<Record<string, unknown>>;
}

export interface AppCallOptions<R extends AppRequest, A = JsonAnswer> {
  /** Where a node of the cluster takes HTTP requests, such as `https://one.example:8443`; undefined where that is not known. */
  readonly leaderUrl?: ((leader: LeaderHint) => string | undefined) | undefined;
  /**
   * Asks the leader, at its HTTP address, in the name of the caller. Undefined where that cannot be: then, and without it, the caller is
   * sent there.
   */
  readonly passOn?: ((url: string, request: R) => Promise<A> | undefined) | undefined;
  /** Lets the caller do this, or throws an `UNAUTHENTICATED` or `PERMISSION_DENIED` error. Without it everybody may do everything. */
  readonly authorize?: ((role: AccessRole, request: R) => MaybePromise<void>) | undefined;
  /** The app's own errors; undefined for all others. */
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
  STORAGE_FULL: 507,
  DEADLINE_EXCEEDED: 504,
};

export function json(status: number, value: unknown, headers: Readonly<Record<string, string>> = {}): JsonAnswer {
  return { status, type: 'application/json', body: `${JSON.stringify(value)}\n`, headers };
}

/**
 * Answers one request for what an app does, if its caller may have that done. Where only the leader can do it, the leader is asked in
 * the name of the caller; who cannot be spoken for is sent there. Failures are answers too: only what is a bug is thrown.
 * @param handle is given a function that asks for another role, where what is asked for needs more than it seemed.
 */
export async function answerAppCall<R extends AppRequest, A = JsonAnswer>(
  request: R,
  role: AccessRole,
  options: AppCallOptions<R, A>,
  handle: (needs: (role: AccessRole) => Promise<void>) => Promise<A>,
): Promise<A | JsonAnswer> {
  const needs = (needed: AccessRole): Promise<void> => authorize(request, needed, options);
  try {
    await needs(role);
    return await handle(needs);
  } catch (error) {
    const { leaderUrl, passOn } = options;
    const leader = error instanceof NotLeaderError ? error.leader : undefined;
    const url = leader === undefined ? undefined : leaderUrl?.(leader);
    const passed = url === undefined ? undefined : passOn?.(url, request);
    if (passed === undefined) return failure(error, request, options);
    // A leader that is not reached has mostly ended: to send the caller there would not help, and to wait does.
    return passed.catch((lost: unknown) => failure(lost, request, options));
  }
}

/** Why a caller may not do what needs this role; undefined where it may. Asked before much of its request is read. */
export async function refuseAppCall<R extends AppRequest, A>(
  request: R,
  role: AccessRole,
  options: AppCallOptions<R, A>,
): Promise<JsonAnswer | undefined> {
  try {
    await authorize(request, role, options);
    return undefined;
  } catch (error) {
    return failure(error, request, options);
  }
}

async function authorize<R extends AppRequest, A>(
  request: R,
  role: AccessRole,
  options: AppCallOptions<R, A>,
): Promise<void> {
  // A browser sends what a page asks for also to servers that the page has no business with, such as one for development on the
  // same machine, and says so. The page cannot read the answer, but a change would be made. It has no token to show.
  if (role !== 'read' && isCrossOrigin(request) && request.headers['authorization'] === undefined)
    throw new PermissionDeniedError('pages of other sites may change nothing here');
  await options.authorize?.(role, request);
}

/** Another port of localhost is the same site, and another origin. Old browsers send only `Origin`. */
function isCrossOrigin({ headers: { 'sec-fetch-site': site, origin, host } }: AppRequest): boolean {
  if (site !== undefined) return site === 'cross-site' || site === 'same-site';
  return typeof origin === 'string' && origin.replace(/^https?:\/\//, '') !== host;
}

/**
 * An error as JSON: `code`, `message`, `outcome` and `retryable`, the app's own with `details`. A node that does not lead sends the
 * caller to the leader's HTTP address, where that is known.
 */
function failure<R extends AppRequest, A>(
  error: unknown,
  { path, query }: R,
  { leaderUrl, failureOf }: AppCallOptions<R, A>,
): JsonAnswer {
  const own = failureOf?.(error);
  if (own !== undefined) return json(own.status, own.body);
  if (!(error instanceof RaftError)) throw error;
  const { code, message, outcome, retryable } = error;
  if (error instanceof NotLeaderError) {
    const { leader } = error;
    const url = leader === undefined ? undefined : leaderUrl?.(leader);
    const body = { code, message, outcome, retryable, leader };
    if (url === undefined) return json(503, body, { 'retry-after': '1' });
    const question = query.size === 0 ? '' : `?${query.toString()}`;
    return json(307, body, { location: `${url.replace(/\/$/, '')}${encodedPath(path)}${question}` });
  }
  const status = STATUS[code] ?? (retryable ? 503 : 500);
  const isOurs = status === 500;
  return json(
    status,
    { code, message: isOurs ? 'an internal error: see the log of the node' : message, outcome, retryable },
    status === 503 ? { 'retry-after': '1' } : {},
  );
}

/** Servers give the path as it was sent, or decoded: nothing in it may end a header. */
function encodedPath(path: string): string {
  return path.replace(/[^A-Za-z0-9\-._~!$&'()*+,;=:@/%]/gu, (one) => encodeURIComponent(one));
}
