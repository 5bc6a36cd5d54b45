import { setTimeout as sleep } from 'node:timers/promises';
import { AnyClientTransport } from '../client/client-transport.js';
import { openStorage } from '@lolraft/data-directory';
import {
  type ClientTransport,
  type ClusterOption,
  DEFAULT_GROUP,
  groupId,
  type GroupOptions,
  type MaybePromise,
  type RaftError,
  RaftHost,
  type RaftStorage,
  RemovedError,
  type RestoreSource,
  type StoredState,
  type Transport,
} from '@lolraft/raft-core';
import { parseStoredGroupName, reportProblemsInStatus } from '@lolraft/raft-core/internal';
import { drainHost, groupStatusSource, logHost } from '@lolraft/node';
import { MemoryStorage } from '@lolraft/storage-memory';
import type { TlsOptions } from '@lolraft/transport-ws';
import type { Logger } from 'pino';
import { bootstrapClusterName, warnOfEditedMembers } from '../cluster/cluster-name.js';
import { clusterToJoin, logWaiting } from '../cluster/join.js';
import { initialize, isManual } from '../cluster/manual-bootstrap.js';
import { MovedMembers } from '../cluster/moved-members.js';
import { Operations } from '../http/operations.js';
import { HttpAccess } from '../http/http-access.js';
import { HttpForwarder } from '../http/http-forwarder.js';
import type { AppHttp, AppSecurity, Composition, NodeApp } from './node-app.js';
import { identityService } from '../cluster/node-identity.js';
import { NodeMetrics } from './node-metrics.js';
import { checkNotRemoved } from '../cluster/removed-mark.js';
import { ignoredRestore, restoreSource } from '../backup/restore-source.js';
import { clusterOfPlacedRestore, preparePlacedRestore, refuseStartWithoutBackup } from '../backup/restore-start.js';
import type { Settings } from '../settings/settings.js';
import { openSnapshots } from './snapshots.js';
import { abortStartOn, openTransport } from './transport.js';
import {
  FileProblems,
  type SecretsWatcher,
  watchSecrets,
  readSecrets,
  type ReloadCallbacks,
  type Secrets,
} from './security.js';

async function storageOf({ storage: name, dataDir }: Settings, log: Logger): Promise<RaftStorage> {
  if (name === 'memory') return new MemoryStorage();
  const storage = await openStorage(dataDir, { storage: name });
  if (storage.tornEnd !== undefined) log.warn(storage.tornEnd, 'the end of the log could not be read, and was cut off');
  return storage;
}

/** A running server. */
export interface Server {
  readonly host: RaftHost;
  /** Resolves with the cause once all groups have stopped. A `RemovedError` means removal from every group. */
  readonly failed: Promise<RaftError>;
  /** Transfers leadership if possible, and closes the node. */
  close(): Promise<void>;
}

/** Initial members derive the cluster id from their settings. A joining node requests it from the members. */
async function clusterOf(
  settings: Settings,
  storage: RaftStorage,
  tls: TlsOptions | undefined,
  log: Logger,
  signal: AbortSignal,
): Promise<ClusterOption> {
  const { join, joinTimeout, groups, clusterId } = settings;
  const [group = ''] = groups;
  const discovery = { group, tls, log, signal };
  if (join === undefined)
    return clusterId === undefined
      ? bootstrapClusterName(settings, () => storage.load(), discovery)
      : { id: clusterId };
  return { id: await clusterToJoin(await storage.load(), { ...discovery, members: join, timeout: joinTimeout }) };
}

function warnOfIgnoredRestore(settings: Settings, { groups }: StoredState, log: Logger): void {
  const lastIndex = groups.find(({ group }) => parseStoredGroupName(group).group === DEFAULT_GROUP)?.lastIndex ?? 0;
  const warning = ignoredRestore(settings, lastIndex);
  if (warning !== undefined) log.warn(warning);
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
  const secrets = readSecrets(initialSettings);
  const problems = new FileProblems();
  const operations = await Operations.open(initialSettings, secrets.tls, problems, log);
  let storage: RaftStorage | undefined;
  try {
    storage = isManual(initialSettings) ? await storageOf(initialSettings, log) : undefined;
    const settings =
      storage === undefined
        ? initialSettings
        : await initialize(app, initialSettings, { storage, secrets }, log, signal);
    const composition = await app.compose(settings);
    const opened = await openTransport(settings, secrets, (warning) => log.warn(warning), composition.clientMemory);
    const transport = reportProblemsInStatus(abortStartOn(signal, opened), composition.notes, problems);
    const forwarding =
      settings.forward || composition.isWriter === true ? new AnyClientTransport(secrets.tls) : undefined;
    const metrics = new NodeMetrics();
    const restore = restoreSource(settings, app.backup, (warning) => log.warn(warning));
    const parts = { transport, forwarding, composition, metrics, restore, storage };
    const host = await startHost(settings, secrets, parts, log, signal);
    operations?.attach(host, composition, metrics.sources);
    const requiresCertificate = secrets.tls !== undefined && settings.tlsRequire === 'everybody';
    const access = new HttpAccess(secrets.access, settings.tlsNodeName, host.clusterId, requiresCertificate);
    const httpForwarder = new HttpForwarder(secrets.tls);
    const renewals: ((tls: TlsOptions) => void)[] = [];
    const detach = await attach(composition, host, operations && httpOf(operations, access, httpForwarder), {
      hasPolicy: () => access.hasPolicy,
      authorize: (role, caller) => access.authorize(role, caller),
      tls: secrets.tls,
      onTls: (renew) => void renewals.push(renew),
      warn: (text) => log.warn(text),
    });
    if (operations?.statusPage !== undefined) {
      const peers = new AnyClientTransport(secrets.tls);
      renewals.push((tls) => peers.reload(tls));
      const source = composition.statusSource?.(!access.hasPolicy && !requiresCertificate);
      operations.statusPage.attach(host, source ?? groupStatusSource(host, { transport: peers }));
    }
    operations?.started();
    logHost(host, log);
    logWaiting(host, settings, log);
    warnOfEditedMembers(host, settings, log);
    const moved = movedMembers(host, settings, secrets);
    // The transport comes first, because it validates the new values.
    const reloads: ReloadCallbacks = {
      tls: [
        (tls) => transport.reload({ tls }),
        (tls) => forwarding?.reload(tls),
        (tls) => operations?.reload(tls),
        (tls) => httpForwarder.renew(tls),
        (tls) => moved?.reload(tls),
        ...renewals,
      ],
      access: [(policy) => transport.reload({ access: policy }), (policy) => access.renew(policy)],
    };
    const secretsWatcher = watchSecrets(settings, secrets, reloads, problems, log);
    const resources = { operations, metrics, secretsWatcher, moved, detach };
    const isPlaced = composition.placedGroup !== undefined;
    const knowsOthers = settings.join !== undefined || settings.members.length > 1;
    const stopped = lastFailure(host, isPlaced, knowsOthers);
    return {
      host,
      failed: Promise.race([stopped, composition.failed ?? stopped]),
      close: () => shutDown(host, resources, settings, log),
    };
  } catch (error) {
    await Promise.all([operations?.close(), storage?.close()]);
    throw error;
  }
}

/** Attaches the app, and closes the host if that fails. */
async function attach(
  composition: Composition,
  host: RaftHost,
  http: AppHttp | undefined,
  security: AppSecurity,
): Promise<Resources['detach']> {
  try {
    return await composition.attach?.(host, http, security);
  } catch (error) {
    await host.close();
    throw error;
  }
}

function movedMembers(
  host: RaftHost,
  { join: addresses, groups: [group = ''] }: Settings,
  { tls }: Secrets,
): MovedMembers | undefined {
  return addresses === undefined ? undefined : new MovedMembers(host, { addresses, group, tls });
}

function httpOf(operations: Operations, access: HttpAccess, httpForwarder: HttpForwarder): AppHttp {
  return {
    mount: (routes) => operations.mount(routes),
    authorize(role, caller) {
      if (!access.hasPolicy) operations.refuseRebinding(caller);
      return access.authorize(role, caller);
    },
    passOn: (url, request) => httpForwarder.forward(url, request),
  };
}

interface Parts {
  readonly transport: Transport;
  readonly forwarding: ClientTransport | undefined;
  readonly composition: Composition;
  readonly metrics: NodeMetrics;
  readonly restore: RestoreSource | undefined;
  /** Undefined if it is not open yet. */
  readonly storage: RaftStorage | undefined;
}

async function startHost(
  settings: Settings,
  { tls }: Secrets,
  { transport, forwarding, composition, metrics, restore, storage: opened }: Parts,
  log: Logger,
  signal: AbortSignal,
): Promise<RaftHost> {
  const groups: Record<string, GroupOptions> = {};
  const placed = composition.placedGroup?.bind(composition);
  for (const group of placed === undefined ? settings.groups : [])
    groups[group] = {
      ...composition.group(groupId(group)),
      ...(restore === undefined ? undefined : { restore }),
    };
  const snapshots = await openSnapshots(settings);
  const storage = opened ?? (await storageOf(settings, log));
  let cluster: ClusterOption;
  try {
    const stored = await storage.load();
    composition.checkStored?.(stored);
    refuseStartWithoutBackup(settings, stored);
    warnOfIgnoredRestore(settings, stored, log);
    if (placed !== undefined && restore !== undefined && (await preparePlacedRestore(settings, stored, restore)))
      groups[DEFAULT_GROUP] = { ...placed(DEFAULT_GROUP), restore };
    const known = placed === undefined ? undefined : clusterOfPlacedRestore(settings, stored);
    cluster = known ?? (await clusterOf(settings, storage, tls, log, signal));
  } catch (error) {
    await Promise.all([storage.close(), snapshots?.close()]);
    throw error;
  }
  const { heartbeatInterval, electionTimeoutMin, electionTimeoutMax } = settings;
  const { maxEntryBytes, readYourWrites = false } = composition;
  const forward = forwarding && { transport: forwarding, clients: settings.forward, readYourWrites };
  return RaftHost.start({
    id: settings.id,
    cluster,
    initial: settings.initial,
    members: settings.members,
    groups,
    ...(placed === undefined ? undefined : { storedGroups: placed }),
    transport,
    storage,
    ...(snapshots === undefined ? undefined : { snapshots }),
    compaction: {
      entries: settings.snapshotEntries,
      bytes: settings.snapshotBytes,
      trailingEntries: settings.snapshotTrailing,
      keep: settings.snapshotKeep,
    },
    ...(settings.leases ? { settings: { leases: true } } : undefined),
    ...(forward === undefined ? undefined : { forward }),
    // Placed groups can be numerous and mostly idle, so they may become quiescent.
    consensus: { heartbeatInterval, electionTimeoutMin, electionTimeoutMax, rest: placed !== undefined },
    ...(maxEntryBytes === undefined ? undefined : { limits: { maxEntryBytes } }),
    services: (host) => [
      ...(composition.services?.(host) ?? []),
      metrics.mount(host, composition.metrics?.() ?? []),
      ...(placed === undefined ? [] : [identityService(host)]),
    ],
  });
}

interface Resources {
  readonly operations: Operations | undefined;
  readonly metrics: NodeMetrics;
  readonly secretsWatcher: SecretsWatcher | undefined;
  readonly moved: MovedMembers | undefined;
  readonly detach: (() => MaybePromise<void>) | undefined;
}

/** Reports "not ready", waits for `drainDelay`, transfers leadership, lets calls finish, and closes. */
async function shutDown(
  host: RaftHost,
  { operations, metrics, secretsWatcher, moved, detach }: Resources,
  { drainDelay, drainTimeout }: Settings,
  log: Logger,
): Promise<void> {
  operations?.drain();
  if ([...host.groups.values()].some(({ failure }) => failure === undefined)) {
    await sleep(drainDelay);
    await drainHost(host, drainTimeout, log);
  }
  await detach?.();
  await moved?.close();
  // A shutdown repeats the handover, and stores a state that only this node has.
  await ([...host.groups.values()].some((group) => group.status().divergence) ? host.shutdown() : host.close());
  await Promise.all([operations?.close(), secretsWatcher?.close()]);
  metrics[Symbol.dispose]();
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
      const failures = [...host.groups.values()].map(({ failure, consensusState: { log } }) =>
        isPlaced && knowsOthers && failure?.code === 'STORE_REFUSED' && log.lastIndex === 0 ? undefined : failure,
      );
      const worst = failures.find((failure) => !(failure instanceof RemovedError)) ?? failures[0];
      if (isPlaced && worst instanceof RemovedError) return;
      if (worst !== undefined && !failures.includes(undefined)) resolve(worst);
    };
    check();
    host.events.on('stopped', check);
  });
}
