import type { IncomingHttpHeaders } from 'node:http';
import type { Writable } from 'node:stream';
import type { PeerCertificate } from 'node:tls';
import type { MaybePromise } from '@lolraft/raft-core';

export type HttpMethod = 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';

/** The request that a route receives. */
export interface HttpRequest {
  readonly method: HttpMethod;
  readonly path: string;
  /** The decoded value of each `:name` in the route's path. */
  readonly parameters: Readonly<Record<string, string>>;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  /** The complete body. Empty unless the route accepts one. */
  readonly body: Uint8Array;
  /** Aborts when the client disconnects, the server closes, or the route times out. */
  readonly signal: AbortSignal;
  /** The same object for all requests of one connection, for limits that each connection has. */
  readonly connection?: object;
  /** Address of the caller. */
  readonly remote: string;
  /** The client's certificate, if a trusted CA has signed it. Undefined without TLS, or if none was requested. */
  readonly certificate: PeerCertificate | undefined;
  /**
   * Present only if requests share a connection, as over HTTP/2. Waits until the connection can buffer a response of
   * `bytes`. Resolves to false if the request ends first.
   */
  readonly reserve?: ((bytes: number) => Promise<boolean>) | undefined;
}

export interface HttpResponse {
  readonly status: number;
  readonly body: string | Uint8Array;
  /** Default: `text/plain; charset=utf-8`. */
  readonly type?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** Streams the rest of the response after `body`, and ends it. `to` closes if the client or the server does. */
  readonly stream?: (to: Writable) => void;
}

/** The handler of one method and path. */
export interface Route {
  /** A GET route also serves HEAD. */
  readonly method: HttpMethod;
  /** `/locks/:name`: a segment that begins with a colon is a parameter. */
  readonly path: string;
  /** Largest body, in bytes. Default: 0, a request with a body is refused before it is read. */
  readonly maxBodyBytes?: number;
  /** Milliseconds until the client gets 503, even if the handler is still running. Default: 10,000. */
  readonly timeout?: number;
  /**
   * Called before a body of over 64 KiB is read, with an empty `body`. Return a response to refuse the request without
   * reading it. Smaller requests skip this, so `handle` must check every request itself.
   */
  admit?(request: HttpRequest): MaybePromise<HttpResponse | undefined>;
  /** @throws {HttpError} to send an error response. Any other error results in 500 without details. */
  handle(request: HttpRequest): MaybePromise<HttpResponse>;
}

/** An error whose status and message are sent to the client. */
export class HttpError extends Error {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;

  constructor(status: number, message: string, headers: Readonly<Record<string, string>> = {}) {
    super(message);
    this.name = 'HttpError';
    this.status = status;
    this.headers = headers;
  }
}

export function jsonHttpResponse(value: unknown, status = 200): HttpResponse {
  return { status, type: 'application/json', body: `${JSON.stringify(value)}\n` };
}
