import { expect } from 'chai';
import { describe, it } from 'mocha';
import { type LockCall, lockCallProblems } from '../../src/history/lock-calls.js';

const WAITER: LockCall = { client: 'c', name: 'a', permits: 1, weight: 1, mayFail: false, isOrdered: true };
const READER = { permits: Infinity };

function held(token: number, from: number, to: number, rest: Partial<LockCall> = {}, session?: string): LockCall {
  return { ...WAITER, hold: { token, from, to, session }, ...rest };
}

const broken = (...calls: LockCall[]): string =>
  lockCallProblems(calls)
    .map((text) => text.split(':')[0])
    .join();

describe('a history of calls for locks', () => {
  it('has holders that overlap only if they fit together', () => {
    expect(broken(held(1, 0, 5), held(2, 5, 9), held(1, 3, 8, { name: 'b' }))).to.equal('');
    expect(broken(held(1, 0, 6), held(2, 5, 9))).to.equal('exclusion');
    expect(broken(held(1, 0, 6, READER), held(1, 5, 9, READER))).to.equal('');
    expect(broken(held(1, 0, 6, READER), held(2, 5, 9))).to.equal('exclusion');
    const three = [1, 2, 3].map((token) => held(token, token, 9, { permits: 3 }));
    expect(broken(...three)).to.equal('');
    expect(broken(...three, held(4, 4, 9, { permits: 3 }))).to.equal('exclusion');
    expect(broken(held(1, 0, 6, { permits: 3 }), held(2, 5, 9, { permits: 4 }))).to.equal('exclusion');
  });

  it('has growing tokens', () => {
    expect(broken(held(1, 0, 4), held(1, 5, 9))).to.equal('fencing');
    expect(broken(held(2, 0, 4), held(1, 5, 9, { client: 'd' }))).to.equal('fencing');
  });

  it('keeps the order of each client', () => {
    expect(broken(held(2, 5, 9), held(1, 0, 4, READER))).to.equal('order');
    expect(broken(held(2, 5, 9), held(1, 0, 4, { client: 'd' }))).to.equal('');
    expect(broken(held(2, 5, 9), held(1, 0, 4, { isOrdered: false }))).to.equal('');
    expect(broken(held(2, 5, 9, READER, 's'), held(1, 0, 4, READER, 's'))).to.equal('order');
    expect(broken(held(2, 5, 9, READER, 't'), held(1, 0, 4, READER, 's'))).to.equal('');
  });

  it('serves each waiter that has no limit', () => {
    expect(broken(WAITER)).to.equal('service');
    expect(broken({ ...WAITER, mayFail: true })).to.equal('');
  });
});
