import type {
  GroupId,
  GroupOptions,
  HostOptions,
  MaybePromise,
  MountedService,
  RaftHost,
  SnapshotPart,
  StoredState,
} from '@lolraft/raft-core';
import type { AppOverview, StatusSource } from '@lolraft/raft-client/internal';
import type { LastMigration, ResourceHeader } from '@lolraft/raft-core/internal';
import type { MetricSource } from '@lolraft/raft-metrics';
import type { GroupSource } from '../archive/group-lister.js';
import type { Barrier } from '../health/catch-up.js';
import type { Check } from '../health/check.js';
import type { Placement } from '../health/placement.js';

/** The app's parts of one node. */
export interface AppParts {
  /** The app of a group. */
  group(id: GroupId): Pick<GroupOptions, 'app'>;
  /**
   * For an app that places groups on running nodes: the options of a group that is found in storage. The node starts
   * only with those groups, and keeps running without any. The app bootstraps the first ones in `attach`.
   */
  placedGroup?(id: GroupId): GroupOptions;
  /**
   * Checks that these settings fit the data directory, before any group starts.
   * @throws {InvalidArgumentError} that names the setting.
   */
  checkStored?(stored: StoredState): void;
  /** A query that the app can always answer, at no cost. */
  readonly barrier: Barrier;
  /** Services for clients of the app, in addition to the one of every node. Called before clients can connect. */
  services?(host: RaftHost): readonly MountedService[];
  /**
   * Metrics of the app. `/metrics` and the service `lol.metrics.v1.Metrics` show them after those of the node. Called
   * once, after `services`.
   */
  metrics?(): readonly MetricSource[];
  /** Problems of the app that an operator should see. Status and `/readyz` show them, and the node stays ready. */
  readonly notes?: readonly Check[];
  /** @internal Problems of the app with which the node is not ready. */
  readonly readiness?: readonly Check[];
  /** @internal Whether the next entries can be replayed without the app's code. It is called for each batch. */
  readonly replicatesChanges?: (() => boolean) | undefined;
  /** What the status page shows of a declared app. */
  readonly overview?: (() => AppOverview) | undefined;
  /** @internal The app's last migration, for the status of the node. */
  readonly lastMigration?: (() => LastMigration | undefined) | undefined;
  /** @internal With `placedGroup`: a backup of all shards. Called only after `attach`. */
  readonly saveShards?:
    | ((
        signal: AbortSignal,
        options?: { readonly onSaved?: (headers: readonly ResourceHeader[]) => void },
      ) => AsyncIterable<SnapshotPart>)
    | undefined;
  /** @internal For a node of `start` with the option `groups`: what its continuous backup needs of them. */
  readonly otherGroups?: GroupSource | undefined;
  /** With `placedGroup`: which groups the node needs to be ready. Default: all that it runs. */
  placement?(): Placement;
  /**
   * With `placedGroup`: what the status page shows. Default: the members of the groups that the node runs.
   * @param showsKeys False if the node restricts who may read data. The page is exempt from that restriction.
   */
  statusSource?(showsKeys: boolean): StatusSource;
}

/** What `runNode` needs once it knows its cluster. */
export interface Composition {
  readonly app: AppParts;
  readonly host: Pick<HostOptions, 'transport' | 'forward' | 'consensus' | 'compaction' | 'limits' | 'settings'>;
  /**
   * Called once the host has started. A throw aborts the start.
   * @returns a function that is called after the handover of a shutdown, while the host still serves requests.
   */
  attach(host: RaftHost): MaybePromise<() => MaybePromise<void>>;
}
