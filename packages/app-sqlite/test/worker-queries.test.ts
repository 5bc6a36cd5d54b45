import { decodeResult, encode, encodeMessage } from '@lolraft/app/internal';
import type { RaftError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { defineApp } from 'lolraft';
import { ROWS, sqlApp } from './support/app.js';
import { TestReplica } from './support/test-replica.js';

const app = defineApp({
  ...sqlApp(ROWS),
  queries: {
    twice(db, sql: string) {
      const statement = db.prepare(sql).raw();
      const [first, second] = [statement.allInWorker(), statement.allInWorker()];
      return first.then(() => second);
    },
  },
});

/** Returns the rows, or the code of the error. */
function twice({ replica }: TestReplica, sql: string): Promise<unknown> {
  const request = encodeMessage(
    { type: 'query', app: 'sql', cluster: 'sql', name: 'twice', version: 1 },
    encode(sql, () => 'the input'),
  );
  return Promise.resolve(replica.app.query(request)).then(decodeResult, (error: unknown) => (error as RaftError).code);
}

describe('statements in the worker thread', function () {
  this.timeout(120_000);

  it('fail with a retryable error if the database closes while they wait', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    const results = Array.from({ length: 3 }, () => twice(replica, 'SELECT 1'));
    await results[0];
    await replica.replica.machine.engine?.close();
    expect(await Promise.all(results)).to.deep.equal([[[1]], 'UNAVAILABLE', 'UNAVAILABLE']);
  });

  it('cause no unhandled rejection if their query has failed already', async () => {
    await using replica = new TestReplica(app);
    await replica.sql('SELECT 1');
    // Mocha fails a test on an unhandled rejection.
    expect(await twice(replica, "SELECT json('{')")).to.equal('APP_ERROR');
    expect(await twice(replica, 'SELECT 1')).to.deep.equal([[1]]);
  });
});
