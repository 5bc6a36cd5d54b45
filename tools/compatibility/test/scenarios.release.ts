import { readFileSync } from 'node:fs';
import { describe, it } from 'mocha';
import { Cluster } from '../src/cluster.js';
import { recordings, releases, ROOT } from '../src/fixtures.js';
import { SCENARIOS } from '../src/scenarios.js';
import { check } from './support/data.js';

for (const release of releases('scenarios'))
  describe(`scenarios of ${release}`, () => {
    for (const { name, file } of recordings(release, 'scenarios')) {
      const scenario = SCENARIOS.find((each) => each.name === name);
      if (scenario === undefined) throw new Error(`no scenario reads ${file}`);
      it(`${name} opens with all its data, and ${scenario.check?.title ?? 'takes a write'}`, async () => {
        await using cluster = await Cluster.create(ROOT, scenario);
        await scenario.install?.(cluster, release);
        await cluster.load(`${file}.tgz`);
        await scenario.service.start(cluster);
        await check(cluster, scenario.service, readFileSync(`${file}.txt`, 'utf8'));
        await scenario.check?.run(cluster);
      }).timeout(900_000);
    }
  });
