import { execFile } from 'node:child_process';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { CLUSTER_VERSION_MAX } from '@lolraft/raft-core/internal';
import { ShardClient } from '@lolraft/sharding';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Counters } from '@lolraft/tool-demo';
import { until } from '@lolraft/tool-process-kit';
import { Fleet } from '../support/fleet.js';
import { RecordedLoad } from '../support/recorded-load.js';
import { more, ShardedStore } from '../support/sharded-store.js';

const FIRST = ['n1', 'n2', 'n3'];
const ALL = [...FIRST, 'n4'];
/** Spread over the shards. */
const PREFIXES = ['1', 'c', 'k', 'n', 'x'];
/** `bin/kvs.cjs` of a released build. Building it takes minutes, so the test runs only if it is given. */
const RELEASED = process.env['LOL_RELEASED_KVS'];
/** The highest cluster version of that build. */
const RELEASED_VERSION = 3;
const KVS = fileURLToPath(new URL('../../../../bin/kvs.cjs', import.meta.url));

(RELEASED === undefined ? describe.skip : describe)('the shards of a released build', function () {
  this.timeout(600_000);

  it('survive a rolling upgrade under load, and then repair themselves', async () => {
    const fleet = await Fleet.bootstrap(FIRST, ['--shards', '4'], RELEASED);
    await using store = new ShardedStore(fleet, FIRST);
    const { admin, client } = store;
    /** Runs the raftctl of the same build as `kvs`. */
    const raftctl = async (kvs = '', ...args: string[]): Promise<string> => {
      const program = path.join(kvs, '../../../raftctl/bin/raftctl.cjs');
      const endpoints = ['--endpoints', fleet.addressesOf(...FIRST).join()];
      return (await promisify(execFile)(process.execPath, [program, ...args, ...endpoints])).stdout;
    };
    await store.waitForShards(4);
    const lease = await client.leases.hold(30_000);
    for (const prefix of PREFIXES) await client.put(`${prefix}/leased`, '', { lease });
    const counters = new Counters(
      client,
      PREFIXES.map((prefix) => `${prefix}/count`),
      20,
    );
    await using load = new RecordedLoad(fleet, FIRST);
    const makesProgress = (): Promise<unknown> => Promise.all([more(counters, 10), load.more(8)]);

    // The released hosts split a shard, and move replicas to a fourth host.
    await raftctl(RELEASED, 'shards', 'split', 'k3');
    await fleet.declare('n4', FIRST);
    fleet.programs.set('n4', RELEASED);
    await fleet.start('n4');
    await until(async () => 'n4' in (await admin.map()).hosts, 'the map has n4');
    await raftctl(RELEASED, 'shards', 'apply', '--yes');
    const { groups } = await store.waitForShards(5);
    expect(Object.values(groups).filter(({ hosts }) => hosts.includes('n4'))).to.have.length.above(1);

    const restart = async (id: string, program?: string): Promise<void> => {
      expect((await fleet.terminate(id))?.code, id).to.equal(0);
      fleet.programs.set(id, program);
      await store.restart(id);
      await makesProgress();
    };
    await using shards = new ShardClient({ transport: fleet.transport, endpoints: fleet.addressesOf(...ALL) });
    const versions = async (): Promise<number[]> =>
      Promise.all(
        Object.keys((await admin.map()).groups).map(
          async (id) => (await shards.inGroup(id, (group) => group.status())).clusterVersion,
        ),
      );
    for (const id of ['n1', 'n2']) await restart(id);
    // Keys move while the hosts run both builds.
    await raftctl(KVS, 'shards', 'split', 'x');
    await restart('n3');
    const refused = await raftctl(KVS, 'cluster-version', 'raise', '5', '--yes').catch(String);
    expect(refused).to.match(/no group was raised, because n4 .* upgrade it/);
    await restart('n4');
    // A downgrade is still possible.
    await restart('n1', RELEASED);
    await restart('n1');
    expect(Math.max(...(await versions()))).to.be.at.most(RELEASED_VERSION);
    expect((await admin.map()).policy).to.equal(undefined);

    await raftctl(KVS, 'cluster-version', 'raise', '--yes');
    await raftctl(KVS, 'shards', 'resume');
    expect(new Set(await versions())).to.deep.equal(new Set([CLUSTER_VERSION_MAX]));
    await raftctl(KVS, 'shards', 'policy', 'replaceAfter=3s');
    await makesProgress();

    await fleet.kill('n2');
    let health: unknown;
    const isRepaired = async (): Promise<boolean> => {
      const now = await admin.health();
      health = now;
      const isComplete = now.groups.every(({ state, live }) => state === 'healthy' && live.length === 3);
      return isComplete && Object.values(now.map.groups).every(({ hosts }) => !hosts.includes('n2'));
    };
    await until(isRepaired, () => `the replicas of n2 are rebuilt, but: ${JSON.stringify(health)}`, 120_000);
    // One more host can fail.
    await fleet.kill('n3');
    await makesProgress();

    await counters.check();
    await load.check();
    expect(lease.isAlive).to.equal(true);
    const leased = async (): Promise<string[]> => (await store.keys()).filter((key) => key.endsWith('/leased'));
    expect(await leased()).to.have.length(PREFIXES.length);
    await lease.revoke();
    await until(async () => (await leased()).length === 0, 'the keys of the lease are deleted');
  });
});
