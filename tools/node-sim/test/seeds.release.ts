import { expect } from 'chai';
import { describe, it } from 'mocha';
import { expectToPass, simulate } from './support/command.js';

describe('more seeds of the simulation of whole nodes', function () {
  this.timeout(900_000);

  it('pass, and have the same trace alone', () => {
    const traceOf = (output: string): string => /^seed 20 .*: trace (\w+)/m.exec(output)![1]!;
    const output = simulate('--seeds 1..20');
    expect(output).to.include('20 passed, 0 failed');
    expect(traceOf(simulate('--seeds 20'))).to.equal(traceOf(output));
  });

  it('renew a replica whose disk is lost while its group is created', () => {
    expectToPass('--scenario operations --service kvs-shards --actions lossInSplit --seeds 1..6');
  });

  it('keep the writes of a RaftApp through faults and restores', () => {
    expectToPass('--scenario operations --service raft-app --seeds 1..6');
  });

  it('restore the kept state, although restarts have brought many backups', () => {
    expectToPass('--scenario replicas --service sqlite --fault random --log calls --seeds 156');
  });

  it('reach the rare paths of a log of changes', () => {
    const paths = [
      'stale entry',
      'placeholder',
      'overloaded',
      'CHANGES_TOO_LARGE',
      'newer command',
      'newer field',
      'waiting task',
      'failed migration',
      'interrupted migration',
      'snapshot in migration',
      'unmerged branch',
      'switch',
      'restore',
      ...['query', 'watch', 'handler', 'snapshot', 'error'].map((what) => `checked ${what}`),
    ];
    expectToPass('--scenario changes --seeds 1..100', Object.fromEntries(paths.map((path) => [path, 1])));
  });

  it('hand over to no newer build that cannot lead, and repeat their traces', () => {
    expectToPass('--scenario changes --actions unhealthy --twice --seeds 1..3');
  });

  it('block nodes with calls, and repeat their traces', () => {
    expectToPass('--scenario changes --actions block --twice --seeds 1..10', { 'ended process': 1, 'failed timer': 1 });
  });

  it('move ranges, cancel moves, and place groups', () => {
    expectToPass('--scenario moves --seeds 3..12', { moves: 10, cancelled: 1, placements: 1, crashes: 1 });
  });

  it('serve thousands of overlapping calls of a lock client, beside its standby campaign', () => {
    expectToPass('--scenario locks --clients long --seeds 1..2', { 'busy calls': 6_000 });
  });

  it('reject writes of holders that have paused for too long, and lose updates without fencing', () => {
    expectToPass('--scenario locks --fault pauses --seeds 1..12', { refused: 1 });
    expect(simulate('--scenario locks --fault unfenced --seeds 1..20')).to.include('additions: one was lost');
  });
});
