import { expect } from 'chai';
import { beforeEach, describe, it } from 'mocha';
import { runQuery, execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';
import { code, del, listing, put, range, txn } from '../support/requests.js';

const ONE = 7;
const OTHER = 8;

describe('the keys of a lease', () => {
  let store: Store;
  beforeEach(() => {
    store = Store.empty();
    for (const id of [ONE, OTHER]) execute(store, { type: 'leaseGrant', id, ttl: 1_000 });
    for (const key of ['a', 'b', 'c']) execute(store, { ...put(key), lease: ONE });
    execute(store, { ...put('d'), lease: OTHER });
  });

  const left = (): string[] => listing(runQuery(store, range('a', 'z'))).map((line) => line.slice(0, 1));

  it('are deleted with it atomically, and no others are', () => {
    execute(store, { type: 'leaseRevoke', id: ONE });
    expect(left()).to.deep.equal(['d']);
  });

  it('move to another lease, or to none, when they are put again', () => {
    execute(store, { ...put('a'), lease: OTHER });
    execute(store, put('b'));
    execute(store, { type: 'leaseRevoke', id: ONE });
    expect(left()).to.deep.equal(['a', 'b', 'd']);
    execute(store, { type: 'leaseRevoke', id: OTHER });
    expect(left()).to.deep.equal(['b']);
  });

  it('stay attached if a transaction that would detach them fails', () => {
    const changes = [{ ...put('a'), lease: OTHER }, put('b'), del('c'), { ...put('d'), lease: ONE }, put('e')];
    expect(code(execute(store, txn([], [...changes, range('a', '', { revision: 2 ** 40 })])))).to.be.a('string');
    execute(store, { type: 'leaseRevoke', id: ONE });
    expect(left()).to.deep.equal(['d']);
    execute(store, { type: 'leaseRevoke', id: OTHER });
    expect(left()).to.deep.equal([]);
  });
});
