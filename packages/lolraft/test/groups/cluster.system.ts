import { setTimeout as sleep } from 'node:timers/promises';
import { MemorySnapshots } from '@lolraft/memory-kit';
import { until } from '@lolraft/tool-process-kit';
import { existsSync } from 'node:fs';
import { nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import type { RaftAppFactory } from '../../src/index.js';
import { durableJournal } from '../raft-app/support.js';
import { failure, freeMembers, testNodes } from '../support/cluster.js';
import { append, GroupNodes, holds, IDS, namesOf, votersOf, votes } from './support.js';

describe('the groups of a cluster', () => {
  const nodes = testNodes();
  const cluster = new GroupNodes(nodes);

  it('leave a node, return to it in a new folder, and survive its restarts', async () => {
    const folders: string[] = [];
    const app: RaftAppFactory = (context) => (folders.push(context.folder), durableJournal(context));
    const options = { app, groups: ['eu'] };
    const [n1] = await cluster.startThree(options);
    await append(n1, 'eu', 'a');
    let n3 = await cluster.restart('n3', options);
    await holds(n3, 'eu', 'a');
    const first = folders.at(-1)!;
    for (const _ of [1, 2]) await n3.leaveGroup('eu');
    n3 = await cluster.restart('n3', options);
    expect(await append(n3, 'eu', 'b')).to.equal('ab');
    expect([namesOf(n3), await votersOf(n3, 'eu'), existsSync(first)]).to.deep.equal([['main'], ['n1', 'n2'], false]);
    for (const _ of [1, 2]) await n3.joinGroup('eu');
    expect(folders.at(-1)).to.include('eu').and.not.equal(first);
    expect(await votersOf(n3, 'eu')).to.deep.equal(IDS);
    await holds(await cluster.restart('n3', options), 'eu', 'ab');
  });

  it('return to a node that has deleted its replica without leaving', async () => {
    const [n1, , n3] = await cluster.startThree({ groups: ['eu'] });
    await append(n1, 'eu', 'a');
    await n3.removeGroup('eu');
    await n3.joinGroup('eu');
    await holds(n3, 'eu', 'a');
  });

  it('are created by a later deploy, once all nodes have it, and not again by a node that joins', async () => {
    const [first] = await cluster.startThree({ groups: undefined });
    await first.write(Buffer.from('a'));
    const n1 = await cluster.restart('n1', { groups: ['eu'] });
    await cluster.restart('n2', { groups: ['eu'] });
    const refusal = await failure(n1.createGroup('anna', { timeout: 1 }));
    expect(refusal.message).to.include('n3 runs without the option groups');
    await cluster.restart('n3', { groups: ['eu'] });
    expect(await append(n1, 'eu', 'a')).to.equal('a');

    const { n4: address = '' } = await freeMembers(['n4']);
    const n4 = await cluster.start('n4', { groups: ['eu'], join: true, address });
    await n1.client.changeMembership([{ type: 'add', id: nodeId('n4'), address, role: 'voter' }]);
    expect(await n4.createGroup('eu', { members: ['n4'] })).to.equal(false);
    await n4.joinGroup('eu');
    await holds(n4, 'eu', 'a');
  });

  it('get a replica on a node that they add after it has had a message for them', async () => {
    const [n1, , n3] = await cluster.startThree();
    await n1.createGroup('pair', { members: ['n1', 'n2'] });
    await append(n1, 'pair', 'a');
    const { host } = n3.raft;
    const add = { type: 'add', id: host.id, address: host.address, role: 'learner' } as const;
    await nodes.stop('n3');
    const group = n1.client.group('pair');
    await group.changeMembership([add]);
    await group.changeMembership([{ type: 'remove', id: host.id }]);
    const returned = await cluster.start('n3');
    // The leader of the pair tells n3 of its removal as soon as they are connected.
    await append(returned, 'main', 'a');
    await holds(returned, 'main', 'a');
    expect(await returned.createGroup('pair')).to.equal(false);
    await group.changeMembership([{ ...add, role: 'voter' }]);
    await holds(returned, 'pair', 'a');
  });

  it('are not created by a node that is no member, which logs that', async () => {
    const [n1, n2] = await cluster.startThree();
    expect(await n1.createGroup('far', { members: ['n2', 'n3'] })).to.equal(false);
    expect(nodes.output).to.match(/n1: .*only a call of createGroup on one of its members creates it.*group: far/);
    expect(await n2.createGroup('far', { members: ['n2', 'n3'] })).to.equal(true);
  });

  it('are created once, if nodes ask for different members at the same time', async () => {
    const all = await cluster.startThree();
    for (const node of all) await votes(node, 'main');
    const results = await Promise.all(all.map((node) => node.createGroup('anna', { members: [node.id] })));
    expect(results.filter(Boolean)).to.have.length(1);
    expect(all.filter((node) => namesOf(node).includes('anna'))).to.have.length(1);
  });

  it('end a call that waits for a node, if it is aborted or its own node closes', async () => {
    nodes.members = await freeMembers(IDS);
    const n1 = await cluster.start('n1', { groups: ['eu'], timeout: undefined as never });
    const stop = new AbortController();
    const calls = [n1.createGroup('a', { signal: stop.signal }), n1.createGroup('a'), n1.joinGroup('eu')].map(failure);
    stop.abort();
    expect((await calls[0])?.code).to.equal('ABORTED');
    await n1.close();
    expect((await Promise.all(calls.slice(1))).map(({ code }) => code)).to.deep.equal(['CLOSED', 'CLOSED']);
  });

  it('report an unknown outcome if the node closes during a removal', async () => {
    let release: (() => void) | undefined;
    let isHeld = false;
    class HeldSnapshots extends MemorySnapshots {
      override async *list(...args: Parameters<MemorySnapshots['list']>) {
        if (isHeld && args[0].group === 'anna') await new Promise<void>((resolve) => (release = resolve));
        yield* super.list(...args);
      }

      override async close() {
        await super.close();
        release?.();
      }
    }
    const node = await cluster.start('n1', { storage: 'memory', snapshots: new HeldSnapshots() });
    await node.createGroup('anna');
    isHeld = true;
    const removal = failure(node.removeGroup('anna'));
    await until(() => release !== undefined, 'the removal lists the snapshots');
    await node.close();
    expect(await removal).to.include({ code: 'CLOSED', outcome: 'unknown' });
  });

  it('are all created without a timeout of their own, although their queue outlasts the default', async () => {
    await cluster.startThree();
    const n1 = await cluster.restart('n1', { timeout: undefined as never });
    await n1.createGroup('first');
    // A slow network: 16 creations at a time take two round trips, so 80 take 15 seconds.
    const call = n1.client.call.bind(n1.client);
    n1.client.call = (...args) => sleep(1_500).then(() => call(...args));
    const names = Array.from({ length: 80 }, (_, i) => `g${i}`);
    const created = await Promise.all(names.map((name) => n1.createGroup(name, { members: ['n1'] })));
    expect(created).to.deep.equal(names.map(() => true));
  });
});
