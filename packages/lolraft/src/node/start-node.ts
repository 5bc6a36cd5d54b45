import type { Barrier, Check } from '@lolraft/node';
import { type AppParts, type ImportParts, openBackup } from '@lolraft/node/internal';
import {
  type AppCodec,
  DEFAULT_GROUP,
  type ErrorCode,
  type MaybePromise,
  type RaftApp,
  RaftError,
  RaftNode,
  type StoredSnapshot,
} from '@lolraft/raft-core';
import { codecOf, findMember } from '@lolraft/raft-core/internal';
import type { MetricSource } from '@lolraft/raft-metrics';
import { PROBE_QUERY } from '../probe-query.js';
import { snapshotsOnClose } from './last-snapshot.js';
import { NodeClient, ownClientOptions } from './node-client.js';
import type { CheckedOptions } from './options.js';
import { type AppKind, type StartedHost, startHost } from './start-host.js';

/** A running node with one group, and a client of its cluster. */
export interface RunningNode<C, R, Q = C, A = R> extends StartedHost {
  readonly raft: RaftNode<C, R, Q, A>;
  readonly client: NodeClient;
  readonly codec: AppCodec<C, R, Q, A>;
}

/** Hooks that a kind of app may add to the startup and shutdown of its node. */
export interface AppLifecycle extends Pick<AppKind, 'openApp' | 'dateOf' | 'restorePlan' | 'appName' | 'stagedGroups'> {
  /** Throws if the app must not start from this backup. */
  readonly checkBackup: (snapshot: StoredSnapshot) => MaybePromise<unknown>;
  /** Converts a plain SQLite file into a backup, and returns its path. Undefined if the app has no database. */
  readonly importFile?: (
    file: string,
    parts: ImportParts | undefined,
    warn: ((text: string) => void) | undefined,
  ) => MaybePromise<string | undefined>;
  /** Whether a graceful shutdown takes a snapshot now. Default: no. */
  wantsSnapshotOnClose?(appliedIndex: number): boolean;
  /** Closes the files of the app, after the node has stopped or has failed to start. */
  close?(): Promise<void>;
  /** Metrics of the app, beside those of the node. */
  readonly metrics?: MetricSource;
  /** Problems of the app, for the status page and `raftctl status`. */
  readonly notes?: readonly Check[];
  readonly readiness?: readonly Check[];
  /** What the status page shows of the app. */
  readonly overview?: AppParts['overview'];
  readonly lastMigration?: AppParts['lastMigration'];
  readonly replicatesChanges?: AppParts['replicatesChanges'];
  readonly services?: AppParts['services'];
  readonly otherGroups?: AppParts['otherGroups'];
  /** Called once the host listens. Returns what a shutdown calls before the host closes. */
  readonly attach?: () => Promise<() => void>;
}

/** Errors that come from the app. They show that the barrier's read has reached the app. */
const FROM_THE_APP: ReadonlySet<ErrorCode> = new Set<ErrorCode>([
  'APP_FAILED',
  'APP_ERROR',
  'INVALID_ARGUMENT',
  'PROTOCOL',
  'UNKNOWN_ENTRY',
]);

/** A linearizable read reaches the app only after the node has caught up. It does not matter what the app says. */
const barrier: Barrier = async (group, options) => {
  try {
    await group.probe(PROBE_QUERY, options);
  } catch (error) {
    if (!(error instanceof RaftError && FROM_THE_APP.has(error.code)) || group.failure !== undefined) throw error;
  }
};

/**
 * `startHost` for an app without shards.
 * @param serving is called once, when the storage is locked and a restore has closed its instances.
 */
export async function startNode<C, R, Q, A>(
  serving: () => MaybePromise<RaftApp & { readonly codec?: AppCodec<C, R, Q, A> | undefined }>,
  options: CheckedOptions,
  lifecycle: AppLifecycle,
): Promise<RunningNode<C, R, Q, A>> {
  const { services = [] } = options;
  let codec!: AppCodec<C, R, Q, A>;
  const kind: AppKind = {
    group: DEFAULT_GROUP,
    openApp: lifecycle.openApp,
    dateOf: lifecycle.dateOf,
    restorePlan: lifecycle.restorePlan,
    appName: lifecycle.appName,
    stagedGroups: lifecycle.stagedGroups,
    openBackup: (file, warn) =>
      openBackup(file, lifecycle.checkBackup, (source, parts) => lifecycle.importFile?.(source, parts, warn)),
    async compose() {
      const app = await serving();
      codec = codecOf(app);
      return {
        group: () => ({ app }),
        barrier,
        notes: lifecycle.notes ?? [],
        readiness: lifecycle.readiness ?? [],
        overview: lifecycle.overview,
        otherGroups: lifecycle.otherGroups,
        lastMigration: lifecycle.lastMigration,
        replicatesChanges: lifecycle.replicatesChanges,
        metrics: () => (lifecycle.metrics === undefined ? [] : [lifecycle.metrics]),
        services: (host) => [
          ...(typeof services === 'function' ? services(RaftNode.of(host, codec)) : services),
          ...(app.servicesToMount ?? []),
          ...(lifecycle.services?.(host) ?? []),
        ],
        async attach(host) {
          const takeSnapshots = snapshotsOnClose(
            host,
            options,
            (group) =>
              group.id === DEFAULT_GROUP && lifecycle.wantsSnapshotOnClose?.(group.status().appliedIndex) === true,
          );
          const detach = await lifecycle.attach?.();
          return () => {
            detach?.();
            return takeSnapshots();
          };
        },
      };
    },
    close: async () => lifecycle.close?.(),
  };
  const started = await startHost(kind, options);
  const raft = RaftNode.of(started.host, codec);
  const client = new NodeClient(ownClientOptions(started.host, started.network, options));
  client.homeAddress = raft.address;
  started.onClose(() => client.close());
  const group = started.host.group(DEFAULT_GROUP);
  const follow = (): void => {
    const isMember = findMember(group.configuration, started.host.id) !== undefined;
    const { leader, lastTerm } = group.status();
    const hasLeader = leader !== undefined;
    // Only a leader writes an entry, and a new log has the term 0.
    client.updateStanding({ hasLeader, hasHadLeader: hasLeader || lastTerm > 0, isMember, failure: group.failure });
  };
  // The group may have stopped already, so its events alone do not suffice.
  follow();
  for (const event of ['state', 'configuration', 'stopped'] as const) raft.events.on(event, follow);
  return { ...started, raft, client, codec };
}
