import { expect } from 'chai';
import { describe, it } from 'mocha';
import { canonicalState } from '../../src/old-log/canonical.js';
import { decodeState, encodeState, inChunks } from '../../src/old-log/state.js';

const restored = async <T>(state: T): Promise<T> => (await decodeState(inChunks(encodeState(state)))).state as T;
/** How the released builds read a snapshot. */
const asReleased = (bytes: Uint8Array): unknown =>
  (JSON.parse(new TextDecoder().decode(bytes)) as { readonly state: unknown }).state;

class Account {
  balance = 0;
}

describe('the snapshot of a state', () => {
  it('round-trips with any chunk boundaries', async () => {
    const state = { users: [{ name: 'Zoë', age: 1.5 }, null], open: true, empty: {}, text: 'é'.repeat(300_000) };
    expect(await restored(state)).to.deep.equal(state);
    expect(asReleased(encodeState(state, { users: {} }))).to.deep.equal(state);
    for (const value of [0, '', null, undefined]) expect(await restored(value)).to.equal(value);
  });

  it('keeps shared references, in a form that released builds read', async () => {
    const order = { lines: [{ item: 'fig' }] };
    const state = { byId: { a: order }, queue: [order], last: order.lines };
    const back = await restored(state);
    expect(back.queue[0]).to.equal(back.byId.a);
    expect(back.last).to.equal(back.byId.a.lines);
    expect(asReleased(encodeState(state))).to.deep.equal(state);
  });

  it('keeps undefined fields and the order of keys, in a form that released builds read', async () => {
    const user = { email: undefined, name: 'Ann', 7: undefined, phone: undefined, age: 3, city: undefined };
    const state = { users: [user], last: user, ['__proto__']: undefined };
    const back = await restored(state);
    expect(Object.entries(back.users[0]!)).to.deep.equal(Object.entries(user));
    expect(Object.keys(back)).to.deep.equal(Object.keys(state));
    expect(back.last).to.equal(back.users[0]);
    expect(asReleased(encodeState(state))).to.deep.equal(JSON.parse(JSON.stringify(state)));
  });

  it('keeps values that JSON changes, in a form on which released builds fail', async () => {
    const values = [new Map([[1, { a: 2 }]]), new Set([1]), new Date(5), Uint8Array.of(1), NaN, 1n, [undefined]];
    for (const value of values) {
      expect(await restored({ value })).to.deep.equal({ value });
      expect(() => asReleased(encodeState({ value }))).to.throw(SyntaxError);
    }
    const parent = { children: [] as { parent: unknown }[] };
    parent.children.push({ parent });
    const back = await restored(parent);
    expect(back.children[0]?.parent).to.equal(back);
  });

  it('is rejected if it would not round-trip', () => {
    expect(() => encodeState({ users: [new Account()] })).to.throw('state.users[0] is a Account');
    expect(() => encodeState({ users: new Map([['a', new Account()]]) })).to.throw('is a Account');
    expect(() => encodeState({ run: () => 0 })).to.throw('state.run is a function');
  });
});

describe('the canonical form of a state', () => {
  const text = (state: unknown): string => new TextDecoder().decode(canonicalState(state));

  it('is the same before and after a snapshot', async () => {
    const one = { n: 1 };
    const plain = { b: undefined, a: -0, c: [one, one], d: Object.create(null) as object };
    for (const state of [plain, { ...plain, e: new Map([[1n, Buffer.of(1)]]), f: NaN }])
      expect(text(await restored(state))).to.equal(text(state));
    expect(text({ a: 1, b: 2 })).to.equal(text({ b: 2, a: 1 }));
  });

  it('tells different states apart', () => {
    const states = [
      1,
      '1',
      1n,
      [1],
      { 0: 1 },
      [[1]],
      ['1,2'],
      ['1', '2'],
      null,
      NaN,
      new Set([1]),
      new Date(1),
      {},
      [],
    ];
    expect(new Set(states.map(text)).size).to.equal(states.length);
  });

  it('is one constant for large states and cycles', () => {
    const cycle: unknown[] = [];
    cycle.push(cycle);
    expect(text(Array.from({ length: 200_000 }, () => 1))).to.equal(text(cycle));
  });
});
