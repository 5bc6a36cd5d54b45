import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import { ROWS, sqlApp } from './support/app.js';
import { stored, TestReplica, textOf } from './support/test-replica.js';

const MAX = '9223372036854775807';

/** Applies the calls in one batch and one by one. Results and states must be equal, also after a restart. */
async function inAnyBatches(schema: string, ...calls: [string, unknown][]): Promise<unknown[]> {
  const results: unknown[][] = [];
  for (const app of [sqlApp(schema), asReleased(sqlApp(schema))]) {
    await using one = new TestReplica(app);
    await using other = new TestReplica(app);
    results.push(await one.batch(...calls));
    for (const entry of one.log) await other.apply([entry]);
    expect(other.responses).to.deep.equal(one.responses);
    const durable = one.replica.app.durableState!;
    await durable.open(stored(new Uint8Array()));
    expect(durable.applied!.position().index).to.equal(one.log.length);
    const ofCalls = await durable.applied!.responses(one.log.slice(-calls.length));
    expect(Buffer.concat(ofCalls)).to.deep.equal(Buffer.concat(one.responses.slice(-calls.length)));
    expect(await one.state()).to.equal(await other.state());
  }
  expect(results[1], 'in a log of calls').to.deep.equal(results[0]);
  return results[0]!;
}

describe('SQL on replicas', () => {
  it('takes time and random numbers from the context, also in defaults and triggers', async () => {
    const results = await inAnyBatches(
      `CREATE TABLE t (at DEFAULT CURRENT_TIMESTAMP, r DEFAULT (random())); CREATE TABLE audit (at, r);
       CREATE TRIGGER a AFTER INSERT ON t
       BEGIN INSERT INTO audit VALUES (CASE WHEN 1 THEN time() END, randomblob(9)); END;
       INSERT INTO t DEFAULT VALUES`,
      ['sql', 'INSERT INTO t DEFAULT VALUES RETURNING at'],
      ['sql', 'SELECT min(at), count(DISTINCT r) FROM audit'],
      [
        'sql',
        ["SELECT date(?, '+1 day'), time('subsec'), strftime('%Y'), typeof(unixepoch()), date(x'6e6f77')", 'NOW'],
      ],
      ['sql', "SELECT datetime('now', 'LocalTime')"],
    );
    expect(results).to.deep.equal([
      [['2030-01-02 03:04:05']],
      [['03:04:05', 2]],
      [['2030-01-03', '03:04:05.678', '2030', 'integer', '2030-01-02']],
      'SQL_REFUSED',
    ]);
  });

  it('keeps the present date out of an index', async () => {
    await using node = new TestReplica(sqlApp('CREATE TABLE t (at); CREATE INDEX i ON t (date(at))'), 'memory');
    expect(await node.sql("INSERT INTO t VALUES ('now')")).to.equal('SQL_REFUSED');
    expect(await node.sql("INSERT INTO t VALUES (datetime('now'))")).to.deep.equal([]);
  });

  it('binds and reads values alike with each binding', async () => {
    await using node = new TestReplica(sqlApp(ROWS), 'memory');
    expect(
      await node.sql(['SELECT ?/2, ?/2, ?, ?, ?, ?', 5, 5.5, true, 2n ** 62n, new Uint8Array(), 'é']),
    ).to.deep.equal([[2, 2.75, 1, 2n ** 62n, Buffer.alloc(0), 'é']]);
    expect(await node.sql(["SELECT :aB, @aB, $c, ':d'", { aB: 1, c: 2, more: 3 }])).to.deep.equal([[1, 1, 2, ':d']]);
    for (const sql of [
      ['SELECT ?'],
      ['SELECT ?', 'a\0b'],
      ['SELECT :a', {}],
      ['SELECT ?', new Date(0)],
      ['SELECT ?', 2n ** 63n],
    ] as const)
      expect(await node.sql(sql)).to.equal('INVALID_VALUE');
    for (const sql of ['SELEC 1', "SELECT json('{')", 'SELECT "nothing"'])
      expect(await node.sql(sql)).to.equal('SQLITE_ERROR');
  });

  it('refuses what changes plans or rowids, or stays in a connection', async () => {
    await using node = new TestReplica(sqlApp(ROWS), 'memory');
    for (const sql of [
      'ANALYZE',
      '/* c */ vacuum',
      'BEGIN',
      'COMMIT',
      'ROLLBACK',
      "ATTACH ':memory:' AS m",
      'PRAGMA foreign_keys = 0',
      'EXPLAIN PRAGMA foreign_keys = 0',
      'SELECT * FROM pragma_optimize',
      'CREATE TEMP TABLE x (a)',
      'DROP TABLE t',
      'SELECT total_changes()',
      'DELETE FROM "_lol_state"',
      'SELECT 1; COMMIT',
      'SELECT #fff',
      '\0',
      'DELETE FROM t \0 WHERE id = 1',
    ])
      expect(await node.sql(sql), sql).to.equal('SQL_REFUSED');
    expect(() => sqlApp('CREATE TABLE temp.x (a)')).to.throw('temporary');
  });

  it('refuses the largest rowid', async () => {
    await using node = new TestReplica(
      sqlApp(`${ROWS}; INSERT INTO t VALUES (${MAX} - 1, 0); CREATE VIRTUAL TABLE f USING fts5(a)`),
    );
    for (const sql of [
      'INSERT OR IGNORE INTO t (v) VALUES (1)',
      'UPDATE t SET id = id + 1',
      `INSERT INTO f (rowid, a) VALUES (${MAX}, '')`,
    ])
      expect(await node.sql(sql), sql).to.equal('SQLITE_CONSTRAINT');
  });

  it('fails only the command at the end of a sequence, or on a locked R-tree', async () => {
    const results = await inAnyBatches(
      `CREATE TABLE "t'" (id INTEGER PRIMARY KEY AUTOINCREMENT, u UNIQUE); INSERT INTO "t'" VALUES (1, 1);
       CREATE VIRTUAL TABLE r USING rtree(id, x, y); INSERT INTO r VALUES (1, 1, 2), (2, 1, 2)`,
      ['exec', `INSERT OR IGNORE INTO "t'" VALUES (${MAX}, 1)`],
      ['exec', `INSERT OR IGNORE INTO "t'" VALUES (${MAX} - 1, 1), (NULL, 1); INSERT INTO "t'" (u) VALUES (2)`],
      ['exec', 'DELETE FROM r WHERE id = (SELECT id FROM r WHERE x > 0)'],
      ['sql', `INSERT INTO "t'" (u) VALUES (2) RETURNING id`],
    );
    expect(results).to.deep.equal(['SQLITE_CONSTRAINT', 'SQLITE_CONSTRAINT', 'SQLITE_LOCKED', [[2]]]);
  });

  it('fails only the command whose ignored rows would use up a sequence', async () => {
    const ignored = 'INSERT OR IGNORE INTO t VALUES (NULL, 1), (NULL, 1)';
    const results = await inAnyBatches(
      'CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, u UNIQUE); INSERT INTO t VALUES (1, 1)',
      ['exec', `INSERT OR IGNORE INTO t VALUES (${MAX} - 1, 1), (NULL, 1), (NULL, 1)`],
      ['exec', `UPDATE t SET id = ${MAX} - 1; ${ignored}`],
      ['exec', `INSERT INTO t VALUES (${2n ** 63n - 2n ** 40n}, 2); ${ignored}`],
      ['exec', ignored],
    );
    expect(results).to.deep.equal(['SQLITE_CONSTRAINT', 'SQLITE_CONSTRAINT', undefined, 'SQLITE_CONSTRAINT']);
  });

  it('shows no counter of an earlier command', async () => {
    expect(
      await inAnyBatches(
        ROWS,
        ['run', 'INSERT INTO t (v) VALUES (1), (2) RETURNING id'],
        ['run', 'UPDATE t SET v = 3'],
        ['sql', 'SELECT last_insert_rowid(), changes()'],
      ),
    ).to.deep.equal([{ changes: 2, lastInsertRowid: 2 }, { changes: 2, lastInsertRowid: 0 }, [[0, 1]]]);
  });

  it('checks a deferred foreign key at the end of each command', async () => {
    // The clock is frozen, because a batch would also commit when its time slice ends.
    const now = performance.now();
    performance.now = () => now;
    const [, ...results] = await inAnyBatches(
      'CREATE TABLE p (id INTEGER PRIMARY KEY); CREATE TABLE c (p REFERENCES p DEFERRABLE INITIALLY DEFERRED)',
      ['exec', 'SELECT 1'],
      ['exec', 'INSERT INTO c VALUES (1)'],
      ['later', { now: 'INSERT INTO c VALUES (1)', then: '' }],
      ['exec', 'INSERT INTO p VALUES (1)'],
      ['exec', 'INSERT INTO c VALUES (2); INSERT INTO p VALUES (2)'],
      ['sql', 'SELECT * FROM c'],
    ).finally(() => Reflect.deleteProperty(performance, 'now'));
    expect(results).to.deep.equal(['SQLITE_CONSTRAINT', 'SQLITE_CONSTRAINT', undefined, undefined, [[2]]]);
  });

  it('undoes only the failed command, also after OR ROLLBACK or OR FAIL', async () => {
    const results = await inAnyBatches(
      ROWS,
      ['exec', 'SELECT 1'],
      ['later', { now: 'INSERT INTO t VALUES (1, 0)', then: '' }],
      ['attempt', ['INSERT OR ROLLBACK INTO t VALUES (1, 0)', 'INSERT INTO t VALUES (2, 0)']],
      ['exec', 'INSERT OR FAIL INTO t VALUES (3, 0), (1, 0)'],
      ['attempt', ['INSERT INTO t VALUES (4, 0); INSERT INTO t VALUES (1, 0)', 'INSERT INTO t VALUES (5, 0)']],
      ['sql', 'SELECT id FROM t ORDER BY id'],
    );
    expect(results.slice(2)).to.deep.equal([
      'SQLITE_CONSTRAINT',
      'SQLITE_CONSTRAINT',
      ['failed', undefined],
      [[1], [5]],
    ]);
  });

  it('copies values, rowids, sequences and virtual tables by a snapshot, as of its start', async () => {
    const app = sqlApp(`
      CREATE TABLE "a ""b" (v, g AS (typeof(v)) STORED); CREATE TABLE s (id INTEGER PRIMARY KEY AUTOINCREMENT, rowid);
      CREATE VIRTUAL TABLE f USING fts5(a); CREATE VIRTUAL TABLE r USING rtree(id, x, y);
      CREATE TRIGGER z AFTER INSERT ON s BEGIN INSERT INTO f VALUES ('red fox'); END;
      CREATE TABLE w (a COLLATE NOCASE, b, PRIMARY KEY (a DESC, b)) WITHOUT ROWID; CREATE VIEW v AS SELECT * FROM w`);
    await using one = new TestReplica(app);
    await using other = new TestReplica(app);
    const fill = `INSERT INTO "a ""b" VALUES (0), (1.0), (1e999), (-0.0), (${MAX}), (x''), (x'00ff'), (''), (NULL),
      (CAST(x'ff00' AS TEXT)), (char(65279, 0, 10, 233)); DELETE FROM "a ""b" WHERE rowid = 1;
      INSERT INTO r VALUES (1, 2, 3);
      INSERT INTO s VALUES (1, 5), (9, 5); DELETE FROM s WHERE id = 9; INSERT INTO w VALUES ('a', 1), ('B', 2)`;
    expect(await one.batch(['later', { now: fill, then: '' }])).to.deep.equal([undefined]);
    const snapshot = one.replica.machine.snapshot();
    const insert = 'INSERT INTO s DEFAULT VALUES RETURNING id';
    await one.sql(insert);
    const bytes = await textOf(snapshot);
    await other.replica.app.install(stored(bytes));
    expect(await other.sql(insert)).to.deep.equal([[10]]);
    expect(await Promise.resolve(other.replica.app.install(stored(bytes.subarray(0, -9)))).catch(String)).to.include(
      'incomplete',
    );
    expect(await other.contents()).to.equal(await one.contents());
    expect(await other.sql("SELECT count(*) FROM f('fox'), r WHERE x < 5")).to.deep.equal([[3]]);
    const all = 'SELECT rowid, g, hex(v) FROM "a ""b"';
    expect(await other.sql(all))
      .to.have.length(10)
      .and.deep.equal(await one.sql(all));
  });

  it('keeps the responses after the recorded checkpoint, and deletes the others', async () => {
    await using test = new TestReplica(sqlApp(ROWS));
    const durable = test.replica.app.durableState!;
    for (const sql of ['SELECT 1', 'SELECT 2']) await test.sql(sql);
    const recorded = test.log.length - 1;
    durable.checkpointRecorded!(recorded);
    await test.sql('SELECT 3');
    const kept = test.responses.slice(recorded).map((bytes) => new Uint8Array(bytes));
    expect(durable.applied!.responses(test.log.slice(recorded))).to.deep.equal(kept);
    expect(() => durable.applied!.responses(test.log.slice(recorded - 1))).to.throw(`entry ${recorded} is missing`);
  });
});
