import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { SharedMaps } from '../../src/model/shared-maps.js';

const KEYS = ['a', 'b', 'c'] as const;
type Change = readonly [key: string, value: number | undefined];

function changed(maps: SharedMaps<string, number>, map: ReadonlyMap<string, number>, [key, value]: Change) {
  return value === undefined ? maps.without(map, key) : maps.with(map, key, value);
}

describe('shared maps', () => {
  const change = fc.tuple(fc.constantFrom(...KEYS), fc.option(fc.nat(2), { nil: undefined }));

  it('behave like ordinary maps and are immutable', () => {
    fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(2), change), { maxLength: 40 }), (steps) => {
        const maps = new SharedMaps<string, number>();
        const shared = KEYS.map(() => maps.empty);
        const own = KEYS.map(() => new Map<string, number>());
        for (const [owner, [key, value]] of steps) {
          const before = shared[owner]!;
          const entries = [...before];
          shared[owner] = changed(maps, before, [key, value]);
          expect([...before]).to.deep.equal(entries);
          if (value === undefined) own[owner]!.delete(key);
          else own[owner]!.set(key, value);
          expect([...shared[owner]]).to.deep.equal([...own[owner]!]);
        }
      }),
    );
  });

  it('forget old maps, and stay shared meanwhile', () => {
    const maps = new SharedMaps<string, number>();
    const first = maps.with(maps.empty, 'a', 0);
    const second = maps.with(first, 'a', 1);
    let groups = [second, second];
    for (let value = 2; value < 200; value++) groups = groups.map((map) => maps.with(map, 'a', value));
    expect(groups[0]).to.equal(groups[1]);
    expect(maps.with(maps.empty, 'a', 0)).to.not.equal(first);
    expect(maps.with(first, 'a', 1)).to.not.equal(second);
  });

  it('are the same object after the same updates', () => {
    const maps = new SharedMaps<string, number>();
    const changes: readonly Change[] = [
      ['a', 1],
      ['b', 2],
      ['a', undefined],
    ];
    let groups = Array.from({ length: 3 }, () => maps.empty);
    for (const each of changes) {
      groups = groups.map((map) => changed(maps, map, each));
      expect(new Set(groups).size).to.equal(1);
    }
    expect([...groups[0]!]).to.deep.equal([['b', 2]]);
    expect(maps.without(groups[0]!, 'b')).to.equal(maps.empty);
  });
});
