import { mkdtempSync, renameSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Tasks } from '@lolraft/app/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { Connection } from '../src/sql/binding.js';
import { OpenFile } from '../src/store/open-file.js';
import { createRecords } from '../src/store/records.js';
import { numbers, ROWS } from './support/app.js';
import { BINDING } from './support/binding.js';
import { textOf } from './support/test-replica.js';

describe("SQLite's WAL", () => {
  let name: string;
  let file: OpenFile;
  let reports: unknown[];

  function open(checkInterval?: number): void {
    const report = (each: unknown): void => void reports.push(each);
    file = new OpenFile(BINDING, name, report, report, { copy: 1e6, spill: 2e6, max: 3e6 }, checkInterval);
  }

  beforeEach(() => {
    name = path.join(mkdtempSync(path.join(tmpdir(), 'lol-sqlite-')), 'app.db');
    reports = [];
    open();
    createRecords(file.connection, new Tasks());
    file.connection.exec(`${ROWS}; ${numbers(20_000)} INSERT INTO t SELECT i, i FROM n`);
  });
  afterEach(async () => {
    await file.close();
    rmSync(path.dirname(name), { recursive: true });
  });

  /** Overwrites 50 KB, and returns the size of the WAL. */
  async function write(): Promise<number> {
    await file.backpressure();
    file.connection.exec('UPDATE t SET v = randomblob(50000) WHERE id = 20000');
    return statSync(`${name}-wal`).size;
  }

  it('stays bounded while a view is read slowly, and the view keeps its rows', async () => {
    const expected = await textOf(file.view('snapshot'));
    const view = file.view('snapshot');
    const reading = view.read();
    const chunks = [reading.next().value!, reading.next().value!];
    for (let i = 0; i < 100; i++) expect(await write()).to.be.below(3.5e6);
    expect(Buffer.concat([...chunks, ...reading]).equals(expected)).to.equal(true);
    view.release();
    expect(reports).to.deep.equal([]);
  });

  it('is emptied between two slow queries, so commands do not wait for all queued ones', async () => {
    // This copy starts its thread, which could otherwise take longer than the queries.
    file.connection.exec('INSERT INTO t VALUES (0, randomblob(2000000))');
    await write();
    // The next copy has nothing to sync, so a slow disk does not delay it.
    file.connection.exec('INSERT INTO t VALUES (-1, randomblob(3000000)); PRAGMA wal_checkpoint(PASSIVE)');
    let ended = 0;
    const query = { name: 'q', timeLeft: () => Infinity, abort: (error: Error) => void reports.push(error) };
    const reads = Array.from({ length: 1000 }, () =>
      file.reads.add('SELECT sum(id) FROM t', [], 0, { ...query }).then(() => ended++),
    );
    void file.reads.add('SELECT 1', [], 0, query);
    expect(String(reports)).to.include('1000 statements wait');
    expect(await write()).to.be.below(3e6);
    expect(ended).to.be.below(reads.length);
    await Promise.all(reads);
    expect(await file.reads.add("SELECT 'a'", [], 0, query)).to.deep.equal([['a']]);
  }).timeout(120_000);

  it("is emptied during an operator's endless read, which it cancels", async () => {
    const query = { name: 'q', timeLeft: () => Infinity, abort: () => undefined };
    let error: unknown;
    const read = file.processReads.add('SELECT count(*) FROM t a, t b, t c', [], 0, query);
    read.catch((each: unknown) => (error = each));
    while (error === undefined) expect(await write()).to.be.below(3.5e6);
    expect(error).to.include({ appCode: 'SQL_REFUSED' });
    expect(error).to.have.property('message').that.includes('to empty its WAL');
    expect(reports).to.deep.equal([]);
  }).timeout(120_000);

  it('counts towards the size of the state, and free pages do not', () => {
    const { size } = file;
    file.connection.exec('INSERT INTO t VALUES (0, randomblob(1000000))');
    // The index has the value too.
    expect(file.size - size).to.be.closeTo(2e6, 2e4);
    file.connection.exec('DELETE FROM t WHERE id = 0');
    expect(file.size).to.be.closeTo(size, 2e4);
  });

  it('is reported once for each foreign reader that makes it grow, and shrinks afterwards', async () => {
    for (let readers = 0; readers < 2; readers++) {
      const reader = new Connection(BINDING, name);
      reader.exec('BEGIN; SELECT count(*) FROM t');
      for (let size = 0; size < 7e6; ) size = await write();
      reader.close();
      for (let size = Infinity; size > 3e6; ) size = await write();
      expect(reports).to.have.length(readers + 1);
      expect(reports.at(-1)).to.include('another program keeps a read transaction open');
    }
  });

  for (const end of ['COMMIT', 'ROLLBACK'])
    it(`is emptied after the ${end} of a large transaction, even if no other follows`, async () => {
      file.connection.exec(`PRAGMA cache_size = 10; BEGIN; INSERT INTO t VALUES (0, randomblob(2000000)); ${end}`);
      expect(statSync(`${name}-wal`).size).to.be.above(3e6);
      await until(() => statSync(`${name}-wal`).size === 0, 'the WAL is empty');
      await write();
      expect(file.connection.all('SELECT count(*) FROM t')).to.deep.equal([[end === 'COMMIT' ? 20_001n : 20_000n]]);
      expect(reports).to.deep.equal([]);
    }).timeout(60_000);

  it('is emptied while no command arrives and slow queries follow each other', async () => {
    const query = { name: 'q', timeLeft: () => Infinity, abort: () => undefined };
    for (let i = 0; i < 1_000; i++)
      void file.reads.add(`${numbers(5e5)} SELECT count(*) FROM n, t WHERE id = 1`, [], 0, { ...query });
    file.connection.exec('INSERT INTO t VALUES (0, randomblob(2000000))');
    await until(() => statSync(`${name}-wal`).size === 0, 'the WAL is empty');
    expect(reports).to.deep.equal([]);
  }).timeout(120_000);

  it('is synced by a checkpoint, which reports a failure at once', async function () {
    if (process.platform !== 'linux') this.skip();
    rmSync(`${name}-wal`);
    // This device opens, but refuses a sync.
    symlinkSync('/dev/null', `${name}-wal`);
    expect(await file.sync().catch(String)).to.match(/EINVAL.*sync/);
  });

  it('is not used further without its database', async function () {
    // Windows refuses to delete or move the files that SQLite has open.
    if (process.platform === 'win32') this.skip();
    rmSync(name);
    await until(() => reports.length > 0, 'the failure is reported');
    expect(String(reports[0])).to.match(/StorageFailedError.*app.db was deleted or replaced/);
  }).timeout(60_000);

  it('is synced and copied after its files could not be opened for a moment', async function () {
    // Windows refuses to delete or move the files that SQLite has open.
    if (process.platform === 'win32') this.skip();
    // A moved folder stands for a lack of descriptors, so the periodic check must not see it.
    await file.close();
    open(1e9);
    file.connection.exec('INSERT INTO t VALUES (0, randomblob(2000000))');
    const copied = file.backpressure();
    const folder = path.dirname(name);
    renameSync(folder, `${folder}-away`);
    const synced = file.sync();
    // The length of the fault. Both calls wait for its end.
    await setTimeout(500);
    renameSync(`${folder}-away`, folder);
    await Promise.all([copied, synced]);
    expect(await write()).to.be.below(3e6);
    expect(reports).to.deep.equal([]);
  }).timeout(60_000);
});
