import type { MethodRole } from '@lolraft/raft-core';

/** The parts of an HTTP request that the routes use. */
export interface LockHttpRequest {
  readonly path: string;
  /** The decoded value of each `:name` parameter in the route's path. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly query: URLSearchParams;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  /** The complete body. */
  readonly body: Uint8Array;
  /** Aborts when the response is no longer needed. */
  readonly signal: AbortSignal;
  readonly remote?: string | undefined;
}

export interface LockHttpResponse {
  readonly status: number;
  readonly type: 'application/json';
  readonly body: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** A route, independent of the HTTP server. The server matches the method and path, and reads the body. */
export interface LockRoute<R extends LockHttpRequest = LockHttpRequest> {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** `/v1/sessions/:session`: a segment that begins with a colon is a parameter. */
  readonly path: string;
  /** The role that the caller needs, enforced by `LockHttpOptions.authorize`. */
  readonly role: MethodRole;
  /** Larger bodies are refused. */
  readonly maxBodyBytes: number;
  /** The request timeout, in milliseconds. */
  readonly timeout: number;
  /** Returns failures as responses, and throws only on a bug. */
  handle(request: R): Promise<LockHttpResponse>;
}
