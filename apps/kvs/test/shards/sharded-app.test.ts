import { encodeCommand, encodeQuery } from '@lolraft/kvs-client/internal';
import { ShardApp } from '@lolraft/sharding';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { initialSplitKeys } from '../../src/shards/initial-split-keys.js';
import { ShardedKvsApp } from '../../src/shards/sharded-app.js';
import { decodeUserResponse, encodeEnvelope } from '../../src/machine/users/envelope.js';
import { put, range } from '../support/requests.js';
import { ENABLE, USER_SETUP } from '../users/support.js';

describe('the app of a shard', () => {
  it('replays the log of a store with users, and keeps enforcing auth', async () => {
    const store = new ShardedKvsApp({ onServing: () => undefined });
    const app = new ShardApp(store, { begins: 'with everything' });
    const changes = [...USER_SETUP, ENABLE].map((change) => encodeEnvelope({ change }));
    const payloads = [encodeCommand(put('a', 'v')), ...changes];
    const commands = payloads.map((payload, i) => ({ index: i + 1, term: 1, time: 0, payload }));
    const responses = await app.apply(commands);
    expect(responses.slice(1).map((response) => decodeUserResponse(response)?.refused)).to.deep.equal(
      changes.map(() => undefined),
    );
    expect(store.store.users.areEnabled).to.equal(true);
    expect(() => app.query(encodeQuery(range('a')))).to.throw("etcd's users are enabled");
    // The leader's own commands, such as a lease expiry.
    const own = store.ownCommand({ type: 'leaseExpire', term: 1, leases: [] });
    app.validate(own, { clusterVersion: 3 });
    expect(await app.apply([{ index: 100, term: 1, time: 0, payload: own }])).to.have.length(1);
    // Keys cannot move until auth is disabled.
    expect(() => store.exportKeys({ from: 'b' }, 1_000)).to.throw('stays whole');
    expect(initialSplitKeys(store.store, 2)).to.deep.equal([]);
  });

  it('reserves quota only for puts of its own keys', () => {
    const app = new ShardedKvsApp({ onServing: () => undefined, quotaBytes: 10_000 });
    app.onServing({ held: [{ from: '', to: 'm' }], stays: [], settled: 1 });
    const admit = (key: string): void => app.validate(encodeCommand(put(key, 'v'.repeat(4_000))));
    for (const key of ['x', 'y', 'z', 'a', 'b']) admit(key);
    expect(() => admit('c')).to.throw('--quota-bytes');
  });

  it('accepts store-wide commands from its leader, but not from clients', () => {
    const app = new ShardedKvsApp({ onServing: () => undefined });
    for (const command of [
      { type: 'compact', revision: 1 },
      { type: 'setRetention', revisions: 5, bytes: 5 },
    ] as const) {
      const own = app.ownCommand(command);
      app.validate(own);
      expect(() => app.validate(Uint8Array.from(own))).to.throw('this store has shards');
    }
  });
});
