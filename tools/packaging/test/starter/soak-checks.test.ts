import { expect } from 'chai';
import { describe, it } from 'mocha';
import { checkLevelling, IN_LEADER, ON_DISK } from './soak/levelling.js';
import type { Sample, Usage } from './soak/sample.js';
import { checkProgress, checkWrites, type Rows } from './soak/writes.js';
import { TOP_UP } from './support/payer.js';

describe("the checks of the starter's long run", () => {
  describe('of levelling', () => {
    const LEVEL: Usage = { heap: 30, buffers: 8, rss: 150, descriptors: 40, files: 20, disk: 4, sqliteWal: 32 };
    /** Checks half an hour, with a snapshot each minute. */
    const checking = (at: (minute: number) => Partial<Sample>) => (): void => {
      const samples = Array.from({ length: 120 }, (_, i) => ({
        id: 'n1',
        pid: 1,
        snapshotIndex: i >> 2,
        usage: LEVEL,
        ...at(i / 4),
      }));
      checkLevelling(samples, { ...IN_LEADER, ...ON_DISK });
    };

    it('accept a warm-up, growth between snapshots, and a spike', () => {
      const usage = (minute: number): Usage => ({
        ...LEVEL,
        heap: 10 * Math.min(minute, 9),
        disk: 10 * (minute % 1),
        descriptors: minute === 29 ? 100 : 40,
      });
      expect(checking((minute) => ({ usage: usage(minute) }))).not.to.throw();
    });

    const LEAKS: Usage = { heap: 0.25, buffers: 0.25, rss: 2, descriptors: 1 / 3, files: 1, disk: 0.25, sqliteWal: 4 };
    for (const [name, perMinute] of Object.entries<number>({ ...LEAKS }))
      it(`fail on a slow leak in ${name}`, () => {
        const check = checking((minute) => ({ usage: { ...LEVEL, [name]: minute * perMinute + (minute % 1) } }));
        expect(check).to.throw(`n1 does not level off: ${name} `);
      });

    it('fail if the samples could not show a leak', () => {
      expect(checking((minute) => ({ pid: minute < 20 ? 1 : 2 }))).to.throw('restarts');
      expect(checking((minute) => ({ snapshotIndex: Math.min(minute, 20) }))).to.throw('snapshots');
      expect(checking(() => ({ usage: { ...LEVEL, heap: NaN } }))).to.throw('heap NaN');
      expect(() => checkLevelling([], ON_DISK)).to.throw('snapshots');
    });
  });

  describe('of writes', () => {
    const writers = [{ name: 'ann', acknowledgedAt: [100, 200, 300], requested: 4 }];
    const rows = (writes: number): Rows => ({ users: [{ name: 'ann', balance: writes * TOP_UP }], bookings: [] });

    it('accept the loss of recent writes, and either outcome of one in flight', () => {
      expect(checkWrites(writers, rows(1), 200)).to.deep.equal([200, 300]);
      for (const writes of [3, 4]) expect(checkWrites(writers, rows(writes), Infinity)).to.deep.equal([]);
    });

    it('fail on the loss of an older write, or of a user', () => {
      expect(() => checkWrites(writers, rows(1), 201)).to.throw('ann has lost 2 writes');
      expect(() => checkWrites(writers, rows(2), Infinity)).to.throw('ann has lost 1 writes');
      expect(() => checkWrites(writers, { users: [], bookings: [] }, 0)).to.throw('users');
    });

    it('fail on anything that was never requested', () => {
      for (const writes of [5, 3.5, -1]) expect(() => checkWrites(writers, rows(writes), 0)).to.throw('requested 4');
      expect(() => checkWrites([], rows(0), 0)).to.throw('users');
      expect(() => checkWrites(writers, { ...rows(3), bookings: [{ seat: 'A1' }] }, 0)).to.throw('bookings');
    });
  });

  it('of progress fail on a pause, and on a slow minute', () => {
    function check(writesAt: (second: number) => boolean): number {
      const acknowledgedAt = [...Array(300).keys()].filter(writesAt).map((second) => 1_000 * second);
      return checkProgress([{ name: 'ann', acknowledgedAt, requested: 300 }], 0, 300_000);
    }
    expect(check((second) => second <= 100 || second >= 103)).to.equal(3_000);
    expect(() => check((second) => second <= 100 || second >= 111)).to.throw('without a write');
    expect(() => check((second) => second < 285)).to.throw('without a write');
    expect(() => check((second) => second < 240 || second % 5 === 0)).to.throw('minute 5');
  });
});
