import { expect } from 'chai';
import * as fc from 'fast-check';
import { before, describe, it } from 'mocha';
import protobuf from 'protobufjs';
import { codecModule } from '../codec.mjs';

const { root } = protobuf.parse(`syntax = "proto3";
package test.v1;
message All {
  enum Kind { NONE = 0; SOME = 1; }
  string text = 2;
  uint64 number = 1;
  bytes bytes = 3;
  bool flag = 4;
  double real = 5;
  fixed32 fixed = 6;
  Kind kind = 7;
  optional uint32 maybe = 8;
  repeated uint32 numbers = 9;
  repeated string texts = 10;
  repeated All many = 11;
  All inner = 12;
  oneof choice { All left = 13; All right = 14; int64 count = 300; }
}`);
const Library = root.lookupType('test.v1.All');

/** @param {number} depth @returns {fc.Arbitrary<object>} */
function messages(depth) {
  const inner = depth === 0 ? fc.constant(null) : fc.option(messages(depth - 1));
  const fields = {
    ...{ text: fc.string({ unit: 'grapheme' }), number: fc.maxSafeNat(), bytes: fc.uint8Array(), flag: fc.boolean() },
    ...{ real: fc.oneof(fc.constantFrom(0, -0), fc.double()), fixed: fc.nat(), kind: fc.nat(2), maybe: fc.nat(1) },
    ...{ numbers: fc.array(fc.nat()), texts: fc.array(fc.string()), count: fc.integer({ min: -1, max: 1 }) },
    ...{ inner, left: inner, right: inner, many: inner.map((one) => (one === null ? [] : [one, {}])) },
  };
  return fc.record(fields, { requiredKeys: [] });
}
const message = messages(2);

/** @param {protobuf.Writer} writer */
const hex = (writer) => Buffer.from(writer.finish()).toString('hex');

/** The result of decoding some bytes. @param {protobuf.Type} type @param {Uint8Array} bytes */
function decodeResult(type, bytes) {
  let decoded;
  try {
    decoded = type.decode(bytes);
  } catch {
    return 'refused';
  }
  return `${Reflect.get(decoded, 'choice')} ${hex(Library.encode(decoded))}`;
}

describe('generated code', () => {
  /** @type {protobuf.Type & { new (properties: object): object, Kind: Record<string, unknown> }} */
  let All;
  before(async () => {
    const code = codecModule(root.toJSON(), import.meta.resolve('protobufjs'));
    ({ All } = (await import(`data:text/javascript,${encodeURIComponent(code)}`)).test.v1);
  });

  it('writes the bytes that protobufjs writes', () => {
    fc.assert(fc.property(message, (one) => void expect(hex(All.encode(one))).to.equal(hex(Library.encode(one)))));
  });

  it('accepts and rejects the same input as protobufjs: complete, concatenated and damaged messages', () => {
    const damage = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 2 });
    fc.assert(
      fc.property(fc.array(message, { maxLength: 2 }), damage, (row, changes) => {
        const bytes = Buffer.concat(row.map((one) => Library.encode(one).finish()));
        for (const [at, byte] of changes) bytes[at % bytes.length] = byte;
        expect(decodeResult(All, bytes)).to.equal(decodeResult(Library, bytes));
      }),
      { numRuns: 500 },
    );
  });

  it('reads numbers that are not packed', () => {
    expect(All.decode(Uint8Array.of(72, 1, 74, 1, 2, 72, 3))).to.deep.include({ numbers: [1, 2, 3] });
  });

  it('refuses messages that are nested too deeply', () => {
    let [deep, bytes] = [{}, /** @type {Uint8Array} */ (new Uint8Array(0))];
    for (let i = 0; i <= protobuf.Reader.recursionLimit; i++)
      [deep, bytes] = [{ inner: deep }, protobuf.Writer.create().uint32(98).bytes(bytes).finish()];
    expect(() => All.encode(deep)).to.throw('max depth');
    expect(() => All.decode(bytes)).to.throw('max depth');
  });

  it('makes messages with defaults, and enums that know their names', () => {
    expect(new All({ count: 0, text: null })).to.deep.include({ choice: 'count', text: '', maybe: null, many: [] });
    expect([{ ...All.Kind }, All.Kind[1]]).to.deep.equal([{ NONE: 0, SOME: 1 }, 'SOME']);
  });

  it('is not generated for a map', () => {
    const json = protobuf.parse('syntax = "proto3"; message M { map<string, bool> m = 1; }').root.toJSON();
    expect(() => codecModule(json, '')).to.throw('.M.m is a map');
  });
});
