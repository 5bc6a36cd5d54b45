import { UnavailableError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import {
  Admission,
  reloadServer,
  remoteOf,
  serverTls,
  type Admitted,
  type CarrierListener,
  type Channel,
  type ListenerContext,
  type TlsOptions,
} from '@lolraft/transport-kit';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type ServerOptions as WebSocketServerOptions } from 'ws';
import { PATH, SUBPROTOCOL } from './address.js';
import { WsChannel } from './ws-channel.js';

const MAX_HEADER_BYTES = 8 * 1024;

/** A node's listener: an HTTP or HTTPS server that accepts only WebSocket upgrades to lol's subprotocol. */
export class Listener implements CarrierListener {
  readonly #context: ListenerContext;
  /** The allowed values of the `Origin` header. Browsers always send it; other clients do not. */
  readonly #origins: readonly string[];
  readonly #admission: Admission;
  readonly #server: Server;
  readonly #tlsServer: TlsServer | undefined;
  readonly #webSockets: WebSocketServer;

  constructor(context: ListenerContext, origins: readonly string[]) {
    this.#context = context;
    this.#origins = origins;
    const { tls, limits, timings } = context;
    this.#admission = new Admission({ ...limits, handshakeTimeout: timings.handshakeTimeout });
    // `Admission` enforces the timeout, from the TCP accept to the end of the handshake.
    const http = { maxHeaderSize: MAX_HEADER_BYTES, headersTimeout: 0, requestTimeout: 0 };
    this.#tlsServer = tls === undefined ? undefined : createTlsServer({ ...http, ...serverTls(tls) });
    this.#server = this.#tlsServer ?? createServer(http);
    const settings: WebSocketServerOptions & { closeTimeout: number } = {
      noServer: true,
      clientTracking: false,
      perMessageDeflate: false,
      maxPayload: limits.maxFrameBytes,
      closeTimeout: timings.closeTimeout,
      handleProtocols: () => SUBPROTOCOL,
    };
    this.#webSockets = new WebSocketServer(settings);
    this.#server.on('connection', (socket: Socket) => this.#onConnection(socket));
    this.#server.on('request', (request, response) => this.#onRequest(request, response));
    this.#server.on('upgrade', (request: IncomingMessage, socket: Socket, head: Buffer) =>
      this.#onUpgrade(request, socket, head),
    );
    this.#server.on('clientError', (error: Error, socket: Socket) => this.#onClientError(error, socket));
    this.#server.on('tlsClientError', (error: Error, socket: Socket) => this.#onClientError(error, socket));
    this.#webSockets.on('wsClientError', (error, socket, request) =>
      this.#reject(request, socket, 400, 'Bad Request', error.message),
    );
  }

  /**
   * @returns the port.
   * @throws {UnavailableError} if the address cannot be bound.
   */
  async listen(): Promise<number> {
    const { host, port } = this.#context.listen;
    try {
      await once(this.#server.listen(port, host), 'listening');
    } catch (error) {
      const reason = errorMessage(error);
      throw new UnavailableError(`cannot listen on ${host}:${String(port)}: ${reason}`, 'not_applied', error);
    }
    // Such as EMFILE at accept: the connection is lost, the listener is not.
    this.#server.on('error', (error) => this.#context.onRefused(`the listener failed: ${error.message}`, 'listener'));
    return (this.#server.address() as AddressInfo).port;
  }

  admit(channel: Channel, as: Admitted): string | undefined {
    return channel instanceof WsChannel ? this.#admission.admit(channel.socket, as) : undefined;
  }

  reload(tls: TlsOptions): void {
    if (this.#tlsServer !== undefined) reloadServer(this.#tlsServer, tls);
  }

  /** Destroys connections whose handshake has timed out. */
  tick(): void {
    this.#admission.expire(this.#context.now(), (socket) => {
      this.#context.onRefused('the handshake took too long', remoteOf(socket));
      socket.destroy();
    });
  }

  #onConnection(socket: Socket): void {
    const victim = this.#admission.arrive(socket, this.#context.now());
    if (victim === undefined) return;
    this.#context.onRefused('too many connections with a pending handshake', remoteOf(victim));
    victim.destroy();
  }

  #onRequest(_request: IncomingMessage, response: ServerResponse): void {
    response.writeHead(426, { Connection: 'Upgrade, close', Upgrade: 'websocket', 'Content-Type': 'text/plain' });
    response.end(`This is a lol node: connect a WebSocket to ${PATH} with subprotocol ${SUBPROTOCOL}.\n`);
  }

  #onUpgrade(request: IncomingMessage, socket: Socket, head: Buffer): void {
    const { origin } = request.headers;
    const offered = (request.headers['sec-websocket-protocol'] ?? '').split(',').map((each) => each.trim());
    if (request.url !== PATH) {
      this.#reject(request, socket, 404, 'Not Found', `expected path ${PATH}`);
    } else if (origin !== undefined && !this.#origins.includes(origin)) {
      // Otherwise, any web page could reach a node on loopback.
      this.#reject(request, socket, 403, 'Forbidden', 'the Origin is not allowed');
    } else if (!offered.includes(SUBPROTOCOL)) {
      this.#reject(request, socket, 400, 'Bad Request', `expected subprotocol ${SUBPROTOCOL}`);
    } else {
      this.#webSockets.handleUpgrade(request, socket, head, (ws) =>
        this.#context.onOpen(new WsChannel(ws, socket, remoteOf(socket))),
      );
    }
  }

  #reject(request: IncomingMessage, socket: Duplex, status: number, title: string, message: string): void {
    this.#context.onRefused(`not an upgrade to ${SUBPROTOCOL}: ${message}`, remoteOf(request.socket));
    const body = `${message}\n`;
    socket.once('finish', () => socket.destroy());
    socket.once('error', () => socket.destroy());
    socket.end(
      `HTTP/1.1 ${String(status)} ${title}\r\nConnection: close\r\nContent-Type: text/plain\r\n` +
        `Content-Length: ${String(Buffer.byteLength(body))}\r\n\r\n${body}`,
    );
  }

  #onClientError(error: Error, socket: Socket): void {
    // Report malformed requests, but not port scans or reset connections.
    if (!('code' in error) || error.code !== 'ECONNRESET')
      this.#context.onRefused(`malformed request: ${error.message}`, remoteOf(socket));
    socket.destroy();
  }

  /** Stops listening; resolves when the port is free and every connection that came through it has ended. */
  close(): Promise<void> {
    return new Promise((resolve) => {
      this.#server.close(() => resolve());
      this.#server.closeAllConnections();
      this.#admission.destroyPending();
    });
  }

  /** Destroys all connections that this listener has accepted. */
  destroyAll(): void {
    this.#admission.destroyAll();
  }
}
