import { expect } from 'chai';
import { describe, it } from 'mocha';
import { rangeOf, toBytes } from '../src/client/keys.js';
import {
  checkTxnBytes,
  compareKey,
  deleteKey,
  deleteKeys,
  getKey,
  getRange,
  putKey,
} from '../src/client/operations.js';

describe('a text as a key or value', () => {
  it('is its UTF-8, short or long', () => {
    for (const text of ['', 'a/b', '\0\x7f', '\x80', 'café', 'a😀', '\ud800', 'x'.repeat(64), 'x'.repeat(65)])
      expect(toBytes(text), text).to.deep.equal(new TextEncoder().encode(text));
  });
});

describe('a key or value that is neither text nor bytes', () => {
  it('is refused, because it would be stored as other bytes', () => {
    for (const value of [new ArrayBuffer(4), { a: 1 }, 5, null, undefined, ['a'], new Uint16Array(2)])
      expect(() => toBytes(value as never)).to.throw('must be a Uint8Array');
  });
});

describe('the parts of a transaction', () => {
  const partsOf = (bytes: Uint8Array) => ({
    type: 'txn' as const,
    compare: [compareKey(bytes, '=', { field: 'value', value: bytes })],
    success: [putKey(bytes, bytes), deleteKey(bytes), deleteKeys({ from: bytes, to: bytes })],
    failure: [getKey(bytes), getRange({ prefix: bytes })],
  });

  it('keep their bytes if the caller reuses its buffer', () => {
    const buffer = Uint8Array.of(1);
    const parts = partsOf(buffer);
    buffer.fill(2);
    expect(parts).to.deep.equal(partsOf(Uint8Array.of(1)));
  });

  it('are refused if a key or value is no bytes, also in a nested one', () => {
    const valid = partsOf(Uint8Array.of(1));
    checkTxnBytes({ ...valid, failure: [valid] });
    const wrong = new ArrayBuffer(1) as never;
    for (const parts of [
      { compare: [{ ...valid.compare[0]!, target: { field: 'value', value: wrong } as const }] },
      { success: [{ ...putKey('k', 'v'), value: 'abcd' as never }] },
      { success: [{ ...deleteKey('k'), rangeEnd: wrong }] },
      { failure: [{ ...getKey('k'), key: wrong }] },
    ])
      expect(() => checkTxnBytes({ ...valid, failure: [{ ...valid, ...parts }] })).to.throw('must be a Uint8Array');
  });
});

describe('a range without a start', () => {
  it('is refused', () => {
    for (const range of ['a', { to: 'c' }, undefined])
      expect(() => rangeOf(range as never)).to.throw('a range must be');
  });
});
