import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { describe, it } from 'mocha';
import { Cluster } from '../../src/cluster.js';
import { recordings, releases, ROOT, STAGED, UNRELEASED } from '../../src/fixtures.js';
import { type Service, serviceNamed } from '../../src/services.js';
import { awaitChanges } from '../../src/switch.js';

export type Tier = 'system' | 'release';

/**
 * CI has no time for all recordings. On RocksDB, it opens only kvs without shards. Of each release after 121e1bc, it
 * opens a few with contents that no earlier release has.
 */
const IN_CI = [
  /\/(9881a79|121e1bc)\/(?!.*(lock|app|shards)-rocksdb$)/,
  /\/2aeb85e\/data\/ledger(-sqlite)?-wal$/,
  /\/1e64c76\/data\/ledger-changes(-sqlite)?-wal$/,
  /\/5959b35\/(backups\/overdue-timer|scenarios\/(groups|killed-in-tail|lock-waiters))$/,
];
export const tierOf = (file: string): Tier => (IN_CI.some((pattern) => pattern.test(file)) ? 'system' : 'release');

/**
 * Compares what clients read with the recording, writes, and lets the pending work run. A declared app is also read
 * once it logs changes, and after another restart.
 */
export async function check(cluster: Cluster, service: Service, recorded: string, history = ''): Promise<void> {
  const contents = await service.contents(cluster);
  expect(contents + history).to.equal(recorded);
  if (service.isDeclared) {
    await awaitChanges(cluster);
    expect(await service.contents(cluster), 'with a log of changes').to.equal(contents);
    await cluster.stop();
    await cluster.servers.startAll();
    expect(await service.contents(cluster), 'after a restart').to.equal(contents);
  }
  await service.write(cluster);
  expect(await service.contents(cluster)).to.not.equal(contents);
  await service.finish?.(cluster);
}

/** A replay compares its results with the reports in the log, so this shows that the old entries do what they did. */
export function expectNoAlarm({ servers }: Cluster): void {
  for (const { id } of servers.nodes) expect(servers.log(id), id).to.not.include('replicas differ');
}

const outcome = (service: Service): string =>
  `with all its data, ${service.finish === undefined ? '' : 'runs its pending work, '}and takes a write`;

export function describeData(tier: Tier): void {
  for (const release of [...releases('data'), ...UNRELEASED, STAGED])
    describe(`data directories of ${release}`, () => {
      for (const { name, file } of recordings(release, 'data')) {
        if (tierOf(file) !== tier) continue;
        const service = serviceNamed(name.replace(/-(wal|rocksdb)$/, ''));
        it(`${name} opens ${outcome(service)}`, async () => {
          await using cluster = await Cluster.create(ROOT);
          await cluster.load(`${file}.tgz`);
          await service.start(cluster);
          await check(cluster, service, readFileSync(`${file}.txt`, 'utf8'), await service.history?.(cluster));
          expectNoAlarm(cluster);
        });
      }
    });

  for (const release of [...releases('backups'), ...UNRELEASED])
    describe(`backups of ${release}`, () => {
      for (const { name, file } of recordings(release, 'backups')) {
        if (tierOf(file) !== tier) continue;
        const service = serviceNamed(name);
        it(`${name} is restored ${outcome(service)}`, async () => {
          await using cluster = await Cluster.create(ROOT, { size: 1 });
          await service.start(cluster, { restore: `${file}.backup` });
          await check(cluster, service, readFileSync(`${file}.txt`, 'utf8'));
          expectNoAlarm(cluster);
        });
      }
    });
}
