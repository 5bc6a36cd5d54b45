import type { RaftClientOptions } from '@lolraft/raft-client';
import { type ClientTlsOptions, WsClientTransport } from '@lolraft/transport-ws';
import { KvsClient } from './client/kvs-client.js';

export interface ConnectOptions extends Omit<RaftClientOptions, 'transport' | 'endpoints'> {
  /** For `wss:` addresses: the authority to trust, and the client's own certificate if the nodes require one. */
  readonly tls?: ClientTlsOptions | undefined;
}

/**
 * Makes a client that uses WebSockets. It connects at its first call. Only for Node.
 * @param addresses of one or more nodes, such as `ws://127.0.0.1:7001`. The client learns the others.
 * @throws {InvalidArgumentError} if an address or option can never work.
 */
export function connect(addresses: string | readonly string[], { tls, ...options }: ConnectOptions = {}): KvsClient {
  const transport = new WsClientTransport(tls === undefined ? {} : { tls });
  return new KvsClient({ ...options, transport, endpoints: [addresses].flat() });
}
