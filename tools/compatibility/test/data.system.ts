import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster } from '../src/cluster.js';
import { FIXTURES, releases, ROOT } from '../src/fixtures.js';
import { type Service, SERVICES } from '../src/services.js';

/** What a release has recorded in a folder. Each `file` lacks its extension. */
function recordings(release: string, kind: string): { service: Service; storage: string; file: string }[] {
  const folder = path.join(FIXTURES, release, kind);
  return [...new Set(readdirSync(folder).map((file) => path.parse(file).name))].map((stem) => {
    const [, name, storage = ''] = /^(.*?)(?:-(wal|rocksdb))?$/.exec(stem) ?? [];
    const service = SERVICES.find((each) => each.name === name);
    if (service === undefined) throw new Error(`no service reads ${stem} in ${folder}`);
    return { service, storage, file: path.join(folder, stem) };
  });
}

async function check(cluster: Cluster, service: Service, file: string, history = ''): Promise<void> {
  const contents = await service.contents(cluster);
  expect(contents + history).to.equal(readFileSync(`${file}.txt`, 'utf8'));
  await service.write(cluster);
  expect(await service.contents(cluster)).to.not.equal(contents);
  await service.finish?.(cluster);
}

const outcome = (service: Service): string =>
  `with all its data, ${service.finish === undefined ? '' : 'runs its timers and effects, '}and takes a write`;

for (const release of releases('data'))
  describe(`data directories of ${release}`, () => {
    for (const { service, storage, file } of recordings(release, 'data'))
      it(`${service.name} on ${storage} opens ${outcome(service)}`, async () => {
        await using cluster = await Cluster.create(ROOT);
        await cluster.load(`${file}.tgz`);
        await service.start(cluster);
        await check(cluster, service, file, await service.history?.(cluster));
      });
  });

for (const release of releases('backups'))
  describe(`backups of ${release}`, () => {
    for (const { service, file } of recordings(release, 'backups'))
      it(`${service.name} is restored ${outcome(service)}`, async () => {
        await using cluster = await Cluster.create(ROOT, 1);
        await service.start(cluster, { restore: `${file}.backup` });
        await check(cluster, service, file);
      });
  });
