import { FrameReader, FrameWriter } from '@lolraft/raft-wire';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Channel } from '../src/connection/channel.js';
import { Connection, NO_OWNER } from '../src/connection/connection.js';
import { fragmentedFraming } from '../src/connection/framing.js';
import { FlushScheduler } from '../src/connection/flush-scheduler.js';

/** A connection whose channel keeps each frame without copying. A stuck channel reports the frames as unsent. */
function sender({ freesFrames = true, isStuck = false } = {}) {
  const frames: Uint8Array[] = [];
  const nothing = (): void => undefined;
  const channel = {
    ...{ freesFrames, isOpen: true, unsent: 0, received: 0, attach: nothing, cork: nothing, uncork: nothing },
    write(frame: Uint8Array): void {
      frames.push(frame);
      if (isStuck) this.unsent += frame.length;
    },
  };
  const options = { framing: () => fragmentedFraming(new FrameWriter().limits), closeTimeout: 1 };
  const connection = new Connection(channel as unknown as Channel, NO_OWNER, new FlushScheduler(), options);
  const send = (byte: number, size = 100): void => {
    const onFlush = (): void => connection.offer('client', 'service', connection.allocate(size).fill(byte));
    connection.owner = { ...NO_OWNER, onFlush };
    connection.flush();
    connection.owner = NO_OWNER;
  };
  const received = (): string[] => {
    const reader = new FrameReader(['client']);
    const messages = frames.flatMap((frame) => reader.read(frame));
    return messages.map(({ bytes }) => `${bytes.length} of ${[...new Set(bytes)].join()}`);
  };
  const drain = (): void => {
    channel.unsent = 0;
    connection.onDrain();
  };
  const tick = (): void => connection.tick(0, { interval: 1_000, timeout: 1_000 });
  const blocks = (): Set<ArrayBufferLike> =>
    new Set(frames.filter(({ buffer, length }) => buffer.byteLength > length).map(({ buffer }) => buffer));
  return { frames, send, received, drain, tick, blocks };
}

describe('a connection whose channel does not drain', () => {
  it('writes at most 512 KiB to it, so that a later message of a higher class overtakes the rest', () => {
    const slow = sender({ isStuck: true });
    for (let i = 0; i < 40; i++) slow.send(i, 200_000);
    expect(slow.frames.reduce((sum, { length }) => sum + length, 0)).to.be.within(1, 512 * 1024);
  });
});

describe('send memory', () => {
  it('is one block for all connections whose writes complete synchronously', () => {
    const [a, b] = [sender(), sender()];
    for (let i = 0; i < 10; i++) for (const each of [a, b]) each.send(i);
    expect(new Set([...a.frames, ...b.frames].map(({ buffer }) => buffer)).size).to.equal(1);
  });

  for (const [what, options] of [
    ['a frame is unsent', { isStuck: true }],
    ['the channel does not say when it is done with a frame', { freesFrames: false }],
  ] as const)
    it(`is not used again if ${what}`, () => {
      const slow = sender(options);
      slow.send(1);
      sender().send(2);
      slow.send(3);
      expect(slow.received()).to.deep.equal(['100 of 1', '100 of 3']);
    });

  it('is one block at most for a reader that has stopped', () => {
    const slow = sender({ isStuck: true });
    for (let i = 0; i < 10; i++) {
      slow.send(i);
      if (i % 3 === 2) slow.tick();
    }
    expect(slow.blocks().size).to.equal(1);
    sender().send(99);
    expect(slow.received()).to.deep.equal(Array.from({ length: 10 }, (_, i) => `100 of ${i}`));
  });

  it('is used again once a connection has drained', () => {
    const slow = sender({ isStuck: true });
    for (let i = 0; i < 100; i++) {
      slow.send(i, 200_000);
      expect(slow.frames.at(-1)?.subarray(-1000)).to.deep.equal(new Uint8Array(1000).fill(i));
      slow.drain();
    }
    expect(slow.blocks().size).to.be.at.most(2);
  });

  it('keeps queued messages intact while other connections send', () => {
    const [slow, other] = [sender({ isStuck: true }), sender()];
    for (let i = 0; i < 40; i++) {
      slow.send(i, 200_000);
      other.send(99, 200_000);
    }
    const received: string[] = [];
    while (slow.frames.length > 0) {
      other.send(99, 200_000);
      received.push(...slow.received());
      slow.frames.length = 0;
      slow.drain();
    }
    expect(received).to.deep.equal(Array.from({ length: 40 }, (_, i) => `200000 of ${i}`));
  });

  it('is allocated separately for data that does not fit the block', () => {
    for (const size of [200_000, 300_000]) {
      const one = sender();
      one.send(7, size);
      expect(one.received()).to.deep.equal([`${size} of 7`]);
    }
  });
});
