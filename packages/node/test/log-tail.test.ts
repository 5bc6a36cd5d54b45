import { EntryBatch, EntryKind } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { LogTail } from '../src/archive/log-tail.js';

const entry = (index: number): EntryBatch =>
  EntryBatch.pack(index, 1, 0, [{ kind: EntryKind.Command, session: 0, sequence: 0, payload: Uint8Array.of(index) }]);

describe('LogTail', () => {
  // A node that catches up gives late dates to entries that the archive already has.
  it('returns no entry before the requested one', () => {
    const tail = new LogTail();
    for (const index of [1, 2, 3]) tail.add(entry(index), index * 1_000);
    expect(tail.from(3, Infinity)).to.deep.equal([{ first: 3, bytes: entry(3).bytes, dates: [[3, 3_000]] }]);
  });
});
