import { rejects } from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { makeLeader, ProcessCluster, prepareSqlite, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from 'lolraft';
import { describe, it } from 'mocha';
import { calls, IDS, installRolling } from './support/rolling.js';

/** The soak builds the released checkout, and names its program kvs. */
const KVS = process.env['LOL_RELEASED_KVS'];
const RELEASED = path.join(KVS ?? '', '../../../..');

/** The kinds of `fixtures/programs/rolling.mjs` that the released build has, each with its mode. */
function variants(): [kind: string, mode: string][] {
  const manifest = KVS === undefined ? '' : readFileSync(path.join(RELEASED, 'packages/lolraft/package.json'), 'utf8');
  const modes = /"version": "0\.[12]\./.test(manifest) ? ['calls'] : ['calls', 'changes'];
  const kinds = modes.flatMap((mode) => ['memory', 'SQLite'].map((kind): [string, string] => [kind, mode]));
  return [...kinds, ['random', 'calls']];
}

(KVS === undefined ? describe.skip : describe)('a declared app on a mix of the released build and this one', () => {
  for (const [kind, mode] of variants())
    it(
      kind === 'random' ? 'serves on all nodes if it is not deterministic' : `raises no alarm in ${kind}, with ${mode}`,
      async () => {
        await prepareSqlite();
        await using cluster = await new ProcessCluster().add(...IDS);
        const commandOf = installRolling(cluster, kind, RELEASED);
        const start = (id: string, build: string) => cluster.start(id, commandOf(id, build, mode));
        await Promise.all(IDS.map((id) => start(id, 'old')));

        await using app = connect(calls, cluster.addresses, { timeout: 120_000 });
        let [writes, isOver] = [0, false];
        const write = async () => {
          // The delay limits the write rate, so that a restarted node can catch up on a busy machine.
          while (!isOver) await Promise.all([app.commands.add(writes++), setTimeout(20)]);
        };
        const progress = async (id: string) => {
          const goal = (await app.client.status()).commitIndex + 200;
          await until(
            async () => (await app.client.status(cluster.node(id).address)).appliedIndex > goal,
            `${id} applies`,
          );
        };
        const deploy = async (id: string, build: string, signal: 'SIGTERM' | 'SIGKILL') => {
          await cluster.node(id).process?.stop(signal);
          await start(id, build);
          await progress(id);
          await makeLeader(app.client, id as never);
          await progress(id);
        };
        const withKey = (timeout: number) => app.commands.add(-1, { idempotencyKey: 'once', timeout });
        const operate = async () => {
          await progress('n3');
          const releasedMax = (await app.client.status()).build?.versions.max ?? 0;
          const hasKeys = releasedMax >= 7;
          if (!hasKeys) await rejects(withKey(120_000), { code: 'INVALID_ARGUMENT', outcome: 'not_applied' });
          await deploy('n1', 'new', 'SIGTERM');
          if (!hasKeys) await rejects(withKey(3_000), { appCode: 'VERSION_PENDING' });
          if (releasedMax < 8) await rejects(app.client.raiseClusterVersion(8), { code: 'CLUSTER_VERSION' });
          await deploy('n2', 'new', 'SIGKILL');
          await deploy('n1', 'old', 'SIGKILL');
          await deploy('n3', 'new', 'SIGTERM');
          await deploy('n1', 'new', 'SIGTERM');
          // The first idempotency key raises the cluster version to 7, or to 10 if such a build created the cluster.
          await withKey(120_000);
          expect((await app.client.status()).clusterVersion).to.equal(releasedMax >= 10 ? 10 : 7);
          // All members have run this build, and the way back is still open.
          for (const build of hasKeys ? ['old', 'new'] : []) await deploy('n3', build, 'SIGTERM');
          await app.client.raiseClusterVersion(10);
          await deploy('n2', 'new', 'SIGKILL');
          await withKey(120_000);
        };
        await Promise.all([operate().finally(() => (isOver = true)), write(), write(), write()]);

        expect(await app.queries.count()).to.equal(writes + 1);
        for (const id of IDS) {
          expect(cluster.log(id)).to.not.include('serves no calls');
          expect(cluster.log(id).includes('docs/comparison.md'), cluster.log(id)).to.equal(kind === 'random');
        }
        console.log(`      ${writes} writes`);
      },
    );
});
