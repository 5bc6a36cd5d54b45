import assert from 'node:assert/strict';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { until } from '@lolraft/tool-process-kit';
import { Cluster } from './cluster.js';
import { type Flags, type Service, serviceNamed } from './services.js';

/**
 * Services whose archives have two histories. The second begins with a restore of the first, and has merged segments.
 */
const CHAINED = ['ledger-changes', 'ledger-changes-sqlite'];

export const ARCHIVED = [
  'kvs-values',
  'kvs-shards',
  'lock-tokens',
  'class-app',
  'composed-app',
  'raft-app',
  'ledger',
  'ledger-sqlite',
  'ledger-shards',
  ...CHAINED,
].map(serviceNamed);

/** What clients read from the cluster that wrote an archive. */
export interface ArchivedStates {
  readonly earlier: string;
  /** A date at which the cluster had the earlier state. */
  readonly at: string;
  readonly latest: string;
}

interface Listing {
  /** The histories, the oldest first. */
  readonly clusters: readonly {
    readonly id: string;
    readonly parent?: string;
    readonly backups: readonly { readonly name: string; readonly date: string }[];
    readonly periods: readonly { readonly to: { readonly index: number } }[];
  }[];
}

const CENTURY = `${100 * 365 * 86_400}s`;

export const archiveOf = (cluster: Cluster): string => path.join(cluster.folder, 'archive');

/**
 * Starts a service with an archive that is never pruned. Without shards no second backup falls due, so a restore needs
 * the released backup and log.
 */
export async function startArchiving(cluster: Cluster, service: Service, flags: Flags = {}): Promise<void> {
  const every = service.isSharded ? '5s' : CENTURY;
  const to = archiveOf(cluster);
  await service.start(cluster, { 'backup-to': to, 'backup-every': every, 'backup-keep': '1000', ...flags });
}

/** @throws if the archive has damage or a gap. */
export async function verifyArchive(cluster: Cluster): Promise<Listing> {
  return JSON.parse(await cluster.run('raftctl', ['archive', 'verify', archiveOf(cluster), '--json'])) as Listing;
}

/** @throws unless the archive is intact, and has the chain of histories that is recorded for this service. */
export async function verifyHistories(cluster: Cluster, { name }: Service): Promise<Listing> {
  const { clusters } = await verifyArchive(cluster);
  const parents = clusters.map(({ parent }) => parent);
  assert.deepEqual(parents, CHAINED.includes(name) ? [undefined, clusters[0]?.id] : [undefined]);
  return { clusters };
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
    // A backup gets its date after it has begun, so only the second one dated after `now` surely began after `now`.
    return clusters.some(({ backups, periods }) =>
      isSharded
        ? backups.filter(({ date }) => Date.parse(date) > now).length >= 2
        : periods.some(({ to }) => to.index >= index),
    );
  }, 'the archive has the present state');
}

/** The entries of each segment in the archive, by its name. */
function segmentsOf(cluster: Cluster): [name: string, entries: { first: number; last: number }][] {
  return readdirSync(path.join(archiveOf(cluster), 'log'), { recursive: true, encoding: 'utf8' }).flatMap((name) => {
    const [, last, first] = /\/\d{16}-(\d+)-\d+-\d+-(\d+)$/.exec(name) ?? [];
    return last === undefined ? [] : [[name, { first: Number(first), last: Number(last) }]];
  });
}

/** Writes until a segment has replaced several others. Its format is the usual one, so only the names show that. */
async function writeUntilMerged(cluster: Cluster, service: Service): Promise<void> {
  const seen = new Map(segmentsOf(cluster));
  await until(async () => {
    await service.write(cluster);
    // A ledger's reads repeat its commands. They add uploads but no rows, which keeps the recording small.
    await service.contents(cluster);
    const present = new Map(segmentsOf(cluster));
    for (const [name, entries] of present) seen.set(name, entries);
    const deleted = [...seen].filter(([name]) => !present.has(name)).map(([, entries]) => entries);
    return [...present.values()].some(
      ({ first, last }) => deleted.filter((each) => first <= each.first && each.last <= last).length >= 2,
    );
  }, 'the archive has a merged segment');
}

/** Records an archive, with the directory of the node that wrote it. */
export async function recordArchive(checkout: string, service: Service, file: string): Promise<void> {
  await using cluster = await Cluster.create(checkout, { size: 1 });
  // The archive begins later, so that its first backup has data.
  const isChained = CHAINED.includes(service.name);
  await service.start(cluster, isChained ? { storage: 'wal' } : {});
  await service.fill(cluster);
  await service.upgrade?.(cluster);
  if (service.isSharded) await cluster.run('raftctl', ['shards', 'split', 'm']);
  await cluster.stop();
  await startArchiving(cluster, service);
  await awaitArchive(cluster, service);
  if (isChained) {
    await service.write(cluster);
    await awaitArchive(cluster, service);
    await cluster.stop();
    cluster.servers.wipe('n1');
    // A merge follows 60 uploads. At this interval, most writes have an upload of their own.
    await startArchiving(cluster, service, { restore: archiveOf(cluster), 'backup-log-interval': '5ms' });
    await awaitArchive(cluster, service);
    await writeUntilMerged(cluster, service);
  }
  const write = async (): Promise<string> => {
    await service.write(cluster);
    const contents = await service.contents(cluster);
    await awaitArchive(cluster, service);
    return contents;
  };
  const states: ArchivedStates = { earlier: await write(), at: new Date().toISOString(), latest: await write() };
  await cluster.stop();
  await verifyHistories(cluster, service);
  await cluster.save(`${file}.tgz`);
  writeFileSync(`${file}.json`, `${JSON.stringify(states, undefined, 2)}\n`);
}
