import type { Check } from '@lolraft/node';
import type { RaftClient } from '@lolraft/raft-client';
import {
  RaftNode,
  type CodedApp,
  type MaybePromise,
  type RestoreSource,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { errorMessage, reportProblemsInStatus } from '@lolraft/raft-core/internal';
import type { MetricSource } from '@lolraft/raft-metrics';
import { clusterNameService, onlyClusterWithId } from '../cluster-check.js';
import { abortOnSignal } from './end-on-signal.js';
import { checkFolderName, recordFolderName } from './folder-name.js';
import { ClusterIdentity, type Membership } from './identity.js';
import { waitForCluster } from './manual-bootstrap.js';
import { Monitoring, type NodeHealth } from './monitoring.js';
import { hasPortZero, networkOf, ownClientTransport, type Network } from './network.js';
import { NodeClient } from './node-client.js';
import { logOf, type NodeOptions } from './options.js';
import { openBackup } from './restore.js';
import { Shutdown } from './shutdown.js';
import { openStores, type Stores } from './stores.js';
import { logWarnings } from './log-warnings.js';

/** A running node, and a client of its cluster. Nodes of every kind of app offer `health`, `metrics` and `httpUrl`. */
export interface RunningNode<C, R, Q = C, A = R> {
  readonly raft: RaftNode<C, R, Q, A>;
  readonly client: RaftClient;
  /** The current results of `/livez` and `/readyz`. */
  readonly health: () => NodeHealth;
  /** The metrics of this node, in the text format of Prometheus. */
  readonly metrics: () => string;
  /** Such as `http://127.0.0.1:9464`; undefined without the option `http`. */
  readonly httpUrl: string | undefined;
  /** Hands leadership to another node if this one leads, stops the node, and closes the client. */
  readonly close: () => Promise<void>;
  /** Calls `cleanup` when the node closes its client, even if the node initiates the close itself. */
  readonly onClose: (cleanup: () => void) => void;
}

/** Hooks that a kind of app may add to the startup and shutdown of its node. */
export interface AppLifecycle {
  /** Throws if the app must not start from this backup. By default the app's `install` decides. */
  checkBackup?(snapshot: StoredSnapshot): MaybePromise<void>;
  /** Whether a graceful shutdown takes a snapshot now. Default: no. */
  wantsSnapshotOnClose?(): boolean;
  /** Closes the files of the app, after the node has stopped or has failed to start. */
  close?(): Promise<void>;
  /** Metrics of the app, beside those of the node. */
  readonly metrics?: MetricSource;
  /** Problems of the app, for the status page and `raftctl status`. */
  readonly notes?: readonly Check[];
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
  const page = options.statusPage === true ? { node: network.id, notes: lifecycle.notes ?? [] } : undefined;
  const monitoring = new Monitoring(lifecycle.metrics === undefined ? [] : [lifecycle.metrics], page);
  const identity = new ClusterIdentity(options, network, stores.name);
  const closeApp = async (): Promise<void> => lifecycle.close?.();
  const release = async (): Promise<void> => {
    await Promise.all([
      network.transport.close(),
      stores.storage.close(),
      stores.snapshots.close(),
      monitoring.close(),
    ]);
    await closeApp();
    await stores.removeTemporary();
  };
  let raft: RaftNode<C, R, Q, A>;
  try {
    if (options.http !== undefined) await monitoring.listen(options.http, log);
    raft = await startRaft(app, options, { network, stores, monitoring, identity, lifecycle, release });
  } catch (error) {
    await release();
    throw error;
  }
  monitoring.watchHealth(raft.host, { transport: network.clientTransport, credential: options.credential });
  const client = clientOf(raft, network, options);
  // A snapshot would make a divergence permanent. Without one, a replay with the correct code may still repair it.
  let hasDiverged = raft.status().divergence !== undefined;
  raft.events.on('diverged', () => (hasDiverged = true));
  raft.events.on('repaired', () => (hasDiverged = false));
  const wantsSnapshot = (): boolean =>
    options.storage !== 'memory' && !hasDiverged && lifecycle.wantsSnapshotOnClose?.() === true;
  const shutdown = new Shutdown({ raft, client, monitoring, stores, wantsSnapshot, closeApp, log });
  shutdown.after(logWarnings(raft, Object.fromEntries(network.members.map(({ id, address }) => [id, address])), log));
  if (options.endOnSignals ?? true) shutdown.onSignals();

  const onState = ({ leader }: { readonly leader: string | undefined }): void => {
    if (leader !== undefined) client.leaderSeen();
  };
  onState(raft.status());
  raft.events.on('state', onState);
  const onBlocked = async (peer: string): Promise<void> => {
    const block = await identity.explainBlock(raft.clusterId, peer);
    const { leader, failure } = raft.status();
    if (block === undefined || leader !== undefined || failure !== undefined) return;
    log(block.advice);
    if (block.mustStop) await shutdown.close();
  };
  raft.events.on('otherCluster', ({ peer, cluster }) => {
    if (identity.beganWithFewer(cluster)) raft.host.smallerClusterAt(peer);
  });
  raft.events.on('latecomer', ({ peer }) => {
    if (options.restore === undefined) return;
    log(
      `${peer} has the data of an earlier restore, so this node waits for a leader of that cluster. To restore ` +
        'again, stop all nodes, and start each with a new folder. If folders were lost, remove nothing, and read ' +
        'docs/runbooks/damaged-directory.md',
    );
  });
  raft.events.on('bootstrapBlocked', ({ peer }) => {
    onBlocked(peer).catch((error: unknown) => log(`the check for another cluster failed: ${errorMessage(error)}`));
  });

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

interface StartDeps {
  readonly network: Network;
  readonly stores: Stores;
  readonly monitoring: Monitoring;
  readonly identity: ClusterIdentity;
  readonly lifecycle: AppLifecycle;
  /** Closes the transport, the stores and the monitoring. */
  readonly release: () => Promise<void>;
}

async function startRaft<C, R, Q, A>(
  app: CodedApp<C, R, Q, A>,
  options: NodeOptions,
  deps: StartDeps,
): Promise<RaftNode<C, R, Q, A>> {
  const { network, stores, monitoring, identity, lifecycle } = deps;
  const { id, transport, clientTransport } = network;
  const { storage, snapshots } = stores;
  const { restore: file, join = false, consensus, compaction, limits, settings, services = [] } = options;
  const stored = await storage.load();
  const isNew = stored.groups.length === 0;
  if (!isNew) await checkFolderName(stores, options.cluster);
  const known = await identity.resolve(stored);
  const checkBackup = lifecycle.checkBackup?.bind(lifecycle) ?? app.install.bind(app);
  const restore = file !== undefined && isNew && !join ? await openBackup(file, checkBackup) : undefined;
  const { cluster, initial, members } = known ?? (await waitUntilSignal(options, deps, restore));
  if (isNew) await recordFolderName(stores, options.cluster);
  return await RaftNode.start({
    id,
    cluster,
    initial,
    members,
    app,
    storage,
    snapshots,
    transport: lifecycle.notes === undefined ? transport : reportProblemsInStatus(transport, lifecycle.notes),
    forward: { transport: clientTransport },
    services: (node) => [
      clusterNameService(options.cluster),
      monitoring.countMetrics(node.host),
      ...(typeof services === 'function' ? services(node) : services),
    ],
    ...(restore !== undefined && initial === 'new' && { restore }),
    ...(consensus !== undefined && { consensus }),
    ...(compaction !== undefined && { compaction }),
    ...(limits !== undefined && { limits }),
    ...(settings !== undefined && { settings }),
  });
}

/** The wait of the manual bootstrap. The option `signal` ends it, and so do SIGINT and SIGTERM. */
function waitUntilSignal(
  options: NodeOptions,
  { network, identity, stores: { storage }, release }: StartDeps,
  restore: RestoreSource | undefined,
): Promise<Membership> {
  const own = options.signal === undefined ? [] : [options.signal];
  const wait = (...signals: AbortSignal[]): Promise<Membership> =>
    waitForCluster(options, { network, identity, storage, restore }, AbortSignal.any([...own, ...signals]));
  return (options.endOnSignals ?? true) ? abortOnSignal(wait, release) : wait();
}

function clientOf(
  { address, clusterId }: { readonly address: string; readonly clusterId: string },
  network: Network,
  options: NodeOptions,
): NodeClient {
  const { members } = network;
  const { timeout, attemptTimeout, credential } = options;
  const client = new NodeClient({
    transport: onlyClusterWithId(clusterId, ownClientTransport(network, options), credential),
    endpoints: [address, ...members.map((member) => member.address).filter((each) => !hasPortZero(each))],
    ...(timeout !== undefined && { timeout }),
    ...(attemptTimeout !== undefined && { attemptTimeout }),
    ...(credential !== undefined && { credential }),
  });
  client.homeAddress = address;
  return client;
}
