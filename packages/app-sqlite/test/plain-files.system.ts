import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { defineApp } from 'lolraft';
import { sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster, failure, raftctl } from './support/cluster.js';
import { contentsOf, createFile, schemaOf, SHOP, SHOP_ROWS } from './support/plain.js';

describe('a cluster from a plain SQLite file', function () {
  this.timeout(120_000);
  const app = sqlApp(SHOP);

  it('starts after a refusal in the same folders, and gives the file back', async () => {
    await using cluster = await Cluster.of(2);
    const [restore, live, backup, saved] = ['shop.db', 'live.db', 'backup.lol', 'saved.db'].map((name) =>
      cluster.path(name),
    ) as [string, string, string, string];
    createFile(restore, SHOP + SHOP_ROWS);
    const inMemory = defineApp({ name: 'sql', state: () => ({}), commands: { add: () => 1 } });
    expect(await failure(cluster.start('n1', { restore }, inMemory))).to.include('needs state: sqlite(schema)');
    expect(await failure(cluster.start('n1', { restore }))).to.match(
      /shop.db cannot be imported[^]*table t is missing/,
    );
    expect(readdirSync(cluster.path('n1'))).to.not.include.oneOf(['state', 'restore.partial']);

    const [n1, n2] = await Promise.all([cluster.start('n1', { restore }, app), cluster.start('n2', { restore }, app)]);
    await n1.commands.later({ then: 'SELECT 1' }, { idempotencyKey: 'once' });
    expect(await n2.queries.read('SELECT * FROM bosses')).to.deep.equal([['bob']]);
    expect(existsSync(path.join(cluster.path('n1'), 'restore.partial'))).to.equal(false);

    const online = ['--endpoints', n1.raft.address];
    const exporting = (...args: string[]): Promise<unknown> => raftctl('app', 'export', '--sqlite', BINDING, ...args);
    await exporting(live, ...online);
    await raftctl('snapshot', 'save', backup, ...online);
    await cluster.stop('n1');
    await cluster.stop('n2');
    const { stdout } = (await raftctl('app', 'export', saved, '--from', backup)) as { readonly stdout: string };
    expect(stdout).to.match(/saved.db: index \d+; timers: \d, effects: 1, idempotency keys: 1\n.*--tasks keep/);
    for (const file of [live, saved]) expect(contentsOf(file)).to.deep.equal(contentsOf(restore));

    expect(await failure(exporting(live, '--from', backup))).to.include('live.db already exists');
    rmSync(live);
    expect(await failure(exporting(live, '--from', backup, '--sqlite', 'none'))).to.include('none cannot be used');
    writeFileSync(backup, readFileSync(backup).subarray(0, -5));
    expect(await failure(exporting(live, '--from', backup))).to.include('raftctl: ');
    expect(readdirSync(path.dirname(live)).filter((name) => name.includes('live.db'))).to.deep.equal([]);
  });

  it('lists all problems of the file, although its schema cannot run', async () => {
    await using cluster = await Cluster.of(1);
    const restore = cluster.path('old.db');
    createFile(
      restore,
      `CREATE TABLE a (x PRIMARY KEY CHECK (x = 'one')); CREATE TABLE b (x REFERENCES a CHECK (x = 'two'));
       CREATE TRIGGER c AFTER DELETE ON a BEGIN SELECT 'three'; END; INSERT INTO b VALUES ('two');
       PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = replace(sql, '''', '"')`,
    );
    const text = await failure(cluster.start('n1', { restore }, sqlApp(schemaOf(restore))));
    for (const part of [/table a.*one.*single-quotes/, /table b.*two/, /delete on a.*three/, /missing row of a/])
      expect(text).to.match(part);
  });

  it('starts by raftctl init, which does not leave a WAL behind', async () => {
    await using cluster = await Cluster.of(2);
    const file = cluster.path('shop.db');
    createFile(file, `PRAGMA journal_mode = WAL; ${SHOP} ${SHOP_ROWS}`);
    const starting = Promise.all(['n1', 'n2'].map((id) => cluster.start(id, { bootstrap: 'manual' }, app)));
    const init = (): Promise<unknown> => raftctl('init', '--from', file, '--endpoints', cluster.members['n1']!);
    writeFileSync(`${file}-wal`, 'frames');
    expect(await failure(init())).to.include('shop.db-wal may have changes');
    rmSync(`${file}-wal`);
    createFile(file, 'UPDATE stores SET boss = 8');
    expect(await failure(init())).to.include('a row of stores refers to a missing row of staff');
    createFile(file, 'UPDATE stores SET boss = 1');
    await init();
    const [, n2] = await starting;
    expect(await n2!.queries.read('SELECT * FROM bosses')).to.deep.equal([['ann']]);
  });
});
