import type { ClientTransport, Transport } from '@lolraft/raft-core';
import { GrpcClientTransport, GrpcTransport, type GrpcTransportOptions } from '@lolraft/transport-grpc';
import {
  WsClientTransport,
  WsTransport,
  type ClientTlsOptions,
  type ReloadOptions,
  type WsTransportOptions,
} from '@lolraft/transport-ws';

/** Options that every transport has. */
export type NodeOptions = WsTransportOptions & GrpcTransportOptions;
export type NodeTransport = Transport & { reload(options: ReloadOptions): void };
export type Dialler = ClientTransport & { reload(tls: ClientTlsOptions): void };

/** A transport whose security is tested. The scenarios are the same over each. */
export interface TransportUnderTest {
  readonly name: string;
  readonly plain: string;
  readonly secure: string;
  /** The ALPN protocol names. */
  readonly protocols: readonly string[];
  /** The first bytes of a valid connection, after the TLS handshake. */
  readonly opening: string;
  node(options: NodeOptions): NodeTransport;
  client(tls?: ClientTlsOptions): Dialler;
}

/** Long enough that valid clients do not time out on a busy machine. */
const timings = { handshakeTimeout: 120_000 };

export const TRANSPORTS: readonly TransportUnderTest[] = [
  {
    name: 'WebSockets',
    plain: 'ws',
    secure: 'wss',
    protocols: ['http/1.1'],
    opening: 'GET /lol HTTP/1.1\r\nHost: node\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n',
    node: (options) => new WsTransport(options),
    client: (tls) => new WsClientTransport({ timings, ...(tls === undefined ? undefined : { tls }) }),
  },
  {
    name: 'gRPC',
    plain: 'grpc',
    secure: 'grpcs',
    protocols: ['h2'],
    opening: 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n',
    node: (options) => new GrpcTransport({ reflection: false, ...options }),
    client: (tls) => new GrpcClientTransport({ timings, ...(tls === undefined ? undefined : { tls }) }),
  },
];
