import { inspect } from 'node:util';
import { expect } from 'chai';
import fc from 'fast-check';
import { type Key, Table } from '../src/index.js';
import { decodeKey, encodeKey } from '../src/state/keys.js';
import { cloneState, type StoredState, storeState } from '../src/state/stored-state.js';
import { Transaction } from '../src/state/transaction.js';
import { thrown } from './support/log.js';

const string = fc.string({ unit: fc.constantFrom('\0', '\x01', 'a', 'n', 't', '\ud800', '\uffff'), maxLength: 4 });
const number = fc.oneof(
  fc.integer({ min: -3, max: 3 }),
  fc.double({ noNaN: true }).map((value) => value + 0),
);
const tuple = fc.array(fc.oneof(string, number), { maxLength: 3 });

function compare(a: Key, b: Key): number {
  if (typeof a === 'object' && typeof b === 'object') {
    for (let i = 0; i < Math.min(a.length, b.length); i++) if (a[i] !== b[i]) return compare(a[i]!, b[i]!);
    return Math.sign(a.length - b.length);
  }
  if (typeof a !== typeof b) return typeof a === 'number' ? -1 : 1;
  return a < b ? -1 : a > b ? 1 : 0;
}

describe('keys', () => {
  for (const [kind, key] of Object.entries({ strings: string, numbers: number, tuples: tuple }))
    it(`that are ${kind} keep their value and their order`, () => {
      fc.assert(
        fc.property<[Key, Key]>(key, key, (a, b) => {
          expect(decodeKey(encodeKey(a))).to.deep.equal(a);
          expect(compare(encodeKey(a), encodeKey(b))).to.equal(compare(a, b));
        }),
        { numRuns: 1_000 },
      );
    });

  it('of other types are refused', () => {
    for (const key of [undefined, null, NaN, 1n, new Date(), {}, [['a']], 'x'.repeat(5_000)])
      expect(thrown(() => new Table().set(key as string, 1)).appCode).to.equal('INVALID_KEY');
  });
});

describe('a table', () => {
  it('scans the range that all of its bounds allow', () => {
    const optional = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined, freq: 2 });
    const range = fc.record({
      from: optional(string),
      to: optional(string),
      after: optional(string),
      prefix: optional(string),
      reverse: fc.boolean(),
      limit: optional(fc.nat(5)),
    });
    fc.assert(
      fc.property(fc.uniqueArray(string), range, (keys, bounds) => {
        const { from, to, after, prefix, reverse, limit } = bounds;
        const expected = keys
          .filter((key) => key >= (from ?? '') && key.startsWith(prefix ?? ''))
          .filter(
            (key) => (to === undefined || key < to) && (after === undefined || (reverse ? key < after : key > after)),
          )
          .sort();
        const table = new Table(keys.map((key) => [key, 0]));
        expect([...table.keys(bounds)]).to.deep.equal((reverse ? expected.reverse() : expected).slice(0, limit));
      }),
      { numRuns: 1_000 },
    );
  });

  it('finds tuples by their first parts', () => {
    const keys: [string, number][] = [
      ['an', 1],
      ['ann', -1],
      ['ann', 2],
      ['ann', 10],
      ['ann\0', 1],
      ['anna', 1],
    ];
    const table = new Table(keys.map((key) => [key, 0]));
    expect([...table.keys({ prefix: ['ann'] })]).to.deep.equal(keys.slice(1, 4));
    expect([...table.keys({ prefix: ['ann'], from: ['ann', 0], reverse: true })]).to.deep.equal([keys[3], keys[2]]);
  });

  it('refuses a range with an unknown option or a wrong limit', () => {
    expect(() => [...new Table().keys({ prefx: 'a' } as object)]).to.throw('did you mean prefix');
    expect(() => [...new Table().keys({ limit: -1 })]).to.throw('limit must be');
  });

  it('may lose and gain rows during a scan', () => {
    const table = new Table(Array.from({ length: 200 }, (_, key) => [key, key]));
    const seen: number[] = [];
    for (const key of table.keys()) {
      seen.push(key);
      table.delete(key);
      if (key === 0) table.set(500, 0);
    }
    expect(seen).to.have.lengthOf(201);
    expect(table.size).to.equal(0);
  });
});

describe('a transaction', () => {
  type Row = { n: number };
  const rowsIn = (stored: StoredState) => {
    const transaction = new Transaction(stored, 'read');
    return new Map(transaction.state.rows as Table<number, Row>);
  };

  it('acts like a Map, and changes nothing unless it commits; a clone never changes', () => {
    const step = fc.tuple(fc.constantFrom('set', 'set', 'delete', 'change', 'scan', 'clear'), fc.nat(40), fc.nat(9));
    fc.assert(
      fc.property(fc.array(fc.tuple(fc.array(step, { maxLength: 30 }), fc.boolean())), (transactions) => {
        let stored = storeState({ rows: new Table() });
        let model = new Map<number, Row>();
        const clones: [StoredState, Map<number, Row>][] = [];
        for (const [steps, commits] of transactions) {
          if (steps.length % 3 === 0) clones.push([cloneState(stored), model]);
          const transaction = new Transaction(stored, 'write');
          const draft = structuredClone(model);
          for (const rows of [transaction.state.rows as Table<number, Row>, draft])
            for (const [action, key, n] of steps) {
              if (action === 'set') rows.set(key, { n });
              else if (action === 'delete') rows.delete(key);
              else if (action === 'change' && rows.has(key)) rows.get(key)!.n += n;
              else if (action === 'scan') for (const row of rows.values()) row.n++;
              else if (action === 'clear' && n === 0) rows.clear();
            }
          expect((transaction.state.rows as Table).size).to.equal(draft.size);
          if (commits) [stored, model] = [transaction.commit(), draft];
          transaction.end();
          expect(rowsIn(stored)).to.deep.equal(model);
        }
        for (const [clone, rows] of clones) expect(rowsIn(clone)).to.deep.equal(rows);
      }),
    );
  });

  it('stores each change of a state that has no objects', () => {
    type State = { a?: number; b?: string; c?: undefined; rows: Table<Key> };
    const changes: ((state: State) => unknown)[] = [
      (state) => (state.a = -0),
      (state) => (state.c = undefined),
      (state) => delete state.b,
      (state) => delete state.a && (state.a = 0),
      (state) => (state.rows = new Table([[1, 1]])),
      (state) => state.rows.set(1, 1),
    ];
    for (const change of changes) {
      const initial = () => ({ a: 0, b: 'x', rows: new Table() });
      const transaction = new Transaction(storeState(initial()), 'write');
      const expected = initial();
      for (const state of [transaction.state, expected]) change(state as State);
      const [stored, fresh] = [transaction.commit(), storeState(expected)];
      expect([stored.fields, rowsIn(stored)]).to.deep.equal([fresh.fields, rowsIn(fresh)]);
    }
  });

  it('does not share rows with a table that the app keeps', () => {
    const kept = new Table<number, Row>([[1, { n: 1 }]]);
    const stored = storeState({ rows: kept });
    kept.set(2, { n: 2 }).get(1)!.n = 5;
    expect(rowsIn(stored)).to.deep.equal(new Map([[1, { n: 1 }]]));
  });
});

describe('a Table as an object', () => {
  it('shows its first rows in console.log', () => {
    expect(inspect({ table: new Table([['a', 1]]) })).to.equal("{ table: Table(1) { 'a' => 1 } }");
    expect(inspect(new Table(), { showProxy: true })).to.include('Table');
    const large = new Table(Array.from({ length: 150 }, (_, i) => [i, i]));
    expect(inspect(large)).to.match(/^Table\(150\) \{.* 99 => 99\s\} and more rows$/s);
  });

  it('has no subclass', () => {
    expect(() => new (class extends Table {})()).to.throw('cannot have a subclass');
  });
});
