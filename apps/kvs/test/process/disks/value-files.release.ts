import { rejects } from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { compareKey, getKey, KvsClient, putKey } from '@lolraft/kvs-client';
import { encodeQuery } from '@lolraft/kvs-client/internal';
import { RaftError } from '@lolraft/raft-core';
import { DirectoryClient, ShardAdmin } from '@lolraft/sharding';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { output } from '../../support/call.js';
import { range } from '../../support/requests.js';
import { Fleet } from '../support/fleet.js';
import { RecordedLoad } from '../support/recorded-load.js';

const IDS = ['n1', 'n2', 'n3'];
const RAFTCTL = fileURLToPath(new URL('../../bin/raftctl.cjs', import.meta.resolve('@lolraft/raftctl')));
const VALUE = 'large'.repeat(4000);

function refused(error: unknown): false {
  if (error instanceof RaftError) return false;
  throw error;
}
const on = (each: Fleet): string[] => ['--endpoints', each.node('n1').address, '--timeout', '60000'];

describe('kvs serve and its files of values', function () {
  this.timeout(300_000);

  it('starts from its files under load, and repairs damage from a peer', async () => {
    await using fleet = await Fleet.bootstrap(IDS);
    await using load = new RecordedLoad(fleet, IDS);
    const endpoints = fleet.addressesOf(...IDS);
    await using client = new KvsClient({ transport: fleet.transport, endpoints, timeout: 60_000 });
    const { address, dataDir } = fleet.node('n1');
    const folder = path.join(dataDir, 'state', 'main');
    const servesValue = (): Promise<boolean> =>
      fleet
        .client('n1')
        .read(encodeQuery(range('large')), { level: 'local', timeout: 2_000 })
        .then(({ value }) => Buffer.from(value).includes(VALUE), refused);

    await client.put('large', VALUE);
    await until(servesValue, 'n1 has the value');
    await load.more(20);
    await fleet.client('n1').takeSnapshot(address);

    const names = readdirSync(folder);
    await fleet.kill('n1');
    await fleet.start('n1');
    await load.more(4);
    await until(servesValue, 'n1 has opened its files');
    expect(readdirSync(folder)).to.include.members(names);

    for (const file of names.map((name) => path.join(folder, name))) writeFileSync(file, readFileSync(file).fill(0));
    await servesValue();
    await until(() => fleet.node('n1').process?.exit !== undefined, 'n1 ends');
    expect(fleet.node('n1').process?.exit?.code).to.equal(1);
    expect(fleet.log('n1')).to.include('fails its checksum');
    await fleet.start('n1');
    await until(() => !readdirSync(folder).includes('damaged'), 'n1 has the snapshot of a peer');
    await until(servesValue, 'n1 is repaired');
    await load.check();
  });

  for (const flags of [[], ['--shards', '1']])
    it(`restores a backup, and reports damage that nobody reads ${flags.join(' ')}`, async () => {
      await using old = await Fleet.bootstrap(['n1']);
      const file = path.join(old.folder, 'backup.kvs');
      await output(['put', 'large', VALUE, ...on(old)]);
      await output(['snapshot', 'save', file, ...on(old)]);
      await using fleet = await Fleet.bootstrap(['n1'], [...flags, '--restore', file]);
      const folder = path.join(fleet.node('n1').dataDir, 'state', 'main');
      expect(await output(['get', 'large', ...on(fleet)])).to.include(VALUE);
      await output(['put', 'later', 'x', ...on(fleet)]);
      await fleet.client('n1').takeSnapshot(fleet.node('n1').address);
      await fleet.kill('n1');
      const names = readdirSync(folder);
      for (const name of names) writeFileSync(path.join(folder, name), 'x', { flag: 'r+' });
      await fleet.start('n1');
      await output(['get', 'later', ...on(fleet)]);
      expect(readdirSync(folder), 'a start from a snapshot would replace the files').to.include.members(names);
      await until(() => fleet.log('n1').includes('has a damaged value'), 'the damage is logged');
      await output(['put', 'large', 'new', ...on(fleet)]);
      await output(['compact', ...on(fleet)]);
      await output(['snapshot', 'save', file, '--force', ...on(fleet)]);
    });

  for (const flags of [[], ['--shards', '1']])
    it(`replays a command that returns a damaged value, and keeps later writes [${flags.join(' ')}]`, async () => {
      await using fleet = await Fleet.bootstrap(['n1'], flags);
      const { address, dataDir } = fleet.node('n1');
      const folder = path.join(dataDir, 'state', 'main');
      await using client = new KvsClient({ transport: fleet.transport, endpoints: [address], timeout: 60_000 });
      await client.put('large', VALUE);
      await fleet.client('n1').takeSnapshot(address);
      await client.txn([], [getKey('large'), putKey('count', '0')]);
      await client.cas('count', { modRevision: (await client.get('count'))!.modRevision }, '1');
      const expected = await client.get('count');
      // A shutdown records the digest of the responses, and the replay is compared with it.
      await fleet.terminate('n1');
      for (const name of readdirSync(folder)) writeFileSync(path.join(folder, name), 'x', { flag: 'r+' });
      writeFileSync(path.join(folder, 'salvage'), '');
      await fleet.start('n1');
      expect(await client.get('count')).to.deep.equal(expected);
      await rejects(client.put('large', 'new', { prevKv: true }), { appCode: 'RESPONSE_LOST', outcome: 'unknown' });
      await output(['compact', ...on(fleet)]);
      await output(['defrag', ...on(fleet)]);
      rmSync(path.join(folder, 'salvage'));
      await fleet.kill('n1');
      await fleet.start('n1');
      expect(await output(['get', 'large', ...on(fleet)])).to.include('new');
      expect(fleet.log('n1')).to.not.include('other results');
    });

  it('names the command that needs the order of a damaged value, and serves after that is skipped', async () => {
    await using fleet = await Fleet.bootstrap(['n1']);
    const { address, dataDir } = fleet.node('n1');
    const folder = path.join(dataDir, 'state', 'main');
    await using client = new KvsClient({ transport: fleet.transport, endpoints: [address], timeout: 60_000 });
    await client.put('large', VALUE);
    await fleet.client('n1').takeSnapshot(address);
    await client.put('before', 'kept');
    await client.txn([compareKey('large', '>', { field: 'value', value: Uint8Array.of(0) })], [putKey('skipped', '')]);
    await fleet.kill('n1');
    for (const name of readdirSync(folder)) writeFileSync(path.join(folder, name), 'x', { flag: 'r+' });
    const failing = await fleet.launch('n1');
    const failure = /the app failed at index (\d+) \(checksum (\w+)\)/;
    await until(() => failing.exit !== undefined && failure.test(fleet.log('n1')), 'n1 ends');
    const [, index = '', checksum = ''] = failure.exec(fleet.log('n1'))!;
    execFileSync(process.execPath, [RAFTCTL, 'log', 'skip', dataDir, index, '--checksum', checksum, '--yes'], {
      stdio: 'pipe',
    });
    renameSync(path.join(folder, 'damaged'), path.join(folder, 'salvage'));
    await fleet.start('n1');
    await client.put('large', 'new');
    expect(Buffer.from((await client.get('before'))?.value ?? []).toString()).to.equal('kept');
  });

  it('deletes those of a shard that has left the node', async () => {
    await using fleet = await Fleet.bootstrap(['n1'], ['--shards', '1']);
    await fleet.join('n2', ['n1']);
    const options = { transport: fleet.transport, endpoints: fleet.addressesOf('n1'), timeout: 60_000 };
    await using admin = new ShardAdmin(options);
    await using directory = new DirectoryClient(options);
    await using client = new KvsClient(options);
    await until(async () => 'n2' in (await admin.map()).hosts, 'the map has n2');
    await admin.configure({ automatic: false });
    await client.put('large', VALUE);
    const hasFiles = (id: string): boolean => existsSync(path.join(fleet.node(id).dataDir, 'state', 'main'));
    expect(hasFiles('n1')).to.equal(true);
    await directory.change({ type: 'place', group: 'main', hosts: ['n2'] });
    await until(() => !hasFiles('n1') && hasFiles('n2'), 'only n2 has the files');
    // n1 follows the map that has this split. Before that, it has tried to create its former group again.
    await admin.split('x', { hosts: ['n1'] });
    expect(await output(['defrag', '--endpoints', fleet.addressesOf('n1', 'n2').join()])).to.include('group main');
    expect(Buffer.from((await client.get('large'))?.value ?? []).toString()).to.equal(VALUE);
  });
});
