import { printableJson } from '@lolraft/cli/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { valueFromJson, valueToJson } from '../src/json-values.js';

describe('the values of an app as JSON', () => {
  it('come back as they were', () => {
    const value = {
      date: new Date(0),
      map: new Map([[1n, new Set([NaN, -Infinity])]]),
      bytes: new Uint8Array([0, 255]),
      lookalikes: [{ $date: 'soon' }, { $object: { $set: 1 } }, { $omitted: 1 }, { $set: 1, other: 2 }],
      text: '\n\x1b\x9b\u202e\u2028\ud800\u{e0041} é',
    };
    const text = printableJson(valueToJson(value));
    expect(text).to.match(/^[ -~é]+$/);
    expect(valueFromJson(JSON.parse(text), (line) => expect.fail(line))).to.deep.equal(value);
  });

  it('treat undefined as JSON.stringify does', () => {
    expect(valueToJson(undefined)).to.equal(null);
    expect(JSON.stringify(valueToJson({ a: undefined, b: [undefined] }))).to.equal('{"b":[null]}');
  });

  it('omit cycles, and values that expand without bounds', () => {
    const cycle: unknown[] = [];
    cycle.push(cycle);
    expect(valueToJson(cycle)).to.deep.equal([{ $omitted: 'a cycle' }]);
    let doubled: unknown = 'x'.repeat(1_000);
    for (let i = 0; i < 60; i++) doubled = [doubled, doubled];
    expect(valueToJson(doubled)).to.deep.equal({ $omitted: 'too large' });
  });

  it('refuse an input whose tag does not fit', () => {
    const inputs = [{ $date: 1 }, { $bigint: 1 }, { $bytes: '?' }, { $map: [1] }, { $omitted: 'a cycle' }];
    for (const input of inputs)
      expect(() => valueFromJson([input], (line) => expect.fail(line))).to.throw('the input has an invalid $');
    for (const $date of ['soon', 'order 7', '04.03.2026'])
      expect(() => valueFromJson({ $date }, (line) => expect.fail(line))).to.throw('$date must be a date');
  });
});
