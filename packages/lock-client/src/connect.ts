import { type ClientTlsOptions, WsClientTransport } from '@lolraft/transport-ws';
import { LockClient } from './client/lock-client.js';
import type { LockClientOptions } from './client/options.js';

export interface ConnectOptions extends Omit<LockClientOptions, 'transport' | 'endpoints'> {
  /** The certificates for `wss:` addresses. */
  readonly tls?: ClientTlsOptions | undefined;
}

/**
 * Makes a client that uses WebSockets. It connects at its first call. Only for Node.
 * @param addresses of one or more nodes, such as `ws://127.0.0.1:7001`. The client learns the others.
 * @throws {InvalidArgumentError} if an address or option can never work.
 */
export function connect(addresses: string | readonly string[], { tls, ...options }: ConnectOptions = {}): LockClient {
  const transport = new WsClientTransport(tls === undefined ? {} : { tls });
  return new LockClient({ ...options, transport, endpoints: [addresses].flat() });
}
