import { expect } from 'chai';
import { observeDate } from '../src/state/observe-date.js';
import { ReadSet } from '../src/state/read-set.js';

describe('observing Date in a watched query', () => {
  it('leaves a replaced global and the constructor of dates as they were, also if the query throws', () => {
    const native = Date;
    // Fake timers install such a function, which shares the prototype.
    const fake = Object.assign(function FakeDate() {}, { now: () => 7, prototype: native.prototype });
    const reads = new ReadSet();
    globalThis.Date = fake as unknown as DateConstructor;
    try {
      const query = () => {
        throw new RangeError(`at ${Date.now()}`);
      };
      expect(() => observeDate(reads, query)).to.throw('at 7');
      expect(Date).to.equal(fake);
    } finally {
      globalThis.Date = native;
    }
    expect(reads.usesNow).to.equal(true);
    expect(new Date().constructor).to.equal(native);
  });
});
