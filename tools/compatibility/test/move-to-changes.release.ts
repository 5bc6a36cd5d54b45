import { rejects } from 'node:assert/strict';
import { execFile } from 'node:child_process';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { buildCommit, ProcessCluster, until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { connect } from 'lolraft';
import { describe, it } from 'mocha';
import { ROOT } from '../src/fixtures.js';
import { calls, IDS, installRolling } from './support/rolling.js';

const RELEASE = '2aeb85ef';
const RAFTCTL = path.join(ROOT, 'apps/raftctl/bin/raftctl.cjs');

const run = ([program, ...args]: readonly [string, ...string[]]) =>
  promisify(execFile)(program, args, { timeout: 120_000 });

describe(`a declared app of ${RELEASE}`, function () {
  this.timeout(1_200_000);
  for (const kind of ['memory', 'SQLite'])
    it(`moves to a log of changes under load, and the release then refuses its data, in ${kind}`, async () => {
      const released = await buildCommit(RELEASE);
      await using cluster = await new ProcessCluster().add(...IDS);
      const commandOf = installRolling(cluster, kind, released);
      const raftctl = (...args: string[]) =>
        run([process.execPath, RAFTCTL, ...args, '--endpoints', cluster.addresses.join()]);
      await Promise.all(IDS.map((id) => cluster.start(id, commandOf(id, 'old'))));

      await using app = connect(calls, cluster.addresses, { timeout: 120_000 });
      let [writes, isOver] = [0, false];
      const write = async () => {
        // The delay limits the write rate, so that a restarted node can catch up on a busy machine.
        while (!isOver) await Promise.all([app.commands.add(writes++), setTimeout(50)]);
      };
      const progress = async (id: string) => {
        const goal = writes + 20;
        await until(() => writes > goal, 'more writes');
        const { commitIndex } = await app.client.status();
        await until(
          async () => (await app.client.status(cluster.node(id).address)).appliedIndex >= commitIndex,
          `${id} applies`,
        );
      };
      const rollOut = async () => {
        for (const id of IDS) {
          // A graceful stop takes a snapshot, so only a kill shows that the log is readable.
          await cluster.node(id).process?.stop(id === 'n2' ? 'SIGKILL' : 'SIGTERM');
          await cluster.start(id, commandOf(id, 'new', 'changes'));
          await progress(id);
        }
      };
      const withKey = () => app.commands.add(-1, { idempotencyKey: 'once' });
      const operate = async () => {
        await progress('n1');
        await withKey();
        // The old release lacks the version floor, so only a stop of all nodes upgrades its cluster.
        await cluster.restart('n1', commandOf('n1', 'new'));
        await until(() => cluster.log('n1').includes('Stop all nodes'), 'n1 refuses the others');
        await progress('n2');
        for (const id of IDS) await cluster.node(id).process?.stop(id === 'n2' ? 'SIGKILL' : 'SIGTERM');
        await Promise.all(IDS.map((id) => cluster.start(id, commandOf(id, 'new', 'moving'))));
        await progress('n1');
        await withKey();
        await until(async () => (await app.status()).migrations !== undefined, 'the app logs changes');
        for (const id of IDS) await progress(id);
        await withKey();
        expect((await app.client.status()).clusterVersion).to.equal(11);
        await rollOut();
        await withKey();
      };
      await Promise.all([operate().finally(() => (isOver = true)), write(), write(), write()]);
      await until(async () => {
        const { timers, effects, failures } = await app.status();
        return timers + effects + failures === 0;
      }, 'all tasks are done');

      const backup = path.join(cluster.folder, 'changes.backup');
      await raftctl('snapshot', 'save', backup);
      await cluster.terminate('n1');
      await rejects(run(commandOf('n1', 'old')), /version (9|10|11).*newer build/s);
      // The refusal has left the directory as it was.
      await cluster.start('n1');
      for (const id of IDS) {
        if ((await app.client.status()).leader !== id) await raftctl('transfer', id);
        expect(await app.queries.count()).to.equal(writes + 1);
        expect(cluster.log(id)).to.not.include('docs/comparison.md');
      }
      for (const id of IDS) await cluster.kill(id);
      cluster.wipe('n1');
      await rejects(run(commandOf('n1', 'old', 'calls', backup)), /format 4: run a newer build of lol/);
    });
});
