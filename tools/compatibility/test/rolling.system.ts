import { rejects } from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { makeLeader, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from 'lolraft';
import { describe, it } from 'mocha';
import { calls, IDS, installRolling, RELEASED } from './support/rolling.js';

/** The kinds of `fixtures/programs/rolling.mjs`, each with its mode. */
const VARIANTS = [
  ['memory', 'calls'],
  ['SQLite', 'calls'],
  ['memory', 'changes'],
  ['SQLite', 'changes'],
  ['random', 'calls'],
] as const;

/** A file in a snapshot folder has this many bytes before the backup. */
const HEADER_BYTES = 64;

(RELEASED === undefined ? describe.skip : describe)(
  'a declared app on a mix of the released build and this one',
  () => {
    for (const [kind, mode] of VARIANTS)
      it(
        kind === 'random'
          ? 'serves on all nodes if it is not deterministic, and makes them equal'
          : `raises no alarm in ${kind}, with ${mode}`,
        async () => {
          await using cluster = await new ProcessCluster().add(...IDS);
          const commandOf = installRolling(cluster, kind, RELEASED ?? '');
          const start = (id: string, build: string, ...backup: string[]) =>
            cluster.start(id, commandOf(id, build, mode, ...backup));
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
          const withKey = () => app.commands.add(-1, { idempotencyKey: 'once' });
          const version = async () => (await app.client.status()).clusterVersion;
          const waitsFor = async () => (await app.status()).switchWaitsFor;
          /** The writes that were sent before the last member was upgraded. All but one of each writer are done. */
          let earlyWrites = 0;
          const operate = async () => {
            await progress('n3');
            expect(await version()).to.be.below(10);
            await deploy('n1', 'new', 'SIGTERM');
            expect(await version()).to.equal(10);
            await withKey();
            await rejects(app.client.raiseClusterVersion(11), { code: 'CLUSTER_VERSION' });
            await deploy('n2', 'new', 'SIGKILL');
            await deploy('n1', 'old', 'SIGKILL');
            await deploy('n3', 'new', 'SIGTERM');
            if (mode === 'calls')
              await until(
                async () => /^n1: runs a release before/.test(String(await waitsFor())),
                'the status names n1',
              );
            expect(await version()).to.equal(10);
            for (const id of IDS) expect(cluster.log(id)).to.not.include('serves no calls');
            earlyWrites = writes;
            await deploy('n1', 'new', 'SIGTERM');
            await withKey();
            if (mode === 'calls') {
              await until(async () => (await waitsFor()) === undefined, 'the log of calls ends');
              expect(await version()).to.equal(11);
              for (const id of IDS) await progress(id);
            } else {
              // All members have run this build, and a rollback is still possible.
              for (const build of ['old', 'new']) await deploy('n3', build, 'SIGTERM');
              expect(await version()).to.equal(10);
              await app.client.raiseClusterVersion(11);
            }
            await deploy('n2', 'new', 'SIGKILL');
            await withKey();
          };
          await Promise.all([operate().finally(() => (isOver = true)), write(), write(), write()]);

          expect(await app.queries.count()).to.equal(writes + 1);
          for (const id of IDS) {
            // At the switch, a replica that differs serves no calls until it has the leader's state.
            if (kind !== 'random') expect(cluster.log(id)).to.not.include('serves no calls');
            expect(cluster.log(id).includes('docs/comparison.md'), cluster.log(id)).to.equal(kind === 'random');
            expect((await app.client.status(cluster.node(id).address)).divergence).to.equal(undefined);
          }
          console.log(`      ${writes} writes`);
          if (mode === 'changes') return;

          // A new leader requests a newer backup, which replaces the one before.
          const files = [...cluster.log('n2').matchAll(/can restore: the file (.+), without its header/g)];
          const saved = files.at(-1)?.[1] ?? '';
          const backup = path.join(cluster.folder, 'calls.backup');
          writeFileSync(backup, readFileSync(saved).subarray(HEADER_BYTES));
          await Promise.all(IDS.map((id) => cluster.kill(id)));
          for (const id of IDS) cluster.wipe(id);
          await Promise.all(IDS.map((id) => start(id, 'old', backup)));
          await using restored = connect(calls, cluster.addresses, { timeout: 120_000 });
          expect(await restored.queries.count(), 'the release restores the backup').to.be.within(
            earlyWrites - 2,
            writes,
          );
        },
      );
  },
);
