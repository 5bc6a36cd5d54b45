import { expect } from 'chai';
import { describe, it } from 'mocha';
import { setImmediate as turn } from 'node:timers/promises';
import { execute } from '../../src/machine/state/machine.js';
import { Store } from '../../src/machine/state/store.js';
import { BlockedWatches } from '../../src/service/watch/blocked-watches.js';
import { WatchHub } from '../../src/service/watch/watch-hub.js';
import type { WatchedRevision } from '../../src/service/watch/watch-sink.js';
import type { WatchedChange } from '../../src/service/watch/watched-change.js';
import { compact, put, text, txn } from '../support/requests.js';

const bounds = { from: 'k', to: 'l' };
const compacted = (): void => expect.fail('a watch has ended');

/** Gives so many keys a value, in one revision. */
function putAll(store: Store, keys: number, value: string): void {
  for (let i = 0; i < keys; i++) store.put(Buffer.from(`k${i}`), Buffer.from(value));
  store.commit();
}

describe('watch fan-out', () => {
  for (const [what, keys, value] of [
    ['many events', 5_000, 'v'],
    ['large events', 1, 'v'.repeat(1_000_000)],
  ] as const)
    it(`delivers ${what} to a few watches in each turn, and never reports progress behind them`, async () => {
      const store = Store.empty();
      const hub = new WatchHub(() => store);
      let served = 0;
      const take = ({ changes }: WatchedRevision): number => (served++, changes.length);
      const watches = Array.from({ length: 50 }, () =>
        hub.begin({ bounds, from: 2 }, { take, compacted, failed: () => expect.fail() }),
      );
      putAll(store, keys, value);
      hub.changed();
      while (served < watches.length) {
        const before = served;
        await turn();
        expect(served - before).to.be.below(5);
        expect(watches.filter(({ revision }) => revision === 2)).to.have.length(served);
      }
    });

  it('encodes a large revision once and in slices, as it was, while the store changes', async () => {
    const store = Store.empty();
    const hub = new WatchHub(() => store);
    let encoded = 0;
    const encoder = ({ kv }: WatchedChange): string => (encoded++, text(kv?.value ?? Uint8Array.of()));
    const seen: string[] = [];
    const take = ({ changes }: WatchedRevision): number => {
      seen.push(`${changes.length} of ${[...new Set(changes.map((change) => change.once(encoder)))].join()}`);
      return changes.length;
    };
    for (let i = 0; i < 2; i++)
      hub.fence(
        hub.begin({ bounds, from: 2 }, { encoder, take, compacted: () => undefined, failed: () => expect.fail() }),
        2,
        () => undefined,
      );
    const ended = hub.begin({ bounds, from: 2 }, { take, compacted, failed: () => expect.fail() });
    putAll(store, 10_000, 'old');
    hub.changed();
    await turn();
    hub.end(ended);
    putAll(store, 10_000, 'new');
    execute(store, txn([], [put('z', 'last')]));
    execute(store, compact(store.revision));
    for (let turns = 0; seen.length < 2 && turns < 1_000; turns++) {
      const before = encoded;
      await turn();
      expect(encoded - before).to.be.below(3_000);
    }
    expect(seen).to.deep.equal(['10000 of old', '10000 of old']);
    expect(encoded).to.equal(10_000);
  });

  it('resumes the blocked watches of a stream in order, only while it has capacity', async () => {
    let capacity = 0;
    const resumed: number[] = [];
    const blocked = new BlockedWatches(() => capacity > 0);
    for (let i = 0; i < 10; i++) blocked.add({ resume: () => void (capacity--, resumed.push(i)) }, 40_000);
    capacity = 4;
    blocked.resume();
    expect(resumed).to.deep.equal([0, 1]);
    for (let i = 0; i < 10; i++) await turn();
    expect(resumed).to.deep.equal([0, 1, 2, 3]);
    capacity = Infinity;
    blocked.resume();
    for (let i = 0; i < 10; i++) await turn();
    expect(resumed).to.deep.equal([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
  });
});
