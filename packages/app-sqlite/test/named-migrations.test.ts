import { setImmediate } from 'node:timers/promises';
import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import { changesApp, rebuild, ROWS, sqlApp } from './support/app.js';
import { ChangesReplica } from './support/changes-replica.js';
import { failure } from './support/cluster.js';
import { createFile, SHOP, SHOP_ROWS, withFile } from './support/plain.js';
import { stored, TestReplica } from './support/test-replica.js';

type Named = Record<string, string>;

const CHECKPOINT = stored(new Uint8Array());
const ID = 'id INTEGER PRIMARY KEY';
const COLUMN = 'ALTER TABLE t ADD w DEFAULT 7';

/** A replica of the build `next`, with two rows that the build `applied` has written. Both begin with `ROWS`. */
async function deployed(applied: Named, next: Named, storage?: 'file' | 'memory'): Promise<ChangesReplica> {
  await using old = await ChangesReplica.migrated({ rows: ROWS, ...applied }, 'memory');
  await old.sql('INSERT INTO t (id, v) VALUES (1, 5), (2, 5)');
  return await old.follower({ rows: ROWS, ...next }, storage);
}

describe('named migrations in SQLite', function () {
  this.timeout(60_000);

  it('give one result in a thread, in memory and in a build that lacks them', async () => {
    const counted = `${rebuild(`${ID} AUTOINCREMENT`, 'v')} INSERT INTO t VALUES (50, 0); DELETE FROM t WHERE id = 50`;
    const next = {
      counted,
      shop: SHOP + SHOP_ROWS,
      view: 'CREATE VIEW ids AS SELECT id FROM t; CREATE TABLE child AS SELECT last_insert_rowid() AS n',
      rebuilt: rebuild(`${ID} AUTOINCREMENT`, 'v', "at DEFAULT (date('now'))"),
      random: "SELECT random(); UPDATE t SET v = random() || time('now'); ALTER TABLE t RENAME v TO w",
    };
    await using leader = await deployed({ counted }, next, 'file');
    await leader.migrate();
    expect(await leader.sql('INSERT INTO t (w) VALUES (0) RETURNING id, at')).to.deep.equal([[51, '2030-01-02']]);
    expect(await leader.sql("INSERT INTO staff (store, name) VALUES (1, 'eve')")).to.deep.equal([]);
    expect(await leader.sql('DELETE FROM stores')).to.equal('SQLITE_CONSTRAINT');
    await using follower = await leader.follower();
    await leader.engine.durableState!.open(CHECKPOINT);
    expect(await follower.state()).to.equal(await leader.state());
  });

  for (const [storage, bad, message] of [
    ['file', 'CREATE UNIQUE INDEX one ON t (v)', /AppError: the migration bad: .*UNIQUE/],
    ['memory', 'ALTER TABLE t ADD p REFERENCES t; UPDATE t SET p = 9', /good to bad: a row of t refers to a missing/],
  ] as const)
    it(`change nothing if one fails on the rows, and name it (${storage})`, async () => {
      await using leader = await deployed({}, { good: COLUMN, bad }, storage);
      expect(await failure(leader.migrate())).to.match(message);
      await using old = await leader.follower({ rows: ROWS });
      await old.sql('UPDATE t SET v = 6');
      await leader.apply(old.log.slice(-1));
      expect(await leader.state()).to.equal(await old.state());
    });

  it('refuse the start if one fails on an empty database', () => {
    const app = changesApp({ rows: ROWS, typo: 'UPDATE tt SET v = 1' });
    expect(() => new TestReplica(app)).to.throw(/empty database: the migration typo: no such table: tt/);
  });

  it('need no thread if they are empty', async () => {
    await using leader = await deployed({}, { empty: '-- a new field' }, 'file');
    const [fragment, commit] = await leader.record(AbortSignal.abort());
    await leader.apply([fragment!]);
    expect(leader.engine.apply([commit!])).to.be.an('array');
    expect(leader.replica.modes.changes.build.fits).to.equal(true);
  });

  it('end at a close, and are applied with their record after the next start', async () => {
    await using leader = await deployed({}, { column: COLUMN });
    const [fragment, commit] = await leader.record();
    await leader.apply([fragment!]);
    await using follower = await leader.follower(undefined, 'file');
    const applying = failure(follower.apply([commit!]));
    await setImmediate();
    await follower.engine.close();
    expect(await applying).to.include('ClosedError');
    await follower.engine.durableState!.open(CHECKPOINT);
    expect(await follower.state()).to.equal(await leader.state());
    for (const each of [leader, follower]) await each.apply([commit!]);
    await follower.engine.durableState!.open(CHECKPOINT);
    expect(await follower.state()).to.equal(await leader.state());
  });

  it('let the next leader continue after a trial has lost its term', async () => {
    await using leader = await deployed({}, { column: COLUMN }, 'file');
    const term = new AbortController();
    const trial = failure(leader.record(term.signal));
    await using next = await leader.follower({ rows: ROWS });
    await setImmediate();
    term.abort();
    await next.sql('DELETE FROM t');
    await leader.apply(next.log.slice(-1));
    expect(await trial).to.include('abort');
    expect(await leader.state()).to.equal(await next.state());
    expect(leader.lines).to.deep.equal([]);
  });

  it('stop a node on whose rows they fail', async () => {
    await using leader = await deployed({}, { unique: 'CREATE UNIQUE INDEX one ON t (id + v)' });
    const entries = await leader.record();
    await using follower = await leader.follower(undefined, 'file');
    createFile(`${follower.folder}/app.db`, 'INSERT INTO t VALUES (3, 3)');
    expect(await failure(follower.apply(entries))).to.include('a migration fails only here');
  });

  it('give the file a format that older builds refuse, unlike a log of calls', async () => {
    await using changes = await ChangesReplica.migrated({ empty: '' });
    await using calls = new TestReplica(asReleased(sqlApp(ROWS)));
    await calls.sql('SELECT 1');
    const formats = [calls, changes].map(({ folder }) =>
      withFile(`${folder}/app.db`, (connection) => connection.all("SELECT json ->> 'format' FROM _lol_state")),
    );
    expect(formats.flat(2)).to.deep.equal([1n, 2n]);
  });

  describe('of merged branches', () => {
    const index = 'CREATE INDEX other ON t (v, id)';
    const strict = rebuild(ID, 'v NOT NULL');
    const CASES: Record<string, [applied: Named, next: Named, outcome: RegExp]> = {
      'may order columns differently': [{ b: COLUMN }, { a: 'ALTER TABLE t ADD x', b: COLUMN }, /no failure/],
      'lose no column to an earlier rebuild': [{ b: COLUMN }, { a: strict, b: COLUMN }, /migration a: .* column t\.w/],
      'lose no column to a later rebuild': [{ a: COLUMN }, { a: COLUMN, b: strict }, /migration b: .* column t\.w/],
      'lose no index': [{ a: index }, { a: index, b: strict }, /migration b rebuilds .* index other/],
      'may create that index again': [{ a: index }, { a: index, b: strict, c: index }, /no failure/],
      'may drop what a comment names': [
        { a: COLUMN, b: index },
        { a: COLUMN, b: index, c: `-- drops t.w, other\r\n${strict}` },
        /no failure/,
      ],
      'may drop what the table was created with': [{}, { a: rebuild(ID) }, /no failure/],
      'must give the schema of a new cluster': [
        { b: strict },
        { a: rebuild(ID, 'v DEFAULT 1'), b: strict },
        /after the migration a: .* column t\.v has/,
      ],
    };
    for (const [name, [applied, next, outcome]] of Object.entries(CASES))
      it(name, async () => {
        await using leader = await deployed(applied, next);
        expect(await failure(leader.migrate())).to.match(outcome);
      });
  });
});
