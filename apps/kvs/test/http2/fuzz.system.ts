import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { gzipSync } from 'node:zlib';
import type { GrpcMethod, GrpcStreamMethod } from '../../src/api/grpc/contract.js';
import { MessageReader, withPrefix } from '../../src/api/grpc/messages.js';
import { GrpcServer } from '../../src/api/grpc/server.js';
import { GrpcError, GrpcStatus } from '../../src/api/grpc/status.js';
import {
  ErrorCode,
  Flag,
  FrameReader,
  FrameType,
  Http2Error,
  numberPayload,
  PREFACE,
} from '../../src/api/http2/frames.js';
import { headerBlock, HeaderDecoder } from '../../src/api/http2/headers.js';
import type { HttpRoutes } from '../../src/api/http2/http-call.js';
import { decodeHuffman } from '../../src/api/http2/huffman.js';
import { MemoryBudget } from '../../src/api/memory/memory-budget.js';
import { runs } from '../support/load.js';
import { frameBytes, nextTurn, RawClient } from './support.js';

/** The soak multiplies it by 1,000. */
const INPUTS = runs(1_000);

const byte = fc.integer({ min: 0, max: 255 });
const noise = fc.uint8Array({ maxLength: 40, size: 'max' }).map((bytes) => Buffer.from(bytes));
const chunkSize = fc.oneof(fc.integer({ min: 1, max: 30 }), fc.constant(100_000));

/** Valid parts, joined, with up to two bytes changed: noise alone rarely gets beyond the first check. */
function damaged(part: fc.Arbitrary<Uint8Array>): fc.Arbitrary<Buffer> {
  const changes = fc.array(fc.tuple(fc.nat(), byte), { maxLength: 2 });
  return fc.tuple(fc.array(part, { maxLength: 20, size: 'max' }), changes).map(([parts, changed]) => {
    const bytes = Buffer.concat(parts);
    if (bytes.length > 0) for (const [at, value] of changed) bytes[at % bytes.length] = value;
    return bytes;
  });
}

function chunksOf(bytes: Buffer, size: number): Buffer[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) => bytes.subarray(i * size, (i + 1) * size));
}

/** What a parser yields, and the message of its typed error. Any other error is thrown. */
function outcome(typed: typeof Http2Error | typeof GrpcError, parse: (found: unknown[]) => void): unknown[] {
  const found: unknown[] = [];
  try {
    parse(found);
  } catch (error) {
    if (!(error instanceof typed)) throw error;
    found.push(error.message);
  }
  return found;
}

const streamId = fc.constantFrom(1, 3, 5);
const anyFrame = fc.tuple(fc.nat(10), byte, fc.nat(5), noise).map((frame) => frameBytes(...frame));
const message = fc.oneof(
  noise.map(withPrefix),
  noise.map((bytes) => withPrefix(gzipSync(bytes)).fill(1, 0, 1)),
);
const requestHeaders = fc
  .tuple(
    fc.constantFrom('/unary', '/stream', '/other'),
    fc.constantFrom('application/grpc', 'application/grpc', 'text/plain'),
    fc.constantFrom('identity', 'gzip'),
  )
  .map(([path, type, encoding]) =>
    headerBlock([
      [':path', path],
      ['content-type', type],
      ['grpc-encoding', encoding],
    ]),
  );
const headersFrame = fc
  .tuple(fc.constantFrom(Flag.EndHeaders, Flag.EndHeaders, Flag.EndHeaders | Flag.EndStream), streamId, requestHeaders)
  .map((rest) => frameBytes(FrameType.Headers, ...rest));
const dataFrame = fc.tuple(fc.nat(1), streamId, message).map((rest) => frameBytes(FrameType.Data, ...rest));
const controlFrame = fc
  .tuple(fc.constantFrom(FrameType.Reset, FrameType.WindowUpdate), streamId, fc.nat(100))
  .map(([type, id, value]) => frameBytes(type, 0, id, numberPayload(value)));
/** A small window makes responses wait. */
const windowFrame = fc.nat(20).map((bytes) => frameBytes(FrameType.Settings, 0, 0, Buffer.of(0, 4, 0, 0, 0, bytes)));
const clientFrame = fc.oneof(
  { arbitrary: headersFrame, weight: 6 },
  { arbitrary: dataFrame, weight: 10 },
  { arbitrary: controlFrame, weight: 3 },
  { arbitrary: windowFrame, weight: 2 },
  { arbitrary: anyFrame, weight: 1 },
);

const METHODS = new Map<string, GrpcMethod | GrpcStreamMethod>([
  ['/unary', { handle: (request) => Promise.resolve(request) }],
  [
    '/stream',
    {
      open: (_, reader) => ({
        receive: (request) => void reader.send(request),
        inputEnded: () => reader.end(),
        drained: () => undefined,
        end: () => undefined,
      }),
    },
  ],
]);
const ROUTES: HttpRoutes = {
  maxBodyBytes: 60,
  respond: () =>
    Promise.resolve({ status: 200, headers: {}, body: Buffer.alloc(30), stream: undefined, isLast: false }),
};

describe('the parsers of network input', () => {
  it('read the same frames however the bytes are split, or throw an Http2Error', () => {
    const read = (chunks: readonly Buffer[]): unknown[] =>
      outcome(Http2Error, (found) => {
        const reader = new FrameReader();
        for (const chunk of chunks) reader.push(chunk, (frame) => found.push(JSON.stringify(frame)));
      });
    const property = fc.property(damaged(anyFrame), chunkSize, (frames, size) => {
      const bytes = Buffer.concat([PREFACE, frames]);
      expect(read(chunksOf(bytes, size))).to.deep.equal(read([bytes]));
    });
    fc.assert(property, INPUTS);
  });

  it('read header blocks, or throw an Http2Error', () => {
    // A literal that enters the table, a reference to the table, and a change of its size.
    const literal = noise.map((value) => Buffer.of(0x41, value.length, ...value));
    const short = fc.constantFrom(0x82, 0xbe, 0xbf, 0x20, 0x3e).map((first) => Buffer.of(first));
    const block = fc.oneof(noise, damaged(fc.oneof(requestHeaders, literal, short)));
    const property = fc.property(fc.array(block, { minLength: 1, maxLength: 3 }), (blocks) => {
      const decoder = new HeaderDecoder();
      for (const each of blocks) outcome(Http2Error, () => decoder.decode(each));
    });
    fc.assert(property, INPUTS);
  });

  it('decode Huffman coding, at five bits or more for each character, or reject it', () => {
    const property = fc.property(noise, (bytes) => (decodeHuffman(bytes) ?? '').length * 5 <= bytes.length * 8);
    fc.assert(property, INPUTS);
  });

  it('read the same messages however the bytes are split, or throw a GrpcError', () => {
    const read = (chunks: readonly Buffer[]): unknown[] =>
      outcome(GrpcError, (found) => {
        const reader = new MessageReader({ maxBytes: 100 }, true);
        for (const chunk of chunks) reader.push(chunk, (bytes, flag) => found.push(`${flag} ${bytes.toString('hex')}`));
      });
    const property = fc.property(damaged(noise.map(withPrefix)), chunkSize, (bytes, size) => {
      expect(read(chunksOf(bytes, size))).to.deep.equal(read([bytes]));
    });
    fc.assert(property, INPUTS);
  });

  it('serve a connection without a fault, and release all its memory', async () => {
    const property = fc.asyncProperty(damaged(clientFrame), chunkSize, async (frames, size) => {
      const faults: unknown[] = [];
      const memory = new MemoryBudget();
      const { free } = memory;
      const server = new GrpcServer({
        ...{ methods: METHODS, maxRequestBytes: 100, memory, stopped: () => new Error('stopped') },
        failureOf: (error) => {
          if (!(error instanceof GrpcError)) faults.push(error);
          return { code: GrpcStatus.INTERNAL, message: 'failed' };
        },
        onFault: (error) => faults.push(error),
      });
      const client = new RawClient();
      server.accept(client.socket, ROUTES);
      for (const [i, chunk] of chunksOf(Buffer.concat([PREFACE, frames]), size).entries()) {
        client.write(chunk);
        if (i % 8 === 0) await nextTurn();
      }
      await nextTurn();
      server.destroy();
      await nextTurn();
      expect(faults).to.deep.equal([]);
      expect(client.numbers(FrameType.GoAway, 0)).not.to.include(ErrorCode.Internal);
      expect(memory.free).to.equal(free);
    });
    await fc.assert(property, INPUTS);
  });
});
