import { once } from 'node:events';
import { duplexPair } from 'node:stream';
import { connect, createServer, type TLSSocket } from 'node:tls';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { TlsOptions } from '@lolraft/transport-kit';
import { dialTls, serverTls } from '@lolraft/transport-kit/internal';

/**
 * Makes a handshake in memory, with the TLS settings of a node. Only that applies all the limits that an authority of
 * another program may have: its dates, names, purposes and key size.
 * @param isNode Whether the certificate must also be accepted from a server.
 * @throws {InvalidArgumentError}
 */
export async function tryHandshake(tls: TlsOptions, isNode: boolean): Promise<void> {
  const [near, far] = duplexPair();
  try {
    const server = createServer(serverTls(tls));
    const options = { ...dialTls(tls), rejectUnauthorized: isNode, checkServerIdentity: () => undefined };
    const accepted = new Promise<TLSSocket>((resolve, reject) => {
      server.on('secureConnection', resolve).on('tlsClientError', reject).emit('connection', far);
    });
    const [socket] = await Promise.all([accepted, once(connect({ ...options, socket: near }), 'secureConnect')]);
    if (!socket.authorized) throw new InvalidArgumentError(String(socket.authorizationError));
  } catch (error) {
    throw new InvalidArgumentError(
      `nothing was written, because a node with this ca.pem would refuse the certificate: ${errorMessage(error)}`,
    );
  } finally {
    near.destroy();
    far.destroy();
  }
}
