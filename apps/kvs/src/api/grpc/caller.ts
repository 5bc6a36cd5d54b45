import type { Socket } from 'node:net';
import type { PeerCertificate } from 'node:tls';
import { certificateOf } from '@lolraft/node/internal';
import type { Headers } from '../http2/headers.js';
import type { GrpcCaller } from './contract.js';

/** The client at the other end of a connection. */
export class Peer {
  readonly #socket: Socket;
  #certificate: PeerCertificate | undefined;
  #hasReadCertificate = false;

  constructor(socket: Socket) {
    this.#socket = socket;
  }

  /** Cached, because reading the certificate takes longer than many calls do. */
  get certificate(): PeerCertificate | undefined {
    if (!this.#hasReadCertificate) this.#certificate = certificateOf(this.#socket);
    this.#hasReadCertificate = true;
    return this.#certificate;
  }
}

/** The caller of one call. Properties that few methods use are created lazily. */
export class SocketCaller implements GrpcCaller {
  readonly headers: Headers;
  readonly #peer: Peer;
  #cancellation: AbortController | undefined;
  #isCancelled = false;

  constructor(headers: Headers, peer: Peer) {
    this.headers = headers;
    this.#peer = peer;
  }

  get certificate(): PeerCertificate | undefined {
    return this.#peer.certificate;
  }

  get connection(): object {
    return this.#peer;
  }

  get gone(): AbortSignal {
    this.#cancellation ??= new AbortController();
    if (this.#isCancelled) this.#cancellation.abort();
    return this.#cancellation.signal;
  }

  /** Marks the call as cancelled or timed out. */
  cancel(): void {
    this.#isCancelled = true;
    this.#cancellation?.abort();
  }
}
