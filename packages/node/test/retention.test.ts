import { expect } from 'chai';
import fc from 'fast-check';
import { newBackup } from '../src/archive/parts.js';
import { retainedBackups } from '../src/archive/retention.js';

const MINUTE = 60_000;
const NOW = 600 * MINUTE;

/** The minutes of the backups that stay, of those taken in these minutes. */
function retained(minutes: readonly number[], retention: number): number[] {
  const backups = minutes
    .map((minute, index) => newBackup({ history: 'h', index, date: minute * MINUTE, size: 1, version: '1' }))
    .reverse();
  const schedule = { every: 5 * MINUTE, keep: 2, logInterval: 1, retention: retention * MINUTE };
  return retainedBackups(backups, backups[0]!, schedule, NOW).map(({ date }) => date / MINUTE);
}

describe('the retention of backups', () => {
  it('keeps what the schedule needs, and beyond it the first of each hour', () => {
    const minutes = [10, 20, 480, 490, 540, 550, 588, 594, 599];
    expect(retained(minutes, 10)).to.deep.equal([599, 594, 588]);
    expect(retained(minutes, 300)).to.deep.equal([599, 594, 588, 540, 480, 20]);
  });

  it('deletes nothing more if it is longer, also with wrong clocks', () => {
    fc.assert(
      fc.property(
        fc.uniqueArray(fc.integer({ min: 500, max: 620 }), { minLength: 1 }),
        fc.nat(200),
        (minutes, more) => {
          expect(retained(minutes, 10 + more)).to.include.members(retained(minutes, 10));
        },
      ),
    );
  });
});
