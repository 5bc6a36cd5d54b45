import { CallCredentials, ChannelCredentials, type experimental } from '@grpc/grpc-js';
import type { DialTls } from '@lolraft/transport-kit';
import { isIP, type Socket } from 'node:net';
import { connect, type ConnectionOptions } from 'node:tls';
import type { Destination } from '../address.js';

/** The server has closed the connection during the TLS handshake, without an error. */
export class ClosedBeforeTls extends Error {}

/**
 * Credentials that set up TLS themselves, to expose the socket: its peer certificate, byte count and close event. The
 * methods with an underscore are the internal credentials interface of grpc-js.
 */
export class SocketCredentials extends ChannelCredentials {
  readonly #destination: Destination;
  readonly #tls: DialTls;
  readonly #onSocket: (socket: Socket) => void;
  /** grpc-js reports only the text of this error. */
  tlsError: unknown;

  constructor(destination: Destination, tls: DialTls, onSocket: (socket: Socket) => void) {
    super();
    this.#destination = destination;
    this.#tls = tls;
    this.#onSocket = onSocket;
  }

  _isSecure(): boolean {
    return this.#destination.secure;
  }

  _equals(other: ChannelCredentials): boolean {
    return other === this;
  }

  _createSecureConnector(): experimental.SecureConnector {
    return {
      connect: async (socket) => {
        this.#onSocket(socket);
        if (!this.#destination.secure) return { socket, secure: false };
        const secured = await this.#secure(socket).catch((error: unknown) => {
          this.tlsError = error;
          throw error;
        });
        this.#onSocket(secured);
        return { socket: secured, secure: true };
      },
      waitForReady: async () => undefined,
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy: () => undefined,
    };
  }

  #secure(socket: Socket): Promise<Socket> {
    const { host } = this.#destination;
    const { secureContext, servername } = this.#tls;
    const options: ConnectionOptions = { socket, host, ALPNProtocols: ['h2'], ...(secureContext && { secureContext }) };
    // SNI must not be an IP address (RFC 6066), but the certificate is still checked against `host`.
    if (servername !== undefined || isIP(host) === 0) options.servername = servername ?? host;
    return new Promise((resolve, reject) => {
      const secured = connect(options, () => resolve(secured));
      secured.on('error', reject);
      secured.once('close', () => reject(new ClosedBeforeTls('the connection was closed before TLS was set up')));
    });
  }
}
