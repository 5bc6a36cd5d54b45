import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import fc from 'fast-check';
import { once } from 'node:events';
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  constants,
  type IncomingHttpHeaders,
} from 'node:http2';
import { type AddressInfo, connect as connectSocket, createServer, type Server } from 'node:net';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, it } from 'mocha';
import type { GrpcMethod, GrpcResponseSink, GrpcStreamMethod } from '../../src/api/grpc/contract.js';
import { withPrefix } from '../../src/api/grpc/messages.js';
import { GrpcServer } from '../../src/api/grpc/server.js';
import { GrpcError, GrpcStatus } from '../../src/api/grpc/status.js';
import { DEFAULT_FRAME_BYTES, FrameType, PREFACE } from '../../src/api/http2/frames.js';
import { FrameOutput } from '../../src/api/http2/output.js';

const MAX_REQUEST = 3_000_000;

interface CallResult {
  readonly status: number;
  readonly message: string;
  readonly body: Buffer;
}

/** Reads the response to a call with Node's HTTP/2 client. */
async function responseOf(stream: ClientHttp2Stream): Promise<CallResult> {
  const parts: Buffer[] = [];
  let fields: IncomingHttpHeaders = {};
  stream.on('response', (headers) => (fields = { ...fields, ...headers }));
  stream.on('trailers', (trailers) => (fields = { ...fields, ...trailers }));
  stream.on('data', (part: Buffer) => parts.push(part));
  await once(stream, 'close');
  const message = decodeURIComponent(String(fields['grpc-message'] ?? ''));
  return { status: Number(fields['grpc-status'] ?? -1), message, body: Buffer.concat(parts) };
}

describe('the gRPC server', () => {
  let grpc: GrpcServer;
  let server: Server;
  let client: ClientHttp2Session;
  let faults: unknown[];
  let reader: GrpcResponseSink | undefined;
  let drained = 0;
  let hasEnded = false;
  /** Finishes the calls of `/test/Wait`. */
  let finish: (response: Uint8Array) => void;

  beforeEach(async () => {
    faults = [];
    reader = undefined;
    drained = 0;
    hasEnded = false;
    const waited = new Promise<Uint8Array>((resolve) => (finish = resolve));
    grpc = new GrpcServer({
      methods: new Map<string, GrpcMethod | GrpcStreamMethod>([
        ['/test/Echo', { handle: (message) => Promise.resolve(message) }],
        ['/test/Wait', { handle: () => waited }],
        [
          '/test/Repeat',
          { handle: (message) => Promise.resolve(Buffer.alloc(Buffer.from(message).readUInt32BE(), 'x')) },
        ],
        ['/test/Fail', { handle: () => Promise.reject(new GrpcError(GrpcStatus.NOT_FOUND, '100 % “nothing”\n')) }],
        [
          '/test/Talk',
          {
            open: (_, to) => {
              reader = to;
              return {
                receive: (message) => void to.send(message),
                inputEnded: () => to.end(),
                drained: () => drained++,
                end: () => (hasEnded = true),
              };
            },
          },
        ],
      ]),
      maxRequestBytes: MAX_REQUEST,
      failureOf: (error) =>
        error instanceof GrpcError ? error : { code: GrpcStatus.INTERNAL, message: String(error) },
      stopped: () => new GrpcError(GrpcStatus.UNAVAILABLE, 'stopped'),
      onFault: (error) => faults.push(error),
    });
    server = createServer((socket) => grpc.accept(socket)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    client = connect(`http://127.0.0.1:${port()}`);
    client.on('error', () => undefined);
  });
  afterEach(async () => {
    client.destroy();
    grpc.destroy();
    server.close();
    await once(server, 'close');
    expect(faults).to.deep.equal([]);
  });

  const port = (): number => (server.address() as AddressInfo).port;
  const begin = (path: string, headers: Readonly<Record<string, string>> = {}): ClientHttp2Stream =>
    client.request({
      ':method': 'POST',
      ':path': path,
      'content-type': 'application/grpc',
      te: 'trailers',
      ...headers,
    });
  const call = (path: string, body: Uint8Array, headers?: Readonly<Record<string, string>>): Promise<CallResult> => {
    const stream = begin(path, headers);
    stream.end(body);
    return responseOf(stream);
  };
  const number = (value: number): Uint8Array => {
    const bytes = Buffer.alloc(4);
    bytes.writeUInt32BE(value);
    return withPrefix(bytes);
  };

  it('serves calls with messages of any length and chunking', async () => {
    for (const length of [0, 1, DEFAULT_FRAME_BYTES, MAX_REQUEST]) {
      const message = withPrefix(Buffer.alloc(length, 'long'));
      expect(await call('/test/Echo', message)).to.deep.equal({ status: 0, message: '', body: message });
    }
    const stream = begin('/test/Echo');
    const pendingResponse = responseOf(stream);
    const message = withPrefix(Buffer.from('by letter'));
    for (const byte of message) await new Promise((resolve) => stream.write(Buffer.of(byte), resolve));
    stream.end();
    expect((await pendingResponse).body).to.deep.equal(message);
  });

  it('fails a stream whose last message is truncated', async () => {
    const hello = withPrefix(Buffer.from('hello'));
    for (const length of [2, 7]) {
      const result = await call('/test/Talk', Buffer.concat([hello, hello.subarray(0, length)]));
      expect(result).to.deep.equal({ status: GrpcStatus.INTERNAL, message: 'the request is incomplete', body: hello });
    }
  });

  it('refuses what it cannot serve, and says why', async () => {
    const hello = withPrefix(Buffer.from('hello'));
    const refused = async (path: string, body: Uint8Array, headers?: Record<string, string>): Promise<string> => {
      const { status, message } = await call(path, body, headers);
      return `${status} ${message}`;
    };
    expect(await refused('/test/Fail', hello)).to.equal('5 100 % “nothing”\n');
    expect(await refused('/test/Other', hello)).to.equal('12 there is no method /test/Other');
    expect(await refused('/test/Echo', Buffer.from([1, 0, 0, 0, 0]))).to.equal(
      '12 a compressed message needs grpc-encoding: gzip',
    );
    expect(await refused('/test/Echo', Buffer.alloc(0))).to.equal('13 the request is incomplete');
    expect(await refused('/test/Echo', hello.subarray(0, 7))).to.equal('13 the request is incomplete');
    expect(await refused('/test/Echo', Buffer.concat([hello, hello]))).to.equal('13 more than one request in a call');
    expect(await refused('/test/Wait', hello, { 'grpc-timeout': '20m' })).to.equal('4 context deadline exceeded');
    expect(await refused('/test/Echo', withPrefix(Buffer.alloc(MAX_REQUEST + 1)))).to.match(/^8 .* larger than max/);
    const stream = begin('/test/Echo', { 'content-type': 'text/html' });
    const [headers] = (await once(stream, 'response')) as [IncomingHttpHeaders];
    expect(headers[':status']).to.equal(415);
  });

  const GZIP = { 'grpc-encoding': 'gzip' };
  const compressed = (bytes: Uint8Array): Buffer => withPrefix(bytes).fill(1, 0, 1);

  it('accepts gzip requests, in order with uncompressed ones', async () => {
    const [long, plain, last] = [Buffer.alloc(MAX_REQUEST, 'long'), Buffer.from('plain'), Buffer.from('last')];
    const echoed = await call('/test/Echo', compressed(gzipSync(long)), GZIP);
    expect(echoed.body.equals(withPrefix(long))).to.equal(true);
    const messages = [compressed(gzipSync(long)), withPrefix(plain), compressed(gzipSync(last))];
    const { status, body } = await call('/test/Talk', Buffer.concat(messages), GZIP);
    expect(status).to.equal(0);
    expect(body.equals(Buffer.concat([long, plain, last].map(withPrefix)))).to.equal(true);
  });

  it('refuses gzip that is broken, or too large when decompressed', async () => {
    const tooLarge = compressed(gzipSync(Buffer.alloc(MAX_REQUEST + 1)));
    for (const path of ['/test/Echo', '/test/Talk']) {
      expect((await call(path, tooLarge, GZIP)).status).to.equal(GrpcStatus.RESOURCE_EXHAUSTED);
      expect((await call(path, compressed(Buffer.from('no gzip')), GZIP)).message).to.include('not valid gzip');
      expect((await call(path, tooLarge.subarray(0, 9), GZIP)).status).to.equal(GrpcStatus.INTERNAL);
    }
  });

  it('counts the decompressed size of requests against the share of their connection', async () => {
    const request = compressed(gzipSync(Buffer.alloc(MAX_REQUEST)));
    const codes: number[] = [];
    for (let i = 0; i < 50; i++) {
      const stream = begin('/test/Wait', GZIP);
      stream.on('error', () => codes.push(stream.rstCode)).end(request);
    }
    await until(() => codes.length > 0, 'a call is refused');
    expect(codes[0]).to.equal(constants.NGHTTP2_ENHANCE_YOUR_CALM);
  });

  it('does not let a long response block a short one', async () => {
    const long = begin('/test/Repeat');
    long.end(number(20_000_000));
    await once(long, 'response');
    // The long response is not read until the other call has finished.
    expect((await call('/test/Repeat', number(3))).body).to.deep.equal(withPrefix(Buffer.from('xxx')));
    expect((await responseOf(long)).body.length).to.equal(20_000_005);
  });

  it('notifies a stream when backpressure begins and ends', async () => {
    const stream = begin('/test/Talk');
    await once(stream, 'response');
    const part = Buffer.alloc(100_000, 'y');
    let sent = 1;
    while (reader?.send(part) === true) sent++;
    expect(sent).to.be.below(100);
    expect(drained).to.equal(0);
    const pendingResponse = responseOf(stream);
    await until(() => drained > 0, 'the backpressure has ended');
    stream.end(withPrefix(part));
    expect((await pendingResponse).body.length).to.equal((sent + 1) * (part.length + 5));
  });

  it('notices when a client cancels', async () => {
    const stream = begin('/test/Talk');
    await once(stream, 'response');
    stream.close(constants.NGHTTP2_CANCEL);
    await until(() => hasEnded, 'the conversation ends');
  });

  it('finishes open calls when it closes, and accepts no new ones', async () => {
    const waiting = call('/test/Wait', withPrefix(Buffer.from('?')));
    const streaming = begin('/test/Talk');
    await once(streaming, 'response');
    const streamResponse = responseOf(streaming);
    const closed = once(client, 'close');
    grpc.close(60_000);
    await once(client, 'goaway');
    expect(await streamResponse).to.include({ status: GrpcStatus.UNAVAILABLE, message: 'stopped' });
    finish(Buffer.from('done'));
    expect((await waiting).body).to.deep.equal(withPrefix(Buffer.from('done')));
    await closed;
  });

  it('ends a connection that breaks the protocol, and no other one', async () => {
    const types = fc.integer({ min: 0, max: 10 });
    const frame = fc.tuple(types, fc.integer({ min: 0, max: 255 }), fc.integer({ min: 0, max: 5 }), fc.uint8Array());
    await fc.assert(
      fc.asyncProperty(fc.array(frame, { maxLength: 20 }), async (frames) => {
        const output = new FrameOutput();
        for (const [type, flags, stream, payload] of frames) output.frame(type, flags, stream, payload);
        // Clients must not send PUSH_PROMISE, so the connection fails here at the latest.
        output.frame(FrameType.PushPromise, 0, 1, Buffer.alloc(4));
        const socket = connectSocket(port(), '127.0.0.1');
        socket.on('error', () => undefined);
        socket.resume();
        socket.write(Buffer.concat([PREFACE, ...output.take()]));
        await once(socket, 'close');
      }),
      { numRuns: 200 },
    );
    expect((await call('/test/Echo', withPrefix(Buffer.from('still')))).status).to.equal(0);
  });
});
