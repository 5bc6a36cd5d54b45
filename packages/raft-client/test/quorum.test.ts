import type { MemberRole } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import {
  checkProblem,
  connectionProblems,
  type Findings,
  followBacklogs,
  mayFail,
  stopObstacle,
} from '../src/internal.js';

const ROLES: Readonly<Record<string, MemberRole>> = { v: 'voter', l: 'learner', i: 'incoming', o: 'outgoing' };

/** One letter for each member of a group, whose id is its position. A capital one follows the leader. */
function findingsOf(groups: string, isConfirmed = true): Findings {
  const quorums = groups.split(' ').map((group) => ({
    group,
    isConfirmed,
    members: group
      .split('')
      .map((letter, i) => ({ id: String(i), role: ROLES[letter.toLowerCase()]!, follows: letter < 'a' })),
  }));
  return { quorums, problems: [], backlogs: [] };
}

const stoppable = (found: Findings): string | undefined =>
  found.quorums[0]?.members.flatMap(({ id }) => (stopObstacle(found, id) === undefined ? id : [])).join('');

describe('the nodes that may fail', () => {
  for (const [groups, count, ids] of [
    ['V', 0, ''],
    ['VVL', 0, '2'],
    ['VVV', 1, '012'],
    ['VVvL', 0, '23'],
    ['vvv', 0, ''],
    ['VVVV', 1, '0123'],
    ['VVVVV', 2, '01234'],
    ['VVOI', 1, '0123'],
    ['VVOi', 0, '23'],
    ['VVoI', 0, '23'],
    ['VVVVV VvV', 0, '134'],
  ] as const)
    it(`are ${count} of ${groups}`, () => {
      expect([mayFail(findingsOf(groups)), stoppable(findingsOf(groups))]).to.deep.equal([count, ids]);
    });

  it('are none while the build of a node cannot serve, and only that node can stop', () => {
    for (const [kind, severity, count, ids] of [
      ['migrating', 'error', 0, '1'],
      ['migration', 'error', 0, '1'],
      ['migration', 'warning', 1, '012'],
    ] as const) {
      const found = { ...findingsOf('VVV'), problems: [checkProblem('1', { name: 'app', text: '', kind, severity })] };
      expect([mayFail(found), stoppable(found)]).to.deep.equal([count, ids]);
    }
  });

  it('leave a majority whose voters are connected to each other', () => {
    const results = ['VVV', 'VVVVV', 'VVLV'].map((group) => {
      const quorums = findingsOf(group).quorums.map((quorum) => ({
        ...quorum,
        members: quorum.members.map((member) => (member.id === '0' ? { ...member, unreached: ['2'] } : member)),
      }));
      const found = { quorums, problems: connectionProblems(quorums), backlogs: [] };
      return `${mayFail(found)} ${stoppable(found)}`;
    });
    expect(results).to.deep.equal(['0 02', '1 01234', '1 0123']);
  });

  it('include no demoted voter before the change is committed', () => {
    expect(stoppable(findingsOf('VVVL', false))).to.equal('');
  });

  it('name the group whose replica applies nothing, and count it as degraded', async () => {
    let round = 0;
    const groups = ['A', 'VVV'].map((group) => ({ group, state: 'healthy', leader: '0', members: [] }));
    const backlogs = [{ node: '2', group: 'VVV', applied: 3, target: 10 }];
    const found = await followBacklogs(
      async () => (round++, { ...findingsOf('VVV'), backlogs, groups }),
      () => round * 5_000,
    );
    expect(found.problems[0]).to.deep.include({ detail: 'its replica of VVV stays at index 3', groups: ['VVV'] });
    const quorum = found.quorums[0]!;
    expect(stoppable(found)).to.equal('2');
    expect(stoppable({ ...found, quorums: [{ ...quorum, group: 'A' }] })).to.equal('012');
    expect(found.groups.map(({ group, state }) => `${group} ${state}`)).to.deep.equal(['VVV degraded', 'A healthy']);
  });

  it('depend on whether a follower catches up, however small its lag is', async () => {
    const resultOf = async (step: number): Promise<unknown[]> => {
      let round = 0;
      const found = await followBacklogs(
        async () => {
          const backlog = { node: '2', group: 'VVV', applied: step * round++, target: 10 * round };
          return { ...findingsOf('VVV'), backlogs: [backlog] };
        },
        () => round * 5_000,
      );
      return [stoppable(found), ...found.problems.map(({ kind }) => kind)];
    };
    expect(await Promise.all([0, 1, 10].map(resultOf))).to.deep.equal([['2', 'applyStalled'], ['2', 'lag'], ['012']]);
  });
});
