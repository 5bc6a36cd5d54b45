import { expect } from 'chai';
import { describe, it } from 'mocha';
import { EntryBatch, EntryKind } from '../../src/index.js';
import { cutEntries, StoredEntries } from '../../src/ports/stored-entries.js';

function entries(first: number, count: number, term = 1): Uint8Array {
  const payload = new Uint8Array([1, 2, 3]);
  const proposals = Array.from({ length: count }, (_, i) => ({
    ...{ kind: EntryKind.Command, session: 7, sequence: first + i, payload },
  }));
  return EntryBatch.pack(first, term, 9, proposals).bytes.slice();
}

describe('inspection of stored entries', () => {
  /** The problem of each entry, in order. */
  function problemsOf(first: number, bytes: Uint8Array, walk = new StoredEntries(first)): (string | undefined)[] {
    return cutEntries(bytes).map((piece, i) => walk.judge(first + i, piece).problem);
  }

  it('describes a valid entry', () => {
    const [entry] = cutEntries(entries(5, 1, 2)).map((piece) => new StoredEntries(5).judge(5, piece));
    expect(entry).to.deep.include({ index: 5, problem: undefined });
    expect(entry?.header).to.deep.equal({ term: 2, kind: EntryKind.Command, time: 9, session: 7, sequence: 5 });
  });

  it('continues after a damaged entry and ignores its term', () => {
    const bytes = entries(1, 3);
    const second = cutEntries(bytes)[1] ?? new Uint8Array(0);
    second[20] = 99;
    expect(problemsOf(1, bytes)).to.deep.equal([undefined, 'entry 2 fails its checksum', undefined]);
  });

  it('reports decreasing terms, wrong indexes and malformed entries', () => {
    const walk = new StoredEntries(1);
    expect(problemsOf(1, entries(1, 1, 3), walk)).to.deep.equal([undefined]);
    expect(problemsOf(2, entries(2, 1, 2), walk)).to.deep.equal(['it has term 2 after term 3']);
    expect(problemsOf(3, entries(8, 1, 3), walk)).to.deep.equal(['entry 3 carries index 8']);
    expect(problemsOf(4, entries(4, 2, 3).subarray(0, 60), walk)).to.deep.equal([
      undefined,
      'entry 5 has an impossible length',
    ]);
  });

  it('reports a gap once', () => {
    const walk = new StoredEntries(3);
    expect(walk.missing(3)).to.deep.equal([]);
    expect(walk.missing(5).map(({ index, problem }) => [index, problem])).to.deep.equal([
      [3, 'entries 3 to 4 are missing'],
    ]);
    expect(walk.missing(5)).to.deep.equal([]);
    walk.judge(5, entries(5, 1));
    expect(walk.missing(7).map(({ problem }) => problem)).to.deep.equal(['it is missing']);
    expect(walk.unreadable('the disk is gone')).to.deep.include({
      index: 7,
      problem: 'it cannot be read, nor what follows it: the disk is gone',
    });
  });
});
