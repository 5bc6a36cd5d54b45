import { type EngineMachine, type Environment, errorMessage, type MigrationStep } from '@lolraft/app/internal';
import { RaftError, StorageFailedError } from '@lolraft/raft-core';
import { onAbort } from '@lolraft/raft-core/internal';
import { retryOpen } from '@lolraft/storage-kit';
import type { SqlValue } from '../database.js';
import { asAppError, differsFromLeader, isBusy, isDamage, isDiskError, isOpenError } from '../sql/errors.js';
import type { RecordedMigrations } from '../sql/replay.js';
import { newTrial, type Trial, tryMigrations, withEmptyDatabase } from '../sql/try-migrations.js';
import type { Writer } from '../sql/writer.js';
import { isIndexOnly } from '../steps/index-only.js';
import { checkNoneIsSkipped } from '../steps/versions.js';
import type { LockWait } from './lock-wait.js';
import { OPEN_RETRY_INTERVAL } from './open-file.js';
import { type Commit, OpenTrial } from './open-trial.js';
import type { RecordWriter } from './records.js';
import type { Store } from './store.js';
import { type BoundStatement, type MigrationRequest, Thread, type ThreadRequest } from './thread.js';
import { declarationOf } from '../sql/schema.js';

interface MigratorDeps {
  readonly module: string;
  readonly machine: EngineMachine;
  readonly store: Store;
  readonly lockWait: LockWait;
  /** See `tryInitialSchema`. */
  readonly isSchemaQuick: boolean;
}

/** A thread that writes, with its `ThreadData.aborted`. */
interface WritingThread {
  readonly thread: Thread;
  readonly aborted: Int32Array;
}

interface ThreadOptions {
  readonly signal?: AbortSignal | undefined;
  readonly trial?: OpenTrial | undefined;
}

/** Changes the schema. Named migrations of a file run in a thread, so that the node keeps sending heartbeats. */
export class Migrator {
  readonly #deps: MigratorDeps;
  /** Set while the machine applies an entry whose statements a thread has run. */
  #isReplayed = false;
  /** The thread that `prepare` has started. The next work on the file takes it. */
  #prepared: WritingThread | undefined;

  constructor(deps: MigratorDeps) {
    this.#deps = deps;
  }

  /** See `Engine.prepareMigrations`. A thread takes half a second to load the modules of a trial. */
  async prepare(): Promise<void> {
    const file = this.#deps.store.file?.path;
    if (file === undefined || this.#prepared !== undefined) return;
    this.#prepared = this.#newThread(file);
    // After a failure, the trial gets a new worker, and reports the cause if that lasts.
    await Promise.allSettled([this.#prepared.thread.run({ load: 'trial' })]);
  }

  #newThread(file: string): WritingThread {
    const aborted = new Int32Array(new SharedArrayBuffer(4));
    return { thread: new Thread({ module: this.#deps.module, file, access: 'write', aborted }), aborted };
  }

  #takePrepared(): WritingThread | undefined {
    const prepared = this.#prepared;
    this.#prepared = undefined;
    return prepared;
  }

  /** Ends a prepared thread that no work has taken. */
  async close(): Promise<void> {
    await this.#takePrepared()?.thread.close();
  }

  /** See `Engine.migrate`. */
  migrate(steps: readonly MigrationStep[], environment: Environment, isTrial: boolean): void {
    const isNew = !this.#deps.machine.usesEngine;
    // Only a trial may refuse. A stored upgrade keeps its result.
    if (isTrial)
      for (const { app, changes } of steps.slice(isNew ? 1 : 0)) if (changes === undefined) checkNoneIsSkipped(app);
    try {
      this.#change((writer) => writer.migrate(steps, environment, isNew, isTrial), isTrial);
    } catch (error) {
      throw withDiskAdvice(error, isTrial);
    }
  }

  #change(run: (writer: Writer) => void, isTrial: boolean): void {
    const { machine, store } = this.#deps;
    store.needsCheckpoint ||= !isTrial;
    if (!machine.usesEngine) {
      store.create(machine.tasks, run, isTrial);
      return;
    }
    const { writer } = store;
    // The pending reads were written for the old schema.
    if (!isTrial) store.file?.reads.abortAll('the version of the app has just changed');
    try {
      run(writer);
    } catch (error) {
      throw isDamage(error) ? store.fail(error) : error;
    } finally {
      if (isTrial) writer.rollBack();
    }
  }

  /** See `Engine.recordMigrations`. */
  async record(names: readonly string[], { now, seed = '' }: Environment, signal: AbortSignal): Promise<string> {
    const { module, machine, store, isSchemaQuick } = this.#deps;
    const trial = newTrial(declarationOf(machine.code.app), { now, seed }, names);
    if (trial.pending.every(({ statements }) => statements.length === 0))
      return JSON.stringify({ now, seed, steps: [] } satisfies RecordedMigrations);
    const run = (writer: Writer): string => tryMigrations(module, writer, trial);
    if (store.files === undefined || (!machine.usesEngine && isSchemaQuick))
      return machine.usesEngine ? run(store.writer) : withEmptyDatabase(module, run);
    try {
      // Without a database, the thread has only an empty one in memory.
      if (machine.usesEngine) return await this.#tryAndKeep(trial, signal);
      return await this.inThread({ trial }, recordedIn, { signal });
    } catch (error) {
      throw isDamage(error) ? store.fail(error) : withDiskAdvice(error, true);
    }
  }

  /** Resolves when the trial has succeeded, and leaves its thread waiting. A later error fails the store. */
  #tryAndKeep(request: Trial, signal: AbortSignal): Promise<string> {
    const trial = new OpenTrial();
    return new Promise((resolve, reject) => {
      const keep = (rows: SqlValue[][], thread: Thread, stop: AbortSignal): Promise<void> => {
        resolve(recordedIn(rows));
        return trial.keep(recordedIn(rows), thread, stop, (...args) => this.#rollBack(...args));
      };
      this.inThread({ trial: request }, keep, { signal, trial }).catch(reject);
    });
  }

  async #rollBack(thread: Thread, deferred: readonly BoundStatement[]): Promise<void> {
    const records: BoundStatement[] = deferred.length === 0 ? [] : [['BEGIN IMMEDIATE'], ...deferred, ['COMMIT']];
    try {
      await thread.run({ finish: [['ROLLBACK'], ...records] });
    } catch (error) {
      throw this.#deps.store.fail(error);
    }
  }

  /** See `Engine.applyMigrations`. No transaction may be open, unless there are no statements. */
  apply(text: string): void {
    if (this.#isReplayed) return;
    const recorded = parse(text);
    if (recorded.steps.length === 0 && this.#deps.machine.usesEngine) return;
    try {
      this.#change((writer) => writer.replayMigrations(recorded), false);
    } catch (error) {
      throw replayError(error);
    }
  }

  /** Whether the entry with this text changes nothing but indexes. */
  changesOnlyIndexes(text: string): boolean {
    const statements = parse(text).steps.flatMap(([sql]) => (typeof sql === 'string' ? sql : []));
    // The steps include lol's own savepoints.
    return isIndexOnly({ statements: statements.filter((sql) => !/^(SAVEPOINT|RELEASE) _lol_\w+$/.test(sql)) });
  }

  /** Whether the entry with this text is for `applyInThread`. */
  needsThread(text: string): boolean {
    return this.#deps.store.files !== undefined && parse(text).steps.length > 0;
  }

  /**
   * Commits the open trial if it has run these statements, and otherwise replays them.
   * @param applyEntry runs after the statements. What it writes is committed together with them.
   */
  async applyInThread(text: string, applyEntry: (records: RecordWriter) => void): Promise<void> {
    const { machine, store } = this.#deps;
    if (!machine.usesEngine) store.create(machine.tasks, (writer) => writer.open(), false);
    const { writer, migration } = store;
    store.file?.reads.abortAll('the schema of the app changes');
    writer.releaseSchema();
    let hasRun = false;
    const commit: Commit = async (thread, deferred) => {
      const records = [...deferred];
      this.#isReplayed = hasRun = true;
      try {
        applyEntry({ run: (...statement) => void records.push(statement) });
      } finally {
        this.#isReplayed = false;
      }
      await thread.run({ finish: [...records, ['COMMIT']] });
      writer.reloadSchema();
      store.needsCheckpoint = true;
    };
    if (migration?.trial?.matches(text) === true) {
      migration.trial.commit(commit);
      await migration.result;
      return;
    }
    await this.inThread({ replay: parse(text) }, (_, thread) => commit(thread, [])).catch((error: unknown) => {
      throw hasRun ? error : replayError(error);
    });
  }

  /** Runs a request and then `finish` as the store's `migration`. The end of the thread undoes an open transaction. */
  async inThread<T>(
    request: MigrationRequest | ThreadRequest,
    finish: (rows: SqlValue[][], thread: Thread, stop: AbortSignal) => T | Promise<T>,
    { signal, trial }: ThreadOptions = {},
  ): Promise<T> {
    const { store, lockWait } = this.#deps;
    while (store.migration !== undefined) await store.migrationEnded();
    const closing = new AbortController();
    const stop = signal === undefined ? closing.signal : AbortSignal.any([signal, closing.signal]);
    const work = async (file: string): Promise<T> => {
      const { thread, aborted } = (store.file && this.#takePrepared()) ?? this.#newThread(file);
      const attempt = async (): Promise<SqlValue[][]> => {
        await thread.idle;
        await lockWait.while(() => !stop.aborted && store.file?.isLocked() === true);
        stop.throwIfAborted();
        return thread.run(request).finally(() => stop.throwIfAborted());
      };
      const unsubscribe = onAbort(stop, () => void Atomics.store(aborted, 0, 1));
      try {
        return await finish(
          await retryOpen(attempt, (error) => !stop.aborted && isTemporary(error), OPEN_RETRY_INTERVAL),
          thread,
          stop,
        );
      } finally {
        unsubscribe();
        await thread.close();
      }
    };
    const result = (store.file?.lend(work) ?? work(':memory:')).finally(() => (store.migration = undefined));
    store.migration = { result, ended: Promise.allSettled([result]), closing, trial };
    return result;
  }
}

function recordedIn(rows: readonly SqlValue[][]): string {
  return rows[0]?.[0] as string;
}

function parse(text: string): RecordedMigrations {
  return JSON.parse(text) as RecordedMigrations;
}

/** Whether the cause is a foreign lock, or no free descriptor for the thread, its modules or a file of SQLite. */
function isTemporary(error: unknown): boolean {
  return isBusy(error) || (isOpenError(error) && !(error instanceof RaftError));
}

function replayError(error: unknown): unknown {
  if (asAppError(error) === undefined) return withDiskAdvice(error, false);
  return differsFromLeader(`a migration fails only here (${errorMessage(error)})`, error);
}

function withDiskAdvice(error: unknown, isTrial: boolean): unknown {
  if (!isDiskError(error)) return error;
  return new StorageFailedError(
    `a migration cannot write its database (${errorMessage(error)}): check the disk and its free space` +
      (isTrial ? '' : ', and restart this node'),
    error,
  );
}
