import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { before, describe, it } from 'mocha';
import { checkReturnedKeys } from '../../src/machine/state/large-deletes.js';
import { execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';
import { bytes, put, txn } from '../support/requests.js';

const KEYS = 10 * 4_096;
const MIB = 2 ** 20;
const ALL = { type: 'deleteRange', key: bytes('k'), rangeEnd: bytes('l'), prevKv: true, unbounded: true } as const;

describe('a delete of very many keys', () => {
  const store = Store.empty();
  before(() => {
    for (let i = 0; i < KEYS; i++) execute(store, put(`k${100_000 + i}`));
    execute(store, put('l'));
  });

  it('is refused if its previous values would fill the heap', () => {
    for (const operation of [ALL, txn([], [], [ALL])])
      expect(() => checkReturnedKeys(operation, store, 256 * MIB)).to.throw(InvalidArgumentError, 'in parts');
    checkReturnedKeys(ALL, store, 512 * MIB);
    checkReturnedKeys({ ...ALL, prevKv: false }, store, MIB);
  });

  it('removes all of them, and no other, at one revision', () => {
    const copy = store.clone();
    const { revision, result } = execute(copy, ALL);
    expect([revision, copy.size]).to.deep.equal([store.revision + 1, 1]);
    expect(result).to.include({ deleted: KEYS }).and.have.property('prevKvs').with.lengthOf(KEYS);
  });
});
