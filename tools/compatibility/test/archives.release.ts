import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { type ArchivedStates, archiveOf, awaitArchive, startArchiving, verifyHistories } from '../src/archives.js';
import { Cluster } from '../src/cluster.js';
import { recordings, releases, ROOT } from '../src/fixtures.js';
import { type Flags, serviceNamed } from '../src/services.js';
import { check } from './support/data.js';

for (const release of releases('archives'))
  for (const { name, file } of recordings(release, 'archives'))
    describe(`the archive of ${name} of ${release}`, () => {
      const service = serviceNamed(name);
      const { earlier, at, latest } = JSON.parse(readFileSync(`${file}.json`, 'utf8')) as ArchivedStates;
      let cluster: Cluster;
      let restored: Cluster;

      beforeEach(async () => {
        cluster = await Cluster.create(ROOT, { size: 1 });
        // An app with shards refuses the option `restore` on a single member.
        restored = service.isSharded ? await Cluster.create(ROOT) : cluster;
        await cluster.load(`${file}.tgz`);
      });
      afterEach(async () => {
        for (const each of new Set([cluster, restored])) await each[Symbol.asyncDispose]();
      });

      async function restore(flags: Flags = {}): Promise<void> {
        cluster.servers.wipe('n1');
        await service.start(restored, { restore: archiveOf(cluster), ...flags });
      }

      it('restores the latest state, which takes a write', async () => {
        await restore();
        await check(restored, service, latest);
      });

      it('restores the state of an earlier date', async () => {
        await restore({ 'restore-at': at });
        expect(await service.contents(restored))
          .to.equal(earlier)
          .and.not.equal(latest);
      });

      it('is continued by its cluster, and then restores the writes of both builds', async () => {
        await startArchiving(cluster, service);
        expect(await service.contents(cluster)).to.equal(latest);
        await service.write(cluster);
        const contents = await service.contents(cluster);
        await awaitArchive(cluster, service);
        await cluster.stop();
        const { clusters } = await verifyHistories(cluster, service);
        // The restart brings a second backup, unless the first is of a log of changes and records the same app build.
        const recordsBuild = name.startsWith('ledger-changes') && release !== '1e64c76';
        // The way from a class to a log of changes brings two more.
        const backups = (recordsBuild ? 1 : 2) + (name === 'class-app' ? 2 : 0);
        if (!service.isSharded) expect(clusters.at(-1)?.backups).to.have.length(backups);
        await restore();
        expect(await service.contents(restored))
          .to.equal(contents)
          .and.not.equal(latest);
      });
    });
