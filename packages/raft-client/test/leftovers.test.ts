import { nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { endOf, type ReplicaReport } from '../src/diagnosis/leftovers.js';

const report = (node: string, state: ReplicaReport['state']): ReplicaReport => ({ node, store: node, state });
const stored = (node: string, ...voters: string[]): ReplicaReport => ({
  ...report(node, 'stored'),
  membership: { members: voters.map((id) => ({ id: nodeId(id), role: 'voter', store: undefined })) },
});
const [n1, n2, n3] = [report('n1', 'removed'), report('n2', 'removed'), stored('n3', 'n1', 'n2', 'n3')];

describe('a group has ended', () => {
  it('if a majority has removed it, or one node knows of its deletion', () => {
    expect(endOf([n1, n2, n3])).to.equal('removed');
    expect(endOf([{ ...n1, isDeleted: true }, undefined, n3])).to.equal('deleted');
  });

  for (const [title, reports] of Object.entries({
    'a minority has removed it': [n1, stored('n2', 'n1', 'n2', 'n3'), n3],
    'a member has lost its disk': [n1, report('n2', 'unknown'), n3],
    'a replica is stopped': [n1, n2, n3, report('n4', 'stored')],
    'a node is silent': [n1, n2, n3, undefined],
    'it has moved, and one replica has missed that': [
      n1,
      n2,
      n3,
      stored('n4', 'n3', 'n4', 'n5'),
      report('n5', 'unknown'),
    ],
    'no replica knows its members': [n1, n2, stored('n3')],
  }))
    it(`not if ${title}`, () => expect(endOf(reports)).to.equal(undefined));
});
