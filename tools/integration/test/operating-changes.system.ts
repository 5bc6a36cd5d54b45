import { rejects } from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { asReleased } from '@lolraft/app/internal';
import type { Database } from '@lolraft/app-sqlite';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { defineApp, start, Table } from 'lolraft';
import { describe, it } from 'mocha';
import {
  type Listed,
  ORPHAN,
  archive,
  archivedLog,
  backups,
  cluster,
  deploy,
  exported,
  exportFile,
  isOfChanges,
  itRestoresAnyPoint,
  jsonLines,
  listen,
  notes,
  raftctl,
  recentLog,
  restored,
  select,
  stopArchived,
  useCluster,
} from './support/operating-changes.js';

describe('operating a declared app', function () {
  this.timeout(120_000);
  useCluster();

  itRestoresAnyPoint('memory');

  it('has its first state when init returns', async () => {
    await listen('n1');
    // The state is so large that a migration takes many turns of the event loop.
    const state = () => ({ rows: new Table(Array.from({ length: 50_000 }, (_, n) => [n, n] as const)) });
    const starting = start({ ...cluster.options('n1'), app: notes('memory', [], { state }), bootstrap: 'manual' });
    try {
      await raftctl('init');
      expect(await raftctl('status')).not.to.include('not healthy');
    } finally {
      cluster.adopt(await starting);
    }
  });

  it('backs up the end of a log of calls, also if its leader has not', async () => {
    const ids = ['n1', 'n2', 'n3'];
    await listen(...ids);
    const app = notes('memory', []);
    await Promise.all(ids.map((id) => deploy(asReleased(app), id)));
    await cluster.stop('n1');
    const withoutArchive = cluster.adopt(await start({ ...cluster.options('n1'), app }));
    await withoutArchive.commands.add(1);
    await deploy(app, 'n2');
    await cluster.stop('n3');
    await until(
      () =>
        raftctl('transfer', 'n1').then(
          () => true,
          () => false,
        ),
      'n1 leads',
    );
    await deploy(app, 'n3');
    await cluster.logged('logs changes from now on');
    await withoutArchive.commands.add(2);
    await cluster.stop('n1');
    await until(() => backups().some(isOfChanges), 'the backup of the switch');
    await until(async () => (await archivedLog()).some(({ input }) => input === 2), 'the last command is archived');
    for (const id of ids) await cluster.stop(id);
    for (const file of backups()) if (!isOfChanges(file)) rmSync(file);
    expect(await restored(app)).to.deep.equal([0, 1, 2]);
  });

  it('exports all fields, keys and names of a state in memory', async () => {
    await listen('n1');
    const app = defineApp({
      name: 'odd',
      state: () => ({
        since: new Date(0),
        a: new Table<string | number | [string, number]>(),
        A: new Table(),
        _fields: new Table(),
        'sqlite_"': new Table(),
      }),
      commands: {
        fill({ a }) {
          a.set(7, { n: 1n });
          a.set(['x', 1], [null]);
          a.set('7', 'ü');
        },
      },
    });
    await (await deploy(app)).commands.fill();
    const file = await exportFile();
    expect(select(file, 'SELECT name FROM sqlite_schema').join()).to.equal(
      '_fields,a,_A,__fields,_sqlite_",_lol_export',
    );
    expect(select(file, 'SELECT * FROM _fields')).to.deep.equal([['since', '{"$date":"1970-01-01T00:00:00.000Z"}']]);
    expect(select(file, 'SELECT * FROM a')).to.deep.equal([
      [7, '{"n":{"$bigint":"1"}}'],
      ['["x",1]', '[null]'],
      ['7', '"ü"'],
    ]);
    await rejects(exportFile('--before', 5), /need --from with an archive/);
  });

  it('fails an export whose statements give other rows than they did', async () => {
    await listen('n1');
    const commands = { touch: (db: Database) => db.exec('UPDATE rows SET value = 2') };
    const node = await deploy(
      defineApp({ ...notes('SQLite', []), commands: commands as { touch: (db: unknown) => void } }),
    );
    await node.commands.touch();
    select(cluster.path('n1', 'state/main/app.db'), 'INSERT INTO rows VALUES (1, 1, NULL) RETURNING key');
    // Later backups are deleted below, because they would have the row that was inserted outside the log.
    const older = backups();
    await node.commands.touch();
    await stopArchived();
    for (const file of backups()) if (!older.includes(file)) rmSync(file);
    await rejects(exported(), /give other rows here/);
  });

  it('lists no stale entry of SQLite as a command', async () => {
    await listen('n1');
    const expected: string[] = [];
    // Only a command in the batch of the failing one becomes stale, and a busy machine may end that batch early.
    await until(async () => {
      // After a failure, a leader has no batches for a while.
      const node = await deploy(notes('SQLite', []));
      await node.commands.add(expected.length);
      expected.push(String(expected.length));
      const n = ORPHAN + expected.length;
      await Promise.all([rejects(node.commands.add(ORPHAN), { appCode: 'SQLITE_CONSTRAINT' }), node.commands.add(n)]);
      expected.push(`${ORPHAN}SQLITE_CONSTRAINT`, `${n}`);
      await until(
        async () => (await archivedLog()).some(({ input, hasNoEffect }) => input === n && !hasNoEffect),
        'the archive',
      );
      return (await raftctl('archive', 'log', archive())).includes('(no effect)');
    }, 'a stale entry');
    const recent = await recentLog('--limit', '1000');
    await stopArchived();
    const dump = await jsonLines<{ app?: Listed }>('log', 'dump', cluster.path('n1'), '--payload');
    const successful = (calls: string[]): number[] => calls.map(Number).filter(Number.isInteger);
    for (const log of [recent, await archivedLog(), dump.flatMap(({ app }) => app ?? [])]) {
      const listed = log.filter(({ name }) => name === 'add').map(({ input, error = '' }) => `${input}${error}`);
      expect(listed).to.have.members(expected);
      expect(successful(listed)).to.deep.equal(successful(expected));
      // Pending calls may overtake each other. Only the round with the stale entry must have the failing call first.
      expect(listed.slice(-3)).to.deep.equal(expected.slice(-3));
    }
    expect(await exported()).to.deep.equal(successful(expected).sort((a, b) => a - b));
  });

  it('skips no entry on which later changes depend', async () => {
    await listen('n1');
    const app = notes('memory', []);
    const node = await deploy(app);
    for (const n of [1, 2]) await node.commands.add(n);
    const [first, last] = (await recentLog()).map(({ index }) => index) as [number, number];
    // The node's own `close` would take a snapshot, which covers the entries.
    await node.raft.close();
    await cluster.stop('n1');
    const skip = (index: number): Promise<string> =>
      raftctl('log', 'skip', cluster.path('n1'), index, '--unchecked', '--yes');
    await rejects(skip(first), new RegExp(`later changes depend on it \\(1, up to entry ${last}\\)`));
    const skipLast = (...flags: string[]) => raftctl('log', 'skip', cluster.path('n1'), last, '--yes', ...flags);
    await rejects(skipLast(), /has no record/);
    await rejects(skipLast('--checksum', '00000000'), /has another checksum/);
    await skip(last);
    const restarted = await deploy(app);
    await restarted.commands.add(3);
    expect(await restarted.queries.all()).to.deep.equal([1, 3]);
  });

  it('names the node whose migration has failed, and halts the rollout', async () => {
    await listen('n1', 'n2', 'n3');
    const [first] = await Promise.all(['n1', 'n2', 'n3'].map((id) => deploy(notes('memory', ['double']), id)));
    // The key makes an erasure write an entry.
    await first!.commands.add(1, { idempotencyKey: 'live', timeout: 60_000 });
    const app = notes('memory', ['double', 'bad'], { queries: {} });
    const node = await deploy(app, 'n1', { http: '127.0.0.1:0', statusPage: true });
    await cluster.logged('the migration bad has failed');
    await until(() => ['n2', 'n3'].includes(node.raft.status().leader ?? ''), 'the old build leads');
    await until(async () => (await raftctl('app', 'status')).includes('n1: the migration bad has failed'), 'a warning');
    expect(await raftctl('app', 'status'))
      .to.match(/^applied migrations +double$/m)
      .and.not.include('version');
    expect(JSON.parse(await raftctl('app', 'query', 'all'))).to.deep.equal([1]);
    await rejects(raftctl('app', 'query', 'typo'), /the leader's build of notes has no query typo/);
    await rejects(raftctl('status'), /n1: the migration bad has failed/);
    await rejects(raftctl('can-stop', 'n2'), /the build of another node cannot serve \(n1: /);
    await raftctl('can-stop', 'n1', '--wait');
    expect(node.metrics())
      .to.match(/^lol_app_migrations 1$/m)
      .and.match(/^lol_app_migrations_pending 1$/m);
    const page = await (await fetch(`${node.httpUrl}/status`)).text();
    expect(page).to.include('Last migration</dt><dd>double').and.not.include('App version');
    expect(page.split('n1: the migration bad has failed')).to.have.length(2);
    expect(page).to.include('data-kind="migration"');
    const checks = await (await fetch(`${node.httpUrl}/readyz?verbose`)).text();
    expect(checks).to.include('tasks ok').and.not.include('migration ok');
    const failure = /\(migration\) +bad \(failed: MIGRATION_FAILED\)/;
    expect(await raftctl('app', 'log')).to.match(failure);
    await until(async () => failure.test(await raftctl('archive', 'log', archive())), 'the failure is archived');

    let isHeld = true;
    function* slow(): Generator<void> {
      while (isHeld) yield;
    }
    const next = await deploy(notes('memory', [], { migrations: { double: slow, slow } }), 'n1', {
      http: '127.0.0.1:0',
      statusPage: true,
    });
    await cluster.logged('commands wait for the migration slow');
    await rejects(raftctl('can-stop', 'n2'), /n1: the migration slow is pending/);
    await rejects(raftctl('compact'), /the migration slow is pending: wait/);
    expect(await (await fetch(`${next.httpUrl}/status`)).text()).to.include('slow (running)');
    expect((await fetch(`${next.httpUrl}/readyz`)).status).to.equal(503);
    expect(await (await fetch(`${next.httpUrl}/status`)).text()).to.include('data-kind="migrating"');
    isHeld = false;
    await until(async () => (await raftctl('app', 'status')).includes('n2 lacks 1 of the applied'), 'the old builds');
  });
});
