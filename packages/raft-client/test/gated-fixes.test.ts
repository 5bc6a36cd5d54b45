import { groupId, nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { combineGroups, diagnose, type Diagnosis, failsStatus, problemLine } from '../src/internal.js';
import { start } from './support/fixture.js';

const FIXES = [
  { since: 11, text: 'timers are exact' },
  { since: 12, text: 'keys are hashed' },
];

async function diagnosisOf(group: string, clusterVersion: number, lastIndex = 1): Promise<Diagnosis> {
  const base = await start().client.status();
  const id = nodeId('n1');
  const members = [{ id, address: 'n1', role: 'voter', store: base.storeId, priority: 0 } as const];
  const membership = { ...base.membership, members };
  const status = {
    ...base,
    id,
    leader: id,
    role: 'leader',
    group: groupId(group),
    clusterVersion,
    membership,
    lastIndex,
  } as const;
  return diagnose([{ endpoint: 'n1', status }], undefined, FIXES);
}

describe('the fixes that wait for a raise', () => {
  it('are named in a warning, with the command', async () => {
    const { problems } = await diagnosisOf('main', 11);
    expect(problems.map(problemLine)).to.deep.equal([
      '1 fix waits for a cluster version above 11 (keys are hashed): once all nodes are upgraded, and you need no ' +
        'rollback, run "raftctl cluster-version raise"',
    ]);
    expect(problems.some(failsStatus)).to.equal(false);
    expect((await diagnosisOf('main', 12)).problems).to.deep.equal([]);
  });

  it('give one warning for all groups, which is that of the lowest', async () => {
    const diagnoses = await Promise.all([10, 9, 10].map((version, i) => diagnosisOf(`g${i}`, version)));
    expect(combineGroups(diagnoses, [], FIXES).problems.map(({ kind, detail }) => [kind, detail])).to.deep.equal([
      ['clusterVersion', 'timers are exact; keys are hashed'],
    ]);
  });
});

describe('a raise that has reached only some groups', () => {
  const groupsAt = (...versions: number[]) => Promise.all(versions.map((version, i) => diagnosisOf(`g${i}`, version)));

  it('gives one warning, also if fixes wait', async () => {
    const diagnoses = await groupsAt(11, 10, 11, 10);
    const text = 'some groups have cluster version 11, and others only 10';
    const advice = 'to complete the raise, run "raftctl cluster-version raise" again';
    expect(combineGroups(diagnoses, [], []).problems.map(problemLine)).to.deep.equal([`${text}: ${advice}`]);
    expect(combineGroups(diagnoses, [], FIXES).problems.map(problemLine)).to.deep.equal([
      `${text} (2 fixes wait: timers are exact; keys are hashed): ${advice}`,
    ]);
  });

  it('is not inferred from groups up to the floor, or from one that has not begun', async () => {
    expect(combineGroups(await groupsAt(10, 6), [], []).problems).to.deep.equal([]);
    const diagnoses = [await diagnosisOf('main', 11), await diagnosisOf('new', 10, 0)];
    expect(combineGroups(diagnoses, [], []).problems).to.deep.equal([]);
  });
});
