import { status } from '@grpc/grpc-js';
import type { DialTls, Opening, OpeningEvents } from '@lolraft/transport-kit';
import http2 from 'node:http2';
import net from 'node:net';
import { unescape as percentDecode } from 'node:querystring';
import tls from 'node:tls';
import { hostPort, type Destination } from '../address.js';
import type { BytesMethod } from '../methods.js';
import type { DialOptions } from '../settings.js';
import { StreamChannel } from '../stream-channel.js';
import type { StreamCodec } from '../stream-codec.js';
import { MessageStream } from './message-stream.js';
import { isTransientStatus } from '@lolraft/transport-kit/client/internal';

const CONTENT_TYPE = 'application/grpc';
const DROPPED = 'the connection was dropped';

export interface StreamOpeningOptions {
  readonly destination: Destination;
  readonly tls: DialTls;
  readonly method: BytesMethod;
  readonly codec: StreamCodec;
  readonly channel: DialOptions;
  /** The user agent. Default: that of a client. */
  readonly dialler?: string;
  /** The time limit of a graceful close, in milliseconds. */
  readonly closeTimeout: number;
  /** Sent with the request headers, without waiting for those of the response. */
  readonly firstFrame?: Uint8Array | undefined;
}

/** Why a stream did not open. */
export class StreamRefused extends Error {
  /** Whether a retry may succeed. False for a failure of TLS, and for another kind of server. */
  readonly isTransient: boolean;

  constructor(message: string, isTransient: boolean, cause?: unknown) {
    super(message, { cause });
    this.name = 'StreamRefused';
    this.isTransient = isTransient;
  }
}

/**
 * One attempt to open a stream on a new connection. It succeeds when the response headers arrive.
 *
 * It uses `node:http2`, because the client of grpc-js waits a round trip for the server's settings, hides its socket,
 * and cannot abort a dial.
 */
export class StreamOpening implements Opening {
  readonly ended: Promise<void>;
  readonly #options: StreamOpeningOptions;
  readonly #events: OpeningEvents;
  readonly #socket: net.Socket;
  #session: http2.ClientHttp2Session | undefined;
  #stream: http2.ClientHttp2Stream | undefined;
  #channel: StreamChannel | undefined;
  #headers: http2.IncomingHttpHeaders = {};
  #isTerminated = false;
  #isOver = false;
  #destroyTimer: NodeJS.Timeout | undefined;

  constructor(options: StreamOpeningOptions, events: OpeningEvents) {
    this.#options = options;
    this.#events = events;
    this.#socket = openSocket(options, () => this.#request()).on('error', this.#onError);
    this.ended = new Promise((resolve) =>
      this.#socket.once('close', () => {
        this.#end(DROPPED, true);
        clearTimeout(this.#destroyTimer);
        resolve();
      }),
    );
  }

  /** Whether the response has this header. Valid once the stream is open. */
  hasHeader(name: string): boolean {
    return this.#headers[name] !== undefined;
  }

  #request(): void {
    if (this.#socket.destroyed) return;
    const { destination, method, codec, channel, firstFrame, dialler = 'lol (client)' } = this.#options;
    const { windowBytes, compression } = channel;
    // The host of this URL is not used, and a URL cannot hold every host, such as an IPv6 address with a zone.
    const session = http2.connect(`${destination.secure ? 'https' : 'http'}://localhost`, {
      createConnection: () => this.#socket,
      settings: { initialWindowSize: windowBytes, enablePush: false },
      // The window and the send queue bound the memory.
      maxSessionMemory: Number.MAX_SAFE_INTEGER,
    });
    this.#session = session.on('error', this.#onError).once('connect', () => {
      if (!session.destroyed) session.setLocalWindowSize(windowBytes);
    });
    const stream = session.request({
      ':method': 'POST',
      ':authority': hostPort(destination),
      ':path': method.path,
      'content-type': CONTENT_TYPE,
      te: 'trailers',
      'user-agent': dialler,
      'grpc-accept-encoding': 'identity',
      'grpc-encoding': compression,
    });
    this.#stream = stream;
    const messages = new MessageStream(stream, channel);
    let reason = DROPPED;
    const onEnd = (): void => this.#end(reason, true);
    stream.on('error', this.#onError).once('end', onEnd).once('close', onEnd);
    stream.once('trailers', (trailers: http2.IncomingHttpHeaders) => (reason = statusText(trailers)));
    stream.once('response', (headers) => this.#onResponse(headers, messages));
    if (firstFrame !== undefined) messages.write(codec.frame(firstFrame));
  }

  #onResponse(headers: http2.IncomingHttpHeaders, messages: MessageStream): void {
    if (this.#isTerminated || this.#isOver) return;
    this.#headers = headers;
    const httpStatus = Number(headers[':status']);
    if (headers['grpc-status'] !== undefined)
      this.#end(
        statusText(headers) || 'the stream has ended at once',
        headers['grpc-status'] === String(status.UNAVAILABLE),
      );
    else if (httpStatus !== 200 || headers['content-type']?.startsWith(CONTENT_TYPE) !== true)
      this.#end(`the response is not gRPC: HTTP status ${httpStatus}`, isTransientStatus(httpStatus));
    else this.#open(messages);
  }

  #open(messages: MessageStream): void {
    const { destination, codec } = this.#options;
    // Without a goodbye message, `end` is only a half-close, so cancel the call too.
    const cancel = codec.goodbye(0, '') === undefined ? () => this.#end('cancelled', true) : undefined;
    const side = {
      remote: hostPort(destination),
      socket: this.#socket,
      ended: this.ended,
      end: () => messages.end(cancel),
      acknowledgeClose: () => messages.end(),
      terminate: () => this.terminate(),
    };
    this.#channel = new StreamChannel(messages, side, codec);
    messages.startReading();
    this.#events.onOpen(this.#channel);
  }

  readonly #onError = (error: NodeJS.ErrnoException): void => {
    const { code = '', message } = error;
    // Codes of the network are those like ECONNREFUSED. A server that closes resets its new streams.
    this.#end(message || code, /^E(?!RR_|PROTO)|^ERR_HTTP2_STREAM_/.test(code), error);
  };

  #end(reason: string, isTransient: boolean, cause?: unknown): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#destroyTimer = setTimeout(() => this.terminate(), this.#options.closeTimeout);
    // Deferred, because this may run within a callback of nghttp2.
    setImmediate(() => {
      this.#stream?.resume().close(http2.constants.NGHTTP2_CANCEL);
      this.#session?.close();
    });
    if (this.#channel !== undefined) this.#channel.streamEnded(reason);
    else if (!this.#isTerminated) this.#events.onFailed(reason, new StreamRefused(reason, isTransient, cause));
  }

  terminate(): void {
    this.#isTerminated = true;
    this.#socket.destroy();
  }
}

/** `onReady` is called once the server's certificate is checked, so that nothing is sent before. */
function openSocket(
  { destination, tls: { secureContext, servername } }: StreamOpeningOptions,
  onReady: () => void,
): net.Socket {
  const { host, port, secure } = destination;
  if (!secure) return net.connect({ host, port }, onReady);
  const options: tls.ConnectionOptions = { host, port, ALPNProtocols: ['h2'], ...(secureContext && { secureContext }) };
  // SNI must not be an IP address (RFC 6066), but the certificate is still checked against `host`.
  if (servername !== undefined || net.isIP(host) === 0) options.servername = servername ?? host;
  return tls.connect(options, () => process.nextTick(onReady));
}

/** Empty for the status OK. */
function statusText({ 'grpc-status': code, 'grpc-message': message = '' }: http2.IncomingHttpHeaders): string {
  if (code === String(status.OK)) return '';
  return percentDecode(String(message)) || `status ${String(code)}`;
}
