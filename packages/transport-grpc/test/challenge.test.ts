import { EventEmitter } from 'node:events';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { LINK_CODEC } from '../src/stream-codec.js';
import { StreamChannel } from '../src/stream-channel.js';

/** A channel over a stream that never finishes a write. */
function open() {
  const written: Uint8Array[] = [];
  const nothing = (): void => undefined;
  const stream = Object.assign(new EventEmitter(), {
    write: (bytes: Uint8Array) => written.push(bytes) > 0,
    pause: nothing,
    resume: nothing,
  });
  const side = { remote: 'b', socket: undefined, ended: Promise.resolve() };
  const channel = new StreamChannel(
    stream,
    { ...side, end: nothing, acknowledgeClose: nothing, terminate: nothing },
    LINK_CODEC,
  );
  return { channel, written, receive: (bytes: Uint8Array) => stream.emit('data', bytes) };
}

describe('a challenge over gRPC', () => {
  it('is not met by the pong to an earlier ping', () => {
    const { channel, receive } = open();
    channel.ping();
    const hasResponded = channel.challenge();
    receive(LINK_CODEC.pong);
    expect(hasResponded()).to.equal(false);
    receive(LINK_CODEC.pong);
    expect(hasResponded()).to.equal(true);
  });

  it('gets its pong from a node that has unsent frames, and only one pong waits', () => {
    const { channel, written, receive } = open();
    channel.write(Uint8Array.of(1));
    receive(LINK_CODEC.ping);
    receive(LINK_CODEC.ping);
    expect(written.slice(1)).to.deep.equal([LINK_CODEC.pong]);
  });
});
