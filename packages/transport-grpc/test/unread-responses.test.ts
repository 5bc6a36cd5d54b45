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
    const stalled = (): string[] => unread.stalled(() => 0);
    stalled();
    now = 50_000;
    releases[0]?.();
    stalled();
    now = 100_000;
    expect(stalled()).to.deep.equal([]);
    now = 120_000;
    expect(stalled()).to.deep.equal(['peer']);
    releases[1]?.();
    expect([used, stalled()]).to.deep.equal([0, []]);
  });

  it('may take as long as their link needs, but not stand still, also without a budget', () => {
    let now = 0;
    const unread = new UnreadResponses(undefined, () => now);
    unread.hold('peer', 30_000_000, () => undefined);
    for (; now <= 600_000; now += 50_000) expect(unread.stalled(() => now * 30)).to.deep.equal([]);
    now += 50_000;
    expect(unread.stalled(() => 600_000 * 30 + 1)).to.deep.equal(['peer']);
  });
});
