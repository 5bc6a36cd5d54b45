import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { defineApp, type NodeOptions, start, WsClientTransport, WsTransport } from '../src/index.js';
import { counter, type CounterNode, failure, freeMembers, init, testNodes } from './support/cluster.js';

type Members = Record<string, string>;

describe('the manual bootstrap', function () {
  this.timeout(300_000);
  let stop = new AbortController();
  let starts: Promise<unknown>[] = [];
  beforeEach(() => {
    stop = new AbortController();
    starts = [];
  });
  afterEach(async () => {
    stop.abort();
    await Promise.allSettled(starts);
  });
  const nodes = testNodes();

  const manual = (id: string, members: Members, options: Partial<NodeOptions> = {}): Promise<CounterNode> => {
    const node = nodes.start(counter, { id, members, bootstrap: 'manual', signal: stop.signal, ...options });
    starts.push(node.catch(() => undefined));
    return node;
  };
  const waits = (address = ''): Promise<void> => nodes.logged(`raftctl init --endpoints ${address}`);
  const create = async (members: Members, first: Partial<NodeOptions> = {}): Promise<CounterNode[]> => {
    const started = Object.keys(members).map((id, i) => manual(id, members, i === 0 ? first : {}));
    await Promise.all(Object.values(members).map(waits));
    await init(Object.values(members)[0]);
    return await Promise.all(started);
  };

  it('waits for init, alive and not ready, also as the only member of a declared app', async () => {
    const { n1 = '', http = '' } = await freeMembers(['n1', 'http']);
    const app = defineApp({ name: 'c', state: () => ({ n: 0 }), commands: { add: (state) => ++state.n }, queries: {} });
    const starting = start({
      ...{ id: 'n1', members: { n1 }, app, folder: nodes.folder, http: new URL(http).host, endOnSignals: false },
      ...{ bootstrap: 'manual', signal: stop.signal, log: (line: string) => void nodes.lines.push(line) },
    });
    expect(await Promise.race([starting.then(() => 'started'), waits(n1)])).to.equal(undefined);
    const status = async (route: string): Promise<number> => (await fetch(http.replace('ws', 'http') + route)).status;
    expect([await status('/livez'), await status('/readyz')]).to.deep.equal([200, 503]);
    const cluster = await init(n1);
    await using node = await starting;
    expect([await node.commands.add(), node.raft.clusterId]).to.deep.equal([1, cluster]);
    await until(() => node.health().ready, 'ready');
  });

  it('lets an added node and a wiped one find the cluster by members that were edited', async () => {
    const { n3 = '', ...first } = await freeMembers(['n1', 'n2', 'n3']);
    const [n1, n2] = (await create(first)) as [CounterNode, CounterNode];
    await n1.commands.add(1);
    const added = await manual('n3', { n2: first['n2'] ?? '', n3 });
    expect(nodes.lines.filter((line) => line.includes('raftctl add')))
      .to.have.length(1)
      .and.to.match(new RegExp(`raftctl add n3 ${n3}`));
    await n1.raft.changeMembership([{ type: 'add', id: added.raft.id, address: n3, role: 'voter' }]);
    expect(await added.commands.add(1)).to.equal(2);

    await n1.close();
    rmSync(path.join(nodes.folder, 'n1'), { recursive: true });
    const wiped = await manual('n1', { n1: first['n1'] ?? '', n3 });
    await until(() => wiped.raft.status().appliedIndex > 0, 'the empty folder is renewed');
    expect(wiped.raft.clusterId).to.equal(n2.raft.clusterId);
    expect(await n2.commands.add(1)).to.equal(3);
  });

  it('opens the folder of an automatic bootstrap, and of its own, but not under another name', async () => {
    const members = await freeMembers(['n1', 'n2']);
    const old = await nodes.start(counter);
    await old.commands.add(5);
    await old.close();
    const upgraded = await manual('n1', members);
    expect(await upgraded.commands.add(1)).to.equal(6);
    await upgraded.close();
    expect((await failure(manual('n1', members, { cluster: 'other' }))).message).to.include('another cluster name');
  });

  it('does not join the cluster of another app at the address of a member', async () => {
    const members = await freeMembers(['n1', 'n2']);
    const shop = await nodes.start(counter, { id: 'n2', cluster: 'shop', members: { n2: members['n2'] ?? '' } });
    const joined = manual('n1', members).then((node) => node.raft.clusterId);
    expect(await Promise.race([joined, waits(members['n1'])])).to.not.equal(shop.raft.clusterId);
    expect(nodes.hasLogged('runs the cluster "shop", not "test"')).to.equal(true);
    expect((await failure(init(members['n1']))).message).to.include('runs the cluster "shop"');
    stop.abort();
    expect((await failure(joined)).code).to.equal('ABORTED');
  });

  it('restores a backup that only one member has', async () => {
    const old = await nodes.start(counter);
    await old.commands.add(5);
    await old.raft.takeSnapshot();
    const pieces: Uint8Array[] = [];
    for await (const { bytes } of old.raft.readSnapshot(stop.signal)) pieces.push(Buffer.from(bytes));
    const restore = path.join(nodes.folder, 'backup');
    writeFileSync(restore, Buffer.concat(pieces));
    const members = await freeMembers(['m1', 'm2']);
    expect((await failure(manual('m1', members, { restore: `${restore}.missing` }))).message).to.include(
      'cannot be read: ENOENT',
    );
    const [m1, m2] = (await create(members, { restore })) as [CounterNode, CounterNode];
    expect(await m2.commands.add(1)).to.equal(6);
    await m1.close();
    expect(await (await manual('m1', members, { restore })).commands.add(1)).to.equal(7);
  });

  it('takes a function for a transport of your own', async () => {
    const members = await freeMembers(['n1']);
    const transport = (): WsTransport => new WsTransport({ listen: new URL(members['n1'] ?? '').host });
    const clientTransport = new WsClientTransport();
    for (const [options, message] of [
      [{ transport: transport(), clientTransport }, 'transport must be a function'],
      [{ members: { n1: 'ws://127.0.0.1:0' } }, 'needs a fixed port'],
      [{ bootstrap: 'by hand' }, 'bootstrap must be'],
      [{ signal: true }, 'signal must be'],
    ] as [object, string][])
      expect((await failure(manual('n1', members, options))).message).to.include(message);
    const [node] = await create(members, { transport, clientTransport });
    expect(await node?.commands.add(1)).to.equal(1);
  });
});
