import { expect } from 'chai';
import { describe, it } from 'mocha';
import { expectToPass, simulate } from './support/command.js';

describe('apps that a seed draws in the simulation', function () {
  this.timeout(300_000);

  it('keep their rows if a migration returns the value that it has assigned', () => {
    expectToPass('--scenario apps --seeds 14', { 'failed: careless (row) => (row.x = null)': 1 });
  });

  it('record no migration as applied that returns the new state', () => {
    expectToPass('--scenario apps --seeds 22', { 'failed: careless returns the new state without a field': 1 });
  });

  it('count no row as changed that a command only reads', () => {
    expectToPass('--scenario apps --seeds 63', { 'command scan': 1, 'applied: (s) => (s.x = new Table(rows))': 1 });
    expectToPass('--scenario apps --service memory --actions fault --seeds 22', { 'command scan': 1, switch: 1 });
  });

  it('leave no seed in memory', () => {
    expect(simulate('--scenario apps --service sqlite --leaks --seeds 1..3')).to.include('seeds still in memory: 0');
  });

  it('equal plain SQLite, and repeat their traces', () => {
    expectToPass('--scenario apps --service sqlite --actions risky --twice --seeds 1..3', { SQLITE_CONSTRAINT: 1 });
  });
});
