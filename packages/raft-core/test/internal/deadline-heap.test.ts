import { expect } from 'chai';
import { describe, it } from 'mocha';
import { DeadlineHeap } from '../../src/internal/deadline-heap.js';

describe('DeadlineHeap', () => {
  it('lists the items that are due, and keeps them', () => {
    const heap = new DeadlineHeap();
    for (const at of [5, 1, 4, 2, 3]) heap.put({ at, slot: -1 }, at);
    expect(heap.due(3).map(({ at }) => at)).to.have.members([1, 2, 3]);
    expect([heap.size, heap.first?.at]).to.deep.equal([5, 1]);
  });
});
