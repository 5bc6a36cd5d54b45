import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import type { GroupContext } from '../../src/index.js';
import { Journal } from '../raft-app/support.js';
import { failure, testNodes } from '../support/cluster.js';
import { append, GroupNodes, holds } from './support.js';

describe('a function app that fails or hangs for one group', () => {
  const nodes = testNodes();
  const cluster = new GroupNodes(nodes);

  it('fails createGroup while no majority has a replica, and is called again', async () => {
    let isBroken = true;
    const app = (context: GroupContext) => {
      if (context.group === 'anna' && isBroken && !context.folder.startsWith(nodes.path('n1'))) throw new Error('down');
      return new Journal();
    };
    const [n1, n2] = await cluster.startThree({ app });
    await n1.createGroup('first');
    const error = await failure(n1.createGroup('anna', { timeout: 3_000 }));
    expect(error).to.include({ code: 'UNAVAILABLE', outcome: 'unknown' });
    await nodes.logged(/n2: .*keeps trying/);
    isBroken = false;
    await append(n1, 'anna', 'a');
    await holds(n2, 'anna', 'a');
  });

  it('holds up neither a call with a timeout, nor the start, nor the close of its node', async () => {
    const releases: (() => void)[] = [];
    let closed = 0;
    const app = async ({ group, onClose }: GroupContext) => {
      if (group.startsWith('slow')) {
        await new Promise<void>((resolve) => releases.push(resolve));
        onClose(() => closed++);
      }
      return new Journal();
    };
    await append(await cluster.start('n1', { groups: ['slow-stored'] }), 'slow-stored', 'a');
    const node = await cluster.restart('n1', { app });
    expect(nodes.output).to.match(/has not returned yet.*slow-stored/);
    const early = await failure(node.group('slow-stored').read(new Uint8Array(), { timeout: 300 }));
    expect(early.code).to.equal('DEADLINE_EXCEEDED');
    releases.shift()?.();
    await holds(node, 'slow-stored', 'a');

    for (const _ of [1, 2])
      expect((await failure(node.createGroup('slow-new', { timeout: 500 }))).message).to.include('has not returned');
    expect(releases).to.have.length(1);
    await nodes.stop('n1');
    releases.shift()?.();
    await until(() => closed === 2, 'the late instance is closed too');
  });

  it('is logged if it hangs for a new replica, and holds up no call for that group', async () => {
    const [n1] = await cluster.startThree();
    const app = ({ group }: GroupContext) => (group === 'main' ? new Journal() : new Promise<Journal>(() => undefined));
    const n3 = await cluster.restart('n3', { app });
    await n1.createGroup('anna');
    await n1.createGroup('ben', { members: ['n1', 'n2'] });
    expect((await failure(n3.joinGroup('ben', { timeout: 3_000 }))).code).to.equal('DEADLINE_EXCEEDED');
    await until(() => /n3: .*not created yet.*anna.*has not returned/.test(nodes.output), 'n3 logs the hanging call');
    await n3.leaveGroup('anna');
    await n3.removeGroup('anna');
  });
});
