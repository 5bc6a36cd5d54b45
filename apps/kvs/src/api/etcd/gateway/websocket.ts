import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { HttpError } from '@lolraft/node';
import { type WebSocket, WebSocketServer } from 'ws';
import { CHECK_INTERVAL_MS, KEEP_ALIVE_MS, RESPONSE_TIMEOUT_CHECKS } from '../../http2/timeouts.js';
import { RequestTimer } from '../../http2/request-timer.js';
import { MemoryAccount, type MemoryBudget } from '../../memory/memory-budget.js';
import { Peer } from '../../grpc/caller.js';
import type { Caller, EtcdStream } from '../contract.js';
import { etcdError } from '../errors.js';
import { bearer, MAX_STREAM_REQUEST, pathsOf, streamRequests } from './gateway.js';
import { JsonStream, type TextOutput } from './json-stream.js';
import type { EtcdService } from '../service.js';

/** With more unsent bytes, a connection is not read, and its call gets backpressure. */
const BACKPRESSURE_BYTES = 64 * 1024;
/** The header and mask of a client's ping or pong. */
const CONTROL_HEADER_BYTES = 6;
/** Each fragment of a message, and each read of an unfinished frame, costs a buffer. */
const FRAGMENT_LIMITS = { maxFragments: 256, maxBufferedChunks: 1_024 };

type Service = Pick<EtcdService, 'streams' | 'open' | 'failureOf'>;

/** etcd's JSON streams over WebSocket: a connection is one call, and a message is one request or response. */
export class EtcdWebSockets {
  readonly #service: Service;
  readonly #memory: MemoryBudget;
  readonly #streams: ReadonlyMap<string, EtcdStream>;
  readonly #calls = new Set<WebSocketCall>();
  readonly #checks: NodeJS.Timeout;
  readonly #server = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: MAX_STREAM_REQUEST,
    ...FRAGMENT_LIMITS,
    // One message in each turn of the event loop, and no pongs for a client that does not read.
    allowSynchronousEvents: false,
    autoPong: false,
  });

  /** @param checkInterval Milliseconds between checks of the timeouts, which are multiples of it. */
  constructor(service: Service, memory: MemoryBudget, checkInterval = CHECK_INTERVAL_MS) {
    this.#service = service;
    this.#memory = memory;
    this.#streams = new Map(service.streams.flatMap((stream) => pathsOf(stream).map((path) => [path, stream])));
    this.#checks = setInterval(() => {
      for (const call of this.#calls) call.checkTimeouts();
    }, checkInterval).unref();
  }

  /** @throws {HttpError} 404 */
  accept(request: IncomingMessage, head: Buffer): void {
    const { url = '', headers, socket } = request;
    const stream = this.#streams.get(url.split('?')[0] ?? '');
    if (stream === undefined) throw new HttpError(404, 'WebSocket is only for streams, such as /v3/watch');
    // A browser can set no other header.
    const token = /^Bearer[, ]\s*(\S+)$/.exec(headers['sec-websocket-protocol'] ?? '')?.[1];
    if (token !== undefined) headers['sec-websocket-protocol'] = 'Bearer';
    this.#server.handleUpgrade(request, socket, head, (webSocket) => {
      const gone = new AbortController();
      const caller: Caller = {
        authorization: bearer(token ?? headers.authorization),
        certificate: new Peer(socket).certificate,
        isCertified: false,
        needsLeader: false,
        gone: gone.signal,
      };
      const json = new JsonStream(this.#service, stream, caller);
      const call = new WebSocketCall({ webSocket, socket, json, stream, memory: this.#memory });
      this.#calls.add(call);
      webSocket.once('close', () => {
        this.#calls.delete(call);
        gone.abort();
      });
    });
  }

  /** Takes no more connections, and ends all calls. */
  close(): void {
    clearInterval(this.#checks);
    this.#server.close();
    for (const call of this.#calls) call.stop();
  }
}

interface WebSocketCallDeps {
  readonly webSocket: WebSocket;
  readonly socket: Socket;
  readonly json: JsonStream;
  readonly stream: EtcdStream;
  readonly memory: MemoryBudget;
}

/** One connection, with the memory accounts and timeouts of an HTTP/2 connection. */
class WebSocketCall implements TextOutput {
  readonly #webSocket: WebSocket;
  readonly #json: JsonStream;
  /** Accounts for the bytes received since the last complete message. */
  readonly #input: MemoryAccount;
  readonly #output: MemoryAccount;
  #timer: RequestTimer | undefined;
  #stalledChecks = 0;

  constructor({ webSocket, socket, json, stream, memory }: WebSocketCallDeps) {
    this.#webSocket = webSocket;
    this.#json = json;
    const evict = (): void => webSocket.terminate();
    const input = new MemoryAccount(memory, 'requests', evict);
    this.#input = input;
    this.#output = new MemoryAccount(memory, 'responses', evict);
    const release = (bytes: number): void => {
      input.add(-Math.min(bytes, input.bytes));
      if (input.bytes === 0) this.#timer = undefined;
    };
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    socket.prependListener('data', ({ length }: Buffer) => {
      if (input.allows(length)) input.add(length);
      else webSocket.terminate();
    });
    webSocket.on('message', (message: Buffer) => {
      release(Infinity);
      json.receive(() => streamRequests(stream, message));
    });
    webSocket.on('ping', (payload) => {
      release(payload.length + CONTROL_HEADER_BYTES);
      if (webSocket.bufferedAmount <= BACKPRESSURE_BYTES) webSocket.pong(payload);
    });
    webSocket.on('pong', (payload) => release(payload.length + CONTROL_HEADER_BYTES));
    // The client has broken the protocol or a limit, and gets that as the code of the close.
    webSocket.on('error', () => undefined);
    webSocket.on('close', () => release(Infinity));
    json.attach(this);
  }

  write(text: string, endsMessage: boolean): boolean {
    const [webSocket, output] = [this.#webSocket, this.#output];
    if (!output.allows(text.length)) webSocket.terminate();
    if (webSocket.readyState !== webSocket.OPEN) return false;
    output.add(text.length);
    // The callback also runs if the write fails, in which case the connection closes.
    webSocket.send(text, { fin: endsMessage }, () => this.#sent(text.length));
    if (output.bytes > BACKPRESSURE_BYTES) webSocket.pause();
    return !webSocket.isPaused;
  }

  #sent(bytes: number): void {
    this.#output.add(-bytes);
    this.#stalledChecks = 0;
    if (this.#output.bytes > 0 || !this.#webSocket.isPaused) return;
    this.#webSocket.resume();
    this.#json.drained();
  }

  /** The call has its connection to itself. */
  pauseIfFull(): boolean {
    return false;
  }

  end(): void {
    this.#webSocket.close(1_000);
  }

  checkTimeouts(): void {
    const { bytes } = this.#input;
    const isLate =
      this.#output.bytes > 0
        ? ++this.#stalledChecks > RESPONSE_TIMEOUT_CHECKS
        : bytes > 0 && (this.#timer ??= new RequestTimer()).isLate(bytes);
    if (isLate) this.#webSocket.terminate();
  }

  /** Sends the reason and closes the connection, without waiting for the client to read it. */
  stop(): void {
    this.#json.fail(etcdError('stopped'));
    this.#webSocket.terminate();
  }
}
