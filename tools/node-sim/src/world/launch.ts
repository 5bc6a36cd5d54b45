// Turns the settings of a simulated node into those of `start` and `serve`.
import { checkSettings, serve } from '@lolraft/cli/node';
import type { NodeApp } from '@lolraft/cli/serve';
import type { NodeOptions } from 'lolraft';
import { pino } from 'pino';
import { S3Archive } from './adapters.js';
import { ARCHIVE_URL } from './bucket.js';
import type { NodeSettings, RunningNode } from './cluster.js';

/** The timing of consensus is slow, because heartbeats are much of the cost of a seed. */
const CONSENSUS = { heartbeatInterval: 300, electionTimeoutMin: 1_000, electionTimeoutMax: 2_000 };

function compactionOf({ process: { world } }: NodeSettings): { entries: number; trailingEntries: number } {
  return { entries: world.random.pick([40, 10_000]), trailingEntries: world.random.pick([1, 1_000]) };
}

export function startOptions(settings: NodeSettings): Omit<NodeOptions, 'services' | 'sqlite'> {
  const { process, name, members, bootstrap, join, clusterId, drill, backup, log } = settings;
  const restore = join ? undefined : settings.restore;
  const { id, address, folder } = process.machine;
  return {
    id,
    address,
    folder,
    members,
    join,
    drill,
    log,
    cluster: name,
    endOnSignals: false,
    // The simulated machines have host names, and no TLS.
    insecure: true,
    consensus: CONSENSUS,
    compaction: compactionOf(settings),
    backup: backup && { ...backup, to: new S3Archive() },
    ...(bootstrap !== undefined && { bootstrap }),
    ...(clusterId !== undefined && { clusterId }),
    ...(restore !== undefined && {
      restore: typeof restore === 'string' ? restore : { ...restore, from: new S3Archive() },
    }),
  };
}

/** Runs `kvs serve` or `lock serve`. @param own further settings. */
export function serveApp<Own extends object>(
  app: NodeApp<Own>,
  settings: NodeSettings,
  own: object = {},
): Promise<RunningNode> {
  const { process, name, members, bootstrap, join, clusterId, backup, log } = settings;
  const restore = join ? undefined : settings.restore;
  const { id, address, folder } = process.machine;
  const { entries, trailingEntries } = compactionOf(settings);
  const point = typeof restore === 'object' ? restore : undefined;
  const values: Record<string, string | number | boolean | undefined> = {
    ...CONSENSUS,
    id,
    bootstrap,
    clusterId,
    clusterName: name,
    dataDir: folder,
    advertise: address,
    members: Object.entries(members)
      .map((member) => member.join('='))
      .join(),
    join: join
      ? Object.values(members)
          .filter((each) => each !== address)
          .join()
      : undefined,
    insecure: true,
    drainDelay: 0,
    snapshotEntries: entries,
    snapshotTrailing: trailingEntries,
    backupTo: backup && ARCHIVE_URL,
    backupEvery: backup && `${backup.every}ms`,
    backupKeep: backup?.keep,
    backupRetention: backup?.retention,
    backupPrune: backup?.prune,
    backupRestoreIfEmpty: backup?.restoreIfEmpty,
    restore: typeof restore === 'object' ? ARCHIVE_URL : restore,
    restoreAt: point?.at,
    restoreCluster: point?.cluster,
    ...own,
  };
  const raw = Object.fromEntries(
    Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : [[key, String(value)]])),
  );
  const logger = pino(
    { level: 'warn', base: null, timestamp: false, serializers: { err: String } },
    { write: (line) => log(line.trimEnd()) },
  );
  return serve(app, checkSettings(app, raw), logger, new AbortController().signal);
}
