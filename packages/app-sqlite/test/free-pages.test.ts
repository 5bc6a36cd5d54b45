import { statSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { Connection } from '../src/sql/binding.js';
import { ALLOW_SHRINKING, bytesOf, FreePages } from '../src/store/free-pages.js';
import { OpenFile } from '../src/store/open-file.js';
import { numbers, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { stored, TestReplica, textOf } from './support/test-replica.js';

const SCHEMA = 'CREATE TABLE t (v)';
const FILL = `${numbers(1_000)} INSERT INTO t SELECT zeroblob(12000) FROM n`;
const EMPTY = 'DELETE FROM t WHERE rowid % 100 <> 0';

describe('the space of deleted rows', () => {
  it('goes back to the file system, also after an install, and no row or rowid changes', async () => {
    await using created = new TestReplica(sqlApp(SCHEMA));
    await using installed = new TestReplica(sqlApp(SCHEMA));
    await created.sql(FILL);
    await installed.replica.app.install(stored(await textOf(created.replica.machine.snapshot())));
    const shrinks = async (test: TestReplica): Promise<void> => {
      const file = path.join(test.folder, 'app.db');
      const other = new Connection(BINDING, file);
      other.exec('PRAGMA wal_checkpoint(TRUNCATE)');
      other.close();
      expect(statSync(file).size).to.be.above(12e6);
      await test.sql(EMPTY);
      const before = await test.state();
      await until(() => statSync(file).size < 500_000, 'the file shrinks');
      expect(await test.state()).to.equal(before);
      expect(await test.sql('SELECT sum(rowid) FROM t')).to.deep.equal([[5_500]]);
    };
    await Promise.all([shrinks(created), shrinks(installed)]);
  });

  it('stays in a file that has failed, from which rows may have to be rescued', async () => {
    await using test = new TestReplica(sqlApp(SCHEMA));
    await test.sql(FILL);
    await test.sql(EMPTY);
    await test.replica.machine.engine?.close();
    const name = path.join(test.folder, 'app.db');
    const report = (each: unknown): void => expect.fail(String(each));
    const file = new OpenFile(BINDING, name, report, report, undefined, 1);
    let looks = 0;
    Object.defineProperty(file, 'hasFailed', { get: () => ++looks > 0 });
    await until(() => looks > 1, 'two attempts');
    expect(bytesOf(file.connection).free).to.be.above(11e6);
    await file.close();
  });

  /** Returns the free bytes after two attempts, and the log. */
  async function release(
    sql: string,
    begin = (connection: Connection) => connection.exec('BEGIN'),
  ): Promise<[number, string[]]> {
    const connection = new Connection(BINDING, ':memory:');
    connection.exec(sql);
    const lines: string[] = [];
    const tryBegin = (): boolean => {
      begin(connection);
      return true;
    };
    const pages = new FreePages('app.db', {
      connection,
      backpressure: () => undefined,
      tryBegin,
      log: (line) => void lines.push(line),
    });
    await pages.releaseIfDue();
    await pages.releaseIfDue();
    const { free } = bytesOf(connection);
    connection.close();
    return [free, lines];
  }

  it('is kept for new rows if it is small', async () => {
    const [free] = await release(`${ALLOW_SHRINKING}; ${SCHEMA}; ${FILL}; DELETE FROM t WHERE rowid < 500`);
    expect(free).to.be.above(5e6);
  });

  it('is reported once in a file of an earlier release', async () => {
    const [, lines] = await release(`${SCHEMA}; ${FILL}; ${EMPTY}`);
    expect(lines).to.have.length(1);
    expect(lines[0]).to.include('12 MiB of app.db are free');
  });

  it('does not stop a node whose disk is full', async () => {
    const fill = (connection: Connection): void =>
      connection.exec('PRAGMA max_page_count = 1; INSERT INTO t VALUES (zeroblob(2e7))');
    const [, lines] = await release(`${ALLOW_SHRINKING}; ${SCHEMA}; ${FILL}; ${EMPTY}`, fill);
    expect(lines).to.have.length(1);
    expect(lines[0]).to.include('cannot shrink now');
  });
});
