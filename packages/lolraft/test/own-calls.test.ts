import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { nodeId } from '@lolraft/raft-core';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { until } from '@lolraft/tool-process-kit';
import { defineApp, type NodeOptions, RaftClient, start, WsClientTransport } from '../src/index.js';
import { failure, freeMembers, testNodes } from './support/cluster.js';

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

  const viewer = createToken('viewer', 'read', Infinity);
  const access = { tokens: [viewer.record], certificates: [], anonymous: undefined };
  async function problemOf({ raft }: Awaited<ReturnType<typeof startWith>>): Promise<string | undefined> {
    const transport = new WsClientTransport({ tls: { ca: authority.cert } });
    await using client = new RaftClient({ transport, endpoints: [raft.address], credential: viewer.token });
    return (await client.status()).problems?.find(({ name }) => name === 'credential')?.text;
  }

  it('need no token if it has a certificate', async () => {
    const node = await startWith({ ...secure, access });
    expect([await node.commands.add(), await node.queries.count()]).to.deep.equal([1, 1]);
    expect((await node.watch.count().next()).value).to.equal(1);
    expect(sockets).to.equal(0);
    expect(await problemOf(node)).to.equal(undefined);
  });

  it('need a token if authorizePeer decides who is a node', async () => {
    const node = await startWith({ ...secure, tls: { ...secure.tls, authorizePeer: () => 'unknown' }, access });
    expect((await failure(node.commands.add())).code).to.equal('PERMISSION_DENIED');
  });

  const { token: credential, record } = createToken('old', 'write', 1);
  for (const [what, options, problem] of [
    [
      'an expired token',
      { ...secure, credential, access: { ...access, tokens: [record, viewer.record] } },
      'old has expired',
    ],
    ['an unknown token', { ...secure, credential, access }, 'not in the access file'],
    ['neither token nor TLS', { access }, 'has no token'],
    ['an unchecked certificate', { ...secure, tls: { ...secure.tls, require: 'nobody' }, access }, 'has no token'],
  ] as const)
    it(`fail with ${what}, which the node reports`, async () => {
      const node = await startWith(options);
      expect((await failure(node.commands.add())).code).to.equal('UNAUTHENTICATED');
      expect(await problemOf(node)).to.include(problem);
    });

  it('are no problem for a node without rights that makes none', async () => {
    const node = await startWith({ access });
    await until(() => node.health().ready, 'it is ready');
    expect(await problemOf(node)).to.equal(undefined);
  });

  async function clusterToJoin() {
    const plain = Object.entries(await freeMembers(['n1', 'n2']));
    const members = Object.fromEntries(plain.map(([id, at]) => [id, at.replace('ws:', 'wss:')]));
    const first = await startWith({ ...secure, access, members: { n1: members['n1']! }, autoRenew: true });
    await first.commands.add();
    const tls = { ca: authority.cert, ...authority.issue('n2') };
    return {
      join: (folder: string) => startWith({ id: 'n2', members, join: true, tls, access, folder: nodes.path(folder) }),
      add: () =>
        first.client.changeMembership([{ type: 'add', id: nodeId('n2'), address: members['n2']!, role: 'learner' }]),
    };
  }
  /** A call with a timeout does not wait for the node to be added. */
  async function expectRefusal(node: Awaited<ReturnType<typeof startWith>>): Promise<void> {
    expect((await failure(node.commands.add(undefined, { timeout: 60_000 }))).code).to.equal('PERMISSION_DENIED');
  }

  it('wait until it has joined, and need no token then, or after it has lost its disk', async () => {
    const { join, add } = await clusterToJoin();
    const second = await join('first-disk');
    const early = second.commands.add();
    await expectRefusal(second);
    await add();
    expect([await early, await second.commands.add()]).to.deep.equal([2, 3]);
    await second.close();
    expect(await (await join('second-disk')).commands.add()).to.equal(4);
  });

  it('stop waiting for it to join at an abort, or when it closes', async () => {
    const second = await (await clusterToJoin()).join('disk');
    const abort = new AbortController();
    const aborted = failure(second.commands.add(undefined, { signal: abort.signal }));
    const closed = Array.from({ length: 99 }, () => failure(second.commands.add()));
    await expectRefusal(second);
    expect((await failure(second.commands.add())).code, 'above the limit').to.equal('PERMISSION_DENIED');
    abort.abort();
    expect(await aborted).to.include({ code: 'ABORTED', outcome: 'not_applied' });
    await second.close();
    for (const error of await Promise.all(closed)) expect(error).to.include({ code: 'CLOSED', outcome: 'not_applied' });
  });
});
