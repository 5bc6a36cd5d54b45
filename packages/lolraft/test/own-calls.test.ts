import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, type NodeOptions, start } from '../src/index.js';
import { failure, testNodes } from './support/cluster.js';

const app = defineApp({
  name: 'counter',
  state: () => ({ count: 0 }),
  commands: { add: (state) => ++state.count },
  queries: { count: (state) => state.count },
});

describe("a node's calls to itself", () => {
  const nodes = testNodes();
  const startWith = async (options: Partial<NodeOptions>) =>
    nodes.adopt(await start({ ...nodes.options('n1'), app, ...options }));
  const authority = new Authority('test');
  const secure = { members: { n1: 'wss://127.0.0.1:0' }, tls: { ca: authority.cert, ...authority.issue('n1') } };
  let sockets = 0;
  const onSocket = (): number => sockets++;

  beforeEach(() => {
    sockets = 0;
    subscribe('net.server.socket', onSocket);
  });
  afterEach(() => void unsubscribe('net.server.socket', onSocket));

  it('use no socket', async () => {
    const node = await startWith({});
    expect([await node.commands.add(), await node.queries.count()]).to.deep.equal([1, 1]);
    expect((await node.watch.count().next()).value).to.equal(1);
    await node.client.status();
    expect(sockets).to.equal(0);
  });

  it('have the rights of its token', async () => {
    const { token, record } = createToken('reader', 'read', Date.now() + 3_600_000);
    const node = await startWith({
      ...secure,
      access: { tokens: [record], certificates: [], anonymous: undefined },
      credential: token,
    });
    expect(await node.queries.count()).to.equal(0);
    expect((await failure(node.commands.add())).code).to.equal('PERMISSION_DENIED');
    expect(sockets).to.equal(0);
  });

  it('have the rights of its certificate if it has no token', async () => {
    const node = await startWith({ ...secure, access: { tokens: [], certificates: [], anonymous: undefined } });
    expect(await node.queries.count()).to.equal(0);
    expect((await failure(node.commands.add())).code).to.equal('PERMISSION_DENIED');
    expect((await failure(node.commands.add())).message).to.include('credential');
    expect(sockets).to.be.above(0);
  });
});
