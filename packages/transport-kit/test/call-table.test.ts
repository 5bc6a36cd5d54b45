import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { CallTable } from '../src/call-table.js';

describe('the call table', () => {
  it('holds each call until it is deleted, for any ids', () => {
    const near = fc.nat(40);
    // Ids that are likely to collide.
    const alike = fc.nat(40).map((n) => n * 4_096 + 3);
    const far = fc.maxSafeNat();
    const ids = fc.array(fc.oneof(near, near, alike, far), { maxLength: 2_000, size: 'max' });
    fc.assert(
      fc.property(ids, (steps) => {
        const table = new CallTable<{ readonly id: number }>();
        const open = new Map<number, { readonly id: number }>();
        for (const id of steps) {
          expect(table.get(id)).to.equal(open.get(id));
          if (open.has(id)) {
            open.delete(id);
            expect(table.delete(id)).to.equal(true);
            expect(table.delete(id)).to.equal(false);
          } else {
            const call = { id };
            table.add(call);
            open.set(id, call);
          }
          expect(table.size).to.equal(open.size);
        }
        for (const [id, call] of open) expect(table.get(id)).to.equal(call);
        expect(table.values()).to.deep.equal([...open.values()].sort((a, b) => a.id - b.id));
        table.clear();
        expect(table.values()).to.deep.equal([]);
      }),
    );
  });

  it('probes few slots, even with many consecutive ids', () => {
    const table = new CallTable<{ readonly id: number }>();
    let probes = 0;
    const callOf = (number: number) => ({
      get id() {
        probes++;
        return number;
      },
    });
    const open = 1_000;
    for (let id = 1; id <= open; id++) table.add(callOf(id));
    probes = 0;
    const rounds = 10_000;
    for (let id = 1; id <= rounds; id++) {
      table.delete(id);
      table.add(callOf(id + open));
    }
    expect(probes / rounds).to.be.below(6);
  });
});
