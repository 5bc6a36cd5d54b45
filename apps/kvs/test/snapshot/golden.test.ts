import { readFileSync } from 'node:fs';
import type { Command } from '@lolraft/kvs-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { digest } from '../../src/machine/state/digest.js';
import { leaseIdOf } from '../../src/machine/leases/lease-aliases.js';
import { runQuery, execute } from '../../src/machine/state/machine.js';
import { compact, del, listing, put, range, text, txn } from '../support/requests.js';
import type { Store } from '../../src/machine/state/store.js';
import { changesOf, stateBytes, stateOf, storeAfter } from '../support/states.js';

/** Reads a golden file from the source folder, not from dist. A released format never changes. */
function golden(version: number): Buffer {
  const file = new URL(`../../../test/snapshot/golden/v${version}.hex`, import.meta.url);
  return Buffer.from(readFileSync(file, 'utf8').replaceAll(/\s/g, ''), 'hex');
}

const COMMANDS: readonly Command[] = [
  put('a', 'one'),
  put('b', '\0\xff'),
  { type: 'setRetention', revisions: 1000, bytes: 5 * 2 ** 32 },
  txn([], [put('a', 'two'), put('\xff', 'x'.repeat(200)), del('b')]),
  compact(4),
  put('b', ''),
  del('a'),
  put('a', 'three'),
  put('a', 'four'),
];

describe('the bytes of a state, version 1', () => {
  const bytes = golden(1);

  it('are written as they always were', () => {
    expect(stateBytes(storeAfter(COMMANDS)).toString('hex')).to.equal(bytes.toString('hex'));
  });

  it('are read as they always were', async () => {
    const store = await stateOf(bytes);
    expect(digest(store)).to.equal(digest(storeAfter(COMMANDS)));
    expect(listing(runQuery(store, range('a', '\0')))).to.deep.equal(['a=four@8', 'b=@5', `\xff=${'x'.repeat(200)}@4`]);
    expect(listing(runQuery(store, range('a', '\0', { revision: 6 })))).to.deep.equal([
      'b=@5',
      `\xff=${'x'.repeat(200)}@4`,
    ]);
    expect(store.compactRevision).to.equal(4);
    expect(store.retention).to.deep.equal({ revisions: 1000, bytes: 5 * 2 ** 32 });
  });
});

/** With guards: their names are not added in order, and one token exceeds 32 bits. */
const GUARDED: readonly Command[] = [
  ...COMMANDS,
  { type: 'guarded', guard: { name: 'nightly', token: 7 }, change: put('c', 'seven') },
  { type: 'guarded', guard: { name: 'ключ', token: 2 ** 40 + 1 }, change: del('none') },
  { type: 'guarded', guard: { name: 'nightly', token: 9 }, change: del('c') },
];

/** With leases: their ids are not granted in order, one exceeds 32 bits, one has no keys, and one has ended. */
const LEASED: readonly Command[] = [
  ...GUARDED,
  { type: 'leaseGrant', id: 2 ** 40 + 7, ttl: 30_000 },
  { type: 'leaseGrant', id: 9, ttl: 9_000_000_000_000 },
  { type: 'leaseGrant', id: 8, ttl: 100 },
  { ...put('d', 'leased'), lease: 2 ** 40 + 7 },
  { ...put('a', 'five'), lease: 2 ** 40 + 7 },
  { ...put('e', 'gone'), lease: 8 },
  { type: 'leaseRevoke', id: 8 },
  { type: 'setRetention', revisions: 2 ** 53 - 1, bytes: 2 ** 40 },
];

describe('the bytes of a state, version 3', () => {
  const bytes = golden(3);

  it('are written as they always were', () => {
    expect(stateBytes(storeAfter(LEASED)).toString('hex')).to.equal(bytes.toString('hex'));
  });

  it('are read as they always were', async () => {
    const store = await stateOf(bytes);
    expect(digest(store)).to.equal(digest(storeAfter(LEASED)));
    expect([...store.leases.after(0)].map(([id, { ttl }]) => [id, ttl])).to.deep.equal([
      [9, 9_000_000_000_000],
      [2 ** 40 + 7, 30_000],
    ]);
    expect([...store.leases.keysOf(2 ** 40 + 7)].map(text)).to.deep.equal(['a', 'd']);
    expect(store.get('e')).to.equal(undefined);
    expect(store.newestToken('nightly')).to.equal(9);
    expect(store.retention.revisions).to.equal(2 ** 53 - 1);
  });

  it('are used only if needed, so that older builds can read all other states', () => {
    const store = storeAfter([...GUARDED, { type: 'leaseGrant', id: 9, ttl: 100 }]);
    expect(stateBytes(store)[0]).to.equal(3);
    execute(store, { type: 'leaseRevoke', id: 9 });
    expect(stateBytes(store)[0]).to.equal(2);
  });
});

describe('the bytes of a state, version 2', () => {
  const bytes = golden(2);

  it('are written as they always were', () => {
    expect(stateBytes(storeAfter(GUARDED)).toString('hex')).to.equal(bytes.toString('hex'));
  });

  it('are read as they always were', async () => {
    const store = await stateOf(bytes);
    expect(digest(store)).to.equal(digest(storeAfter(GUARDED)));
    expect([store.newestToken('nightly'), store.newestToken('ключ')]).to.deep.equal([9, 2 ** 40 + 1]);
    expect(listing(runQuery(store, range('c')))).to.deep.equal([]);
    expect(listing(runQuery(store, range('c', '', { revision: 9 })))).to.deep.equal(['c=seven@9']);
  });
});

/** With checkpoints: one has passed, one is beyond 32 bits, one is cleared, and one lease has ended. With an alias. */
const CHECKPOINTED: readonly Command[] = [
  ...LEASED,
  { type: 'leaseGrant', id: 10, ttl: 1_000 },
  { type: 'leaseGrant', id: 11, ttl: 1_000 },
  {
    type: 'leaseCheckpoint',
    term: 1,
    clock: 100,
    leases: [2 ** 40 + 7, 11, 10, 9].map((id) => ({ id, epoch: 1, deadline: id === 9 ? 2 ** 42 : 900 })),
    cleared: [],
  },
  { type: 'leaseCheckpoint', term: 1, clock: 1_000, leases: [], cleared: [10] },
  { type: 'leaseRevoke', id: 11 },
  { type: 'leaseGrant', id: leaseIdOf(-2n), ttl: 5_000, alias: '-2' },
];

describe('the bytes of a state, version 7', () => {
  const bytes = golden(7);

  it('are written as they always were', () => {
    expect(stateBytes(storeAfter(CHECKPOINTED)).toString('hex')).to.equal(bytes.toString('hex'));
  });

  it('are read as they always were', async () => {
    const store = await stateOf(bytes);
    expect(digest(store)).to.equal(digest(storeAfter(CHECKPOINTED)));
    const { checkpoints } = store.leases;
    expect(store.leases.aliases.get(leaseIdOf(-2n))).to.equal(-2n);
    expect(checkpoints.clock).to.equal(1_000);
    expect([...checkpoints.entries()]).to.deep.equal([
      [9, 2 ** 42],
      [2 ** 40 + 7, 900],
    ]);
  });
});

/** A shard: `a` and `b` have gone, `a` has come back with `m`, and the revisions have jumped. */
function movedStore(): Store {
  const store = storeAfter(COMMANDS);
  const other = storeAfter([
    { type: 'setRetention', revisions: 1, bytes: 2 ** 20 },
    put('m', 'there'),
    put('a', 'six'),
  ]);
  const records = (keys: string): Uint8Array[] =>
    Array.from(keys, (key) => {
      const { bytes, start, recordEnd } = other.get(key)!;
      return Uint8Array.prototype.slice.call(bytes, start, recordEnd);
    });
  store.replace({ from: 'a', to: 'c' }, [], 0);
  store.replace({ from: 'a', to: 'z' }, records('am'), 2 ** 33);
  execute(store, { type: 'setRetention', revisions: Number.MAX_SAFE_INTEGER, bytes: 2 ** 24 });
  execute(store, put('m', 'here'));
  return store;
}

describe('the bytes of a state, version 5', () => {
  const bytes = golden(5);

  it('are written as they always were', () => {
    expect(stateBytes(movedStore()).toString('hex')).to.equal(bytes.toString('hex'));
  });

  it('are read as they always were', async () => {
    const store = await stateOf(bytes);
    expect(digest(store)).to.equal(digest(movedStore()));
    expect(store.moveRevision).to.equal(2 ** 33);
    expect(listing(runQuery(store, range('a', '\0')))).to.deep.equal([
      ...['a=six@3', `m=here@${2 ** 33 + 1}`, `\xff=${'x'.repeat(200)}@4`],
    ]);
    const changes = Array.from(changesOf(store.history), ({ revision, isMove, replaced }) => [
      ...[revision, replaced.key, isMove],
    ]);
    expect(changes).to.deep.equal([
      ...[
        [5, 'b', false],
        [6, 'a', false],
        [7, 'a', false],
        [8, 'a', false],
      ],
      ...[
        [8, 'a', true],
        [8, 'b', true],
        [2 ** 33, 'a', true],
        [2 ** 33 + 1, 'm', false],
      ],
    ]);
  });
});
