import {
  Client,
  Metadata,
  status,
  type ChannelOptions,
  type ClientDuplexStream,
  type StatusObject,
} from '@grpc/grpc-js';
import type { DialTls, Opening, OpeningEvents } from '@lolraft/transport-kit';
import type { Socket } from 'node:net';
import { hostPort, type Destination } from '../address.js';
import type { StreamCodec } from '../stream-codec.js';
import type { BytesMethod } from '../methods.js';
import { StreamChannel } from '../stream-channel.js';
import { ROUTE, targetOf, type Route } from './lol-resolver.js';
import { SocketCredentials } from './socket-credentials.js';

export interface StreamOpeningOptions {
  readonly destination: Destination;
  readonly tls: DialTls;
  readonly method: BytesMethod;
  readonly codec: StreamCodec;
  readonly channel: ChannelOptions;
  /** The time limit of a graceful close, in milliseconds. */
  readonly closeTimeout: number;
  /** Sent with the request headers, without waiting for those of the response. */
  readonly firstFrame?: Uint8Array | undefined;
}

/** Why a stream did not open. */
export class StreamRefused extends Error {
  readonly status: status;

  /** @param cause The socket error, if any. */
  constructor({ code, details }: StatusObject, cause: unknown) {
    // grpc-js appends this label even if it has no note.
    super(details === '' ? `status ${String(code)}` : details.replace(/\.? Resolution note: *$/, ''), { cause });
    this.name = 'StreamRefused';
    this.status = code;
  }
}

/** One attempt to open a stream on a new connection. It succeeds when the response headers arrive. */
export class StreamOpening implements Opening {
  readonly ended: Promise<void>;
  readonly #abort = new AbortController();
  readonly #client: Client;
  readonly #call: ClientDuplexStream<Uint8Array, Uint8Array>;
  readonly #sockets = new Set<Socket>();
  readonly #closeTimeout: number;
  readonly #events: OpeningEvents;
  #resolveEnded: () => void = () => undefined;
  #socket: Socket | undefined;
  #socketError: unknown;
  #channel: StreamChannel | undefined;
  #terminated = false;
  #isOver = false;
  #destroyTimer: NodeJS.Timeout | undefined;
  #headers: Metadata | undefined;

  constructor(options: StreamOpeningOptions, events: OpeningEvents) {
    const { destination, tls, method, codec, channel } = options;
    this.#events = events;
    this.#closeTimeout = options.closeTimeout;
    this.ended = new Promise((resolve) => (this.#resolveEnded = resolve));
    const authority = hostPort(destination);
    const route: Route = { host: destination.host, port: destination.port, signal: this.#abort.signal };
    const credentials = new SocketCredentials(destination, tls, (socket) => this.#onSocket(socket));
    this.#client = new Client(targetOf(authority), credentials, { ...channel, [ROUTE]: route });
    this.#call = this.#client.makeBidiStreamRequest(
      method.path,
      method.requestSerialize,
      method.responseDeserialize,
      new Metadata(),
      {},
    );
    if (options.firstFrame !== undefined) this.#call.write(codec.frame(options.firstFrame));
    this.#call.once('metadata', (headers) => {
      this.#headers = headers;
      this.#onOpen(authority, codec);
    });
    this.#call.once('status', (end) => this.#onStatus(end, credentials.tlsError));
    // The `status` event reports the same failure.
    this.#call.on('error', () => undefined);
  }

  /** Whether the response has this header. Valid once the stream is open. */
  hasHeader(name: string): boolean {
    return (this.#headers?.get(name).length ?? 0) > 0;
  }

  #onSocket(socket: Socket): void {
    if (this.#terminated) socket.destroy();
    this.#socket = socket;
    this.#sockets.add(socket);
    socket.once('error', (error) => (this.#socketError ??= error));
    socket.once('close', () => {
      this.#sockets.delete(socket);
      this.#endIfOver();
    });
  }

  #onOpen(remote: string, codec: StreamCodec): void {
    if (this.#terminated || this.#isOver) return;
    const call = this.#call;
    this.#channel = new StreamChannel(
      call,
      {
        remote,
        socket: this.#socket,
        ended: this.ended,
        end: () => {
          // Without a goodbye message, `end` is only a half-close, so cancel the call too.
          if (codec.goodbye(0, '') === undefined) call.once('finish', () => call.cancel());
          call.end();
        },
        acknowledgeClose: () => call.end(),
        terminate: () => this.terminate(),
      },
      codec,
    );
    this.#events.onOpen(this.#channel);
  }

  #onStatus(end: StatusObject, tlsError: unknown): void {
    this.#isOver = true;
    this.#client.close();
    if (this.#channel !== undefined) this.#channel.streamEnded(end.code === status.OK ? '' : end.details);
    else if (!this.#terminated) {
      const refused = new StreamRefused(end, tlsError ?? this.#socketError);
      this.#events.onFailed(refused.message, refused);
    }
    if (this.#sockets.size > 0) this.#destroyTimer = setTimeout(() => this.#destroy(), this.#closeTimeout);
    this.#endIfOver();
  }

  #endIfOver(): void {
    if (!this.#isOver || this.#sockets.size > 0) return;
    clearTimeout(this.#destroyTimer);
    this.#resolveEnded();
  }

  #destroy(): void {
    // The signal destroys sockets that are still connecting, and the loop destroys the others.
    this.#abort.abort();
    for (const socket of this.#sockets) socket.destroy();
  }

  terminate(): void {
    if (this.#terminated) return;
    this.#terminated = true;
    this.#call.cancel();
    this.#client.close();
    this.#destroy();
  }
}
