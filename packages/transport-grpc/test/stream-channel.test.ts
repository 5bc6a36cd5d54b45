import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type BytesStream, StreamChannel, type StreamSide } from '../src/stream-channel.js';
import { LINK_CODEC } from '../src/stream-codec.js';

describe('the channel of a gRPC stream', () => {
  it('counts a frame as unsent until the stream has taken it', () => {
    const taken: (() => void)[] = [];
    const stream = { on: () => undefined, write: (_bytes: Uint8Array, callback: () => void) => taken.push(callback) };
    const channel = new StreamChannel(stream as unknown as BytesStream, {} as StreamSide, LINK_CODEC);
    const frame = new Uint8Array(1_000);
    const { length } = LINK_CODEC.frame(frame);
    channel.write(frame);
    channel.write(frame);
    expect(channel.unsent).to.equal(2 * length);
    taken[0]?.();
    expect(channel.unsent).to.equal(length);
  });
});
