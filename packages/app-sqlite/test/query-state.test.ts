import { setImmediate } from 'node:timers/promises';
import { decodeResult, encode, encodeMessage } from '@lolraft/app/internal';
import { expect } from 'chai';
import { AppError, defineApp } from 'lolraft';
import type { Database } from '../src/index.js';
import { Connection } from '../src/sql/binding.js';
import { WorkerReads } from '../src/store/worker-reads.js';
import { numbers, sqlApp } from './support/app.js';
import { BINDING } from './support/binding.js';
import { failure } from './support/cluster.js';
import { TestReplica } from './support/test-replica.js';

const ACCOUNTS =
  'CREATE TABLE accounts (id INTEGER PRIMARY KEY, balance); INSERT INTO accounts VALUES (1, 100), (2, 0)';
const TRANSFER = 'UPDATE accounts SET balance = balance + iif(id = 1, -1, 1)';

const balance = (db: Database) => db.prepare<{ balance: number }>('SELECT balance FROM accounts WHERE id = ?');
const now = (db: Database, id: number): number => balance(db).get(id)!.balance;
const later = async (db: Database, id: number): Promise<number> => (await balance(db).allInWorker(id))[0]!.balance;
const all = (...parts: unknown[]) => Promise.all(parts.map((part) => Promise.resolve(part)));

const app = defineApp({
  ...sqlApp(ACCOUNTS),
  queries: {
    bothInWorker: (db) => all(later(db, 1), later(db, 2)),
    firstAtOnce: (db) => all(now(db, 1), later(db, 2)),
    secondAtOnce: (db) => all(later(db, 1), now(db, 2)),
    slow: (db) => all(now(db, 1), db.prepare(`${numbers(2e6)} SELECT count(*) FROM n`).allInWorker()),
    afterAwait: (db) => later(db, 1).then(() => later(db, 2)),
    untouched(db) {
      if (now(db, 2) > 0) throw new AppError('TOUCHED', 'a transfer has happened');
      return later(db, 1);
    },
  },
});

async function query({ replica }: TestReplica, name: keyof typeof app.queries): Promise<unknown> {
  const request = encodeMessage(
    { type: 'query', app: 'sql', cluster: 'sql', name, version: 1 },
    encode(undefined, () => 'the input'),
  );
  return decodeResult(await replica.app.queryWithDeadline!(request, () => Infinity));
}

/** Transfers until `work` ends. Returns their number. */
async function transferDuring(replica: TestReplica, work: Promise<unknown>): Promise<number> {
  const progress = { isDone: false, count: 0 };
  void Promise.allSettled([work]).then(() => (progress.isDone = true));
  for (; !progress.isDone; progress.count++) {
    await replica.sql(TRANSFER);
    await setImmediate();
  }
  return progress.count;
}

describe('a query with statements in the worker thread', function () {
  this.timeout(60_000);

  for (const name of ['bothInWorker', 'firstAtOnce', 'secondAtOnce'] as const)
    it(`sees one state during transfers: ${name}`, async () => {
      await using replica = new TestReplica(app);
      await replica.sql(TRANSFER);
      const results = Promise.all(Array.from({ length: 40 }, () => query(replica, name) as Promise<[number, number]>));
      await transferDuring(replica, results);
      expect(new Set((await results).map(([first, second]) => first + second))).to.deep.equal(new Set([100]));
      expect(new Set((await results).map(([first]) => first)).size).to.be.above(1);
    });

  it('sees one state even if a batch commits while commands should wait', async () => {
    await using replica = new TestReplica(app);
    await replica.sql(TRANSFER);
    const file = `${replica.folder}/app.db`;
    const writer = new Connection(BINDING, file);
    const ignore = (): void => undefined;
    let calls = 0;
    // The second call follows the worker's first read.
    const writes = (): number => {
      if (++calls === 2) writer.exec(TRANSFER);
      return Math.min(calls, 2);
    };
    const reads = new WorkerReads(BINDING, file, { pause: () => undefined, writes, failed: ignore, log: ignore });
    const sql = 'SELECT balance FROM accounts WHERE id = 1';
    const rows = await new Promise((resolve, reject) => {
      const repeat = (): void => void reads.add(sql, [], 0, running).then(resolve, reject);
      const running = { name: 'q', timeLeft: () => Infinity, abort: reject, repeat };
      void reads.add(sql, [], 0, running, { hasRead: true });
    });
    await reads.close();
    writer.close();
    expect(rows).to.deep.equal([[98n]]);
  });

  it('does not delay commands while it runs', async () => {
    await using replica = new TestReplica(app);
    await replica.sql(TRANSFER);
    await query(replica, 'firstAtOnce');
    const result = query(replica, 'slow') as Promise<[number]>;
    const count = await transferDuring(replica, result);
    const seen = 99 - (await result)[0];
    expect(count - seen).to.be.above(10);
  });

  it('fails if its second run does, and cannot begin a statement after an await', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    const result = failure(query(replica, 'untouched'));
    await replica.sql(TRANSFER);
    expect(await result).to.include('a transfer has happened');
    expect(await failure(query(replica, 'afterAwait'))).to.include('after its command or query had ended');
    expect(await query(replica, 'bothInWorker')).to.deep.equal([99, 1]);
  });
});
