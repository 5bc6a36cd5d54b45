import { rejects } from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { createReadStream, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { listBackups } from '@lolraft/node/internal';
import { nodeId } from '@lolraft/raft-core';
import { readResourceHeader, requestRestore } from '@lolraft/raft-core/internal';
import { Authority } from '@lolraft/raft-testkit/certificates';
import { shardApp } from '@lolraft/sharding/declared';
import { FsArchive } from '@lolraft/snapshot-fs';
import { freePorts, LocalCluster, until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, type NodeOptions, RaftClient, start, Table } from 'lolraft';
import { afterEach, beforeEach, describe, it } from 'mocha';

const programOf = (name: string) =>
  fileURLToPath(new URL(`../../bin/${name}.cjs`, import.meta.resolve(`@lolraft/${name}`)));
const run = (name: string, ...args: string[]) => promisify(execFile)(process.execPath, [programOf(name), ...args]);

const app = defineApp({
  name: 'count',
  state: () => ({ counts: new Table<string, number>() }),
  commands: { add: ({ counts }, key: string) => void counts.set(key, (counts.get(key) ?? 0) + 1) },
  queries: { count: ({ counts }, key: string) => counts.get(key) ?? 0 },
});
const sharded = shardApp(app, { add: (key) => key, count: (key) => key });

describe('a backup and its restore', function () {
  this.timeout(180_000);
  const nodes = new LocalCluster();
  let [n1, n2, file] = ['', '', ''];
  beforeEach(async () => {
    [n1 = '', n2 = ''] = (await freePorts(2)).map((port) => `ws://127.0.0.1:${port}`);
    nodes.members = { n1, n2 };
    file = nodes.path('backup');
  });
  afterEach(() => nodes[Symbol.asyncDispose]());

  const startNode = async (id: string, options: Partial<NodeOptions> = {}) =>
    nodes.adopt(await start({ ...nodes.options(id), app, ...options }));

  it('from a named node needs a leader, unless it may be stale', async () => {
    const [first, second] = await Promise.all([startNode('n1'), startNode('n2')]);
    await first.commands.add('a');
    const [leader, follower] = first.raft.status().role === 'leader' ? [first, second] : [second, first];
    const { commitIndex } = leader.raft.status();
    const flags = ['--node', follower.raft.address, '--endpoints', follower.raft.address];
    await run('raftctl', 'snapshot', 'save', file, ...flags);
    expect((await readResourceHeader(createReadStream(file))).index).to.be.above(commitIndex);
    await leader.close();
    const late = ['snapshot', 'save', nodes.path('late'), ...flags];
    for (const program of ['raftctl', 'kvs', 'lock'])
      await rejects(
        run(program, ...late, '--timeout', '1000'),
        /may lack acknowledged writes.*its state \([A-Z_]+\).*add --stale/,
      );
    expect(existsSync(nodes.path('late'))).to.equal(false);
    await rejects(run('raftctl', 'snapshot', 'save', '-', '--stale', '--endpoints', n1), /--stale needs --node/);
    expect((await run('raftctl', ...late, '--stale')).stderr).to.include('may lack acknowledged writes');
  });

  it('moves an app to shards only once its idempotency keys have expired', async () => {
    const members = { n1 };
    const brief = defineApp({ ...app, idempotency: { ttl: 1 } });
    const old = nodes.adopt(await start({ ...nodes.options('old'), id: 'n1', members, app: brief }));
    await old.commands.add('a', { idempotencyKey: 'once' });
    const early = nodes.path('early');
    await run('raftctl', 'snapshot', 'save', early, '--endpoints', n1);
    await run('raftctl', 'compact', '--endpoints', n1);
    await run('raftctl', 'snapshot', 'save', file, '--endpoints', n1);
    await old.close();
    const move = async (restore: string) =>
      nodes.adopt(await start({ ...nodes.options('n1'), members, app: sharded, restore, bootstrap: 'manual' }));
    await rejects(move(early), /idempotency keys have not expired.*raftctl compact/);
    const moved = move(file);
    await nodes.logged('raftctl init');
    await run('raftctl', 'init', '--endpoints', n1);
    expect(await (await moved).queries.count('a')).to.equal(1);
  });

  it('is recognized by a repeated init --from, and another backup is not', async () => {
    const old = await startNode('n1', { members: { n1 }, folder: nodes.path('old') });
    const other = nodes.path('other');
    for (const each of [other, file]) {
      await old.commands.add('a');
      await run('raftctl', 'snapshot', 'save', each, '--endpoints', n1);
    }
    await old.close();
    const starts = Promise.all(['n1', 'n2'].map((id) => startNode(id, { bootstrap: 'manual' })));
    for (const address of [n1, n2]) await nodes.logged(`raftctl init --endpoints ${address}`);
    // This request stands for a `raftctl init` that ends once it has sent the file.
    const connection = await new WsClientTransport().connect(n1, {});
    const { clusterId } = await requestRestore(connection, {}, createReadStream(file)).finally(() =>
      connection.close(),
    );
    const init = (from: string) => run('raftctl', 'init', '--from', from, '--endpoints', `${n1},${n2}`, '--json');
    expect(JSON.parse((await init(file)).stdout)).to.include({ clusterId, created: false, repeated: true });
    expect(await (await starts)[1]!.queries.count('a')).to.equal(2);
    await rejects(init(other), ({ stdout, stderr }) => `${stdout}${stderr}`.includes('so nothing was restored'));
  });

  it('is recognized by a repeated init --from although the new cluster has written to that archive', async () => {
    const archive = new FsArchive(nodes.path('archive'));
    mkdirSync(archive.location);
    const options = { members: { n1 }, backup: { to: archive.location } };
    const hasHistories = (count: number) =>
      until(async () => new Set((await listBackups(archive)).map(({ history }) => history)).size === count, 'a backup');
    const init = () => run('raftctl', 'init', '--from', archive.location, '--endpoints', n1);
    const old = await startNode('n1', { ...options, folder: nodes.path('old') });
    await hasHistories(1);
    await old.commands.add('a');
    await rejects(init(), /so nothing was restored/);
    await old.close();
    const starting = startNode('n1', options);
    await init();
    await (await starting).commands.add('a');
    await hasHistories(2);
    expect((await init()).stdout).to.include('an earlier run has restored it');
    expect(await (await starting).queries.count('a')).to.equal(2);
  });

  describe('with certificates', () => {
    const authority = new Authority('test');
    const tlsOf = (id: string, validFrom?: Date) => ({ ca: authority.cert, ...authority.issue(id, 1, validFrom) });
    const stolen = tlsOf('n2');
    beforeEach(() => {
      [n1, n2] = [n1.replace('ws:', 'wss:'), n2.replace('ws:', 'wss:')];
      nodes.members = { n1, n2 };
    });

    async function save(): Promise<void> {
      writeFileSync(nodes.path('ca.pem'), authority.cert);
      await run('raftctl', 'snapshot', 'save', file, '--endpoints', n1, '--tls-ca', nodes.path('ca.pem'));
      await nodes.stop('n1');
    }

    async function expectRevoked(): Promise<void> {
      await using client = new RaftClient({ transport: new WsClientTransport({ tls: stolen }), endpoints: [n1] });
      const isRefused = () =>
        client.status(n1).then(
          () => false,
          (error: unknown) => String(error).includes('n2 is revoked'),
        );
      await until(isRefused, 'the certificate is refused');
    }

    it('keeps a certificate revoked, and does not begin with a member that has it', async () => {
      const old = await startNode('n1', { members: { n1 }, tls: tlsOf('n1'), folder: nodes.path('old') });
      await old.commands.add('a');
      await old.client.changeMembership([{ type: 'add', id: nodeId('n2'), address: n2, role: 'learner' }]);
      await old.client.changeMembership([{ type: 'remove', id: nodeId('n2') }]);
      await save();
      const stop = new AbortController();
      const waiting = rejects(startNode('n2', { restore: file, tls: stolen, signal: stop.signal }), {
        code: 'ABORTED',
      });
      const first = () => startNode('n1', { restore: file, tls: tlsOf('n1') });
      await rejects(first(), /the backup revokes the certificate of a member: n2 was removed/);
      stop.abort();
      await waiting;
      const [, second] = await Promise.all([first(), startNode('n2', { restore: file, tls: tlsOf('n2', new Date()) })]);
      expect(await second.queries.count('a')).to.equal(1);
      await expectRevoked();
    });

    it('of shards keeps the policy and the revoked certificates, and rises with each attempt', async () => {
      const startIn = async (folder: string, restore?: string) => {
        const options = { ...nodes.options('n1'), members: { n1 }, folder: nodes.path(folder), tls: tlsOf('n1') };
        return nodes.adopt(
          await start({ ...options, app: sharded, shards: { replicas: 1 }, ...(restore && { restore }) }),
        );
      };
      const { admin, commands } = await startIn('old');
      await commands.add('z');
      await until(async () => (await admin.map()).policy, 'the map has its policy');
      await admin.configure({ automatic: false, splitBytes: 0 });
      await admin.split('m');
      await admin.register('n2', n2);
      await admin.remove('n2');
      await save();
      let highest = 0;
      for (const folder of ['first', 'second']) {
        const restored = await startIn(folder, file);
        expect(await restored.queries.count('z')).to.equal(1);
        await until(async () => (await restored.admin.map()).shards.length === 2, 'it has the shards of the backup');
        expect((await restored.admin.map()).policy).to.deep.equal({ automatic: false, splitBytes: 0 });
        await expectRevoked();
        const { snapshotIndex, lastIndex } = restored.host.group('main').status();
        expect(snapshotIndex).to.be.above(highest);
        await restored.close();
        highest = lastIndex;
      }
    });
  });
});
