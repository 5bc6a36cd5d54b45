import { type ClientTransport, UnavailableError } from '@lolraft/raft-core';

/**
 * Dials only addresses with TLS. A node that has been switched to TLS still knows the former addresses of other hosts,
 * and must not send its token to them in plain text.
 */
export function tlsOnly(transport: ClientTransport): ClientTransport {
  return {
    connect: (address, options) =>
      /^(wss|grpcs):/.test(address)
        ? transport.connect(address, options)
        : Promise.reject(new UnavailableError(`a node with TLS does not connect to ${address}`, 'not_applied')),
  };
}
