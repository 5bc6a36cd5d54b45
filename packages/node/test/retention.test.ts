import { expect } from 'chai';
import fc from 'fast-check';
import { readBackup } from '../src/archive/options.js';
import { newBackup } from '../src/archive/parts.js';
import { retainedBackups, type ScheduledBackup } from '../src/archive/retention.js';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

const scheduleOf = (options: object) => readBackup({ to: '/archive', ...options }, () => undefined);

/** Takes `count` more backups at intervals of `step`, and prunes after each. */
function run(stored: readonly ScheduledBackup[], options: object, count: number, step?: number): ScheduledBackup[] {
  const schedule = scheduleOf(options);
  const { every } = schedule;
  let backups = [...stored];
  for (let i = 0; i < count; i++) {
    const [index, date] = [(backups[0]?.index ?? 0) + 1, (backups[0]?.date ?? 0) + (step ?? every)];
    const backup = { ...newBackup({ history: 'h', index, date, size: 1, version: '1' }), every };
    backups = retainedBackups([backup, ...backups], backup, schedule, date);
  }
  return backups;
}

const daysOf = (backups: readonly ScheduledBackup[]): number => (backups[0]!.date - backups.at(-1)!.date) / DAY;

describe('the retention of backups', () => {
  const week = run([], {}, 20);

  it('keeps `keep` periods, or the time that is given', () => {
    expect(daysOf(week)).to.equal(7);
    expect(daysOf(run(week, { keep: 3 }, 1))).to.equal(3);
    expect(daysOf(run(week, { retention: '30d' }, 40))).to.equal(30);
    expect(daysOf(run(week, { retention: '2d' }, 1))).to.equal(2);
    expect(run(week, { retention: '2d', every: '10m' }, 400)).to.have.length(2 * 144 + 1);
  });

  it('deletes no history for a mistyped schedule, and does not fill the archive', () => {
    for (const options of [
      { every: 24 },
      { every: 86_400 },
      { every: '24s' },
      { every: '24m' },
      { every: '24s', retention: '7d' },
    ]) {
      const backups = run(week, options, 50);
      expect(backups).to.include.members(week);
      expect(backups.length).to.be.below(week.length + 11);
    }
  });

  it('follows a shorter schedule once the older backups have expired', () => {
    expect(run(week, { every: '1h' }, 9 * 24)).to.have.length(8);
    expect(daysOf(run([], { every: '50s', retention: '1d' }, 2_500))).to.be.within(1, 1.1);
  });

  it('deletes no history for extra backups, or for a clock that has jumped', () => {
    expect(run(week, {}, 20, HOUR)).to.include.members(week);
    const month = run([], { retention: '30d' }, 40);
    const options = { retention: '30d' };
    expect(run(run(month, options, 1, 365 * DAY), options, 3)).to.include.members(month.slice(0, -5));
    const corrected = run(run(month, options, 1, -365 * DAY), options, 1, 365 * DAY);
    expect(run(corrected, options, 10)).to.include.members(month.slice(0, -12));
    let alternating = week;
    for (let i = 0; i < 20; i++) alternating = run(alternating, {}, 1, (i % 2 === 0 ? 365 : -365) * DAY);
    expect(alternating).to.include.members(week.slice(0, -2));
  });

  it('keeps the verified backup with all later ones, and more if it is longer, also with wrong clocks', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(120), { minLength: 1 }), fc.nat(), fc.nat(50), (hours, choice, more) => {
        const backups = hours
          .map((hour, index) => newBackup({ history: 'h', index, date: hour * HOUR, size: 1, version: '1' }))
          .reverse();
        const position = choice % backups.length;
        const retained = (time: number) =>
          retainedBackups(backups, backups[position]!, scheduleOf({ every: '1h', retention: `${time}h` }), 100 * HOUR);
        expect(retained(1)).to.include.members(backups.slice(0, position + 1));
        expect(retained(1 + more)).to.include.members(retained(1));
      }),
    );
  });
});
