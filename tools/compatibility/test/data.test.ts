import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster } from '../src/cluster.js';
import { FIXTURES, releases, ROOT, STORAGES } from '../src/fixtures.js';
import { SERVICES } from '../src/services.js';

for (const release of releases())
  describe(`data directories of ${release}`, () => {
    for (const service of SERVICES)
      for (const storage of STORAGES)
        it(`${service.name} on ${storage} opens with all its data, and takes a write`, async () => {
          const file = path.join(FIXTURES, release, 'data', `${service.name}-${storage}`);
          const recorded = readFileSync(`${file}.txt`, 'utf8');
          await using cluster = await Cluster.create(ROOT);
          await cluster.load(`${file}.tgz`);
          await service.start(cluster);
          expect(await service.contents(cluster)).to.equal(recorded);
          await service.write(cluster);
          expect(await service.contents(cluster)).to.not.equal(recorded);
        });
  });
