import { addAdvice } from '@lolraft/raft-client/internal';
import { type Health, isPassed } from '@lolraft/node';
import {
  type AppParts,
  clusterNameService,
  type Composition,
  hidesKeys,
  initializesItself,
  type Membership,
  Monitoring,
  runNode,
  type RunningNode,
  type RunOptions,
  textLog,
} from '@lolraft/node/internal';
import type { MaybePromise, RaftHost, RestoreSource } from '@lolraft/raft-core';
import { classifyStore, errorMessage } from '@lolraft/raft-core/internal';
import { recordFolderName } from './folder-name.js';
import { ClusterIdentity } from './identity.js';
import { type Network, networkOf } from './network.js';
import { openBucket } from './open-bucket.js';
import { type CheckedOptions, isManual, restoreName } from './options.js';
import { Shutdown } from './shutdown.js';
import { DIRECTORY } from './stored-shards.js';
import { openStores } from './stores.js';

/** Milliseconds for which a shutdown lets pending calls finish. */
const DRAIN_TIMEOUT = 1_000;

const DRILL =
  'this is a drill: timers, effects, cron jobs and backups are paused until a start without the option drill';

/** The results of a node's `/livez` and `/readyz`. */
export interface NodeHealth {
  /** False if a restart of the process would help. */
  readonly live: boolean;
  /** Whether the node knows a leader, has caught up with it, and is not shutting down. */
  readonly ready: boolean;
  /** The checks that have failed, each as `name: reason`. */
  readonly problems: readonly string[];
}

/** What a kind of app supplies to its node. */
export interface AppKind
  extends Pick<RunOptions['backup'], 'openApp' | 'dateOf' | 'restorePlan'>,
    Pick<RunOptions, 'appName'> {
  /** A group that all initial members run. */
  readonly group: string;
  /** Verifies a backup. `warn` reaches the client that has sent it. @throws {RaftError} */
  openBackup(file: string, warn?: (text: string) => void): Promise<RestoreSource>;
  /** Returns a plain object. */
  compose(
    membership: Membership,
    restore: RestoreSource | undefined,
    network: Network,
  ): MaybePromise<AppParts & Pick<Composition, 'attach'>>;
  /** Closes the files of the app, after the node has stopped or has failed to start. */
  close?(): Promise<void>;
}

/** A running node of any kind of app. */
export interface StartedHost {
  readonly host: RaftHost;
  readonly network: Network;
  /** The current results of `/livez` and `/readyz`. */
  readonly health: () => NodeHealth;
  /** The metrics of this node, in the text format of Prometheus. */
  readonly metrics: () => string;
  /** Such as `http://127.0.0.1:9464`; undefined without the option `http`. */
  readonly httpUrl: string | undefined;
  /** Hands leadership to another node if this one leads, stops the node, and closes the client. */
  readonly close: () => Promise<void>;
  /** Calls `cleanup` once the node has closed, the latest first, even if the node initiates the close itself. */
  readonly onClose: (cleanup: () => unknown) => void;
}

/**
 * Turns the options of `start` into those of `runNode`. The caller has passed them through `readStartOptions`.
 * @throws {RaftError} that says what to do. Nothing is left running then.
 */
export async function startHost(kind: AppKind, options: CheckedOptions): Promise<StartedHost> {
  const {
    cluster: name,
    restore: source,
    http,
    statusPage,
    credential,
    consensus = {},
    compaction = {},
    limits = {},
    settings,
  } = options;
  const print = options.log;
  const log = textLog(print, kind.group === DIRECTORY ? undefined : kind.group);
  const network = networkOf(options);
  const { id, transport, clientTransport: clients, security } = network;
  const stores = await openStores(options, id).catch(throwWithAdvice);
  const { storage, snapshots } = stores;
  const identity = new ClusterIdentity(
    isManual(options) ? { ...options, bootstrap: 'manual' } : options,
    network,
    stores,
    kind.group,
  );
  // A user's transport may have restrictions of its own.
  const isRestricted = options.transport !== undefined || hidesKeys(network.dataPorts, http?.toString());
  const monitoring = new Monitoring({ id, statusPage, isRestricted });
  if (options.drill === true) monitoring.notes.push({ name: 'drill', kind: 'drill', problem: () => DRILL });
  let isNew = false;
  const run = async (signal: AbortSignal): Promise<RunningNode> => {
    if (http !== undefined) await monitoring.listen({ listen: String(http) }, log);
    return await runNode({
      id,
      cluster: identity,
      appName: kind.appName,
      bootstrap: options.bootstrap,
      autoRenew: options.autoRenew,
      groups: [kind.group],
      storage,
      snapshots,
      monitoring,
      security,
      clients,
      credential,
      waitingTransport: typeof options.transport === 'object' ? undefined : network.newTransport,
      backup: {
        file: restoreName(options),
        dataDirectory: stores.directory,
        openBucket,
        openApp: kind.openApp,
        dateOf: kind.dateOf,
        restorePlan: kind.restorePlan,
        openSent: (sent, warn) => kind.openBackup(sent, warn),
        async open(stored, fetch) {
          const store = classifyStore(stored);
          isNew = store.kind === 'empty' && !store.hasJoinedShards;
          return source !== undefined && isNew && options.join !== true
            ? kind.openBackup(await fetch(source))
            : undefined;
        },
      },
      archive: options.drill === true && !initializesItself(options.backup, source) ? undefined : options.backup,
      isDrill: options.drill,
      async compose(membership, restore) {
        if (isNew) await recordFolderName(stores, name);
        const app = await kind.compose(membership, restore, network);
        return {
          app: { ...app, services: (host) => [clusterNameService(name), ...(app.services?.(host) ?? [])] },
          host: {
            transport,
            forward: { transport: clients },
            consensus,
            compaction,
            limits,
            ...(settings && { settings }),
          },
          attach: (host) => app.attach(host),
        };
      },
      drainDelay: 0,
      drainTimeout: DRAIN_TIMEOUT,
      log,
      signal: AbortSignal.any([signal, options.signal ?? signal]),
    });
  };
  const release = async (hasStarted: boolean): Promise<void> => {
    if (!hasStarted) await Promise.all([transport.close(), storage.close(), snapshots.close()]);
    await kind.close?.();
    await stores.removeTemporary();
  };
  const shutdown = new Shutdown({ run, release, health: monitoring.health, log: print }, options.endOnSignals ?? true);
  const host = await shutdown.started().catch(throwWithAdvice);
  const close = (): Promise<void> => shutdown.close();
  watchBootstrap(host, identity, options, close);
  return {
    host,
    network,
    health: () => healthOf(monitoring.health),
    metrics: () => monitoring.metrics(),
    httpUrl: monitoring.http?.url,
    close,
    onClose: (cleanup) => shutdown.onClose(cleanup),
  };
}

function throwWithAdvice(error: unknown): never {
  throw addAdvice(error);
}

/** Stops a new node that would bootstrap a second cluster, and names the options that are wrong. */
function watchBootstrap(
  host: RaftHost,
  identity: ClusterIdentity,
  options: CheckedOptions,
  close: () => Promise<void>,
): void {
  const { log } = options;
  const onBlocked = async (): Promise<void> => {
    const block = await identity.explainBlock(host.clusterId);
    if (block === undefined || host.status().some(({ leader, failure }) => (leader ?? failure) !== undefined)) return;
    log(block.advice);
    if (block.mustStop) await close();
  };
  host.events.on('otherCluster', ({ peer, cluster }) => {
    if (identity.beganWithFewer(cluster)) host.smallerClusterAt(peer);
  });
  host.events.on('latecomer', ({ peer }) => {
    if (options.restore === undefined) return;
    log(
      `${peer} has the data of an earlier restore, so this node waits for a leader of that cluster. To restore ` +
        'again, stop all nodes, and start each with a new folder. If folders were lost, remove nothing, and read ' +
        'docs/runbooks/damaged-directory.md',
    );
  });
  host.events.on('bootstrapBlocked', () => {
    onBlocked().catch((error: unknown) => log(`the check for another cluster failed: ${errorMessage(error)}`));
  });
}

function healthOf(health: Health): NodeHealth {
  const live = health.live();
  const ready = health.ready();
  const problems = [...live, ...ready].flatMap(({ name, problem }) =>
    problem === undefined ? [] : [`${name}: ${problem}`],
  );
  return { live: isPassed(live), ready: isPassed(ready), problems };
}
