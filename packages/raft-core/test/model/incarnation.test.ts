import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Random } from '../../src/consensus/random.js';
import { storeId } from '../../src/model/ids.js';
import { isRolledBack, lacksStart, nextStart, type StartHistory, trustedHistory } from '../../src/model/incarnation.js';
import { decodeNotes, encodeNotes, MAX_NOTES_BYTES } from '../../src/model/notes.js';

/** The count and the history of a data directory. */
class Store {
  opened = 0;
  incarnation = 0;
  history: StartHistory | undefined;
  readonly #random: Random;

  constructor(seed: number, original?: Store) {
    this.#random = new Random(seed);
    Object.assign(this, original);
  }

  start(meetsPeer: boolean): number {
    Object.assign(
      this,
      nextStart(++this.opened, this.history, () => this.#random.between(0, 1)),
    );
    if (meetsPeer && this.history !== undefined) this.history = { ...this.history, unmet: 0 };
    return this.incarnation;
  }

  isRefusedAfter(seen: number): boolean {
    return isRolledBack(seen, this.incarnation) || lacksStart(this.history?.starts ?? [], seen);
  }
}

describe('the history of starts', () => {
  it('identifies an old copy however often it starts without peer contact', () => {
    const original = new Store(1);
    for (let i = 0; i < 40; i++) original.start(true);
    const copy = new Store(2, original);
    const seen = original.start(true);
    for (let starts = 1; starts <= 1_000; starts++) {
      copy.start(false);
      expect(copy.isRefusedAfter(seen), `start ${starts}`).to.equal(true);
    }
  });

  it('identifies a copy that has no history yet, even if its first starts failed', () => {
    const original = new Store(1);
    original.opened = 5;
    const copy = new Store(2, original);
    const seen = original.start(true);
    copy.opened += 3;
    copy.start(false);
    expect(copy.isRefusedAfter(seen)).to.equal(true);
  });

  it('never rejects the original, whichever of its starts a peer has seen', () => {
    for (let seed = 1; seed <= 30; seed++) {
      const random = new Random(seed);
      const store = new Store(seed);
      const earlier: number[] = [];
      for (let starts = 0; starts < 100; starts++) {
        // A crash may lose the note that a start has met a peer, so every start counts as seen.
        const start = store.start(random.between(0, 30) < seed);
        expect(earlier.filter((seen) => store.isRefusedAfter(seen))).to.deep.equal([]);
        earlier.push(start);
      }
    }
  });

  it('accepts a trusted store, and identifies the other one as a copy', () => {
    const original = new Store(1);
    original.start(true);
    const copy = new Store(2, original);
    for (let i = 0; i < 20; i++) copy.start(true);
    original.history = trustedHistory(original.history);
    const seen = original.start(true);
    expect(original.isRefusedAfter(copy.incarnation)).to.equal(false);
    copy.start(false);
    expect(copy.isRefusedAfter(seen)).to.equal(true);
  });

  it('of many peers fits into the notes beside everything else', () => {
    const most = Number.MAX_SAFE_INTEGER;
    const starts = new Map(Array.from({ length: 99 }, (_, i) => [storeId(String(i).padStart(32, '0')), most]));
    const bytes = encodeNotes({
      ...{ seated: false, late: false, starts, withHistory: starts, copiedAt: most },
      ...{ outdated: true, refusal: 'secondCluster' },
      diverged: { index: most, needed: most, mark: most, expected: most },
    });
    expect(bytes.length).to.be.at.most(MAX_NOTES_BYTES);
    expect(decodeNotes(bytes)).to.deep.include({ refusal: 'secondCluster' });
  });
});
