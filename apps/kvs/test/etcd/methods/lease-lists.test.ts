import { type Query, putKey } from '@lolraft/kvs-client';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { LocalStore } from '../../../src/service/local-store.js';
import { Views } from '../../../src/api/views.js';
import { LeaseIds } from '../../../src/api/etcd/leases/lease-ids.js';
import { list, timeToLive } from '../../../src/api/etcd/leases/leases.js';
import { Pages } from '../../../src/api/etcd/paging/pages.js';
import { runQuery, execute } from '../../../src/machine/state/machine.js';
import { Store } from '../../../src/machine/state/store.js';

const IDS = Array.from({ length: 2_500 }, (_, i) => i + 1);
const keyOf = (id: number): string => String(10_000 + id);
const textOf = (key: Uint8Array): string => Buffer.from(key).toString();

/** @param beforePin Runs between the first read and the view. */
function open(beforePin: (state: Store) => unknown = () => undefined) {
  const state = Store.empty();
  for (const id of IDS) {
    execute(state, { type: 'leaseGrant', id, ttl: 5_000 });
    execute(state, putKey(keyOf(id), '', false, { lease: 1 }));
  }
  const read = (query: Query): Promise<unknown> => Promise.resolve(runQuery(state, query));
  const store = { read, leaseTime: () => Promise.resolve({ left: 5_000, ttl: 5_000 }) } as unknown as LocalStore;
  const pin = () => {
    beforePin(state);
    return new Views(() => state).pin({ gone: new AbortController().signal });
  };
  return { store, pin, ids: new LeaseIds(() => state, store) };
}

async function itemsOf<T>(pages: T[] | Pages<T> | undefined): Promise<T[]> {
  if (!(pages instanceof Pages)) expect.fail('the whole list is in memory');
  const items: T[] = [];
  for await (const page of pages) items.push(...page);
  return items;
}

describe("long lists of etcd's leases", () => {
  it('come in pages, and have all leases', async () => {
    const deps = open();
    const { leases } = (await list(deps, deps.ids)).body;
    expect((await itemsOf(leases)).map(({ ID }) => ID)).to.deep.equal(IDS);
  });

  it('have all keys, and check the rights to those that came after the first read', async () => {
    const deps = open((state) => execute(state, putKey('late', '', false, { lease: 1 })));
    const checked: string[] = [];
    const { keys } = (await timeToLive(deps, { ID: 1, keys: true }, (key) => checked.push(textOf(key)))).body;
    expect((await itemsOf(keys)).map(textOf)).to.deep.equal([...IDS.map(keyOf), 'late']);
    expect(checked).to.deep.equal(['late']);
  });
});
