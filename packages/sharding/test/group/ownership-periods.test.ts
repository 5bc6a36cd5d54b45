import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { RangeOwnership, type KeyRange, type Order, type Position, watchCoverageOf } from '../../src/index.js';
import { ALL_KEYS } from '../../src/keys/key-range.js';

/** A group whose app only counts and records its changes. */
class Group {
  ownership: RangeOwnership;
  now = 0;
  oldest = 0;
  /** Key and mark of each change. */
  readonly changes: [string, number][] = [];
  #index = 0;

  constructor(isFirst: boolean) {
    this.ownership = new RangeOwnership({ held: isFirst ? [ALL_KEYS] : [], last: 0 });
  }

  change(key: string): boolean {
    if (!this.ownership.serves(key)) return false;
    this.changes.push([key, ++this.now]);
    return true;
  }

  give(order: Order): void {
    const parts = {
      exportKeys: () => ({ bytes: new Uint8Array() }),
      importKeys: () => undefined,
      marks: () => ({ now: this.now, oldest: this.oldest }),
    };
    this.ownership.obey(order, new Uint8Array(), parts, { index: ++this.#index, time: 0 });
    this.ownership = new RangeOwnership(JSON.parse(JSON.stringify(this.ownership.freeze())));
  }

  coverage(keys: KeyRange, position: Position) {
    return watchCoverageOf(this.ownership.serving(), keys, position, this.now);
  }
}

/** Moves a range, as the hosts do. */
function move(id: number, range: KeyRange, groups: ReadonlyMap<string, Group>, from: string, to: string): void {
  const [source, target] = [groups.get(from)!, groups.get(to)!];
  source.give({ type: 'leave', move: id, range });
  target.give({ type: 'come', move: id, range });
  source.give({ type: 'round', move: id, round: 1, isLast: true, to });
  target.now = Math.max(target.now, source.now);
  for (const round of [0, 1]) target.give({ type: 'put', move: id, round, from: range.from, ranges: [], time: 0 });
  target.give({ type: 'take', move: id, round: 1 });
  source.give({ type: 'sweep', move: id });
}

/** All changes that a watcher receives if it follows the keys from a position. */
function follow(groups: ReadonlyMap<string, Group>, keys: KeyRange, at: string, position: Position): string[] {
  const group = groups.get(at)!;
  const coverage = group.coverage(keys, position);
  if (coverage.type !== 'here') throw new Error(`${at} has lost ${JSON.stringify([keys, position])}`);
  const { after, gone } = coverage;
  const received = group.changes.flatMap(([key, mark]) =>
    mark > after && mark <= (gone?.at ?? Infinity) && key >= keys.from && (keys.to === undefined || key < keys.to)
      ? [`${key} ${at} ${mark}`]
      : [],
  );
  if (gone === undefined) return received;
  const rest: KeyRange[] = [{ from: keys.from, to: gone.from }];
  if (gone.to !== undefined) rest.push({ from: gone.to, to: keys.to });
  return [
    ...received,
    ...rest.flatMap((part) =>
      part.to !== undefined && part.to <= part.from ? [] : follow(groups, part, at, { mark: gone.at }),
    ),
    ...follow(groups, { from: gone.from, to: gone.to }, gone.group, { move: gone.move }),
  ];
}

const KEYS = ['a', 'b', 'c', 'd'];
const range = fc
  .tuple(fc.constantFrom('', 'b', 'c', 'd'), fc.constantFrom('b', 'c', 'd', undefined))
  .filter(([from, to]) => to === undefined || from < to)
  .map(([from, to]) => ({ from, to }));
const step = fc.oneof(
  fc.record({ key: fc.constantFrom(...KEYS) }),
  fc.record({ range, to: fc.constantFrom('one', 'two', 'three') }),
);

describe('a watcher that follows keys from group to group', () => {
  it('receives each change once and in order per key, from any start position', () => {
    fc.assert(
      fc.property(fc.array(step, { maxLength: 40, size: 'max' }), fc.nat(40), range, (steps, begin, keys) => {
        const groups = new Map(['one', 'two', 'three'].map((id) => [id, new Group(id === 'one')] as const));
        const made: string[] = [];
        let from: [KeyRange, string, number][] = [[keys, 'one', 0]];
        for (const [i, each] of steps.entries()) {
          if (i === begin) {
            made.length = 0;
            from = [];
            for (const [id, group] of groups)
              for (const held of group.ownership.serving().held) {
                const first = held.from > keys.from ? held.from : keys.from;
                const ends = [held.to, keys.to].filter((to) => to !== undefined).sort();
                if (ends[0] === undefined || first < ends[0]) from.push([{ from: first, to: ends[0] }, id, group.now]);
              }
          }
          if ('key' in each) {
            for (const [id, group] of groups)
              if (group.change(each.key) && each.key >= keys.from && (keys.to === undefined || each.key < keys.to))
                made.push(`${each.key} ${id} ${group.now}`);
            continue;
          }
          const source = [...groups].find(([, { ownership }]) => ownership.serves(each.range));
          if (source !== undefined && source[0] !== each.to) move(i + 1, each.range, groups, source[0], each.to);
        }
        const received = from.flatMap(([part, at, mark]) => follow(groups, part, at, { mark }));
        for (const key of KEYS) {
          const ofKey = (line: string): boolean => line.startsWith(key);
          expect(received.filter(ofKey)).to.deep.equal(made.filter(ofKey));
        }
      }),
      { numRuns: 2_000 },
    );
  });

  it('waits for a lagging replica, and learns if history is lost', () => {
    const groups = new Map([
      ['one', new Group(true)],
      ['two', new Group(false)],
    ]);
    const [one, two] = [groups.get('one')!, groups.get('two')!];
    one.change('a');
    expect(two.coverage({ from: 'a' }, { move: 7 })).to.deep.equal({ type: 'later' });
    expect(two.coverage({ from: 'a' }, { mark: 1 })).to.deep.equal({ type: 'later' });
    move(7, { from: 'm' }, groups, 'one', 'two');
    expect(two.coverage({ from: 'z' }, { move: 7 })).to.deep.equal({ type: 'here', after: 1, gone: undefined });
    expect(two.coverage({ from: 'a' }, { move: 7 }), 'keys that were never here').to.deep.equal({ type: 'lost' });
    for (let i = 0; i < 5; i++) two.change('z');
    expect(two.coverage({ from: 'z' }, { mark: 0 }), 'before they came').to.deep.equal({ type: 'lost' });
    two.oldest = 3;
    move(9, { from: 'b', to: 'c' }, groups, 'one', 'two');
    expect(two.coverage({ from: 'z' }, { move: 7 }), 'forgotten').to.deep.equal({ type: 'lost' });
    expect(two.coverage({ from: 'z' }, { mark: 4 })).to.deep.equal({ type: 'here', after: 4, gone: undefined });
  });
});
