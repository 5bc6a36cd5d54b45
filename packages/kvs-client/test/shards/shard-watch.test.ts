import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { rangeOf as rangeOfKeys } from '../../src/client/keys.js';
import { leaseRoutingKey } from '../../src/index.js';
import { firstLeaseFrom } from '../../src/shards/shard-keys.js';
import { partsAfterMove } from '../../src/shards/shard-watch.js';
import { KeysMoved } from '../../src/watch/keys-moved.js';

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');

describe('a watch whose keys have moved', () => {
  const after = (from: string, to: string | undefined, gone: { from: string; to?: string }): unknown[] => {
    const range = rangeOfKeys({ from, ...(to === undefined ? undefined : { to }) });
    const moved = new KeysMoved({ range: rangeOfKeys(gone), revision: 9, move: 7, group: 'shard-7' });
    return partsAfterMove({ range, group: 'main' }, moved).map((leg) => [
      ...[text(leg.range.key), text(leg.range.rangeEnd), leg.group, leg.move ?? leg.from],
    ]);
  };

  it('continues after the move in the target, and after the revision in the source', () => {
    expect(after('b', 'x', { from: 'm', to: 'p' })).to.deep.equal([
      ['m', 'p', 'shard-7', 7],
      ['b', 'm', 'main', 10],
      ['p', 'x', 'main', 10],
    ]);
    expect(after('b', undefined, { from: 'a' })).to.deep.equal([['b', '\0', 'shard-7', 7]]);
    expect(after('b', 'c', { from: 'b', to: 'b\0' })).to.deep.equal([
      ['b', 'b\0', 'shard-7', 7],
      ['b\0', 'c', 'main', 10],
    ]);
  });

  it('stays in its group if none of its keys have moved', () => {
    expect(after('b', 'c', { from: 'd' })).to.deep.equal([['b', 'c', 'main', 10]]);
  });
});

describe('the routing keys of leases', () => {
  it('are in the order of their ids, and divided by any key as the ids are', () => {
    const id = fc.oneof(fc.integer({ min: 1, max: 300 }), fc.maxSafeNat());
    const key = fc.oneof(
      id.map(leaseRoutingKey),
      fc.string({ unit: fc.constantFrom('\0', '\x01', '\x1f', 'a'), maxLength: 10 }),
    );
    fc.assert(
      fc.property(id, key, (lease, boundary) => {
        expect(leaseRoutingKey(lease) >= boundary).to.equal(lease >= firstLeaseFrom(boundary));
      }),
    );
  });
});
