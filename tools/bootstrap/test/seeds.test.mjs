import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';

describe('properties', () => {
  it('try the same cases in each run, unless LOL_SEED asks for others', () => {
    const cases = () => {
      const seen = [];
      fc.assert(
        fc.property(fc.nat(), (n) => {
          seen.push(n);
        }),
      );
      return seen;
    };
    expect(fc.readConfigureGlobal().seed).to.equal(Number(process.env.LOL_SEED ?? 1));
    expect(cases()).to.deep.equal(cases());
  });
});
