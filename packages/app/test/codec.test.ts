import { deepStrictEqual } from 'node:assert';
import { runInNewContext } from 'node:vm';
import { expect } from 'chai';
import fc from 'fast-check';
import { Table } from '../src/index.js';
import { MAX_VALUE_LENGTH } from '../src/state/check-value.js';
import { decode, encode } from '../src/state/codec.js';
import { thrown } from './support/log.js';
import { decodeRow, encodeRow } from '../src/state/row-codec.js';

const text = (value: unknown) => encode(value, () => 'value');
/** Through UTF-8, as in the log. */
const roundTrip = (value: unknown) => decode(Buffer.from(text(value)).toString());

const { value: anyValue } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.oneof(fc.double(), fc.integer(), fc.bigInt(), fc.boolean(), fc.constantFrom(null, undefined, '\ud800', '~1')),
    fc.oneof(fc.string({ unit: 'binary' }), fc.date({ noInvalidDate: true }), fc.uint8Array()),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.sparseArray(tie('value'), { maxLength: 50, maxNumElements: 3 }),
    fc.dictionary(
      fc.string().filter((key) => key !== '__proto__'),
      tie('value'),
      { maxKeys: 4 },
    ),
    fc.array(fc.tuple(tie('value'), tie('value')), { maxLength: 3 }).map((entries) => new Map(entries)),
    fc.array(tie('value'), { maxLength: 3 }).map((items) => new Set(items)),
  ),
}));

describe('the codec', () => {
  it('restores each value that it accepts, and encodes the copy to the same line', () => {
    fc.assert(
      fc.property(anyValue, (value) => {
        const copy = roundTrip(value);
        deepStrictEqual(copy, value);
        expect(text(copy)).to.equal(text(value)).and.not.include('\n');
      }),
      { numRuns: 500 },
    );
  });

  // Replicas with different builds compare these bytes. A change needs a new COMPARISON_FORMAT.
  it('writes the same bytes as every release', () => {
    expect(text({ a: [1, 'x', null] })).to.equal('{"a":[1,"x",null]}');
    expect(text([new Map([[1n, new Date(0)]]), new Set([NaN]), undefined, Uint8Array.of(1), Buffer.of(2)])).to.equal(
      '~[[1,4,-1,5,8],["Map",2,3],["BigInt","1"],["Date","1970-01-01T00:00:00.000Z"],["Set",-3],["Bytes",6],[7],"AQ==",["Buffer",9],[10],"Ag=="]',
    );
  });

  it('restores the numbers that JSON changes', () => {
    for (const value of [-0, NaN, Infinity, -Infinity]) deepStrictEqual(roundTrip({ value }), { value });
  });

  it('stores only the bytes of a view, and keeps Buffer and Uint8Array apart', () => {
    const views = [Buffer.from('pooled'), new Uint8Array(100).subarray(3, 5), Buffer.alloc(0)];
    deepStrictEqual(roundTrip(views), views);
    expect(text(views).length).to.be.below(120);
  });

  it('keeps shared references and cycles within one value', () => {
    const shared = { list: [] as unknown[] };
    shared.list.push(shared);
    const copy = roundTrip({ a: shared, b: shared }) as Record<'a' | 'b', typeof shared>;
    expect(copy.a).to.equal(copy.b).and.equal(copy.a.list[0]);
  });

  it('accepts values of another realm', () => {
    const value = runInNewContext('({ list: [new Map([[1, new Date(0)]]), new Uint8Array(1)] })');
    deepStrictEqual(roundTrip(value), { list: [new Map([[1, new Date(0)]]), new Uint8Array(1)] });
  });

  class Money {
    cents = 1;
  }
  class Index extends Map<string, string> {}
  const refused: [string, unknown, string][] = [
    ['a class instance', { price: new Money() }, 'value.price is an instance of Money'],
    ['a subclass of Map', [new Index()], 'value[0] is an instance of Index'],
    ['an error', new Error('x'), 'instance of Error'],
    ['a function', { toJSON: () => 1 }, 'value.toJSON is a function'],
    ['a symbol', new Set([Symbol('x')]), 'is a symbol'],
    ['a symbol as a key', { [Symbol('x')]: 1 }, 'has a symbol as a key'],
    ['a getter', Object.defineProperty({}, 'total', { get: () => 1, enumerable: true }), 'value.total is a getter'],
    ['a hidden property', Object.defineProperty({}, 'id', { value: 1 }), 'value.id is not enumerable'],
    ['an array with a negative index', Object.assign([1], { '-1': 2 }), 'array with the property "-1"'],
    ['a Map that was used as an object', Object.assign(new Map(), { ann: 1 }), 'Map with the property "ann"'],
    ['the key __proto__', JSON.parse('{"__proto__":1}'), 'not allowed as a key'],
    ['an object with another prototype', Object.create({ a: 1 }), 'cannot be stored'],
    ['a nested table', { table: new Table() }, 'value.table is a Table'],
    ['an iterator', new Table().values(), 'is an iterator'],
    ['a promise', { later: Promise.resolve() }, 'instance of Promise'],
    ['deep nesting', JSON.parse('['.repeat(101) + ']'.repeat(101)), 'more than 100 levels'],
    ['a huge value', 'x'.repeat(MAX_VALUE_LENGTH), 'the limit is 4 MiB'],
  ];
  for (const [what, value, message] of refused)
    it(`refuses ${what}`, () => {
      const error = thrown(() => text(value));
      expect(error.appCode).to.equal('INVALID_VALUE');
      expect(error.message).to.include(message);
    });
});

describe('the codec of rows in a log of changes', () => {
  const rowText = (value: unknown) => encodeRow(value, () => 'row');
  const { tree } = fc.letrec((tie) => ({
    tree: fc.oneof(
      { maxDepth: 4 },
      fc.oneof(fc.date({ noInvalidDate: true }), fc.integer(), fc.string(), fc.constant(null)),
      fc.array(tie('tree'), { maxLength: 4 }),
      fc.dictionary(fc.constantFrom('a', '0', 'length', 'getTime', 'constructor'), tie('tree'), {
        noNullPrototype: true,
      }),
    ),
  }));

  it('restores each value, changes none, and reads the rows of a log of calls', () => {
    fc.assert(
      fc.property(fc.oneof(anyValue, tree), (value) => {
        const before = text(value);
        const copy = decodeRow(Buffer.from(rowText(value)).toString());
        expect([text(value), text(copy), text(decodeRow(before))]).to.deep.equal([before, before, before]);
      }),
      { numRuns: 500 },
    );
  });

  it('has a fixed format, which no input may have', () => {
    const row = rowText({ n: 1, list: [2, new Date(3)] });
    expect(row).to.equal('@[{"n":1,"list":[2,3]},{"list":{"1":1}}]');
    expect(() => decode(row)).to.throw(SyntaxError);
  });

  it('restores an invalid date, and one that a row has twice', () => {
    expect(String(decodeRow(rowText(new Date(NaN))))).to.equal('Invalid Date');
    const [a, b] = decodeRow(rowText(Array<Date>(2).fill(new Date(1)))) as Date[];
    expect(a).to.equal(b);
  });
});

describe('the size of a value', () => {
  const LIMIT = MAX_VALUE_LENGTH;
  const name = (): string => 'it';
  const text = 'a'.repeat(1_000_000);

  it('is refused before the encoding, if no encoding can fit', () => {
    const texts = Array.from({ length: 12 }, (_, number) => `${number}${text}`);
    const objects = Array.from({ length: 30_000 }, () => ({ [text.slice(0, 200)]: 1 }));
    for (const value of [Array(5).fill(text), [new Set(), texts], objects, Buffer.alloc(LIMIT)])
      expect(() => encode(value, name)).to.throw(/^it takes at least \d+ bytes, and the limit is 4 MiB/);
  });

  it('may reach the limit, also by equal strings that are stored once', () => {
    expect(encode(Array(LIMIT / 2 - 1).fill(0), name)).to.have.length(LIMIT - 1);
    for (const other of [new Set(), new Date(0)])
      expect(encode([other, Array(100).fill(text)], name)).to.have.length.below(2 * text.length);
  });
});
