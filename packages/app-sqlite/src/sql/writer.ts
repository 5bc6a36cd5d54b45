import type { DeclaredApp } from '@lolraft/app';
import type { Environment, MigrationStep, RecordedTransaction, StateTransaction } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import { AppDatabase, type Call, type WorkerRead } from './app-database.js';
import type { Connection } from './binding.js';
import { checksOf } from './check-database.js';
import { asAppError, differsFromLeader, refused } from './errors.js';
import { CREATE_RESET_TABLE, Functions, RESET_COUNTERS } from './functions.js';
import { differencesFrom } from './outline.js';
import { defineDigest } from './row-digest.js';
import {
  watchRows,
  hasVirtualValues,
  indexLargeRows,
  MAX_ROWID,
  ROW_SIZE_ERROR,
  ROWID_ERROR,
  selectLargeRow,
} from './row-limits.js';
import { runDeclared } from './run-migrations.js';
import { declarationOf, indexedFunctions, objectsOf, type TableInfo, tablesOf } from './schema.js';
import { hasWord, quoteName } from './tokens.js';
import { type TableFilter, TouchedTables } from './touched-tables.js';
import { checkWritesHaveRun, trackDrizzleOf } from './unrun-writes.js';
import { Recording, RecordingSize } from './recording.js';
import { type RecordedCommand, type RecordedMigrations, Replay, replayMigrations, type Step } from './replay.js';

/** A savepoint takes an eighth of a simple command's time. Only this many entries after a failed write get one. */
export const SAVEPOINT_ENTRIES = 10_000;

/** A command has failed in a way that also undoes the earlier commands of its transaction. */
export class TransactionLost extends Error {
  readonly code = 'TRANSACTION_LOST';
  readonly response: AppError;

  constructor(response: AppError) {
    super(response.message);
    this.response = response;
  }
}

/** A command without a savepoint has written and failed, so its transaction must be repeated. */
export class SavepointNeeded extends Error {
  readonly code = 'SAVEPOINT_NEEDED';
}

interface Difference {
  /** A hash of the difference from the leader's run. It is never 0. */
  readonly hash: number;
  readonly reason: string;
}

/** What a writer needs from a file that other connections use too. */
interface SharedFile {
  readonly reads: { readonly add: WorkerRead };
  /** Begins a transaction with the write lock. */
  begin(): void;
}

/** Runs the app's functions on the connection that writes. Commands share a transaction. */
export class Writer {
  readonly connection: Connection;
  /** Only COMMIT checks deferred foreign keys, so with them each command needs a transaction of its own. */
  hasDeferredKeys = false;
  readonly #module: string;
  readonly #file: SharedFile | undefined;
  readonly #functions: Functions;
  readonly #database: AppDatabase;
  readonly #replay: Replay;
  readonly #states = new Map<DeclaredApp, object>();
  /** Shadow tables that have the rowids of a virtual table, which cannot have a trigger. */
  #virtualRows: readonly TableInfo[] = [];
  /** For each virtual table that stores values: the statement that finds a row above the limit. */
  #largeRowChecks: readonly string[] = [];
  #hasVirtualTables = false;
  #isMigrating = false;
  /** The digest of `RecordedCommand`. */
  #writtenDigest = 0;

  constructor(module: string, connection: Connection, file?: SharedFile) {
    this.#file = file;
    this.#module = module;
    this.connection = connection;
    this.#functions = new Functions(module, connection, refused);
    this.#database = new AppDatabase(connection, this.#functions, file?.reads.add);
    this.#replay = new Replay(this.#functions);
    defineDigest(connection, (change) => {
      this.#database.rowDigest = (this.#database.rowDigest + change) | 0;
      this.#writtenDigest = (this.#writtenDigest + change) | 0;
    });
    connection.exec(CREATE_RESET_TABLE);
    this.#adoptSchema();
  }

  /** Begins the shared transaction, unless it is open. */
  open(): void {
    if (this.connection.inTransaction) return;
    if (this.#file === undefined) this.connection.run('BEGIN IMMEDIATE');
    else this.#file.begin();
  }

  /** @throws {TransactionLost} for a deferred foreign key. */
  commit(): void {
    try {
      this.connection.run('COMMIT');
    } catch (error) {
      const response = asAppError(error);
      throw response?.appCode === 'SQLITE_CONSTRAINT' ? new TransactionLost(response) : error;
    }
    if (this.#isMigrating) this.#adoptSchema();
  }

  rollBack(): void {
    if (this.connection.inTransaction) this.connection.run('ROLLBACK');
    if (this.#isMigrating) this.reloadSchema();
  }

  /** Drops the temporary triggers, which name tables and columns. Call before any connection changes the schema. */
  releaseSchema(): void {
    const { connection } = this;
    for (const [name] of connection.all<[string]>("SELECT name FROM sqlite_temp_schema WHERE type = 'trigger'"))
      connection.exec(`DROP TRIGGER temp.${name}`);
  }

  /** Reads the schema again, and restores the triggers that `releaseSchema` has dropped. */
  reloadSchema(): void {
    // Virtual tables have cached their options.
    this.connection.exec('PRAGMA writable_schema = RESET');
    this.#adoptSchema();
  }

  /** The digest of the rows that the last command has changed. */
  get rowDigest(): number {
    return this.#database.rowDigest >>> 0;
  }

  /** @param mayRepeat whether the caller handles `SavepointNeeded`. */
  begin(app: DeclaredApp, mode: 'read' | 'write', environment: Environment, mayRepeat = false): StateTransaction {
    const size = mode === 'write' ? new RecordingSize() : undefined;
    const transaction = this.#begin(app, { mode, environment, recording: undefined, size }, mayRepeat);
    return size === undefined ? transaction : Object.assign(transaction, { statementBytes: () => size.bytes });
  }

  /** Like `begin`, for a command whose writes `replay` repeats. */
  record(app: DeclaredApp, environment: Environment, mayRepeat: boolean): RecordedTransaction {
    const recording = new Recording(this.#functions);
    const call: Call = { mode: 'write', environment, recording, unrunWrites: new Map() };
    return Object.assign(this.#begin(app, call, mayRepeat), {
      recorded: () => {
        if (call.failure !== undefined) throw call.failure;
        if (call.hasWritten !== true) return undefined;
        return [this.#writtenDigest, recording.steps] satisfies RecordedCommand;
      },
      hasDrawn: () => this.#functions.draws > 0,
    });
  }

  /**
   * @returns undefined if the statements have the outcomes and rows that they had at the leader.
   * @throws {CorruptionError} if one ends the transaction.
   */
  replay([digest, steps]: RecordedCommand, name: string, environment: Environment): Difference | undefined {
    const { connection } = this;
    let otherOutcome: string | undefined;
    this.open();
    this.#reset('write', environment);
    if (this.#hasVirtualTables) connection.run('SAVEPOINT _lol_command');
    for (const step of steps) {
      let error: AppError | undefined;
      try {
        this.#replay.run(step, steps);
      } catch (thrown) {
        error = asAppError(thrown, true);
        if (error === undefined) throw thrown;
      }
      if (error !== undefined && !connection.inTransaction)
        throw differsFromLeader(`a statement of ${name} fails only here (${error.message})`, error);
      if (error?.appCode !== step[3]) otherOutcome ??= error?.message ?? 'a statement succeeds only here';
    }
    const hash = (this.#writtenDigest ^ digest) >>> 0 || Number(otherOutcome !== undefined);
    // See `#flush`.
    if (this.#hasVirtualTables) connection.exec('SAVEPOINT _lol_flush; RELEASE _lol_command');
    return hash === 0 ? undefined : { hash, reason: otherOutcome ?? 'no statement fails' };
  }

  #begin(app: DeclaredApp, call: Call, mayRepeat: boolean): StateTransaction {
    const { mode } = call;
    const { connection } = this;
    const state = this.stateOf(app);
    if (mode === 'write') this.open();
    this.#enter(call);
    const hasSavepoint = mode === 'write' && (!mayRepeat || this.#hasVirtualTables);
    if (hasSavepoint) connection.run('SAVEPOINT _lol_command');
    let isKept = false;
    return {
      state,
      commit: () => {
        checkWritesHaveRun(call);
        if (this.#hasVirtualTables) this.#flush();
        this.#checkRowids(this.#virtualRows);
        if (this.#largeRowChecks.some((sql) => this.#database.prepare(sql).get() !== undefined))
          throw new AppError('SQLITE_CONSTRAINT', ROW_SIZE_ERROR);
        isKept = true;
        return undefined;
      },
      end: () => {
        this.#database.leave();
        // A failure within `transaction()` leaves its savepoint open.
        if (mode === 'read') this.rollBack();
        if (call.failure !== undefined)
          throw call.failure instanceof AppError ? new TransactionLost(call.failure) : call.failure;
        if (!hasSavepoint && !isKept && call.hasWritten === true) throw new SavepointNeeded();
        if (!hasSavepoint) return;
        if (!isKept) {
          connection.run('ROLLBACK TO _lol_command');
          this.#database.rowDigest = 0;
        }
        connection.run('RELEASE _lol_command');
      },
    };
  }

  /**
   * Runs the steps of an upgrade in a transaction, and leaves it open.
   * @param isNew whether the database is empty, and first gets the schema of the first step.
   * @param isTrial whether no entry stores this upgrade yet, so that new rules may refuse it.
   */
  migrate(steps: readonly MigrationStep[], environment: Environment, isNew: boolean, isTrial = false): void {
    const { connection } = this;
    // A wrapper is made outside of any call after a restart, so one that runs SQL has to fail now.
    for (const { app } of steps) this.stateOf(app);
    this.#migrate(environment, undefined, (call) => {
      for (const [position, { app, changes, run }] of steps.entries()) {
        const declared = isNew && position === 0 ? declarationOf(app).steps : changes;
        runDeclared(connection, declarationOf(app), declared ?? [], (sql) => this.#database.exec(sql));
        run(this.stateOf(app));
        if (call.failure !== undefined) throw call.failure;
        if (isTrial) checkWritesHaveRun(call);
        this.#checkOutline(app, environment);
      }
      if (call.hasWritten !== true) return;
      // Every node and every replay must get the outcome that older builds get, so these checks read all tables.
      this.#check();
      indexLargeRows(connection);
    });
  }

  /**
   * Like `migrate`, for named migrations. It checks the rows only of the tables that they touch.
   * @param work passes each of their statements to `run`.
   */
  recordMigrations(environment: Environment, work: (run: (sql: string) => void) => void): readonly Step[] {
    const { connection } = this;
    const recording = new Recording(this.#functions);
    const touched = new TouchedTables(connection);
    const run = (sql: string): void => {
      touched.add(sql);
      this.#database.exec(sql);
    };
    this.#migrate(environment, recording, () => {
      recording.include(connection, () => work(run));
      this.#check(touched.filter());
      recording.include(connection, () => indexLargeRows(connection));
    });
    return recording.steps;
  }

  /** Like `migrate`, without the checks, which the leader has made. */
  replayMigrations(recorded: RecordedMigrations): void {
    this.#migrate(recorded, undefined, () => replayMigrations(this.connection, this.#functions, recorded));
  }

  #check(filter?: TableFilter): void {
    this.#flush();
    for (const check of checksOf(this.#module, this.connection, filter)) for (const problem of check) throw problem;
  }

  /** Runs `work` as a migration. Foreign keys are off in its transaction, or the rebuild of a table would cascade. */
  #migrate(environment: Environment, recording: Recording | undefined, work: (call: Call) => void): void {
    this.#isMigrating = true;
    this.releaseSchema();
    this.connection.exec('PRAGMA foreign_keys = OFF');
    this.open();
    const call = this.#enter({ mode: 'schema', environment, recording, unrunWrites: new Map() });
    try {
      work(call);
    } catch (error) {
      // The app may have wrapped a failure of this node in its own error.
      throw call.failure ?? error;
    } finally {
      this.#database.leave();
    }
  }

  /** FTS5 writes and merges its index at a savepoint. A failure of that must belong to this call, and not to COMMIT. */
  #flush(): void {
    this.#database.transaction(() => undefined)();
  }

  #enter(call: Call): Call {
    this.#reset(call.mode, call.environment);
    return this.#database.enter(call);
  }

  #reset(mode: Call['mode'], environment: Environment): void {
    if (mode !== 'read') this.connection.run(RESET_COUNTERS);
    this.#functions.use(environment);
    this.#writtenDigest = 0;
  }

  /** The first argument of the app's functions. */
  stateOf(app: DeclaredApp): object {
    const state = this.#states.get(app) ?? trackDrizzleOf(declarationOf(app).wrap?.(this.#database) ?? this.#database);
    this.#states.set(app, state);
    return state;
  }

  /** Prepares the connection for commands. It reads only the schema. */
  #adoptSchema(): void {
    const { connection } = this;
    this.#isMigrating = false;
    this.#database.schemaChanged();
    connection.exec('PRAGMA foreign_keys = ON');
    const objects = objectsOf(connection);
    const texts = objects.map(([, , sql]) => sql);
    this.hasDeferredKeys = texts.some((sql) => hasWord(sql, 'deferred'));
    for (const sql of texts) this.#functions.addSchema(sql);
    this.#functions.indexed = new Set(texts.flatMap(indexedFunctions));
    const tables = tablesOf(connection);
    this.#hasVirtualTables = tables.some(({ isShadow }) => isShadow);
    this.#virtualRows = tables.filter(({ name, isShadow }) => isShadow && /_(content|docsize|rowid)$/.test(name));
    this.#largeRowChecks = tables.filter(hasVirtualValues).map(selectLargeRow);
    for (const [position, table] of tables.entries()) {
      const hasSequence = objects.some(([, name, sql]) => name === table.name && hasWord(sql, 'autoincrement'));
      if (!table.isShadow) watchRows(connection, table, position, hasSequence);
    }
  }

  #checkRowids(tables: readonly TableInfo[]): void {
    for (const { name, rowid } of tables) {
      if (rowid === undefined) continue;
      if (this.#database.prepare(`SELECT 1 FROM ${quoteName(name)} WHERE ${rowid} = ?`).get(MAX_ROWID) !== undefined)
        throw new AppError('SQLITE_CONSTRAINT', ROWID_ERROR);
    }
  }

  /** A migrated cluster must have the schema of a new one, on which the app's tests run. */
  #checkOutline(app: DeclaredApp, environment: Environment): void {
    const problems = differencesFrom(declarationOf(app), this.#module, this.connection, environment);
    if (problems.length > 0)
      throw new AppError(
        'INVALID_VALUE',
        `migrate does not give the schema of version ${app.version}: ${problems.join(', ')}`,
      );
  }
}
