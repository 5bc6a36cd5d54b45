import { expect } from 'chai';
import { Table } from '../src/index.js';
import { decodeCached, isUnchanged, resetRowCache } from '../src/state/row-cache.js';
import { storeState } from '../src/state/stored-state.js';
import { Transaction } from '../src/state/transaction.js';
import { newRow } from '../src/state/tree.js';

describe('the cache of decoded rows', () => {
  beforeEach(() => resetRowCache());
  after(() => resetRowCache());

  it('holds only as many rows as fit into the size of its last reset', () => {
    const rows = ['a', 'b'].map((key) => newRow(key, JSON.stringify(['x'.repeat(1_000)])));
    const cached = (): boolean[] => rows.map((row) => isUnchanged(row, decodeCached(row)));
    expect(cached()).to.deep.equal([true, true]);
    resetRowCache(1_500);
    expect(cached()).to.deep.equal([true, false]);
  });

  it('drops a row that a command replaces without reading it', () => {
    const state = storeState({ rows: new Table([['a', { n: 1 }]]) });
    const row = state.tables.get('rows')!.get('a')!;
    expect(isUnchanged(row, decodeCached(row))).to.equal(true);
    const transaction = new Transaction(state, 'evaluate');
    (transaction.state['rows'] as Table).set('a', { n: 2 });
    transaction.commit();
    expect(isUnchanged(row, { n: 1 })).to.equal(false);
  });
});
