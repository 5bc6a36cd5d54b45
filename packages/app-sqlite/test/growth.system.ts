// Follows docs/reference/growth.md.
import { readFileSync } from 'node:fs';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { type DeclaredApp, type DeclaredNode, defineApp, effect, Table } from 'lolraft';
import { sqlite } from '../src/index.js';
import { changesApp } from './support/app.js';
import { BINDING, ROOT } from './support/binding.js';
import { Cluster, failure, raftctl } from './support/cluster.js';
import { createFile } from './support/plain.js';

const CONVERSION = /```sql growth\n([^`]+)```/.exec(readFileSync(`${ROOT}docs/reference/growth.md`, 'utf8'))![1]!;
const SCHEMA = 'CREATE TABLE messages (id INTEGER PRIMARY KEY, text TEXT NOT NULL)';

const inMemory = defineApp({
  name: 'chat',
  state: () => ({ messages: new Table<number, { text: string }>() }),
  effects: { mail: effect<string>() },
  commands: {
    post: ({ messages }, text: string) => (messages.set(messages.size + 1, { text }), messages.size),
    remind(_, text: string, { after, emit }) {
      emit('mail', text);
      return after(1, 'post', text);
    },
  },
});
const inSqlite = defineApp({
  name: 'chat',
  state: sqlite(SCHEMA),
  effects: { mail: effect<string>() },
  commands: {
    post: (db, text: string) => Number(db.prepare('INSERT INTO messages (text) VALUES (?)').run(text).lastInsertRowid),
    remind: (_, text: string, { after }) => after(3_600_000, 'post', text),
  },
  queries: { texts: (db) => db.prepare('SELECT text FROM messages').raw().all().flat() },
});

async function startIn<A extends DeclaredApp>(cluster: Cluster, id: string, app: A, options = {}) {
  return (await cluster.start(id, options, app)) as unknown as DeclaredNode<A>;
}

describe('an app that grows', function () {
  this.timeout(120_000);

  it('warns of its idempotency keys, fails status once they are full, and stays ready', async () => {
    await using cluster = await Cluster.of(1);
    const node = await cluster.start(
      'n1',
      { http: '127.0.0.1:0' },
      changesApp({ init: SCHEMA }, { idempotency: { maxBytes: 10_000 } }),
    );
    const status = (...flags: string[]): Promise<string> =>
      raftctl('status', '--json', '--endpoints', node.raft.address, ...flags).then(
        () => 'passes',
        (error: unknown) =>
          (
            JSON.parse((error as { stdout: string }).stdout) as { problems: { kind: string; severity: string }[] }
          ).problems
            .map(({ kind, severity }) => `${severity} ${kind}`)
            .join(),
      );
    const used = (): number => Number(/^lol_app_limit_used_ratio{limit="idempotency"} (.+)/m.exec(node.metrics())?.[1]);
    let count = 0;
    const call = (): Promise<unknown> => node.commands.sql('SELECT 1', { idempotencyKey: `key ${count++}` });
    while (used() < 0.8) await call();
    expect([await status(), await status('--strict')]).to.deep.equal(['passes', 'warning limit']);
    while (used() < 1) await call();
    expect(await failure(call())).to.include('idempotency.maxBytes');
    expect(await status()).to.equal('error limit');
    for (const route of ['readyz', 'livez']) expect((await fetch(`${node.httpUrl}/${route}`)).status).to.equal(200);
    await until(() => /^lol_problems{kind="limit",severity="error".* 1$/m.test(node.metrics()), 'the alert can fire');
  });

  for (const source of ['the export', 'a backup'])
    it(`moves from memory to SQLite with the timers, effects and idempotency keys of ${source}`, () =>
      move(source === 'a backup'));

  async function move(isOfBackup: boolean): Promise<void> {
    await using old = await Cluster.of(1);
    const [backup, database] = [old.path('old.backup'), old.path('new.db')];
    // A drill fires no timer, so the backup has one that is due.
    const source = await startIn(old, 'n1', inMemory, { drill: true });
    await source.commands.post('first');
    await source.commands.post('second', { idempotencyKey: 'once' });
    const timer = await source.commands.remind('later');
    await raftctl('snapshot', 'save', backup, '--endpoints', source.raft.address);
    expect(await failure(startIn(old, 'n1', inSqlite))).to.include('init --from" (docs/reference/growth.md)');
    await raftctl('app', 'export', database, '--from', backup, '--sqlite', BINDING);
    createFile(database, CONVERSION);
    const init = (cluster: Cluster, from = database, tasks = backup): Promise<unknown> =>
      raftctl(
        'init',
        '--from',
        from,
        ...(isOfBackup ? ['--tasks-from', tasks] : ['--tasks', 'keep']),
        '--endpoints',
        cluster.members['n1']!,
      );

    const unfit = { name: 'chat', state: sqlite(SCHEMA), commands: { other: () => 1 } } as const;
    for (const [name, refusal] of [
      ['shop', /belong to the app chat, and this code is the app shop/],
      ['chat', /^(?=[^]*timers wait for the command post)(?=[^]*effects of the name mail wait)/],
    ] as const) {
      await using refusing = await Cluster.of(1);
      const abort = new AbortController();
      const options = { bootstrap: 'manual', signal: abort.signal };
      const waiting = failure(startIn(refusing, 'n1', defineApp({ ...unfit, name }), options));
      const text = await failure(init(refusing));
      abort.abort();
      await waiting;
      expect(text).to.match(refusal);
    }

    await using cluster = await Cluster.of(2);
    const starting = Promise.all(['n1', 'n2'].map((id) => startIn(cluster, id, inSqlite, { bootstrap: 'manual' })));
    expect(await failure(init(cluster, backup))).to.include('needs a plain SQLite file as --from');
    if (isOfBackup) expect(await failure(init(cluster, database, database))).to.include('--tasks-from cannot use');
    await init(cluster);
    await starting;
    const nodes = [await startIn(cluster, 'n1', inSqlite, { bootstrap: 'manual' }), (await starting)[1]!] as const;
    const [, n2] = nodes;
    expect(await n2.commands.post('second', { idempotencyKey: 'once' })).to.equal(2);
    await until(async () => (await n2.queries.texts()).includes('later'), 'the timer has fired');
    expect(await n2.queries.texts()).to.deep.equal(['first', 'second', 'later']);
    expect(await n2.commands.remind('new')).to.not.equal(timer);
    expect(await n2.status()).to.include({ timers: 1, effects: 1 });
    const mails: string[] = [];
    for (const node of nodes) node.handle('mail', (text) => void mails.push(text));
    await until(() => mails.includes('later'), 'the effect has run');
  }

  it('runs two clusters in one process, and recovers from a migration that fails in one of them', async () => {
    await using east = await Cluster.of(1);
    await using west = await Cluster.of(1);
    const deploy = (app: DeclaredApp) =>
      Promise.all([east.start('n1', { cluster: 'east' }, app), west.start('n1', { cluster: 'west' }, app)]);
    const before = changesApp({ '0000_init': SCHEMA });
    const after = changesApp({ '0000_init': SCHEMA, '0001_unique': 'CREATE UNIQUE INDEX texts ON messages (text)' });
    const [a, b] = await deploy(before);
    await a.commands.exec("INSERT INTO messages (text) VALUES ('a')");
    await b.commands.exec("INSERT INTO messages (text) VALUES ('b'), ('b')");
    const [migrated, failed] = await deploy(after);
    await migrated.commands.exec("INSERT INTO messages (text) VALUES ('c')");
    await until(() => /^lol_app_upgrade_failed 1/m.test(failed.metrics()), 'the migration has failed');

    const repairing = await west.start('n1', { cluster: 'west' }, before);
    await repairing.commands.exec('DELETE FROM messages WHERE id = 2');
    for (const node of await deploy(after)) {
      await node.commands.exec("INSERT INTO messages (text) VALUES ('d')");
      expect((await node.status()).migrations).to.include('0001_unique');
    }
  });
});
