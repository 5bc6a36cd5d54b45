import { UnavailableError } from '@lolraft/raft-core';
import { remoteOf, type ListenerContext, type TlsOptions } from '@lolraft/transport-kit';
import { listenFailure, reloadServer, serverTls } from '@lolraft/transport-kit/internal';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import { PATH, SUBPROTOCOL } from './address.js';
import type { UpgradeEvents, UpgradeSource } from './upgrade-source.js';

const MAX_HEADER_BYTES = 8 * 1024;

/** The transport's own HTTP or HTTPS server, which serves only upgrades. */
export class OwnServer implements UpgradeSource {
  readonly #context: ListenerContext;
  readonly #server: Server;
  readonly #tlsServer: TlsServer | undefined;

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
    // Such as EMFILE at accept: the connection is lost, the listener is not.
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
    });
  }
}
