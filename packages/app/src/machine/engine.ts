import type {
  AppError,
  AppHost,
  AppliedCommand,
  DurableState,
  MaybePromise,
  RaftError,
  SnapshotSource,
  StoredSnapshot,
} from '@lolraft/raft-core';
import type { LateUseListener } from '../dropped-promises.js';
import type { DeclaredApp } from '../declaration.js';
import type { ThreadLimit } from '../guard/call-limits.js';
import type { DatabaseSchema, SqlStep } from '../state/database.js';
import type { MigrationReport } from '../state/migration-report.js';
import type { StoredState } from '../state/stored-state.js';
import type { BackupContents } from './backup.js';
import type { TaskChoice } from './carried-tasks.js';
import type { SqlRows } from './operator-sql.js';
import type { Meta } from './snapshot.js';
import type { Tasks } from './tasks.js';

/** The state during one command or query, in memory or in a database. */
export interface StateTransaction {
  /** The first argument of the app's function. */
  readonly state: unknown;
  /** Keeps the changes. Returns the new state if that is in memory. A throw fails the command. */
  commit(): StoredState | undefined;
  /** For a database, in a log of calls: the bytes that a log of changes would need for the statements so far. */
  readonly statementBytes?: (() => number) | undefined;
  /**
   * Drops changes that are not committed. A throw is a failure of this node, and never becomes a response.
   * @param listener only a state in memory needs it.
   */
  end(listener?: LateUseListener): void;
}

/** A command on a database whose writes are recorded. */
export interface RecordedTransaction extends StateTransaction {
  /**
   * Called before `commit`. Returns a JSON value for `Engine.applyRecorded`, or undefined if nothing was written.
   * A throw fails the command.
   */
  recorded(): object | undefined;
  /** Whether a statement has drawn a random number. */
  hasDrawn(): boolean;
}

/** The commands that a leader evaluates in one turn of the event loop. Each sees the changes of the earlier ones. */
export interface DatabaseEvaluation {
  /** Whether another command may follow. */
  readonly isOpen: boolean;
  /** Begins a command. If the transaction's `end` throws `UnavailableError`, run it again in a later evaluation. */
  begin(...call: Parameters<Engine['begin']>): RecordedTransaction;
  /** Undoes all changes. */
  end(): void;
  /**
   * Reopens the evaluation after `end`, with the changes of commands not yet applied. It throws as `begin` does.
   * @param inFlight their results of `RecordedTransaction.recorded`, in order.
   * @returns false if it is better to wait until those are applied.
   */
  resume(inFlight: readonly object[]): boolean;
}

/** The source of a database's time and random functions. */
export interface Environment {
  /** The date that statements see, in milliseconds since 1970. */
  readonly now: number;
  /** The seed of random numbers. Undefined in a query, whose random numbers need not repeat. */
  readonly seed?: string;
  readonly index?: number;
  /** See `Evaluated.seedIndex`. Default: `index`. */
  readonly seedIndex?: number | undefined;
  /** In a command: returns a function that undoes the changes of timers and effects from now on. */
  readonly savepoint?: () => () => void;
  readonly query?: RunningQuery;
}

/** A query whose statements may wait for a worker thread. */
export interface RunningQuery {
  readonly name: string;
  /** The milliseconds for which its caller still waits. */
  timeLeft(): number;
  /** Fails the call for a reason of this node. The app never sees that error, so it cannot leave it unhandled. */
  abort(error: RaftError): void;
  /** Ends this run of the app's function, and runs it again on the present state. The caller gets that result. */
  repeat?(): void;
  readonly limits?: QueryLimits | undefined;
  /** Set for a watch. Call `now` if a statement reads the clock or a random number. */
  readonly reads?: { now(): void } | undefined;
}

/** The time limits of a query after its function has returned. */
export interface QueryLimits {
  /** Starts the limit for the worker thread. */
  ofThread(): ThreadLimit | undefined;
  /** Starts the limit for callbacks. Call it in the microtask that settles the promise of a statement. */
  ofCallbacks(): void;
}

export interface MigrationStep {
  readonly app: DeclaredApp;
  /** The SQL steps from `DatabaseDeclaration.changesSince`, which run before `run`. */
  readonly changes?: readonly SqlStep[] | undefined;
  readonly run: (database: unknown) => void;
}

/** The part of the `Machine` that an engine drives and stores. */
export interface EngineMachine {
  /** The build. */
  readonly code: { readonly app: DeclaredApp };
  readonly meta: Meta;
  readonly tasks: Tasks;
  /** Whether the version in force has its state in the database. */
  readonly usesEngine: boolean;
  apply(command: AppliedCommand): Uint8Array;
  /** What `apply` would pass to `Engine.applyMigrations` for this entry, if it were the next one. */
  migrationIn(command: AppliedCommand): string | undefined;
  /** Continues with the metadata and tasks that belong to the database. @throws {AppError} `WRONG_CODE` */
  resume(meta: Meta, tasks: Tasks): void;
}

/** Builds a database from a snapshot, beside the present one. */
export interface DatabaseLoader {
  /** Whether `EngineOptions.takeDatabase` has given all rows, and has verified the snapshot. No `add` may follow. */
  readonly hasRows: boolean;
  /** @param items a line of `Engine.view`, without its first item. */
  add(items: readonly unknown[]): void;
  /** Replaces the present database. */
  finish(meta: Meta, tasks: Tasks): Promise<void>;
  /** Deletes what `finish` has not used. */
  close(): void;
}

/** The database of one replica. `@lolraft/app-sqlite` implements it. */
export interface Engine {
  /** Names the binding, version and build options. */
  readonly build: string;
  readonly durableState: DurableState | undefined;
  readonly wantsCheckpoint: boolean;
  attach(host: AppHost): void;
  /** Passes the commands to the machine, and stores all that they change. */
  apply(commands: readonly AppliedCommand[]): MaybePromise<Uint8Array[]>;
  /** See `AppComparison.changesOf`. */
  changesOf(index: number): number | undefined;
  begin(app: DeclaredApp, mode: 'read' | 'write', name: string, environment: Environment): StateTransaction;
  /**
   * Runs all steps or none. If the machine does not use the engine yet, the first step gets a new database.
   * @throws {StorageFailedError | CorruptionError} for a failure of this node, and whatever a step throws.
   */
  migrate(steps: readonly MigrationStep[], environment: Environment, isTrial: boolean): void;
  /** Begins an evaluation. Undefined if the database cannot be written now: the leader tries again in a later turn. */
  beginEvaluation(): DatabaseEvaluation | undefined;
  /**
   * Within `apply`: repeats the writes of a command, without the app's code.
   * @param recorded the result of `RecordedTransaction.recorded`.
   * @returns the error that replaces the command's result if the writes cannot be committed. Nothing has changed then.
   */
  applyRecorded(recorded: unknown, name: string, environment: Environment): AppError | undefined;
  /** Does the slow start of `recordMigrations` ahead, while commands and queries still run. It never rejects. */
  prepareMigrations(): Promise<void>;
  /**
   * Tries these migrations of the latest app, on an empty database if the machine has none. It changes nothing, and
   * does not block this thread for long if the database is in a file. It may keep its transaction open for the entry
   * that commits the result, until `signal` aborts.
   * @returns well-formed text for `applyMigrations`, which includes the environment.
   * @throws {RaftError} that names the migration.
   */
  recordMigrations(names: readonly string[], environment: Environment, signal: AbortSignal): Promise<string>;
  /** Within `apply`: repeats migrations, without the app's code. It creates the database if the machine has none. */
  applyMigrations(recorded: string): void;
  /** The size of each table of the app. It does not block this thread if the database is in a file. */
  countRows(query: RunningQuery): Promise<[table: string, rows: number][]>;
  /** Runs an operator's SELECT until `query` has no time left. `now` is milliseconds since 1970. @throws {RaftError} */
  select(sql: string, now: number, query: RunningQuery): Promise<SqlRows>;
  /** A stable view, as lines of a snapshot: JSON arrays of `DATABASE`, the name of a table or null, and rows. */
  view(purpose: 'snapshot' | 'comparison'): SnapshotSource;
  load(snapshot: StoredSnapshot): Promise<DatabaseLoader>;
  /** Continues without a database. An existing file is kept under another name. */
  clear(): Promise<void>;
  /**
   * Closes the database, and moves it to `file`. That has no responses, and no bytes of deleted rows.
   * @returns false if there is no database that one file holds.
   */
  closeAndMove(file: string): Promise<boolean>;
  close(): Promise<void>;
}

export interface EngineOptions {
  /** The module of the binding. */
  readonly sqlite?: string | undefined;
  /** Without a folder, the database is in memory, and each view copies it. That is only for tests. */
  readonly folder?: string | undefined;
  readonly log: (line: string) => void;
  /**
   * Moves a result of `closeAndMove` to `file`, if that has exactly the state of `snapshot`. It must read the whole
   * snapshot before it returns true.
   */
  readonly takeDatabase?: ((snapshot: StoredSnapshot, file: string) => Promise<boolean>) | undefined;
}

/** Describes a state that is a database. */
export interface DatabaseDeclaration extends DatabaseSchema {
  /** Creates the engine of a replica, and touches no file. @throws {InvalidArgumentError} */
  createEngine(machine: EngineMachine, options: EngineOptions): Engine;
  /** An app with the database of `app`, whose only command is `SQL_COMMAND`. */
  operatorApp(app: DeclaredApp): DeclaredApp;
  /** Converts a plain SQLite file into a backup, and returns its path. @throws {RaftError} that names all problems. */
  importFile(app: DeclaredApp, options: ImportOptions): Promise<string>;
  /** For the development mode: copies the closed database of a node. @throws {CorruptionError} */
  openCopy(options: CopyOptions): StoredCopy;
  /** For tests: runs migrations that have passed their trial on a temporary copy. @throws {AppError} */
  reportMigrations(options: ReportOptions): Promise<MigrationReport[]>;
}

export interface ReportOptions extends Pick<EngineOptions, 'sqlite'> {
  /** The state before the migrations. */
  readonly snapshot: AsyncIterable<Uint8Array>;
  readonly names: readonly string[];
}

export interface CopyOptions extends Pick<EngineOptions, 'sqlite'> {
  /** A database, which does not change. */
  readonly file: string;
  /** A folder for temporary files. The caller deletes it. */
  readonly folder: string;
}

export interface ImportOptions extends CopyOptions {
  /** Reads the bytes of the database. Set if that is only a part of `file`. */
  readonly database?: (() => AsyncIterable<Uint8Array>) | undefined;
  /** What to do with the tasks of an export, or a backup whose timers, effects and idempotency keys replace them. */
  readonly tasks?: TaskChoice | (() => AsyncIterable<Uint8Array>) | undefined;
  /** Gets what has become of the pending tasks, if there are any. */
  readonly warn?: ((text: string) => void) | undefined;
}

/** The state that other code has stored. */
export interface StoredCopy extends Disposable {
  readonly meta: Meta;
  readonly tasks: Tasks;
  /** The state in the shape of `app`. Call it only once. @throws {AppError} if it does not fit. */
  fitTo(app: DeclaredApp, log: EngineOptions['log']): Pick<BackupContents, 'state' | 'database'>;
}
