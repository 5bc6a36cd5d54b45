import type { DeclaredApp } from '@lolraft/app';
import {
  errorMessage,
  migrate,
  type MigrationObserver,
  Replica,
  Runner,
  Transaction,
  Workers,
} from '@lolraft/app/internal';
import { AppError, type AppliedCommand, type SnapshotSource } from '@lolraft/raft-core';
import { EventLoop, ManualClock } from '../clocks.js';
import { AppTestError, cannotRun } from '../errors.js';
import type { Call } from './used-calls.js';

export interface CopyOptions {
  readonly sqlite: string | undefined;
  /** The date of the copy's clock, in milliseconds since 1970. */
  readonly now: number;
  /** Whether migrations run once for each shard key. */
  readonly isSharded?: boolean;
}

export async function* piecesOf(state: Pick<SnapshotSource, 'read'>): AsyncGenerator<Uint8Array> {
  yield* state.read();
}

/** A state with one build, outside of any cluster. */
export class StateCopy implements AsyncDisposable {
  readonly app: DeclaredApp;
  readonly sqlite: string | undefined;
  readonly machine: Replica['machine'];
  readonly #replica: Replica;
  readonly #runner = new Runner(() => undefined);
  readonly #clock: ManualClock;
  #index = 0;

  constructor(app: DeclaredApp, { sqlite, now, isSharded = false }: CopyOptions) {
    this.app = app;
    this.sqlite = sqlite;
    this.#clock = new ManualClock(new EventLoop(), now);
    this.#replica = new Replica(app, {
      workers: new Workers(app),
      log: this.#runner.log,
      clock: this.#clock,
      sqlite,
      serves: isSharded ? () => true : undefined,
    });
    this.machine = this.#replica.machine;
  }

  get plan(): Replica['modes']['changes']['build']['plan'] {
    return this.#replica.modes.changes.build.plan;
  }

  /** Replaces the state. Without a folder, no view needs a release. @throws {AppTestError} `NODE_FAILED` */
  async load(state: Pick<SnapshotSource, 'read'> | undefined): Promise<void> {
    await this.machine.install(state && { index: 0, term: 0, time: 0, read: () => piecesOf(state) }).catch(cannotRun);
  }

  async apply(command: AppliedCommand): Promise<Uint8Array> {
    return (await this.#replica.app.apply([command]))[0] as Uint8Array;
  }

  /** Runs the pending migrations as a leader does. Returns `MIGRATION_FAILED` if the build does not fit then. */
  async migrate(observe?: MigrationObserver): Promise<AppTestError | undefined> {
    const { machine, entries, modes } = this.#replica;
    const { pending, conflict } = this.plan;
    if (conflict !== undefined) return new AppTestError('MIGRATION_FAILED', conflict);
    if (!modes.changes.build.needsMigration) return undefined;
    const write = (payload: Uint8Array): Promise<Uint8Array> =>
      this.apply({ index: ++this.#index, term: 0, time: 0, payload });
    const { signal } = new AbortController();
    try {
      const leader = { machine, entries, host: { clock: this.#clock, write }, signal };
      await migrate(leader, pending, '', observe);
      return undefined;
    } catch (error) {
      const cause = error instanceof Error ? (error.cause ?? error) : error;
      return new AppTestError('MIGRATION_FAILED', errorMessage(error), { cause });
    }
  }

  /** Calls `use` with a read-only view of a state in memory. */
  read<T>(use: (state: Record<string, unknown>) => T): T {
    const transaction = new Transaction(this.machine.state, 'read');
    try {
      return use(transaction.state);
    } finally {
      transaction.end();
    }
  }

  /** Runs a function of any build, which may refuse the call. Its changes and its outcome are dropped. */
  async try(app: DeclaredApp, { kind, name, input }: Call): Promise<void> {
    const { engine, state, meta } = this.machine;
    const { now } = meta;
    const database = kind === 'command' ? engine?.beginEvaluation() : undefined;
    const info = { index: 0, now, seed: '', key: undefined, ordering: true };
    const command = { app, commands: Object.keys(app.commands), name, input, info, engine: database };
    try {
      if (kind === 'query') await this.#runner.query(app, state, { name, input, now, engine });
      else this.#runner.command({ ...command, commit: () => state }, this.machine);
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
    } finally {
      database?.end();
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.machine.engine?.close();
  }
}
