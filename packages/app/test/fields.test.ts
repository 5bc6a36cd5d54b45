import { inspect } from 'node:util';
import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { asReleased } from '../src/define-app.js';
import { defineApp, Table } from '../src/index.js';
import { encode } from '../src/state/codec.js';
import { hashEncoded } from '../src/state/digest.js';
import { Fields } from '../src/state/fields.js';
import { cloneState, digestOf, splitFields, type StoredState, storeState } from '../src/state/stored-state.js';
import { Transaction } from '../src/state/transaction.js';
import { TestLog } from './support/log.js';

type State = Record<string, unknown>;
const textOf = (value: unknown) => encode(value, () => 'the value');
const listed = (state: State) =>
  textOf(Object.entries(state).map(([name, value]) => [name, value instanceof Table ? [...value] : value]));

function run(stored: StoredState, change: (state: State) => unknown): StoredState {
  const transaction = new Transaction(stored, 'write');
  change(transaction.state);
  return transaction.commit();
}

const CHANGES: ((state: State, a: string, b: string) => unknown)[] = [
  (state, a) => state[a],
  (state, a, b) => (state[a] = b),
  (state, a) => (state[a] = undefined),
  (state, a) => (state[a] = [new Date(1)]),
  (state, a) => (state[a] = new Table()),
  (state, a) => Reflect.deleteProperty(state, a),
  (state, a) => a in state,
  (state, a, b) => state[b] instanceof Table || (state[a] = state[b]),
  (state, a, b) => Array.isArray(state[a]) && !(state[b] instanceof Table) && state[a].push(state[b]),
  (state, a) => Array.isArray(state[a]) && state[a].pop(),
  (state, a, b) => state[a] instanceof Table && state[a].set(b, state[a].size),
  (state, a, b) => ([state[a], state[b]] = [state[b], state[a]]),
];

for (const isSplit of [false, true])
  for (const hasTable of [false, true])
    describe(`${isSplit ? 'split' : 'joined'} fields ${hasTable ? 'beside a table' : 'without a table'}`, () => {
      const initial = (): State => ({ a: 1, b: [2], c: [new Map([[3, 4]])], ...(hasTable && { t: new Table() }) });
      const store = (state: State) => (isSplit ? splitFields(storeState(state)) : storeState(state));

      it('act like a plain object, and their digest depends only on their values', () => {
        const name = fc.constantFrom('a', 'b', 'c', 't', '7');
        const command = fc.array(fc.tuple(fc.constantFrom(...CHANGES), name, name), { maxLength: 3 });
        fc.assert(
          fc.property(fc.array(command), (commands) => {
            const model = initial();
            let stored = store(initial());
            for (const steps of commands) {
              const change = (state: State) => steps.map(([step, a, b]) => step(state, a, b));
              change(model);
              stored = run(stored, change);
              const loaded = { ...cloneState(stored), fields: Fields.from(stored.fields.encoded) };
              for (const each of [stored, loaded]) {
                expect(listed(new Transaction(each, 'read').state)).to.equal(listed(model));
                expect(digestOf(each)).to.equal(digestOf(store(model)));
              }
            }
          }),
          { numRuns: 200 },
        );
      });

      it('can be shown, copied and returned', () => {
        const open = () => new Transaction(store(initial()), 'read').state;
        expect(inspect(open())).to.equal(inspect(initial()));
        expect(listed({ ...open() })).to.equal(listed(initial()));
        if (hasTable) expect(() => textOf(open())).to.throw('is a Table');
        else expect([structuredClone(open()), textOf(open())]).to.deep.equal([initial(), textOf(initial())]);
      });

      it('do not change through a derived object, or once they are frozen', () => {
        const { state } = new Transaction(store(initial()), 'write');
        (Object.create(state) as State).a = 5;
        (Object.defineProperties({}, Object.getOwnPropertyDescriptors(state)) as State).a = 6;
        expect(state.a).to.equal(1);
        Object.seal(state).a = 2;
        expect(() => Object.assign(Object.freeze(state), { a: 3 })).to.throw(TypeError);
        expect(state.a).to.equal(2);
      });

      it('refuse what cannot be stored', () => {
        const changes: ((state: State) => unknown)[] = [
          (state) => (state.a = state),
          (state) => (state.a = () => 1),
          (state) => Object.defineProperty(state, 'a', { get: () => 1 }),
          (state) => Object.defineProperty(state, 'a', { enumerable: false }),
          (state) => Reflect.set(state, Symbol('a'), 1),
          (state) => ((state.t ??= new Table()) as Table).set('k', state.b),
        ];
        for (const change of changes)
          expect(() => run(store(initial()), change))
            .to.throw()
            .with.property('appCode', 'INVALID_VALUE');
      });

      if (isSplit)
        it('are not decoded unless a call uses them', () => {
          const stored = store(initial());
          for (const part of stored.fields.parts.slice(1)) part.decode = () => expect.fail(part.text);
          expect(run(stored, (state) => (state.a = 2)).fields.changedSince(stored.fields)).to.deep.equal(['a']);
        });
    });

describe('the entry that splits the fields in a log of calls', () => {
  it('holds for a replay and for a snapshot, which has a new format', async () => {
    const app = defineApp({
      name: 'prices',
      state: () => ({ count: 0, prices: new Map([['x'.repeat(300), 1]]) }),
      commands: { add: (state) => ++state.count },
    });
    const log = new TestLog(asReleased(app));
    log.call('add');
    expect([log.machine.calls.wantsSplit, (await log.snapshot())[2]]).to.deep.equal([true, 1]);
    log.operate({ type: 'splitFields' });
    expect([log.machine.calls.wantsSplit, (await log.snapshot())[2]]).to.deep.equal([false, 2]);
    for (const other of [log, log.replay(app), await log.restore(app)]) {
      expect(other.call('add')).to.equal(2);
      expect(other.responses.at(-1)).to.deep.equal(log.responses.at(-1));
    }
  });
});

describe('the changed fields of a joined state', () => {
  it('are only those whose value differs', () => {
    const before = storeState({ count: 0, name: 'a', settings: { fee: 1 }, list: [] });
    const after = run(before, (state) => (state.count = (state.list as number[]).push(1)));
    expect(after.fields.changedSince(before.fields)).to.deep.equal(['count', 'list']);
  });
});

describe('any value', () => {
  const kinds = { withDate: true, withMap: true, withSet: true, withBigInt: true, withNullPrototype: true };
  const anything = fc.anything({ ...kinds, withSparseArray: true, key: fc.constantFrom('a', 'b', '1', '\ud800') });

  it('is read exactly by each query, whatever an earlier one has done to its copy', () => {
    const damage = (value: unknown): void => {
      if (typeof value !== 'object' || value === null) return;
      Object.values(value).forEach(damage);
      Object.assign(value, { damaged: true });
    };
    fc.assert(
      fc.property(anything, (part) => {
        for (const value of [part, [part, part], { at: new Date(1), part }]) {
          const stored = storeState({ rows: new Table([['k', value]]) });
          for (let i = 0; i < 3; i++) {
            const row = (new Transaction(stored, 'read').state.rows as Table).get('k');
            expect(textOf(row)).to.equal(textOf(value));
            damage(row);
          }
        }
      }),
    );
  });

  it('has the same digest before and after its encoding', () => {
    fc.assert(
      fc.property(anything, fc.uint8Array(), (part, bytes) => {
        for (const value of [part, [part, part, bytes, Buffer.from(bytes)]])
          expect(hashEncoded(textOf(value), 1, value)).to.equal(hashEncoded(textOf(value), 1));
      }),
      { numRuns: 500 },
    );
  });
});
