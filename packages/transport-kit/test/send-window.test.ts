import { expect } from 'chai';
import { SendWindow } from '../src/connection/send-window.js';

/** A link with an endless buffer, in virtual milliseconds. */
class Path {
  now = 0;
  mbits: number;
  roundTrip: number;
  pings = 0;
  readonly window: SendWindow;
  readonly #pongs: number[] = [];
  #busyUntil = 0;

  constructor(mbits: number, roundTrip: number) {
    this.mbits = mbits;
    this.roundTrip = roundTrip;
    const challenge = () => {
      const at = Math.max(this.now, this.#busyUntil) + this.roundTrip;
      this.pings++;
      this.#pongs.push(at);
      return () => this.now >= at;
    };
    this.window = new SendWindow(challenge, () => this.now);
    this.run(roundTrip + 1, 0);
  }

  /** Offers so many bytes each millisecond. Returns the share of the link that was used, and its longest queue. */
  run(duration: number, offered = Infinity): { share: number; queue: number } {
    let [busy, queue, waiting] = [0, 0, 0];
    for (const end = this.now + duration; this.now < end; this.now++) {
      for (; this.#pongs[0]! <= this.now; this.#pongs.shift()) this.window.onPong();
      for (waiting += offered; waiting > 0; ) {
        const bytes = Math.min(waiting, this.window.capacity(waiting), 256 * 1024);
        if (bytes === 0) break;
        waiting -= bytes;
        this.#busyUntil = Math.max(this.now, this.#busyUntil) + bytes / (this.mbits * 125);
        this.window.onSent(bytes);
      }
      busy += Math.min(1, Math.max(0, this.#busyUntil - this.now));
      queue = Math.max(queue, this.#busyUntil - this.now);
    }
    return { share: busy / duration, queue };
  }
}

describe('the send window of a peer', () => {
  for (const mbits of [1, 4, 100, 1000])
    for (const roundTrip of [1, 40, 150, 300])
      it(`fills ${mbits} Mbit/s at ${roundTrip} ms, with a queue below an election timeout`, () => {
        const path = new Path(mbits, roundTrip);
        expect(path.run(4_000).queue).to.be.below(700);
        const { share, queue } = path.run(10_000);
        expect(share).to.be.above(0.99);
        expect(queue).to.be.below(600);
      });

  it('begins small again after a pause, and after small writes', () => {
    for (const offered of [0, 100]) {
      const path = new Path(1000, 40);
      path.run(2_000);
      path.run(3_000, offered);
      path.mbits = 4;
      expect(path.run(5_000).queue).to.be.below(400);
    }
  });

  it('shrinks if the link slows down', () => {
    const path = new Path(100, 40);
    path.run(2_000);
    path.mbits = 30;
    path.run(1_800);
    expect(path.run(2_000).queue).to.be.below(400);
  });

  it('fills the link again after its round trip has grown', () => {
    const path = new Path(20, 5);
    path.run(2_000);
    path.roundTrip = 500;
    path.run(12_000);
    expect(path.run(5_000).share).to.be.above(0.99);
  });

  it('pings rarely on a fast link', () => {
    const path = new Path(10_000, 1);
    path.run(5_000, 30_000);
    expect(path.pings).to.be.below(250);
  });

  it('has a limit before the first pong, but not if none comes', () => {
    let now = 0;
    const window = new SendWindow(
      () => () => false,
      () => now,
    );
    window.onSent(2 ** 30);
    expect(window.capacity(1)).to.equal(0);
    now = 3_000;
    expect(window.capacity(1)).to.equal(Infinity);
  });
});
