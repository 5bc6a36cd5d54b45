import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KeepAlive } from '../src/serve/keep-alive.js';

describe('the keep-alive of an HTTP/2 connection', () => {
  /** The second in which the connection counts as dead. `step` runs before each. */
  function lifetime(bytesWritten: number, step: (second: number, pong: () => void) => boolean = () => false): number {
    const socket = { bytesRead: 0, bytesWritten };
    let pong = (): void => undefined;
    const keepAlive = new KeepAlive(socket, (onPong) => (pong = onPong));
    for (let second = 0; second < 1_000; second++) {
      if (step(second, pong)) socket.bytesRead++;
      socket.bytesWritten++;
      if (keepAlive.isDead(second * 1_000, { interval: 10_000, timeout: 29_500 })) return second;
    }
    return Infinity;
  }

  it('ends a silent connection, although the node writes to it', () => expect(lifetime(0)).to.equal(40));

  it('needs no pong while bytes arrive', () => expect(lifetime(0, (second) => second % 30 === 0)).to.equal(Infinity));

  it('waits for the bytes before its ping, up to a limit', () => {
    expect([lifetime(2 ** 20), lifetime(2 ** 30)]).to.deep.equal([100, 280]);
  });

  it('does not wait for bytes that a pong has confirmed', () => {
    const respondOnce = (second: number, pong: () => void): boolean => {
      if (second === 20) pong();
      return second === 20;
    };
    expect(lifetime(2 ** 30, respondOnce)).to.equal(60);
  });
});
