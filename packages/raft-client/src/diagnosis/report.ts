// What the status page shows. The page is in node and one source is in sharding, and neither imports the other.
// All strings are plain text. None may contain values, secrets, or the error messages of an app.
import type { MemberState } from './members.js';
import type { Problem } from './problem.js';
import type { Findings } from './quorum.js';

/** A member of a group, or a host of a sharded service. Fields are undefined if they are unknown or do not apply. */
export interface MemberRow {
  readonly id: string;
  readonly address: string;
  readonly state: MemberState | 'not serving';
  /** The group that the row describes. Set only if the node has several groups without shards. */
  readonly group?: string | undefined;
  readonly role?: string | undefined;
  /** Entries behind the leader. */
  readonly lag?: number | undefined;
  readonly applied?: number | undefined;
  readonly zone?: string | undefined;
  readonly quota?: string | undefined;
  readonly version?: string | undefined;
  /** See `readinessText`. */
  readonly ready?: string | undefined;
  /** See `lastMigrationText`. */
  readonly lastMigration?: string | undefined;
}

/** What one node knows of a declared app. */
export interface AppOverview {
  readonly name: string;
  /** The version in force. */
  readonly version: number;
  /** The applied migrations, once the app logs changes. Its versions mean nothing then. */
  readonly migrations?: readonly string[] | undefined;
  /** The version of each member's code, by its id. */
  readonly members: Readonly<Record<string, number>>;
  readonly calls: readonly CallRow[];
  readonly errors?: readonly ErrorRow[];
  readonly tasks: readonly TaskRow[];
}

/** The calls of one function that a node has run since its start, and how many of them have failed. */
export interface CallRow {
  readonly kind: string;
  readonly name: string;
  readonly calls: number;
  readonly failures: number;
}

/** The failures of one function with one code. */
export interface ErrorRow {
  readonly kind: string;
  readonly name: string;
  /** The code of the error. Undefined if a handler has thrown no `AppError`. */
  readonly code: string | undefined;
  readonly count: number;
  /** The date of the last failure, in milliseconds since 1970. */
  readonly date: number;
}

/** The timers, effects or cron runs of one name. */
export interface TaskRow {
  readonly kind: string;
  readonly name: string;
  readonly pending: number;
  readonly failed: number;
  /** Milliseconds since the oldest due task became due. */
  readonly lag: number;
}

/** One of several groups without shards. */
export interface GroupRow {
  readonly group: string;
  /**
   * `degraded`: it commits, but a member does not do its part. `stopped`: it is stored, and is not known to run.
   * `leftover`: it has ended, and a node still has a replica.
   */
  readonly state: 'healthy' | 'degraded' | 'unavailable' | 'stopped' | 'leftover' | 'unknown';
  readonly leader: string | undefined;
  readonly members: readonly { readonly id: string; readonly address: string }[];
}

export interface ShardRow {
  readonly group: string;
  /** The first key. Undefined if keys are hidden. */
  readonly from: string | undefined;
  readonly state: 'healthy' | 'under-replicated' | 'unavailable';
  readonly leader: string | undefined;
  readonly hosts: string;
  readonly replicas: string | undefined;
  readonly size: string | undefined;
}

/** Keys that move between groups, or replicas that move between hosts. */
export interface MoveRow {
  readonly what: string;
  readonly source: string;
  readonly target: string;
  readonly progress: string;
}

export interface ClusterReport extends Partial<Findings> {
  /** The problems found. Empty only if the cluster is known to be healthy. */
  readonly problems: readonly Problem[];
  readonly summary: readonly (readonly [label: string, value: string])[];
  /** Facts that need no action. */
  readonly notes?: readonly string[];
  readonly members: readonly MemberRow[];
  /** One row for each shard, the least healthy first. */
  readonly shards?: readonly ShardRow[];
  /** One row for each group, the least healthy first. */
  readonly groups?: readonly GroupRow[];
  readonly moves?: readonly MoveRow[];
  readonly app?: AppOverview | undefined;
}

/** Surveys a cluster. It settles within seconds, even if nodes hang. `signal` aborts when the page is disposed. */
export type StatusSource = (signal: AbortSignal) => Promise<ClusterReport>;
