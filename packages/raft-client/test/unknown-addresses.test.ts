import { UnavailableError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { type Diagnosis, diagnose } from '../src/diagnosis/diagnose.js';
import { mayFailText, stopObstacle } from '../src/diagnosis/quorum.js';
import { type StatusClient, survey } from '../src/diagnosis/survey.js';
import { checkDeclared } from '../src/recovery/losses.js';
import { FakeCluster } from './support/fake-cluster.js';
import { start } from './support/fixture.js';

describe('members whose address no node gives', () => {
  /** Diagnoses a cluster whose running nodes know only their own address, as if no leader had reached them. */
  async function diagnosisAt(endpoints: string[], running = endpoints): Promise<Diagnosis> {
    const { client } = start({}, new FakeCluster('a', 'b', 'c'));
    const hiding: StatusClient = {
      async status(endpoint, options) {
        if (!running.includes(endpoint)) throw new UnavailableError('cannot connect', 'not_applied');
        const { membership, ...status } = await client.status(endpoint, options);
        const members = membership.members.map((each) => (each.id === status.id ? each : { ...each, address: '' }));
        return { ...status, role: 'follower', leader: undefined, peers: [], membership: { ...membership, members } };
      },
    };
    return diagnose((await survey(hiding, endpoints)).answers);
  }
  const subjects = ({ problems }: Diagnosis, kind: string): unknown[] =>
    problems.filter((each) => each.kind === kind).map(({ subject }) => subject);

  it('count as not reached', async () => {
    const found = await diagnosisAt(['a']);
    expect(subjects(found, 'down')).to.eql(['b', 'c']);
    expect(mayFailText(found)).to.equal('writes fail without a majority');
    expect(stopObstacle(found, 'b')).not.to.equal(undefined);
    expect(found.problems.find(({ kind }) => kind === 'noMajority')?.advice).to.match(
      /^name the addresses of b, c as endpoints.*raftctl recover.*losing-a-majority/,
    );
  });

  it('are reached if they are endpoints', async () => {
    const found = await diagnosisAt(['a', 'b']);
    expect([subjects(found, 'down'), subjects(found, 'noMajority')]).to.eql([['c'], []]);
  });

  it('may own an endpoint that does not respond', async () => {
    expect(subjects(await diagnosisAt(['a', 'b'], ['a']), 'notMember')).to.eql([]);
  });

  it('may run at a new address, which a recovery asks for', () => {
    expect(() => checkDeclared([], ['b'], [])).to.throw(/from b, .* new address, name that in the endpoints/);
  });
});
