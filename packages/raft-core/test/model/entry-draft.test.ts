import { expect } from 'chai';
import fc from 'fast-check';
import { describe, it } from 'mocha';
import { EntryBatch } from '../../src/model/entry-batch.js';
import { EntryCursor } from '../../src/model/entry-cursor.js';
import { EntryDraft } from '../../src/model/entry-draft.js';
import { ENTRY_HEADER_BYTES, EntryKind, type Proposal } from '../../src/model/entry.js';

const proposal: fc.Arbitrary<Proposal> = fc.record({
  kind: fc.constantFrom(EntryKind.Noop, EntryKind.Command, EntryKind.Configuration, EntryKind.Session),
  session: fc.maxSafeNat(),
  sequence: fc.maxSafeNat(),
  window: fc.integer({ min: 0, max: 9 }),
  payload: fc.uint8Array({ maxLength: 40 }),
});
const command = (bytes: number, value = 0): Proposal => ({
  kind: EntryKind.Command,
  session: 0,
  sequence: 0,
  payload: new Uint8Array(bytes).fill(value),
});

describe('EntryDraft', () => {
  it('gives the same entries as EntryBatch.pack on every reuse', () => {
    const draft = new EntryDraft();
    fc.assert(
      fc.property(fc.array(proposal, { minLength: 1, maxLength: 8 }), fc.nat(), (list, nat) => {
        const count = 1 + (nat % list.length);
        draft.clear();
        for (const each of list) draft.add(each);
        const packed = EntryBatch.pack(7, 3, 99, list.slice(0, count));
        const placed = draft.place(count, 7, 3, 99);
        expect(placed.bytes).to.deep.equal(packed.bytes);
        expect([placed.firstIndex, placed.lastIndex]).to.deep.equal([7, 6 + count]);
        placed.verify();
      }),
    );
  });

  it('shares no memory, neither with payloads nor with batches', () => {
    const draft = new EntryDraft();
    const payload = Uint8Array.of(1);
    draft.add({ ...command(0), payload });
    payload.fill(2);
    const batch = draft.place(1, 1, 1, 0);
    draft.clear();
    draft.add(command(1, 3));
    expect(batch.payload(1)).to.deep.equal(Uint8Array.of(1));
    batch.verify();
  });

  it('lets drafts take turns with a large buffer, which reaches no batch and no other open draft', () => {
    const drafts = [new EntryDraft(), new EntryDraft()];
    const placed: [EntryBatch, Proposal][] = [];
    for (let turn = 0; turn < 4; turn++) {
      // Each turn is shorter, so the buffer has old bytes behind it.
      const proposals = drafts.map((_, i) => command(600_000 - 100_000 * turn, 1 + 2 * turn + i));
      for (const [i, draft] of drafts.entries()) {
        const payload = proposals[i]!.payload.slice();
        draft.add({ ...proposals[i]!, payload });
        payload.fill(0xff);
      }
      for (const [i, draft] of drafts.entries()) {
        placed.push([draft.place(1, 1, 1, 0), proposals[i]!]);
        draft.clear();
      }
    }
    for (const [batch, each] of placed)
      expect(Buffer.compare(batch.bytes, EntryBatch.pack(1, 1, 0, [each]).bytes)).to.equal(0);
  });

  it('counts the entries that begin within a byte limit', () => {
    const draft = EntryDraft.of([command(10), command(10), command(10)]);
    const size = ENTRY_HEADER_BYTES + 10;
    const counts = [-1, 0, 1, size, size + 1, 2 * size + 1, 9999].map((bytes) => draft.countWithin(bytes));
    expect(counts).to.deep.equal([0, 0, 1, 1, 2, 3, 3]);
  });

  it('drops the entries that a filter rejects', () => {
    const draft = EntryDraft.of([command(1, 1), command(2, 2), command(3, 3), command(4, 4)]);
    draft.filter((at) => at % 2 === 1);
    const batch = draft.place(draft.count, 5, 1, 0);
    expect([batch.payload(5), batch.payload(6)]).to.deep.equal([command(2, 2).payload, command(4, 4).payload]);
    expect([draft.count, draft.byteLength]).to.deep.equal([2, batch.byteLength]);
  });

  it('takes large commands after small ones', () => {
    const draft = EntryDraft.of([command(1, 1), command(1_000_000, 2), command(3, 3)]);
    draft.clear();
    for (const bytes of [1, 1_000_000, 3]) draft.add(command(bytes, 4));
    const batch = draft.place(3, 1, 1, 0);
    expect([1, 2, 3].map((index) => batch.payload(index).every((byte) => byte === 4))).to.deep.equal([
      true,
      true,
      true,
    ]);
  });
});

describe('EntryCursor', () => {
  it('shows each entry as the batch has it', () => {
    fc.assert(
      fc.property(fc.array(proposal, { minLength: 1, maxLength: 8 }), (list) => {
        const batch = EntryBatch.pack(7, 3, 99, list);
        const cursor = new EntryCursor(batch);
        for (; cursor.index <= batch.lastIndex; cursor.index++) {
          const { index, term, kind, time, session, sequence, window, payload } = cursor;
          expect({ index, term, kind, time, session, sequence, window, payload }).to.deep.equal(batch.entry(index));
        }
      }),
    );
  });
});
