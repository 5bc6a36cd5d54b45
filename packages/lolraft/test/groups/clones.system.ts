import { cpSync } from 'node:fs';
import { GroupCensus } from '@lolraft/node/internal';
import { RaftClient } from '@lolraft/raft-client';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import type { RaftAppNode } from '../../src/index.js';
import { failure, freeMembers, testNodes } from '../support/cluster.js';
import { append, GroupNodes, holds, IDS, namesOf, votersOf, votes } from './support.js';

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

  it('of one of three nodes lets no client reach the original, which can still move', async () => {
    const nodes = await original.startThree();
    await Promise.all(nodes.map((node) => node.createGroup('old')));
    await originals.stop('n3');
    cpSync(originals.path('n3'), clones.path('n3'), { recursive: true });
    await holds(await original.start('n3'), 'old', '');
    clones.members = { ...originals.members, ...(await freeMembers(['n3'])) };
    // A start fails if the refusal comes before its end.
    for (const id of ['n1', 'n2']) await originals.stop(id);
    const copy = await clone.start('n3');
    const [first] = await Promise.all([original.start('n1'), original.start('n2')]);
    await until(() => copy.raft.host.group('main').failure !== undefined, 'the copy is refused');
    await using outside = new RaftClient({ transport: new WsClientTransport(), endpoints: [copy.raft.address] });
    for (const client of [outside, copy.client])
      for (const each of [client, client.group('old')]) {
        const error = await failure(each.write(Buffer.from('staging'), { timeout: 5_000 }));
        expect(error.message).to.match(/a cluster of its own/);
        expect(error.code).to.equal('STORE_REFUSED');
      }
    expect([await append(first, 'main', 'A'), await append(first, 'old', 'A')]).to.deep.equal(['A', 'A']);

    await originals.stop('n3');
    originals.members = { ...originals.members, ...(await freeMembers(['n3'])) };
    const moved = await original.start('n3');
    expect([await append(moved, 'main', 'B'), await append(moved, 'old', 'B')]).to.deep.equal(['AB', 'AB']);
  });

  it('that advertises the address of its original calls no member before its refusal', async () => {
    const [first, , third] = await original.startThree();
    await votes(third, 'main');
    await originals.stop('n3');
    cpSync(originals.path('n3'), clones.path('n3'), { recursive: true });
    await holds(await original.start('n3'), 'main', '');
    clones.members = originals.members;
    const listen = new URL(`${(await freeMembers(['n3']))['n3']}`).host;
    await using outside = new RaftClient({ transport: new WsClientTransport(), endpoints: [`ws://${listen}`] });
    const early = failure(outside.write(Buffer.from('early'), { timeout: 3_000 }));
    const written = clone.start('n3', { listen }).then((copy) => append(copy, 'main', 'staging'));
    expect((await failure(written)).code).to.equal('STORE_REFUSED');
    expect((await early).outcome).to.equal('not_applied');
    expect(await append(first, 'main', 'A')).to.equal('A');
  });

  it('names no other member while no leader has reached it', async () => {
    const [, , third] = await original.startThree();
    await votes(third, 'main');
    for (const id of IDS) await originals.stop(id);
    originals.members = { ...originals.members, ...(await freeMembers(['n3'])) };
    const { client, raft } = await original.start('n3');
    const { membership, peers } = await client.status(raft.address);
    expect([...membership.members, ...peers].map(({ address }) => address)).to.deep.equal([
      '',
      '',
      raft.address,
      '',
      '',
    ]);
    expect((await failure(client.status(originals.members['n1'], { timeout: 500 }))).message).to.include('To move n3');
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
