import { complete, WorkBudget } from '@lolraft/app/parts';
import type { Command } from '@lolraft/kvs-client';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { setImmediate as turn, setTimeout } from 'node:timers/promises';
import { findFault } from '../../src/machine/state/check.js';
import { boundsOf, within } from '../../src/machine/tree/keys.js';
import { execute } from '../../src/machine/state/machine.js';
import type { Change } from '../../src/machine/history/records.js';
import { Store } from '../../src/machine/state/store.js';
import type { Watch } from '../../src/service/watch/cohort.js';
import { WatchHub } from '../../src/service/watch/watch-hub.js';
import type { WatchedRevision, WatchSink, WatchFilter } from '../../src/service/watch/watch-sink.js';
import * as arbitrary from '../support/arbitraries.js';
import { runs } from '../support/load.js';
import { bytes, compact, put, text } from '../support/requests.js';
import { stateBytes, stateOf } from '../support/states.js';

const show = (value: { readonly value: Uint8Array; readonly modRevision: number } | undefined): string =>
  value === undefined ? '-' : `${text(value.value)}@${value.modRevision}`;

/** A change as a line: revision, key, new value, previous value. */
const lineOf = ({ revision, key, record, previous }: Change): string =>
  JSON.stringify([revision, key, show(record), show(previous)]);

/** A sink with capacity for so many changes. It takes more only after `empty`. */
class Reader implements WatchSink {
  readonly lines: string[] = [];
  readonly terms: WatchFilter;
  readonly size: number;
  oldest: number | undefined;
  watch: Watch | undefined;
  #capacity: number;

  constructor(options: WatchFilter, size: number) {
    this.terms = options;
    this.size = size;
    this.#capacity = size;
  }

  take({ revision, changes }: WatchedRevision): number {
    const taken = changes.slice(0, this.#capacity);
    this.#capacity -= taken.length;
    for (const change of taken) {
      expect(change.revision).to.equal(revision);
      this.lines.push(JSON.stringify([revision, text(change.key), show(change.kv), show(change.previous)]));
    }
    return taken.length;
  }

  failed(error: Error): void {
    throw error;
  }

  compacted(oldest: number): void {
    expect(this.oldest).to.equal(undefined);
    this.oldest = oldest;
  }

  empty(hub: WatchHub): void {
    this.#capacity = this.size;
    if (this.watch !== undefined) hub.resume(this.watch);
  }
}

type Step =
  | { readonly command: Command }
  | { readonly begin: { readonly from: number; readonly size: number } & Omit<WatchFilter, 'from'> }
  | { readonly empty: number }
  | { readonly end: number }
  | { readonly turn: true }
  | { readonly install: true };

const begin = fc.record({
  bounds: fc.record({ key: arbitrary.key, rangeEnd: arbitrary.rangeEnd }).map(boundsOf),
  // Relative to the present revision.
  from: fc.oneof(fc.constant(1), fc.integer({ min: -30, max: 5 })),
  only: fc.constantFrom(undefined, undefined, 'puts' as const, 'deletions' as const),
  size: fc.constantFrom(1, 2, 5, Infinity),
});

const step: fc.Arbitrary<Step> = fc.oneof(
  { weight: 12, arbitrary: fc.record({ command: arbitrary.command }) },
  { weight: 3, arbitrary: fc.record({ begin }) },
  { weight: 4, arbitrary: fc.record({ empty: fc.nat(20) }) },
  { weight: 1, arbitrary: fc.record({ end: fc.nat(20) }) },
  { weight: 4, arbitrary: fc.constant({ turn: true as const }) },
  { weight: 1, arbitrary: fc.constant({ install: true as const }) },
);

describe('the watches of a store', function () {
  this.timeout(300_000);

  it('deliver every change of a range once and in order, under any backpressure', async () => {
    const seen = { compacted: 0, changes: 0, waited: 0, split: 0 };
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 120, size: 'max' }), async (steps) => {
        // `ahead` is the leader's store. This node has the commands or the snapshot that it last received.
        let store = Store.empty();
        const hub = new WatchHub(() => store);
        const history: Change[] = [];
        const readers: Reader[] = [];
        const stopped = new Set<Reader>();
        for (const one of steps) {
          if ('command' in one) {
            if (findFault(one.command) !== undefined) continue;
            const before = store.revision;
            if (one.command.type === 'compact' || one.command.type === 'setRetention') hub.compacting();
            execute(store, one.command);
            // A transaction that compacts nothing: no watch would see changes that are dropped at once.
            history.push(...store.history.since(before));
            if (store.compactRevision > before) return;
            hub.changed();
          } else if ('begin' in one) {
            const { from, size, ...options } = one.begin;
            const reader = new Reader({ ...options, from: Math.max(1, store.revision + from) }, size);
            reader.watch = hub.begin(reader.terms, reader);
            readers.push(reader);
          } else if ('empty' in one) readers[one.empty]?.empty(hub);
          else if ('end' in one) {
            const reader = readers[one.end];
            if (reader?.watch === undefined) continue;
            hub.end(reader.watch);
            stopped.add(reader);
          } else if ('install' in one) {
            // The same state, but with new change numbers and pages.
            store = await stateOf(stateBytes(store));
            hub.changed();
          } else await turn();
        }
        const expected = readers.map(({ terms: { bounds, from, only } }) =>
          history
            .filter(({ key, revision, record }) => {
              const isWanted = only === undefined || (only === 'puts') === (record !== undefined);
              return revision >= from && within(key, bounds) && isWanted;
            })
            .map(lineOf),
        );
        const isDone = (reader: Reader, i: number): boolean =>
          stopped.has(reader) || reader.oldest !== undefined || reader.lines.length >= (expected[i]?.length ?? 0);
        for (let round = 0; round < 500 && !readers.every(isDone); round++) {
          if (round > 0) seen.waited++;
          for (const reader of readers) reader.empty(hub);
          await turn();
        }
        for (const [i, reader] of readers.entries()) {
          const all = expected[i] ?? [];
          seen.changes += reader.lines.length;
          const isCut = stopped.has(reader) || reader.oldest !== undefined;
          expect(reader.lines).to.deep.equal(isCut ? all.slice(0, reader.lines.length) : all);
          if (reader.oldest === undefined) continue;
          seen.compacted++;
          // The cancellation was justified: a change that the watch may have needed was compacted.
          const next =
            reader.lines.length === 0 ? reader.terms.from : (JSON.parse(reader.lines.at(-1)!) as [number])[0];
          expect(reader.oldest)
            .to.be.above(next)
            .and.at.most(store.compactRevision + 1);
        }
      }),
      runs(250),
    );
    expect(seen.compacted, 'compacted').to.be.above(20);
    expect(seen.waited, 'waited').to.be.above(20);
    expect(seen.changes, 'changes').to.be.above(500);
  });

  it('merge a lagging reader back into its cohort, without reading anything twice', async () => {
    const store = Store.empty();
    const hub = new WatchHub(() => store);
    const bounds = boundsOf({ key: bytes('a'), rangeEnd: bytes('b') });
    const slow = new Reader({ bounds, from: 2 }, 100);
    const fast = new Reader({ bounds, from: 2 }, Infinity);
    slow.watch = hub.begin(slow.terms, slow);
    fast.watch = hub.begin(fast.terms, fast);
    for (let i = 0; i < 1_000; i++) execute(store, put(`a${i % 7}`, String(i)));
    hub.changed();
    while (fast.lines.length < 1_000) await turn();
    expect(slow.lines).to.have.length(100);
    expect(slow.watch.revision).to.equal(101);
    while (slow.lines.length < 1_000) {
      slow.empty(hub);
      await turn();
    }
    expect(slow.lines).to.deep.equal(fast.lines);
    slow.empty(hub);
    await turn();
    expect(slow.watch.range).to.equal(fast.watch.range).and.not.equal(undefined);
  });

  it('continue for a while after a compaction, for readers that are behind it', async () => {
    const store = Store.empty();
    const [lenient, strict] = [new WatchHub(() => store, 300_000), new WatchHub(() => store, 0)];
    const bounds = boundsOf({ key: bytes('a'), rangeEnd: bytes('') });
    const [live, slow, slowest] = ([Infinity, 1, 2] as const).map((size) => {
      const reader = new Reader({ bounds, from: 2 }, size);
      const hub = size === 2 ? strict : lenient;
      reader.watch = hub.begin(reader.terms, reader);
      return reader;
    }) as [Reader, Reader, Reader];
    for (let i = 0; i < 3; i++) {
      // All in one turn, as commands of one batch are.
      for (let n = 0; n < 10; n++) {
        execute(store, put('a', String(n)));
        if (n % 5 < 4) continue;
        for (const hub of [lenient, strict]) hub.compacting();
        execute(store, compact(store.revision));
      }
      for (const hub of [lenient, strict]) hub.changed();
      while (live.lines.length < 10 * (i + 1)) await turn();
    }
    while (slow.lines.length < 30) {
      slow.empty(lenient);
      await turn();
    }
    expect(slow.lines).to.deep.equal(live.lines);
    // Timers of one length fire in their order.
    await setTimeout(1);
    slowest.empty(strict);
    while (slowest.oldest === undefined) await turn();
    expect([live.oldest, slow.oldest]).to.deep.equal([undefined, undefined]);
    expect(slowest.lines).to.deep.equal(live.lines.slice(0, slowest.lines.length));
  });

  for (const [limit, retention] of [
    ['bytes', { revisions: 1_000, bytes: 1 }],
    ['revisions', { revisions: 1, bytes: 2 ** 30 }],
  ] as const)
    it(`go on for a while after the limit of ${limit} has dropped changes, which changes no state`, async () => {
      let store = Store.empty();
      const unwatched = Store.empty();
      for (const each of [store, unwatched]) complete(each.setRetention(retention, new WorkBudget()));
      const hub = new WatchHub(() => store, 300_000);
      const begin = (from: string, size: number): Reader => {
        const reader = new Reader({ bounds: { from, to: `${from}z` }, from: 2 }, size);
        reader.watch = hub.begin(reader.terms, reader);
        return reader;
      };
      const write = (key: string): void => {
        for (let i = 0; i < 3; i++) for (const each of [store, unwatched]) execute(each, put(key, String(i)));
        hub.changed();
      };
      const [live, slow, other] = [begin('a', Infinity), begin('a', 1), begin('b', Infinity)];
      // A long query replaces the store with a clone.
      store = store.clone();
      for (const key of ['a', 'a', 'b']) {
        write(key);
        for (let i = 0; i < 10; i++) await turn();
      }
      expect([live.lines.length, other.lines.length]).to.deep.equal([6, 3]);
      for (const { watch } of [live, other]) hub.end(watch!);
      write('a');
      while (slow.lines.length < 9 && slow.oldest === undefined) {
        slow.empty(hub);
        await turn();
      }
      expect([live.oldest, slow.oldest, other.oldest]).to.deep.equal([undefined, undefined, undefined]);
      expect(slow.lines.slice(0, 6)).to.deep.equal(live.lines);
      expect(stateBytes(store)).to.deep.equal(stateBytes(unwatched));
    });

  it('keep no view of a full history for watches that are up to date', async () => {
    const store = Store.empty();
    complete(store.setRetention({ revisions: 3, bytes: 2 ** 30 }, new WorkBudget()));
    store.clone = () => expect.fail('the store was cloned');
    const hub = new WatchHub(() => store);
    const reader = new Reader({ bounds: { from: 'a', to: 'b' }, from: 2 }, Infinity);
    hub.begin(reader.terms, reader);
    for (let i = 1; i < 20; i++) {
      execute(store, put('a', String(i)));
      hub.changed();
      while (reader.lines.length < i) await turn();
    }
  });

  it('may begin at the revision that follows an import, as that of Patroni does', () => {
    const store = Store.empty();
    const hub = new WatchHub(() => store);
    execute(store, put('a', '1'));
    complete(store.advanceTo(1_000, new WorkBudget()));
    const bounds = boundsOf({ key: bytes('a'), rangeEnd: bytes('') });
    expect([999, 1_000].map((from) => hub.boundary({ bounds, from })?.changes)).to.deep.equal([undefined, []]);
  });

  it('report the oldest revision if the history is compacted, and still serve future revisions', async () => {
    const store = Store.empty();
    const hub = new WatchHub(() => store);
    for (let i = 0; i < 20; i++) execute(store, put('a', String(i)));
    // An existing watch can read compacted history for a while, but a new one cannot.
    const before = new Reader({ bounds: boundsOf({ key: bytes('a'), rangeEnd: bytes('') }), from: 2 }, 1);
    before.watch = hub.begin(before.terms, before);
    hub.compacting();
    execute(store, compact(10));
    const bounds = boundsOf({ key: bytes('a'), rangeEnd: bytes('') });
    const [late, first, coming] = [10, 11, 30].map((from) => {
      const reader = new Reader({ bounds, from }, Infinity);
      reader.watch = hub.begin(reader.terms, reader);
      return reader;
    }) as [Reader, Reader, Reader];
    while (late.oldest === undefined || first.watch!.revision < store.revision) await turn();
    expect([late.oldest, first.oldest, coming.oldest]).to.deep.equal([11, undefined, undefined]);
    expect(first.lines).to.have.length(11);
    for (let i = 20; i < 40; i++) execute(store, put('a', String(i)));
    hub.changed();
    while (coming.watch!.revision < store.revision) await turn();
    expect(coming.lines[0]).to.equal(JSON.stringify([30, 'a', '28@30', '27@29']));
    expect(coming.lines).to.have.length(12);
  });

  it('end at the revision at which keys moved out, even if they are back, and deliver no move as a change', async () => {
    const store = Store.empty();
    const hub = new WatchHub(() => store);
    const reader = new Reader({ bounds: { from: 'a', to: 'c' }, from: 1 }, 2);
    const other = new Reader({ bounds: { from: 'c', to: undefined }, from: 1 }, Infinity);
    for (const each of [reader, other]) each.watch = hub.begin(each.terms, each);
    for (const key of ['a', 'b', 'c', 'a']) execute(store, put(key, 'here'));
    let hasGone = false;
    hub.fence(reader.watch!, store.revision, () => (hasGone = true));
    store.replace({ from: 'a', to: 'c' }, [], 0);
    execute(store, put('c', 'later'));
    store.replace({ from: 'a', to: 'c' }, [], 0);
    execute(store, put('a', 'back'));
    hub.changed();
    for (let i = 0; i < 10; i++) await turn();
    expect([reader.lines.length, hasGone], 'it waits for its reader').to.deep.equal([2, false]);
    reader.empty(hub);
    while (!hasGone) await turn();
    hub.changed();
    for (let i = 0; i < 10; i++) await turn();
    expect(reader.lines).to.deep.equal(['[2,"a","here@2","-"]', '[3,"b","here@3","-"]', '[5,"a","here@5","here@2"]']);
    expect(other.lines).to.deep.equal(['[4,"c","here@4","-"]', '[6,"c","later@6","here@4"]']);
  });
});
