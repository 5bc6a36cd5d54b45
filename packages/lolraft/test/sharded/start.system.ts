import { rejects } from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { requestInit } from '@lolraft/raft-core/internal';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { saveBackup } from '@lolraft/sharding/internal';
import { shardApp } from '@lolraft/sharding/declared';
import { LocalCluster, until } from '@lolraft/tool-process-kit';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { connect } from '../../src/client.js';
import {
  type DeclaredNode,
  defineApp,
  RaftClient,
  type ShardedNode,
  type ShardedStartOptions,
  start,
  WsClientTransport,
} from '../../src/index.js';
import { freeMembers } from '../support/cluster.js';
import { bank, released, sharded, version2, withMigration } from './support/bank.js';

type Node = ShardedNode<typeof sharded>;

describe('start of a sharded app', function () {
  this.timeout(120_000);
  const nodes = new LocalCluster();
  const { signal } = new AbortController();
  beforeEach(async () => void (nodes.members = await freeMembers(['n1'])));
  afterEach(() => nodes[Symbol.asyncDispose]());

  const run = async (id: string, options: Partial<ShardedStartOptions<typeof sharded>> = {}): Promise<Node> =>
    nodes.adopt(await start({ ...nodes.options(id), app: sharded, ...options }));
  const runPlain = async () => nodes.adopt(await start({ ...nodes.options('n1'), app: bank }));
  async function restoreAlone(options: { restore: string; folder: string; shards?: object }): Promise<Node> {
    const from = nodes.lines.length;
    const starting = run('n1', { ...options, bootstrap: 'manual' });
    await until(() => nodes.lines.slice(from).join().includes('raftctl init'), 'n1 waits');
    const connection = await new WsClientTransport().connect(nodes.members['n1']!, {});
    await requestInit(connection, {}).finally(() => connection.close());
    return starting;
  }
  const ready = (node: Node) =>
    until(
      () => node.health().ready,
      () => node.health().problems.join(),
    );
  const through = async ({ id, host }: Node, added: string) => ({
    [id]: host.address,
    ...(await freeMembers([added])),
  });

  async function saveAndClose(node: Node | DeclaredNode<typeof bank>): Promise<{ restore: string; folder: string }> {
    if ('raft' in node) await node.raft.takeSnapshot();
    const parts =
      'raft' in node
        ? node.raft.readSnapshot(signal)
        : saveBackup(node.shards, { signal, timeout: 60_000, onProgress: () => undefined });
    const pieces: Uint8Array[] = [];
    for await (const { bytes } of parts) pieces.push(Buffer.from(bytes));
    writeFileSync(nodes.path('backup'), Buffer.concat(pieces));
    await node.close();
    return { restore: nodes.path('backup'), folder: nodes.path('restored') };
  }

  it('has another cluster id than the app without shards, and another after the restore of a sole member', async () => {
    const plain = await runPlain();
    await plain.close();
    const node = await run('n1', { folder: nodes.path('shards') });
    await node.commands.deposit('ann');
    const { restore, folder } = await saveAndClose(node);
    const restored = await run('n1', { restore, folder });
    await ready(restored);
    await restored.close();
    expect(new Set([plain.raft, node.host, restored.host].map(({ clusterId }) => clusterId)).size).to.equal(3);
    expect((await run('n1', { folder })).host.clusterId).to.equal(restored.host.clusterId);
  });

  it('gives a call the default timeout after a restart without a majority', async () => {
    nodes.members = await freeMembers(['n1', 'n2', 'n3']);
    const [first] = await Promise.all([run('n1'), run('n2'), run('n3')]);
    await first.commands.deposit('ann');
    await ready(first);
    for (const id of ['n1', 'n2', 'n3']) await nodes.stop(id);
    await rejects((await run('n1')).commands.deposit('ann'), { outcome: 'not_applied' });
  });

  it('keeps its replicas if another service starts at the address of a host', async () => {
    nodes.members = await freeMembers(['n1', 'n2', 'n3']);
    const all = await Promise.all([run('n1'), run('n2', { http: 0, statusPage: true }), run('n3')]);
    const [first, second, third] = all;
    await first.commands.deposit('ann');
    await Promise.all(all.map(ready));
    await first.close();
    const other = await run('n1', { members: { n1: first.host.address }, folder: nodes.path('other') });
    await other.commands.deposit('zoe');
    const page = async () => (await fetch(`${second.httpUrl}/status`)).text();
    await until(async () => (await page()).includes(`${other.host.address} runs another cluster`), 'n2 refuses it');
    for (const { host } of [second, third]) expect([...host.groups.keys()]).to.have.members(['main', 'directory']);
    await using client = connect(sharded, [second.host.address, third.host.address]);
    await client.commands.deposit('ann');
    expect(await third.queries.balance('ann')).to.equal(2);
  });

  it('waits for the host through which it joins', async () => {
    const members = { ...nodes.members, ...(await freeMembers(['n2'])) };
    const joining = run('n2', { members, join: true });
    await until(() => nodes.lines.join().includes('no member to join responds'), 'n2 waits');
    const first = await run('n1');
    expect((await joining).host.clusterId).to.equal(first.host.clusterId);
  });

  it('runs handlers, and serves clients, health, metrics and the status page', async () => {
    const node = await run('n1', {
      storage: 'memory',
      http: 0,
      statusPage: true,
      shards: { replicas: 1, zone: 'east', splitAt: ['middle'] },
    });
    const { address } = node.host;
    node.handle('credit', ({ to }) => node.commands.deposit(to));
    await using client = connect(sharded, address, { cluster: 'bank' });
    await client.commands.send({ from: 'ann', to: 'zoe' });
    for await (const balance of client.watch.balance('zoe')) if (balance > 0) break;
    await Promise.all(['ann', 'zoe'].map((owner) => node.commands.depositLater(owner)));
    const shows = (route: string, ...texts: string[]) =>
      until(async () => {
        const response = await fetch(`${node.httpUrl}${route}`);
        const body = await response.text();
        return response.ok && texts.every((text) => body.includes(text));
      }, route);
    await shows('/readyz');
    await shows('/metrics', 'lol_shards_ranges 2', 'lol_app_timers 2');
    await shows('/status', 'east', 'middle');
    await using raw = new RaftClient({ transport: new WsClientTransport(), endpoints: [address] });
    expect(await raw.call('lol.metrics.v1.Metrics', 'Read', new Uint8Array())).to.have.length.above(0);
    await using other = connect(sharded, address, { cluster: 'other' });
    await rejects(other.queries.balance('ann'), { code: 'IDENTITY_MISMATCH' });
    await node[Symbol.asyncDispose]();
    await rejects(node.commands.deposit('ann'), { code: 'CLOSED' });
    expect(nodes.lines).to.deep.equal([]);
  });

  it('is not ready while a migration fails in one shard, and serves the other', async () => {
    const old = await run('n1', { shards: { replicas: 1 } });
    await Promise.all(['ann', 'zoe'].map((owner) => old.commands.deposit(owner)));
    await old.admin.split('middle');
    await old.close();
    const node = await run('n1', { app: withMigration(([owner, n]) => [owner === 'ann' ? 'bob' : owner, 100 * n]) });
    await until(
      () => node.health().problems.join().includes('group main: the migration change has failed'),
      'the report',
    );
    expect([node.health().ready, await node.queries.balance('zoe')]).to.deep.equal([false, 100]);
    await node.close();
    const corrected = await run('n1', { app: withMigration(([owner, n]) => [owner, 100 * n]) });
    await ready(corrected);
    expect(await Promise.all(['ann', 'zoe'].map((owner) => corrected.queries.balance(owner)))).to.deep.equal([
      100, 100,
    ]);
  });

  it('reports the old shard whose migrate fails, and warns that a correction skips the other', async () => {
    const old = await run('n1', { app: released, shards: { replicas: 1, splitAt: ['middle'] } });
    await Promise.all(['ann', 'zoe'].map((owner) => old.commands.deposit(owner)));
    await until(async () => {
      const { shards, moves } = await old.admin.map();
      return shards.length === 2 && moves.length === 0;
    }, 'both shards');
    await old.close();
    const app = version2((row) => (row[0] === 'ann' ? expect.fail('no ann') : row));
    const node = nodes.adopt(await start({ ...nodes.options('n1'), app }));
    await until(async () => {
      const { hosts, map } = await node.admin.health();
      return hosts[0]?.failedChecks?.some(({ text }) => text.includes(`has failed in ${map.shards[0]?.group},`));
    }, 'the report');
    await until(() => nodes.lines.some((line) => /version 2 .*is in force/.test(line)), 'the other shard');
    await node.close();
    const corrected = defineApp({ ...bank, version: 2, previous: bank, migrate: (state) => state });
    nodes.adopt(await start({ ...nodes.options('n1'), app: shardApp(corrected, sharded.keys) }));
    await until(() => nodes.lines.some((line) => line.includes('migration to version 2 has changed')), 'the warning');
  });

  it('explains to a sharded client that the cluster has no shards', async () => {
    await runPlain();
    await using client = connect(sharded, Object.values(nodes.members));
    await rejects(client.queries.balance('ann'), { code: 'GROUP_NOT_FOUND', message: /runs without shards/ });
  });

  for (const options of [{ bootstrap: 'manual' }, { join: true }] as const)
    it(`joins through a node without groups, and restarts alone, with ${JSON.stringify(options)}`, async () => {
      const starting = run('n1', { ...options, join: false, shards: { replicas: 1, policy: { automatic: false } } });
      if ('bootstrap' in options) {
        await nodes.logged('raftctl init');
        expect(nodes.nodes.size).to.equal(0);
        const connection = await new WsClientTransport().connect(nodes.members['n1']!, {});
        await requestInit(connection, {}).finally(() => connection.close());
      }
      const first = await starting;
      await first.commands.deposit('ann');
      const second = await run('n2', { ...options, members: await through(first, 'n2') });
      await ready(second);
      expect(second.host.groups.size).to.equal(0);
      const members = await through(second, 'n3');
      const third = await run('n3', { ...options, members });
      await until(async () => 'n3' in (await first.admin.map()).hosts, 'n3 is in the map');
      await Promise.all([second.close(), third.close()]);
      expect(await (await run('n3', { ...options, members })).queries.balance('ann')).to.equal(1);
    });

  it('moves keys with TLS and an access policy', async () => {
    const authority = new Authority('test');
    const address = nodes.members['n1']!.replace('ws:', 'wss:');
    const { token, record } = createToken('nodes', 'admin', Date.now() + 3_600_000);
    const options = {
      members: { n1: address },
      tls: { ca: authority.cert, ...authority.issue('n1') },
      access: { tokens: [record], certificates: [], anonymous: 'read' as const },
    };
    await rejects(run('n1', { access: options.access }), /need the role admin/);
    const access = { ...options.access, tokens: [{ ...record, role: 'write' as const }] };
    await rejects(run('n1', { ...options, access, credential: token }), /need the role admin/);
    const node = await run('n1', { ...options, credential: token });
    await node.commands.deposit('zoe');
    await node.admin.split('m');
    await using client = connect(sharded, address, { tls: { ca: authority.cert } });
    expect(await client.queries.balance('zoe')).to.equal(1);
    await rejects(client.commands.deposit('zoe'), /role write/);
  });

  it('needs no token with TLS, once a host has been added', async () => {
    const authority = new Authority('test');
    const plain = { ...nodes.members, ...(await freeMembers(['n2'])) };
    const members = Object.fromEntries(Object.entries(plain).map(([id, at]) => [id, at.replace('ws:', 'wss:')]));
    const secure = (id: string) => ({
      tls: { ca: authority.cert, ...authority.issue(id) },
      access: { tokens: [], certificates: [], anonymous: undefined },
    });
    const n1 = await run('n1', { members: { n1: members['n1']! }, ...secure('n1') });
    await n1.commands.deposit('zoe');
    await until(async () => (await n1.admin.map()).policy, 'the map has its policy');
    await n1.admin.configure({ automatic: false });
    const n2 = await run('n2', { members, join: true, shards: { zone: 'b' }, ...secure('n2') });
    await nodes.logged(/no host of the service yet: run "raftctl add n2 /);
    await rejects(n2.commands.deposit('zoe'), { code: 'PERMISSION_DENIED' });
    await n1.admin.register('n3', members['n2']!);
    expect((await n1.admin.map()).hosts).to.have.all.keys('n1');
    await n1.admin.register('n2', members['n2']!);
    expect((await n1.admin.map()).hosts['n2']?.zone).to.equal('b');
    await ready(n2);
    await n2.commands.deposit('zoe');
    await n2.admin.split('m', { hosts: ['n2'] });
    await n1.commands.deposit('zoe');
    expect(await n2.queries.balance('zoe')).to.equal(3);
  });

  it('needs no token with TLS to refill a host that has lost its disk', async () => {
    const authority = new Authority('test');
    const plain = await freeMembers(['n1', 'n2', 'n3']);
    const members = Object.fromEntries(Object.entries(plain).map(([id, at]) => [id, at.replace('ws:', 'wss:')]));
    const access = { tokens: [], certificates: [], anonymous: undefined };
    const secure = (id: string) => ({ members, access, tls: { ca: authority.cert, ...authority.issue(id) } });
    const [n1, n2] = await Promise.all([run('n1', secure('n1')), run('n2', secure('n2')), run('n3', secure('n3'))]);
    await n2.commands.deposit('zoe');
    await until(async () => (await n1.admin.map()).policy, 'the map has its policy');
    await nodes.stop('n2');
    const empty = await run('n2', { ...secure('n2'), folder: nodes.path('empty') });
    await empty.commands.deposit('zoe');
    await ready(empty);
    expect(await empty.queries.balance('zoe')).to.equal(2);
  });

  it('revokes the certificate of a removed host, but not of one that has only left its groups', async () => {
    const authority = new Authority('test');
    const plain = { ...nodes.members, ...(await freeMembers(['n2'])) };
    const members = Object.fromEntries(Object.entries(plain).map(([id, at]) => [id, at.replace('ws:', 'wss:')]));
    const tlsOf = (id: string, validFrom?: Date) => ({ ca: authority.cert, ...authority.issue(id, 1, validFrom) });
    const n1 = await run('n1', { members: { n1: members['n1']! }, tls: tlsOf('n1') });
    const { admin } = n1;
    const place = async (hosts: string[], change: { from: string } | { to: string }): Promise<void> => {
      await until(async () => 'n2' in (await admin.map()).hosts, 'n2 has joined');
      await admin.apply([{ group: 'main', hosts, reason: 'host leaves', ...change }]);
    };
    await until(async () => (await admin.map()).policy, 'the map has its policy');
    await admin.configure({ automatic: false });
    const old = tlsOf('n2');
    const n2 = await run('n2', { members, join: true, tls: old });
    await using client = new RaftClient({
      transport: new WsClientTransport({ tls: old }),
      endpoints: [members['n1']!],
    });
    await place(['n1', 'n2'], { to: 'n2' });
    await place(['n1'], { from: 'n2' });
    await client.status();

    expect(await admin.remove('n2')).to.equal(true);
    const fresh = tlsOf('n2', new Date());
    await nodes.logged(/lol sharding: .*the certificate of n2 is revoked.*Stop it/);
    await until(() => !n2.health().ready, 'n2 is not ready');
    await nodes.stop('n2');
    await admin.admit('n2');
    await run('n2', { members, join: true, tls: fresh, folder: nodes.path('empty') });
    await place(['n1', 'n2'], { to: 'n2' });
    await rejects(client.status(), /the certificate of n2 is revoked/);
  });

  it('restores the backup of an app without shards, and then one of its shards', async () => {
    const plain = await runPlain();
    await plain.commands.deposit('zoe', { idempotencyKey: 'first' });
    const timer = await plain.commands.depositLater('zoe');
    const unsharded = await saveAndClose(plain);
    await rejects(run('n1'), /has the data of an app without shards/);
    await rejects(run('n1', unsharded), /idempotency keys have not expired \(1\).*dropIdempotencyKeys/);
    const grown = await restoreAlone({ ...unsharded, shards: { dropIdempotencyKeys: true } });
    expect(nodes.output).to.include('drops the stored results of idempotency keys (1)');
    await grown.commands.deposit('zoe', { idempotencyKey: 'first' });
    await grown.admin.split('m');
    const options = { ...(await saveAndClose(grown)), folder: nodes.path('again') };
    expect(await (await restoreAlone(options)).commands.cancel({ owner: 'zoe', timer })).to.equal(true);
    await nodes.stop('n1');
    expect(await (await run('n1', options)).queries.balance('zoe')).to.equal(2);
    expect(nodes.output).to.include('is not read');
  });

  it('names the data of a backup that cannot be sharded, and leaves the folder usable', async () => {
    const plain = await runPlain();
    const effect = await plain.commands.send({ from: 'ann', to: 'bob' });
    await plain.commands.depositLater('');
    await plain.commands.note({ owner: 7, id: 'a', size: 1 });
    for (const id of ['a', 'b']) await plain.commands.note({ owner: 'ann', id, size: 600_000 });
    const options = await saveAndClose(plain);
    expect(await run('n1', options).catch(String))
      .to.include(`the effect credit (${effect}) is pending`)
      .and.include('the shard key of deposit must be')
      .and.include('the row [7,"a"] of state.notes has no shard key')
      .and.include('the rows of the shard key "ann" would take');
    await rejects(run('n1', { ...options, app: withMigration((row) => row) }), /deploy this build first/);
    await (await run('n1', { folder: options.folder })).commands.deposit('ann');
  });

  it('refuses its folder to older code, to a restore, and to the app without shards', async () => {
    const node = await run('n1', { app: version2((row) => row) });
    await node.commands.deposit('ann');
    // @ts-expect-error: there are many leaders.
    expect(() => node.lead(() => undefined)).to.throw('has no lead');
    await node.close();
    const older = await run('n1');
    await until(() => older.health().problems.join().includes('version 2 for good'), 'the refusal');
    await older.close();
    await rejects(run('n1', { restore: 'backup' }), /restore needs a new folder/);
    await rejects(runPlain(), /has shards/);
  });

  it('refuses options that cannot work', async () => {
    // @ts-expect-error: SQLite has no shards.
    await rejects(run('n1', { sqlite: 'node:sqlite' }), /no option sqlite/);
    // @ts-expect-error: the app has no keys.
    await rejects(start({ ...nodes.options('n1'), app: bank, shards: {} }), /result of shardApp/);
    await rejects(run('n1', { members: { n1: 'ws://127.0.0.1:0' } }), /fixed port/);
    for (const shards of [
      4,
      { count: 4 },
      { replicas: 0 },
      { zone: '' },
      { splitAt: ['b', 'a'] },
      { policy: { a: 1 } },
    ])
      await rejects(run('n1', { shards: shards as object }), { code: 'INVALID_ARGUMENT' });
  });
});
