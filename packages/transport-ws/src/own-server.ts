import { UnavailableError } from '@lolraft/raft-core';
import { remoteOf, type ListenerContext, type TlsOptions } from '@lolraft/transport-kit';
import { listenFailure, reloadServer, serverTls } from '@lolraft/transport-kit/internal';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import { PATH, SUBPROTOCOL } from './address.js';
import { httpRefusal } from './http-refusal.js';
import type { UpgradeEvents, UpgradeSource } from './upgrade-source.js';

/** @limit Bytes of the headers of a WebSocket's upgrade request, with its cookies. More get the status 431. */
const MAX_HEADER_BYTES = 16 * 1024;
/** How long a refused connection stays open. Closing it with unread input resets it, which may lose the response. */
const LINGER_MS = 500;
/** The parser's errors for another protocol, such as TLS or HTTP/2, whose clients cannot read a response. */
const OTHER_PROTOCOL = new Set(['HPE_INVALID_METHOD', 'HPE_PAUSED_H2_UPGRADE']);

/** The transport's own HTTP or HTTPS server, which serves only upgrades. */
export class OwnServer implements UpgradeSource {
  readonly #context: ListenerContext;
  readonly #server: Server;
  readonly #tlsServer: TlsServer | undefined;
  readonly #refused = new WeakSet<Socket>();

  constructor(context: ListenerContext, events: UpgradeEvents) {
    this.#context = context;
    const { tls } = context;
    // `Admission` enforces the timeout, from the TCP accept to the end of the handshake.
    const http = { maxHeaderSize: MAX_HEADER_BYTES, headersTimeout: 0, requestTimeout: 0 };
    this.#tlsServer = tls === undefined ? undefined : createTlsServer({ ...http, ...serverTls(tls) });
    this.#server = this.#tlsServer ?? createServer(http);
    if (this.#tlsServer !== undefined) context.watchTls?.(this.#tlsServer);
    this.#server.on('connection', (socket: Socket) => events.onConnection(socket));
    this.#server.on('request', (request, response) => this.#onRequest(request, response));
    this.#server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) =>
      events.onUpgrade(request, socket, head),
    );
    this.#server.on('clientError', (error: Error, socket: Socket) => this.#onClientError(error, socket));
    this.#server.on('tlsClientError', (error: Error, socket: Socket) => this.#onClientError(error, socket));
  }

  /**
   * @returns the port.
   * @throws {UnavailableError} if the address cannot be bound.
   */
  async listen(): Promise<number> {
    const { host, port } = this.#context.listen;
    try {
      await once(this.#server.listen({ port, host, exclusive: true }), 'listening');
    } catch (error) {
      const reason = listenFailure(error);
      throw new UnavailableError(`cannot listen on ${host}:${String(port)}: ${reason}`, 'not_applied', error);
    }
    // After an error such as EMFILE at accept, the connection is lost, but the listener is not.
    this.#server.on('error', (error) => this.#context.onRefused(`the listener failed: ${error.message}`, 'listener'));
    return (this.#server.address() as AddressInfo).port;
  }

  reload(tls: TlsOptions): void {
    if (this.#tlsServer !== undefined) reloadServer(this.#tlsServer, tls);
  }

  #onRequest(_request: IncomingMessage, response: ServerResponse): void {
    response.writeHead(426, { Connection: 'Upgrade, close', Upgrade: 'websocket', 'Content-Type': 'text/plain' });
    response.end(`This is a lol node: connect a WebSocket to ${PATH} with subprotocol ${SUBPROTOCOL}.\n`);
  }

  #onClientError({ code = '', message }: NodeJS.ErrnoException, socket: Socket): void {
    // The parser fails again for each further chunk of a refused request.
    if (this.#refused.has(socket)) return;
    // Report malformed requests, but not port scans or reset connections.
    if (code !== 'ECONNRESET') this.#context.onRefused(`malformed request: ${message}`, remoteOf(socket));
    if (!code.startsWith('HPE_') || OTHER_PROTOCOL.has(code) || !socket.writable) {
      socket.destroy();
      return;
    }
    this.#refused.add(socket);
    socket.end(
      code === 'HPE_HEADER_OVERFLOW'
        ? httpRefusal(431, `the URL and headers are over ${String(MAX_HEADER_BYTES)} bytes`)
        : httpRefusal(400, 'the request is not valid HTTP'),
    );
    setTimeout(() => socket.destroy(), LINGER_MS).unref();
  }

  /** Stops listening; resolves when the port is free and every connection that came through it has ended. */
  close(): Promise<void> {
    return new Promise((resolve) => {
      this.#server.close(() => resolve());
      this.#server.closeAllConnections();
    });
  }
}
