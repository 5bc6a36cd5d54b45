import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate } from 'node:timers/promises';
import type { Socket } from 'node:net';
import { Peer, SocketCaller } from '../../src/api/grpc/caller.js';
import type { LongMessage } from '../../src/api/grpc/contract.js';
import type { GrpcError } from '../../src/api/grpc/status.js';
import { UnaryCall } from '../../src/api/grpc/unary-call.js';
import type { Http2Stream } from '../../src/api/http2/stream.js';

describe('a long response over gRPC', () => {
  it('is produced no faster than it is read, and stops if its client has gone', async () => {
    const seen = { written: 0, ends: 0, closes: 0 };
    const message: LongMessage = {
      length: 100,
      async *chunks() {
        for (let i = 0; i < 100; i++) yield await Promise.resolve(new Uint8Array(1));
      },
      close: () => seen.closes++,
    };
    // Each write gets backpressure.
    const stream = {
      respond: () => undefined,
      write: () => seen.written++ < 0,
      end: () => seen.ends++,
      limitStall: () => undefined,
      mustDefer: () => false,
    };
    const call = new UnaryCall(
      stream as unknown as Http2Stream,
      { handle: () => Promise.resolve(message) },
      new SocketCaller(new Map(), new Peer({} as Socket)),
      { budget: { maxBytes: 1 }, failureOf: (error) => error as GrpcError },
    );
    call.data(Buffer.alloc(5));
    call.inputEnded();
    await setImmediate();
    call.drained();
    await setImmediate();
    expect(seen, 'the length and one chunk').to.deep.equal({ written: 2, ends: 0, closes: 0 });
    call.closed();
    await setImmediate();
    expect(seen).to.deep.equal({ written: 2, ends: 1, closes: 1 });
  });
});
