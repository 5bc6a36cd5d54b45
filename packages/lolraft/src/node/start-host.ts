import { addAdvice } from '@lolraft/raft-client/internal';
import type { Health } from '@lolraft/node';
import {
  type AppParts,
  type Composition,
  hidesKeys,
  initializesItself,
  type Membership,
  Monitoring,
  runNode,
  type RunningNode,
  type RunOptions,
  textLog,
  isPassed,
} from '@lolraft/node/internal';
import type { MaybePromise, RaftHost, RestoreSource } from '@lolraft/raft-core';
import { classifyStore } from '@lolraft/raft-core/internal';
import { bootstrapOf, clusterRule } from './cluster-rule.js';
import { type Network, networkOf } from './network.js';
import { openBucket } from './open-bucket.js';
import { type CheckedOptions, restoreName } from './options.js';
import { Shutdown } from './shutdown.js';
import { checkRestoredBefore, checkShards, DIRECTORY } from './check-stored.js';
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
  extends Pick<RunOptions['backup'], 'openApp' | 'dateOf' | 'restorePlan' | 'stagedGroups'>,
    Pick<RunOptions, 'appName'> {
  /** A group that all initial members run. */
  readonly group: string;
  /** Verifies a backup. `warn` reaches the client that has sent it. @throws {RaftError} */
  openBackup(file: string, warn?: (text: string) => void): Promise<RestoreSource>;
  /** Builds the parts of the app for its host, and returns them as a plain object. */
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
  /** The URL of health and metrics, such as `http://127.0.0.1:9464`; undefined without the option `http`. */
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
  const cluster = clusterRule(options, network, stores, kind.group);
  // A user's transport may have restrictions of its own.
  const isRestricted = options.transport !== undefined || hidesKeys(network.dataPorts, http?.toString());
  const monitoring = new Monitoring({ id, statusPage, isRestricted });
  if (options.drill === true) monitoring.notes.push({ name: 'drill', kind: 'drill', problem: () => DRILL });
  const run = async (signal: AbortSignal): Promise<RunningNode> => {
    if (http !== undefined) await monitoring.listen({ listen: String(http) }, log);
    return await runNode({
      id,
      cluster,
      appName: kind.appName,
      isAutomatic: bootstrapOf(options, network) === 'auto',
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
        stagedGroups: kind.stagedGroups,
        openSent: (sent, warn) => kind.openBackup(sent, warn),
        async open(stored, fetch) {
          checkShards(stored, kind.group, stores.name, source !== undefined);
          if (source === undefined || options.join === true) return undefined;
          const store = classifyStore(stored);
          if (store.kind !== 'empty' || store.hasJoinedShards) {
            checkRestoredBefore(stored, stores.name, options);
            return undefined;
          }
          return await kind.openBackup(await fetch(source));
        },
      },
      archive: options.drill === true && !initializesItself(options.backup, source) ? undefined : options.backup,
      isDrill: options.drill,
      async compose(membership, restore) {
        const app = await kind.compose(membership, restore, network);
        return {
          app,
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

function healthOf(health: Health): NodeHealth {
  const live = health.live();
  const ready = health.ready();
  const problems = [...live, ...ready].flatMap(({ name, problem }) =>
    problem === undefined ? [] : [`${name}: ${problem}`],
  );
  return { live: isPassed(live), ready: isPassed(ready), problems };
}
