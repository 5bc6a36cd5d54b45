import { rejects } from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { hostApp } from '@lolraft/app';
import { asReleased } from '@lolraft/app/internal';
import { sqlite } from '@lolraft/app-sqlite';
import { RaftNode } from '@lolraft/raft-core';
import { ShardHost } from '@lolraft/sharding';
import { hostShardedApp, shardApp } from '@lolraft/sharding/declared';
import { MemoryStorage } from '@lolraft/storage-memory';
import { freePort, LocalCluster, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { AppError, defineApp, effect, start, Table } from 'lolraft';
import { afterEach, describe, it } from 'mocha';

const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));
/** A line feed, an escape code, a C1 control, a bidi override and a line separator. */
const HOSTILE = 'a\nFORGED\x1b[2J\x9b\u202e\u2028';

interface Ended {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

interface Listed {
  readonly tasks: { key: string; name: string; state: string; input: unknown }[];
  readonly next?: string;
}

interface Logged {
  readonly commands: { group: string; date: string; name: string; input: unknown; timer?: string }[];
}

const shop = defineApp({
  privateInputs: false,
  name: 'shop',
  state: () => ({ carts: new Table() }),
  effects: { mail: effect<string>() },
  commands: {
    put: ({ carts }, { user, item }: { user: string; item: unknown }) => void carts.set(user, item),
    refuse(_state, user: string) {
      throw new AppError('SOLD_OUT', `nothing for ${user}`);
    },
    notify: (_state, user: string, { emit }): string => emit('mail', user),
    later: (_state, { user, delay }: { user: string; delay: number }, { after }): string =>
      after(delay, 'put', { user, item: 'late' }),
  },
  queries: { cart: ({ carts }, user: string) => carts.get(user) },
});

const byUser = ({ user }: { user: string }): string => user;
const itself = (user: string): string => user;
const sharded = shardApp(shop, { put: byUser, later: byUser, refuse: itself, notify: itself, cart: itself });

describe('raftctl app', function () {
  this.timeout(120_000);
  const cluster = new LocalCluster();
  let env: Record<string, string> = {};
  afterEach(() => cluster[Symbol.asyncDispose]());

  async function listen(count: number, scheme = 'ws'): Promise<void> {
    cluster.members = {};
    for (let i = 1; i <= count; i++) cluster.members[`n${i}`] = `${scheme}://127.0.0.1:${await freePort()}`;
    env = { RAFTCTL_ENDPOINTS: Object.values(cluster.members).at(-1)! };
  }

  /** Runs raftctl, and checks that no output has a control character or a forged line. */
  async function raftctl(args: readonly string[], input = ''): Promise<Ended> {
    const ended = await new Promise<Ended>((resolve) => {
      const options = { cwd: cluster.folder, env: { ...process.env, ...env } };
      execFile(process.execPath, [RAFTCTL, ...args], options, (error, out, err) =>
        resolve({ code: Number(error?.code ?? 0), out, err }),
      ).stdin?.end(input);
    });
    expect(`${ended.out}\n${ended.err}`)
      .to.match(/^[\n -~]*$/)
      .and.not.to.match(/^FORGED/m);
    return ended;
  }

  async function ok(...args: string[]): Promise<string> {
    const { code, out, err } = await raftctl(args);
    expect(code, err).to.equal(0);
    return out;
  }

  async function fails(exitCode: number, ...args: string[]): Promise<string> {
    const { code, err } = await raftctl(args);
    expect(code, err).to.equal(exitCode);
    return err;
  }

  const json = async <T = object>(...args: string[]): Promise<T> => JSON.parse(await ok(...args, '--json')) as T;

  it('waits for the map of a new service with shards', async () => {
    await listen(1);
    const address = cluster.members['n1']!;
    let createMap = (_cuts: string[]): void => undefined;
    const cuts = new Promise<string[]>((resolve) => (createMap = resolve));
    await using host = await ShardHost.start({
      ...{ id: 'n1', initial: 'new', members: [{ id: 'n1', address }], cluster: { name: 'shop', token: '' } },
      ...{
        transport: new WsTransport({ listen: new URL(address).host }),
        clients: new WsClientTransport(),
        log: () => undefined,
      },
      ...{ storage: new MemoryStorage(), app: hostShardedApp(sharded), replicas: 1, cuts: () => cuts },
    });
    try {
      await until(() => [...host.host.groups.values()].every(({ isLeader }) => isLeader), 'n1 leads');
      // The timeout must end the wait for the map, not an earlier call on a busy machine.
      expect(await fails(1, 'app', 'status', '--timeout', '5s')).to.include('in time');
    } finally {
      createMap([]);
    }
    expect(await json('app', 'status')).to.include({ shardGroups: 1 });
  });

  it('calls an app in memory through any member, and shows its status and its log', async () => {
    await listen(3);
    const [node] = await Promise.all(
      Object.keys(cluster.members).map(async (id) =>
        cluster.adopt(await start({ ...cluster.options(id), app: shop, cluster: 'other-name' })),
      ),
    );
    const item = { at: { $date: '2030-01-01T00:00:00.000Z' }, tags: { $set: [{ $bigint: '1' }, HOSTILE] } };
    const put = await raftctl(['app', 'command', 'put', '-'], `\ufeff${JSON.stringify({ user: 'ann', item })}\r\n`);
    expect(put, put.err).to.include({ code: 0, out: 'null\n' });
    expect(await node!.queries.cart('ann')).to.deep.equal({ at: new Date('2030'), tags: new Set([1n, HOSTILE]) });
    expect(JSON.parse(await ok('app', 'query', 'cart', '"ann"'))).to.deep.equal(item);

    const refuse = ['app', 'command', 'refuse', JSON.stringify(HOSTILE)];
    expect(await fails(1, ...refuse)).to.include('raftctl: SOLD_OUT: nothing for a');
    const { error } = JSON.parse(await fails(1, ...refuse, '--json')) as { error: object };
    expect(error).to.include({ appCode: 'SOLD_OUT', message: `nothing for ${HOSTILE}`, outcome: 'not_applied' });
    expect(await fails(2, 'app', 'query', 'put')).to.include('use "raftctl app command"');
    expect(await fails(2, 'app', 'query', 'cart', 'ann')).to.include('the input is not JSON');

    const timer = await node!.commands.later({ user: 'bob', delay: 0 });
    await until(() => node!.queries.cart('bob'), 'the timer');
    const status = await until(async () => {
      const found = await json<{ members: object }>('app', 'status');
      return Object.keys(found.members).length === 3 && found;
    }, 'all members have responded');
    expect(status).to.deep.include({ name: 'shop', version: 1, queries: ['cart'], tables: { carts: 2 } });
    const { commands } = await json<Logged>('app', 'log');
    expect(commands.map(({ name }) => name)).to.deep.equal(['put', 'refuse', 'refuse', 'later', 'put']);
    expect(commands[0]?.input).to.deep.equal({ user: 'ann', item });
    expect(commands[4]).to.include({ timer });
    const lines = (await ok('app', 'log', '--name', 'refuse', '--limit', '1')).trimEnd().split('\n');
    expect(lines).to.have.length(2);
    expect(lines[1]).to.match(/^\d+ +\S+Z {2}refuse {2}"a\\nFORGED/);

    await Promise.all([...cluster.nodes.keys()].map((id) => cluster.stop(id)));
    const dump = ['log', 'dump', 'n1', '--payload'];
    expect(await ok(...dump)).to.include(lines[1]!.replace(/^\d+ +(.*) \(failed: SOLD_OUT\)$/, '$1'));
    const entries = (await ok(...dump, '--json')).trimEnd().split('\n');
    const entry = JSON.parse(entries.find((line) => line.includes('"name":"put"'))!) as {
      app: object;
      payload: object;
    };
    expect(entry.app).to.deep.equal({ date: commands[0]?.date, name: 'put', input: commands[0]?.input });
    expect(entry.payload).to.have.keys('base64');
  });

  for (const log of ['calls', 'changes'] as const)
    it(`lists only the failures in a log of ${log}, and says which it cannot know`, async () => {
      await listen(1);
      const options = { ...cluster.options('n1'), app: log === 'calls' ? asReleased(shop) : shop };
      for (const user of ['ann', 'bob']) {
        await cluster.stop('n1');
        const { commands } = cluster.adopt(await start(options));
        await rejects(commands.refuse(user));
        await commands.put({ user, item: 1 });
      }
      const { out, err } = await raftctl(['app', 'log', '--failed']);
      const known = log === 'calls' ? ['bob'] : ['ann', 'bob'];
      expect(out.match(/(?<=Z {2}).*/g)).to.deep.equal(known.map((user) => `refuse  "${user}" (failed: SOLD_OUT)`));
      expect(err).to.match(log === 'calls' ? /does not know which commands up to index \d+/ : /^$/);
    });

  it('lists, retries and drops tasks on shards, and merges the logs of all groups', async () => {
    await listen(1);
    const node = cluster.adopt(await start({ ...cluster.options('n1'), app: sharded, shards: { splitAt: ['m'] } }));
    await until(async () => (await node.admin.map()).shards.length === 2, 'two shards');
    await until(async () => (await node.admin.map()).moves.length === 0, 'the end of the split');
    let isDown = true;
    node.handle('mail', (user) => (isDown ? Promise.reject(new Error(user)) : undefined), { attempts: 1 });

    await ok('app', 'command', 'put', '{"user": "zoe", "item": 1}');
    await node.commands.put({ user: 'ann', item: 2 });
    expect(await json('app', 'query', 'cart', '"zoe"')).to.equal(1);
    expect(await fails(1, 'app', 'command', 'put')).to.include('INVALID_INPUT: the input of put has no shard key');
    const { commands } = await json<Logged>('app', 'log');
    expect(commands.map(({ input }) => byUser(input as { user: string }))).to.deep.equal(['zoe', 'ann']);
    expect(commands[0]?.group).not.to.equal(commands[1]?.group);

    for (const user of [HOSTILE, 'yan', 'zoe']) await node.commands.notify(user);
    const timers = [];
    for (const user of ['ann', 'zoe']) timers.push(await node.commands.later({ user, delay: 3_600_000 }));
    await until(async () => (await node.status()).failures === 3, 'three failures');
    const status = await ok('app', 'status');
    for (const row of [/^carts +2$/m, /^effect +mail +0 +3 /m, /^timer +put +2 +0 +0 ms$/m, /in 2 groups/])
      expect(status).to.match(row);
    expect((await ok('app', 'tasks')).trimEnd().split('\n')).to.have.length(6);
    const first = await json<Listed>('app', 'tasks', '--failed', '--limit', '2');
    const second = await json<Listed>('app', 'tasks', '--failed', '--after', first.next!);
    expect([...first.tasks, ...second.tasks].map(({ input }) => input)).to.have.members([HOSTILE, 'yan', 'zoe']);
    expect(second.next).to.equal(undefined);

    isDown = false;
    expect(await ok('app', 'retry', first.tasks[0]!.key)).to.equal('retried 1 task\n');
    expect(await json('app', 'retry', '--failed', '--name', 'mail')).to.deep.equal({ retried: 2 });
    expect(await fails(2, 'app', 'drop', '--yes')).to.include('either by their keys');
    expect(await fails(2, 'app', 'drop', '--kind', 'timer')).to.include('has to be confirmed');
    expect(await ok('app', 'drop', '--ordering-key', 'none')).to.equal('dropped 0 tasks\n');
    expect(await fails(2, 'app', 'query', 'cart', '12345678901234567890')).to.include('would lose digits');
    expect(await fails(1, 'app', 'drop', HOSTILE)).to.include('UNKNOWN_TASK');
    expect(await ok('app', 'drop', timers[0]!)).to.equal('dropped 1 task\n');
    expect(await json('app', 'drop', '--kind', 'timer', '--yes')).to.deep.equal({ dropped: 1 });
    await until(async () => (await node.tasks()).tasks.length === 0, 'no task is left');
  });

  it('works through a host that has no replica of the app', async () => {
    await listen(2);
    const options = { app: sharded, shards: { replicas: 1 }, cluster: 'other-name' };
    const nodes = await Promise.all(
      ['n1', 'n2'].map(async (id) => cluster.adopt(await start({ ...cluster.options(id), ...options }))),
    );
    await nodes[0]!.commands.put({ user: 'ann', item: 1 });
    await ok('shards', 'drain', 'n2');
    await ok('shards', 'apply', '--yes');
    await until(() => nodes[1]!.host.groups.size === 0, 'n2 has no groups');
    expect(await json('app', 'query', 'cart', '"ann"')).to.equal(1);
    expect(await json('app', 'status')).to.deep.include({ cluster: 'other-name', tables: { carts: 1 } });
  });

  it('counts the rows of SQLite, and has only the rights of its token', async () => {
    await listen(1, 'wss');
    await ok('cert', 'create-ca');
    await ok('cert', 'create-node', 'n1', '--host', '127.0.0.1');
    for (const role of ['read', 'write', 'admin'])
      writeFileSync(
        cluster.path(role),
        await ok('token', 'create', role, '--role', role, '--expires', '1d', '--append', 'access'),
      );
    const app = defineApp({
      name: 'bank',
      state: sqlite(`CREATE TABLE payments (cents); CREATE TABLE "${HOSTILE}" (id)`),
      commands: { pay: (db, cents: number) => db.prepare('INSERT INTO payments VALUES (?)').run(cents).changes },
      queries: { payments: (db) => db.prepare('SELECT cents FROM payments').all() },
    });
    const security = {
      tlsCa: cluster.path('ca.pem'),
      tlsCert: cluster.path('n1.pem'),
      tlsKey: cluster.path('n1.key'),
      accessFile: cluster.path('access'),
      credential: readFileSync(cluster.path('write'), 'utf8').trim(),
    };
    cluster.adopt(await start({ ...cluster.options('n1'), ...security, app, sqlite: SQLITE_BINDING }));
    const as = (role: string): string[] => ['--tls-ca', 'ca.pem', '--token-file', role, 'app'];

    expect(await ok(...as('write'), 'command', 'pay', '-5')).to.equal('1\n');
    expect(await json(...as('read'), 'query', 'payments')).to.deep.equal([{ cents: -5 }]);
    expect((await raftctl([...as('read'), 'tasks'])).err).to.include('inputs and errors are hidden');
    expect(await json(...as('read'), 'tasks')).to.include({ isBrief: true });
    expect((await raftctl([...as('write'), 'tasks'])).err).not.to.include('hidden');
    expect(await ok(...as('read'), 'status'))
      .to.match(/^payments +1$/m)
      .and.to.include('FORGED');
    expect(await fails(1, ...as('read'), 'command', 'pay', '1', '--json')).to.include('PERMISSION_DENIED');
    expect(await fails(1, ...as('read'), 'drop', 'key', '--json')).to.include('PERMISSION_DENIED');
    expect(await fails(1, ...as('write'), 'log', '--json')).to.include('PERMISSION_DENIED');
    expect(await ok(...as('admin'), 'log')).to.match(/Z {2}pay +\(private\)\n$/);
  });

  it('works with hostApp, and says so if a node has an older build or no declared app', async () => {
    const run = async (services: number, ...args: string[]): Promise<string> => {
      await listen(1);
      const address = cluster.members['n1']!;
      const app = hostApp(shop);
      await using node = await RaftNode.start({
        id: 'n1',
        initial: 'new',
        cluster: { name: 'own', token: address },
        members: [{ id: 'n1', address }],
        // An older build has only the first service, that of watches.
        app: { ...app, servicesToMount: app.servicesToMount!.slice(0, services) },
        transport: new WsTransport({ listen: new URL(address).host }),
        storage: new MemoryStorage(),
      });
      await until(() => node.status().leader, 'a leader');
      const { code, out, err } = await raftctl(['app', ...args]);
      return code === 0 ? out : err;
    };
    expect(await run(2, 'command', 'put', '{"user": "ann"}')).to.equal('null\n');
    expect(await run(1, 'status')).to.include('an older build of lol');
    expect(await run(0, 'status')).to.include('this cluster runs no declared app');
  });
});
