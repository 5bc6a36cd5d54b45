import { readFileSync } from 'node:fs';
import { describe, it } from 'mocha';
import { archiveOf } from '../../src/archives.js';
import { Cluster } from '../../src/cluster.js';
import { recordings, releases, ROOT } from '../../src/fixtures.js';
import { SCENARIOS } from '../../src/scenarios.js';
import { check, expectNoAlarm, type Tier, tierOf } from './data.js';

export function describeScenarios(tier: Tier): void {
  for (const release of releases('scenarios'))
    describe(`scenarios of ${release}`, () => {
      for (const { name, file } of recordings(release, 'scenarios')) {
        const scenario = SCENARIOS.find((each) => each.name === name);
        if (scenario === undefined) throw new Error(`no scenario reads ${file}`);
        const { service, archive } = scenario;
        const contents = readFileSync(`${file}.txt`, 'utf8');

        if (tierOf(file) === tier)
          it(`${name} opens with all its data, and ${scenario.check?.title ?? 'takes a write'}`, async () => {
            await using cluster = await Cluster.create(ROOT, scenario);
            await scenario.install?.(cluster, release);
            await cluster.load(`${file}.tgz`);
            await scenario.inspect?.(cluster);
            await service.start(cluster);
            await check(cluster, service, contents);
            await scenario.check?.run(cluster);
            if (!scenario.hasDispute) expectNoAlarm(cluster);
          }).timeout(900_000);

        if (archive !== undefined && tier === 'release')
          it(`the archive of ${name} is restored with all its data, and takes a write`, async () => {
            await using lost = await Cluster.create(ROOT);
            await lost.load(`${file}.tgz`);
            // Shards refuse `restore` on one member. Several members would each replay a dispute with other results.
            await using cluster = await Cluster.create(ROOT, { size: service.isSharded ? 3 : 1 });
            await archive.restore(cluster, archiveOf(lost));
            await check(cluster, service, contents);
            if (!scenario.hasDispute) expectNoAlarm(cluster);
          });
      }
    });
}
