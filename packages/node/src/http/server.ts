import { once } from 'node:events';
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type Server,
  type ServerOptions,
  type ServerResponse,
} from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { InvalidArgumentError, UnavailableError } from '@lolraft/raft-core';
import { warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { Renewals, isLoopback } from '@lolraft/transport-kit/internal';
import { listenAddress, localUrl } from './address.js';
import { bodyBytesOf, readBody } from './body.js';
import { divertHttp2 } from './divert.js';
import { isBrowserAtDnsName } from './rebinding.js';
import { type RawHttpRequest, type RawHttpResponse, Responder, type ResponderOptions } from './responder.js';
import type { Route } from './route.js';
import { endWith, LINGER_MS, parserFailure, WebSocketOnlyMessage } from './sockets.js';
import { type HttpTls, secureOptions } from './tls.js';

export interface HttpServerOptions extends ResponderOptions {
  /** `host:port`, or a port alone: then only this machine can connect. */
  readonly listen: string;
  readonly routes: readonly Route[];
  readonly tls?: HttpTls;
  /** The limit on concurrent connections. Further ones are closed at once. Default: 256. */
  readonly maxConnections?: number;
  /**
   * Receives HTTP/2 connections, which this server does not serve itself. They count towards `maxConnections`.
   * @param drain With TLS, fires when the client should move to a new connection, for its certificates: send GOAWAY.
   */
  readonly onHttp2?: (socket: Socket, drain?: AbortSignal) => void;
  /**
   * Receives WebSocket upgrades, and must end their connections before this server closes.
   * @param head The bytes already read after the request.
   * @throws {HttpError} to refuse the upgrade.
   */
  readonly onWebSocket?: (request: IncomingMessage, head: Buffer) => void;
}

/** @limit Connections to the HTTP port of a node. Further ones are closed at once. */
const DEFAULT_MAX_CONNECTIONS = 256;
/** How long responses in flight may take once the server is closing. */
const CLOSE_GRACE_MS = 1_000;

/** Bounds the cost of slow, idle or oversized requests. Milliseconds and bytes. */
const LIMITS = {
  headersTimeout: 5_000,
  // `readBody` ends a body that trickles. This bounds those that Node discards by itself, as after a 417.
  requestTimeout: 3_600_000,
  // Load balancers keep idle connections for 60 seconds, and this side must not close first.
  keepAliveTimeout: 75_000,
  maxHeaderSize: 16 * 1024,
  connectionsCheckingInterval: 1_000,
} as const satisfies ServerOptions;
/** Listen errors that a retry cannot fix: no permission for the port, or an invalid host. */
const PERMANENT_LISTEN_ERRORS = new Set(['EACCES', 'ENOTFOUND', 'EINVAL']);
const MAX_REQUESTS_PER_SOCKET = 1_000;
/** @limit Bytes of the pipelined HTTP requests that wait on one connection: about 25. With more, it is closed. */
const MAX_WAITING_BYTES = 32 * 1024;
/** The estimated overhead of a waiting request, and of a header name or value. */
const REQUEST_BYTES = 1024;
const TEXT_BYTES = 32;

const HTTP_SERVER_OPTIONS = {
  listen: true,
  routes: true,
  tls: { cert: true, key: true, ca: true, requireCertificate: true, requestCertificate: true },
  maxConnections: true,
  onHttp2: true,
  onWebSocket: true,
  onError: true,
  isStarting: true,
  errorResponse: true,
  cors: true,
};

/** A small HTTP server for health, metrics, and an app's own routes. */
export class HttpServer implements AsyncDisposable {
  readonly #server: Server | TlsServer;
  readonly #responder: Responder;
  readonly #isTls: boolean;
  /** The responses in flight on each connection. */
  readonly #responding = new WeakMap<Duplex, Set<ServerResponse>>();
  /** The memory of the pipelined requests that wait on each connection. */
  readonly #waitingBytes = new WeakMap<Socket, number>();
  readonly #renewals: Renewals;
  readonly #drains = new WeakMap<Socket, AbortSignal>();
  #url = '';
  #isLoopback = false;
  #closed: Promise<void> | undefined;

  private constructor(options: HttpServerOptions) {
    const { routes, tls, maxConnections, onHttp2, onWebSocket, errorResponse, cors } = options;
    const common = { ...LIMITS, ...(onWebSocket && { IncomingMessage: WebSocketOnlyMessage }) };
    this.#responder = new Responder(routes, options);
    this.#isTls = tls !== undefined;
    const listener = (message: IncomingMessage, response: ServerResponse): void => {
      // A pipelined request waits until the response before it is sent: else a client that reads nothing would have
      // the server hold a response for each of them.
      if (response.socket === null) this.#serveLater(message, response);
      else void this.#serve(message, response);
    };
    this.#server =
      tls === undefined
        ? createServer(common, listener)
        : createTlsServer(
            {
              ...common,
              ...secureOptions(tls),
              handshakeTimeout: LIMITS.headersTimeout,
              requestCert: tls.requireCertificate === true || tls.requestCertificate === true,
              rejectUnauthorized: tls.requireCertificate === true,
              ...(onHttp2 === undefined ? undefined : { ALPNProtocols: ['h2', 'http/1.1'] }),
            },
            listener,
          );
    if (onHttp2 !== undefined) divertHttp2(this.#server, (socket) => onHttp2(socket, this.#drains.get(socket)));
    this.#renewals = new Renewals(tls);
    if (this.#isTls) this.#renewals.watch(this.#server);
    this.#server.prependListener('secureConnection', (socket: Socket) => {
      const drain = new AbortController();
      this.#drains.set(socket, drain.signal);
      this.#renewals.addSocket(socket, () => drain.abort());
    });
    if (onWebSocket !== undefined)
      this.#server.on('upgrade', (message: IncomingMessage, socket: Duplex, head: Buffer) => {
        // Responses to pipelined requests would end up inside the WebSocket.
        if ((this.#responding.get(socket)?.size ?? 0) > 0) return void socket.destroy();
        try {
          cors?.({ method: 'GET', headers: message.headers, socket: message.socket });
          onWebSocket(message, head);
        } catch (error) {
          endWith(socket, this.#responder.failure(error, 'GET'));
        }
      });
    // This event also fires for failed TLS handshakes, which get no response.
    if (errorResponse !== undefined) this.#server.on('clientError', (error, socket) => this.#refuse(error, socket));
    this.#server.maxConnections = maxConnections ?? DEFAULT_MAX_CONNECTIONS;
    // Never drop headers silently. `maxHeaderSize` bounds their total size.
    this.#server.maxHeadersCount = 0;
    this.#server.maxRequestsPerSocket = MAX_REQUESTS_PER_SOCKET;
  }

  /**
   * @throws {InvalidArgumentError} if the options are invalid, or the address can never be bound.
   * @throws {UnavailableError} if the address is in use or not available yet.
   */
  static async start(options: HttpServerOptions): Promise<HttpServer> {
    warnOfUnknownOptions('HttpServer.start', options, HTTP_SERVER_OPTIONS);
    const address = listenAddress(options.listen);
    const http = new HttpServer(options);
    http.#server.listen(address.port, address.host);
    try {
      await once(http.#server, 'listening');
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException;
      const reason = `the HTTP server cannot listen on ${options.listen}: ${message}`;
      throw PERMANENT_LISTEN_ERRORS.has(code)
        ? new InvalidArgumentError(reason)
        : new UnavailableError(reason, 'not_applied', error);
    }
    const { address: host, port } = http.#server.address() as AddressInfo;
    http.#url = localUrl({ host, port }, http.#isTls);
    http.#isLoopback = isLoopback(host);
    return http;
  }

  /** The URL at which this machine reaches the server. */
  get url(): string {
    return this.#url;
  }

  /**
   * Whether a request may come from a web page by DNS rebinding. Refuse it if callers need no credentials. False unless
   * the server is on loopback without TLS: others have DNS names of their own, and with TLS browsers check the name.
   */
  mayBeRebound(headers: IncomingHttpHeaders): boolean {
    return this.#isLoopback && !this.#isTls && isBrowserAtDnsName(headers);
  }

  /** Adds routes. @throws {InvalidArgumentError} if one of them already exists. */
  mount(routes: readonly Route[]): void {
    this.#responder.mount(routes);
  }

  /** Replaces the certificates for new connections, and drains open ones. @throws {InvalidArgumentError} */
  renewTls(tls: HttpTls): void {
    if (!('setSecureContext' in this.#server)) throw new InvalidArgumentError('this server does not use TLS');
    this.#server.setSecureContext(secureOptions(tls));
    this.#renewals.reload(tls);
  }

  /** Gives requests in flight a short grace period, then closes all connections. Idempotent. */
  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #close(): Promise<void> {
    const closed = once(this.#server, 'close');
    this.#server.close();
    this.#responder.close();
    const timer = setTimeout(() => {
      this.#server.closeAllConnections();
    }, CLOSE_GRACE_MS);
    this.#server.closeIdleConnections();
    await closed;
    clearTimeout(timer);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Responds by the routes and limits of this server to a request from a connection of `onHttp2`. Never rejects. */
  respond(request: RawHttpRequest): Promise<RawHttpResponse> {
    return this.#responder.respond(request);
  }

  /** Responds to a request that Node's parser has refused. */
  #refuse(error: NodeJS.ErrnoException, socket: Duplex): void {
    // A further error for a request that was already refused.
    if (socket.writableEnded) return;
    const hasBegun = [...(this.#responding.get(socket) ?? [])].some(({ headersSent }) => headersSent);
    const isHttp = /^(HPE_|ERR_HTTP_)/.test(error.code ?? '');
    if (hasBegun || !isHttp || !socket.writable) socket.destroy();
    else endWith(socket, this.#responder.failure(parserFailure(error, LIMITS.maxHeaderSize), 'GET'));
  }

  /**
   * Defers a pipelined request. Closes the connection if too many are waiting, because Node's parser would keep
   * reading more. None of the waiting requests has run.
   */
  #serveLater(message: IncomingMessage, response: ServerResponse): void {
    const { socket, url = '', rawHeaders } = message;
    const bytes = rawHeaders.reduce((sum, { length }) => sum + TEXT_BYTES + length, REQUEST_BYTES + url.length);
    const count = (more: number): void =>
      void this.#waitingBytes.set(socket, (this.#waitingBytes.get(socket) ?? 0) + more);
    count(bytes);
    if ((this.#waitingBytes.get(socket) ?? 0) > MAX_WAITING_BYTES) socket.destroy();
    else
      response.once('socket', () => {
        count(-bytes);
        void this.#serve(message, response);
      });
  }

  async #serve(message: IncomingMessage, response: ServerResponse): Promise<void> {
    // A client that disconnects is not a server error.
    response.on('error', () => undefined);
    const { method = '', url: target = '', headers, socket } = message;
    const ended = new AbortController();
    const responses = this.#responding.get(socket) ?? new Set();
    this.#responding.set(socket, responses.add(response));
    response.once('close', () => {
      responses.delete(response);
      ended.abort();
    });
    const raw = await this.respond({
      method,
      target,
      headers,
      socket,
      ended,
      bodyBytes: bodyBytesOf(message),
      readBody: (maxBytes) => readBody(message, maxBytes),
    });
    try {
      write(message, response, this.#drains.get(socket)?.aborted === true ? { ...raw, isLast: true } : raw);
    } catch (error) {
      write(message, response, this.#responder.failure(error, method));
    }
  }
}

function write(message: IncomingMessage, response: ServerResponse, raw: RawHttpResponse): void {
  if (response.destroyed || response.headersSent) return;
  // The connection cannot be reused after an unread body.
  const hasUnreadBody = !message.complete;
  const { status, headers, body, stream, isLast } = raw;
  response.writeHead(status, { ...headers, ...(isLast || hasUnreadBody ? { connection: 'close' } : undefined) });
  if (stream !== undefined) {
    response.write(body);
    stream(response);
  } else if (hasUnreadBody) endAfterLinger(message, response, body);
  else response.end(body);
}

/** Delays the close so that the client can read the response. A client that is cut off while sending may lose it. */
function endAfterLinger(message: IncomingMessage, response: ServerResponse, body: Uint8Array): void {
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
