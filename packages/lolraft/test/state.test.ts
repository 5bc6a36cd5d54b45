import { expect } from 'chai';
import { describe, it } from 'mocha';
import { decodeState, encodeState, inSlices } from '../src/class-app/state.js';

describe('a state as JSON', () => {
  it('comes back as it was, in whatever pieces', async () => {
    const state = { users: [{ name: 'Zoë', age: 1.5 }, null], open: true, empty: {}, text: 'é'.repeat(300_000) };
    expect(await decodeState(inSlices(encodeState(state)))).to.deep.equal(state);
    for (const value of [0, '', null, undefined]) expect(await decodeState([encodeState(value)])).to.equal(value);
  });

  it('is refused where it would come back as something else', () => {
    class Account {
      balance = 0;
    }
    for (const [value, what] of [
      [new Map(), 'a Map'],
      [new Date(), 'a Date'],
      [new Account(), 'a Account'],
      [new Uint8Array(1), 'a Uint8Array'],
      [NaN, 'NaN'],
      [1n, 'a bigint'],
      [() => 0, 'a function'],
      [[undefined], 'undefined in an array'],
    ] as const) {
      expect(() => encodeState({ users: value }), what).to.throw(`is ${what}, which JSON does not bring back`);
      expect(() => encodeState(value), what).to.throw('the state cannot be kept');
    }
  });
});
