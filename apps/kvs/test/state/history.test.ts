import type { TxnRequest } from '@lolraft/kvs-client';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { ChangeLog } from '../../src/machine/history/change-log.js';
import { digest } from '../../src/machine/state/digest.js';
import { runQuery, execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';
import { runs } from '../support/load.js';
import { compact, del, listing, put, range, txn } from '../support/requests.js';

type Keys = ReadonlyMap<string, string>;

const name = (n: number) => `key/${String(n).padStart(3, '0')}`;

/** Many changes at one revision, so that a run spans several chunks of the history. */
const writes = fc.record({
  from: fc.nat(299),
  every: fc.constantFrom(1, 7, 100),
  count: fc.integer({ min: 1, max: 120 }),
  value: fc.constantFrom('', 'v', 'value', 'x'.repeat(40), 'y'.repeat(2_000)),
  /** Whether a final read fails, which rolls the transaction back. */
  fails: fc.constantFrom(false, false, false, true),
});
const step = fc.oneof(
  { weight: 12, arbitrary: writes },
  { weight: 4, arbitrary: fc.record({ del: fc.nat(299), width: fc.constantFrom(1, 30, 300) }) },
  { weight: 1, arbitrary: fc.record({ compact: fc.nat(30) }) },
  { weight: 2, arbitrary: fc.constant({ view: true as const }) },
);

/** Goes through several chunks, whatever else is drawn. */
const LONG = Array.from({ length: 12 }, (_, i) => ({
  from: 7 * i,
  every: 1 as const,
  count: 120,
  value: 'v',
  fails: false,
}));

const manyPuts = ({
  from,
  every,
  count,
  value,
  fails,
}: {
  from: number;
  every: number;
  count: number;
  value: string;
  fails: boolean;
}): [TxnRequest, Keys] => {
  const puts = new Map(Array.from({ length: count }, (_, i) => [name((from + i * every) % 300), `${value}${i}`]));
  const operations = [...puts].map(([key, text]) => put(key, text));
  return [txn([], fails ? [...operations, range('a', '', { revision: 2 ** 40 })] : operations), puts];
};

describe('the history, against a copy of all keys for each revision', function () {
  this.timeout(300_000);

  it('reads correctly in every view, after any rollbacks, compactions and writes', () => {
    let chunks = 0;
    fc.assert(
      fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
        let store = Store.empty();
        const then: Keys[] = [new Map(), new Map()];
        const views: { readonly view: Store; readonly digest: string; readonly size: number }[] = [];
        for (const one of steps) {
          const now = new Map(then.at(-1));
          if ('view' in one) {
            const other = store.clone();
            // The store goes on with either of the two.
            const [view, next] = views.length % 2 === 0 ? [store, other] : [other, store];
            views.push({ view, digest: digest(view), size: then.length });
            store = next;
          } else if ('compact' in one) {
            execute(store, compact(Math.max(1, store.revision - one.compact)));
          } else if ('del' in one) {
            const [from, to] = [name(one.del), name(Math.min(999, one.del + one.width))];
            for (const key of now.keys()) if (key >= from && key < to) now.delete(key);
            execute(store, del(from, to));
            if (now.size < then.at(-1)!.size) then.push(now);
          } else {
            const [request, puts] = manyPuts(one);
            execute(store, request);
            if (!one.fails) then.push(new Map([...now, ...puts]));
          }
          expect(store.revision).to.equal(then.length - 1);
        }
        chunks = Math.max(chunks, store.history.size / 256);
        const expectHistory = (one: Store) => {
          for (let revision = Math.max(1, one.compactRevision); revision <= one.revision; revision++) {
            const expected = [...then[revision]!].sort(([a], [b]) => (a < b ? -1 : 1));
            const found = listing(runQuery(one, range('k', 'l', { revision }))).map((line) => line.replace(/@.*/, ''));
            expect(found).to.deep.equal(expected.map(([key, value]) => `${key}=${value}`));
            const some = runQuery(one, range(name(100), name(200), { revision, countOnly: true })).result;
            expect(some).to.include({ count: expected.filter(([key]) => key >= name(100) && key < name(200)).length });
          }
        };
        expectHistory(store);
        for (const { view, digest: before } of views) expect(digest(view)).to.equal(before);
        if (views[0] !== undefined) expectHistory(views[0].view);
      }),
      { ...runs(15), examples: [[LONG]] },
    );
    expect(chunks, 'no history was long enough').to.be.above(4);
  });

  it('is counted correctly after a count within a transaction that was rolled back', () => {
    const store = Store.empty();
    const keys = Array.from({ length: 600 }, (_, i) => name(i));
    const half = (from: number) =>
      txn(
        [],
        keys.slice(from, from + 120).map((key) => put(key)),
      );
    for (let from = 0; from < 600; from += 120) execute(store, half(from));
    // The fifth transaction and what comes next are in one chunk.
    const countThen = range(name(0), name(300), { revision: store.revision - 1, countOnly: true });
    const failing = txn([], [del(name(0), name(600)), countThen, range('k', 'l', { revision: 2 ** 40 })]);
    expect(execute(store, failing).result).to.include({ type: 'failure' });
    execute(store, txn([], [del(name(300), name(600))]));
    expect(runQuery(store, countThen).result).to.include({ count: 300 });
  });

  /** Counts the lookups of changes during a call. */
  const countLookups = (during: () => void): number => {
    let looked = 0;
    // eslint-disable-next-line @typescript-eslint/unbound-method -- called with its own `this` below
    const { at } = ChangeLog.prototype;
    ChangeLog.prototype.at = function (this: ChangeLog, number) {
      looked++;
      return at.call(this, number);
    };
    try {
      during();
    } finally {
      ChangeLog.prototype.at = at;
    }
    return looked;
  };

  it('of a key that changed ten thousand times is found in few steps', () => {
    const store = Store.empty();
    for (let i = 0; i < 10_000; i++) execute(store, put('a', String(i)));
    for (const revision of [2, 3, 4_097, 9_999, 10_001]) {
      const looked = countLookups(() => {
        const found = listing(runQuery(store, range('a', '', { revision })));
        expect(found).to.deep.equal([`a=${revision - 2}@${revision}`]);
      });
      expect(looked, `changes looked at for revision ${revision}`).to.be.below(250);
    }
  });

  it('of a key that was created and deleted five thousand times is found in few steps', () => {
    const store = Store.empty();
    for (let i = 0; i < 5_000; i++) {
      execute(store, put('a', String(i)));
      execute(store, del('a'));
    }
    for (const revision of [2, 4, 4_098, 9_998, 10_000]) {
      const looked = countLookups(() => {
        expect(listing(runQuery(store, range('a', '', { revision })))).to.deep.equal([
          `a=${(revision - 2) / 2}@${revision}`,
        ]);
        expect(listing(runQuery(store, range('a', '', { revision: revision + 1 })))).to.deep.equal([]);
      });
      expect(looked, `changes looked at for revision ${revision}`).to.be.below(250);
    }
  });

  it('needs no lookup for a key with few changes, and one for every few changes otherwise', () => {
    const store = Store.empty();
    const changing = (key: string, from: number, to: number): number =>
      countLookups(() => {
        for (let i = from; i < to; i++) execute(store, put(key, String(i)));
      });
    // Retention makes one lookup for each change.
    expect(changing('a', 0, 16)).to.be.at.most(16);
    expect(changing('b', 0, 10_000)).to.be.below(1.3 * 10_000);
  });

  it('is not confused by a link hint from another store that points to another key', () => {
    const [first, second] = [Store.empty(), Store.empty()];
    const change = (store: Store, keys: string[], from: number, to: number): void => {
      for (let i = from; i < to; i++)
        execute(store, { type: 'txn', compare: [], success: keys.map((key) => put(key, `${key}${i}`)), failure: [] });
    };
    change(first, ['a', 'b'], 0, 20);
    change(second, ['b', 'a'], 0, 20);
    change(first, ['a', 'b'], 20, 40);
    expect(listing(runQuery(first, range('a', '', { revision: 5 })))).to.deep.equal(['a=a3@5']);
  });
});

describe('a returned value', () => {
  it('stays unchanged when the key is overwritten in place', () => {
    const store = Store.empty();
    execute(store, put('a', 'first'));
    const { result } = runQuery(store, range('a'));
    const before = execute(store, put('a', 'other', true)).result;
    execute(store, put('a', 'third'));
    expect(listing(result as Parameters<typeof listing>[0])).to.deep.equal(['a=first@2']);
    expect(before.type === 'put' && Buffer.from(before.prevKv!.value).toString()).to.equal('first');
  });
});
