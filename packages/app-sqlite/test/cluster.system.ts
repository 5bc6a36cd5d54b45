import { cpSync, existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { readlink } from 'node:fs/promises';
import path from 'node:path';
import { asReleased } from '@lolraft/app/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect, type DeclaredNode, openStorage } from 'lolraft';
import { replay } from 'lolraft/testing';
import { backUpDatabase } from '../src/index.js';
import { Connection } from '../src/sql/binding.js';
import { changesApp, numbers, ROWS, type SqlApp, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster, failure, raftctl, run } from './support/cluster.js';

const ADD = 'INSERT INTO t (v) VALUES (1) RETURNING id';
const COUNT = 'SELECT count(*) FROM t';
const FILE = 'state/main/app.db';

function inFile(file: string, sql: string): unknown {
  const connection = new Connection(BINDING, file);
  try {
    return connection.all(sql)[0]?.[0];
  } finally {
    connection.close();
  }
}

describe('nodes with SQLite', function () {
  this.timeout(180_000);

  it('repair a lost, old, foreign, damaged or changed file from a peer', async () => {
    await using cluster = await Cluster.of(3);
    const [n1] = [await cluster.start('n1'), await cluster.start('n2')];
    const file = cluster.path('n3', FILE);
    let rows = 0n;
    const catchUp = async (node: DeclaredNode<SqlApp>): Promise<void> => {
      await n1.commands.sql(ADD);
      await until(
        () =>
          node.raft.status().appliedIndex >= n1.raft.status().commitIndex &&
          node.raft.status().snapshot.activity === 'idle',
        'n3 is current',
      );
      expect(await node.queries.read(COUNT)).to.deep.equal([[Number(++rows)]]);
      await until(() => inFile(file, 'SELECT sum(v) FROM t') === rows, 'n3 has all rows');
      await cluster.stop('n3');
    };
    await catchUp(await cluster.start('n3'));
    cpSync(file, cluster.path('old'));
    await catchUp(await cluster.start('n3'));
    const old = (): void => cpSync(cluster.path('old'), file);
    // After the first repair the copy has another id, as the file of another node does.
    for (const harm of [
      old,
      old,
      (): void => rmSync(file),
      (): void => writeFileSync(file, 'x'.repeat(9_000)),
      (): void => writeFileSync(file, ''),
    ]) {
      harm();
      await catchUp(await cluster.start('n3'));
    }
    expect(cluster.output).to.include('an old copy').and.include('another node').and.include('it is missing');

    // A start does not read the page of the table.
    const page = Number(inFile(file, "SELECT rootpage FROM sqlite_schema WHERE name = 't'"));
    writeFileSync(file, readFileSync(file).fill(0xff, (page - 1) * 4096, page * 4096));
    await failure(cluster.start('n3'));
    await n1.commands.attempt([ADD]);
    rows++;
    await until(() => existsSync(`${file}-damaged`), 'n3 finds the damage');
    await catchUp(await cluster.start('n3'));

    inFile(file, 'UPDATE t SET v = 7 RETURNING 1');
    const changed = await cluster.start('n3');
    const repaired = new Promise((resolve) => changed.raft.events.on('repaired', resolve));
    await n1.commands.exec('');
    await repaired;
    await catchUp(changed);
  });

  it('back up, restore and replay, and keep a file that has lost its log', async () => {
    await using cluster = await Cluster.of(1);
    const node = await cluster.start('n1');
    await node.commands.later({ now: ADD, then: 'SELECT 1' });
    const backup = cluster.path('backup');
    await raftctl('snapshot', 'save', backup, '--node', cluster.members['n1']!, '--endpoints', cluster.members['n1']!);
    await node.commands.sql(ADD);
    await cluster.stop('n1');
    const next = changesApp({ schema: ROWS, clear: 'DELETE FROM t' });
    for (const source of [cluster.path('n1'), backup])
      expect((await replay(next, source, { sqlite: BINDING })).migrated).to.equal(true);

    renameSync(cluster.path('n1'), cluster.path('lost'));
    await (await openStorage(cluster.path('n1'))).close();
    cpSync(cluster.path('lost', 'state'), cluster.path('n1', 'state'), { recursive: true });
    const restored = await cluster.start('n1', { restore: backup });
    expect(await restored.queries.read(COUNT)).to.deep.equal([[1]]);
    expect((await restored.status()).effects).to.equal(1);
    expect(inFile(`${/moved to (\S+)\. /.exec(cluster.output)![1]}/app.db`, COUNT)).to.equal(2n);
  });

  it('recover from the file of a killed node, also with a damaged index', async () => {
    await using old = await Cluster.of(1);
    await old.spawn('n1');
    await using client = connect(sqlApp(ROWS), Object.values(old.members), { timeout: 60_000 });
    await client.commands.later({ now: ADD, then: 'SELECT 1' });
    await client.close();
    await old.stop('n1');
    const database = old.path('n1', FILE);
    const save = (to: string, from = database): Promise<{ index: number }> =>
      backUpDatabase({ database: from, to: old.path(to), sqlite: BINDING });
    await save('first');
    expect(await failure(save('first'))).to.include('EEXIST');
    for (const from of ['absent', 'first']) expect(await failure(save('bad', old.path(from)))).to.include('no backup');

    const damage = (name: string): void => {
      const page = Number(inFile(database, `SELECT rootpage FROM sqlite_schema WHERE name = '${name}'`));
      writeFileSync(database, readFileSync(database).fill(0xff, (page - 1) * 4096, page * 4096));
      // `inFile` has copied the WAL into the database, and deleted it.
      writeFileSync(`${database}-wal`, '');
    };
    damage('by_v');
    await save('second');
    expect(readFileSync(old.path('second'))).to.deep.equal(readFileSync(old.path('first')));
    damage('t');
    expect(await failure(save('bad')))
      .to.include('malformed')
      .and.not.include('WAL');
    const withoutWal = backUpDatabase({ database, to: old.path('bad'), sqlite: BINDING, withoutWal: true });
    expect(await failure(withoutWal)).to.match(/malformed.*If its WAL is lost/);
    expect(readdirSync(old.folder)).to.have.members(['n1', 'first', 'second']);

    await using cluster = await Cluster.of(2);
    const options = { restore: old.path('first') };
    const [node] = await Promise.all([cluster.start('n1', options), cluster.start('n2', options)]);
    // This file has no command yet. Its backup must not lead to a reuse of indexes.
    expect((await save('third', cluster.path('n1', FILE))).index).to.be.above(2 ** 40);
    expect(await node.commands.sql(ADD)).to.deep.equal([[2]]);
    expect((await node.status()).effects).to.equal(1);
  });

  it('make a backup from a file without its WAL only on request, and need no request after a close', async () => {
    await using old = await Cluster.of(1);
    const database = old.path('n1', FILE);
    const save = async (to: string, more = {}): Promise<number> =>
      (await backUpDatabase({ database, to: old.path(to), sqlite: BINDING, ...more })).index;
    const node = await old.start('n1');
    await node.commands.sql(ADD);
    await node.close();
    const closed = await save('closed');

    await old.spawn('n1');
    await using client = connect(sqlApp(ROWS), Object.values(old.members), { timeout: 60_000 });
    await client.commands.sql(ADD);
    await old.stop('n1');
    expect(await save('killed')).to.be.above(closed);
    rmSync(`${database}-wal`);
    // A refusal must not leave an empty WAL, with which the second attempt would pass.
    for (const to of ['first', 'second'])
      expect(await failure(save(to))).to.match(/-wal is missing.*pass withoutWal: true/);
    expect(await failure(save('text', { withoutWal: 'false' }))).to.include('-wal is missing');
    expect(readdirSync(old.folder)).to.have.members(['n1', 'closed', 'killed']);
    expect(await save('old', { withoutWal: true })).to.equal(closed);
  });

  it('keep a deleted file open for a backup, and name that backup without a peer', async function () {
    // The test reads /proc, which only Linux has.
    if (process.platform !== 'linux') this.skip();
    await using old = await Cluster.of(1);
    await (await old.start('n1')).commands.sql(ADD);
    // The restart records a checkpoint, which refers to the file.
    await (await old.start('n1')).commands.sql(ADD);
    rmSync(old.path('n1', FILE));
    await old.logged(/was deleted.*restore a backup.*still has the file open/);
    const links = readdirSync('/proc/self/fd').map((name) => `/proc/self/fd/${name}`);
    const targets = await Promise.all(links.map((link) => readlink(link).catch(() => 'closed')));
    for (const [name, suffix] of [
      ['app.db', ' (deleted)'],
      ['app.db-wal', '-wal'],
    ] as const)
      writeFileSync(old.path(name), readFileSync(links[targets.indexOf(old.path('n1', FILE) + suffix)]!));
    await old.start('n1');
    await old.logged(/it is missing.*restore a backup/);
    await backUpDatabase({ database: old.path('app.db'), to: old.path('backup'), sqlite: BINDING });
    await using cluster = await Cluster.of(1);
    const restored = await cluster.start('n1', { restore: old.path('backup') });
    expect(await restored.queries.read(COUNT)).to.deep.equal([[2]]);
  });

  it('refuse a wrong schema before the log records it', async () => {
    await using cluster = await Cluster.of(1);
    expect(await failure(cluster.start('n1', {}, sqlApp('CREATE TABLE t (a,)')))).to.include('correct the schema');
    const twice = (v: string): SqlApp => sqlApp(`${ROWS}; INSERT INTO t VALUES (1, ${v}), (1, ${v})`);
    expect(await failure(cluster.start('n1', {}, twice('0')))).to.match(/correct the schema.*UNIQUE/);
    const dated = await cluster.start('n1', {}, twice('CURRENT_DATE'));
    expect(await failure(dated.commands.sql(ADD))).to.include('UNIQUE');
    await cluster.logged(/UNIQUE/);
    expect(await (await cluster.start('n1')).commands.sql(ADD)).to.deep.equal([[1]]);
  });

  it('apply commands during a slow query, and leave no file with a storage in memory', async () => {
    await using cluster = await Cluster.of(1);
    const node = await cluster.start('n1', { storage: 'memory', timeout: 60_000, attemptTimeout: 60_000 });
    await node.commands.sql(ADD);
    let result: unknown;
    const slow = node.queries.inWorker(`${numbers(5e6)} SELECT count(*) FROM n`).then((rows) => (result = rows));
    for (let i = 0; i < 3; i++) await node.commands.sql(ADD);
    expect(result).to.equal(undefined);
    expect(await slow).to.deep.equal([[5e6]]);
    expect(await failure(node.queries.inWorker("SELECT json('{')"))).to.include('malformed JSON');
    expect(readdirSync(cluster.folder)).to.deep.equal([]);
  });

  it('apply each command once across kills', async () => {
    await using cluster = await Cluster.of(1);
    await cluster.spawn('n1');
    await using client = connect(sqlApp(ROWS), Object.values(cluster.members), { timeout: 60_000 });
    const ids: unknown[] = [];
    let isDone = false;
    const writers = Array.from({ length: 32 }, async () => {
      while (!isDone) ids.push((await client.commands.sql(ADD))[0]![0]);
    });
    for (let kills = 0; kills < 2; kills++) {
      const goal = ids.length + 500;
      await until(() => ids.length > goal, 'more writes');
      await cluster.stop('n1');
      await cluster.spawn('n1');
    }
    isDone = true;
    await Promise.all(writers);
    expect(await client.queries.read(COUNT)).to.deep.equal([[ids.length]]);
    expect(new Set(ids).size).to.equal(ids.length);
  });

  it('stop at a write error that a logged call catches, and apply it after a restart', async function () {
    if (process.platform !== 'linux') this.skip();
    await using cluster = await Cluster.of(1);
    cluster.isReleased = true;
    await cluster.spawn('n1', BINDING, ['prlimit', '--fsize=70000000', process.execPath]);
    await using client = connect(sqlApp(ROWS), Object.values(cluster.members), { timeout: 60_000 });
    const write = Promise.allSettled([
      client.commands.attempt([`${numbers(500)} INSERT INTO t SELECT i, zeroblob(1e5) FROM n`]),
    ]);
    await cluster.logged(/disk I\/O error/);
    await cluster.logged(/not live/);
    expect(await (await cluster.start('n1')).queries.read(COUNT)).to.deep.equal([[500]]);
    expect(await write).to.not.deep.include({ status: 'fulfilled', value: ['failed'] });
  });

  it('repeat a command and an install without a free descriptor, and start a thread with few', async function () {
    // The test needs prlimit, which only Linux has.
    if (process.platform !== 'linux') this.skip();
    const program = path.join(import.meta.dirname, 'support', 'without-descriptors.js');
    const { stdout } = await run('prlimit', ['--nofile=1024', process.execPath, program]);
    expect(JSON.parse(stdout)).to.deep.equal([2, [[101]], 'StorageFailedError', [['a']]]);
  });

  it('serve while another program holds the write lock of their leader', async () => {
    await using cluster = await Cluster.of(3);
    const nodes = await Promise.all(Object.keys(cluster.members).map((id) => cluster.start(id)));
    await using client = connect(sqlApp(ROWS), Object.values(cluster.members), { timeout: 60_000 });
    await client.commands.sql(ADD);
    for (const node of nodes) await node.queries.read(COUNT);
    const leader = () => nodes.find(({ raft }) => raft.status().role === 'leader');
    await until(() => leader() !== undefined, 'a node leads');
    const locked = leader()!;
    const other = new Connection(BINDING, cluster.path(locked.id, FILE));
    try {
      other.exec('BEGIN IMMEDIATE');
      expect(await client.commands.sql(ADD)).to.deep.equal([[2]]);
      await cluster.logged(/holds the write lock.*close that program/);
      await until(() => (leader() ?? locked) !== locked, 'another node leads');
      expect(await failure(locked.raft.transferLeadership(locked.raft.id))).to.not.equal('no failure');
      // The majority now needs the locked node.
      await cluster.stop((leader() ?? nodes.find((node) => node !== locked))!.id);
      expect(await client.commands.sql(ADD)).to.deep.equal([[3]]);
    } finally {
      other.close();
    }
    await cluster.logged(/is free again/);
    expect(await locked.queries.read(COUNT)).to.deep.equal([[3]]);
  });

  // A log of changes gets no entry for a command that cannot run.
  for (const [log, app, rows] of [
    ['changes', sqlApp(ROWS), 1],
    ['calls', asReleased(sqlApp(ROWS)), 2],
  ] as const)
    it(`close while another program holds the write lock, and blame no entry, in a log of ${log}`, async () => {
      await using cluster = await Cluster.of(1);
      const node = await cluster.start('n1', {}, app);
      await node.commands.sql(ADD);
      const other = new Connection(BINDING, cluster.path('n1', FILE));
      try {
        other.exec('BEGIN IMMEDIATE');
        const write = failure(node.commands.sql(ADD));
        await cluster.logged(/holds the write lock/);
        await cluster.stop('n1');
        await write;
      } finally {
        other.close();
      }
      expect(cluster.output).to.not.match(/skip|app failed/);
      expect(await (await cluster.start('n1')).queries.read(COUNT)).to.deep.equal([[rows]]);
    });

  it('name an endless command in a log of calls, which raftctl then skips', async () => {
    await using cluster = await Cluster.of(1);
    cluster.isReleased = true;
    await cluster.spawn('n1');
    await using client = connect(sqlApp(ROWS), Object.values(cluster.members), { timeout: 60_000 });
    await client.commands.sql(ADD);
    const endless = failure(client.commands.sql(`${numbers(1e18)} INSERT INTO t (v) SELECT count(*) FROM n`));
    const blocked = /the command sql at index (\d+) \(checksum (\w+)\) has blocked/;
    await cluster.logged(blocked);
    await cluster.stop('n1');
    await client.close();
    await endless;
    const [, index = '', checksum = ''] = blocked.exec(cluster.output)!;
    await raftctl('log', 'skip', cluster.path('n1'), index, '--checksum', checksum, '--yes');
    expect(await (await cluster.start('n1')).commands.sql(ADD)).to.deep.equal([[2]]);
  });
});
