import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { decodeState } from '../../src/machine/snapshot/decode-state.js';
import { execute } from '../../src/machine/state/machine.js';
import { usedMemory } from '../support/memory.js';
import { put } from '../support/requests.js';
import { inPieces, largeStore, stateBytes } from '../support/states.js';

/** The size of the heap varies by about 250 kB between collections, which is 1% of so many views. */
const VIEWS = 12_000;

/** The memory that one view retains. */
function bytesOfView(view: () => unknown): number {
  const views: unknown[] = [view()];
  const before = usedMemory();
  for (let i = 0; i < VIEWS; i++) views.push(view());
  const bytes = (usedMemory() - before) / VIEWS;
  expect(views).to.have.lengthOf(VIEWS + 1);
  return bytes;
}

/** Less than any page of a tree has. */
const VIEW_BYTES = 2_048;

describe('the cost of a snapshot', function () {
  this.timeout(300_000);

  it('to take is the same for a hundred thousand keys as for a thousand: no part of the state is copied', () => {
    const app = new KvsApp();
    const { store } = app;
    execute(store, { type: 'setRetention', revisions: 1_000, bytes: 2 ** 40 });
    for (const size of [1_000, 100_000]) {
      for (let i = store.size; i < size; i++) execute(store, put(`key/${String(i).padStart(9, '0')}`));
      expect(
        bytesOfView(() => store.clone()),
        `at ${size} keys`,
      ).to.be.below(VIEW_BYTES);
      expect(
        bytesOfView(() => app.snapshot()),
        `at ${size} keys, as the app does`,
      ).to.be.below(VIEW_BYTES);
    }
    expect(store.size).to.equal(100_000);
  });

  it('to read is paid piece by piece: the encoding is lazy', () => {
    const app = new KvsApp();
    const source = app.snapshot();
    const pieces = source.read() as Iterable<Uint8Array>;
    let pulls = 0;
    for (const piece of pieces) {
      pulls++;
      expect(piece.length).to.be.above(0);
      break;
    }
    expect(pulls).to.equal(1);
    source.release?.();
    expect(() => source.read(), 'a view that was let go').to.throw('closed');
  });

  it('to install is paid in slices, even if the bytes arrive without a pause', async () => {
    const bytes = stateBytes(largeStore(50_000));
    let turns = 0;
    const others = setInterval(() => turns++, 1);
    const store = await decodeState(inPieces(bytes, bytes.length));
    clearInterval(others);
    expect(store.size).to.equal(50_000);
    // The install takes about 50 ms, in slices of 10 ms. Without slices, the event loop would get no turn.
    expect(turns).to.be.above(2);
  });
});
