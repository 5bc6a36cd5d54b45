import { type Command, MAX_GUARDS, leaseRoutingKey } from '@lolraft/kvs-client';
import { expect } from 'chai';
import * as fc from 'fast-check';
import { describe, it } from 'mocha';
import { createHash } from 'node:crypto';
import { addGuards, encodeGuards } from '../../src/shards/moved-guards.js';
import { decodeKeys, encodeKeys } from '../../src/shards/moved-keys.js';
import { retentionAfter, explicitRetention } from '../../src/shards/retention.js';
import { digest } from '../../src/machine/state/digest.js';
import type { Bounds } from '../../src/machine/tree/keys.js';
import { execute } from '../../src/machine/state/machine.js';
import type { Store } from '../../src/machine/state/store.js';
import * as arbitrary from '../support/arbitraries.js';
import { put, txn } from '../support/requests.js';
import { changesOf, stateBytes, stateOf, storeAfter } from '../support/states.js';
import { ENABLE, USER_SETUP } from '../users/support.js';

const ALL: Bounds = { from: '', to: undefined };
/** Shards have no leases. */
const hasLease = (command: Command): boolean => command.type.startsWith('lease');
const commands = fc
  .array(arbitrary.command, { maxLength: 40, size: 'max' })
  .map((all) => all.filter((command) => !hasLease(command)));

const cuts = fc.constantFrom('a', 'ab', 'b', '\xff');

/** Takes the keys within bounds from one store to another, in pieces of this size. */
function move(from: Store, to: Store, bounds: Bounds, maxBytes: number): number {
  let pieces = 0;
  for (let next: string | undefined = bounds.from; next !== undefined; pieces++) {
    const piece = encodeKeys(from, { from: next, to: bounds.to }, maxBytes);
    const { revision, records, leases } = decodeKeys(piece.bytes);
    to.replace({ from: next, to: piece.next ?? bounds.to }, records, revision, leases, 5);
    next = piece.next;
  }
  return pieces;
}

/** The events that a watch of all keys would get from the retained history. */
function watchEvents({ history }: Store): unknown[] {
  return Array.from(changesOf(history), (change) =>
    change.isMove
      ? []
      : [[change.revision, change.replaced.key, history.madeBy(change)?.record, change.replaced.record]],
  ).flat();
}

const guarded = (name: string, token: number): Command => ({
  type: 'guarded',
  guard: { name, token },
  change: put('a', 'v'),
});

describe('guards that move with keys', () => {
  it('keep the newest token of either shard, in pieces of any size, however often they come', () => {
    const guards = fc.uniqueArray(
      fc.record({ name: fc.string({ minLength: 1, maxLength: 5 }), token: fc.integer({ min: 1 }) }),
      {
        selector: ({ name }) => name,
      },
    );
    fc.assert(
      fc.property(guards, guards, fc.nat(30), (here, there, size) => {
        const [source, target] = [here, there].map((all) =>
          storeAfter(all.map(({ name, token }) => guarded(name, token))),
        ) as [Store, Store];
        const before = [...source.guards.entries()];
        for (let from: string | undefined = ''; from !== undefined; ) {
          const { bytes, next } = encodeGuards(source, from, size);
          for (let i = 0; i < 2 && bytes.length > 0; i++) addGuards(target, bytes);
          from = next;
        }
        expect([...source.guards.entries()]).to.deep.equal(before);
        for (const name of new Set([...here, ...there].map((one) => one.name))) {
          const tokens = [...here, ...there].flatMap((one) => (one.name === name ? [one.token] : []));
          expect(target.newestToken(name)).to.equal(Math.max(...tokens));
        }
      }),
    );
  });

  it('may exceed the guard limit, which needs its own state version', async () => {
    const all = (prefix: string): Store => {
      const store = storeAfter([put('a', 'v')]);
      for (let i = 0; i < MAX_GUARDS; i++) store.setNewestToken(`${prefix}${i}`, i + 1);
      return store;
    };
    const [source, target] = [all('a'), all('b')];
    target.replace({ from: 'b', to: undefined }, [], 0);
    expect(stateBytes(target)[0]).to.equal(5);
    addGuards(target, encodeGuards(source, '', Infinity).bytes);
    const bytes = stateBytes(target);
    expect(createHash('sha256').update(bytes).digest('hex')).to.equal(
      '1615c93bce47cad555d0a74164bc2f65a2866a4ddf13c395d64efc51b238e086',
    );
    const restored = await stateOf(bytes);
    expect([restored.guards.size, digest(restored)]).to.deep.equal([2 * MAX_GUARDS, digest(target)]);
    expect(execute(restored, guarded('b7', 8)).result).to.include({ type: 'put' });
    expect(execute(restored, guarded('another', 1)).result).to.include({ code: 'TOO_MANY_GUARDS' });
  });

  it('are refused if they are damaged, or of another build', () => {
    const { bytes } = encodeGuards(storeAfter([guarded('lock', 7)]), '', 1_000);
    const target = storeAfter([]);
    expect(() => addGuards(target, bytes.subarray(0, bytes.length - 1))).to.throw('cut short');
    expect(() => addGuards(target, Uint8Array.of(4, 0))).to.throw('another build');
    expect(() => decodeKeys(bytes)).to.throw('another build');
  });
});

describe('keys that move to another shard', function () {
  this.timeout(120_000);

  it('leave their history at the source, and add no changes, however often they move', async () => {
    const rounds = fc.array(fc.tuple(commands, commands, cuts), { minLength: 1, maxLength: 5 });
    await fc.assert(
      fc.asyncProperty(rounds, fc.nat(60), async (all, size) => {
        const stores = [storeAfter([]), storeAfter([])] as const;
        const isKept = ({ type }: Command): boolean => type !== 'compact' && type !== 'setRetention';
        for (const [i, [here, there, cut]] of all.entries()) {
          const [source, target] = i % 2 === 0 ? stores : [stores[1], stores[0]];
          for (const command of here.filter(isKept)) execute(source, command);
          for (const command of there.filter(isKept)) execute(target, command);
          const before = [watchEvents(source), watchEvents(target)];
          const bounds = { from: cut, to: undefined };
          move(source, target, bounds, size);
          move(source, target, bounds, size);
          source.replace(bounds, [], 0);
          expect([watchEvents(source), watchEvents(target)]).to.deep.equal(before);
          for (const store of stores)
            expect(watchEvents(await stateOf(stateBytes(store)))).to.deep.equal(watchEvents(store));
        }
      }),
      { numRuns: 200 },
    );
  });

  it('keep their values, revisions and versions, and leave both stores valid for a snapshot', async () => {
    await fc.assert(
      fc.asyncProperty(commands, commands, commands, cuts, fc.nat(60), async (before, there, after, cut, size) => {
        const source = storeAfter(before);
        const target = storeAfter(there);
        const expected = [...source.records()].filter(({ key }) => key >= cut);
        const stay = [...source.records()].filter(({ key }) => key < cut);
        const others = [...target.records()].filter(({ key }) => key < cut);
        move(source, target, { from: cut, to: undefined }, size);
        source.replace({ from: cut, to: undefined }, [], 0);
        expect([...target.records()]).to.deep.equal([...others, ...expected]);
        expect([...source.records()]).to.deep.equal(stay);
        expect(target.revision).to.be.at.least(source.revision);
        for (const store of [source, target]) {
          const restored = await stateOf(stateBytes(store));
          expect(digest(restored)).to.equal(digest(store));
          for (const command of after) expect(execute(restored, command)).to.deep.equal(execute(store, command));
          expect(digest(restored)).to.equal(digest(store));
        }
      }),
      { numRuns: 300 },
    );
  });

  it('move in pieces of the requested size, with at least one key', () => {
    const store = storeAfter([txn([], [put('a', 'x'.repeat(100)), put('b', 'y'), put('c', 'z')])]);
    const target = storeAfter([]);
    expect(move(store, target, ALL, 1)).to.equal(3);
    expect([...target.records()]).to.deep.equal([...store.records()]);
    expect(move(store, storeAfter([]), ALL, 1_000)).to.equal(1);
  });

  it('move with the leases whose routing keys are in their range, and stay attached to their own leases', async () => {
    const leased = (key: string, lease: number): Command => ({ ...put(key, 'v'), lease });
    const source = storeAfter([
      { type: 'leaseGrant', id: 7, ttl: 1_000 },
      { type: 'leaseGrant', id: 9, ttl: 2_000 },
      leased('a', 7),
    ]);
    const [first, second] = [storeAfter([]), storeAfter([])];
    first.divideLeases((id) => id > 7);
    second.divideLeases((id) => id <= 7);
    const cut = leaseRoutingKey(8);
    move(source, first, { from: cut, to: undefined }, 10);
    move(source, second, { from: '', to: cut }, 10);
    const ttlsOf = (store: Store): unknown[] => [...store.leases.after(0)].map(([id, { ttl }]) => [id, ttl]);
    expect([ttlsOf(first), ttlsOf(second)]).to.deep.equal([[[9, 2_000]], [[7, 1_000]]]);
    expect([...first.leases.used()]).to.deep.equal([7]);
    expect(ttlsOf(await stateOf(stateBytes(first)))).to.deep.equal([[9, 2_000]]);
    // The lease ends at its owner, and the key's shard has to delete the key.
    expect(execute(second, { type: 'leaseRevoke', id: 7 }).result).to.include({ type: 'leaseRevoke', deleted: 0 });
    expect(execute(first, leased('b', 7)).result).to.include({ type: 'put' });
    expect(execute(first, leased('b', 10)).result).to.include({ type: 'failure', code: 'LEASE_NOT_FOUND' });
    expect([...(await stateOf(stateBytes(first))).leases.keysOf(7)]).to.have.length(2);
  });

  it('carry an explicit history limit, and otherwise use the format of earlier builds', () => {
    const store = storeAfter([{ type: 'leaseGrant', id: 7, ttl: 1_000 }, put('a', 'v')]);
    const encoded = (from: string): Uint8Array => encodeKeys(store, { from, to: undefined }, 1_000).bytes;
    expect([encoded('')[0], encoded('a')[0]]).to.deep.equal([2, 1]);
    expect(decodeKeys(encoded('')).pastBytes).to.equal(undefined);
    expect(retentionAfter(store)).to.deep.equal({ revisions: Number.MAX_SAFE_INTEGER, bytes: 2 ** 24 });
    execute(store, { type: 'setRetention', ...explicitRetention(300) });
    expect(retentionAfter(store)).to.deep.equal(explicitRetention(300));
    const [full, part] = [decodeKeys(encoded('')), decodeKeys(encoded('a'))];
    expect([full.pastBytes, full.leases, full.records.length]).to.deep.equal([300, [{ id: 7, ttl: 1_000 }], 1]);
    expect([part.pastBytes, part.leases, part.records.length]).to.deep.equal([300, [], 1]);
    expect(retentionAfter(storeAfter([]), part.pastBytes)).to.deep.equal(explicitRetention(300));
  });

  it('do not move while etcd auth is enabled', () => {
    const store = storeAfter([put('a', 'v')]);
    for (const change of USER_SETUP) expect(store.changeUsers(change)).to.equal(undefined);
    encodeKeys(store, ALL, 1_000);
    expect(store.changeUsers(ENABLE)).to.equal(undefined);
    expect(() => encodeKeys(store, ALL, 1_000)).to.throw("etcd's users are enabled");
  });

  it('are refused if they are damaged, or of another build', () => {
    const { bytes: full } = encodeKeys(storeAfter([put('a', 'v')]), ALL, 1_000);
    expect(() => decodeKeys(full.subarray(0, full.length - 1))).to.throw('cut short');
    expect(() => decodeKeys(Uint8Array.of(3, 1))).to.throw('another build');
  });
});
