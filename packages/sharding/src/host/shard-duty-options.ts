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
import type { PartedApp } from '../group/parted-app.js';
import type { Key } from '../keys/key-range.js';
import type { ConductorTimes } from '../moves/conductor.js';
import type { HostQuota } from '../survey/reports.js';

export interface ShardDutyOptions {
  /** As of `RaftHost`: whether this host is one of those that found the service. */
  readonly initial: 'new' | 'existing';
  /**
   * The hosts that found the service, the same list on each: the directory is on all of them, and so is the first group. A host that joins
   * (`initial: 'existing'`) finds the directory by them. Members with stores are the bootstrap record of both groups:
   * a host with `initial: 'new'` writes it, and the others get it from that host.
   */
  readonly members: readonly MemberOption[];
  /** Addresses of any hosts of the service, by which this one finds the directory. Default: those of `members`. */
  readonly endpoints?: readonly string[];
  /** Makes the app of each group that runs here. The host mounts its `services`, if it has any. */
  readonly app: ((group: string) => PartedApp) & { readonly services?: readonly MountedService[] };
  /** Failure domain of this host, such as a rack. By default each host is one. */
  readonly zone?: string;
  /** How many replicas a group is to have: 3. Read when the service is founded, once the first group runs here. */
  readonly replicas?: number | ((host: RaftHost) => MaybePromise<number>);
  /** What a new service does by itself. Read when the service is founded; later, use `ShardAdmin.configure`. */
  readonly policy?: Partial<ShardPolicy>;
  /** The memory of this host for its shards. The host gets no replica that would fill more than 90% of it. */
  readonly quota?: () => HostQuota;
  /** The group that begins with all keys: `main`. A store that has run such a group goes on with its state. */
  readonly first?: string;
  /**
   * Keys at which shards are to begin, in order: asked for when the service is founded, once the first group runs here. They are cut one after
   * the other, while the service is used.
   */
  readonly cuts?: (host: RaftHost) => MaybePromise<readonly Key[]>;
  /** A backup that a new service begins with, such as `() => createReadStream(file)`. The first group gets all keys. */
  readonly restore?: RestoreSource | undefined;
  readonly times?: Partial<ConductorTimes>;
  readonly clock?: Clock;
  /** Told what does not go on, and is tried again. */
  readonly onTrouble?: (what: string, error: unknown) => void;
  /** Gets warnings about the host, such as that it has no snapshot store. Default: `console.warn`. */
  readonly log?: ((line: string) => void) | undefined;
}

export interface HostCallOptions {
  /** How hosts call each other: with the certificates of this transport. */
  readonly clients: ClientTransport;
  /** The token that hosts show each other. If the hosts check who calls, hosts need the role `admin`, by this or by a certificate. */
  readonly credential?: string;
}
