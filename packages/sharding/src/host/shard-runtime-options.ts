import type {
  ClientTransport,
  Clock,
  MaybePromise,
  MemberOption,
  MountedService,
  RaftHost,
  RestoreSource,
} from '@lolraft/raft-core';
import type { ShardPolicy } from '../directory/policy.js';
import type { ShardableApp } from '../group/shardable-app.js';
import type { Key } from '../keys/key-range.js';
import type { CoordinatorTimes } from '../moves/move-coordinator.js';
import type { HostQuota } from '../survey/reports.js';

export interface ShardRuntimeOptions {
  /**
   * Whether this host bootstraps the service, as in `RaftHost`. A `ShardHost` that joins has `'existing'`, any hosts as
   * `endpoints`, and `cluster: { id }` with the id that `raftctl info` shows.
   */
  readonly initial: 'new' | 'existing';
  /**
   * The initial hosts, the same list on each. They all get the directory and the first group. A host that joins
   * (`initial: 'existing'`) finds the directory through them. Members with stores are the bootstrap record of both
   * groups: a host with `initial: 'new'` writes it, and the others get it from that host.
   */
  readonly members: readonly MemberOption[];
  /** Addresses of any hosts of the service, by which this one finds the directory. Default: those of `members`. */
  readonly endpoints?: readonly string[];
  /** Makes the app of each group that runs here. The host mounts its `services`, if it has any. */
  readonly app: ((group: string) => ShardableApp) & { readonly services?: readonly MountedService[] };
  /** The failure domain of this host, such as a rack. By default each host is its own. */
  readonly zone?: string | undefined;
  /** Replicas per group. Default: 3. Read at bootstrap, once the first group runs here. */
  readonly replicas?: number | ((host: RaftHost) => MaybePromise<number>) | undefined;
  /** The automation policy of a new service. Read at bootstrap; later, use `ShardAdmin.configure`. */
  readonly policy?: Partial<ShardPolicy> | undefined;
  /** The memory of this host for its shards. The host gets no replica that would fill more than 90% of it. */
  readonly quota?: () => HostQuota;
  /** @internal Why the state of the first group cannot be sharded now, and what to do. The status page shows it. */
  readonly conversionObstacle?: () => string | undefined;
  /**
   * The group that starts with all keys. Default: `main`. To shard an existing service, start its hosts on their data,
   * and name its group here: it keeps its state.
   */
  readonly first?: string;
  /**
   * The initial split keys, in order. Called at bootstrap, once the first group runs here. The splits happen gradually
   * while the service is in use.
   */
  readonly cuts?: (host: RaftHost) => MaybePromise<readonly Key[]>;
  /**
   * A backup that a new service begins with, such as `() => createReadStream(file)`. It keeps its boundaries.
   * Give it to each initial host, and at later starts the options of a host that joins.
   *
   * The shards are read in temporary apps, for which `app` is called with the name `restore`. The same state must
   * give the same snapshot bytes on each host, because the cluster id depends on them.
   */
  readonly restore?: RestoreSource | undefined;
  /** @internal Replaces `restore`: a result of `joinShards`, which the node may have renumbered. */
  readonly firstSnapshot?: RestoreSource | undefined;
  readonly times?: Partial<CoordinatorTimes>;
  readonly clock?: Clock;
  /** Called when a background task fails. The task is retried. */
  readonly onTrouble?: (what: string, error: unknown) => void;
  /** Gets warnings about the host, such as that it has no snapshot store. Default: `console.warn`. */
  readonly log?: ((line: string) => void) | undefined;
}

export interface HostCallOptions {
  /** The transport over which hosts call each other, with its certificates. */
  readonly clients: ClientTransport;
  /** The token for calls between hosts. With access control, hosts need the role `admin`, by token or certificate. */
  readonly credential?: string | undefined;
}
