import { complete, WorkBudget, type Stepwise } from '@lolraft/app/parts';
import { MAX_TXN_KEYS } from '@lolraft/kvs-client';
import { decodeResponse, encodeCommand, encodeQuery } from '@lolraft/kvs-client/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { runQuery, runQueryInSteps, execute, executeInSteps } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';
import { compact, del, listing, put, range, txn } from '../support/requests.js';

/** The maximum number of items that a step visits. */
const STEP = 256;
const name = (i: number, length = 8) => String(i).padStart(length, '0');

/** Runs `work` to its end, and returns the number of steps. */
function stepsOf(work: Stepwise<unknown>): number {
  let steps = 1;
  while (work.next().done !== true) steps++;
  return steps;
}

function fill(store: Store, count: number, length = 8, from = 0): void {
  for (let i = from; i < from + count; i += 128) {
    const many = Math.min(128, from + count - i);
    execute(
      store,
      txn(
        [],
        Array.from({ length: many }, (_, j) => put(name(i + j, length))),
      ),
    );
  }
}

const POSITION = { index: 1, term: 1 };

describe('long requests come in steps', () => {
  it('deletes, and the compaction of their history', () => {
    const store = Store.empty();
    fill(store, MAX_TXN_KEYS);
    const steps = stepsOf(executeInSteps(store, del('0', '\0'), POSITION, new WorkBudget()));
    // Each key is visited, and then deleted.
    expect(steps).to.be.above((2 * MAX_TXN_KEYS) / STEP);
    expect([store.size, store.revision]).to.deep.equal([0, 2 + MAX_TXN_KEYS / 128]);
    expect(stepsOf(executeInSteps(store, compact(store.revision), POSITION, new WorkBudget()))).to.be.above(
      MAX_TXN_KEYS / STEP,
    );
    expect(store.history.size).to.equal(0);
  });

  it('the end of a lease with its keys, which is one revision', () => {
    const store = Store.empty();
    execute(store, { type: 'leaseGrant', id: 7, ttl: 1_000 });
    // The lease has more keys than a transaction may change.
    const keys = MAX_TXN_KEYS + 128;
    for (let i = 0; i < keys; i += 128)
      execute(
        store,
        txn(
          [],
          Array.from({ length: 128 }, (_, j) => ({ ...put(name(i + j, 20)), lease: 7 })),
        ),
      );
    const { revision } = store;
    const expiry = { type: 'leaseExpire', term: 1, leases: [{ id: 7, epoch: 1 }] } as const;
    expect(stepsOf(executeInSteps(store, expiry, POSITION, new WorkBudget()))).to.be.above(keys / STEP);
    expect([store.size, store.revision, store.leases.size, store.leases.attached]).to.deep.equal([
      0,
      revision + 1,
      0,
      0,
    ]);
  });

  it('more steps for long keys or values: bytes count, not only items', () => {
    const [short, long] = [16, 4_000].map((length) => {
      const store = Store.empty();
      fill(store, 2_048, length);
      return stepsOf(executeInSteps(store, del('0', '\0'), POSITION, new WorkBudget()));
    }) as [number, number];
    expect(long).to.be.above(10 * short);
    const store = Store.empty();
    for (let i = 0; i < 8; i++) execute(store, put(`v${i}`, 'x'.repeat(100_000)));
    expect(stepsOf(runQueryInSteps(store, range('v', 'w'), new WorkBudget()))).to.equal(9);
  });

  it('a failure in a later step rolls back all steps', () => {
    const store = Store.empty();
    fill(store, 10_000);
    for (let i = 0; i < 40; i++) execute(store, put(`large${i}`, 'x'.repeat(1_000_000)));
    const before = [store.size, store.bytes, store.memoryBytes, store.history.size, store.revision];
    const work = executeInSteps(store, del('0', '\0', true), POSITION, new WorkBudget());
    expect(complete(work).result).to.include({ code: 'RESPONSE_TOO_LARGE' });
    expect([store.size, store.bytes, store.memoryBytes, store.history.size, store.revision]).to.deep.equal(before);
  });

  it('a query reads the state that it began with, whatever is applied between its steps', () => {
    const app = new KvsApp();
    const apply = (...commands: Parameters<typeof encodeCommand>[0][]) =>
      app.apply(commands.map((command, i) => ({ index: i + 1, term: 1, time: 0, payload: encodeCommand(command) })));
    apply(
      ...Array.from({ length: 20 }, (_, i) =>
        txn(
          [],
          Array.from({ length: 100 }, (__, j) => put(name(100 * i + j))),
        ),
      ),
    );
    const expected = listing(decodeResponse(app.query(encodeQuery(range('0', '\0')))));
    const work = app.queryInSteps(encodeQuery(range('0', '\0')));
    let steps = 0;
    for (let step = work.next(); ; step = work.next()) {
      if (step.done === true) {
        const response = decodeResponse(step.value);
        expect([response.revision, listing(response)]).to.deep.equal([21, expected]);
        break;
      }
      apply(put(name(10 * steps), 'new'), del(name(1_999 - steps)), compact(21 + 2 * ++steps));
    }
    expect(steps).to.be.above(5);
    expect(app.store.size).to.equal(2_000 - steps);
  });
});

describe('reads of old revisions', () => {
  const historySteps = (store: Store, revision: number, limit: number) =>
    stepsOf(runQueryInSteps(store, range('0', '\0', { revision, limit }), new WorkBudget()));

  it('cost in proportion to their result, however much has changed since', () => {
    const store = Store.empty();
    fill(store, 1_000);
    const { revision } = store;
    for (let round = 0; round < 20; round++) fill(store, 1_000);
    expect(store.history.size).to.equal(21_000);
    expect(historySteps(store, revision, 10)).to.equal(1);
    const many = txn([], Array(128).fill(range('0', '\0', { revision, limit: 1 })));
    expect(stepsOf(runQueryInSteps(store, many, new WorkBudget()))).to.be.at.most(2);
  });

  it('stay cheap if thousands of newer or deleted keys precede the result', () => {
    const store = Store.empty();
    fill(store, 50_000, 8, 100_000);
    for (let i = 100_000; i < 150_000; i += 25_000) execute(store, del(name(i), name(i + 25_000)));
    execute(store, put('9', 'old'));
    const { revision } = store;
    fill(store, 50_000);
    const response = runQuery(store, range('0', '\0', { revision, limit: 1 }));
    expect(listing(response)).to.deep.equal([`9=old@${revision}`]);
    expect(historySteps(store, revision, 1)).to.be.at.most(20);
  });

  it('miss no key that follows thousands of newer ones', () => {
    const store = Store.empty();
    for (const key of ['8a', '8c', '9']) execute(store, put(key, 'old'));
    const { revision } = store;
    fill(store, 2_048);
    execute(store, put('8b', 'new'));
    const keys = listing(runQuery(store, range('0', '\0', { revision }))).map((line) => line.replace(/=.*/, ''));
    expect(keys).to.deep.equal(['8a', '8c', '9']);
  });

  it('are correct over a long history with many creations and deletions', () => {
    const store = Store.empty();
    execute(store, { type: 'setRetention', revisions: 60_000, bytes: 2 ** 40 });
    const known: { revision: number; all: string[]; some: string[] }[] = [];
    const listAt = (revision: number) => ({
      all: listing(runQuery(store, range('0', '\0', { revision }))),
      some: listing(runQuery(store, range(name(100), name(300), { revision, limit: 7 }))),
    });
    let random = 1;
    for (let i = 0; i < 50_000; i++) {
      random = (random * 48_271) % 2_147_483_647;
      const key = name(random % 700);
      // Entire ranges are created and deleted, so that many consecutive keys are missing.
      execute(store, Math.floor(i / 3_000 + (random % 700) / 100) % 3 === 0 ? del(key) : put(key, String(i)));
      if (i % 1_999 === 0) known.push({ revision: store.revision, ...listAt(0) });
    }
    for (const { revision, all, some } of known) {
      expect(listAt(revision), `at revision ${revision}`).to.deep.equal({ all, some });
      for (const [from, to] of [
        [0, 700],
        [100, 300],
        [650, 651],
      ] as const) {
        const { result } = runQuery(store, range(name(from), name(to), { revision, countOnly: true }));
        const count = all.filter((one) => one >= name(from) && one < name(to)).length;
        expect(result).to.include({ count });
      }
    }
  });
});
