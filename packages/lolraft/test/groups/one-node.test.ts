import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { AppError, defineApp, type GroupContext, start } from '../../src/index.js';
import { durableJournal, Journal } from '../raft-app/support.js';
import { failure, testNodes } from '../support/cluster.js';
import { append, GroupNodes, namesOf, votes } from './support.js';

describe('the groups of one node', () => {
  const nodes = testNodes();
  const cluster = new GroupNodes(nodes);

  it('start again with the option, named or not, and as soon as their app can be made', async () => {
    let node = await cluster.start('n1', { groups: ['eu'] });
    expect(await append(node, 'eu', 'a')).to.equal('a');
    for (const id of ['anna', 'anna', 'broken']) expect(await node.createGroup(id)).to.equal(true);
    await append(node, 'anna', 'b');
    let isBroken = true;
    const app = ({ group }: GroupContext) => {
      if (group === 'broken' && isBroken) throw new AppError('BROKEN', 'no database');
      return new Journal();
    };
    node = await cluster.restart('n1', { app });
    expect([await append(node, 'eu', 'c'), await append(node, 'anna', 'd')]).to.deep.equal(['ac', 'bd']);
    expect(node.listGroups()).to.deep.include({ id: 'broken', state: 'stopped' });
    expect(nodes.output).to.match(/cannot start on this node, which keeps trying \(group: broken\): no database/);
    isBroken = false;
    await votes(node, 'broken');

    node = await cluster.restart('n1', { groups: undefined });
    expect(node.listGroups()).to.deep.include({ id: 'anna', state: 'stopped' });
    expect((await failure(node.createGroup('bert'))).message).to.include('groups: []');
  });

  it('log each new reason why they cannot start, and close an app that returns after their removal', async () => {
    await (await cluster.start('n1')).createGroup('anna');
    const errors = ['first', 'first', 'second'];
    const late = { folder: '', isClosed: false, resume: () => {} };
    const app = async ({ group, folder, onClose }: GroupContext) => {
      if (group === 'main') return new Journal();
      if (errors.length > 0) throw new AppError('BROKEN', errors.shift()!);
      await new Promise<void>((resume) => Object.assign(late, { folder, resume }));
      mkdirSync(folder);
      onClose(() => (late.isClosed = true));
      return new Journal();
    };
    const node = await cluster.restart('n1', { app });
    await until(() => late.folder !== '', 'the fourth call of app');
    expect(nodes.output.match(/(?<=keeps trying \(group: anna\): )\w+/g)).to.deep.equal(['first', 'second']);
    await node.removeGroup('anna');
    late.resume();
    await until(() => late.isClosed && !existsSync(late.folder), 'the late instance is closed and deleted');
  });

  it('have folders that differ in more than case, and that go with their replicas', async () => {
    const open = new Map<string, string>();
    const app = (context: GroupContext) => {
      open.set(context.group, context.folder);
      context.onClose(() => open.delete(context.group));
      return durableJournal(context);
    };
    let node = await cluster.start('n1', { app, groups: ['anna', 'Anna', 'Main'] });
    for (const id of ['anna', 'Anna', 'Main']) expect(await append(node, id, id)).to.equal(id);
    expect(new Set([...open.values()].map((folder) => folder.toLowerCase())).size).to.equal(4);
    const folder = open.get('anna')!;
    await node.removeGroup('anna');
    expect([open.has('anna'), existsSync(folder)]).to.deep.equal([false, false]);

    await nodes.stop('n1');
    expect(open.size).to.equal(0);
    // A crash during the removal would leave the group's folder behind.
    mkdirSync(folder);
    node = await cluster.start('n1', { app, groups: ['anna'] });
    expect(await node.createGroup('anna')).to.equal(false);
    expect(namesOf(node)).to.deep.equal(['Anna', 'Main', 'main']);
    const mark = path.join(path.dirname(folder), 'restored-groups');
    await until(() => !existsSync(mark), 'the node has found that its cluster did not begin with a backup');
    expect(readdirSync(path.dirname(folder)).filter((name) => name !== 'reserved-names')).to.have.length(3);
    expect(await append(node, 'Anna', '!')).to.equal('Anna!');
  });

  it('refuse bad input, which leaves the name free', async () => {
    let isBroken = true;
    const app = ({ group }: GroupContext) => {
      if (group === 'anna' && isBroken) throw new AppError('BROKEN', 'no database');
      return new Journal();
    };
    const node = await cluster.start('n1', { app });
    const messageOf = async (call: Promise<unknown>) => (await failure(call)).message;
    expect(await messageOf(node.createGroup('anna'))).to.include('no database');
    isBroken = false;
    for (const id of ['main', 'directory', '../x', 'x_-_1', 'x'.repeat(46)])
      for (const call of ['createGroup', 'joinGroup', 'leaveGroup', 'removeGroup'] as const)
        expect((await failure(node[call](id))).code, `${call} ${id}`).to.equal('INVALID_ARGUMENT');
    expect(await messageOf(node.createGroup('anna', { members: ['n1', 'n9'] }))).to.include('n9, which is no node');
    expect(await messageOf(node.createGroup('anna', { members: [] }))).to.include('a list of ids');
    writeFileSync(nodes.path('junk'), 'junk');
    expect(await messageOf(node.createGroup('anna', { restore: nodes.path('junk') }))).to.include('not a complete');
    for (const call of ['joinGroup', 'leaveGroup', 'removeGroup'] as const)
      expect((await failure(node[call]('anna'))).code, call).to.equal('GROUP_NOT_FOUND');
    expect(await node.createGroup('anna')).to.equal(true);
    expect(await messageOf(node.leaveGroup('anna'))).to.include('only voter');
  });

  it('need a RaftApp, and a list', async () => {
    const declared = defineApp({ name: 'counter', state: () => ({ n: 0 }), commands: { add: (state) => ++state.n } });
    for (const app of [declared, { state: 0, apply: () => 0 }]) {
      const options = { ...nodes.options('n1'), cluster: 'c', app, groups: [] };
      expect((await failure(start(options as never))).message).to.include('groups needs a function');
    }
    expect((await failure(cluster.start('n1', { groups: 'eu' as never }))).message).to.include('a list of names');
  });
});
