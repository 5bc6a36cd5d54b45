import { describe, it } from 'mocha';
import { expectToPass } from './support/command.js';

describe('an app that is not deterministic in the simulation', () => {
  it('keeps its guarantees through the switch from calls, and sessions that expire in flight', () => {
    expectToPass('--scenario changes --actions expire --seeds 1..2', { switch: 1, 'stale entry': 1 });
  }).timeout(300_000);

  it("lets a call wait whose field the leader's schema would drop", () => {
    expectToPass('--scenario changes --actions field --log changes --seeds 1..3', { 'newer field': 3 });
  }).timeout(300_000);

  it('loses no write that followers could not apply, and serves nothing from those', () => {
    expectToPass('--scenario unapplied --seeds 1..10', { 'failed at 1': 1, 'failed at 2': 1, 'leader crashed': 3 });
  }).timeout(300_000);

  it("commits an operator's SQL once with the confirmed count, and logs no private input", () => {
    const least = { 'committed SQL': 5, 'changed count': 5, 'private input': 20, 'refused private input': 5 };
    expectToPass('--scenario chores --seeds 1..6', least);
  }).timeout(300_000);

  it('refuses only the calls that have blocked a node, and gives a committed one its result', () => {
    const situations = [
      ...['command', 'timer', 'query', 'watch', 'schema'].map((kind) => `blocking ${kind}`),
      'block within the limit',
      'block over the limit',
      'endless loop',
      'ended process',
      'lost notice',
      'overtaken notice',
      'refusal by notice',
      'retried commit, new leader',
      'retried commit, stale leader',
    ];
    const least = Object.fromEntries(situations.map((situation) => [situation, 1]));
    expectToPass('--scenario changes --actions block --seeds 4,5,7,9,11,14', least);
  }).timeout(300_000);

  it('refuses no call and loses no timer for a starved node', () => {
    const least = Object.fromEntries(['command', 'schema', 'timer', 'query'].map((kind) => [`starved ${kind}`, 1]));
    expectToPass('--scenario changes --actions starve --seeds 1..3', least);
  }).timeout(300_000);

  it('has no election and ends no process for an endless loop over the state, with the default limits', () => {
    const least = { 'endless command without an election': 6, 'endless query without an election': 6 };
    expectToPass('--scenario changes --actions block --seeds 2,4,6', least);
  }).timeout(300_000);
});
