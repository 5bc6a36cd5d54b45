import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerOptions, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import { type PeerCertificate, TLSSocket } from 'node:tls';
import { InvalidArgumentError, UnavailableError } from '@lolraft/raft-core';
import { listenAddress, localUrl } from './address.js';
import { announcedBytes, readBody } from './body.js';
import { divertHttp2 } from './divert.js';
import { type HttpAnswer, HttpError, type HttpMethod, type HttpRequest, type Route } from './route.js';
import { Router } from './router.js';
import { type HttpTls, secureOptions } from './tls.js';

export interface HttpServerOptions {
  /** `host:port`, or a port alone: then only this machine can connect. */
  readonly listen: string;
  readonly routes: readonly Route[];
  readonly tls?: HttpTls;
  /** Connections at a time; one more is closed at once. Default: 256. */
  readonly maxConnections?: number;
  /** A route failed in a way that it does not tell its caller. */
  readonly onError?: (error: unknown) => void;
  /** Takes the connections that speak HTTP/2, of which this server knows nothing. They count among its connections. */
  readonly onHttp2?: (socket: Socket) => void;
}

const DEFAULT_MAX_CONNECTIONS = 256;
const DEFAULT_ROUTE_MS = 10_000;
/** How long answers that are on their way may take once the server is to close. */
const CLOSE_MS = 1_000;

/** A caller that is slow, silent or too talkative costs no more than this. Milliseconds, bytes, and requests. */
const LIMITS = {
  headersTimeout: 5_000,
  requestTimeout: 15_000,
  // Longer than the 60 seconds for which load balancers keep idle connections: who closes first must not be this side.
  keepAliveTimeout: 75_000,
  maxHeaderSize: 16 * 1024,
  connectionsCheckingInterval: 1_000,
} as const satisfies ServerOptions;
/** No permission for the port, and names that are none: waiting does not help. */
const LASTING = new Set(['EACCES', 'ENOTFOUND', 'EINVAL']);
const MAX_REQUESTS_PER_SOCKET = 1_000;
/** Larger bodies are read only if their route admits them. */
const SMALL_BODY_BYTES = 64 * 1024;
/** Of larger bodies that are being read or answered; one is taken whatever its size. */
const MAX_BODIES_BYTES = 64 * 1024 * 1024;
const NO_BODY = new Uint8Array(0);
/** For callers that still send what is not read. */
const LINGER_MS = 500;

/** A small HTTP server for routes that answer with a whole text: health, metrics, and what an app adds to them. */
export class HttpServer implements AsyncDisposable {
  readonly #server: Server | TlsServer;
  readonly #router: Router;
  readonly #onError: (error: unknown) => void;
  /** What each request that is being answered is told by, where nobody reads its answer any more. */
  readonly #running = new Set<AbortController>();
  #isClosing = false;
  /** Of large bodies, see `MAX_BODIES_BYTES`. */
  #bodyBytes = 0;
  readonly #isTls: boolean;
  #url = '';
  #closed: Promise<void> | undefined;

  private constructor({ routes, tls, maxConnections, onError, onHttp2 }: HttpServerOptions) {
    this.#router = new Router(routes);
    this.#onError = onError ?? (() => undefined);
    this.#isTls = tls !== undefined;
    const listener = (message: IncomingMessage, response: ServerResponse): void => {
      void this.#serve(message, response);
    };
    this.#server =
      tls === undefined
        ? createServer(LIMITS, listener)
        : createTlsServer(
            {
              ...LIMITS,
              ...secureOptions(tls),
              handshakeTimeout: LIMITS.headersTimeout,
              requestCert: tls.requireCertificate === true || tls.requestCertificate === true,
              rejectUnauthorized: tls.requireCertificate === true,
              ...(onHttp2 === undefined ? undefined : { ALPNProtocols: ['h2', 'http/1.1'] }),
            },
            listener,
          );
    if (onHttp2 !== undefined) divertHttp2(this.#server, onHttp2);
    this.#server.maxConnections = maxConnections ?? DEFAULT_MAX_CONNECTIONS;
    // None is left out in silence: `maxHeaderSize` bounds them all.
    this.#server.maxHeadersCount = 0;
    this.#server.maxRequestsPerSocket = MAX_REQUESTS_PER_SOCKET;
  }

  /**
   * @throws {InvalidArgumentError} where the options make no sense, or nobody could ever listen there.
   * @throws {UnavailableError} where the address is taken, or is not there yet.
   */
  static async start(options: HttpServerOptions): Promise<HttpServer> {
    const address = listenAddress(options.listen);
    const http = new HttpServer(options);
    http.#server.listen(address.port, address.host);
    try {
      await once(http.#server, 'listening');
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException;
      const why = `the HTTP server cannot listen on ${options.listen}: ${message}`;
      throw LASTING.has(code) ? new InvalidArgumentError(why) : new UnavailableError(why, 'not_applied', error);
    }
    const { address: host, port } = http.#server.address() as AddressInfo;
    http.#url = localUrl({ host, port }, http.#isTls);
    return http;
  }

  /** Where this machine reaches it. */
  get url(): string {
    return this.#url;
  }

  /** Answers for these too, from now on. @throws {InvalidArgumentError} where one of them is there already. */
  mount(routes: readonly Route[]): void {
    this.#router.add(routes);
  }

  /** Connections that begin from now on see these certificates. @throws {InvalidArgumentError} */
  renewTls(tls: HttpTls): void {
    if (!('setSecureContext' in this.#server)) throw new InvalidArgumentError('this server speaks no TLS');
    this.#server.setSecureContext(secureOptions(tls));
  }

  /** Answers what has begun, for a moment, and ends every connection. Idempotent. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    const closed = once(this.#server, 'close');
    this.#server.close();
    this.#isClosing = true;
    for (const ended of this.#running) ended.abort();
    const timer = setTimeout(() => {
      this.#server.closeAllConnections();
    }, CLOSE_MS);
    this.#server.closeIdleConnections();
    await closed;
    clearTimeout(timer);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #serve(message: IncomingMessage, response: ServerResponse): Promise<void> {
    // That a caller has gone is no failure of ours.
    response.on('error', () => undefined);
    try {
      write(message, response, await this.#answer(message, response), this.#isClosing);
    } catch (error) {
      const told = error instanceof HttpError ? error : new HttpError(500, 'internal error');
      if (told !== error) this.#onError(error);
      const body = `${told.message}\n`;
      // What is left of the request was not read, so that nothing can follow it on this connection.
      write(message, response, { status: told.status, headers: told.headers, body }, true);
    }
  }

  async #answer(message: IncomingMessage, response: ServerResponse): Promise<HttpAnswer> {
    const { method = '', headers, socket } = message;
    const url = targetOf(message);
    const { route, parameters } = this.#router.find(method, url.pathname);
    // One for each request, which three sides end: what `AbortSignal.any` makes stays with its longest-lived source.
    const ended = new AbortController();
    const { signal } = ended;
    response.once('close', () => {
      ended.abort();
    });
    const request: HttpRequest = {
      method: route.method,
      path: url.pathname,
      parameters,
      query: url.searchParams,
      headers,
      body: NO_BODY,
      signal,
      remote: socket.remoteAddress ?? '',
      certificate: certificateOf(message),
    };
    const maxBytes = route.maxBodyBytes ?? 0;
    const bytes = announcedBytes(message, maxBytes);
    const large = bytes > SMALL_BODY_BYTES ? bytes : 0;
    if (large > 0) {
      const refusal = await route.admit?.(request);
      if (refusal !== undefined) return refusal;
      if (this.#bodyBytes > 0 && this.#bodyBytes + large > MAX_BODIES_BYTES)
        throw new HttpError(503, 'too many large bodies are on their way', { 'retry-after': '1' });
    }
    this.#bodyBytes += large;
    try {
      return await this.#handle(route, { ...request, body: await readBody(message, maxBytes) }, ended);
    } finally {
      this.#bodyBytes -= large;
    }
  }

  async #handle(route: Route, request: HttpRequest, ended: AbortController): Promise<HttpAnswer> {
    if (this.#isClosing) ended.abort();
    this.#running.add(ended);
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<never>((_resolve, reject) => {
      timer = setTimeout(() => {
        // First, since whoever hears of the end may answer at once.
        reject(new HttpError(503, 'it takes too long'));
        ended.abort();
      }, route.timeout ?? DEFAULT_ROUTE_MS);
    });
    try {
      return await Promise.race([Promise.resolve(route.handle(request)), late]);
    } finally {
      clearTimeout(timer);
      this.#running.delete(ended);
    }
  }
}

function targetOf({ url = '' }: IncomingMessage): URL {
  // Only what is relative to this server: a proxy's requests are for others.
  if (!url.startsWith('/') || !URL.canParse(url, 'http://localhost'))
    throw new HttpError(400, 'no path of this server');
  return new URL(`http://localhost${url}`);
}

function certificateOf({ socket }: IncomingMessage): PeerCertificate | undefined {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return undefined;
  const certificate = socket.getPeerCertificate();
  return Object.keys(certificate).length > 0 ? certificate : undefined;
}

function write(message: IncomingMessage, response: ServerResponse, answer: HttpAnswer, isLast: boolean): void {
  if (response.destroyed || response.headersSent) return;
  // Behind a body that was not read, nothing can follow on this connection.
  const isCut = !message.complete;
  const { status, body: content, type = 'text/plain; charset=utf-8', headers, stream } = answer;
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  response.writeHead(status, {
    'content-type': type,
    ...(stream === undefined ? { 'content-length': bytes.byteLength } : undefined),
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
    ...headers,
    ...(isLast || isCut ? { connection: 'close' } : undefined),
  });
  if (stream !== undefined) {
    response.write(bytes);
    stream(response);
    return;
  }
  const body = (message.method as HttpMethod | 'HEAD') === 'HEAD' ? NO_BODY : bytes;
  if (isCut) endLate(message, response, body);
  else response.end(body);
}

/** A caller that is cut off while it sends may see nothing of its answer: it gets a moment to read that and stop. */
function endLate(message: IncomingMessage, response: ServerResponse, body: Uint8Array): void {
  const end = (): void => {
    clearTimeout(timer);
    response.end();
  };
  const timer = setTimeout(end, LINGER_MS);
  message.once('end', end);
  message.once('close', end);
  response.write(body);
  message.resume();
}
