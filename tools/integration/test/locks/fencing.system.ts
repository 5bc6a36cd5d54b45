import { KvsClient } from '@lolraft/kvs-client';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import type { AccountEvent, AccountSettings } from './account-main.js';
import { AppCluster } from './support/app-cluster.js';
import { Program } from './support/program.js';

describe('fencing, with real processes: a holder that is paused past its time to live', function () {
  this.timeout(300_000);
  let locks: AppCluster;
  let stores: AppCluster;
  let store: KvsClient;
  before(async () => {
    [locks, stores] = await Promise.all([AppCluster.start('lock', 3), AppCluster.start('kvs', 1)]);
    store = new KvsClient({ transport: new WsClientTransport(), endpoints: stores.addresses, timeout: 30_000 });
  });
  after(async () => {
    await store?.close();
    await stores?.[Symbol.asyncDispose]();
    await locks?.[Symbol.asyncDispose]();
  });

  const balance = async (key: string): Promise<string> => new TextDecoder().decode((await store.get(key))?.value);

  /** Two processes add to a balance of 100 under the lock. The first pauses between its lock check and its write. */
  async function twoAdd(key: string, isGuarded: boolean): Promise<Record<'first' | 'second', Program<AccountEvent>>> {
    await store.put(key, '100');
    const settings: Omit<AccountSettings, 'add'> = {
      locks: locks.addresses,
      store: stores.addresses,
      // Longer than a busy machine keeps a process waiting.
      ttl: 4_000,
      lock: `lock of ${key}`,
      key,
      isGuarded,
    };
    await using first = new Program<AccountEvent>('account-main', { ...settings, add: 1 });
    const before = await first.waitFor('looked');
    expect(before).to.include({ isHeld: true, balance: 100 });
    first.pause();

    // Granted only once the session of the first is over.
    await using second = new Program<AccountEvent>('account-main', { ...settings, add: 50 });
    const found = await second.waitFor('looked');
    expect(found).to.include({ isHeld: true, balance: 100 });
    expect(found.token).to.be.above(before.token);
    second.send('go on');
    await second.waitFor('written');
    await second.ended();
    expect(await balance(key)).to.equal('150');

    first.send('go on');
    first.resume();
    // The write is sent before the process learns of the loss. Checking a clock could not have helped.
    expect((await first.waitFor('sent')).hasHeardOfLoss).to.equal(false);
    expect((await first.waitFor('after')).isHeld).to.equal(false);
    await first.ended();
    return { first, second };
  }

  it('has its late write rejected by a store that checks fencing tokens', async () => {
    const { first, second } = await twoAdd('guarded', true);
    expect(await first.waitFor('refused')).to.deep.equal({
      type: 'refused',
      code: 'STALE_TOKEN',
      token: (await first.waitFor('looked')).token,
      newest: (await second.waitFor('looked')).token,
    });
    expect(await balance('guarded')).to.equal('150');
  });

  it('overwrites the write of the next holder if no fencing token is checked', async () => {
    const { first } = await twoAdd('unguarded', false);
    await first.waitFor('written');
    expect(await balance('unguarded')).to.equal('101');
  });
});
