import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DEFAULT_STORAGE } from '@lolraft/data-directory';
import type { RaftApp } from '@lolraft/raft-core';
import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import type { Recovered } from '../src/offline/recovery/recover.js';
import { TestCluster } from './support/cluster.js';
import { bytes, listApp, text } from './support/list-app.js';

/** Lists each command with the version under which it was applied. */
const versioned = (version: number) => (): RaftApp => {
  const list = listApp();
  const apply: RaftApp['apply'] = (commands) =>
    list.apply(commands.map((each) => ({ ...each, payload: bytes(`${text(each.payload)}@${each.appVersion}`) })));
  return { ...list, version, apply };
};

describe('raftctl app-version', function () {
  this.timeout(60_000);

  it('raises all groups, and none while a member lacks the version', async () => {
    const options = { groups: ['main', 'anna'], build: BUILD_VERSIONS, initialVersion: 11 };
    await using cluster = await TestCluster.start('versions', 3, undefined, options);
    const deploy = async (...ids: string[]): Promise<void> => {
      for (const id of ids) await cluster.restart(id);
      await until(async () => (await cluster.ctl(['status'])).code === 0, 'all groups work');
    };
    expect((await cluster.ctl(['app-version', 'raise', '--yes'])).err).to.include('no member states a version');
    cluster.app = versioned(2);
    await deploy('n1', 'n2');
    expect((await cluster.ctl(['app-version', 'raise', '--yes'])).err).to.match(/no group was raised.*n3 states 0/);
    expect((await cluster.ctl(['app-version'])).out).to.match(/anna +0 +n1=2 n2=2 n3=0/);
    await deploy('n3');
    expect(await cluster.json(['app-version', 'raise', '--yes'])).to.deep.include({ raised: ['anna', 'main'] });
    expect(await cluster.json(['app-version', 'raise', '2'])).to.deep.include({ raised: [] });
    expect((await cluster.ctl(['status'])).out).to.include('2, states 2');
  });

  it('keeps the version of each command through a recovery', async () => {
    const folder = await mkdtemp(path.join(tmpdir(), 'lol-raftctl-'));
    try {
      const options = { build: BUILD_VERSIONS, storage: DEFAULT_STORAGE, app: versioned(1) };
      await using cluster = await TestCluster.start('recovered', 1, folder, options);
      await using client = cluster.client();
      await client.write(bytes('a'));
      await cluster.node('n1').group('main').takeSnapshot();
      await client.write(bytes('b'));
      cluster.app = versioned(2);
      await cluster.restart('n1');
      await client.raiseAppVersion(2);
      await client.write(bytes('c'));
      await client.close();
      await cluster.stop('n1');
      const into = path.join(folder, 'recovered');
      const found = await cluster.json<Recovered>(['recover', cluster.directory('n1'), '--into', into, '--yes-i-know']);
      await cluster.resume('n1', found.cluster, into);
      await using next = cluster.client();
      await next.write(bytes('d'));
      expect(text((await next.read(bytes(''))).value)).to.equal('a@1 b@1 c@2 d@2');
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});
