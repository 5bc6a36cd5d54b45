import { setImmediate, setTimeout } from 'node:timers/promises';
import type { DeclaredApp } from '@lolraft/app';
import type {
  DatabaseEvaluation,
  DatabaseLoader,
  Engine,
  EngineMachine,
  EngineOptions,
  Environment,
  Meta,
  MigrationStep,
  RunningQuery,
  SqlRows,
  StateTransaction,
  TaskRecord,
} from '@lolraft/app/internal';
import {
  type AppError,
  AppFailedError,
  type AppHost,
  type AppliedCommand,
  type AppliedPosition,
  ClosedError,
  type DurableState,
  type MaybePromise,
  type SnapshotSource,
  type StoredSnapshot,
  UnavailableError,
} from '@lolraft/raft-core';
import { errorMessage, invariant } from '@lolraft/raft-core/internal';
import { loadBinding } from '../sql/load-binding.js';
import { asStorageError, isDamage, isDiskError } from '../sql/errors.js';
import { select } from '../sql/operator-sql.js';
import type { RecordedCommand } from '../sql/replay.js';
import { declarationOf, tablesOf } from '../sql/schema.js';
import { quoteName } from '../sql/tokens.js';
import { SAVEPOINT_ENTRIES, SavepointNeeded, TransactionLost } from '../sql/writer.js';
import { preparesMigration } from './open-trial.js';
import { type DescriptorWait, waitsForDescriptor } from './descriptor-wait.js';
import { eraseDeleted } from './erase.js';
import { Evaluation } from './evaluation.js';
import { tryInitialSchema } from './initial-schema.js';
import { LockWait } from './lock-wait.js';
import { Migrator } from './migrator.js';
import { OPEN_RETRY_INTERVAL } from './open-file.js';
import { deleteResponses, readResponses, type RecordWriter, saveResponses, saveState, saveTasks } from './records.js';
import { SlowCalls } from './slow-calls.js';
import { Store } from './store.js';
import { threadProgram } from './thread.js';

/** Milliseconds after which a batch commits and yields. No transaction is open between turns of the event loop. */
const SLICE = 8;
/** Bytes of commands and responses between two checkpoints. A start reads that much. */
const CHECKPOINT_BYTES = 4 * 1024 * 1024;

interface Batch extends DescriptorWait {
  readonly commands: readonly AppliedCommand[];
  /** The responses of the committed commands. */
  readonly responses: Uint8Array[];
  /** Set after a lost transaction: each remaining command gets a transaction of its own. */
  isOneByOne: boolean;
}

/** Applies batches in transactions whose borders do not affect any result. */
export class SqliteEngine implements Engine {
  readonly build: string;
  readonly durableState: DurableState | undefined;
  readonly #machine: EngineMachine;
  readonly #store: Store;
  readonly #lockWait: LockWait;
  readonly #slowCalls: SlowCalls;
  readonly #migrator: Migrator;
  readonly #evaluation: Evaluation;
  /** By index: the digests of the rows that the commands of the last batch have changed. */
  readonly #changes = new Map<number, number>();
  readonly #log: EngineOptions['log'];
  /** The commands whose first difference is logged. */
  readonly #differing = new Set<string>();
  #bytesSinceCheckpoint = 0;
  /** The next transaction deletes the responses up to this index. */
  #recordedIndex: number | undefined;
  /** Set while a command that has lost its own transaction is applied again, to fail without running. */
  #knownFailure: AppError | undefined;
  /** The index up to which commands get savepoints. */
  #savepointsUntil = 0;
  /** Whether the running command needs no savepoint, because its transaction can be repeated. */
  #mayRepeat = false;
  /** Set while a thread builds indexes, in a batch that has changed no row. */
  #isReadable = false;
  /** The build's option `last`, until the warning about it is logged. */
  #last: string | undefined;

  constructor(machine: EngineMachine, options: EngineOptions) {
    const { module, build } = loadBinding(options.sqlite);
    this.build = build;
    // Without the program, a node would stop at the first use of a thread, long after its start.
    if (options.folder !== undefined) threadProgram();
    this.#machine = machine;
    this.#log = options.log;
    const isSchemaQuick = tryInitialSchema(module, machine.code.app);
    if (options.folder !== undefined) this.#last = declarationOf(machine.code.app).history?.last;
    this.#slowCalls = new SlowCalls(options.log);
    this.#lockWait = new LockWait(options.log);
    this.#store = new Store(module, options);
    const deps = { module, machine, store: this.#store, lockWait: this.#lockWait, slowCalls: this.#slowCalls };
    this.#migrator = new Migrator({ ...deps, isSchemaQuick });
    this.#evaluation = new Evaluation(deps);
    this.durableState = options.folder === undefined ? undefined : this.#port();
  }

  #port(): DurableState {
    const machine = this.#machine;
    const store = this.#store;
    return {
      // While a version in memory is in force, the node takes snapshots, which the previous code can open too.
      get sinceClusterVersion(): number {
        return machine.usesEngine ? 0 : Infinity;
      },
      open: async () => {
        const { meta, tasks } = await store.open();
        machine.resume(meta, tasks);
        this.#warnOfLast(meta);
      },
      checkpoint: () => {
        store.needsCheckpoint = false;
        this.#bytesSinceCheckpoint = 0;
        return { sync: store.prepareSync(), read: () => [], files: store.files };
      },
      isReadable: () => this.#isReadable,
      size: () => store.file?.size ?? 0,
      eraseDeleted: (context) => eraseDeleted({ machine, store, migrator: this.#migrator }, context),
      checkpointRecorded: (index) => void (this.#recordedIndex = index),
      applied: {
        position: () => store.position,
        responses: (commands) => {
          this.#changes.clear();
          const responses = store.recover(() => readResponses(store.writer.connection, commands, this.#changes));
          this.#count(commands, responses);
          return responses;
        },
      },
    };
  }

  attach(host: AppHost): void {
    this.#lockWait.host = host;
    this.#store.stop = (error) => host.fail?.(error);
  }

  /** A log of calls would refuse a build without that option, so the advice waits for the log of changes. */
  #warnOfLast({ manifest }: Meta): void {
    if (this.#last === undefined || manifest?.replicate !== 'changes') return;
    this.#log(`no migration after ${this.#last} will run: remove the option last of migrations()`);
    this.#last = undefined;
  }

  get wantsCheckpoint(): boolean {
    return (
      this.#store.file !== undefined && (this.#store.needsCheckpoint || this.#bytesSinceCheckpoint >= CHECKPOINT_BYTES)
    );
  }

  apply(commands: readonly AppliedCommand[]): MaybePromise<Uint8Array[]> {
    this.#changes.clear();
    return this.#continue({ commands, responses: [], isOneByOne: false });
  }

  changesOf(index: number): number | undefined {
    return this.#changes.get(index);
  }

  #continue(batch: Batch): MaybePromise<Uint8Array[]> {
    return this.#backpressure()?.then(() => this.#slice(batch)) ?? this.#slice(batch);
  }

  #backpressure(): Promise<void> | undefined {
    // The trial has filled the WAL, and no wait can empty that before it ends. Queries would wait too.
    if (this.#store.migration?.trial?.isWaiting === true) return undefined;
    try {
      return this.#store.file?.backpressure();
    } catch (error) {
      throw this.#store.fail(error);
    }
  }

  #slice(batch: Batch): MaybePromise<Uint8Array[]> {
    const { commands, responses } = batch;
    const deadline = this.durableState === undefined ? Infinity : performance.now() + SLICE;
    while (responses.length < commands.length) {
      if (performance.now() >= deadline) return setImmediate().then(() => this.#continue(batch));
      const command = commands[responses.length] as AppliedCommand;
      const migration = this.#machine.migrationIn(command);
      const trial = this.#store.migration?.trial;
      if (trial?.defers(command) === true) {
        trial.defer((records) => responses.push(this.#applyWith(records, command)));
        continue;
      }
      if (migration !== undefined && trial?.matches(migration) === true) return this.#migrate(batch, migration);
      trial?.discard();
      if (this.#store.migration !== undefined) return this.#store.migrationEnded().then(() => this.#continue(batch));
      if (migration !== undefined && this.#migrator.needsThread(migration)) return this.#migrate(batch, migration);
      if (!this.#tryLock()) return this.#lockWait.failed().then(() => this.#continue(batch));
      if (!this.#transact(batch, deadline)) return setTimeout(OPEN_RETRY_INTERVAL).then(() => this.#continue(batch));
    }
    return responses;
  }

  /** Applies a migration in a thread. While that commits, the machine is ahead of the file, and neither is read. */
  async #migrate(batch: Batch, recorded: string): Promise<Uint8Array[]> {
    const command = batch.commands[batch.responses.length] as AppliedCommand;
    const responses: Uint8Array[] = [];
    this.#isReadable =
      this.#machine.usesEngine &&
      this.#migrator.changesOnlyIndexes(recorded) &&
      batch.commands.slice(0, batch.responses.length).every(preparesMigration);
    try {
      await this.#migrator.applyInThread(recorded, (records) => {
        this.#isReadable = false;
        responses.push(this.#applyWith(records, command));
      });
    } catch (error) {
      if (error instanceof ClosedError) throw error;
      throw new AppFailedError(command.index, this.#store.fail(error instanceof AppFailedError ? error.cause : error));
    } finally {
      this.#isReadable = false;
    }
    batch.responses.push(...responses);
    return batch.responses.length < batch.commands.length ? this.#continue(batch) : batch.responses;
  }

  /** Applies an entry that runs no statement on this thread. Another thread commits its records. */
  #applyWith(records: RecordWriter, command: AppliedCommand): Uint8Array {
    const { tasks } = this.#machine;
    const journal = (tasks.journal = new Map<string, TaskRecord | undefined>());
    this.#changes.set(command.index, 0);
    try {
      const response = this.#machine.apply(command);
      this.#store.position = this.#save(records, [command], [response], journal.keys());
      this.#count([command], [response]);
      return response;
    } finally {
      tasks.journal = undefined;
    }
  }

  /** Takes the write lock before any command runs, so that a wait has nothing to undo. */
  #tryLock(): boolean {
    const store = this.#store;
    if (store.file === undefined || !this.#machine.usesEngine) return true;
    try {
      const { writer } = store;
      if (!store.file.tryBegin()) return false;
      // A migration may follow, which switches foreign keys off before it begins its own transaction.
      if (this.#machine.meta.pausedFor !== undefined) writer.rollBack();
    } catch (error) {
      throw store.fail(error);
    }
    this.#lockWait.acquired();
    return true;
  }

  /**
   * Applies commands in one transaction. If that is lost, it rewinds the machine and prepares another attempt.
   * @returns false if that attempt must wait for a free descriptor.
   */
  #transact(batch: Batch, deadline: number): boolean {
    const machine = this.#machine;
    const store = this.#store;
    const { meta, tasks } = machine;
    const journal = new Map<string, TaskRecord | undefined>();
    const commands: AppliedCommand[] = [];
    const responses: Uint8Array[] = [];
    const isAlone =
      batch.isOneByOne || !machine.usesEngine || store.writer.hasDeferredKeys || meta.pausedFor !== undefined;
    // The machine cannot be rewound to before a migration.
    const mayWait = store.file !== undefined && machine.usesEngine && meta.pausedFor === undefined;
    tasks.journal = journal;
    try {
      for (let next = batch.responses.length; next < batch.commands.length; next++) {
        const command = batch.commands[next] as AppliedCommand;
        const isMigration = machine.migrationIn(command) !== undefined;
        if (isMigration && commands.length > 0) break;
        commands.push(command);
        this.#changes.set(command.index, 0);
        this.#mayRepeat = !isAlone && commands.length > 1 && command.index > this.#savepointsUntil;
        responses.push(machine.apply(command));
        // A migration may follow a pause, and must begin its own transaction.
        if (isAlone || isMigration || machine.meta.pausedFor !== undefined || performance.now() >= deadline) break;
      }
      if (machine.usesEngine) this.#commit(commands, responses, journal.keys());
      batch.responses.push(...responses);
      batch.openDeadline = undefined;
      this.#knownFailure = undefined;
    } catch (error) {
      const cause = error instanceof AppFailedError ? error.cause : error;
      const isLost = cause instanceof TransactionLost && this.#knownFailure === undefined;
      const needsSavepoint = cause instanceof SavepointNeeded;
      if (needsSavepoint) this.#savepointsUntil = (commands.at(-1)?.index ?? 0) + SAVEPOINT_ENTRIES;
      else if (!isLost && !(mayWait && waitsForDescriptor(batch, cause)))
        throw new AppFailedError(commands.at(-1)?.index ?? 0, store.fail(cause));
      store.writer.rollBack();
      for (const [id, old] of journal) {
        const task = tasks.byId.get(id);
        if (old !== undefined) tasks.put(old);
        else if (task !== undefined) tasks.delete(task.key, task.id);
      }
      // If this entry has created the database, that is committed already.
      machine.resume({ ...meta, manifest: meta.manifest ?? machine.meta.manifest }, tasks);
      if (!isLost) return needsSavepoint;
      batch.isOneByOne = true;
      if (commands.length === 1) this.#knownFailure = cause.response;
    } finally {
      tasks.journal = undefined;
    }
    return true;
  }

  #commit(commands: readonly AppliedCommand[], responses: readonly Uint8Array[], changedTasks: Iterable<string>): void {
    const { writer } = this.#store;
    writer.open();
    const position = this.#save(writer.connection, commands, responses, changedTasks);
    writer.commit();
    this.#recordedIndex = undefined;
    this.#store.position = position;
    this.#count(commands, responses);
  }

  /** Writes lol's records for the commands of a transaction. */
  #save(
    records: RecordWriter,
    commands: readonly AppliedCommand[],
    responses: readonly Uint8Array[],
    changedTasks: Iterable<string>,
  ): AppliedPosition {
    const { meta, tasks } = this.#machine;
    const { index, term } = commands.at(-1) as AppliedCommand;
    const position = { id: this.#store.position.id, index, term };
    if (this.#recordedIndex !== undefined) deleteResponses(records, this.#recordedIndex);
    saveTasks(records, tasks, changedTasks);
    saveResponses(records, commands, responses, this.#changes);
    saveState(records, { position, meta, tasks });
    this.#warnOfLast(meta);
    return position;
  }

  #count(commands: readonly AppliedCommand[], responses: readonly Uint8Array[]): void {
    for (const { payload } of commands) this.#bytesSinceCheckpoint += payload.length;
    for (const { length } of responses) this.#bytesSinceCheckpoint += length;
  }

  begin(app: DeclaredApp, mode: 'read' | 'write', name: string, environment: Environment): StateTransaction {
    if (mode === 'write' && this.#knownFailure !== undefined) return failing(this.#knownFailure);
    if (!this.#machine.usesEngine) throw new UnavailableError('this node has no database yet', 'not_applied');
    const transaction = this.#store.writer.begin(app, mode, environment, this.#mayRepeat);
    const startedAt = this.#slowCalls.begin();
    return {
      state: transaction.state,
      statementBytes: transaction.statementBytes,
      commit: () => transaction.commit(),
      end: () => {
        try {
          transaction.end();
          if (mode === 'write') this.#changes.set(environment.index ?? 0, this.#store.writer.rowDigest);
        } catch (error) {
          if (mode === 'read' && isDiskError(error))
            throw new UnavailableError(`this node cannot read its database: ${errorMessage(error)}`, 'not_applied');
          throw isDamage(error) ? this.#store.fail(error) : error;
        }
        this.#slowCalls.end(name, environment.index, startedAt);
      },
    };
  }

  migrate(steps: readonly MigrationStep[], environment: Environment, isTrial: boolean): void {
    this.#migrator.migrate(steps, environment, isTrial);
  }

  beginEvaluation(): DatabaseEvaluation | undefined {
    return this.#evaluation.tryOpen() ? this.#evaluation : undefined;
  }

  applyRecorded(recorded: unknown, name: string, environment: Environment): AppError | undefined {
    const { index = 0 } = environment;
    if (this.#knownFailure !== undefined) {
      this.#evaluation.failedAtCommit(index);
      return this.#knownFailure;
    }
    const difference = this.#store.writer.replay(recorded as RecordedCommand, name, environment);
    if (difference === undefined) return undefined;
    // The leader's file may be the wrong one, so the comparison of replicas decides which node stops.
    this.#changes.set(index, difference.hash);
    if (!this.#differing.has(name))
      this.#log(
        `the statements of ${name} at index ${index} give other rows here than the leader's command had ` +
          `(${difference.reason}): the leader had other data, or another SQLite than ${this.build}`,
      );
    this.#differing.add(name);
    return undefined;
  }

  prepareMigrations(): Promise<void> {
    return this.#migrator.prepare();
  }

  recordMigrations(names: readonly string[], environment: Environment, signal: AbortSignal): Promise<string> {
    return this.#migrator.record(names, environment, signal);
  }

  applyMigrations(recorded: string): void {
    this.#migrator.apply(recorded);
  }

  async countRows(query: RunningQuery): Promise<[table: string, rows: number][]> {
    const { file, writer } = this.#store;
    const counts: [string, number][] = [];
    for (const { name } of tablesOf(writer.connection)) {
      const sql = `SELECT count(*) FROM ${quoteName(name)}`;
      // A count reads the entire table. Other queries get the worker thread between two tables.
      const rows = file === undefined ? writer.connection.all(sql) : await file.reads.add(sql, [], 0, query);
      counts.push([name, Number(rows.flat()[0])]);
    }
    return counts;
  }

  async select(sql: string, now: number, query: RunningQuery): Promise<SqlRows> {
    const { file, writer } = this.#store;
    invariant(file !== undefined, 'only a test cluster has no file, and it allows no SQL of operators');
    return await select(writer.connection, file.processReads.add, sql, now, query);
  }

  view(purpose: 'snapshot' | 'comparison'): SnapshotSource {
    return this.#store.view(purpose);
  }

  async load(snapshot: StoredSnapshot): Promise<DatabaseLoader> {
    const loader = await this.#store.load(snapshot).catch(throwStorageError);
    return {
      hasRows: loader.hasRows,
      add: (items) => {
        try {
          loader.add(items);
        } catch (error) {
          throwStorageError(error);
        }
      },
      finish: async (meta, tasks) => {
        await loader.finish(meta, tasks).catch(throwStorageError);
        this.#warnOfLast(meta);
      },
      close: () => loader.close(),
    };
  }

  clear(): Promise<void> {
    return this.#store.clear().catch(throwStorageError);
  }

  closeAndMove(file: string): Promise<boolean> {
    return this.#store.closeAndMove(file).catch(throwStorageError);
  }

  async close(): Promise<void> {
    await Promise.all([this.#store.shutDown(), this.#migrator.close()]);
  }
}

function throwStorageError(error: unknown): never {
  throw asStorageError(error);
}

/** A transaction whose command fails before it runs. */
function failing(error: AppError): StateTransaction {
  return {
    get state(): never {
      throw error;
    },
    commit: () => undefined,
    end: () => undefined,
  };
}
