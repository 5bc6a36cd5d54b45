import { RaftClient } from '@lolraft/raft-client';
import { checkOptionNames, InvalidArgumentError, type OptionNames } from '@lolraft/raft-core';
import { WsClientTransport, type ClientTlsOptions } from '@lolraft/transport-ws';

export interface ConnectOptions {
  /** Timeout in milliseconds of calls that have none of their own: 10,000. */
  readonly timeout?: number;
  /** For `wss:` addresses. */
  readonly tls?: ClientTlsOptions;
  /** Token to send with every call, if the nodes have an access policy. */
  readonly credential?: string;
}

const NAMES: OptionNames<ConnectOptions> = { timeout: true, tls: true, credential: true };

/**
 * Makes the client below `connect`, for any form of app. It connects at its first call.
 * @throws {InvalidArgumentError} if an address or option can never work.
 */
export function openClient(addresses: string | readonly string[], options: ConnectOptions): RaftClient {
  checkOptionNames('connect', options, NAMES, { only: true });
  const { tls, timeout, credential } = options;
  const transport = new WsClientTransport(tls === undefined ? {} : { tls });
  if (typeof addresses !== 'string' && !Array.isArray(addresses))
    throw new InvalidArgumentError('connect needs the address of a node, or a list of them');
  const endpoints: readonly string[] = typeof addresses === 'string' ? [addresses] : addresses;
  for (const endpoint of endpoints) transport.checkAddress(endpoint);
  return new RaftClient({
    ...{ transport, endpoints },
    ...(timeout === undefined ? undefined : { timeout }),
    ...(credential === undefined ? undefined : { credential }),
  });
}
