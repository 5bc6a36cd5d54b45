import { LockClient } from '@lolraft/lock-client';
import { RaftClient } from '@lolraft/raft-client';
import { RaftError } from '@lolraft/raft-core';
import { until } from '@lolraft/tool-process-kit';
import { WsClientTransport } from '@lolraft/transport-ws';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { ThreeProcesses } from './support/three-processes.js';

/** `bin/lock.mjs` of a build without checkpoints. Building it takes minutes, so the test runs only if it is given. */
const RELEASED = process.env['LOL_RELEASED_LOCK'];

(RELEASED === undefined ? describe.skip : describe)('locks of a released build', function () {
  this.timeout(300_000);

  it('are held through a rolling upgrade, a rollback, and a raise of the cluster version', async () => {
    await using cluster = await ThreeProcesses.start(RELEASED);
    const options = { transport: new WsClientTransport(), endpoints: cluster.addresses, timeout: 60_000 };
    await using admin = new RaftClient(options);
    await using client = new LockClient({ ...options, ttl: 600_000 });
    const held = await client.acquire('held');
    const raise = (): Promise<boolean> =>
      admin.raiseClusterVersion(5).then(
        () => true,
        (error: unknown) => {
          if (error instanceof RaftError && error.code === 'CLUSTER_VERSION') return false;
          throw error;
        },
      );
    /** Restarts a node from a snapshot that its previous process wrote. */
    const restart = async (n: number, program?: string): Promise<void> => {
      await admin.takeSnapshot(cluster.addresses[n]);
      await cluster.restartWith(n, program);
      await (await client.acquire('other')).release();
    };
    const leadAt = async (n: number): Promise<void> => {
      await cluster.handOver(n);
      await until(async () => (await cluster.led()) === n, `n${n} leads`, 60_000);
    };

    // Each build leads while the other one follows. A checkpoint would stop the released one.
    await restart(0);
    await leadAt(0);
    expect(await raise()).to.equal(false);
    await leadAt(1);
    await restart(0, RELEASED);
    for (const n of [0, 1, 2]) await restart(n);
    await until(raise, 'the leader has met all members', 60_000);

    // The session has a checkpoint from the handover on, so these snapshots have version 2.
    await leadAt(((await cluster.led())! + 1) % 3);
    for (const endpoint of cluster.addresses) await admin.takeSnapshot(endpoint);
    for (const n of [0, 1, 2]) await cluster.restartWith(n);
    expect([held.signal.aborted, (await client.check('held', held.token)).isCurrent]).to.deep.equal([false, true]);
    for (const n of [0, 1, 2]) {
      const { failure, divergence } = await cluster.status(n);
      expect([failure, divergence]).to.deep.equal([undefined, undefined]);
    }
  });
});
