import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import { type ArchivedStates, archiveOf, awaitArchive, startArchiving, verifyHistories } from '../src/archives.js';
import { Cluster } from '../src/cluster.js';
import { recordings, releases, ROOT } from '../src/fixtures.js';
import { type Flags, serviceNamed } from '../src/services.js';
import { awaitChanges } from '../src/switch.js';
import { check, expectNoAlarm } from './support/data.js';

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
        expectNoAlarm(restored);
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
        if (service.isDeclared) await awaitChanges(cluster);
        await service.write(cluster);
        const contents = await service.contents(cluster);
        await awaitArchive(cluster, service);
        await cluster.stop();
        expectNoAlarm(cluster);
        const backups = (await verifyHistories(cluster, service)).clusters.at(-1)?.backups ?? [];
        // The restart brings a second backup, unless the first is of a log of changes and records the same app build.
        const recordsBuild = name.startsWith('ledger-changes') && release !== '1e64c76';
        const hadCalls = service.isDeclared === true && !name.startsWith('ledger-changes');
        if (hadCalls && !service.isSharded) {
          // The end of the log of calls gives version 2, and a backup of its own. The leader may take one of each
          // version too, if it is not overtaken by the next. A class has version 0.
          expect(backups.at(-1)?.name).to.match(/-2$/);
          expect(backups).to.have.length.within(2, name === 'class-app' ? 5 : 4);
        } else if (!service.isSharded) expect(backups).to.have.length(recordsBuild ? 1 : 2);
        await restore();
        expect(await service.contents(restored))
          .to.equal(contents)
          .and.not.equal(latest);
      });
    });
