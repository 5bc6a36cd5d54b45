import type { Barrier, Check } from '@lolraft/node';
import type { RaftClient } from '@lolraft/raft-client';
import {
  type CodedApp,
  DEFAULT_GROUP,
  type ErrorCode,
  type MaybePromise,
  RaftError,
  type RaftGroup,
  RaftNode,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { MetricSource } from '@lolraft/raft-metrics';
import { onlyClusterWithId } from '../cluster-check.js';
import { PROBE_QUERY } from '../probe-query.js';
import { hasPortZero, type Network, ownClientTransport } from './network.js';
import { NodeClient } from './node-client.js';
import { logOf, type NodeOptions } from './options.js';
import { openBackup } from './restore.js';
import { type AppKind, type StartedHost, startHost } from './start-host.js';

/** Milliseconds that a shutdown waits for its snapshot. */
const SNAPSHOT_TIMEOUT = 10_000;

/** A running node with one group, and a client of its cluster. */
export interface RunningNode<C, R, Q = C, A = R> extends StartedHost {
  readonly raft: RaftNode<C, R, Q, A>;
  readonly client: RaftClient;
}

/** Hooks that a kind of app may add to the startup and shutdown of its node. */
export interface AppLifecycle {
  /** Throws if the app must not start from this backup. By default the app's `install` decides. */
  checkBackup?(snapshot: StoredSnapshot): MaybePromise<void>;
  /** Whether a graceful shutdown takes a snapshot now. Default: no. */
  wantsSnapshotOnClose?(appliedIndex: number): boolean;
  /** Closes the files of the app, after the node has stopped or has failed to start. */
  close?(): Promise<void>;
  /** Metrics of the app, beside those of the node. */
  readonly metrics?: MetricSource;
  /** Problems of the app, for the status page and `raftctl status`. */
  readonly notes?: readonly Check[];
}

/** Errors that come from the app, so the read has reached it. */
const FROM_THE_APP: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['APP_FAILED', 'APP_ERROR', 'INVALID_ARGUMENT']);

/** A linearizable read reaches the app only after the node has caught up. It does not matter what the app says. */
const barrier: Barrier = async (group, options) => {
  try {
    await group.read(PROBE_QUERY, options);
  } catch (error) {
    if (!(error instanceof RaftError && FROM_THE_APP.has(error.code)) || group.failure !== undefined) throw error;
  }
};

/** `startHost` for an app without shards. */
export async function startNode<C, R, Q, A>(
  app: CodedApp<C, R, Q, A>,
  options: NodeOptions,
  lifecycle: AppLifecycle = {},
): Promise<RunningNode<C, R, Q, A>> {
  const { services = [] } = options;
  const kind: AppKind = {
    group: DEFAULT_GROUP,
    openBackup: (file) => openBackup(file, lifecycle.checkBackup?.bind(lifecycle) ?? app.install.bind(app)),
    compose: () => ({
      group: () => ({ app }),
      barrier,
      notes: lifecycle.notes ?? [],
      metrics: () => (lifecycle.metrics === undefined ? [] : [lifecycle.metrics]),
      services: (host) => [
        ...(typeof services === 'function' ? services(RaftNode.of(host, app.codec)) : services),
        ...(app.servicesToMount ?? []),
      ],
      attach(host) {
        const group = host.group(DEFAULT_GROUP);
        // A snapshot would make a divergence permanent. Without one, a replay with the correct code may repair it.
        let hasDiverged = group.status().divergence !== undefined;
        host.events.on('diverged', () => (hasDiverged = true));
        host.events.on('repaired', () => (hasDiverged = false));
        return async () => {
          if (options.storage === 'memory' || hasDiverged || group.failure !== undefined) return;
          if (lifecycle.wantsSnapshotOnClose?.(group.status().appliedIndex) === true)
            await takeLastSnapshot(group, logOf(options));
        };
      },
    }),
    close: async () => lifecycle.close?.(),
  };
  const started = await startHost(kind, options);
  const raft = RaftNode.of(started.host, app.codec);
  const client = clientOf(raft, started.network, options);
  started.onClose(() => client.close());
  const onState = ({ leader }: { readonly leader: string | undefined }): void => {
    if (leader !== undefined) client.leaderSeen();
  };
  onState(raft.status());
  raft.events.on('state', onState);
  return { ...started, raft, client };
}

/** If this fails, the log still has all data. */
async function takeLastSnapshot(group: RaftGroup, log: (line: string) => void): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  try {
    await new Promise((resolve, reject) => {
      timer = setTimeout(() => reject(new Error(`it took over ${SNAPSHOT_TIMEOUT} ms`)), SNAPSHOT_TIMEOUT);
      group.checkpoint().then(resolve, reject);
    });
  } catch (error) {
    log(`no snapshot at this shutdown, so the next start may take longer: ${errorMessage(error)}`);
  } finally {
    clearTimeout(timer);
  }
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
