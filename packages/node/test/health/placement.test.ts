import type { NodeStatus } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type CheckedGroup, placementResults } from '../../src/health/placement.js';

interface Replica {
  readonly hasLeader?: boolean;
  /** How many of the two other voters are connected. */
  readonly connected?: number;
  readonly role?: 'voter' | 'learner';
  readonly failure?: string;
}

function checked(id: string, { hasLeader = true, connected = 2, role = 'voter', failure }: Replica): CheckedGroup {
  const peers = [0, 1].map((i) => ({ role: 'voter', connected: i < connected }));
  return {
    status: { id: 'n1', peers, membership: { members: [{ id: 'n1', role }] } } as unknown as NodeStatus,
    own: [{ name: `group/${id}/running`, problem: failure }],
    shared: [{ name: `group/${id}/leader`, problem: hasLeader ? undefined : 'no leader is known' }],
  };
}

/** The checks with a problem, prefixed with `-` for failures and `!` for warnings. */
function problems(placed: string[] | undefined, replicas: Record<string, Replica>, lost: string[] = []): string[] {
  const running = new Map(Object.entries(replicas).map(([id, replica]) => [id, checked(id, replica)]));
  return placementResults({ groups: () => placed, hasLostMajority: (id) => lost.includes(id) }, running)
    .filter(({ problem }) => problem !== undefined)
    .map(({ name, isNote }) => `${isNote === true ? '!' : '-'}${name}`);
}

const ALONE = { hasLeader: false, connected: 0 };

describe('the readiness of a host with a placement', () => {
  it('needs the placement, and a voter in each placed group', () => {
    expect(problems(undefined, { a: {} })).to.deep.equal(['-placement']);
    expect(problems(['a', 'b'], { a: {} })).to.deep.equal(['-group/b/voter']);
    expect(problems(['a'], { a: { role: 'learner' } })).to.deep.equal(['-group/a/voter']);
    expect(problems(['a'], { a: {} })).to.deep.equal([]);
    expect(problems([], {})).to.deep.equal([]);
  });

  it('fails if the host is not part of the service', () => {
    const placement = { groups: () => [], hasLostMajority: () => false, problem: () => 'n1 was removed' };
    expect(placementResults(placement, new Map())).to.deep.equal([{ name: 'placement', problem: 'n1 was removed' }]);
  });

  it('only warns about a group that has lost its majority elsewhere', () => {
    expect(problems(['a', 'b'], { a: {}, b: ALONE })).to.deep.equal(['!group/b/leader']);
    expect(problems(['a', 'b'], { a: {}, b: { hasLeader: false } }, ['b'])).to.deep.equal(['!group/b/leader']);
  });

  it('fails if the group has a majority, or its replica here has stopped', () => {
    expect(problems(['a', 'b'], { a: {}, b: { hasLeader: false, connected: 1 } })).to.deep.equal(['-group/b/leader']);
    expect(problems(['a', 'b'], { a: {}, b: { ...ALONE, failure: 'damaged' } })).to.include('-group/b/running');
  });

  it('fails if no group works, because this host may be cut off', () => {
    expect(problems(['a', 'b'], { a: ALONE, b: ALONE }, ['a'])).to.deep.equal(['-group/a/leader', '-group/b/leader']);
  });

  it('only warns about replicas that are being added or removed', () => {
    const replicas = { a: {}, b: { hasLeader: false }, c: { failure: 'removed' } };
    expect(problems(['a'], replicas)).to.deep.equal(['!group/b/leader', '!group/c/running']);
  });
});
