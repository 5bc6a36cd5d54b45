import { expect } from 'chai';
import { describe, it } from 'mocha';
import { storeId } from '../../../src/model/ids.js';
import { RaftHost } from '../../../src/node/host/host.js';
import { SumApp } from '../../support/sum-app.js';
import { TestStorage } from '../../support/test-storage.js';
import { TestTransport } from '../../support/test-transport.js';

describe('a sole voter that listens for an older cluster', () => {
  it('is returned by createGroup when the signal fires', async () => {
    const transport = new TestTransport();
    Object.assign(transport.capabilities, { redialTime: 3_600_000 });
    const members = [{ id: 'a', address: transport.address }];
    const storage = new TestStorage(storeId('a'.repeat(32))).open();
    const cluster = { name: 'test', token: '' };
    await using host = await RaftHost.start({
      id: 'a',
      cluster,
      initial: 'new',
      members,
      groups: {},
      storage,
      transport,
    });
    const caller = new AbortController();
    host.events.on('groupChanged', () => caller.abort());
    const group = await host.createGroup(
      'one',
      { app: new SumApp(), initial: 'new', members },
      { signal: caller.signal },
    );
    expect(group.status()).to.include({ role: 'follower', term: 0 });
  });
});
