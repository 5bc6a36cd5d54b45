import type { LeaseCheckpointRequest } from '@lolraft/kvs-client';
import { encodeCommand } from '@lolraft/kvs-client/internal';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { KvsApp } from '../../src/machine/app.js';
import { execute } from '../../src/machine/state/machine.js';
import { stateBytes, storeAfter } from '../support/states.js';

const GRANT = { type: 'leaseGrant', id: 7, ttl: 30_000 } as const;
const CHECKPOINT: LeaseCheckpointRequest = {
  type: 'leaseCheckpoint',
  term: 1,
  clock: 100,
  leases: [{ id: 7, epoch: 1, deadline: 900 }],
  cleared: [],
};
const CLEAR = { ...CHECKPOINT, leases: [], cleared: [7] };

describe('the checkpoint of a lease', () => {
  it('has no effect in another term, or on another lease of its id', () => {
    const store = storeAfter([GRANT]);
    execute(store, CHECKPOINT, { index: 2, term: 2 });
    execute(store, { ...CHECKPOINT, leases: [{ id: 7, epoch: 2, deadline: 900 }] });
    expect(store.leases.checkpoints.size).to.equal(0);
  });

  it('leaves nothing in the state once it is cleared, and does not change a copy', () => {
    const store = storeAfter([GRANT, CHECKPOINT]);
    const copy = store.clone();
    execute(store, CLEAR);
    expect(stateBytes(store)).to.deep.equal(stateBytes(storeAfter([GRANT])));
    expect([store.leases.checkpoints.clock, copy.leases.checkpoints.get(7)]).to.deep.equal([0, 900]);
  });

  it('is dropped if the lease is restored, or comes from another shard', () => {
    const store = storeAfter([GRANT, CHECKPOINT]);
    expect(store.leases.withoutEpochs().checkpoints.size).to.equal(0);
    store.replace({ from: '', to: undefined }, [], 0, [GRANT], 9);
    expect([store.leases.size, store.leases.checkpoints.size]).to.deep.equal([1, 0]);
  });

  it('are refused from a client', () => {
    const app = new KvsApp();
    app.validate(app.ownCommand(CHECKPOINT));
    expect(() => app.validate(encodeCommand(CHECKPOINT))).to.throw('only the leader');
  });
});
