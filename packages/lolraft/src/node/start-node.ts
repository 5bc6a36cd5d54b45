import type { RaftClient } from '@lolraft/raft-client';
import { RaftNode, type CodedApp, type MaybePromise, type StoredSnapshot } from '@lolraft/raft-core';
import type { MetricSource } from '@lolraft/raft-metrics';
import { clusterNameService, onlyClusterWithId } from '../cluster-check.js';
import { errorMessage } from '../error-message.js';
import { BootstrapGuard } from './bootstrap-guard.js';
import { ClusterIdentity, isEmpty } from './identity.js';
import { Monitoring, type NodeHealth } from './monitoring.js';
import { hasPortZero, networkOf, type Network } from './network.js';
import { NodeClient } from './node-client.js';
import { logOf, type NodeOptions } from './options.js';
import { openBackup, wasRestored } from './restore.js';
import { Shutdown } from './shutdown.js';
import { openStores, type Stores } from './stores.js';
import { logTroubles } from './troubles.js';

/** A node that runs, and a client of its cluster. Every form of node offers `health`, `metrics` and `httpUrl`. */
export interface RunningNode<C, R, Q = C, A = R> {
  readonly raft: RaftNode<C, R, Q, A>;
  readonly client: RaftClient;
  /** What `/livez` and `/readyz` say now. */
  readonly health: () => NodeHealth;
  /** The metrics of this node, in the text format of Prometheus. */
  readonly metrics: () => string;
  /** Such as `http://127.0.0.1:9464`; undefined without the option `http`. */
  readonly httpUrl: string | undefined;
  /** Hands leadership to another node if this one leads, stops the node, and closes the client. */
  readonly close: () => Promise<void>;
  /** Calls `cleanup` when the node closes its client, also if it closes by itself. */
  readonly onClose: (cleanup: () => void) => void;
}

/** What a form of app may add to the start and the shutdown of its node. */
export interface AppLifecycle {
  /** Throws if the app must not start from this backup. By default the app's `install` decides. */
  checkBackup?(snapshot: StoredSnapshot): MaybePromise<void>;
  /** Whether a graceful shutdown takes a snapshot now. Default: no. */
  wantsSnapshotOnClose?(): boolean;
  /** Metrics of the app, beside those of the node. */
  readonly metrics?: MetricSource;
}

/**
 * Starts a node for any form of app. The caller has passed the options through `checkStartOptions`.
 * @throws {RaftError} that says what to do. Nothing is left running then.
 */
export async function startNode<C, R, Q, A>(
  app: CodedApp<C, R, Q, A>,
  options: NodeOptions,
  lifecycle: AppLifecycle = {},
): Promise<RunningNode<C, R, Q, A>> {
  const log = logOf(options);
  const network = networkOf(options);
  const stores = await openStores(options, network.id);
  const monitoring = new Monitoring(lifecycle.metrics === undefined ? [] : [lifecycle.metrics]);
  const identity = new ClusterIdentity(options, network, stores.name);
  let started: Started<C, R, Q, A>;
  try {
    if (options.http !== undefined) await monitoring.listen(options.http, log);
    started = await startRaft(app, options, { network, stores, monitoring, identity, lifecycle });
  } catch (error) {
    await Promise.all([
      network.transport.close(),
      stores.storage.close(),
      stores.snapshots.close(),
      monitoring.close(),
    ]);
    await stores.removeTemporary();
    throw error;
  }
  const { raft, guard } = started;
  monitoring.watchHealth(raft.host);
  const client = clientOf(raft, network, options);
  // A snapshot would make a difference between replicas permanent, which a replay with the right code may still end.
  let hasDiverged = raft.status().divergence !== undefined;
  raft.events.on('diverged', () => (hasDiverged = true));
  raft.events.on('repaired', () => (hasDiverged = false));
  const wantsSnapshot = (): boolean =>
    options.storage !== 'memory' && !hasDiverged && lifecycle.wantsSnapshotOnClose?.() === true;
  const shutdown = new Shutdown({ raft, client, monitoring, stores, wantsSnapshot, log });
  shutdown.after(logTroubles(raft, Object.fromEntries(network.members.map(({ id, address }) => [id, address])), log));
  if (options.endOnSignals ?? true) shutdown.onSignals();

  const starting = new AbortController();
  const onState = ({ leader }: { readonly leader: string | undefined }): void => {
    if (leader === undefined) return;
    client.leaderSeen();
    starting.abort();
  };
  onState(raft.status());
  raft.events.on('state', onState);
  shutdown.after(() => starting.abort());
  guard
    ?.watch(raft.clusterId, starting.signal)
    .then((mustStop) => (mustStop ? shutdown.close() : undefined))
    .catch((error: unknown) => log(`the check for another cluster failed: ${errorMessage(error)}`));

  return {
    raft,
    client,
    health: () => monitoring.health(),
    metrics: () => monitoring.metrics(),
    httpUrl: monitoring.url,
    close: () => shutdown.close(),
    onClose: (cleanup) => shutdown.onClose(cleanup),
  };
}

interface Parts {
  readonly network: Network;
  readonly stores: Stores;
  readonly monitoring: Monitoring;
  readonly identity: ClusterIdentity;
  readonly lifecycle: AppLifecycle;
}

interface Started<C, R, Q, A> {
  readonly raft: RaftNode<C, R, Q, A>;
  /** Only for a first member with an empty log, among several. */
  readonly guard: BootstrapGuard | undefined;
}

async function startRaft<C, R, Q, A>(
  app: CodedApp<C, R, Q, A>,
  options: NodeOptions,
  { network, stores: { storage, snapshots }, monitoring, identity, lifecycle }: Parts,
): Promise<Started<C, R, Q, A>> {
  const { id, members, peers, transport, clientTransport } = network;
  const { consensus, compaction, limits, settings, services = [] } = options;
  const stored = await storage.load();
  const { cluster, initial, restore } = await identity.resolve(stored);
  const checkBackup = lifecycle.checkBackup?.bind(lifecycle) ?? app.install.bind(app);
  const isRestored = restore !== undefined || wasRestored(stored);
  const mayBootstrap = (initial === 'new' || isRestored) && isEmpty(stored) && peers.length > 0;
  const guard = mayBootstrap ? new BootstrapGuard(identity, options, isRestored) : undefined;
  const raft = await RaftNode.start({
    ...{ id, cluster, initial, members, app, storage, snapshots },
    transport: guard?.guarded(transport) ?? transport,
    forward: { transport: clientTransport },
    services: (node) => [
      clusterNameService(options.cluster),
      monitoring.countMetrics(node.host),
      ...(typeof services === 'function' ? services(node) : services),
    ],
    ...(restore !== undefined && { restore: await openBackup(restore, checkBackup) }),
    ...(consensus !== undefined && { consensus }),
    ...(compaction !== undefined && { compaction }),
    ...(limits !== undefined && { limits }),
    ...(settings !== undefined && { settings }),
  });
  return { raft, guard };
}

function clientOf(
  { address, clusterId }: { readonly address: string; readonly clusterId: string },
  { members, clientTransport }: Network,
  { timeout, credential }: NodeOptions,
): NodeClient {
  return new NodeClient({
    transport: onlyClusterWithId(clusterId, clientTransport, credential),
    endpoints: [address, ...members.map((member) => member.address).filter((each) => !hasPortZero(each))],
    ...(timeout !== undefined && { timeout }),
    ...(credential !== undefined && { credential }),
  });
}
