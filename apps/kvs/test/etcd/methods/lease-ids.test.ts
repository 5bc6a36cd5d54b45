import { expect } from 'chai';
import { describe, it } from 'mocha';
import { LeaseIds } from '../../../src/api/etcd/leases/lease-ids.js';
import type { LocalStore } from '../../../src/service/local-store.js';
import { leaseIdOf } from '../../../src/machine/leases/lease-aliases.js';
import { execute } from '../../../src/machine/state/machine.js';
import { Store } from '../../../src/machine/state/store.js';

describe("lease ids of etcd's API", () => {
  it('are checked after a read barrier, unless the node knows their lease', async () => {
    const store = Store.empty();
    const id = leaseIdOf(-1n);
    let barriers = 0;
    const read = (): Promise<unknown> => {
      barriers++;
      return Promise.resolve(execute(store, { type: 'leaseGrant', id, ttl: 5_000, alias: '-1' }));
    };
    const ids = new LeaseIds(() => store, { read } as Pick<LocalStore, 'read'>);
    expect([...(await ids.colliding([id, -1, -2]))]).to.deep.equal([id]);
    await ids.check([-1, 7]);
    expect(barriers).to.equal(1);
  });
});
