import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { LazyDeadlineHeap } from '../../src/node/lazy-deadline-heap.js';

type Step = { readonly do: 'add' | 'delete' | 'change'; readonly which: number; readonly at: number };

describe('deadlines', () => {
  it('match a linear scan as they are advanced, postponed and removed', () => {
    const step = fc.record<Step>({
      do: fc.constantFrom('add', 'delete', 'change', 'change', 'change'),
      which: fc.nat(12),
      at: fc.oneof(fc.nat(50), fc.constant(Infinity)),
    });
    fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const deadlines = new LazyDeadlineHeap<{ deadline: number }>();
        const all = new Map<number, { deadline: number }>();
        for (const { do: what, which, at } of steps) {
          const member = all.get(which);
          if (what === 'add' && member === undefined) {
            const added = { deadline: at };
            all.set(which, added);
            deadlines.add(added);
          } else if (member !== undefined && what === 'delete') {
            all.delete(which);
            deadlines.delete(member);
          } else if (member !== undefined) {
            const isNearer = at < member.deadline;
            member.deadline = at;
            // Only an earlier deadline needs an update.
            if (isNearer) deadlines.update(member);
          }
          expect(deadlines.due(25)).to.deep.equal([...all.values()].filter(({ deadline }) => deadline <= 25));
          expect(deadlines.next).to.equal(Math.min(...[...all.values()].map(({ deadline }) => deadline)));
        }
      }),
    );
  });

  it('that are postponed cost nothing until they reach the top', () => {
    const deadlines = new LazyDeadlineHeap<{ readonly deadline: number }>();
    let checks = 0;
    const at = Array.from({ length: 10_000 }, (_, i) => 1000 + i);
    const members = at.map((_, i) => ({
      get deadline() {
        checks++;
        return at[i] ?? 0;
      },
    }));
    for (const member of members) deadlines.add(member);
    checks = 0;
    for (let turn = 0; turn < 1000; turn++) {
      at[turn] = 1_000_000;
      deadlines.update(members[turn] ?? { deadline: 0 });
      expect(deadlines.next).to.equal(1001 + turn);
    }
    expect(checks).to.be.below(10_000);
  });
});
