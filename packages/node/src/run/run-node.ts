import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Archive,
  type ClientTransport,
  DEFAULT_GROUP,
  groupId,
  type HostOptions,
  InvalidArgumentError,
  type MaybePromise,
  RaftHost,
  type RaftStorage,
  type RestoreSource,
  type SnapshotStore,
  type StoredState,
  type Transport,
} from '@lolraft/raft-core';
import { type BackupSpool, derivedId, isBootstrapRecord } from '@lolraft/raft-core/internal';
import { Archiver } from '../archive/archiver.js';
import { openArchive } from '../archive/location.js';
import type { CheckedBackup, RestoreOptions } from '../archive/options.js';
import { renumber } from '../backup/renumber.js';
import { WaitingListener } from './waiting-listener.js';
import { RestoreFiles, type RestoreFilesOptions, type SearchArchives } from '../backup/restore-files.js';
import { fileSpool, type OpenSent } from '../backup/spool.js';
import { type ClusterRule, logWaiting, type Membership } from '../cluster/membership.js';
import { clusterNameService, identityService } from '@lolraft/raft-client/client/internal';
import { archiveService, groupRecoveryService } from '@lolraft/raft-client/internal';
import { followMovedMembers } from '../cluster/search.js';
import { type FinalPlan, followStartPlan } from '../cluster/start.js';
import { containerCheck } from '../health/container-check.js';
import { logNode } from '../log/log-host.js';
import type { Log } from '../log/log.js';
import { recordArchiveLocation } from '../recovery/archive-location.js';
import { identityOf, readArchivedWrites } from '../recovery/read-archive.js';
import { certificateDateOf } from '../security/certificate-date.js';
import { dialCheck } from '../security/dial-check.js';
import { expiryReport } from '../security/expiry-report.js';
import type { NodeSecurity } from '../security/node-security.js';
import type { AppParts, Composition } from './composition.js';
import { drainHost } from './drain.js';
import type { Monitoring } from './monitoring.js';
import { BootstrapCheck } from '../archive/bootstrap-check.js';
import { type Origin, readOrigin, writeOrigin } from '../archive/origin.js';

export interface RunOptions {
  readonly id: string;
  /** How the node finds its cluster. If `initializesItself` holds, the rule must be that of the manual bootstrap. */
  readonly cluster: ClusterRule;
  /** The name of the app, for the archive. */
  readonly appName?: string | undefined;
  /** Whether `restoreIfEmpty` creates an empty cluster by itself if the archive has no backup. */
  readonly isAutomatic: boolean;
  /** See `HostOptions.autoRenew`. Default: true. */
  readonly autoRenew?: boolean | undefined;
  /** The groups to run. If the app places its groups: only the one that records their placement. */
  readonly groups: readonly string[];
  /** The node closes `storage`, `snapshots` and `monitoring`, also if its start fails. `openStorage` sets `tornEnd`. */
  readonly storage: RaftStorage & { readonly tornEnd?: object | undefined };
  readonly snapshots: SnapshotStore | undefined;
  readonly monitoring: Monitoring;
  /** The certificates and the access policy. The node watches their files, also while it waits for a cluster. */
  readonly security: NodeSecurity;
  /** How this node calls the others. */
  readonly clients: ClientTransport;
  readonly credential?: string | undefined;
  /** Creates the transport that listens while the node waits for a cluster. Without it, the node only polls. */
  readonly waitingTransport: (() => MaybePromise<Transport>) | undefined;
  /** The backup from which a new cluster begins. `open` returns undefined if the node does not use it. */
  readonly backup: Omit<RestoreFilesOptions, 'groups'> & {
    /** Names the backup in messages. */
    readonly file: string | undefined;
    readonly openSent: OpenSent;
    /** Whether the operator has chosen the index at which a restored log begins. */
    readonly hasFixedIndex?: boolean | undefined;
    /** @param fetch returns the path of a backup, which it makes if the source is an archive. */
    open(
      stored: StoredState,
      fetch: (source: string | RestoreOptions) => Promise<string>,
      search: SearchArchives,
    ): MaybePromise<RestoreSource | undefined>;
  };
  /** Continuous backup. */
  readonly archive?: CheckedBackup | undefined;
  /** Whether this is a drill, in which the node only reads its archive. */
  readonly isDrill?: boolean | undefined;
  readonly compose: (membership: Membership, restore: RestoreSource | undefined) => Promise<Composition>;
  /** Milliseconds that a shutdown waits before its handover, and at most for pending calls after it. */
  readonly drainDelay: number;
  readonly drainTimeout: number;
  readonly log: Log;
  /** Ends the wait for a cluster. */
  readonly signal: AbortSignal;
}

export interface RunningNode {
  readonly host: RaftHost;
  /** Reports "not ready", transfers leadership, lets calls finish, and closes everything. Idempotent. */
  readonly close: () => Promise<void>;
}

/** Whether empty members wait as in the manual bootstrap, and one of them does what `raftctl init` would. */
export function initializesItself(archive: CheckedBackup | undefined, restore: unknown): boolean {
  return archive?.restoreIfEmpty === true && restore === undefined;
}

/**
 * Finds the cluster of a node, and starts its host, app, log and monitoring.
 * @throws {RaftError} that says what to do. Nothing is left running then.
 */
export async function runNode(options: RunOptions): Promise<RunningNode> {
  const { id, cluster, storage, snapshots, monitoring, security, clients, credential, backup, log, signal } = options;
  const [group = DEFAULT_GROUP] = options.groups;
  let host: RaftHost | undefined;
  let files: RestoreFiles | undefined;
  const listener = new WaitingListener();
  let opened: Awaited<ReturnType<typeof openArchive>> | undefined;
  try {
    const schedule = options.archive;
    if (schedule !== undefined && (snapshots === undefined || options.groups.length > 1))
      throw new InvalidArgumentError('continuous backup needs a snapshot store, and one group or shards');
    opened = options.archive && (await openArchive(options.archive.to, backup.openBucket));
    security.watch(id, log);
    monitoring.watchProblems(log);
    const expiry = expiryReport(id, security);
    monitoring.notes.push(...security.notes(credential), ...expiry.notes, containerCheck());
    if (storage.tornEnd !== undefined)
      log.warn({ ...storage.tornEnd }, 'the end of the log could not be read, and was cut off');
    const stored = await storage.load();
    const label = { name: cluster.name, app: options.appName };
    files = new RestoreFiles(
      { ...backup, label, groups: options.groups, archive: opened?.archive },
      stored.store,
      log,
      signal,
    );
    await files.clear();
    const check =
      opened &&
      new BootstrapCheck({
        archive: opened.archive,
        label,
        members: cluster.members,
        restoreIfEmpty: initializesItself(schedule, backup.file),
        isAutomatic: options.isAutomatic,
        isDrill: options.isDrill === true,
        files,
        log,
        signal,
      });
    const spool = spoolOf(options, files, opened?.archive);
    const start = await findStart(options, stored, { files, spool, check, listener });
    const { membership, restore, origin } = start;
    const composition = await options.compose(membership, restore);
    const { app } = composition;
    const placed = app.placedGroup?.bind(app);
    const autoRenew = autoRenewOf(options, app);
    app.checkStored?.(stored);
    const hasRandomId = isRandomId(cluster, membership);
    const archive = options.isDrill === true ? undefined : opened?.archive;
    const archiver =
      archive && schedule && new Archiver({ archive, schedule, group, app, stored, label, hasRandomId, log });
    const archiveMetrics = archiver === undefined ? [] : [archiver.report.metrics];
    if (archiver !== undefined) monitoring.notes.push(...archiver.report.notes);
    if (restore !== undefined) files.progress('storing the backup');
    host = await RaftHost.start({
      id,
      ...membership,
      ...composition.host,
      transport: listener.handOverTo(composition.host.transport),
      autoRenew,
      ...(placed === undefined
        ? { groups: Object.fromEntries(options.groups.map((each) => [each, { ...app.group(groupId(each)), restore }])) }
        : { groups: {}, storedGroups: placed, ...(await placedRestore(placed, start)) }),
      storage,
      ...(snapshots && { snapshots }),
      credential,
      problems: monitoring.notes,
      services: (starting) => {
        // A peer may be refused, or a group may stop, before the start resolves.
        logNode(starting, groupId(group), placed !== undefined, log);
        // The app may want to drop its log before the archiver has started.
        starting.isArchived = archiver?.isArchived;
        // The host reports only notes to `raftctl status` and to the other nodes.
        monitoring.notes.push(...(app.notes ?? []), ...(app.readiness ?? []));
        monitoring.readiness.push(...(app.readiness ?? []));
        return [
          ...(cluster.name === undefined ? [] : [clusterNameService(cluster.name)]),
          ...(app.services?.(starting) ?? []),
          monitoring.countMetrics(starting, [...expiry.metrics, ...archiveMetrics, ...(app.metrics?.() ?? [])]),
          placed ? identityService(starting) : groupRecoveryService(starting),
          archiveService(async (timeout) =>
            archive === undefined ? null : await readArchivedWrites(archive, identityOf(starting, group), timeout),
          ),
        ];
      },
    });
    if (security.tls !== undefined) monitoring.notes.push(dialCheck(host, composition.host.transport));
    const detach = await composition.attach(host);
    await files.clear();
    if (archive && schedule && backup.dataDirectory !== undefined)
      await recordArchiveLocation(backup.dataDirectory, schedule.to, archive, log);
    archiver?.start(host, origin);
    monitoring.attach(host, app, { transport: clients, credential }, options.groups);
    logWaiting(host, membership, cluster, autoRenew === true, log);
    const closeArchive = opened?.[Symbol.dispose];
    const stop = async (): Promise<void> => {
      await archiver?.close();
      await detach();
    };
    const afterShutdown = async (): Promise<void> => {
      await archiver?.listLastTerm();
      closeArchive?.();
    };
    return running(host, group, { detach: stop, afterShutdown }, options);
  } catch (error) {
    await Promise.all(
      [listener, monitoring, security, ...(host ? [host] : [storage, snapshots])].map(async (each) => each?.close()),
    );
    opened?.[Symbol.dispose]();
    await files?.clear();
    throw error;
  }
}

/** Whether `raftctl init` has drawn the id of the cluster, as far as the options show. */
function isRandomId(rule: ClusterRule, { cluster }: Membership): boolean {
  const isDrawn = 'id' in cluster && cluster.id !== derivedId(rule);
  return isDrawn && rule.bootstrap === 'manual' && rule.clusterId === undefined;
}

/** The spool for a backup that a client sends. Undefined if the node cannot receive a backup. */
function spoolOf(options: RunOptions, files: RestoreFiles, archive: Archive | undefined): BackupSpool | undefined {
  const { snapshots, groups, backup, log, signal } = options;
  if (snapshots === undefined || groups.length !== 1) return undefined;
  const spool = fileSpool(files, backup.openSent);
  if (backup.hasFixedIndex === true) return spool;
  return { ...spool, renumber: (source) => renumber(source, archive, log, signal) };
}

interface Start extends FinalPlan {
  /** The backup's origin, if this node has created the cluster from a backup, now or earlier. */
  readonly origin: Origin | undefined;
}

interface StartParts {
  readonly files: RestoreFiles;
  readonly spool: BackupSpool | undefined;
  readonly check: BootstrapCheck | undefined;
  readonly listener: WaitingListener;
}

/** Finds the cluster in which the node starts, and the backup with which that begins. It may wait for both. */
async function findStart(
  options: RunOptions,
  stored: StoredState,
  { files, spool, check, listener }: StartParts,
): Promise<Start> {
  const { id, cluster, storage, clients, credential, backup, log, signal } = options;
  const [group = DEFAULT_GROUP] = options.groups;
  if (options.archive?.restoreIfEmpty === true && backup.file !== undefined)
    log.warn({}, 'restoreIfEmpty has no effect while restore is set: remove restore, or a later loss repeats it');
  const given = await backup.open(stored, files.fetch.bind(files), files.searchArchives);
  files.pause();
  files.checkMigration(files.warn);
  const transport = options.waitingTransport;
  const wait = { id, group, storage, clients, credential, restore: given, spool, signal, transport };
  const { type, membership, restore } = await followStartPlan(
    cluster,
    {
      ...wait,
      restoreName: files.pointName,
      stored,
      archive: check,
      keepListening: listener.keep,
      certificateDate: certificateDateOf(options.security),
    },
    log,
  );
  // A member that a bootstrap record names takes part in the restore, even if another member has written the record.
  const restores = type === 'restore' || (type === 'join' && isBootstrapRecord(membership.members));
  if ((restore ?? given) !== undefined && type === 'join' && !restores)
    log.warn(
      {},
      `${backup.file} is not used: this node joins a cluster that exists, and gets its state from the leader`,
    );
  if (stored.groups.every(({ lastIndex }) => lastIndex === 0))
    await files.keepGroups(restore !== undefined && restores);
  let origin = restore !== undefined && restores ? await files.origin() : undefined;
  if (backup.dataDirectory !== undefined) {
    if (type === 'open') origin = await readOrigin(backup.dataDirectory, log);
    else await writeOrigin(backup.dataDirectory, origin);
  }
  return { type, membership, restore, origin };
}

/** The host's `autoRenew`. With shards, the reconciler requests renewals, so no host fetches all groups at once. */
function autoRenewOf(options: RunOptions, app: AppParts): boolean | undefined {
  const { autoRenew } = options;
  if (app.placedGroup === undefined) return autoRenew ?? true;
  if (autoRenew === false)
    throw new InvalidArgumentError('autoRenew does not apply to shards: "raftctl shards pause" stops their repair');
  return undefined;
}

/**
 * An app that places its groups creates them after its host has started. The cluster id must still depend on the
 * backup, so that members with different backups never form one cluster.
 */
async function placedRestore(
  optionsOf: NonNullable<AppParts['placedGroup']>,
  { type, membership: { cluster, members }, restore }: FinalPlan,
): Promise<Partial<Pick<HostOptions, 'groups'>>> {
  if ('id' in cluster || restore === undefined || type !== 'restore') return {};
  if (members.length > 1) return { groups: { [DEFAULT_GROUP]: { ...optionsOf(DEFAULT_GROUP), restore } } };
  // A sole member first listens for a service that exists. It reads the backup now, while its storage is not bound.
  for await (const _ of restore());
  return {};
}

function running(
  host: RaftHost,
  group: string,
  { detach, afterShutdown }: Record<'detach' | 'afterShutdown', () => MaybePromise<void>>,
  options: RunOptions,
): RunningNode {
  const { cluster, monitoring, clients, credential, log } = options;
  const search = new AbortController();
  if (cluster.join !== undefined)
    followMovedMembers(host, { addresses: cluster.join, group, clients, credential, signal: search.signal }).catch(
      (err: unknown) => log.error({ err }, 'the search for moved members failed'),
    );
  const shutDown = async (): Promise<void> => {
    monitoring.drain();
    search.abort();
    try {
      if ([...host.groups.values()].some(({ failure }) => failure === undefined)) {
        if (options.drainDelay > 0) await sleep(options.drainDelay);
        await drainHost(host, options.drainTimeout, log);
      }
      await detach();
    } finally {
      // Unlike `close`, `shutdown` stores a state that only this node has.
      await host.shutdown().finally(() => Promise.all([afterShutdown(), monitoring.close(), options.security.close()]));
    }
  };
  let closing: Promise<void> | undefined;
  return { host, close: () => (closing ??= shutDown()) };
}
