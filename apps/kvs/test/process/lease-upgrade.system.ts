import { KvsClient } from '@lolraft/kvs-client';
import { RaftError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Fleet } from './support/fleet.js';
import { RecordedLoad } from './support/recorded-load.js';

const IDS = ['n1', 'n2', 'n3'];
const TTL = 3_600_000;
/** `bin/kvs.mjs` of a build without checkpoints. Building it takes minutes, so the test runs only if it is given. */
const RELEASED = process.env['LOL_RELEASED_KVS'];

(RELEASED === undefined ? describe.skip : describe)('leases of a released build', function () {
  this.timeout(300_000);

  it('survive a rolling upgrade under load, and keep their time once the version is raised', async () => {
    await using fleet = await Fleet.bootstrap(IDS, [], RELEASED);
    await using load = new RecordedLoad(fleet, IDS);
    const endpoints = fleet.addressesOf(...IDS);
    await using client = new KvsClient({ transport: fleet.transport, endpoints, timeout: 60_000 });
    const administrator = fleet.client(...IDS);
    const idle = await client.leases.grant(TTL);
    const held = await client.leases.hold(30_000);
    await client.put('leased/idle', '', { lease: idle });
    await client.put('leased/held', '', { lease: held });
    const left = async (): Promise<number> => (await client.leases.timeToLive(idle.id))?.left ?? 0;
    const restart = async (id: string, program?: string): Promise<void> => {
      await fleet.terminate(id);
      fleet.programs.set(id, program);
      await fleet.start(id);
      await load.more(8);
    };

    for (const id of IDS) await restart(id);
    // A downgrade is still possible.
    await restart('n1', RELEASED);
    await restart('n1');
    expect((await administrator.status()).clusterVersion).to.equal(2);
    const raise = (): Promise<boolean> =>
      administrator.raiseClusterVersion(5).then(
        () => true,
        (error: unknown) => {
          if (error instanceof RaftError && error.code === 'CLUSTER_VERSION') return false;
          throw error;
        },
      );
    await until(raise, 'the leader has met all members');

    await until(async () => (await left()) < TTL - 10_000, 'the lease has aged');
    const before = await left();
    await administrator.transferLeadership();
    expect(await left()).to.be.below((before + TTL) / 2);
    for (const id of IDS) await fleet.client(id).takeSnapshot(fleet.node(id).address);
    await Promise.all(IDS.map((id) => fleet.kill(id)));
    await Promise.all(IDS.map((id) => fleet.start(id)));
    await load.more(8);
    expect(await left()).to.be.within(1, (before + TTL) / 2);
    expect([await client.count({ prefix: 'leased/' }), held.isAlive]).to.deep.equal([2, true]);
    await load.check();
  });
});
