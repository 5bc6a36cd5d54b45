import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { SequenceMap } from '../../src/sessions/sequence-map.js';

describe('values by sequence numbers', () => {
  it('are ordered by insertion, not by number', () => {
    const map = new SequenceMap([3, 1, 4, 2, 5].map((n) => [n, n] as const));
    expect([...map.keys()]).to.deep.equal([3, 1, 4, 2, 5]);
    expect(Array.from({ length: 6 }, () => map.takeOldest())).to.deep.equal([3, 1, 4, 2, 5, undefined]);
  });

  it('match a Map under any additions and removals', () => {
    const step = fc.tuple(fc.constantFrom('add', 'add', 'add', 'oldest', 'upTo'), fc.nat(30));
    fc.assert(
      fc.property(fc.array(step, { maxLength: 120, size: 'max' }), (steps) => {
        const map = new SequenceMap<string>();
        const model = new Map<number, string>();
        for (const [i, [what, sequence]] of steps.entries()) {
          expect([map.has(sequence), map.get(sequence)]).to.deep.equal([model.has(sequence), model.get(sequence)]);
          if (what !== 'add') {
            const keys = [...model.keys()];
            const key = what === 'oldest' ? (keys[0] ?? NaN) : Math.min(...keys.filter((n) => n <= sequence));
            expect(what === 'oldest' ? map.takeOldest() : map.takeUpTo(sequence)).to.equal(model.get(key));
            model.delete(key);
          } else if (!model.has(sequence)) {
            map.add(sequence, String(i));
            model.set(sequence, String(i));
          }
          expect([map.size, ...map].join()).to.equal([model.size, ...model].join());
        }
        const visited: string[] = [];
        map.forEach((value) => visited.push(value));
        expect([visited, [...map.values()]]).to.deep.equal([[...model.values()], [...model.values()]]);
      }),
    );
  });
});
