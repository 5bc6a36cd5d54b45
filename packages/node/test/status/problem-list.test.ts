import { byHand, type ClusterReport, errorOf, type Problem } from '@lolraft/raft-client/internal';
import { failedChecks } from '@lolraft/raft-core/internal';
import { VirtualClock } from '@lolraft/raft-testkit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { textLog } from '../../src/log/text-log.js';
import { ProblemList } from '../../src/problems/problem-list.js';
import { ProblemLog } from '../../src/problems/problem-log.js';

const down = (detail: string): Problem => errorOf('down', 'n2 is down', byHand('start it'), { subject: 'n2', detail });
const reportOf = (...problems: Problem[]): ClusterReport => ({ problems, summary: [], members: [] });
const kindsOf = (list: ProblemList) => list.latest().problems.map(({ kind }) => kind);

describe('the list of problems of a node', () => {
  it('has its own checks while it waits, also those that throw or return no string', () => {
    const checks = [
      { name: 'a', kind: 'throws', severity: 'error', problem: () => expect.fail('a secret') },
      { name: 'b', kind: 'passes', problem: () => false as never },
      { name: 'c', problem: () => Promise.resolve() as never },
      { name: 'd', kind: 'files', problem: () => 'bad' },
    ] as const;
    using list = new ProblemList('n1', () => failedChecks(checks));
    const { warn } = console;
    const warnings: string[] = [];
    console.warn = (line: string) => warnings.push(line);
    try {
      expect(kindsOf(list)).to.deep.equal(['waiting', 'throws', 'check', 'files']);
      expect(JSON.stringify(list.latest().problems[1])).to.include('"error"').and.not.include('secret');
    } finally {
      console.warn = warn;
    }
    expect(warnings).to.deep.equal(['lol: the check a throws: a secret']);
  });

  it('does not stay empty while a survey hangs', async () => {
    const clock = new VirtualClock();
    let surveys = 0;
    using list = new ProblemList('n1', () => [], clock);
    list.attach(() => (++surveys === 1 ? Promise.resolve(reportOf()) : new Promise(() => undefined)));
    for (let second = 0; second < 30; second++) {
      if (second === 10) expect(kindsOf(list)).to.deep.equal([]);
      list.poll();
      await clock.advance(1_000);
    }
    expect([surveys, kindsOf(list)]).to.deep.equal([2, ['notSurveyed']]);
  });

  it('counts a group whose replica applies nothing as degraded, also in its summary', async () => {
    const clock = new VirtualClock();
    const groups = ['a', 'b'].map((group) => ({ group, state: 'healthy', leader: 'n1', members: [] }) as const);
    using list = new ProblemList('n1', () => [], clock);
    list.attach(() => Promise.resolve({ ...reportOf(), groups, backlogs: [{ node: 'n1', group: 'b', applied: 3 }] }));
    for (let second = 0; second < 30; second++) {
      list.poll();
      await clock.advance(1_000);
    }
    expect(kindsOf(list)).to.deep.equal(['applyStalled']);
    expect(list.latest().summary).to.deep.equal([['Groups', '1 degraded, 1 healthy']]);
  });

  it('surveys 1,000 groups less often for its viewers, and allows more time for that', async () => {
    const clock = new VirtualClock();
    const row = { group: 'a', state: 'healthy', leader: 'n1', members: [] } as const;
    const report = { ...reportOf(), groups: Array.from({ length: 1_000 }, () => row) };
    let surveys = 0;
    using list = new ProblemList('n1', () => [], clock);
    list.attach(() => (++surveys === 1 ? Promise.resolve(report) : new Promise(() => undefined)));
    const view = async (after: number): Promise<unknown[]> => {
      await clock.advance(after);
      const [{ problems }] = await Promise.all([list.current(), clock.advance(1_000)]);
      return [surveys, ...problems.map(({ kind }) => kind)];
    };
    expect([await view(0), await view(5_000), await view(5_000), await view(10_000)]).to.deep.equal([
      [1],
      [1],
      [2],
      [2, 'notSurveyed'],
    ]);
  });

  it('has no notes, which may quote the app', async () => {
    using list = new ProblemList('n1', () => [], new VirtualClock());
    list.attach(() => Promise.resolve(reportOf({ ...down('refused'), note: 'a secret' })));
    expect(JSON.stringify(await list.current()))
      .to.include('refused')
      .and.not.include('secret');
  });
});

describe('the log of problems', () => {
  it('has a lasting problem once, then its end, and no short one', () => {
    const lines: string[] = [];
    const log = new ProblemLog(textLog((line) => lines.push(line)));
    for (const [step, isDown] of [1, 1, 0, 1, 1, 1, 1, 0].entries())
      log.update(isDown === 1 ? [down(`try ${step}`)] : [], step * 5_000);
    expect(lines).to.deep.equal([
      'problem (kind: down, severity: error, subject: n2): n2 is down (try 5): start it',
      'problem ended (kind: down, severity: error, subject: n2)',
    ]);
    for (const now of [50_000, 60_000]) log.update([{ ...down('pending'), kind: 'migrating' }], now);
    expect(lines.at(-1)).to.include('kind: migrating, severity: warning');
  });
});
