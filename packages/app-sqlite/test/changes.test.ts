import { randomUUID } from 'node:crypto';
import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import fc from 'fast-check';
import { defineApp } from 'lolraft';
import type { Database } from '../src/index.js';
import { Recording } from '../src/sql/recording.js';
import { ROWS, sqlApp } from './support/app.js';
import { ChangesReplica } from './support/changes-replica.js';
import { createFile } from './support/plain.js';
import { type Call, TestReplica, textOf } from './support/test-replica.js';

/** A list of SQL statements, in which a nested list is a transaction. */
type Script = readonly (string | Script)[];

/** Catches the error of each statement and transaction. */
function script(db: Database, parts: Script): unknown[] {
  return parts.map((part) => {
    if (part === 'throw') throw new Error('undo');
    try {
      return typeof part === 'string' ? db.prepare(part).raw().all() : db.transaction(script)(db, part);
    } catch {
      return 'failed';
    }
  });
}

const commands = { ...sqlApp('').commands, script };
const ALL = 'SELECT * FROM t ORDER BY id';
const add = (id: number): Call => ['sql', `INSERT INTO t VALUES (${id}, 0)`];

function leaderOf(schema = ROWS, more = {}): Promise<ChangesReplica> {
  return ChangesReplica.migrated({ schema }, 'memory', { commands: { ...commands, ...more } });
}

async function rowsOf({ replica }: TestReplica): Promise<string> {
  return String(await textOf(replica.machine.engine!.view('comparison')));
}

describe('the changes of a command in SQLite', function () {
  this.timeout(60_000);

  const TRAPS: Record<string, Script> = {
    'the rows of a caught OR FAIL': ['INSERT OR FAIL INTO t VALUES (1, 1), (1, 2)'],
    'the last rowid of a failed statement': [
      'INSERT INTO t VALUES (7, 1), (7, 2)',
      'INSERT INTO t (v) VALUES (last_insert_rowid())',
    ],
    'the counters of an undone transaction': [
      ['INSERT INTO t VALUES (7, 1)', 'throw'],
      'INSERT INTO t VALUES (changes(), last_insert_rowid())',
    ],
    'random values after those of a read': ['SELECT random()', 'INSERT INTO t (v) VALUES (random()), (randomblob(3))'],
    'the date': ["INSERT INTO t (v) VALUES (datetime('now')), (CURRENT_TIMESTAMP) RETURNING id"],
  };
  for (const [name, parts] of Object.entries(TRAPS))
    it(`keep ${name}`, async () => {
      await using leader = await leaderOf();
      const [results] = (await leader.batch(['script', [...parts, ALL]])) as [unknown[]];
      expect(results.at(-1)).to.have.length.above(0);
      expect(await leader.sql(ALL)).to.deep.equal(results.at(-1));
      await using follower = await leader.follower();
      expect(await follower.state()).to.equal(await leader.state());
    });

  it('keep each value and its type, wherever it came from', async () => {
    const values = [null, 1, 1.5, 1e300, -Infinity, 2n ** 62n, '1', 'é\n😀', new Uint8Array()];
    const typed = 'SELECT typeof(v), quote(v) FROM t ORDER BY id';
    const fill = (db: Database): unknown => {
      const bytes = Uint8Array.of(1, 2, 3).subarray(1);
      for (const v of [...values, bytes, randomUUID()]) db.prepare('INSERT INTO t (v) VALUES (:v)').run({ v });
      bytes.fill(0);
      return db.prepare(typed).raw().all();
    };
    await using leader = await leaderOf(ROWS, { fill });
    const [seen] = await leader.batch(['fill', undefined]);
    expect(String(Buffer.from(leader.log.at(-1)!.payload)).match(/INSERT/g)).to.have.length(1);
    expect(await leader.sql(typed)).to.deep.equal(seen);
  });

  it('reach later commands of the turn, and nothing else before they are applied', async () => {
    await using leader = await leaderOf();
    const before = await leader.state();
    const entries = leader.evaluate(add(1), ['later', { then: '' }], ['sql', ALL]);
    expect(await leader.state()).to.equal(before);
    expect((await leader.apply(entries))[2]).to.deep.equal([[1, 0]]);
  });

  const FAILURES: Record<string, [Call, string]> = {
    throws: [['script', ['DELETE FROM t', 'throw']], 'COMMAND_FAILED'],
    'catches OR ROLLBACK': [['script', ['INSERT OR ROLLBACK INTO t VALUES (9, 0), (1, 0)']], 'SQLITE_CONSTRAINT'],
    'is too large': [['sql', ['UPDATE t SET v = ?', 'x'.repeat(60_000)]], 'CHANGES_TOO_LARGE'],
    'changes the schema': [['exec', 'DELETE FROM t; DROP TABLE t'], 'SQL_REFUSED'],
  };
  for (const [name, [call, code]] of Object.entries(FAILURES))
    it(`are dropped alone if it ${name}`, async () => {
      await using leader = await leaderOf();
      // Only the second failing call has a savepoint.
      const results = await leader.batch(add(1), call, add(2), call, ['sql', 'SELECT sum(id), max(v) FROM t']);
      expect(results).to.deep.equal([[], code, [], code, [[3, 0]]]);
    });

  it('fail at a deferred foreign key, and make the commands stale that have seen them', async () => {
    await using leader = await leaderOf(
      'CREATE TABLE t (id INTEGER PRIMARY KEY, v REFERENCES t DEFERRABLE INITIALLY DEFERRED)',
    );
    const entries = leader.evaluate(add(0), ['later', { now: 'INSERT INTO t VALUES (1, 9)', then: '' }], add(9));
    const results = await leader.apply(entries);
    expect(results).to.deep.equal([[], 'SQLITE_CONSTRAINT', 'VERSION_PENDING']);
    expect(await leader.sql(ALL)).to.deep.equal([[0, 0]]);
    expect(leader.replica.machine.tasks.byId.size).to.equal(0);
    await using follower = await leader.follower(undefined, 'file');
    expect(await follower.state()).to.equal(await leader.state());
  });

  it('are refused after a stack overflow within a statement, which other nodes would not get', () => {
    const recording = new Recording({ draws: 0 });
    const descend = (): number => descend() + 1;
    expect(() => recording.run('DELETE FROM t', [], descend)).to.throw(RangeError);
    expect(() => recording.steps).to.throw('end the recursion');
  });

  for (const sql of ['UPDATE t SET v = v + 1', 'INSERT INTO t VALUES (5, 1)'])
    it(`show the comparison that a node has other data: ${sql}`, async () => {
      await using leader = await leaderOf();
      await using follower = await leader.follower(undefined, 'file');
      createFile(`${follower.folder}/app.db`, 'INSERT INTO t VALUES (5, 5)');
      const entries = leader.evaluate(['sql', sql]);
      for (const node of [leader, follower]) await node.apply(entries);
      expect(leader.engine.changesOf(entries[0]!.index)).to.equal(0);
      expect(follower.engine.changesOf(entries[0]!.index)).to.be.above(0);
    });

  it('make no more calls stale after the first violation of a deferred key', async () => {
    const schema = 'CREATE TABLE t (id INTEGER PRIMARY KEY, v REFERENCES t DEFERRABLE INITIALLY DEFERRED)';
    await using leader = await ChangesReplica.migrated({ schema }, 'memory');
    const bad = ['sql', 'INSERT INTO t VALUES (9, 8)'] as const;
    await leader.batch(bad);
    expect((await leader.batch(bad, ['sql', 'INSERT INTO t VALUES (1, 1) RETURNING id']))[1]).to.deep.equal([[1]]);
  });

  it('give the results and rows of a log of calls, for random commands', async () => {
    const schema = `CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, v UNIQUE, at DEFAULT (unixepoch()));
      CREATE TABLE child (t REFERENCES t ON DELETE CASCADE, v DEFAULT (random()));`;
    const search = `CREATE VIRTUAL TABLE search USING fts5(v);
      CREATE TRIGGER added AFTER INSERT ON t BEGIN INSERT INTO search VALUES (new.v); END`;
    const value = fc.constantFrom(
      '1',
      '2',
      '3',
      'NULL',
      'random() % 5',
      'last_insert_rowid()',
      'changes()',
      "json('{')",
    );
    const conflict = fc.constantFrom('ABORT', 'FAIL', 'FAIL', 'IGNORE');
    const statement = fc
      .tuple(value, value, conflict)
      .chain(([a, b, or]) =>
        fc.constantFrom(
          `INSERT OR ${or} INTO t (v) VALUES (${a}), (${b})`,
          `INSERT OR ${or} INTO t (id, v) VALUES (${a}, ${b}) RETURNING *`,
          `INSERT OR ${or} INTO child (t) VALUES (${a}), (${b})`,
          `UPDATE OR ${or} t SET v = v + ${a}`,
          `DELETE FROM t WHERE v > ${a}`,
          `SELECT ${a}, ${b} FROM t`,
          "SELECT rowid FROM search('1') ORDER BY rank",
          'throw',
        ),
      );
    const listOf = <T>(item: fc.Arbitrary<T>): fc.Arbitrary<T[]> => fc.array(item, { minLength: 1, maxLength: 5 });
    const call = fc.oneof(
      {
        weight: 9,
        arbitrary: listOf(fc.oneof(statement, listOf(fc.oneof(statement, listOf(statement))))).map(
          (parts): Call => ['script', parts],
        ),
      },
      { weight: 1, arbitrary: value.map((a): Call => ['script', [`INSERT OR ROLLBACK INTO t (v) VALUES (${a})`]]) },
    );
    const property = fc.asyncProperty(
      fc.constantFrom(schema, schema + search),
      listOf(listOf(call)),
      async (text, batches) => {
        await using leader = await leaderOf(text);
        await using direct = new TestReplica(asReleased(defineApp({ ...sqlApp(text), commands })), 'memory');
        // Random values depend on the index, so empty commands bring both replicas to the same index.
        await direct.batch(...leader.log.map((): Call => ['script', []]));
        for (const calls of batches) expect(await leader.batch(...calls)).to.deep.equal(await direct.batch(...calls));
        await using follower = await leader.follower();
        for (const each of [leader, follower]) expect(await rowsOf(each)).to.equal(await rowsOf(direct));
      },
    );
    await fc.assert(property, { numRuns: 16, seed: 1 });
  });
});
