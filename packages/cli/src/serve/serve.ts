import { openStorage } from '@lolraft/data-directory';
import type { HttpTls } from '@lolraft/node';
import {
  type Composition as NodeComposition,
  hidesKeys,
  initializesItself,
  Monitoring,
  type NodeSecurity,
  runNode,
  type RunOptions,
} from '@lolraft/node/internal';
import { MetricsPage } from '@lolraft/node/prometheus';
import {
  type ClientTransport,
  type RaftError,
  type RaftHost,
  RemovedError,
  type SnapshotStore,
  StorageFormatError,
} from '@lolraft/raft-core';
import { classifyStore } from '@lolraft/raft-core/internal';
import { MemoryStorage } from '@lolraft/storage-memory';
import type { TlsOptions } from '@lolraft/transport-kit';
import { checkPorts } from '@lolraft/transport-kit/internal';
import type { Logger } from 'pino';
import { openBucket } from '../backup/open-bucket.js';
import { openReplayApp } from '../backup/replay-app.js';
import { ignoredRestore, restoreSource, verifiedSource } from '../backup/restore-source.js';
import { AnyClientTransport } from '../client/client-transport.js';
import { clusterRule } from '../cluster/cluster-rule.js';
import { checkNotRemoved } from '../cluster/removed-mark.js';
import type { Settings } from '../settings/settings.js';
import { attachApp } from './attach-app.js';
import { dataPortsOf, mayNeedCertificate, type ServedPort } from './data-ports.js';
import { connectionLimits } from './descriptors.js';
import type { Composition, NodeApp } from './node-app.js';
import { readSecrets } from './security.js';
import { openSnapshots, s3Client } from './snapshots.js';
import { abortStartOn, openTransport, usesGrpc } from './transport.js';
import { checkLocations, restoreOptionOf } from '../settings/check-locations.js';

/** A running server. */
export interface Server {
  readonly host: RaftHost;
  /** Resolves with the cause once all groups have stopped. A `RemovedError` means removal from every group. */
  readonly failed: Promise<RaftError>;
  /** Transfers leadership if possible, and closes the node. */
  close(): Promise<void>;
}

/**
 * Composes a node from its packages and starts it. `signal` ends the wait for a cluster.
 * @throws {RaftError} that says what to do; nothing is left running then.
 */
export async function serve<Own extends object>(
  app: NodeApp<Own>,
  initialSettings: Settings & Own,
  log: Logger,
  signal: AbortSignal,
): Promise<Server> {
  checkNotRemoved(initialSettings);
  const security = readSecrets(initialSettings, app.portFiles?.(initialSettings));
  // The search for a cluster may take long, so wrong addresses are refused first.
  usesGrpc(initialSettings);
  const ports = dataPortsOf(app, initialSettings);
  checkPorts(ports);
  const { id, groups, restore: file, restoreIndex, drainDelay, drainTimeout } = initialSettings;
  const warn = (text: string): void => log.warn(text);
  const archive = checkLocations(initialSettings, warn);
  const credential = await app.credential?.(initialSettings);
  const clients = new AnyClientTransport(security.tls);
  security.onTls((tls) => clients.reload(tls));
  const memberUrls = app.ports?.(initialSettings).httpMembers;
  const opened = await openResources(initialSettings, ports, memberUrls, security, log).catch((error: unknown) => {
    const advice = error instanceof StorageFormatError ? app.explainDirectory?.(initialSettings.dataDir) : undefined;
    throw advice === undefined ? error : new StorageFormatError(advice, error);
  });
  let settings = initialSettings;
  const hasShards = app.directory?.(settings) !== undefined;
  /** The backup as a file, if it comes from a client or an archive. */
  let madeFile: string | undefined;
  let parts: Composition | undefined;
  const { host, close } = await runNode({
    id,
    cluster: clusterRule(settings, hasShards, initializesItself(archive, file)),
    appName: app.name,
    isAutomatic: settings.bootstrap !== 'manual' && settings.initial === 'new',
    autoRenew: settings.autoRenew,
    groups,
    ...opened,
    security,
    clients,
    credential,
    waitingTransport: () => openTransport(settings, security, warn),
    backup: {
      file,
      dataDirectory: settings.storage === 'memory' ? undefined : settings.dataDir,
      openBucket: (options) => openBucket({ ...options, client: { ...s3Client(settings), ...options.client } }),
      openApp: hasShards ? undefined : (folder) => openReplayApp(app, settings, folder),
      hasFixedIndex: restoreIndex !== undefined,
      async openSent(sent, warnClient, search) {
        madeFile = sent;
        const backup = (await app.backupToRestore?.(settings, search, warnClient)) ?? app.backup;
        return await verifiedSource(sent, { backup, restoreIndex, hasShards, warn: warnClient });
      },
      async open(stored, fetch, search) {
        const warning = ignoredRestore(settings, stored);
        if (warning !== undefined) warn(warning);
        const source = restoreOptionOf(settings);
        const isNew = classifyStore(stored).kind === 'empty' && settings.join === undefined;
        let { backup } = app;
        if (source !== undefined && isNew) {
          madeFile = await fetch(source);
          backup = (await app.backupToRestore?.(settings, search, warn)) ?? backup;
        }
        return restoreSource({ ...settings, restore: madeFile ?? file }, backup, warn, hasShards);
      },
    },
    archive,
    async compose({ cluster, initial, members }, restore) {
      settings = { ...settings, initial, members, ...('id' in cluster && { clusterId: cluster.id }) };
      // An app that places its groups may open the backup itself.
      if (restore !== undefined) settings = { ...settings, restore: madeFile ?? file };
      const own = (parts = await app.compose(settings, restore));
      const appPorts = app.ports?.(settings);
      const transport = abortStartOn(signal, await openTransport(settings, security, warn, own.clientMemory));
      return {
        app: own,
        host: { transport, ...hostOptions(settings, own, clients) },
        attach: (started) =>
          attachApp(own, started, { ...opened, settings, ports, appPorts, security, credential, log }),
      };
    },
    drainDelay,
    drainTimeout,
    log,
    signal,
  });
  const knowsOthers = settings.join !== undefined || settings.members.length > 1;
  const stopped = lastFailure(host, parts?.placedGroup !== undefined, knowsOthers);
  return { host, failed: Promise.race([stopped, parts?.failed ?? stopped]), close };
}

/** The HTTP server comes first, so that `/livez` responds while a large storage opens. */
async function openResources(
  settings: Settings,
  ports: readonly ServedPort[],
  memberUrls: ReadonlyMap<string, string> | undefined,
  security: NodeSecurity,
  log: Logger,
): Promise<Pick<RunOptions, 'monitoring' | 'storage' | 'snapshots'>> {
  const { id, statusPage, httpListen: listen, storage: name } = settings;
  const { tls } = security;
  const isRestricted = hidesKeys(ports, listen);
  const metricsPage = listen === undefined ? undefined : new MetricsPage();
  const monitoring = new Monitoring({ id, statusPage, memberUrls, isRestricted, metricsPage });
  const https = tls !== undefined && settings.httpTls !== 'off' && { tls: httpsOf(tls, settings, ports) };
  let snapshots: SnapshotStore | undefined;
  try {
    if (listen !== undefined)
      await monitoring.listen({ listen, maxConnections: connectionLimits().http, ...https }, log);
    if (https) security.onTls((renewed) => monitoring.http?.renewTls(httpsOf(renewed, settings, ports)));
    snapshots = await openSnapshots(settings);
    const storage = name === 'memory' ? new MemoryStorage() : await openStorage(settings.dataDir, { storage: name });
    return { monitoring, storage, snapshots };
  } catch (error) {
    await Promise.all([monitoring.close(), snapshots?.close()]);
    throw error;
  }
}

function httpsOf({ cert, key, ca }: TlsOptions, { httpTls }: Settings, ports: readonly ServedPort[]): HttpTls {
  // Only the routes of the API insist on a requested certificate, so probes need none.
  const requestCertificate = mayNeedCertificate(ports, 'httpApi');
  return { cert, key, requireCertificate: httpTls === 'mutual', requestCertificate, ca };
}

function hostOptions(
  settings: Settings,
  app: Composition,
  clients: ClientTransport,
): Omit<NodeComposition['host'], 'transport'> {
  const { heartbeatInterval, electionTimeoutMin, electionTimeoutMax, forward } = settings;
  const { maxEntryBytes, isWriter = false, readYourWrites = false } = app;
  return {
    compaction: {
      entries: settings.snapshotEntries,
      bytes: settings.snapshotBytes,
      trailingEntries: settings.snapshotTrailing,
      keep: settings.snapshotKeep,
    },
    ...(settings.leases && { settings: { leases: true } }),
    ...((forward || isWriter) && { forward: { transport: clients, clients: forward, readYourWrites } }),
    // Placed groups can be numerous and mostly idle, so they may become quiescent.
    consensus: { heartbeatInterval, electionTimeoutMin, electionTimeoutMax, rest: app.placedGroup !== undefined },
    ...(maxEntryBytes !== undefined && { limits: { maxEntryBytes } }),
  };
}

/**
 * Resolves once all groups have stopped. A node keeps running as long as any group does.
 * @param isPlaced Whether groups are placed dynamically. The node may then get new ones after its last one is removed.
 * @param knowsOthers Whether the node can contact other nodes. Its empty placed replicas then restart by themselves,
 * once their groups have forgotten a lost directory.
 */
function lastFailure(host: RaftHost, isPlaced: boolean, knowsOthers: boolean): Promise<RaftError> {
  return new Promise((resolve) => {
    // Groups may come and go.
    const check = (): void => {
      const failures = [...host.groups.values()].map((group) =>
        isPlaced && knowsOthers && group.failure?.code === 'STORE_REFUSED' && group.status().lastIndex === 0
          ? undefined
          : group.failure,
      );
      const worst = failures.find((failure) => !(failure instanceof RemovedError)) ?? failures[0];
      if (isPlaced && worst instanceof RemovedError) return;
      if (worst !== undefined && !failures.includes(undefined)) resolve(worst);
    };
    check();
    host.events.on('stopped', check);
  });
}
