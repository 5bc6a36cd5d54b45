import { RaftClient } from '@lolraft/raft-client';
import { nodeId } from '@lolraft/raft-core';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ShardClient } from '../../src/index.js';
import { readShards } from '../../src/backup/read-shards.js';
import { recover } from '../../src/recovery/recover.js';
import { mapCodec } from '../support/map-app.js';
import { refusalOf, started } from '../support/recovery.js';

describe('after a recovery', function () {
  this.timeout(120_000);

  it('a waiting group without a shard keeps its keys until the operator decides', async () => {
    const [service] = await started(['h2', 'h3', 'h5']);
    await using hosts = service;
    await hosts.stop('h1');
    const group = await hosts.split('t', ['h2', 'h3', 'h4']);
    await hosts.put('z', 'third');
    const lastIndexOn = (id: string): number => hosts.replica(id, group)?.status().lastIndex ?? 0;
    await hosts.until(() => lastIndexOn('h4') >= Math.max(lastIndexOn('h2'), lastIndexOn('h3')), 'h4 has the write');
    await hosts.stop('h2', 'h3', 'h5', 'h4');
    await hosts.start(['h1', 'h4']);
    const lost = { hosts: ['h2', 'h3', 'h5'] };
    expect((await hosts.admin.recover(lost)).waiting).to.include(group);
    const client = new ShardClient({ ...hosts.connection('h1'), timeout: 1_000 });
    const options = { timeout: 1_000, signal: new AbortController().signal, onProgress: () => undefined };
    const saved: string[] = [];
    const backup = readShards(client, async ({ range }) => void saved.push(range.from), options);
    expect(await refusalOf(backup), 'a backup').to.include('with the keys from');
    expect(saved.filter((from) => from >= 'm')).to.deep.equal([]);
    await client.close();
    // No event shows that a group is not removed. These hosts remove an empty one after 50 ms.
    const begun = hosts.clock.now();
    await hosts.until(() => hosts.clock.now() - begun > 1_500, 'an empty group would be removed');
    await hosts.admin.recover({ ...lost, allowEmpty: true });
    expect(await hosts.get('z')).to.equal('third');
  });

  it('each group starts again from a snapshot that has new sessions', async () => {
    const [service, group] = await started(['h1', 'h2', 'h3']);
    await using hosts = service;
    await hosts.stop('h2', 'h3');
    await hosts.admin.recover({ hosts: ['h2', 'h3'] });
    await using client = new ShardClient(hosts.connection('h1'));
    for (const key of ['a', 'z']) await client.write(key, mapCodec.command.encode({ op: 'put', key, value: 'later' }));
    await hosts.admin.configure({ maxChanges: 2 });
    for (const id of ['directory', 'main', group]) await hosts.replica('h1', id)?.takeSnapshot();
    await hosts.stop('h1');
    await hosts.start(['h1']);
    expect([await hosts.get('a'), await hosts.get('z')]).to.deep.equal(['later', 'later']);
    expect((await hosts.admin.map()).policy?.maxChanges).to.equal(2);
  });

  it('the next one goes on above its epochs, also from a host that has only its note', async () => {
    const [service] = await started(['h4']);
    await using hosts = service;
    await hosts.stop('h2', 'h3');
    const { epoch = 0 } = (await hosts.admin.recover({ hosts: ['h2', 'h3'] })).map ?? {};
    await hosts.until(() => JSON.parse(hosts.host('h4')?.note ?? '{}').epoch >= epoch, 'h4 has noted the recovery');
    await hosts.stop('h1', 'h4', 'h5');
    await hosts.start(['h4']);
    const { map } = await hosts.admin.recover({ hosts: ['h1', 'h5'], allowEmpty: true });
    expect(map?.epoch).to.be.above(epoch + 1_000_000);
  });

  it('a host that only settles its groups forces none that has lost its majority', async () => {
    const [service, group] = await started(['h1', 'h4', 'h5']);
    await using hosts = service;
    await hosts.stop('h4', 'h5');
    await hosts.until(
      () =>
        hosts
          .replica('h1', group)
          ?.status()
          .peers.filter((p) => p.connected).length === 0,
      'h1 has noticed',
    );
    const connection = hosts.connection('h1');
    const refusal = await refusalOf(recover(connection, { hosts: ['h4', 'h5'], onlySettles: true }));
    expect(refusal).to.include(`group ${group} has lost its majority`);
    expect(hosts.replica('h1', group)?.consensusState.configuration.voters).to.have.length(3);
  });

  it('a removed host that still runs has no shard', async () => {
    const [service, group] = await started(['h4']);
    await using hosts = service;
    await hosts.admin.drain('h5');
    await hosts.admin.forget('h5');
    await hosts.wipe('h4');
    const { map } = await hosts.admin.recover({ hosts: ['h4'], allowEmpty: true });
    expect(map?.hosts).to.have.all.keys('h1', 'h2', 'h3');
    expect(map?.groups[group]?.hosts).to.have.length(1).and.not.include('h5');
  });

  it('a lost host that is a learner is drained, and not forgotten', async () => {
    const [service] = await started(['h4']);
    await using hosts = service;
    await using main = new RaftClient(hosts.connection('h1'));
    await hosts.host('h4')!.createGroup('main', { ...hosts.duties('h4')!.storedGroups('main'), initial: 'existing' });
    await main.changeMembership([{ type: 'add', id: nodeId('h4'), address: 'mem:h4', role: 'learner' }]);
    await hosts.wipe('h4');
    const { map } = await hosts.admin.recover({ hosts: ['h4'], allowEmpty: true });
    expect(map?.hosts['h4']).to.include({ isLeaving: true });
  });

  it('a split fails if its keys went back to the source', async () => {
    const [service] = await started(['h1']);
    await using hosts = service;
    const calls: { write(command: Uint8Array, options?: object): Promise<unknown> } = RaftClient.prototype;
    // eslint-disable-next-line @typescript-eslint/unbound-method -- it is called with its `this` below
    const { write } = calls;
    let stopped: Promise<void> | undefined;
    calls.write = async function (command, options) {
      if (Buffer.from(command).includes('"take"')) stopped ??= hosts.stop('h4', 'h5');
      return write.call(this, command, options);
    };
    try {
      const refusal = refusalOf(hosts.admin.split('t', { hosts: ['h4', 'h5'], timeout: 60_000 }));
      await hosts.until(() => stopped !== undefined, 'the move has switched');
      await stopped;
      await hosts.admin.recover({ hosts: ['h4', 'h5'], allowEmpty: true });
      expect(await refusal).to.include('was cancelled');
    } finally {
      calls.write = write;
    }
    expect(await hosts.get('z')).to.equal('second');
  });
});
