import { ProtocolError } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { isDeepStrictEqual } from 'node:util';
import { decodeResponseInSteps, encodeResponseInSteps } from '../src/codec/long-response.js';
import { decodeResponse, encodeResponse } from '../src/codec/response-codec.js';
import type { KeyValue } from '../src/model/key-value.js';
import type { OperationResult } from '../src/model/responses.js';

function run<T>(work: Generator<undefined, T>): { value: T; steps: number } {
  for (let steps = 0; ; steps++) {
    const step = work.next();
    if (step.done === true) return { value: step.value, steps };
  }
}

const kv = (bytes: number, i: number): KeyValue => ({
  ...{ key: Uint8Array.of(1, i), value: new Uint8Array(bytes).fill(i) },
  ...{ createRevision: i, modRevision: 2 ** 40 + i, version: i % 3, lease: i % 2 },
});
const MANY = Array.from({ length: 3_000 }, (_, i) => kv((i % 4) * 200, i));
const MIXED = [0, 300_000, 65_400, 65_530, 65_536, 65_537, 10, 200_000].map(kv);
const SHORT: OperationResult[] = [
  { type: 'put', prevKv: undefined },
  { type: 'put', prevKv: kv(0, 0) },
  { type: 'deleteRange', deleted: 0, prevKvs: [] },
  { type: 'range', kvs: [], more: false, count: 0 },
  { type: 'txn', succeeded: false, results: [] },
];
const LISTS = [MANY, MIXED].flatMap((kvs): OperationResult[] => [
  { type: 'deleteRange', deleted: kvs.length, prevKvs: kvs },
  { type: 'range', kvs, more: kvs === MANY, count: 70_000 },
]);
const PUT: OperationResult = { type: 'put', prevKv: kv(500_000, 1) };
const TXN: OperationResult = { type: 'txn', succeeded: true, results: [...SHORT, ...LISTS, PUT, ...SHORT] };
const NESTED: OperationResult = { type: 'txn', succeeded: false, results: [TXN, ...SHORT] };

describe('a long response', () => {
  it('has the same bytes and the same content in steps as at once', () => {
    for (const result of [...SHORT, ...LISTS, PUT, TXN, NESTED]) {
      const bytes = encodeResponse({ revision: 7, result });
      const encoded = run(encodeResponseInSteps({ revision: 7, result }));
      const decoded = run(decodeResponseInSteps(bytes));
      expect(Buffer.compare(encoded.value, bytes), result.type).to.equal(0);
      expect(isDeepStrictEqual(decoded.value, decodeResponse(bytes)), result.type).to.equal(true);
      expect(encoded.steps).to.be.at.least(Math.floor(bytes.length / 100_000));
      if (result !== PUT) expect(decoded.steps).to.be.at.least(Math.floor(bytes.length / 200_000));
    }
  });

  it('is refused if it is cut short', () => {
    const bytes = encodeResponse({ revision: 7, result: TXN });
    expect(() => run(decodeResponseInSteps(bytes.subarray(0, -1)))).to.throw(ProtocolError);
  });
});
