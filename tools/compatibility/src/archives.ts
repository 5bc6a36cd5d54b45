import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { Cluster } from './cluster.js';
import { type Service, serviceNamed } from './services.js';

export const ARCHIVED = [
  'kvs-values',
  'kvs-shards',
  'lock-tokens',
  'class-app',
  'ledger',
  'ledger-sqlite',
  'ledger-shards',
].map(serviceNamed);

/** What clients read from the cluster that wrote an archive. */
export interface ArchivedStates {
  readonly earlier: string;
  /** A date at which the cluster had the earlier state. */
  readonly at: string;
  readonly latest: string;
}

interface Listing {
  readonly clusters: readonly {
    readonly backups: readonly { readonly date: string }[];
    readonly periods: readonly { readonly to: { readonly index: number } }[];
  }[];
}

const CENTURY = `${100 * 365 * 86_400}s`;

export const archiveOf = (cluster: Cluster): string => path.join(cluster.folder, 'archive');

/** Nothing is pruned. Without shards no second backup falls due, so a restore needs the released backup and log. */
export async function startArchiving(cluster: Cluster, service: Service): Promise<void> {
  const every = service.isSharded ? '5s' : CENTURY;
  await service.start(cluster, { 'backup-to': archiveOf(cluster), 'backup-every': every, 'backup-keep': '1000' });
}

/** @throws if the archive has damage or a gap. */
export async function verifyArchive(cluster: Cluster): Promise<Listing> {
  return JSON.parse(await cluster.run('raftctl', ['archive', 'verify', archiveOf(cluster), '--json'])) as Listing;
}

/** Waits until the archive has the present state. */
export async function awaitArchive(cluster: Cluster, { isSharded }: Service): Promise<void> {
  const now = Date.now();
  const index = isSharded ? Infinity : await cluster.commitIndex();
  // raftctl fails on an archive without a backup.
  const folder = path.join(archiveOf(cluster), 'backups');
  const isBackup = (name: string): boolean => /\/\d{16}-[\w-]+$/.test(name);
  await until(
    () => existsSync(folder) && readdirSync(folder, { recursive: true, encoding: 'utf8' }).some(isBackup),
    'the first backup',
  );
  await until(async () => {
    const { clusters } = await verifyArchive(cluster);
    // A backup gets its date after it has begun, so only the second is sure to have begun later.
    return clusters.some(({ backups, periods }) =>
      isSharded
        ? backups.filter(({ date }) => Date.parse(date) > now).length >= 2
        : periods.some(({ to }) => to.index >= index),
    );
  }, 'the archive has the present state');
}

/** Records an archive, with the directory of the node that wrote it. */
export async function recordArchive(checkout: string, service: Service, file: string): Promise<void> {
  await using cluster = await Cluster.create(checkout, { size: 1 });
  // The archive begins later, so that its first backup has data.
  await service.start(cluster);
  await service.fill(cluster);
  if (service.isSharded) await cluster.run('raftctl', ['shards', 'split', 'm']);
  await cluster.stop();
  await startArchiving(cluster, service);
  await awaitArchive(cluster, service);
  const write = async (): Promise<string> => {
    await service.write(cluster);
    const contents = await service.contents(cluster);
    await awaitArchive(cluster, service);
    return contents;
  };
  const states: ArchivedStates = { earlier: await write(), at: new Date().toISOString(), latest: await write() };
  await cluster.stop();
  await cluster.save(`${file}.tgz`);
  writeFileSync(`${file}.json`, `${JSON.stringify(states, undefined, 2)}\n`);
}
