import { readdirSync } from 'node:fs';
import { KvsClient } from '@lolraft/kvs-client';
import { listBackups } from '@lolraft/node/internal';
import { FsArchive } from '@lolraft/snapshot-fs';
import { makeDataFolder, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { failure } from '../../support/failure.js';
import { Fleet } from '../support/fleet.js';
import { ShardedStore } from '../support/sharded-store.js';

const KEYS = ['0', 'a', 'm', 'z'];
const contents = (client: KvsClient): Promise<unknown[]> => Promise.all(KEYS.map((key) => client.get(key)));

describe('the archive of a store with shards', () => {
  it('gets backups on a schedule and no log, and restores the latest one, or one up to a date', async () => {
    const folder = makeDataFolder(undefined, 'archive');
    using _ = { [Symbol.dispose]: () => folder.remove() };
    const archive = new FsArchive(folder.path);
    const [states, dates]: [unknown[][], number[]] = [[], []];
    {
      const ids = ['n1', 'n2'];
      const flags = ['--shards=1', `--backup-to=${folder.path}`, '--backup-every=200ms', '--backup-keep=1000'];
      await using store = new ShardedStore(await Fleet.bootstrap(ids, flags), ids);
      await store.waitForShards(1);
      await store.admin.split('m');
      for (const value of ['first', 'second']) {
        for (const key of KEYS) await store.client.put(key, value);
        states.push(await contents(store.client));
        // The next backup may have begun before the writes.
        const goal = (await listBackups(archive)).length + 2;
        await until(async () => (await listBackups(archive)).length >= goal, 'two more backups');
        dates.push(Date.now());
      }
    }
    expect(readdirSync(folder.path)).to.include('positions').and.not.include('log');

    async function restored(flag: string): Promise<unknown[]> {
      await using fleet = await Fleet.bootstrap(['m1'], [`--restore=${folder.path}`, flag]);
      await using client = new KvsClient({ transport: fleet.transport, endpoints: fleet.addresses, timeout: 60_000 });
      return await contents(client);
    }
    const [earlier, latest, refused] = await Promise.all([
      restored(`--restore-at=${new Date(dates[0]!).toISOString()}`),
      restored('--shards=2'),
      failure(restored('--restore-before=5')),
    ]);
    expect([earlier, latest]).to.deep.equal(states);
    expect(String(refused)).to.include('shards have no common log');
  });
});
