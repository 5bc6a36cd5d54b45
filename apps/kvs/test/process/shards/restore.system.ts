import { CompactedError, type KvsClient, StaleTokenError } from '@lolraft/kvs-client';
import { encodeResource, openResource } from '@lolraft/raft-core/internal';
import type { ShardMap } from '@lolraft/sharding';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { after, before, describe, it } from 'mocha';
import { hash } from 'node:crypto';
import { createReadStream, mkdtempSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { kvs, output } from '../../support/call.js';
import { failure } from '../../support/failure.js';
import { Fleet } from '../support/fleet.js';
import { gone, present } from '../support/leased-keys.js';
import { ShardedStore } from '../support/sharded-store.js';

const BOUNDARIES = ['', 'e', 'user/5', 'z'];
const LEASED = ['a', 'm', 'y'];
const HOSTS = ['m1', 'm2', 'm3'];

interface Backup {
  readonly file: string;
  readonly keys: readonly object[];
  readonly lease: number;
  /** The revision of a write that followed the backup. */
  readonly lostRevision: number;
}

/** Each value is replaced by its hash, or a failed comparison would print megabytes. */
async function keysOf(client: KvsClient): Promise<object[]> {
  const keys: object[] = [];
  for await (const kv of client.range('all')) keys.push({ ...kv, value: hash('sha1', kv.value) });
  return keys;
}

const boundariesOf = ({ shards }: ShardMap): string[] => shards.map(({ from }) => from);

describe('the restore of a store with shards', function () {
  this.timeout(300_000);
  let folder: string;
  let small: Backup;
  /** A backup of 18 MB, which is too large for its shards to be joined. */
  let large: Backup;

  before('take the backups', async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'kvs-restore-'));
    await using source = await ShardedStore.bootstrap(['n1'], 1);
    const { client, admin } = source;
    await source.waitForShards(1);
    for (const key of BOUNDARIES.slice(1)) await admin.split(key);
    const { id: lease } = await client.leases.grant(600_000);
    for (const key of LEASED) await client.put(`${key}/leased`, 'v', { lease });
    await client.put('b', 'guarded', { guard: { name: 'lock', token: 9 } });
    async function save(name: string): Promise<Backup> {
      const file = path.join(folder, name);
      await output(['snapshot', 'save', file]);
      const keys = await keysOf(client);
      const { revision } = await client.put('user/lost', 'v');
      await client.delete('user/lost');
      return { file, keys, lease, lostRevision: revision };
    }
    small = await save('small.kvs');
    for (const prefix of ['a/', 'f/', 'user/', 'w/'])
      for (let i = 0; i < 9; i++) await client.put(`${prefix}${i}`, `${prefix}${i}`.padEnd(500_000, '.'));
    large = await save('large.kvs');
  });

  after(() => rmSync(folder, { recursive: true, force: true }));

  async function restore(file: string, ids: readonly string[], ...flags: string[]): Promise<ShardedStore> {
    return new ShardedStore(await Fleet.bootstrap(ids, ['--restore', file, ...flags]), ids);
  }

  async function expectRestored(store: ShardedStore, shards: number, backup: Backup): Promise<ShardMap> {
    const { client, admin } = store;
    await store.waitForShards(shards);
    await until(async () => (await admin.map()).isRestoring === undefined, 'the restore has ended');
    expect(await keysOf(client)).to.deep.equal(backup.keys);
    const watch = client.watch({ prefix: 'user/lost' }, { fromRevision: backup.lostRevision });
    expect(await failure(watch.next())).to.be.instanceOf(CompactedError);
    for (const key of ['0', 'k', 'user/9', 'zz']) {
      const stale = await failure(client.put(key, 'v', { guard: { name: 'lock', token: 8 } }));
      expect(stale, key).to.be.instanceOf(StaleTokenError);
      expect((await client.put(key, 'new')).revision, key).to.be.above(1e14);
    }
    expect(await present(client, '/leased')).to.deep.equal(LEASED);
    await client.leases.revoke(backup.lease);
    await gone(client, '/leased');
    return await admin.map();
  }

  it('keeps the boundaries of a small backup, and splits further up to --shards', async () => {
    await using store = await restore(small.file, ['m1'], '--shards', '5');
    expect(boundariesOf(await expectRestored(store, 5, small))).to.include.members(BOUNDARIES);
  });

  it('places the shards of a large backup one by one, and the store then works although its first group has no keys', async () => {
    await using store = await restore(large.file, HOSTS, '--shards', '1', '--replicas', '1');
    const map = await expectRestored(store, 4, large);
    expect(boundariesOf(map)).to.deep.equal(BOUNDARIES);
    expect(map.shards.map(({ group }) => group)).not.to.include('main');
    expect(new Set(map.shards.flatMap(({ group }) => map.groups[group]?.hosts))).to.have.keys(HOSTS);
    for (const id of HOSTS) await store.fleet.kill(id);
    await Promise.all(HOSTS.map((id) => store.fleet.start(id)));
    expect(await output(['get', 'b'])).to.include('guarded');
    for (const command of ['history', 'compact', 'defrag', 'lease ls', 'range --keys-only'])
      await output(command.split(' '));
    await until(async () => (await kvs(['status'])).code === 0, 'the status has no problem');
    const file = path.join(folder, 'again.kvs');
    await output(['snapshot', 'save', file]);
    const info = JSON.parse(await output(['snapshot', 'info', file, '--json']));
    expect(info.keys).to.equal((await store.keys()).length);
  });

  it('divides a large backup of a released build by --shards, and continues after a crash', async () => {
    const file = path.join(folder, 'released.kvs');
    const { header, sessions, state } = await openResource(createReadStream(large.file));
    await writeFile(file, encodeResource({ ...header, splitKeys: undefined }, sessions, state));
    await using store = await restore(file, ['m1'], '--shards', '6');
    await until(async () => (await store.admin.map()).shards.length > 1, 'a shard has arrived');
    await store.fleet.kill('m1');
    await store.fleet.start('m1');
    const { shards } = await expectRestored(store, 6, large);
    expect(shards.map(({ group }) => group)).not.to.include('main');
  });
});
