import { expect } from 'chai';
import { Table } from '../../src/index.js';
import { encodeRow } from '../../src/state/row-codec.js';
import { mapRows } from '../../src/state/rows.js';
import { storeState } from '../../src/state/stored-state.js';
import { Transaction } from '../../src/state/transaction.js';

/** The row cache takes none of these, because each is too long for it, or has an invalid date. */
const ROWS = {
  'an invalid date': { at: new Date(NaN) },
  'a long text': { at: new Date(0), text: 'x'.repeat(4 * 1024 * 1024 - 60) },
  'a repeated text, which is too long for JSON': { at: new Date(NaN), texts: Array(50).fill('x'.repeat(100_000)) },
};

describe('a row in the encoding of a log of calls', () => {
  for (const [name, row] of Object.entries(ROWS))
    it(`is no change if it was only read: ${name}`, () => {
      const state = storeState({ rows: new Table([['a', row]]) });
      const transaction = new Transaction(state, 'evaluate');
      (transaction.state['rows'] as Table).get('a');
      expect(transaction.changes().tables[0]?.rows).to.have.length(0);
      const [step] = mapRows('it', 'rows', state.tables.get('rows')!, (each) => each, encodeRow);
      expect(step?.tables[0]?.rows).to.have.length(0);
    });

  it('gets the encoding of its log when it changes', () => {
    const textAfter = (mode: 'write' | 'evaluate'): string | undefined => {
      const transaction = new Transaction(storeState({ rows: new Table([['a', { at: new Date(0) }]]) }), mode);
      (transaction.state['rows'] as Table<string, { at: Date }>).get('a')?.at.setTime(1);
      return transaction.commit().tables.get('rows')?.get('a')?.text;
    };
    expect(textAfter('evaluate')).to.equal('@[{"at":1},{"at":1}]');
    expect(textAfter('write')).to.equal('~[{"at":1},["Date","1970-01-01T00:00:00.001Z"]]');
  });
});
