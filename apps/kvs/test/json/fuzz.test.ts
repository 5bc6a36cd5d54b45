import { complete } from '@lolraft/app/parts';
import { Fields } from '@lolraft/cli';
import { decodeMessage, encodeMessage } from '@lolraft/proto-kit';
import { InvalidArgumentError, ProtocolError } from '@lolraft/raft-core';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { fromJsonInSteps } from '../../src/api/etcd/gateway/json.js';
import { proto } from '../../src/api/etcd/wire.js';
import { parseJsonValues } from '../../src/api/json/scan.js';
import { txnOf } from '../../src/api/json/txn.js';
import { runs } from '../support/load.js';

/** The soak multiplies it by 1,000. */
const INPUTS = runs(1_000);

const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 3 });
const scalar = fc.oneof(
  fc.constantFrom('', 'YQ==', 'a', '-1', '1e99', 'VALUE', 'put', 'get', 'txn', '=', 'toString', true, null, 0, 1.5),
  fc.maxSafeInteger(),
  fc.string({ unit: fc.constantFrom('{', '}', '[', ']', '"', '\\', ',', 'a') }),
);

/** JSON objects with these field names: others are skipped or refused at once. */
function objectsWith(names: string): fc.Arbitrary<Record<string, unknown>> {
  const name = fc.constantFrom(...names.split(' '), '__proto__');
  return fc.letrec<{ object: Record<string, unknown>; value: unknown }>((tie) => ({
    object: fc.dictionary(name, tie('value'), { maxKeys: 3 }),
    value: fc.oneof({ maxDepth: 3 }, scalar, tie('object'), fc.array(tie('object'), { maxLength: 2 })),
  })).object;
}

function damage(bytes: Uint8Array, changed: readonly (readonly [number, number])[]): Uint8Array {
  const copy = Uint8Array.from(bytes);
  if (copy.length > 0) for (const [at, value] of changed) copy[at % copy.length] = value;
  return copy;
}

function allow(typed: typeof InvalidArgumentError | typeof ProtocolError, parse: () => unknown): void {
  try {
    parse();
  } catch (error) {
    if (!(error instanceof typed)) throw error;
  }
}

describe('the parsers of network input', () => {
  it('split JSON into the values that were joined, or throw an InvalidArgumentError', () => {
    const property = fc.property(fc.array(objectsWith('a " \\'), { maxLength: 3 }), changes, (values, changed) => {
      const texts = values.map((value) => JSON.stringify(value));
      const bytes = Buffer.from(texts.join(''));
      expect(parseJsonValues(bytes).map((value) => JSON.stringify(value))).to.deep.equal(texts);
      allow(InvalidArgumentError, () => parseJsonValues(damage(bytes, changed)));
    });
    fc.assert(property, INPUTS);
  });

  it('read a transaction of /v1, or throw an InvalidArgumentError', () => {
    const property = fc.property(objectsWith('if then else op key value prefix version relation guard'), (json) =>
      allow(InvalidArgumentError, () => txnOf(Fields.ofBody(Buffer.from(JSON.stringify(json))))),
    );
    fc.assert(property, INPUTS);
  });

  it("read etcd's requests as JSON, or throw an InvalidArgumentError", () => {
    const requests = objectsWith('compare success request_put request_range request_txn key lease target limit');
    const property = fc.property(requests, (json) =>
      allow(InvalidArgumentError, () => encodeMessage(proto.TxnRequest, complete(fromJsonInSteps('TxnRequest', json)))),
    );
    fc.assert(property, INPUTS);
  });

  it("read etcd's requests as Protocol Buffers, or throw a ProtocolError", () => {
    const key = Buffer.from('key');
    const success = [{ request_put: { key, lease: 2 ** 40 } }, { request_range: { key, limit: -1 } }];
    const txn = { compare: [{ key, version: 1 }], success, failure: [{ request_txn: { success } }] };
    const valid = fc.constantFrom(
      encodeMessage(proto.TxnRequest, txn),
      encodeMessage(proto.WatchRequest, { create_request: { key, filters: [0, 1], start_revision: 300 } }),
    );
    const types = Object.entries(proto).filter(([name]) => name.endsWith('Request'));
    const type = fc.oneof(
      fc.constantFrom(proto.TxnRequest, proto.WatchRequest),
      fc.constantFrom(...types.map(([, each]) => each)),
    );
    const property = fc.property(type, fc.oneof(valid, fc.uint8Array()), changes, (each, bytes, changed) =>
      allow(ProtocolError, () =>
        decodeMessage<object>('a request', each as typeof proto.TxnRequest, damage(bytes, changed)),
      ),
    );
    fc.assert(property, INPUTS);
  });
});
