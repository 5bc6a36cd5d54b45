import { readFileSync } from 'node:fs';
import { until } from '@lolraft/tool-process-kit';
import { expect } from 'chai';
import { afterEach, beforeEach, describe, it } from 'mocha';
import {
  type ArchivedStates,
  archiveOf,
  awaitArchive,
  startArchiving,
  verifyArchive,
  verifyHistories,
} from '../src/archives.js';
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
        const backsUpSwitch = service.isDeclared === true && !service.isSharded && !name.startsWith('ledger-changes');
        // A backup's name ends with a number that rises with the switch and with each applied migration, such as a
        // schema.
        const ending = name.endsWith('sqlite') ? '-3' : '-2';
        const newest = async () => (await verifyArchive(cluster)).clusters.at(-1)?.backups.at(-1)?.name ?? '';
        if (backsUpSwitch) await until(async () => (await newest()).endsWith(ending), 'a backup that needs no calls');
        await cluster.stop();
        expectNoAlarm(cluster);
        const backups = (await verifyHistories(cluster, service)).clusters.at(-1)?.backups ?? [];
        // The restart brings a second backup, unless the first is of a log of changes and records the same app build.
        // That includes the version of SQLite, which has risen since the recordings.
        const recordsBuild = name === 'ledger-changes' && release !== '1e64c76';
        // The switch has a backup of its own. The leader takes one of each version that lasts long enough.
        if (backsUpSwitch) expect(backups).to.have.length.within(2, name === 'class-app' ? 5 : 4);
        else if (!service.isSharded) expect(backups).to.have.length(recordsBuild ? 1 : 2);
        await restore();
        expect(await service.contents(restored))
          .to.equal(contents)
          .and.not.equal(latest);
      });
    });
