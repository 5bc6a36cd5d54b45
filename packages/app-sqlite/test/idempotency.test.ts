import { rejects } from 'node:assert/strict';
import { expect } from 'chai';
import { testCluster } from 'lolraft/testing';
import { ROWS, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { Cluster } from './support/cluster.js';

const INSERT = 'INSERT INTO t (v) VALUES (random()) RETURNING id';

describe('an idempotency key in SQLite', () => {
  it('keeps results, and no error of SQL, through snapshots and replays, until it expires', async () => {
    await using cluster = await testCluster(sqlApp(ROWS), { sqlite: BINDING, timeout: 60_000 });
    const call = (idempotencyKey: string, sql: string) => cluster.commands.sql(sql, { idempotencyKey });
    const conflict = 'INSERT OR ROLLBACK INTO t VALUES (1, 0)';
    expect([await call('a', INSERT), await call('a', INSERT)]).to.deep.equal([[[1]], [[1]]]);
    await rejects(call('b', conflict), { appCode: /^SQL/ });
    await cluster.commands.sql('DELETE FROM t');
    expect([await call('b', conflict), await call('b', conflict)]).to.deep.equal([[], []]);
    await cluster.advance(7 * 24 * 3_600_000 - 1);
    expect(await call('a', INSERT)).to.deep.equal([[1]]);
    await cluster.advance(1);
    expect(await call('a', INSERT)).to.deep.equal([[2]]);
  });

  it('counts once in batches that are rewound, and after a restart from the file', async () => {
    await using cluster = await Cluster.of(1);
    const calls = async () => {
      const { commands, queries } = await cluster.start('n1');
      await commands.sql('SELECT 1', { idempotencyKey: 'first' });
      const results = await Promise.all(
        Array.from({ length: 60 }, (_, i) => {
          // A statement that fails after a write rewinds its batch.
          const sql = i % 3 === 2 ? 'INSERT INTO t VALUES (1000, 0); INSERT INTO t VALUES (1000, 0)' : INSERT;
          return (sql === INSERT ? commands.sql : commands.exec)(sql, { idempotencyKey: `key ${i % 30}` }).catch(
            String,
          );
        }),
      );
      expect(results.slice(30)).to.deep.equal(results.slice(0, 30));
      expect(await queries.read('SELECT count(*) FROM t')).to.deep.equal([[20]]);
      return results;
    };
    expect(await calls()).to.deep.equal(await calls());
  });
});
