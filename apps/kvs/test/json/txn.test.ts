import { Fields } from '@lolraft/cli';
import { compareKey, deleteKeys, getKey, getRange, MAX_TXN_DEPTH, putKey } from '@lolraft/kvs-client';
import { InvalidArgumentError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { txnOf } from '../../src/api/json/txn.js';

const parse = (json: unknown) => txnOf(Fields.of(json, 'the transaction'));

describe('a transaction in JSON', () => {
  it('equals the request that the client would send', () => {
    const { txn, guard } = parse({
      if: [
        { key: 'a', value: '1' },
        { key: 'b', exists: false },
        { prefix: 'c/', exists: true },
        { key: { base64: '/w==' }, modRevision: 7, relation: '>' },
      ],
      then: [
        { op: 'put', key: 'a', value: { base64: 'AP8=' }, prevKv: true },
        { op: 'delete', from: 'x', to: 'y' },
      ],
      else: [
        { op: 'get', key: 'a' },
        { op: 'get', prefix: 'c/', limit: 5 },
        { op: 'txn', if: [{ key: 'a', version: 3 }], then: [{ op: 'delete', all: true }] },
      ],
      guard: { name: 'lock', token: 7 },
    });
    expect(guard).to.deep.equal({ name: 'lock', token: 7 });
    const { key, rangeEnd } = getRange({ prefix: 'c/' });
    expect(txn.compare).to.deep.equal([
      compareKey('a', '=', { field: 'value', value: new TextEncoder().encode('1') }),
      compareKey('b', '=', { field: 'version', number: 0 }),
      { key, rangeEnd, relation: '>', target: { field: 'version', number: 0 } },
      compareKey(Uint8Array.of(255), '>', { field: 'modRevision', number: 7 }),
    ]);
    expect(txn.success).to.deep.equal([putKey('a', Uint8Array.of(0, 255), true), deleteKeys({ from: 'x', to: 'y' })]);
    expect(txn.failure).to.deep.equal([
      { ...getKey('a'), limit: 0 },
      getRange({ prefix: 'c/' }, 5),
      {
        type: 'txn',
        compare: [compareKey('a', '=', { field: 'version', number: 3 })],
        success: [deleteKeys('all')],
        failure: [],
      },
    ]);
  });

  it('is rejected with the name of the invalid field', () => {
    const put = { op: 'put', key: 'a', value: '1' };
    const deep = (depth: number): object => ({ op: 'txn', then: depth === 0 ? [put] : [deep(depth - 1)] });
    const wrong: readonly (readonly [unknown, RegExp])[] = [
      [[], /the transaction is not a JSON object/],
      [{}, /"if", "then" or "else"/],
      [{ then: put }, /then must be a list/],
      [{ than: [put] }, /"than" is not a field/],
      [{ then: ['put'] }, /then\[0\] is not a JSON object/],
      [{ then: [put, { op: 'putt', key: 'a', value: '1' }] }, /then\[1\]\.op must be one of put, delete, get, txn/],
      [{ then: [{ op: 'put', key: 'a' }] }, /then\[0\]\.value is missing/],
      [{ then: [{ op: 'put', key: 'a', value: 1 }] }, /then\[0\]\.value must be a string/],
      [{ then: [{ op: 'put', key: 'a', value: '\ud800' }] }, /then\[0\]\.value must be a string/],
      [{ then: [{ op: 'put', key: 'a', value: { base64: '*' } }] }, /then\[0\]\.value must be a string/],
      [{ then: [{ ...put, valeu: 2 }] }, /"then\[0\]\.valeu" is not a field/],
      [{ else: [{ op: 'delete' }] }, /else\[0\]\.key, prefix, from or all is missing/],
      [{ then: [{ op: 'delete', prefix: '' }] }, /use "all": true/],
      [{ then: [{ op: 'delete', all: false }] }, /is missing/],
      [{ then: [{ op: 'get', key: 'a', prefix: 'b' }] }, /key and prefix cannot be combined/],
      [{ then: [{ op: 'get', to: 'b' }] }, /is missing/],
      [{ if: [{ key: 'a' }] }, /a comparison must have one of/],
      [{ if: [{ key: 'a', version: 1, value: 'x' }] }, /a comparison must have one of/],
      [{ if: [{ key: 'a', version: -1 }] }, /if\[0\]\.version must be an integer/],
      [{ if: [{ key: 'a', exists: true, relation: '<' }] }, /relation" is not a field/],
      [{ then: [put], guard: { name: 'lock' } }, /guard\.token is missing/],
      [{ then: [deep(MAX_TXN_DEPTH)] }, /transactions are nested more than/],
      [{ then: Array.from({ length: 129 }, () => put) }, /more than 128/],
    ];
    for (const [json, message] of wrong)
      expect(() => parse(json), JSON.stringify(json)).to.throw(InvalidArgumentError, message);
  });
});
