import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type RaftApp, SnapshotStoreError } from '@lolraft/raft-core';
import { FsSnapshots } from '@lolraft/snapshot-fs';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { TestCluster } from './support/cluster.js';
import { listApp } from './support/list-app.js';

describe('a node whose snapshots were deleted', () => {
  const groups = ['main', 'other'];
  const open = Reflect.get(FsSnapshots.prototype, 'open');
  const create = Reflect.get(FsSnapshots.prototype, 'create');
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'lol-missing-'));
  });
  afterEach(async () => {
    Object.assign(FsSnapshots.prototype, { open, create });
    await rm(folder, { recursive: true });
  });

  async function files(): Promise<string[]> {
    const found = await readdir(path.join(folder, 'n1', 'snapshots'), { recursive: true, withFileTypes: true });
    return found.filter((each) => each.isFile()).map(({ parentPath, name }) => path.join(parentPath, name));
  }

  /** Three nodes, of which n1 had a snapshot of each group. */
  async function withoutSnapshots(app: () => RaftApp = listApp) {
    const cluster = await TestCluster.start('missing', 3, folder, { groups, app });
    await until(async () => (await cluster.ctl(['can-stop', 'n1'])).code === 0, 'both groups work');
    const host = cluster.nodes.get('n1')!;
    for (const group of groups) {
      await until(() => host.group(group).status().appliedIndex > 0, 'it has applied an entry');
      await host.group(group).takeSnapshot();
    }
    for (const file of await files()) await rm(file);
    return { cluster, host };
  }

  it('cannot stop until it has replaced them', async () => {
    const started = await withoutSnapshots();
    await using cluster = started.cluster;
    FsSnapshots.prototype.create = () => Promise.reject(new SnapshotStoreError('read only', { retryable: true }));
    await until(async () => (await cluster.ctl(['can-stop', 'n1'])).code === 1, 'it is refused');
    expect((await cluster.ctl(['can-stop', 'n1'])).err).to.match(/snapshot of group \w+ and 1 more is missing/);
    expect((await cluster.ctl(['status', '--json'])).out).to.include('snapshotMissing');
    FsSnapshots.prototype.create = create;
    expect((await cluster.ctl(['can-stop', 'n1', '--wait'])).code).to.equal(0);
    expect(await files()).to.have.length(groups.length);
  });

  it('takes a new one on request, although it has applied nothing since', async () => {
    const started = await withoutSnapshots();
    await using _cluster = started.cluster;
    for (const group of [...groups, ...groups]) await started.host.group(group).takeSnapshot();
    expect(await files()).to.have.length(groups.length);
  });

  it('replaces them at its shutdown', async () => {
    const started = await withoutSnapshots();
    await using _cluster = started.cluster;
    await started.host.shutdown();
    expect(await files()).to.have.length(groups.length);
  });

  it('replaces nothing, and stops, if its store hangs', async () => {
    const started = await withoutSnapshots();
    await using cluster = started.cluster;
    const errors: unknown[] = [];
    started.host.events.on('snapshotFailed', ({ error }) => errors.push(error));
    FsSnapshots.prototype.open = async function* () {
      yield await new Promise<never>(() => undefined);
    };
    await until(async () => {
      const { code, err } = await cluster.ctl(['can-stop', 'n1']);
      expect(code, err).to.equal(0);
      return errors.length > 0;
    }, 'a check has timed out');
    await started.host.shutdown();
    for (const error of errors) expect(error).to.be.instanceOf(SnapshotStoreError);
    expect(await files()).to.deep.equal([]);
  });
});
