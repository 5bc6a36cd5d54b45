import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import type { Change, RevisionChanges } from '../../src/watch/changes.js';
import { creditOf } from '../../src/watch/protocol.js';
import { type FeedOptions, WatchFeed } from '../../src/watch/watch-feed.js';

const WINDOW = 256 * 1024;
const OPTIONS: FeedOptions = {
  range: { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) },
  previous: false,
  only: undefined,
};

function change(revision: number, i: number, bytes: number): Change {
  const key = Uint8Array.of(i);
  const kv = { key, value: new Uint8Array(bytes), createRevision: 1, modRevision: revision, version: 1, lease: 0 };
  return { type: 'put', revision, ...kv, prevKv: undefined };
}

/** A fake node that sends events while it has credit, in parts of any size, with occasional progress notifications. */
class FakeNode {
  readonly #truth: readonly RevisionChanges[];
  readonly #feed: WatchFeed;
  credit: number;
  #revision: number;
  #sent = 0;

  constructor(truth: readonly RevisionChanges[], feed: WatchFeed) {
    this.#truth = truth;
    this.#feed = feed;
    const { from, credit } = feed.begin();
    this.#revision = from;
    this.credit = credit;
  }

  send(most: number): void {
    const next = this.#truth.find(({ revision }) => revision >= this.#revision);
    if (next === undefined) {
      this.notice();
      return;
    }
    if (next.revision > this.#revision) this.#sent = 0;
    this.#revision = next.revision;
    const changes: Change[] = [];
    while (this.credit > 0 && changes.length < most && this.#sent < next.changes.length) {
      const one = next.changes[this.#sent++]!;
      this.credit -= creditOf(one);
      changes.push(one);
    }
    if (changes.length === 0) return;
    const more = this.#sent < next.changes.length;
    if (!more) {
      this.#revision++;
      this.#sent = 0;
    }
    this.#feed.receive({ ids: [1], revision: next.revision, changes, more, end: undefined });
  }

  /** Sends a progress notification. */
  notice(): void {
    this.#feed.receive({ ids: [1], revision: this.#revision - 1, changes: [], more: false, end: undefined });
  }
}

type Step = { readonly tell: number } | { readonly does: 'notice' | 'break' | 'read' };

describe('the feed of a watch', function () {
  this.timeout(300_000);

  it('is complete and in order wherever streams break, and buffers at most one window', async () => {
    const revisions = fc.array(fc.array(fc.constantFrom(10, 1_000, 100_000), { minLength: 1, maxLength: 5 }), {
      maxLength: 30,
      size: 'max',
    });
    const step: fc.Arbitrary<Step> = fc.oneof(
      { weight: 6, arbitrary: fc.record({ tell: fc.integer({ min: 1, max: 4 }) }) },
      { weight: 6, arbitrary: fc.record({ does: fc.constantFrom('notice', 'break', 'read', 'read', 'read') }) },
    );
    let waited = 0;
    await fc.assert(
      fc.asyncProperty(revisions, fc.array(step, { maxLength: 150, size: 'max' }), async (sizes, steps) => {
        const truth = sizes.map((each, i) => ({
          revision: 2 + 2 * i,
          changes: each.map((bytes, key) => change(2 + 2 * i, key, bytes)),
        }));
        let node: FakeNode | undefined;
        const feed = new WatchFeed(OPTIONS, 2, (credit) => {
          if (node !== undefined) node.credit += credit;
        });
        node = new FakeNode(truth, feed);
        const read: RevisionChanges[] = [];
        let reading: Promise<void> | undefined;
        const readOne = async (): Promise<void> => {
          read.push(await feed.next());
          reading = undefined;
        };
        const unread = (): number => {
          let bytes = 0;
          for (const { revision, changes } of truth)
            if (revision > feed.revision && revision < feed.begin().from)
              for (const one of changes) bytes += creditOf(one);
          return bytes;
        };
        for (const one of steps) {
          if ('tell' in one) {
            if (node.credit <= 0) waited++;
            node.send(one.tell);
          } else if (one.does === 'notice') node.notice();
          else if (one.does === 'break') {
            // One revision may be larger than the window.
            expect(unread()).to.be.below(WINDOW + 5 * 101_000);
            node = new FakeNode(truth, feed);
          } else {
            reading ??= readOne();
            await Promise.resolve();
          }
        }
        for (let i = 0; read.length < truth.length; i++) {
          expect(i, 'it goes on').to.be.below(10_000);
          node.send(3);
          reading ??= readOne();
          await Promise.resolve();
          await Promise.resolve();
        }
        expect(read.map(({ revision }) => revision)).to.deep.equal(truth.map(({ revision }) => revision));
        for (const [i, { changes }] of read.entries())
          expect(changes.every((each, k) => each === truth[i]?.changes[k]) && changes.length).to.equal(
            truth[i]?.changes.length,
          );
      }),
      { numRuns: 500 },
    );
    expect(waited).to.be.above(50);
  });

  it('rejects a repeated or incomplete revision', () => {
    const feed = new WatchFeed(OPTIONS, 5, () => undefined);
    feed.begin();
    const tell =
      (revision: number, more = false) =>
      (): void =>
        feed.receive({ ids: [1], revision, changes: [change(revision, 1, 1)], more, end: undefined });
    expect(tell(4)).to.throw('revision 4');
    expect(tell(6, true)).not.to.throw();
    expect(tell(7)).to.throw('revision 7');
    // The rest of revision 6 is still to come, whatever a node says.
    feed.receive({ ids: [1], revision: 8, changes: [], more: false, end: undefined });
    expect(tell(6)).not.to.throw();
    expect(tell(6)).to.throw('revision 6');
  });

  it('reports progress if the reader wants it', async () => {
    const feed = new WatchFeed(OPTIONS, 5, () => undefined);
    feed.wantsProgress = true;
    feed.begin();
    const next = feed.next();
    feed.receive({ ids: [1], revision: 3, changes: [], more: false, end: undefined });
    feed.receive({ ids: [1], revision: 9, changes: [], more: false, end: undefined });
    expect(await next).to.deep.equal({ revision: 9, changes: [] });
    expect(feed.begin().from).to.equal(10);
  });
});
