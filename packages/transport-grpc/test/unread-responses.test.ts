import { expect } from 'chai';
import { describe, it } from 'mocha';
import { UnreadResponses } from '../src/serve/unread-responses.js';

describe('unread responses of unary calls', () => {
  it('count against the budget until they are read, and have a deadline', () => {
    let [now, used] = [0, 0];
    const account = { allows: (bytes: number) => used + bytes <= 200_000, add: (bytes: number) => (used += bytes) };
    const unread = new UnreadResponses({ openAccount: () => account }, () => now);
    const releases: (() => void)[] = [];
    const hold = (bytes: number): boolean => unread.hold('peer', bytes, (release) => releases.push(release));
    expect([100_000, 100_000, 100_000, 100].map(hold)).to.deep.equal([true, true, false, true]);
    now = 50_000;
    releases[0]?.();
    now = 100_000;
    expect(unread.stalled()).to.deep.equal([]);
    now = 120_000;
    expect(unread.stalled()).to.deep.equal(['peer']);
    releases[1]?.();
    expect([used, unread.stalled()]).to.deep.equal([0, []]);
  });
});
