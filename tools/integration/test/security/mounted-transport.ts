import type { LocalIdentity, TransportHandlers } from '@lolraft/raft-core';
import { type TlsOptions, WsTransport, type WsTransportOptions } from '@lolraft/transport-ws';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer, type ServerOptions } from 'node:https';

const pemsOf = ({ cert, key, ca }: TlsOptions): ServerOptions => ({ cert, key, ca }) as ServerOptions;

/** A transport on a web server, which is set up and renewed as docs/reference/transports.md says. */
export class MountedTransport extends WsTransport {
  readonly #server: Server | TlsServer;

  /** @param port Used unless the options have `listen`. */
  constructor({ listen, ...options }: WsTransportOptions, port: number) {
    const { tls } = options;
    const server = tls
      ? createTlsServer({ ...pemsOf(tls), requestCert: true, rejectUnauthorized: false })
      : createServer();
    const host = typeof listen === 'string' ? listen : `127.0.0.1:${typeof listen === 'number' ? listen : port}`;
    super({ ...options, server, advertise: `${tls ? 'wss' : 'ws'}://${host}` });
    this.#server = server;
  }

  override async start(identity: LocalIdentity, handlers: TransportHandlers): Promise<void> {
    const { port, hostname } = new URL(this.address);
    await once(this.#server.listen(Number(port), hostname), 'listening');
    await super.start(identity, handlers);
  }

  override async close(): Promise<void> {
    await super.close();
    this.#server.close().closeAllConnections();
  }
}
