import { complete } from '@lolraft/app/parts';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { fromJsonInSteps, toJson } from '../../../src/api/etcd/gateway/json.js';
import { proto } from '../../../src/api/etcd/wire.js';
import { quoteLargeNumbers } from '../../../src/api/json/large-numbers.js';
import { parseJsonValues } from '../../../src/api/json/scan.js';

const { RangeRequest, TxnRequest, RangeResponse } = proto;
const fromJson = (name: string, json: unknown): object => complete(fromJsonInSteps(name, json));

describe("messages of etcd's API as JSON", () => {
  it('have the names of the .proto file, numbers as strings, bytes in base64, and no defaults', () => {
    const header = { cluster_id: 5, member_id: 7, revision: 2 ** 40, raft_term: 0 };
    const kvs = [{ key: Buffer.from('a'), value: new Uint8Array(0), create_revision: 3, lease: -1 }];
    expect(toJson('RangeResponse', { header, kvs, more: false, count: 1 })).to.deep.equal({
      header: { cluster_id: '5', member_id: '7', revision: '1099511627776' },
      kvs: [{ key: 'YQ==', create_revision: '3', lease: '-1' }],
      count: '1',
    });
    expect(toJson('AlarmResponse', { alarms: [{ memberID: 1, alarm: 1 }] })).to.deep.equal({
      alarms: [{ memberID: '1', alarm: 'NOSPACE' }],
    });
  });

  it('are accepted in either spelling, with numbers as strings or numbers', () => {
    const expected = { key: Uint8Array.of(97), range_end: Uint8Array.of(0), limit: 5, sort_order: 2, sort_target: 1 };
    const spellings = [
      { key: 'YQ==', range_end: 'AA==', limit: '5', sort_order: 'DESCEND', sort_target: 'VERSION' },
      { key: 'YQ', rangeEnd: 'AA==', limit: 5, sortOrder: 2, sortTarget: 1, revision: null },
      { key: 'Y\r\nQ==\n', range_end: 'AA', limit: '5e0', sort_order: 2, sort_target: 1, unknown: [{}] },
    ];
    for (const json of spellings) expect(fromJson('RangeRequest', json)).to.deep.equal(expected);
  });

  it('are rejected with the name of the invalid field', () => {
    const wrong: readonly (readonly [unknown, string])[] = [
      [[], 'RangeRequest must be an object'],
      ...['ä', 'hello', '1', 'YQ=', 'Y=Q=', 'YWJj=='].map((key) => [{ key }, 'key must be a base64 string'] as const),
      [{ limit: '1.5' }, 'RangeRequest.limit must be an integer'],
      [{ limit: '9223372036854775808' }, 'RangeRequest.limit must be an integer'],
      [{ limit: 2 ** 53 }, 'RangeRequest.limit must be an integer'],
      [{ keys_only: 1 }, 'RangeRequest.keys_only must be true or false'],
      [{ sort_order: 'UP' }, 'RangeRequest.sort_order must be one of NONE, ASCEND, DESCEND'],
    ];
    for (const [json, text] of wrong) expect(() => fromJson('RangeRequest', json)).to.throw(text);
    expect(() => fromJson('TxnRequest', { compare: { key: 'YQ==' } })).to.throw('TxnRequest.compare must be a list');
    expect(() => fromJson('TxnRequest', { success: [{ request_put: { key: 1 } }] })).to.throw(
      'TxnRequest.success.request_put.key must be a base64 string',
    );
  });

  it('keep all digits of large numbers, and leave strings as they are', () => {
    const read = (text: string): object =>
      fromJson('PutRequest', parseJsonValues(quoteLargeNumbers(Buffer.from(text)))[0]);
    for (const lease of ['9007199254740993', '"9007199254740993"', '9.007199254740993e15', '9007199254740993.0'])
      expect(read(`{"other": [{"a": 1e30}], "lease": ${lease}}`)).to.deep.equal({ lease: 9007199254740993n });
    expect(() => read('{"lease": 9007199254740993.5}')).to.throw('must be an integer');
    const text = Buffer.from('{"name": "a\\", :9007199254740993,", "b": 1}');
    expect(quoteLargeNumbers(text)).to.equal(text);
  });

  it('have only one member of a oneof', () => {
    const success = [{ request_range: { key: 'YQ==' }, requestDeleteRange: { key: 'YQ==' } }];
    expect(() => fromJson('TxnRequest', { success })).to.throw('only one of request_range and request_delete_range');
  });

  it('are equivalent to their protobuf encoding', () => {
    const bytes = fc.uint8Array({ maxLength: 5 });
    const number = fc.maxSafeInteger();
    const range = fc.record({ key: bytes, limit: number, sort_order: fc.nat(2), count_only: fc.boolean() });
    const operation = fc.oneof(
      range.map((request_range) => ({ request_range })),
      fc.record({ key: bytes, value: bytes, lease: number }).map((request_put) => ({ request_put })),
    );
    const compare = fc.record({ key: bytes, target: fc.nat(4), result: fc.nat(3), mod_revision: number });
    const txn = fc.record({ compare: fc.array(compare), success: fc.array(operation), failure: fc.array(operation) });
    fc.assert(
      fc.property(txn, (message) => {
        const written = encodeMessage(TxnRequest, message);
        const json: unknown = JSON.parse(
          JSON.stringify(toJson('TxnRequest', decodeMessage('txn', TxnRequest, written))),
        );
        const read = decodeMessage('txn', TxnRequest, encodeMessage(TxnRequest, fromJson('TxnRequest', json)));
        expect(toJson('TxnRequest', read)).to.deep.equal(json);
      }),
      { numRuns: 300 },
    );
    expect(RangeRequest.encode({}).finish()).to.have.length(0);
    expect(RangeResponse.encode({}).finish()).to.have.length(0);
  });
});
