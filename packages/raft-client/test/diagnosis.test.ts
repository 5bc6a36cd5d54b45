import { expect } from 'chai';
import { describe, it } from 'mocha';
import { backupSummary, backupText, checkProblem, clockProblems, failsStatus } from '../src/internal.js';

describe('the comparison of clocks in a survey', () => {
  /** @param offsets Each node's offset from the caller's clock, or undefined for an older build. */
  const wrong = (offsets: (number | undefined)[], roundTrip = 10) => {
    const clocks = offsets.map(
      (min, i) => [`n${i + 1}`, min === undefined ? min : { min, max: min + roundTrip }] as const,
    );
    return clockProblems(new Map(clocks), []).map(({ subject = 'no majority' }) => subject);
  };

  it('names the node that differs from the majority, whatever the clock of the caller says', () => {
    expect(wrong([-20_000, 0, 0])).to.deep.equal(['n1']);
    expect(wrong([60_000, 60_000, 0])).to.deep.equal(['n3']);
    expect(wrong([60_000, 60_000, 61_000])).to.deep.equal([]);
  });

  it('names no node if no majority agrees', () => {
    expect(wrong([0, 9_000])).to.deep.equal(['no majority']);
    expect(wrong([0, 9_000, 18_000])).to.deep.equal(['no majority']);
  });

  it('takes neither a slow response nor an older build for a wrong clock', () => {
    expect(wrong([0, 0, -3_000], 3_000)).to.deep.equal([]);
    expect(wrong([undefined, undefined, 9_000])).to.deep.equal([]);
  });
});

describe('a failed check', () => {
  const full = 'the store is full, and refuses puts (1 of 1 MiB): delete keys';

  it('is classified by its severity, and never by its text', () => {
    expect(failsStatus(checkProblem('n1', { name: 'quota', text: full }))).to.equal(false);
    expect(failsStatus(checkProblem('n1', { name: 'quota', text: full, severity: 'warning' }))).to.equal(false);
    expect(failsStatus(checkProblem('n1', { name: 'quota', text: 'fine', severity: 'error' }))).to.equal(true);
  });

  it('keeps an unknown kind, unless that is no name', () => {
    const kindOf = (kind: string) => checkProblem('n1', { name: 'own', text: 'bad', severity: 'error', kind }).kind;
    expect(['mail', 'two\nlines', 'x'.repeat(41)].map(kindOf)).to.deep.equal(['mail', 'check', 'check']);
  });
});

describe('the line on the backup', () => {
  const failing = [checkProblem('n1', { name: 'archive', kind: 'archive', text: 'it fails' })];
  const [plain, follower, leader] = [{ date: 1 }, { date: 1, backup: {} }, { date: 1, backup: { age: 2_100 } }];

  for (const [text, hosts, problems] of [
    ['2 s old', [follower, leader, {}], []],
    ['failing, 2 s old', [leader], failing],
    ['failing', [{}], failing],
    ['pending', [follower, plain], []],
    ['none', [plain], []],
    ['unknown', [plain, {}], []],
  ] as const)
    it(`can be "${text}"`, () => {
      expect(backupText(backupSummary(hosts, problems))).to.equal(text);
    });
});
