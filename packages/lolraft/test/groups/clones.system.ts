import { cpSync } from 'node:fs';
import { GroupCensus } from '@lolraft/node/internal';
import { expect } from 'chai';
import type { RaftAppNode } from '../../src/index.js';
import { failure, freeMembers, testNodes } from '../support/cluster.js';
import { append, GroupNodes, holds, IDS, namesOf, votersOf } from './support.js';

describe('a clone on other ports, beside its original', () => {
  const [originals, clones] = [testNodes(), testNodes()];
  const [original, clone] = [new GroupNodes(originals), new GroupNodes(clones)];
  const usedNames = async (node: RaftAppNode): Promise<string[]> => (await GroupCensus.open(node.client)).names();

  /** Copies a cluster with the group `old`, and starts both. Resolves with n1 of each. */
  async function startBoth(ids: readonly string[]): Promise<[RaftAppNode, RaftAppNode]> {
    const startAll = (cluster: GroupNodes) => Promise.all(ids.map((id) => cluster.start(id)));
    originals.members = await freeMembers(ids);
    const nodes = await startAll(original);
    await Promise.all(nodes.map((node) => node.createGroup('old')));
    await append(nodes[0]!, 'old', 'a');
    for (const node of nodes) await holds(node, 'old', 'a');
    for (const id of ids) await originals.stop(id);
    for (const id of ids) cpSync(originals.path(id), clones.path(id), { recursive: true });
    const restarted = await startAll(original);
    for (const node of restarted) await holds(node, 'old', 'a');
    clones.members = await freeMembers(ids);
    return [restarted[0]!, (await startAll(clone))[0]!];
  }

  it('of one node knows, backs up and changes only its own groups', async () => {
    const [first, second] = await startBoth(['n1']);
    await first.createGroup('onlyA');
    await second.createGroup('onlyB');
    expect([await append(first, 'old', 'A'), await append(second, 'old', 'B')]).to.deep.equal(['aA', 'aB']);
    expect(await usedNames(second)).to.deep.equal(['old', 'onlyB']);
    expect((await failure(append(second, 'onlyA', 'B'))).code).to.equal('GROUP_NOT_FOUND');
    expect(await second.client.group('old').upToDateNode()).to.equal(clones.members['n1']);

    await second.deleteGroup('old');
    expect(await append(first, 'old', 'A')).to.equal('aAA');
    expect(await usedNames(first)).to.deep.equal(['old', 'onlyA']);
    expect(namesOf(second)).not.to.include('old');
  });

  it('of three nodes creates, deletes and leaves no group of the original', async () => {
    const [first, second] = await startBoth(IDS);
    const options = { timeout: 3_000 };
    const calls = [
      second.deleteGroup('old', options),
      second.leaveGroup('old', options),
      second.createGroup('onlyB', options),
    ];
    await Promise.all(calls.map(failure));
    expect(await append(first, 'old', 'A')).to.equal('aA');
    expect(await votersOf(first, 'old')).to.deep.equal(IDS);
    expect(await usedNames(first)).to.deep.equal(['old']);
  });
});
