import { type ChildProcess, spawnSync } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { writeFileSync } from 'node:fs';
import { asReleased } from '@lolraft/app/internal';
import { type Database, sqlite } from '@lolraft/app-sqlite';
import { connectionOf } from '@lolraft/cli';
import { LinkProxy } from '@lolraft/raft-testkit/link';
import { run } from '@lolraft/raftctl';
import { freePorts, LocalCluster, SQLITE_BINDING, until } from '@lolraft/tool-process-kit';
import { createToken } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { defineApp, start } from 'lolraft';
import { afterEach, describe, it } from 'mocha';
import { blocksOf } from './support/pages/pages.js';
import { runShell } from './support/shell.js';

const SCHEMA = `
  CREATE TABLE users (id INTEGER PRIMARY KEY, email TEXT UNIQUE, credit INT, avatar BLOB);
  CREATE TABLE orders (id INTEGER PRIMARY KEY, user INT REFERENCES users ON DELETE CASCADE, note TEXT);
  CREATE VIRTUAL TABLE words USING fts5(word);
  CREATE VIEW search AS SELECT word FROM words;
  CREATE TRIGGER add_word INSTEAD OF INSERT ON search BEGIN INSERT INTO words VALUES (new.word); END;
  INSERT INTO users VALUES (7, 'ann', 0, x'0102'), (8, 'bob', 0, NULL);
  INSERT INTO orders VALUES (1, 7, 'it''s' || char(10) || 'tea'), (2, 7, NULL), (3, 8, 'jam');`;

// The app's functions get a wrapper, as with Drizzle.
const shop = defineApp({
  name: 'shop',
  state: sqlite(SCHEMA, (client: Database) => ({ client })),
  commands: {
    signUp: ({ client }: { client: Database }, email: string) =>
      client.prepare('INSERT INTO users (email, credit) VALUES (?, 0)').run(email).changes,
  },
  queries: { all: ({ client }: { client: Database }, sql: string) => client.prepare(sql).raw().all() },
});

describe('raftctl app sql', function () {
  this.timeout(120_000);
  const cluster = new LocalCluster();
  afterEach(() => cluster[Symbol.asyncDispose]());

  async function startNodes(count: number, options: object = {}) {
    const ports = await freePorts(count);
    cluster.members = Object.fromEntries(ports.map((port, i) => [`n${i + 1}`, `ws://127.0.0.1:${port}`]));
    return await Promise.all(Object.keys(cluster.members).map((id) => startNode(id, options)));
  }

  async function startNode(id: string, options: object) {
    const own = { app: shop, sqlite: SQLITE_BINDING, allowSql: true, timeout: 60_000 };
    return cluster.adopt(await start({ ...cluster.options(id), ...own, ...options }));
  }

  /** @param reply gives the answer to the question. Without it, there is no terminal. */
  async function raftctl(args: readonly string[], reply?: () => string | Promise<string>) {
    const [out, err] = [[], []] as [string[], string[]];
    const terminal = {
      isWatched: false,
      canAsk: reply !== undefined,
      drained: () => Promise.resolve(),
      print: (line: string) => void out.push(line),
      note: (line: string) => void err.push(line),
      progress: () => undefined,
      ask: async () => (await reply?.()) ?? '',
    };
    const timeout = args.includes('--timeout') ? [] : ['--timeout', '60s'];
    const flags = ['--endpoints', Object.values(cluster.members).join(), ...timeout];
    const code = await run([...args, ...flags], { terminal, connect: connectionOf });
    return { code, out: out.join('\n'), err: err.join('\n') };
  }

  const read = (sql: string, ...flags: string[]) => raftctl(['app', 'sql', sql, ...flags]);
  const write = (sql: string, ...flags: string[]) => read(sql, '--write', '--yes', ...flags);

  it('reads by default, with all columns, and stops at a large result', async () => {
    const [node] = await startNodes(1);
    await node!.commands.signUp('\x1b[2J');
    const { out } = await read('SELECT u.id, o.id, avatar, note FROM users u JOIN orders o ON user = u.id ORDER BY 2');
    expect(out.split('\n')).to.have.length(4);
    expect(out).to.match(/^id +id +avatar +note\n7 +1 +\(2 bytes\) +it's\S+tea\n7 +2 +\(2 bytes\) +NULL\n/);
    expect((await read('SELECT email FROM users')).out).not.to.include('\x1b');
    expect(JSON.parse((await read('SELECT avatar, 1 << 60 n FROM users LIMIT 1', '--json')).out)).to.deep.equal({
      columns: ['avatar', 'n'],
      rows: [[{ $bytes: 'AQI=' }, { $bigint: String(2n ** 60n) }]],
    });
    const endless = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT zeroblob(999) FROM n';
    for (const [sql, reason] of [
      [endless, 'add a LIMIT'],
      ['SELECT zeroblob(3000000)', 'above 2 MiB'],
      [`SELECT length(group_concat(hex(x))) FROM (${endless.replace('(999)', '(999) x')})`, 'MiB of memory'],
      ['DELETE FROM users', 'pass --write'],
      ['SELECT 1; DELETE FROM users', 'one statement'],
      ['DROP TABLE users', 'migration'],
      ['PRAGMA table_info(users)', 'pragma_table_info'],
      ['SELECT nothing_ FROM users', 'no such column'],
      ["SELECT * FROM users, '_lol_state'", 'belongs to lol'],
    ] as const)
      expect(await read(sql), sql)
        .to.include({ code: 1 })
        .and.have.property('err')
        .that.includes(reason);
    expect((await read('SELECT count(*) n FROM users')).out).to.equal('n\n3');
  });

  it('works under node --watch, and runs no preloaded module of the app', async () => {
    const { env } = process;
    // With this variable, Node's threads and children report their imports by messages.
    env['WATCH_REPORT_DEPENDENCIES'] = '1';
    const options = env['NODE_OPTIONS'] ?? '';
    try {
      const [node] = await startNodes(1);
      await node!.commands.signUp('cy');
      env['NODE_OPTIONS'] = `--require ${cluster.path('missing.cjs')}`;
      expect(await read('SELECT count(*) n FROM users')).to.include({ out: 'n\n3' });
    } finally {
      delete env['WATCH_REPORT_DEPENDENCIES'];
      env['NODE_OPTIONS'] = options;
    }
  });

  it('does not repeat a read whose child process has ended', async () => {
    await startNodes(1);
    await raftctl(['app', 'command', 'signUp', '"cy"']);
    let children = 0;
    const endChild = (message: unknown): void => {
      const child = (message as { process: ChildProcess }).process;
      children++;
      child.once('spawn', () => child.kill('SIGKILL'));
    };
    subscribe('child_process', endChild);
    try {
      expect((await read('SELECT 1', '--timeout', '20s')).err).to.include('cannot read its database');
    } finally {
      unsubscribe('child_process', endChild);
    }
    expect(children).to.equal(1);
  });

  it('cancels an endless read at its timeout, and for an erasure', async () => {
    await startNodes(1);
    // raftctl sends the command, because an erasure would wait for the open session of the node's own client.
    await raftctl(['app', 'command', 'signUp', '"cy"']);
    const endless = 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n';
    // If these two reads kept running after their timeout, the node would have no capacity for a third.
    for (const { code, err } of await Promise.all([1, 2].map(() => read(endless, '--timeout', '5s'))))
      expect([code, /deadline|timeout/.test(err), err.includes('may have been applied')], err).to.deep.equal([
        1,
        true,
        false,
      ]);
    expect((await read('SELECT count(*) n FROM users')).out).to.equal('n\n3');
    await until(() => !process.getActiveResourcesInfo().includes('ProcessWrap'), 'all child processes have ended');

    const reading = read(endless);
    await until(() => process.getActiveResourcesInfo().includes('ProcessWrap'), 'the read runs');
    const erased = await raftctl(['compact']);
    expect(erased.code, erased.err).to.equal(0);
    expect((await reading).err).to.include('has cancelled the read');
  });

  it('shows the count, holds no transaction while it asks, and commits one entry on all nodes', async () => {
    const nodes = await startNodes(3);
    const remove = ['app', 'sql', '--write', "DELETE FROM users WHERE email LIKE 'a%'"];
    expect((await raftctl(remove)).err)
      .to.include('would change 3 rows, 2 of them by')
      .and.include('by --yes');
    expect(await raftctl(remove, () => 'n')).to.include({ code: 1 });
    const raced = await raftctl(remove, async () => (await nodes[0]!.commands.signUp('abe'), 'y'));
    expect(raced).to.include({ code: 1 }).and.have.property('err').that.includes('4 rows now, not 3');
    expect(await nodes[0]!.queries.all('SELECT count(*) FROM users')).to.deep.equal([[3]]);

    expect((await raftctl(remove, () => 'y')).out).to.equal('changed 4 rows, 2 of them by triggers or foreign keys');
    await cluster.stop(await nodes[0]!.raft.waitForLeader());
    expect((await read('SELECT email, note FROM users JOIN orders ON user = users.id')).out).to.match(/\nbob +jam$/);
    const { commands } = JSON.parse((await raftctl(['app', 'log', '--name', '(sql)', '--json'])).out);
    expect(commands.map(({ input, error }: { input: object; error?: string }) => [input, error])).to.deep.equal([
      [{ sql: remove.at(-1), rows: 3 }, 'ROW_COUNT_DIFFERS'],
      [{ sql: remove.at(-1), rows: 4 }, undefined],
    ]);
  });

  it('has the rules of a command, changes all or nothing, and takes a file as people save it', async () => {
    await startNodes(1);
    const raise = 'UPDATE users SET credit = credit + 1;';
    for (const [sql, reason] of [
      ["UPDATE users SET email = 'same'", 'statement 2: UNIQUE'],
      ['ALTER TABLE users ADD age', 'add a migration'],
      ["UPDATE OR IGNORE '_lol_state' SET rowid = rowid", 'belongs to lol'],
      ['PRAGMA foreign_keys = OFF', 'SQL_REFUSED'],
      ['COMMIT', 'SQL_REFUSED'],
      [raise.repeat(5_000), 'split -l'],
    ] as const)
      expect(await write(raise + sql), sql)
        .to.include({ code: 1 })
        .and.have.property('err')
        .that.includes(reason);
    expect((await write('UPDATE users SET credit = 9 WHERE 0')).out).to.equal('changed 0 rows');
    expect((await write("INSERT INTO search VALUES ('tea')")).code).to.equal(0);
    expect((await read('SELECT * FROM words')).out).to.equal('word\ntea');
    expect((await read("SELECT name FROM pragma_table_info('search')")).out).to.equal('name\nword');
    const file = cluster.path('raise.sql');
    writeFileSync(file, "UPDATE users SET email = 'é' || id", 'latin1');
    expect((await raftctl(['app', 'sql', '--write', '--yes', '--file', file])).err).to.include('not valid UTF-8');
    writeFileSync(file, `\ufeff-- ${'"'.repeat(2_000)}\r\n\r\n${raise}\r\n${raise}\r\n`);
    expect((await raftctl(['app', 'sql', '--write', '--yes', '--file', file])).out).to.equal('changed 4 rows');
    expect((await read('SELECT sum(credit) n FROM users')).out).to.equal('n\n4');
    expect((await raftctl(['app', 'log'])).out).to.match(/^\d+ +\S+ +\(sql\) +\{"sql":"-- [\\"]+\.\.\.","rows":4\}$/m);
  });

  it('applies a write once if its response is lost', async () => {
    const [port] = await freePorts(1);
    const link = await LinkProxy.start(`ws://127.0.0.1:${port}`);
    try {
      cluster.members = { n1: link.address };
      const node = await startNode('n1', { listen: port });
      await node.commands.signUp('cy');
      const known = link.connections;
      let lost: Promise<void> | undefined;
      const { out } = await raftctl(['app', 'sql', '--write', 'UPDATE users SET credit = credit + 1'], () => {
        const { appliedIndex } = node.raft.status();
        for (const connection of link.open) connection.hold('down', true);
        lost = until(() => node.raft.status().appliedIndex > appliedIndex, 'it is applied').then(() => link.cut());
        return 'y';
      });
      await lost;
      expect([out, link.connections > known + 1]).to.deep.equal(['changed 3 rows', true]);
      expect(await node.queries.all('SELECT sum(credit) FROM users')).to.deep.equal([[3]]);
    } finally {
      await cluster.stop('n1');
      await link.close();
    }
  });

  it('is off by default, and only reads in a log of calls', async () => {
    await startNodes(1, { allowSql: undefined });
    for (const each of [read, write]) expect((await each('SELECT 1')).err).to.include('allowSql: true');
    await cluster[Symbol.asyncDispose]();
    const [node] = await startNodes(1, { app: asReleased(shop) });
    await node!.commands.signUp('cy');
    expect((await read('SELECT count(*) n FROM users')).out).to.equal('n\n3');
    expect((await write('DELETE FROM users')).err).to.include('waits until the log of calls has ended');
  });

  it('needs the role admin', async () => {
    const tokens = (['write', 'admin'] as const).map((role) => createToken(role, role, Date.now() + 3_600_000));
    const [writer, admin] = tokens.map(({ token }, i) => {
      writeFileSync(cluster.path(`token${i}`), token);
      return ['--token-file', cluster.path(`token${i}`)];
    });
    const access = { tokens: tokens.map(({ record }) => record), certificates: [] };
    const [node] = await startNodes(1, { access, credential: tokens[1]!.token });
    await node!.commands.signUp('cy');
    for (const each of [read, write])
      expect((await each('DELETE FROM users', '--json', ...writer!)).err).to.include('PERMISSION_DENIED');
    expect((await raftctl(['app', 'command', '(sql)', '{}', ...writer!])).code).not.to.equal(0);
    expect((await write('DELETE FROM orders', ...admin!)).out).to.equal('changed 3 rows');
  });

  it('is undone by a restore, and gets deleted rows back by the runbook', async function () {
    const to = cluster.path('archive');
    const [node] = await startNodes(1, { backup: { to } });
    await node!.commands.signUp('cy');
    await until(() => /^lol_archive_backup_timestamp_seconds \d/m.test(node!.metrics()), 'a backup');
    const numbers = 'WITH RECURSIVE n(i) AS (SELECT 4 UNION ALL SELECT i + 1 FROM n WHERE i < 700)';
    expect((await write(`${numbers} INSERT INTO orders SELECT i, 7, 'order ' || i FROM n`)).code).to.equal(0);
    const orders = 'SELECT * FROM orders';
    const original = await node!.queries.all(orders);
    expect((await write('DELETE FROM orders WHERE user = 7')).code).to.equal(0);
    const index = await until(async () => {
      const { out } = await raftctl(['archive', 'log', to]);
      return /^(\d+) +\S+ +\(sql\) .*DELETE FROM orders/m.exec(out)?.[1];
    }, 'the entry is in the archive');
    const drill = await start({
      ...{ ...cluster.options('drill'), members: { drill: 'ws://127.0.0.1:0' }, app: shop, sqlite: SQLITE_BINDING },
      ...{ drill: true, restore: { from: to, before: Number(index) } },
    });
    expect(await drill.queries.all(orders).finally(() => drill.close())).to.deep.equal(original);

    if (spawnSync('sqlite3', ['-version']).status !== 0) {
      console.log('      skipped: sqlite3 is not installed');
      this.skip();
    }
    const exported = await raftctl(['app', 'export', cluster.path('old.db'), '--from', to, '--before', index]);
    expect(exported.code, exported.err).to.equal(0);
    const steps = blocksOf('docs/runbooks/backup-and-restore.md').find(({ language }) => language === 'sh sqlite')!;
    const env = { RAFTCTL_ENDPOINTS: cluster.members['n1']! };
    const confirmed = steps.text.replace('--write', '--write --yes');
    // A reused key makes the second of three parts fail. The operator corrects it, and repeats only the loop.
    expect((await write("INSERT INTO orders VALUES (400, 8, 'reused key')")).code).to.equal(0);
    const correction = "raftctl app sql --write --yes 'DELETE FROM orders WHERE id = 400'";
    const loop = confirmed.slice(confirmed.indexOf('for part'));
    const script = [confirmed, 'echo remaining: orders-*', correction, loop].join('\n');
    const { code, out, err } = await runShell(script, cluster.folder, 60_000, env);
    expect(code, err).to.equal(0);
    expect(err).to.include('UNIQUE');
    expect(out).to.include('remaining: orders-ab orders-ac\n');
    expect(await node!.queries.all(orders)).to.deep.equal(original);
  });
});
