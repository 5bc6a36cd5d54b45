import { expect, util } from 'chai';
import fc from 'fast-check';
import { isSameData } from '../same-data.cjs';

const anything = fc.anything({ withBigInt: true, withDate: true, withMap: true, withSet: true, withTypedArray: true });

describe('the comparison of plain data', () => {
  it('reports equality only if chai does', () => {
    const check = (a, b) => {
      if (isSameData(a, b)) expect(util.eql(a, b)).to.equal(true);
    };
    fc.assert(fc.property(anything, anything, check), { numRuns: 1_000 });
    fc.assert(
      fc.property(fc.clone(anything, 2), ([a, b]) => check(a, b)),
      { numRuns: 1_000 },
    );
    // Few values, so that they are nearly the same.
    const { near } = fc.letrec((tie) => ({
      near: fc.oneof(
        { depthSize: 'small' },
        fc.constantFrom(0, -0, NaN, undefined, null, '', '0'),
        fc.array(tie('near'), { maxLength: 2 }),
        fc.dictionary(fc.constantFrom('a', 'b'), tie('near'), { maxKeys: 2 }),
        fc.uint8Array({ maxLength: 1, max: 1 }),
      ),
    }));
    fc.assert(fc.property(near, near, check), { numRuns: 5_000 });
  });

  it('sees that copies of data are the same', () => {
    const data = () => ({
      bytes: [Uint8Array.of(1, 2), Buffer.from('a')],
      more: new Map([['a', { list: [NaN, undefined, null] }]]),
      names: new Set(['a', 'b']),
    });
    expect(isSameData(data(), data())).to.equal(true);
  });

  it('leaves unknown types and cyclic values to chai', () => {
    expect(isSameData(new Date(1), new Date(1))).to.equal(false);
    expect(isSameData({ [Symbol.iterator]: 1 }, { [Symbol.iterator]: 1 })).to.equal(false);
    const endless = () => {
      const list = [];
      list.push(list);
      return list;
    };
    expect(isSameData(endless(), endless())).to.equal(false);
  });
});
