import { rejects } from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { type Archive, SnapshotStoreError } from '@lolraft/raft-core';
import { FsArchive } from '@lolraft/snapshot-fs';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import {
  archive,
  archivedLog,
  backups,
  cluster,
  deploy,
  listen,
  notes,
  raftctl,
  restored,
  stopArchived,
  useCluster,
} from '../support/operating-changes.js';

class FailingArchive extends FsArchive {
  isDown = (): boolean => false;

  override async put(...args: Parameters<Archive['put']>): Promise<void> {
    if (this.isDown()) throw new SnapshotStoreError('the archive is down', { retryable: false });
    await super.put(...args);
  }
}

const hasVerified = (node: { metrics(): string }): Promise<unknown> =>
  until(() => /^lol_archive_backup_timestamp_seconds \d/m.test(node.metrics()), 'a verified backup');

function hasMarkWith(build: string): boolean {
  const folder = cluster.path('archive', 'verified');
  const marks = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /\d+-\d+-\d+$/.test(name));
  return marks.some((name) => readFileSync(`${folder}/${name}`, 'utf8').includes(build));
}

describe('the archive and restarts', function () {
  this.timeout(120_000);
  useCluster();

  for (const kind of ['memory', 'SQLite'] as const)
    it(`gets no backup for a restart with a log of changes, in ${kind}`, async () => {
      await listen('n1');
      const app = notes(kind, []);
      const first = await deploy(app);
      await first.commands.add(1);
      await hasVerified(first);
      await until(() => hasMarkWith(kind), 'a backup of the first state');
      const before = backups();
      for (const value of [2, 3, 4, 5]) {
        const node = await deploy(app);
        await hasVerified(node);
        await node.commands.add(value);
        await stopArchived();
      }
      expect(backups()).to.deep.equal(before);
      expect(await restored(app)).to.deep.equal([0, 1, 2, 3, 4, 5]);
    });

  describe('after raftctl compact', () => {
    const app = notes('memory', []);
    async function started() {
      await listen('n1');
      const to = new FailingArchive(archive());
      const node = await deploy(app, 'n1', { backup: { to, logInterval: 20 } });
      await node.commands.add(1);
      await hasVerified(node);
      return { to, node, firstIndex: () => node.raft.status().firstIndex };
    }

    it('has no gap, because no log is dropped while the archive is down, except with consent', async () => {
      const { to, node, firstIndex } = await started();
      to.isDown = () => true;
      await node.commands.add(2);
      const before = firstIndex();
      await until(() => node.health().problems.join().includes('is down'), 'the report');
      await rejects(raftctl('compact', '--no-erase', '--timeout', 2_000), /no log was dropped.*is down.*--accept-gap/);
      expect(firstIndex()).to.equal(before);

      const next = await deploy(app, 'n1', { backup: { to, logInterval: 20 } });
      to.isDown = () => false;
      expect(await raftctl('compact', '--no-erase')).to.include('n1: compacted');
      expect((await archivedLog()).filter(({ name }) => name === 'add')).to.have.length(2);

      to.isDown = () => true;
      const last = await next.commands.add(3).then(() => next.raft.status().appliedIndex);
      await raftctl('compact', '--no-erase', '--accept-gap');
      expect(next.raft.status().firstIndex).to.be.above(last);
    });

    it('is reported as incomplete if it fails during the compaction', async () => {
      const { to, node, firstIndex } = await started();
      const before = firstIndex();
      to.isDown = () => firstIndex() > before;
      const done = new AbortController();
      const writing = (async () => {
        while (!done.signal.aborted) await node.commands.add(2);
      })();
      const compacting = raftctl('compact', '--no-erase', '--timeout', 5_000).finally(() => done.abort());
      await Promise.all([rejects(compacting, /n1: compacted\n.*restart no node/s), writing]);
    });
  });
});
