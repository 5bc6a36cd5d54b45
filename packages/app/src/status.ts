import type { LastMigration } from '@lolraft/raft-core/internal';
import { decode } from './state/codec.js';

/** The replicated status of a declared app. */
export interface AppStatus {
  readonly name: string;
  /** The version in force; 0 while the class app before it runs. */
  readonly version: number;
  /** Why the last migration has failed. The old version stays in force, and the leader tries again. */
  readonly upgradeError: string | undefined;
  /**
   * Only while the data has a log of calls from before 0.5.0: what keeps that from ending, and what to do about it. It
   * is for people, and may be some seconds old.
   */
  readonly switchWaitsFor?: readonly string[];
  /** The names of the applied migrations, in their order; on shards, those that all have. A log of calls has none. */
  readonly migrations?: readonly string[];
  /** The number of timers that have not fired. */
  readonly timers: number;
  /** The number of effects that are not done. */
  readonly effects: number;
  /** The number of timers, effects and cron runs that have failed permanently. */
  readonly failures: number;
  /** Only for an app in SQLite: the binding, version and options of each member that has responded lately. */
  readonly sqlite?: Readonly<Record<string, string>>;
  /**
   * Only if clocks disagree. By member: the milliseconds by which its clock is ahead of the majority's, or without a
   * majority, of the responding node's.
   */
  readonly wrongClocks?: Readonly<Record<string, number>>;
}

/** The tasks of one kind and name. */
export interface TaskCount extends Pick<Failure, 'kind' | 'name'> {
  readonly pending: number;
  readonly failed: number;
  /** Milliseconds for which the oldest pending task has been due. */
  readonly lag: number;
}

/** The limits that an app reaches by growing, apart from its memory. */
export type LimitName = 'idempotency' | 'fields' | 'field' | 'shardKeyRows' | 'shardKeyTasks' | 'shardKeyIdempotency';

/** How many bytes of a limit are used. */
export interface Usage {
  readonly used: number;
  readonly limit: number;
  /** Whether commands that add more are refused. A log of calls refuses none for lack of memory. */
  readonly isFull: boolean;
}

/** How the migrations of a node's build relate to the state. */
export interface BuildReport {
  readonly lastMigration: LastMigration;
  /** The number of the build's migrations that have not run, under any name. */
  readonly pending: number;
}

/** What a node knows of its app, for operators. */
export interface AppReport extends AppStatus {
  readonly tasks: readonly TaskCount[];
  /** By member that has responded lately: the newest version of its code. */
  readonly members: Readonly<Record<string, number>>;
  /** Bytes of the results of idempotency keys, in the group that has the most. Older builds do not report it. */
  readonly idempotencyBytes?: number;
  /** An estimate of the heap for rows, fields, tasks and idempotency keys. Older builds do not report it. */
  readonly memory?: Usage;
  /** The usage of each limit, in the group that uses the most of it. Older builds do not report them. */
  readonly limits?: Readonly<Partial<Record<LimitName, Usage>>>;
  /** What is wrong with this node's clock, unless it agrees with a majority. */
  readonly clockProblem?: string;
  /** Why a restart would still need the log of calls. Of the limits, it names only those that this node has found. */
  readonly switchProblem?: string;
  /** Why this node's code cannot serve a state that has a log of changes. */
  readonly buildProblem?: string;
  /** The state of this build's migrations, only with a log of changes. Older builds do not report it. */
  readonly build?: BuildReport | undefined;
  /** Set if `buildProblem` needs no correction: a migration or the initial state is pending. */
  readonly isMigrating?: true;
  /** By member that could lead: the number of applied migrations that its build lacks, if any. */
  readonly lackedMigrations?: Readonly<Record<string, number>>;
  /** At the leader: the kinds and names of the due tasks whose name or input its code does not accept. */
  readonly waitingTasks?: readonly string[];
  /** The commands whose work has failed after their end, since the start of this node. */
  readonly lateCommands?: readonly string[];
}

/** One count for each kind and name, sorted by them. */
export function sumTaskCounts(counts: readonly TaskCount[]): TaskCount[] {
  const sums = new Map<string, TaskCount>();
  for (const count of counts) {
    const { pending = 0, failed = 0, lag = 0 } = sums.get(`${count.kind} ${count.name}`) ?? {};
    sums.set(`${count.kind} ${count.name}`, {
      ...count,
      pending: pending + count.pending,
      failed: failed + count.failed,
      lag: Math.max(lag, count.lag),
    });
  }
  return [...sums].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, sum]) => sum);
}

/** The status of two shards together. */
export function combineStatus(a: AppStatus, b: AppStatus): AppStatus {
  return {
    name: a.name,
    version: Math.min(a.version, b.version),
    upgradeError: a.upgradeError ?? b.upgradeError,
    ...((a.switchWaitsFor ?? b.switchWaitsFor) && {
      switchWaitsFor: [...new Set([...(a.switchWaitsFor ?? []), ...(b.switchWaitsFor ?? [])])],
    }),
    ...((a.migrations ?? b.migrations) && {
      migrations: (a.migrations ?? []).filter((name) => b.migrations?.includes(name)),
    }),
    timers: a.timers + b.timers,
    effects: a.effects + b.effects,
    failures: a.failures + b.failures,
    ...((a.wrongClocks ?? b.wrongClocks) && { wrongClocks: { ...a.wrongClocks, ...b.wrongClocks } }),
  };
}

const WORST_FIRST: readonly LastMigration['state'][] = ['conflict', 'failed', 'running', 'pending', 'applied'];

/** The report of several shards together. There must be at least one. */
export function combineReports(reports: readonly AppReport[]): AppReport {
  const clockProblem = reports.find((report) => report.clockProblem !== undefined)?.clockProblem;
  const switchProblem = reports.find((report) => report.switchProblem !== undefined)?.switchProblem;
  const waitingTasks = [...new Set(reports.flatMap((report) => report.waitingTasks ?? []))];
  const lateCommands = [...new Set(reports.flatMap((report) => report.lateCommands ?? []))];
  // The highest count comes last, and so replaces the others of its member.
  const lacked = reports
    .flatMap((report) => Object.entries(report.lackedMigrations ?? {}))
    .sort(([, a], [, b]) => a - b);
  const builds = reports.flatMap(({ build }) => build ?? []);
  const build = WORST_FIRST.flatMap((state) => builds.filter(({ lastMigration }) => lastMigration.state === state))[0];
  const uses = reports.flatMap(({ memory }) => memory ?? []);
  // The fullest comes last, and so replaces the others of its name.
  const limits = reports
    .flatMap((report) => Object.entries(report.limits ?? {}))
    .sort(([, a], [, b]) => a.used / a.limit - b.used / b.limit);
  return {
    ...(reports as readonly AppStatus[]).reduce(combineStatus),
    tasks: sumTaskCounts(reports.flatMap(({ tasks }) => tasks)),
    idempotencyBytes: Math.max(...reports.map(({ idempotencyBytes = 0 }) => idempotencyBytes)),
    members: Object.fromEntries(reports.flatMap(({ members }) => Object.entries(members))),
    // The groups of a host share its heap.
    ...(uses.length > 0 && { memory: uses.reduce((sum, { used }) => ({ ...sum, used: sum.used + used })) }),
    ...(limits.length > 0 && { limits: Object.fromEntries(limits) }),
    ...(waitingTasks.length > 0 && { waitingTasks }),
    ...(lateCommands.length > 0 && { lateCommands }),
    ...(lacked.length > 0 && { lackedMigrations: Object.fromEntries(lacked) }),
    ...(build !== undefined && { build }),
    ...(clockProblem !== undefined && { clockProblem }),
    ...(switchProblem !== undefined && { switchProblem }),
  };
}

/** A timer, effect or cron run that has failed permanently. It is kept until `retry` or `drop`. */
export interface Failure {
  readonly key: string;
  readonly kind: 'timer' | 'effect' | 'cron';
  /** The name of the command, effect or cron job. */
  readonly name: string;
  readonly input: unknown;
  readonly attempts: number;
  /** The last error's message. If a timer's command threw, only the error code: the leader has logged the message. */
  readonly error: string;
  readonly failedAt: Date;
}

/** A failure as a node sends it. Its input stays encoded, so that the value limits apply to each input separately. */
export type EncodedFailure = Failure & { readonly input: string };

export function decodeFailure(failure: EncodedFailure): Failure {
  return { ...failure, input: decodeTaskInput(failure) };
}

export function decodeTaskInput({ kind, input }: Pick<EncodedFailure, 'kind' | 'input'>): unknown {
  return kind === 'cron' ? new Date(Number(input)) : decode(input);
}

/** Why a node holds its calls: it has asked to lead, or it does not know the leader's build yet, for this reason. */
export type CallHold = 'asking' | { readonly obstacle: string };
