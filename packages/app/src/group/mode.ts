// An app has a log of changes. Data from before 0.5.0 may first pass through two other modes: a class app, and a log of
// calls. The replicated state says which is in force. Each is one object, and the rest of a replica only calls it.
import type { MaybePromise, RaftApp } from '@lolraft/raft-core';
import type { Request } from '../machine/messages.js';
import type { Task, Tasks } from '../machine/tasks.js';
import type { AppReport, AppStatus } from '../status.js';
import type { Entries, EntryRules } from './entries.js';
import type { Leader } from './leader.js';
import type { Queries, QueryOptions } from './queries.js';

/** What each mode gets from its replica. */
export interface ModeDeps<M> {
  readonly machine: M;
  readonly entries: Entries;
  readonly queries: Queries;
  readonly log: (line: string) => void;
}

/** The due tasks that this leader cannot run. They wait for another leader. */
export interface TaskWaits {
  /** Call before each pass over the queues. */
  reset(): void;
  /** The tasks of a queue, the earliest first. It may leave out some that wait. */
  inOrder(tasks: Tasks, queue: string, now: number): Iterable<Task>;
  waits(task: Task): boolean;
}

/** A replica calls these members on the mode in force. */
export interface Mode extends EntryRules {
  /** Handles the payloads that are no messages of a declared app. */
  readonly rawApp?: RaftApp | undefined;
  /** Whether this node may run timers and handlers, if it leads. */
  readonly mayRun: boolean;
  /** Whether the leader should store the fields of the state apart. */
  readonly wantsSplit: boolean;
  /** Whether this node expects to migrate the state soon. */
  readonly willMigrate?: boolean;
  readonly taskWaits?: TaskWaits;
  /** Why this node's own code cannot serve. It may quote the app's data. */
  readonly buildError?: string | undefined;
  /** Turns a client's write into an entry. @throws {RaftError} to refuse it. */
  prepare(request: Request, input: string): Uint8Array;
  /** Runs a query, and returns its encoded result. @throws {RaftError} */
  query(request: Request, input: string, options: QueryOptions): MaybePromise<string>;
  status(): Pick<AppStatus, 'version' | 'upgradeError' | 'migrations' | 'switchWaitsFor'>;
  /** What operators see beyond the status. It replaces the replica's own fields. */
  report?(): Partial<AppReport>;
  /** The names of the commands that callers may use. */
  commands(): readonly string[];
  /** Call after each batch of entries. */
  applied(hasOtherManifest: boolean): void;
  /** Call after each poll of the members. */
  polled?(): void;
  /** The leader's work. It resolves when none is left, when another mode is in force, or when the term has ended. */
  lead(leader: Leader): Promise<void>;
}
