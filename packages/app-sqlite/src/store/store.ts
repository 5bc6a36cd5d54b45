import path from 'node:path';
import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { type DatabaseLoader, type EngineOptions, errorMessage, type Tasks } from '@lolraft/app/internal';
import {
  ClosedError,
  CorruptionError,
  type SnapshotSource,
  type StoredSnapshot,
  systemClock,
} from '@lolraft/raft-core';
import { type Stepwise, TimeSlicer } from '@lolraft/raft-core/internal';
import { syncFile } from '@lolraft/storage-kit';
import { Connection } from '../sql/binding.js';
import { asAppError, asStorageError, isBusy, isDamage, WITHOUT_PEER } from '../sql/errors.js';
import { ensureTemporaryFolder } from '../sql/temporary-files.js';
import { Writer } from '../sql/writer.js';
import { copyLiveRows } from './copy-live-rows.js';
import { dump, DumpReader, WITHOUT_JOURNAL } from './dump.js';
import { deleteCopy, Folder } from './folder.js';
import { ALLOW_SHRINKING } from './free-pages.js';
import { OpenFile } from './open-file.js';
import type { OpenTrial } from './open-trial.js';
import {
  checkInternalTables,
  createRecords,
  createRecordsInSteps,
  newPosition,
  readRecordsInSteps,
  type Records,
  saveState,
} from './records.js';

/** The work of a thread that writes the database. */
interface ThreadWork {
  /** The outcome of the work. It rejects if the work has failed. */
  readonly result: Promise<unknown>;
  readonly ended: Promise<unknown>;
  readonly closing: AbortController;
  /** Set for a trial that keeps its transaction. */
  readonly trial: OpenTrial | undefined;
}

/** Creates, opens, replaces and closes the database of a replica. */
export class Store {
  position = newPosition();
  /** The open database file. Undefined without a database, and for one in memory. */
  file: OpenFile | undefined;
  /** Whether a start could not use this database yet, or would repeat a migration after a power loss. */
  needsCheckpoint = false;
  /** Stops the group, also if no command follows a failure. */
  stop: ((error: Error) => void) | undefined;
  /** Set while a thread migrates or erases. Nothing else may write until it has `ended`, which never rejects. */
  migration: ThreadWork | undefined;
  readonly #module: string;
  readonly #folder: Folder | undefined;
  readonly #log: (line: string) => void;
  readonly #takeDatabase: EngineOptions['takeDatabase'];
  #writer: Writer | undefined;
  #failure: Error | undefined;

  constructor(module: string, { folder, log, takeDatabase }: EngineOptions) {
    this.#module = module;
    this.#folder = folder === undefined ? undefined : new Folder(folder);
    this.#log = log;
    this.#takeDatabase = takeDatabase;
  }

  get files(): Folder['files'] | undefined {
    return this.#folder?.files;
  }

  /** @throws the failure, after `fail`. */
  get writer(): Writer {
    if (this.#failure !== undefined) throw this.#failure;
    if (this.#writer === undefined) throw new ClosedError('the database');
    return this.#writer;
  }

  /** Refuses all further use of this database. Returns the error to throw. */
  fail(error: unknown): Error {
    if (this.#failure !== undefined) return this.#failure;
    this.#failure = asStorageError(error);
    if (this.file !== undefined) this.file.hasFailed = true;
    // The stop is deferred, so that a failing batch names its entry first.
    setImmediate(() => this.#failure && this.stop?.(this.#failure));
    if (!isDamage(error) || this.#folder === undefined) return this.#failure;
    this.#failure = new CorruptionError(
      `${this.#folder.database} is damaged (${errorMessage(error)}): restart this node to fetch a peer's copy. ` +
        WITHOUT_PEER,
      error,
    );
    try {
      this.#folder.markDamaged(errorMessage(error));
    } catch (cause) {
      this.#log(`the damage cannot be recorded, so move the file away before a restart: ${errorMessage(cause)}`);
    }
    return this.#failure;
  }

  /** @throws {CorruptionError} */
  async open(): Promise<Records> {
    await this.close();
    this.recover(() => {
      this.#folder?.check();
      this.#folder?.deleteDraft();
      this.#openFile(this.#folder as Folder);
    });
    const records = await this.#readRecords(() => this.writer.connection);
    this.recover(() => checkInternalTables(this.writer.connection));
    this.position = records.position;
    return records;
  }

  /** @param connection throws once the database is closed or has failed. @throws as `recover`. */
  #readRecords(connection: () => Connection): Promise<Records> {
    const steps = readRecordsInSteps(connection());
    return this.#inSlices(() =>
      this.recover(() => {
        connection();
        return steps.next();
      }),
    );
  }

  /** Yields to the event loop between steps. A database in memory does not, because its test has a virtual clock. */
  async #inSlices<T>(next: Stepwise<T>['next']): Promise<T> {
    const slicer = new TimeSlicer(systemClock());
    for (;;) {
      const step = next();
      if (step.done === true) return step.value;
      if (this.#folder !== undefined && slicer.isDue()) await slicer.yield();
    }
  }

  /** Runs a read of a start. @throws {CorruptionError} if the file is damaged, or is no database of lol. */
  recover<T>(read: () => T): T {
    try {
      return read();
    } catch (error) {
      if (
        error instanceof CorruptionError ||
        error instanceof SyntaxError ||
        isDamage(error) ||
        asAppError(error) !== undefined
      )
        throw new CorruptionError(
          `${this.#folder?.database ?? ''} cannot be used: ${errorMessage(error)}. ${WITHOUT_PEER}`,
          error,
        );
      throw asStorageError(error);
    }
  }

  /** Builds the first database. `fill` leaves a transaction open. A trial keeps nothing. */
  create(tasks: Tasks, fill: (writer: Writer) => void, isTrial: boolean): void {
    const folder = this.#folder;
    const connection = new Connection(this.#module, this.#newDraft());
    try {
      connection.exec(ALLOW_SHRINKING);
      const writer = new Writer(this.#module, connection);
      fill(writer);
      if (isTrial) return;
      createRecords(connection, tasks);
      writer.commit();
      if (folder === undefined) this.#writer = writer;
    } finally {
      if (this.#writer?.connection !== connection) connection.close();
      if (isTrial) folder?.deleteDraft();
    }
    if (folder === undefined) return;
    folder.adoptDraft();
    this.#openFile(folder);
  }

  /** Whether the closed database has the entry at `index`. A missing or damaged one has not. */
  async #hasReached(folder: Folder, index: number): Promise<boolean> {
    let connection: Connection | undefined;
    try {
      const opened = (connection = this.recover(() => {
        folder.check();
        return new Connection(this.#module, folder.database);
      }));
      const { installed, position } = await this.#readRecords(() => opened);
      return (installed ?? position).index >= index;
    } catch (error) {
      if (error instanceof CorruptionError || isBusy(error)) return false;
      throw error;
    } finally {
      connection?.close();
    }
  }

  async load(snapshot: StoredSnapshot): Promise<DatabaseLoader> {
    const { index, term } = snapshot;
    const folder = this.#folder;
    // A crash before the next checkpoint repeats an install, and the disk may have no space for both results.
    if (folder !== undefined && this.file === undefined && (await this.#hasReached(folder, index))) {
      // Reading verifies the snapshot. If that is damaged, the database may be the only copy.
      await finished(Readable.from(snapshot.read()).resume());
      await folder.deleteDatabase();
    }
    const draft = this.#newDraft();
    const hasRows = folder !== undefined && (await this.#takeDatabase?.(snapshot, draft)) === true;
    const connection = new Connection(this.#module, draft, 'load');
    // A crash repeats the load, so a draft needs no journal.
    if (folder !== undefined) connection.exec(WITHOUT_JOURNAL);
    connection.exec(ALLOW_SHRINKING);
    const reader = hasRows ? undefined : new DumpReader(connection);
    let isFinished = false;
    return {
      hasRows,
      add: (items) => reader?.add(items),
      finish: async (meta, tasks) => {
        const position = newPosition();
        // A database that has the rows also has the tasks.
        if (!hasRows) {
          const steps = createRecordsInSteps(connection, tasks);
          await this.#inSlices(() => steps.next());
        }
        saveState(connection, { position, installed: { index, term }, meta, tasks });
        reader?.finish();
        isFinished = true;
        if (folder === undefined) {
          await this.close();
          connection.endLoad();
          this.#writer = new Writer(this.#module, connection);
        } else {
          connection.close();
          await syncFile(draft);
          await this.close();
          await folder.deleteDatabase();
          folder.adoptDraft();
          this.#openFile(folder);
        }
        this.position = position;
        this.needsCheckpoint = true;
      },
      close: () => {
        if (!isFinished) connection.close();
        folder?.deleteDraft();
      },
    };
  }

  view(purpose: 'snapshot' | 'comparison'): SnapshotSource {
    const { connection } = this.writer;
    try {
      if (this.file !== undefined) return this.file.view(purpose);
    } catch (error) {
      throw isDamage(error) ? this.fail(error) : error;
    }
    const lines = [...dump(connection, purpose)];
    return { read: () => lines };
  }

  async clear(): Promise<void> {
    await this.close();
    this.position = newPosition();
    const kept = await this.#folder?.moveAside();
    if (kept !== undefined)
      this.#log(
        `the log of this node does not refer to its database, so that was moved to ${kept}. ` +
          'Delete it once the cluster has all data',
      );
  }

  /** See `Engine.closeAndMove`. */
  async closeAndMove(file: string): Promise<boolean> {
    const isUsable = this.file !== undefined && this.#failure === undefined;
    await this.close();
    if (!isUsable || this.#folder === undefined) return false;
    if (this.position.index === 0) return await this.#folder.moveTo(file);
    // Commands have run since the install. Their responses, and the rows that they have deleted, must not stay.
    await copyLiveRows(this.#module, this.#folder.database, file);
    await this.#folder.deleteDatabase();
    return true;
  }

  /** Waits for the present `migration`. @throws {ClosedError} if `close` has ended it. */
  async migrationEnded(): Promise<void> {
    const { migration } = this;
    await migration?.ended;
    migration?.closing.signal.throwIfAborted();
  }

  /** Returns the function that makes all entries up to the present `position` durable. */
  prepareSync(): () => Promise<void> {
    const { file, migration } = this;
    const committed = migration?.trial?.hasDeferred === true ? migration.result : undefined;
    return async () => {
      try {
        if (committed !== undefined) await committed;
        await file?.sync();
      } catch (error) {
        throw this.fail(error);
      }
    };
  }

  /** The last `close`, after which the files stay where they are. */
  async shutDown(): Promise<void> {
    const isUsable = this.file !== undefined && this.#failure === undefined;
    await this.close();
    try {
      if (isUsable) this.#folder?.markComplete();
    } catch (error) {
      this.#log(`no empty WAL was left, so backUpDatabase would need withoutWal: ${errorMessage(error)}`);
    }
  }

  async close(): Promise<void> {
    if (this.migration !== undefined) {
      this.migration.closing.abort(new ClosedError('the database'));
      await this.migration.ended;
    }
    const open = this.file ?? this.#writer?.connection;
    this.file = undefined;
    this.#writer = undefined;
    await open?.close();
    this.#failure = undefined;
  }

  #newDraft(): string {
    if (this.#folder === undefined) return ':memory:';
    const draft = this.#folder.newDraft();
    ensureTemporaryFolder(this.#module, path.dirname(draft));
    return draft;
  }

  #openFile({ database }: Folder): void {
    ensureTemporaryFolder(this.#module, path.dirname(database));
    deleteCopy(database);
    this.file = new OpenFile(this.#module, database, (error) => this.fail(error), this.#log);
    this.#writer = new Writer(this.#module, this.file.connection, this.file);
  }
}
