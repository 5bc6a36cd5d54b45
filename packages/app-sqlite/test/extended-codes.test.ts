import { asReleased, encode, encodeMessage } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { DrizzleError, DrizzleQueryError } from 'drizzle-orm/errors';
import { defineApp } from 'lolraft';
import { testCluster } from 'lolraft/testing';
import { type Database, extendedCode, sqlite } from '../src/index.js';
import { BINDING } from './support/binding.js';
import { STAMP, TestReplica } from './support/test-replica.js';

const SCHEMA = `
  CREATE TABLE t (id INTEGER PRIMARY KEY, u TEXT UNIQUE, n INT NOT NULL DEFAULT 0 CHECK (n >= 0), up INT REFERENCES t)
    STRICT;
  CREATE TABLE kept (id REFERENCES t ON DELETE RESTRICT);
  CREATE TABLE late (id REFERENCES t DEFERRABLE INITIALLY DEFERRED);
  CREATE TRIGGER never BEFORE UPDATE ON kept BEGIN SELECT RAISE(ABORT, 'no'); END;
  INSERT INTO t (id, u) VALUES (1, 'a'); INSERT INTO kept VALUES (1)`;
const DUPLICATE = "INSERT INTO t (u) VALUES ('a')";
const CODES = {
  [DUPLICATE]: 'SQLITE_CONSTRAINT_UNIQUE',
  'INSERT INTO t (id) VALUES (1)': 'SQLITE_CONSTRAINT_PRIMARYKEY',
  'INSERT INTO t (n) VALUES (NULL)': 'SQLITE_CONSTRAINT_NOTNULL',
  'INSERT INTO t (n) VALUES (-1)': 'SQLITE_CONSTRAINT_CHECK',
  "INSERT INTO t (n) VALUES ('x')": 'SQLITE_CONSTRAINT_DATATYPE',
  'INSERT INTO t (up) VALUES (9)': 'SQLITE_CONSTRAINT_FOREIGNKEY',
  'INSERT INTO kept (rowid) VALUES (1)': 'SQLITE_CONSTRAINT_ROWID',
  'UPDATE kept SET id = 1': 'SQLITE_CONSTRAINT_TRIGGER',
  'DELETE FROM t': 'SQLITE_CONSTRAINT_TRIGGER',
  "INSERT INTO t (id) VALUES ('x')": 'SQLITE_MISMATCH',
  'SELECT * FROM missing': 'SQLITE_ERROR',
  'SELECT u FROM t ORDER BY u COLLATE missing': 'SQLITE_ERROR_MISSING_COLLSEQ',
};

const app = defineApp({
  name: 'codes',
  state: sqlite(SCHEMA),
  commands: {
    exec: (db, sql: string) => db.exec(sql),
    later: (_db, sql: string, { after }): string => after(0, 'exec', sql),
    caught(db, sql: string) {
      try {
        db.exec(sql);
        return 'no error';
      } catch (error) {
        return extendedCode(error);
      }
    },
  },
  queries: { read: (db, sql: string) => db.prepare(sql).all() },
});

const errorOf = (call: Promise<unknown>): Promise<unknown> =>
  call.then(
    () => expect.fail('it succeeded'),
    (error: unknown) => error,
  );

describe('the extended code of an error', function () {
  this.timeout(120_000);

  it('is the same in a command and at its caller', async () => {
    await using cluster = await testCluster(app, { sqlite: BINDING, timeout: 60_000 });
    const { commands, queries, watch } = cluster;
    for (const [sql, code] of Object.entries(CODES)) {
      const error = await errorOf(commands.exec(sql));
      const appCode = code.split('_', 2).join('_');
      expect(error, sql).to.deep.include({ code: 'APP_ERROR', appCode, data: { extendedCode: code } });
      expect([extendedCode(error), await commands.caught(sql)], sql).to.deep.equal([code, code]);
    }
    const atCommit = await errorOf(commands.exec('INSERT INTO late VALUES (9)'));
    expect(extendedCode(atCommit)).to.equal('SQLITE_CONSTRAINT_FOREIGNKEY');
    for (let attempt = 0; attempt < 2; attempt++) {
      const error = await errorOf(commands.exec(DUPLICATE, { idempotencyKey: 'k' }));
      expect(extendedCode(error)).to.equal('SQLITE_CONSTRAINT_UNIQUE');
    }
    const sql = 'SELECT u FROM t ORDER BY u COLLATE missing';
    for (const read of [() => queries.read(sql), () => watch.read(sql).next()])
      expect(extendedCode(await errorOf(read()))).to.equal(CODES[sql]);
  });

  it("is read through Drizzle's wrappers, and is undefined for other values", () => {
    const cause = new AppError('SQLITE_CONSTRAINT', 'x', { data: { extendedCode: 'SQLITE_CONSTRAINT_CHECK' } });
    for (const wrapper of [new DrizzleError({ cause }), new DrizzleQueryError('', [], cause)])
      expect(extendedCode(wrapper)).to.equal('SQLITE_CONSTRAINT_CHECK');
    expect(extendedCode(new AppError('SQLITE_CONSTRAINT', 'of an older node'))).to.equal('SQLITE_CONSTRAINT');
    for (const other of [undefined, null, 'x', new Error('x'), new AppError('TAKEN', 'x', { cause, data: cause.data })])
      expect(extendedCode(other)).to.equal(undefined);
    // @ts-expect-error A misspelt code does not compile.
    expect(extendedCode(cause) === 'SQLITE_CONSTRAINT_UNIQ').to.equal(false);
  });

  it('makes no replica of a log of calls differ from one without it, in a response, a stored result or a failed timer', async () => {
    function withoutData(db: Database, sql: string): void {
      try {
        db.exec(sql);
      } catch (error) {
        throw new AppError((error as AppError).appCode, (error as AppError).message);
      }
    }
    await using current = new TestReplica(asReleased(app));
    await using older = new TestReplica(defineApp({ ...app, commands: { ...app.commands, exec: withoutData } }));
    const [timer] = await current.batch(['later', DUPLICATE]);
    const idempotency = { id: '=k', call: 1, ttl: 60_000, maxBytes: 1e6 };
    const call = { type: 'command', name: 'exec', data: true, idempotency } as const;
    const entries = [call, call, { type: 'fire', id: timer as string } as const].map((entry, i) => {
      const input = entry === call ? encode(DUPLICATE, () => 'the input') : '';
      return {
        index: i + 2,
        term: 1,
        time: 0,
        payload: encodeMessage({ ...entry, version: 1, ...STAMP }, input, true),
      };
    });
    expect(await current.apply(entries)).to.deep.equal(Array(3).fill('SQLITE_CONSTRAINT'));
    // Of an error's response, replicas compare only the code.
    expect(await older.apply(current.log)).to.deep.equal([timer, ...Array<string>(3).fill('SQLITE_CONSTRAINT')]);
    expect(Buffer.from(current.responses[2]!).toString()).to.include('SQLITE_CONSTRAINT_UNIQUE');
    expect(current.responses).to.not.deep.equal(older.responses);
    expect(await current.state()).to.equal(await older.state());
  });
});
