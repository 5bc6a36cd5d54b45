import type { NodeStatus } from '@lolraft/raft-core';
import type { ClusterReport } from '@lolraft/raft-core/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { groupReport } from '../../src/status/group-report.js';
import { mergeProblems } from '../../src/status/merge.js';
import { noteProblem } from '../../src/status/node-notes.js';

const IDS = ['n1', 'n2', 'n3'];

/** The report of the leader n1, with changes to the status of some nodes. */
function reportWith(changes: Readonly<Record<string, object>>): ClusterReport {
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
  const answers = IDS.map((id) => ({ endpoint: id, status: statusOf(id) }));
  return groupReport(statusOf('n1'), { answers, best: statusOf('n1') });
}

describe('the problems of a group', () => {
  for (const [what, change, advice] of [
    ['another directory', { storeId: 'new' }, 'raftctl renew n3'],
    ['another cluster', { clusterId: 'other' }, '--cluster-token'],
    ['another id', { id: 'n9' }, 'check the id'],
    ['no connection', { leader: undefined, peers: [{ id: 'n1', connected: false }] }, 'certificate'],
  ] as const)
    it(`do not count a node with ${what} as a member`, () => {
      expect(reportWith({ n3: change }).problems[0]?.advice).to.contain(advice);
      const { problems, summary, members } = reportWith({ n2: change, n3: change });
      expect(problems[0]?.text).to.equal('n1 reaches no majority');
      expect(JSON.stringify(problems)).not.to.contain('raftctl renew');
      expect(summary).to.deep.include(['Members responding', '1 of 3']);
      expect(members.filter(({ state }) => state === 'up')).to.have.length(1);
    });

  it('name all replicas that differ at once', () => {
    const changes = IDS.map((id) => [id, { divergence: { message: `node ${id}, group main: why` } }] as const);
    const { problems } = reportWith(Object.fromEntries(changes));
    expect(problems.map(({ text, detail }) => [text, detail])).to.deep.equal([
      ['replicas differ on n1, n2, n3', 'why'],
    ]);
  });

  it('show a full store as one error with advice', () => {
    const note = 'the store is full, and refuses puts (1 of 1 MiB): delete keys';
    expect(mergeProblems(['n10', 'n2', 'n1', 'n2'].map((id) => noteProblem(id, note)))).to.deep.equal([
      {
        severity: 'error',
        text: 'n1, n2, n10: the store is full, and refuses puts',
        detail: '1 of 1 MiB',
        advice: 'delete keys',
      },
    ]);
  });
});
