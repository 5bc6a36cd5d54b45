import type { IncomingHttpHeaders } from 'node:http';
import type { Socket } from 'node:net';
import { type PeerCertificate, TLSSocket } from 'node:tls';
import { securityOf } from '@lolraft/transport-kit/internal';
import { announcedBytes } from './body.js';
import { type HttpResponse, HttpError, type HttpRequest, type Route } from './route.js';
import { Router } from './router.js';

/** A request of any version of HTTP, before its route is known. */
export interface RawHttpRequest {
  readonly method: string;
  /** The path and the query. */
  readonly target: string;
  readonly headers: IncomingHttpHeaders;
  readonly socket: Socket;
  /** The length of the body. Undefined if the client has not declared it. */
  readonly bodyBytes: number | undefined;
  /** Reads the body. It is called only if `bodyBytes` is within the route's limit. */
  readonly readBody: (maxBytes: number) => Promise<Uint8Array>;
  readonly reserve?: HttpRequest['reserve'];
  /** Ends the request. The connection aborts it if the client leaves, and the server on a timeout or when it closes. */
  readonly ended: AbortController;
}

/** A response with all its headers, for any version of HTTP. */
export interface RawHttpResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
  readonly stream: HttpResponse['stream'];
  /** Whether a connection of HTTP/1 has to end after this response. */
  readonly isLast: boolean;
}

export interface ResponderOptions {
  /** Receives unexpected errors of routes, whose details are hidden from the client. */
  readonly onError?: (error: unknown) => void;
  /** While this returns true, a path without a route gets 503 instead of 404: its route may still be mounted. */
  readonly isStarting?: () => boolean;
  /** Builds the response for an `HttpError`, including the server's own. Default: the message as plain text. */
  readonly errorResponse?: (error: HttpError) => HttpResponse;
  /**
   * Sees each request first, and returns more headers for its response. With it, `OPTIONS` gets 200 at any path.
   * @throws {HttpError} to refuse the request.
   */
  readonly cors?: (request: Pick<RawHttpRequest, 'method' | 'headers' | 'socket'>) => Readonly<Record<string, string>>;
}

const DEFAULT_ROUTE_TIMEOUT_MS = 10_000;
/** Larger bodies are read only if their route admits them. */
const SMALL_BODY_BYTES = 64 * 1024;
/** @limit Bytes of all HTTP bodies over 64 KiB in progress. Further ones get 503, but a single one may be larger. */
const MAX_BODIES_BYTES = 64 * 1024 * 1024;
const NO_BODY = new Uint8Array(0);
const PREFLIGHT: HttpResponse = { status: 200, body: NO_BODY };

/** Runs the route of each request within its limits and its timeout, whatever protocol carries the request. */
export class Responder {
  readonly #router: Router;
  readonly #options: ResponderOptions;
  /** The abort controllers of the requests that routes work on. */
  readonly #running = new Set<AbortController>();
  #isClosing = false;
  /** The total size of large bodies in progress. See `MAX_BODIES_BYTES`. */
  #bodyBytes = 0;

  constructor(routes: readonly Route[], options: ResponderOptions) {
    this.#router = new Router(routes);
    this.#options = options;
  }

  mount(routes: readonly Route[]): void {
    this.#router.add(routes);
  }

  /** Aborts the signals of all requests, also of later ones. */
  close(): void {
    this.#isClosing = true;
    for (const ended of this.#running) ended.abort();
  }

  /** Runs the route of a request. Never rejects: a failure is a response too. */
  async respond(raw: RawHttpRequest): Promise<RawHttpResponse> {
    let cors: Readonly<Record<string, string>> | undefined;
    let response: RawHttpResponse;
    try {
      cors = this.#options.cors?.(raw);
      const result = cors !== undefined && raw.method === 'OPTIONS' ? PREFLIGHT : await this.#route(raw);
      response = responseOf(result, raw.method, this.#isClosing);
    } catch (error) {
      response = this.failure(error, raw.method);
    }
    return cors === undefined ? response : { ...response, headers: { ...response.headers, ...cors } };
  }

  /**
   * Converts an error to a response. Anything but an `HttpError` goes to `onError`, and the client gets no details.
   */
  failure(error: unknown, method: string): RawHttpResponse {
    const httpError = error instanceof HttpError ? error : new HttpError(500, 'internal error');
    if (httpError !== error) this.#options.onError?.(error);
    const result = this.#options.errorResponse?.(httpError) ?? {
      status: httpError.status,
      body: `${httpError.message}\n`,
    };
    // The rest of the request was not read, so nothing can follow it on a connection of HTTP/1.
    return responseOf({ ...result, headers: { ...httpError.headers, ...result.headers } }, method, true);
  }

  async #route(raw: RawHttpRequest): Promise<HttpResponse> {
    const { method, headers, socket, ended } = raw;
    const url = targetOf(raw.target);
    const { route, parameters } = this.#router.find(method, url.pathname, this.#options.isStarting);
    const request: HttpRequest = {
      method: route.method,
      path: url.pathname,
      parameters,
      query: url.searchParams,
      headers,
      body: NO_BODY,
      signal: ended.signal,
      connection: socket,
      remote: socket.remoteAddress ?? '',
      certificate: certificateOf(socket),
      ...(raw.reserve && { reserve: raw.reserve }),
    };
    const maxBytes = route.maxBodyBytes ?? 0;
    const bytes = announcedBytes(raw.bodyBytes, maxBytes);
    const large = bytes > SMALL_BODY_BYTES ? bytes : 0;
    if (large > 0) {
      const refusal = await route.admit?.(request);
      if (refusal !== undefined) return refusal;
      if (this.#bodyBytes > 0 && this.#bodyBytes + large > MAX_BODIES_BYTES)
        throw new HttpError(503, 'too many large request bodies are in progress', { 'retry-after': '1' });
    }
    this.#bodyBytes += large;
    try {
      return await this.#handle(route, { ...request, body: await raw.readBody(maxBytes) }, ended);
    } finally {
      this.#bodyBytes -= large;
    }
  }

  async #handle(route: Route, request: HttpRequest, ended: AbortController): Promise<HttpResponse> {
    if (this.#isClosing) ended.abort();
    this.#running.add(ended);
    let timer: NodeJS.Timeout | undefined;
    const timedOut = new Promise<never>((_resolve, reject) => {
      timer = setTimeout(() => {
        // Reject first: an abort listener may make the route respond at once.
        reject(new HttpError(503, 'the request timed out'));
        ended.abort();
      }, route.timeout ?? DEFAULT_ROUTE_TIMEOUT_MS);
    });
    try {
      return await Promise.race([Promise.resolve(route.handle(request)), timedOut]);
    } finally {
      clearTimeout(timer);
      this.#running.delete(ended);
    }
  }
}

function targetOf(url: string): URL {
  // Accept only paths: an absolute URL is meant for a proxy.
  if (!url.startsWith('/') || !URL.canParse(url, 'http://localhost'))
    throw new HttpError(400, 'the request target must be a path');
  return new URL(`http://localhost${url}`);
}

export function certificateOf(socket: Socket): PeerCertificate | undefined {
  return socket instanceof TLSSocket && socket.authorized ? securityOf(socket)?.certificate : undefined;
}

function responseOf(result: HttpResponse, method: string, isLast: boolean): RawHttpResponse {
  const { status, body, type = 'text/plain; charset=utf-8', stream } = result;
  const bytes = typeof body === 'string' ? Buffer.from(body) : body;
  const headers = {
    'content-type': type,
    ...(stream === undefined ? { 'content-length': String(bytes.byteLength) } : undefined),
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
    ...result.headers,
  };
  return { status, headers, body: method === 'HEAD' ? NO_BODY : bytes, stream, isLast };
}
