import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { until } from '@lolraft/tool-process-kit';
import { Http2Connection } from '../../src/api/http2/connection.js';
import { Flag, FRAME_HEADER_BYTES, FrameType, PREFACE } from '../../src/api/http2/frames.js';
import { headerBlock } from '../../src/api/http2/headers.js';
import { FrameOutput } from '../../src/api/http2/output.js';
import type { Http2Stream } from '../../src/api/http2/stream.js';

const bytesOf = (...frames: readonly (readonly [type: number, flags: number, payload: Uint8Array])[]): Buffer => {
  const output = new FrameOutput();
  for (const [type, flags, payload] of frames) output.frame(type, flags, 1, payload);
  return Buffer.concat(output.take());
};

/** A connection over a socket without backpressure. */
function connect(respond: (stream: Http2Stream) => void = () => undefined) {
  const written: Buffer[] = [];
  const stream = new Duplex({
    read: () => undefined,
    write: (chunk: Buffer, _encoding, done) => {
      written.push(chunk);
      done();
    },
  });
  const socket = Object.assign(stream, {
    setNoDelay: () => undefined,
    setKeepAlive: () => undefined,
    // The client does not read the remaining output.
    destroySoon: () => undefined,
  }) as unknown as Socket;
  const received: string[] = [];
  new Http2Connection(socket, {
    open: (opened) => ({
      data: (bytes) => received.push(bytes.toString()),
      inputEnded: () => {
        received.push('all');
        respond(opened);
      },
      drained: () => undefined,
      closed: () => undefined,
      stopping: () => undefined,
    }),
    closed: () => undefined,
    onFault: (error) => expect.fail(String(error)),
  });
  return { socket, received, written };
}

/** The frame types in one write. */
function typesIn(bytes: Buffer): number[] {
  const types: number[] = [];
  for (let at = 0; at < bytes.length; at += FRAME_HEADER_BYTES + bytes.readUIntBE(at, 3)) types.push(bytes[at + 3]!);
  return types;
}

const REQUEST = headerBlock([[':path', '/']]);

describe('an HTTP/2 connection', () => {
  it('ignores input after a protocol error, although the socket is still open', () => {
    const { socket, received } = connect();
    socket.emit('data', Buffer.concat([PREFACE, bytesOf([FrameType.Headers, Flag.EndHeaders, REQUEST])]));
    socket.emit('data', bytesOf([FrameType.Data, 0, Buffer.from('before')]));
    socket.emit('data', bytesOf([FrameType.PushPromise, 0, Buffer.alloc(4)]));
    socket.emit('data', bytesOf([FrameType.Data, Flag.EndStream, Buffer.from('behind')]));
    expect(received).to.deep.equal(['before']);
  });

  it('acknowledges a ping with its next write, or after a short delay', async () => {
    const { socket, written } = connect((stream) => stream.end(REQUEST));
    const frames = (): number[] => written.flatMap(typesIn);
    socket.emit('data', PREFACE);
    await until(() => frames().includes(FrameType.WindowUpdate), 'the settings');
    written.length = 0;
    socket.emit('data', bytesOf([FrameType.Ping, 0, Buffer.from('12345678')]));
    socket.emit('data', bytesOf([FrameType.Headers, Flag.EndHeaders | Flag.EndStream, REQUEST]));
    await until(() => written.length > 0, 'the response');
    expect(frames()).to.deep.equal([FrameType.Ping, FrameType.Headers]);
    written.length = 0;
    const pings = 100;
    for (let sent = 0; sent < pings; sent++) {
      socket.emit('data', bytesOf([FrameType.Ping, 0, Buffer.from('12345678')]));
      await new Promise(setImmediate);
    }
    await until(() => frames().length === pings, 'all responses');
    expect(written.length, 'writes').to.be.below(pings / 2);
    const respond = bytesOf([FrameType.Ping, Flag.Ack, Buffer.from('12345678')]);
    expect(written[0]?.subarray(0, 5)).to.deep.equal(respond.subarray(0, 5));
    expect(written[0]?.subarray(9, 17)).to.deep.equal(respond.subarray(9));
  });
});
