import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { STORAGE_NAMES } from '@lolraft/data-directory';
import type { RaftHost } from '@lolraft/raft-core';
import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { TestCluster } from './support/cluster.js';
import { bytes, listApp, text } from './support/list-app.js';

for (const storage of STORAGE_NAMES)
  describe(`a replica with a number, in storage ${storage}`, () => {
    it('is managed by its id or that of its host, and its directory by every offline command', async () => {
      const folder = await mkdtemp(path.join(tmpdir(), 'lol-raftctl-'));
      await using _ = { [Symbol.asyncDispose]: () => rm(folder, { recursive: true }) };
      await using cluster = await TestCluster.start('replicas', 2, folder, { storage, build: BUILD_VERSIONS });
      const { clusterId } = await cluster.leaderStatus();
      const directory = cluster.directory('n2');
      const n2 = (): RaftHost => cluster.nodes.get('n2') as RaftHost;
      await cluster.json(['transfer', 'n1']);
      // A change needs a commit in the new term, for which a read waits.
      await cluster.node('n1').group('main').read(bytes(''));
      await cluster.json(['remove', 'n2']);
      await n2().removeGroup('main');
      await n2().createGroup('main', { initial: 'existing', replica: 7, app: listApp() });
      await cluster.json(['add', 'n2.7', 'mem:n2']);
      for (const _ of ['asked', 'again']) expect(await cluster.json(['transfer', 'n2'])).to.include({ leader: 'n2.7' });
      const metrics = (await cluster.ctl(['metrics', '--node', 'n1'])).out;
      expect(metrics)
        .to.match(/connected.*\bn2\b/)
        .and.not.contain('n2.7');
      await n2().group('main').write(bytes('one'));
      await n2().group('main').takeSnapshot();
      await n2().group('main').write(bytes('two'));
      const { index } = await n2().group('main').write(bytes('skipped'));
      await n2().group('main').write(bytes('three'));
      for (const id of ['n2', 'n1']) await cluster.stop(id);

      const other = STORAGE_NAMES.find((name) => name !== storage) ?? storage;
      const converted = await cluster.json<{ groups: object[] }>(['convert', directory, '--to', other]);
      expect(converted.groups[0]).to.include({ group: 'main', replica: 7 });
      await cluster.json(['trust', directory, '--yes']);
      const verified = await cluster.json<{ groups: object[] }>(['log', 'verify', directory, '--group', 'main']);
      expect(verified.groups[0]).to.include({ group: 'main', replica: 7, votedFor: 'n2.7' });
      expect((await cluster.ctl(['log', 'dump', directory])).out).to.match(/^group main \(replica 7\):/);
      await cluster.json(['log', 'skip', directory, String(index), '--unchecked', '--yes']);
      expect((await cluster.resume('n2', clusterId)).listGroups()[0]).to.include({ id: 'main', replica: 7 });
      await cluster.stop('n2');

      const into = cluster.directory('recovered');
      const recovery = ['recover', directory, '--into', into, '--members', 'n2=mem:n2', '--yes-i-know'];
      await cluster.resume('n2', (await cluster.json<{ cluster: string }>(recovery)).cluster, into);
      await until(() => n2().group('main').status().leader === 'n2.7', 'n2.7 leads');
      const { value } = await n2().group('main').read(bytes(''));
      expect(text(value)).to.match(/^one\Wtwo\Wthree$/);
    });
  });
