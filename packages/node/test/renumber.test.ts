import { RESTORE_GAP } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { aboveEarlierRestores } from '../src/backup/renumber.js';

const NOW = Date.UTC(2030, 0);
const indexOf = (backup: number, now: number, archived = 0): number =>
  aboveEarlierRestores(archived, now).index(backup + RESTORE_GAP);

describe('the numbers of a second restore', () => {
  it('leave the first 10,000 entries and one term a second, also from an older backup', () => {
    for (const base of [0, indexOf(1, NOW)])
      expect(indexOf(base + 5, NOW + 60_000) - indexOf(base + 1e9, NOW)).to.equal(600_000);
    expect(aboveEarlierRestores(0, NOW + 60_000).term(3) - aboveEarlierRestores(0, NOW).term(3)).to.equal(60);
  });

  it('are a gap above the backup and the archive, whatever the clock shows', () => {
    const first = indexOf(50, NOW);
    for (const now of [0, NOW, 8e15]) {
      expect(indexOf(50, now)).to.be.within(50 + RESTORE_GAP, 2 ** 45);
      expect(indexOf(50, now, first)).to.be.at.least(first + RESTORE_GAP);
      expect(aboveEarlierRestores(0, now).term(3)).to.be.within(3, 2 ** 32);
    }
  });
});
