import { asReleased } from '@lolraft/app/internal';
import { expect } from 'chai';
import { defineApp } from 'lolraft';
import type { Database } from '../src/index.js';
import { ROWS, sqlApp } from './support/app.js';
import { TestReplica } from './support/test-replica.js';

const WIDE = `CREATE TABLE w (${Array.from({ length: 1500 }, (_, i) => `c${i}`).join()})`;

async function digestOf(replica: TestReplica, input: unknown, command = 'exec'): Promise<number | undefined> {
  await replica.batch([command, input]);
  return replica.replica.app.comparison!.changesOf!(replica.log.length);
}

describe('the digest of the rows that a command changes in a log of calls', () => {
  it('depends on each value and its type, and never changes', async () => {
    await using replica = new TestReplica(asReleased(sqlApp(`${ROWS}; ${WIDE}`)));
    const texts = ["''", "'1'", "'ü'", "CAST(x'ff' AS TEXT)", "'2' || char(0, 1)", "x''", "hex(zeroblob(99)) || 'ü'"];
    const values = ['NULL', '0', '1', '1.0', '0.1', '9007199254740993', '9007199254740992', "x'00'", ...texts];
    const digests = [];
    for (const target of ['t (id, v)', 'w (rowid, c1499)'])
      for (const value of values) digests.push(await digestOf(replica, `REPLACE INTO ${target} VALUES (1, ${value})`));
    expect(new Set(digests).size).to.equal(2 * values.length);
    expect(digests.reduce((sum, each) => sum! ^ each!)).to.equal(-110724473);
  });

  it('is the same if a failed write makes its batch repeat, and so are rows and tasks', async () => {
    const calls = Array.from({ length: 40 }, (_, i) => {
      const insert = `INSERT INTO t VALUES (${i}, random());`;
      return ['later', { now: insert.repeat(i % 7 === 6 ? 2 : 1), then: 'SELECT 1' }] as const;
    });
    await using single = new TestReplica(asReleased(sqlApp(ROWS)));
    await using batched = new TestReplica(asReleased(sqlApp(ROWS)));
    const digests = [];
    for (const [name, input] of calls) digests.push(await digestOf(single, input, name));
    expect(await batched.batch(...calls)).to.include('SQLITE_CONSTRAINT');
    expect(calls.map((_, i) => batched.replica.app.comparison!.changesOf!(i + 1))).to.deep.equal(digests);
    expect([batched.responses, await batched.state()]).to.deep.equal([single.responses, await single.state()]);
  });

  it('covers updates and deletes, and nothing that was undone', async () => {
    await using replica = new TestReplica(asReleased(sqlApp(ROWS)));
    const direct = await digestOf(replica, 'INSERT INTO t VALUES (1, 2)');
    expect(await digestOf(replica, 'DELETE FROM t')).to.equal(2 ** 32 - direct!);
    expect(await digestOf(replica, 'INSERT INTO t VALUES (1, 1); UPDATE t SET v = 2')).to.equal(direct);
    const failing = 'INSERT INTO t VALUES (2, 0); INSERT INTO t VALUES (3, 0), (1, 0)';
    expect([await digestOf(replica, failing), await digestOf(replica, [failing], 'attempt')]).to.deep.equal([0, 0]);
  });

  it('leaves out a failed statement whose error the command catches', async () => {
    const insert = (db: Database) =>
      void expect(() => db.exec('INSERT INTO t VALUES (1, 0), (1, 0)')).to.throw('UNIQUE');
    await using replica = new TestReplica(asReleased(defineApp({ ...sqlApp(ROWS), commands: { insert } })));
    expect(await replica.batch(['insert', undefined])).to.deep.equal([undefined]);
    expect(await digestOf(replica, undefined, 'insert')).to.equal(0);
  });

  it('is stored with the response', async () => {
    await using replica = new TestReplica(asReleased(sqlApp(ROWS)));
    const first = await digestOf(replica, 'INSERT INTO t VALUES (1, 2)');
    await digestOf(replica, 'DELETE FROM t');
    const { durableState, comparison } = replica.replica.app;
    await durableState!.applied!.responses(replica.log);
    expect(comparison!.changesOf!(1)).to.equal(first);
  });
});
