import { nodeId, type NodeStatus, ProtocolError, RaftError, UnavailableError } from '@lolraft/raft-core';
import {
  type ClusterReport,
  mergeProblems,
  checkProblem,
  Progress,
  stallProblems,
} from '@lolraft/raft-client/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { because } from '@lolraft/raft-core/internal';
import { groupReport } from '../../src/status-page/group-report.js';

const IDS = ['n1', 'n2', 'n3'];

/** The report of the leader n1, with an error or changes to the status for some nodes. */
function reportWith(changes: Readonly<Record<string, object>>, best = 'n1'): ClusterReport {
  const members = IDS.map((id) => ({ id, address: id, store: id, role: 'voter' }));
  const statusOf = (id: string): NodeStatus =>
    ({
      id,
      storeId: id,
      clusterId: 'c',
      group: 'main',
      leader: 'n1',
      role: id === 'n1' ? 'leader' : 'follower',
      commitIndex: 1,
      appliedIndex: 1,
      snapshot: {},
      settings: [],
      peers: [],
      membership: { members, catchingUp: [] },
      ...changes[id],
    }) as unknown as NodeStatus;
  const answers = IDS.map((id) => {
    const error = changes[id];
    return error instanceof RaftError
      ? { endpoint: id, id: nodeId(id), error }
      : { endpoint: id, status: statusOf(id) };
  });
  return groupReport(statusOf('n1'), { answers, best: statusOf(best) });
}

describe('the problems of a group', () => {
  for (const [what, change, advice] of [
    ['another directory', { storeId: 'new' }, 'raftctl renew n3'],
    ['another cluster', { clusterId: 'other' }, '--cluster-token'],
    ['another id', { id: 'n9' }, 'check the id'],
    ['no connection', { leader: undefined, peers: [{ id: 'n1', connected: false }] }, 'certificate'],
    ['a failed handshake', new ProtocolError('unable to verify'), 'same CA'],
  ] as const)
    it(`do not count a node with ${what} as a member`, () => {
      expect(reportWith({ n3: change }).problems[0]?.advice).to.contain(advice);
      const { problems, summary, members } = reportWith({ n2: change, n3: change });
      expect(problems[0]?.text).to.equal('n1 reaches no majority');
      expect(JSON.stringify(problems)).not.to.contain('raftctl renew');
      expect(summary).to.deep.include(['Members responding', '1 of 3']);
      expect(members.filter(({ state }) => state === 'up')).to.have.length(1);
    });

  it('name the node with the original data, after the others have bootstrapped again in a higher term', () => {
    const members = IDS.map((id) => ({ id, address: id, store: id === 'n1' ? undefined : `new ${id}`, role: 'voter' }));
    const anew = (id: string) => ({ storeId: `new ${id}`, term: 900, membership: { members, catchingUp: [] } });
    const report = reportWith({ n1: { role: 'follower', term: 2 }, n2: anew('n2'), n3: anew('n3') }, 'n3');
    expect(report.problems[0]?.text).to.contain('n1 has its original data');
    expect(report.summary).to.deep.include(['Term', '2']);
    expect(report.members.map(({ state }) => state)).to.deep.equal(['up', 'refused', 'refused']);
  });

  it('do not count a connection that only one end reports', () => {
    const { members } = reportWith({
      n1: { peers: [{ id: 'n3', connected: false }] },
      n3: { leader: undefined, peers: [{ id: 'n1', connected: true }] },
    });
    expect(members.map(({ state }) => state)).to.deep.equal(['up', 'up', 'disconnected']);
  });

  it('keep the majority while connections outlast their certificates', () => {
    const expired = new ProtocolError('certificate has expired');
    const { summary, members } = reportWith({
      n1: { peers: [{ id: 'n2', connected: true }] },
      n2: expired,
      n3: expired,
    });
    expect(summary).to.deep.include(['Leader', 'n1']);
    expect(members.map(({ state }) => state)).to.deep.equal(['up', 'unknown', 'refused']);
  });

  it('include a snapshot that hangs or restarts, but not one that advances', () => {
    const countsOf = (...steps: (readonly [activity: string, received: number])[]): string => {
      const progress = new Progress();
      const reports = steps.map(([activity, received]) =>
        reportWith({ n3: { appliedIndex: 0, snapshot: { activity, received } } }),
      );
      return reports.map((report, i) => stallProblems(progress, report, i * 40_000).length).join();
    };
    expect(countsOf(['installing', 0], ['installing', 0], ['installing', 0])).to.equal('0,0,1');
    expect(countsOf(['fetching', 9], ['idle', 0], ['fetching', 5])).to.equal('0,0,1');
    expect(countsOf(['fetching', 1], ['fetching', 2], ['fetching', 3], ['installing', 0])).to.equal('0,0,0,0');
  });

  it('include a learner only if its vote is missing', () => {
    const count = (voters: number, length: number, catchingUp: object[] = []): number => {
      const members = Array.from({ length }, (_, i) => ({ id: `n${i + 1}`, role: i < voters ? 'voter' : 'learner' }));
      const { problems } = reportWith({ n1: { membership: { members, catchingUp } } });
      return problems.filter(({ text }) => text.includes('is a learner')).length;
    };
    expect([count(2, 3), count(4, 5), count(1, 3)]).to.deep.equal([1, 1, 2]);
    expect([count(3, 4), count(1, 2), count(2, 2), count(2, 3, [{ id: 'n3' }])]).to.deep.equal([0, 0, 0, 0]);
  });

  it('include too few members after a recovery, and not in a cluster that is small on purpose', () => {
    const membership = { members: [{ id: 'n1', role: 'voter' }], catchingUp: [] };
    const kindsAt = (term: number) =>
      reportWith({ n1: { term, membership }, n2: { term }, n3: { term } }).problems.map(({ kind }) => kind);
    expect([kindsAt(5), kindsAt(2 ** 45)]).to.deep.equal([[], ['fewVoters']]);
  });

  const down = new UnavailableError('refused', 'not_applied');

  it('advise no recovery of a cluster that has never had a leader', () => {
    const commandAt = (term: number) =>
      reportWith({ n1: { term, role: 'follower', leader: undefined }, n2: down, n3: down }).problems[0]?.command;
    expect([commandAt(0), commandAt(1)]).to.deep.equal([undefined, 'raftctl recover --host n2 --host n3']);
  });

  it('advise neither the old directory of a kept member, nor to empty its new one', () => {
    const members = [
      { id: 'n1', role: 'voter' },
      ...['n2', 'n3'].map((id) => ({ id, role: 'learner', promoting: true })),
    ];
    const { problems } = reportWith({
      n1: { term: 2 ** 45, membership: { members, catchingUp: [] } },
      n2: down,
      n3: because('NOT_INITIALIZED', new UnavailableError('', 'not_applied')),
    });
    expect(problems.map(({ kind }) => kind)).to.have.members(['promoting', 'promoting', 'down', 'waiting']);
    for (const { advice } of problems) expect(advice).to.match(/since the recovery.*only if it has none.*Never/);
  });

  it('name all replicas that differ at once', () => {
    const changes = IDS.map((id) => [id, { divergence: { message: `node ${id}, group main: why` } }] as const);
    const { problems } = reportWith(Object.fromEntries(changes));
    expect(mergeProblems(problems).map(({ text, detail }) => [text, detail])).to.deep.equal([
      ['replicas differ on n1, n2, n3', 'why'],
    ]);
  });

  it('show a check that fails alike on several nodes as one problem', () => {
    const check = { name: 'quota', kind: 'quota', severity: 'error', text: 'the store is full' } as const;
    const merged = mergeProblems(['n10', 'n2', 'n1'].map((id) => checkProblem(id, check)));
    expect(merged.map(({ kind, severity, text }) => [kind, severity, text])).to.deep.equal([
      ['quota', 'error', 'n1, n2, n10: the store is full'],
    ]);
  });
});
