import { EventEmitter } from 'node:events';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { LINK_CODEC } from '../src/stream-codec.js';
import { StreamChannel } from '../src/stream-channel.js';

/** A channel over a stream whose writes the test finishes. */
function open() {
  const written: Uint8Array[] = [];
  const callbacks: (() => void)[] = [];
  const nothing = (): void => undefined;
  const stream = Object.assign(new EventEmitter(), {
    write: (bytes: Uint8Array, done: () => void) => written.push(bytes) + callbacks.push(done) > 0,
    pause: nothing,
    resume: nothing,
  });
  const side = { remote: 'b', socket: undefined, ended: Promise.resolve() };
  const channel = new StreamChannel(
    stream,
    { ...side, end: nothing, acknowledgeClose: nothing, terminate: nothing },
    LINK_CODEC,
  );
  return { channel, written, callbacks, receive: (bytes: Uint8Array) => stream.emit('data', bytes) };
}

describe('a challenge over gRPC', () => {
  it('is not met by the pong to an earlier ping', () => {
    const { channel, receive } = open();
    channel.ping();
    const hasResponded = channel.challenge();
    receive(LINK_CODEC.pong(undefined));
    expect(hasResponded()).to.equal(false);
    receive(LINK_CODEC.pong(undefined));
    expect(hasResponded()).to.equal(true);
  });

  it('is met by the pong to a later ping, but not to one that was never sent', () => {
    const { channel, receive } = open();
    const challenges = [channel.challenge(), channel.challenge(), channel.challenge()];
    receive(LINK_CODEC.pong(4));
    receive(LINK_CODEC.pong(2));
    expect(challenges.map((hasResponded) => hasResponded())).to.deep.equal([true, true, false]);
  });

  it('gets a pong to the latest ping after the unsent one', () => {
    const { written, callbacks, receive } = open();
    for (const sequence of [1, 2, 3]) receive(LINK_CODEC.ping(sequence));
    for (const done of callbacks) done();
    expect(written).to.deep.equal([LINK_CODEC.pong(1), LINK_CODEC.pong(3)]);
  });

  it('gets its pong from a node that has unsent frames, and only one pong waits', () => {
    const { channel, written, receive } = open();
    channel.write(Uint8Array.of(1));
    receive(LINK_CODEC.ping(0));
    receive(LINK_CODEC.ping(0));
    expect(written.slice(1)).to.deep.equal([LINK_CODEC.pong(undefined)]);
  });
});
