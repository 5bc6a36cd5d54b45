import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { MemoryStorage } from '@lolraft/storage-memory';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { connect, defineApp, FsSnapshots, WsClientTransport, WsTransport } from '../src/index.js';
import { counter, type CounterNode, failure, freeMembers, testNodes } from './support/cluster.js';

const only = (members: Record<string, string>, ...ids: string[]): Record<string, string> =>
  Object.fromEntries(Object.entries(members).filter(([id]) => ids.includes(id)));

describe('the options of start', function () {
  this.timeout(300_000);
  const nodes = testNodes();

  it('run a node in memory, on a free port, with a host name as its id', async () => {
    const members = { 'web-0.web': 'ws://127.0.0.1:0' };
    const node = await nodes.start(counter, { id: 'web-0.web', members, storage: 'memory' });
    expect(await node.commands.add(2)).to.equal(2);
    await node.raft.takeSnapshot();
    expect(node.id).to.equal('web-0_web');
    expect(readdirSync(nodes.folder)).to.deep.equal([]);
  });

  it('replace the parts and the settings', async () => {
    const members = await freeMembers(['n1']);
    const snapshots = path.join(nodes.folder, 'elsewhere');
    const node = await nodes.start(counter, {
      members,
      transport: new WsTransport({ listen: new URL(members['n1'] ?? '').host }),
      clientTransport: new WsClientTransport(),
      storage: new MemoryStorage(),
      snapshots: new FsSnapshots(snapshots),
      compaction: { entries: 2, growth: 0 },
      consensus: { heartbeatInterval: 77 },
      limits: { maxEntryBytes: 2_000 },
      services: (raft) => [
        { name: 'my.Node', methods: { Id: { kind: 'unary', role: 'read', handle: async () => Buffer.from(raft.id) } } },
      ],
    });
    await node.commands.add(1);
    await until(() => node.raft.status().snapshotIndex > 0, 'a snapshot');
    expect(existsSync(snapshots)).to.equal(true);
    expect(node.raft.status().settings.map(({ value }) => value)).to.include.members([77, 2_000]);
    expect(String(Buffer.from(await node.client.call('my.Node', 'Id', new Uint8Array())))).to.equal('n1');
  });

  it('are refused if they cannot work, or would be ignored', async () => {
    const own = { transport: new WsTransport({ listen: '127.0.0.1:0' }), clientTransport: new WsClientTransport() };
    for (const [options, message] of [
      [{ storage: 'disk' }, 'storage must be'],
      [{ transport: own.transport }, 'go together'],
      [{ ...own, access: { tokens: [], certificates: [] } }, 'access is for the default transport'],
      [{ members: { n1: 'ws://127.0.0.1:0', n2: 'ws://127.0.0.1:0' } }, 'port 0 is only for'],
      [{ members: ['ws://127.0.0.1:0'] }, 'members must map'],
      [{ timeout: 0 }, 'timeout must be'],
      [{ http: 'everywhere' }, 'host:port or a port'],
      [{ compaction: { entrys: 1 } }, 'did you mean entries'],
    ] as [object, string][])
      expect((await failure(nodes.start(counter, options))).message).to.include(message);
    expect(await (await nodes.start(counter)).commands.add(1)).to.equal(1);
  });

  it('serve health and metrics, on loopback and as calls', async () => {
    const members = await freeMembers(['n1', 'n2']);
    const node = await nodes.start(counter, { members, http: 0 });
    const get = (route: string): Promise<Response> => fetch(`${node.httpUrl}${route}`);
    expect(node.httpUrl).to.match(/^http:\/\/127\.0\.0\.1:/);
    expect([(await get('/livez')).status, (await get('/readyz')).status]).to.deep.equal([200, 503]);
    expect(node.health().problems.join()).to.include('no leader is known');
    await nodes.start(counter, { id: 'n2', members });
    await node.commands.add(1);
    await until(async () => (await get('/readyz')).status === 200, 'ready');
    expect(node.health()).to.include({ live: true, ready: true });
    for (const text of [node.metrics(), await (await get('/metrics')).text()])
      expect(text)
        .to.match(/^lol_raft_has_leader\{.*\} 1$/m)
        .and.match(/_bucket\{le="\+Inf".*\} [1-9]/);
  });

  it('end a call after 10 s, unless it began before the first leader', async () => {
    const members = await freeMembers(['n1', 'n2']);
    const node = await nodes.start(counter, { members });
    const early = node.commands.add(1);
    // Meanwhile another cluster loses its majority, which shows that 10 s have passed.
    const others = await freeMembers(['m1', 'm2']);
    const m1 = await nodes.start(counter, { id: 'm1', members: others });
    const m2 = await nodes.start(counter, { id: 'm2', members: others });
    await m1.commands.add(1);
    await m2.close();
    expect((await failure(m1.commands.add(1))).code).to.equal('DEADLINE_EXCEEDED');
    await nodes.start(counter, { id: 'n2', members });
    expect(await early).to.equal(1);
  });

  it('end a call after 10 s at a node that has restarted without a majority', async () => {
    const members = await freeMembers(['n1', 'n2']);
    const both = await Promise.all(['n1', 'n2'].map((id) => nodes.start(counter, { id, members })));
    await both[0]!.commands.add(1);
    await Promise.all(both.map((node) => node.close()));
    const node = await nodes.start(counter, { id: 'n1', members });
    expect((await failure(node.commands.add(1))).code).to.equal('DEADLINE_EXCEEDED');
  });

  it('apply an explicit timeout to every call', async () => {
    const node = await nodes.start(counter, { members: await freeMembers(['n1', 'n2']), timeout: 20 });
    expect((await failure(node.commands.add(1))).code).to.equal('DEADLINE_EXCEEDED');
  });
});

describe('a client that names its cluster', function () {
  this.timeout(300_000);
  const nodes = testNodes();

  it('refuses another one, also if that takes the address over', async () => {
    const members = await freeMembers(['n1']);
    const bank = await nodes.start(counter, { cluster: 'bank', members });
    await using client = connect(counter, Object.values(members), { cluster: 'bank' });
    expect(await client.commands.add(1)).to.equal(1);
    await bank.close();
    const shop = await nodes.start(counter, { cluster: 'shop', members, storage: 'memory' });
    await using fresh = connect(counter, Object.values(members), { cluster: 'bank' });
    for (const call of [() => client.commands.add(1), () => fresh.commands.add(1), () => fresh.queries.count()])
      expect((await failure(call())).message).to.include('belongs to cluster "shop", not to "bank"');
    expect(await shop.queries.count()).to.equal(0);
  });
});

describe('a list of members that has grown', function () {
  this.timeout(300_000);
  const nodes = testNodes();
  const afterOneNode = async (): Promise<Record<string, string>> => {
    const members = await freeMembers(['n1', 'n2', 'n3']);
    const node = await nodes.start(counter, { members: only(members, 'n1') });
    await node.commands.add(41);
    await node.close();
    return members;
  };

  it('starts no second cluster, and the new node can be added', async () => {
    const members = await afterOneNode();
    const n1 = await nodes.start(counter, { members });
    const n2 = await nodes.start(counter, { id: 'n2', members });
    expect(await n2.commands.add(1)).to.equal(42);
    expect(nodes.hasLogged(`raftctl add n2 ${members['n2']}`)).to.equal(true);
    expect(n2.raft.clusterId).to.equal(n1.raft.clusterId);
  });

  it('lets a new node that came up first wait, and says what to do', async () => {
    const members = await afterOneNode();
    const n2 = await nodes.start(counter, { id: 'n2', members });
    await nodes.start(counter, { members });
    await nodes.logged('delete the empty data directory of this node');
    expect(n2.raft.status()).to.include({ leader: undefined, term: 0 });
    await n2.close();
    rmSync(path.join(nodes.folder, 'n2'), { recursive: true });
    expect(await (await nodes.start(counter, { id: 'n2', members })).commands.add(1)).to.equal(42);
  });

  it('is rejected under another name, which a folder without one gets back from its id', async () => {
    const members = await afterOneNode();
    expect((await failure(nodes.start(counter, { members, cluster: 'other' }))).message).to.include(
      'was made with another cluster name',
    );
    // A folder of an older build has no name.
    rmSync(path.join(nodes.folder, 'n1', 'cluster-name'));
    await (await nodes.start(counter, { members: only(members, 'n1') })).close();
    expect((await failure(nodes.start(counter, { members, cluster: 'other' }))).message).to.include(
      'was made with another cluster name',
    );
  });
});

describe('the option restore', function () {
  this.timeout(300_000);
  const nodes = testNodes();
  const save = async (node: Pick<CounterNode, 'raft'>): Promise<string> => {
    await node.raft.takeSnapshot();
    const pieces: Uint8Array[] = [];
    for await (const { bytes } of node.raft.readSnapshot(new AbortController().signal)) pieces.push(Buffer.from(bytes));
    const file = path.join(nodes.folder, 'backup');
    writeFileSync(file, Buffer.concat(pieces));
    return file;
  };

  it('begins above all terms and indexes of the old cluster, and is needed only once', async () => {
    const old = await nodes.start(counter);
    await old.commands.add(5);
    const restore = await save(old);
    const all = await freeMembers(['m1', 'm2', 'm3']);
    const members = only(all, 'm1', 'm2');
    const restored = (id: string) => nodes.start(counter, { id, members, restore });
    const [m1] = await Promise.all([restored('m1'), restored('m2')]);
    expect(await m1.commands.add(1)).to.equal(6);
    expect(m1.raft.status().term).to.be.above(2 ** 32);
    expect(m1.raft.status().commitIndex).to.be.above(2 ** 40);
    await m1.close();
    const renamed = await failure(nodes.start(counter, { id: 'm1', members, cluster: 'other' }));
    expect(renamed.message).to.include('was made with another cluster name');
    expect(await (await nodes.start(counter, { id: 'm1', members })).commands.add(1)).to.equal(7);
    const m3 = await nodes.start(counter, { id: 'm3', members, address: all['m3'] ?? '', join: true });
    expect(m3.raft.clusterId).to.equal(m1.raft.clusterId);
  });

  it('on one node only lets no other node bootstrap', async () => {
    const old = await nodes.start(counter);
    await old.commands.add(5);
    const restore = await save(old);
    const members = await freeMembers(['m1', 'm2']);
    const m2 = await nodes.start(counter, { id: 'm2', members });
    const m1 = nodes.start(counter, { id: 'm1', members, restore });
    await nodes.logged('m2 belongs to a cluster already, or bootstraps automatically');
    await m2.close();
    rmSync(path.join(nodes.folder, 'm2'), { recursive: true });
    await nodes.start(counter, { id: 'm2', members, restore });
    expect(await (await m1).commands.add(1)).to.equal(6);
  });

  it('restores nothing while a member has another backup', async () => {
    const old = await nodes.start(counter);
    await old.commands.add(0);
    const other = `${await save(old)}.other`;
    renameSync(path.join(nodes.folder, 'backup'), other);
    await old.commands.add(5);
    const restore = await save(old);
    const members = await freeMembers(['m1', 'm2']);
    const m2 = nodes.start(counter, { members, id: 'm2', restore });
    const { message } = await failure(nodes.start(counter, { members, id: 'm1', restore: other }));
    expect(message).to.include('m1 and m2 have different backups');
    await nodes.start(counter, { members, id: 'm1', restore });
    expect(await (await m2).commands.add(1)).to.equal(6);
  });

  it('refuses a wrong file or a used folder, and leaves a new folder usable', async () => {
    const old = await nodes.start(counter);
    await old.commands.add(5);
    const restore = await save(old);
    await old.close();
    const bytes = readFileSync(restore);
    writeFileSync(`${restore}.cut`, bytes.subarray(0, -3));
    writeFileSync(`${restore}.flipped`, Buffer.from(bytes).fill(0, bytes.length - 40, bytes.length - 30));
    const folder = path.join(nodes.folder, 'new');
    for (const end of ['.cut', '.flipped', '.missing'])
      expect((await failure(nodes.start(counter, { folder, restore: restore + end }))).message).to.include(
        end === '.missing' ? 'cannot be read: ENOENT' : 'is not a complete backup',
      );
    const other = defineApp({ ...counter, name: 'other' });
    expect((await failure(nodes.start(other, { folder, restore }))).message).to.include('is not a backup of this app');
    expect((await failure(nodes.start(counter, { restore }))).message).to.include('restore needs a new folder');
    expect(await (await nodes.start(counter, { folder, restore })).queries.count()).to.equal(5);
  });
});
