import type { Socket } from 'node:net';
import { Writable } from 'node:stream';
import type { RawHttpRequest, RawHttpResponse } from '@lolraft/node';
import { headerBlock, type Headers } from './headers.js';
import { type Http2Stream, NO_TRAILERS, type StreamHandler } from './stream.js';

/** Serves the requests that are not gRPC. */
export interface HttpRoutes {
  /** The largest body that any route takes. */
  readonly maxBodyBytes: number;
  readonly respond: (request: RawHttpRequest) => Promise<RawHttpResponse>;
}

interface HttpCallDeps {
  readonly routes: HttpRoutes;
  readonly socket: Socket;
  readonly onFault: (error: unknown) => void;
}

/** A plain HTTP request on a stream of HTTP/2. Its route runs when the body is complete, or known to be too long. */
export class HttpCall implements StreamHandler {
  readonly #stream: Http2Stream;
  readonly #headers: Headers;
  readonly #deps: HttpCallDeps;
  readonly #ended = new AbortController();
  #parts: Buffer[] = [];
  #bodyBytes = 0;
  #hasStarted = false;
  /** The body of a response that streams. */
  #output: Writable | undefined;

  constructor(stream: Http2Stream, headers: Headers, deps: HttpCallDeps) {
    this.#stream = stream;
    this.#headers = headers;
    this.#deps = deps;
  }

  get requestBytes(): number {
    const { maxBodyBytes } = this.#deps.routes;
    const declared = Number(this.#headers.get('content-length'));
    return declared > 0 ? Math.min(declared, maxBodyBytes) : maxBodyBytes;
  }

  data(bytes: Buffer): void {
    if (this.#hasStarted) return;
    this.#parts.push(bytes);
    this.#bodyBytes += bytes.length;
    if (this.#bodyBytes > this.#deps.routes.maxBodyBytes) this.#start();
  }

  inputEnded(): void {
    if (!this.#hasStarted) this.#start();
  }

  #start(): void {
    this.#hasStarted = true;
    const headers = this.#headers;
    const parts = this.#parts;
    this.#parts = [];
    const { routes, socket, onFault } = this.#deps;
    const fields = [...headers].filter(([name]) => !name.startsWith(':'));
    routes
      .respond({
        method: headers.get(':method') ?? '',
        target: headers.get(':path') ?? '',
        headers: { host: headers.get(':authority'), ...Object.fromEntries(fields) },
        socket,
        bodyBytes: this.#bodyBytes,
        readBody: () => Promise.resolve(Buffer.concat(parts)),
        reserve: (bytes) => this.#stream.reserve(bytes),
        ended: this.#ended,
      })
      .then((response) => this.#send(response))
      .catch((error: unknown) => {
        onFault(error);
        socket.destroy();
      });
  }

  #send({ status, headers, body, stream: produce }: RawHttpResponse): void {
    const stream = this.#stream;
    const fields = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value] as const);
    stream.respond(headerBlock([[':status', String(status)], ...fields]));
    if (body.length > 0) stream.write(body);
    if (produce === undefined || stream.isClosed) {
      this.#end();
      return;
    }
    const output = new ResponseBody(stream);
    this.#output = output;
    output.on('close', () => {
      // A clean end would make a part of a backup look like all of it.
      if (!output.writableFinished) stream.abort();
      this.#end();
    });
    // As with HTTP/1, a write after the end is dropped. The output closes then.
    this.#output.on('error', () => undefined);
    produce(this.#output);
  }

  #end(): void {
    this.#stream.end(NO_TRAILERS);
    this.#ended.abort();
  }

  drained(): void {
    this.#output?.emit('drain');
  }

  closed(): void {
    this.#ended.abort();
    this.#output?.destroy();
    // A route that runs counts among the requests of its connection until it is done.
    if (!this.#hasStarted) this.#end();
  }

  stopping(): void {
    this.#output?.destroy();
  }
}

/**
 * A streamed response body. Unread data is queued and counted in the stream. A chunk waits here, with backpressure on
 * its writer, only while other streams fill the connection.
 */
export class ResponseBody extends Writable {
  readonly #stream: Http2Stream;
  /** Writes the chunk that waits. */
  #retry: (() => void) | undefined;

  constructor(stream: Http2Stream) {
    super({ highWaterMark: Number.MAX_SAFE_INTEGER });
    this.#stream = stream;
  }

  override _write(chunk: Buffer, encoding: BufferEncoding, done: () => void): void {
    if (chunk.length > 0 && this.#stream.mustDefer(chunk.length)) {
      this.#retry = () => this._write(chunk, encoding, done);
      this.#stream.defer(0, this.#wake);
      return;
    }
    if (chunk.length > 0) this.#stream.write(chunk);
    done();
  }

  /** Whether to make no more output until `drain`, because other streams fill the connection. */
  pauseIfFull(): boolean {
    const isFull = this.#stream.mustDefer(0);
    if (isFull) this.#stream.defer(0, this.#wake);
    return isFull;
  }

  readonly #wake = (): void => {
    const retry = this.#retry;
    this.#retry = undefined;
    retry?.();
    if (this.#isReady) this.emit('drain');
  };

  get #isReady(): boolean {
    return this.#retry === undefined && !this.#stream.isWaiting && !this.#stream.isClosed;
  }

  /** @returns false if the client has to read first, or is gone. */
  override write(chunk: unknown, encoding?: BufferEncoding | WriteCallback, done?: WriteCallback): boolean {
    if (typeof encoding === 'string') super.write(chunk, encoding, done);
    else super.write(chunk, encoding ?? done);
    return this.#isReady;
  }
}

type WriteCallback = (error: Error | null | undefined) => void;
