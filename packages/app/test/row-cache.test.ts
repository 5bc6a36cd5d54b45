import { expect } from 'chai';
import { Table } from '../src/index.js';
import { decodeCached, isUnchanged } from '../src/state/row-cache.js';
import { storeState } from '../src/state/stored-state.js';
import { Transaction } from '../src/state/transaction.js';
import { newRow } from '../src/state/tree.js';

/** Earlier tests may have filled the cache of this process. Enough misses empty it. */
function makeRoom(): void {
  const large = newRow('', JSON.stringify(['x'.repeat(1024 * 1024)]));
  while (!isUnchanged(large, decodeCached(large)));
  isUnchanged(large, undefined);
}

describe('the cache of decoded rows', () => {
  it('drops a row that a command replaces without reading it', () => {
    makeRoom();
    const state = storeState({ rows: new Table([['a', { n: 1 }]]) });
    const row = state.tables.get('rows')!.get('a')!;
    expect(isUnchanged(row, decodeCached(row))).to.equal(true);
    const transaction = new Transaction(state, 'evaluate');
    (transaction.state['rows'] as Table).set('a', { n: 2 });
    transaction.commit();
    expect(isUnchanged(row, { n: 1 })).to.equal(false);
  });
});
