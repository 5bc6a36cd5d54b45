import type { DeclaredApp } from '@lolraft/app';
import { findMigrationError, type MigrationReport, Workers } from '@lolraft/app/internal';
import {
  AppError,
  AppFailedError,
  type AppliedCommand,
  InvalidArgumentError,
  SessionTable,
  type SnapshotSource,
} from '@lolraft/raft-core';
import { classifyBatch, checkOptionNames, decodeSessions, settingsOf } from '@lolraft/raft-core/internal';
import type { App } from '../legacy/class-app/types.js';
import { type Difference, isSameResult, stateDifference } from './difference.js';
import { AppTestError, cannotRun, migrationFailed } from './errors.js';
import { checkCode, type Code, describeStep, Instance, type Step } from './instance.js';
import { differenceAt, isCommand, RecordedResults, resultDiffers } from './recorded-results.js';
import { openData, type SnapshotData, type StoredData } from './stored-data.js';
import { checkWaitingTasks, migrateAndCheck } from './deploys/check-build.js';
import { checkOldCode, impliedCalls, REMOVE_LATER } from './deploys/old-code.js';
import { readPrint, showReports } from './deploys/reports.js';
import { StateCopy } from './deploys/state-copy.js';
import { UsedCalls } from './deploys/used-calls.js';

export interface ReplayOptions {
  /**
   * The code that has written the data. With a log of changes, it must work on the migrated data. With a log of calls,
   * every command is compared, and a difference shows both values.
   */
  readonly against?: DeclaredApp | (() => App) | undefined;
  /** For an archive with several clusters: the name of one, or the start of its id. */
  readonly cluster?: string | undefined;
  /** For an app in SQLite: the module of the binding, `'node:sqlite'` or `'better-sqlite3'`, or its path. */
  readonly sqlite?: string | undefined;
  /** With a log of changes: prints what each migration has done. Warnings are always printed. Default: false. */
  readonly print?: boolean | undefined;
}

export interface ReplayResult {
  /** The number of replayed commands, those of timers included. A backup or a log of changes has none. */
  readonly commands: number;
  /** How many of them had a known old result. The new code has given the same. */
  readonly compared: number;
  /** Whether the data had pending migrations or an older version, and was migrated. */
  readonly migrated: boolean;
  /** What each migration has done. Only a log of changes with pending migrations has it. */
  readonly migrations?: readonly MigrationReport[];
}

/**
 * Loads a node's data directory, an archive or a backup file with new code, and tries the migrations. A log of calls
 * runs through that code, and must give the recorded results. It works on a copy, so the node may be running.
 * @param app the result of `defineApp`, or a function that creates a class app.
 * @throws {AppTestError} `REPLAY_DIFFERS` at the first difference, `MIGRATION_FAILED`, `NONDETERMINISTIC`,
 * `NODE_FAILED` if the code cannot run on this data, or `NOTHING_TO_COMPARE`.
 * @throws {RaftError} if the data cannot be read.
 */
export async function replay(
  app: DeclaredApp | (() => App),
  source: string,
  options: ReplayOptions = {},
): Promise<ReplayResult> {
  checkOptionNames('replay', options, { against: true, cluster: true, sqlite: true, print: true }, { only: true });
  const { against, cluster } = options;
  if (cluster !== undefined && typeof cluster !== 'string') throw new InvalidArgumentError('cluster must be a string');
  const print = readPrint(options.print);
  checkCode('replay', app);
  if (against !== undefined) checkCode('the option against', against);
  if (typeof source !== 'string')
    throw new InvalidArgumentError('replay needs the path of a data directory, an archive or a backup');
  const data = await openData(source, cluster);
  try {
    const run = await replayAll(data, app, options);
    const state = run.stateOfChanges();
    if (state !== undefined) {
      const { commands, compared, calls } = run;
      return { commands, compared, ...(await tryBuild(app as DeclaredApp, state, calls, { ...options, print })) };
    }
    await checkStates(run);
    const result = { commands: run.commands, compared: run.compared, migrated: run.migrate() };
    if (result.compared > 0 || (result.commands === 0 && result.migrated)) return result;
    throw new AppTestError(
      'NOTHING_TO_COMPARE',
      result.commands === 0
        ? `the code can load ${source}, but that has no command to replay and needs no migration. ` +
            `Replay the directory of a running node`
        : `${source} records no result of its ${result.commands} commands: pass the old code as the option against`,
    );
  } finally {
    await data.close();
  }
}

/** Checks a deploy onto a log of changes. */
async function tryBuild(
  app: DeclaredApp,
  state: SnapshotSource,
  calls: UsedCalls,
  { against, sqlite, print }: ReplayOptions & { readonly print: boolean },
): Promise<Pick<ReplayResult, 'migrated' | 'migrations'>> {
  const old = typeof against === 'function' ? undefined : against;
  const options = { sqlite, now: Date.now() };
  await using next = new StateCopy(app, options);
  await next.load(state);
  const { pending, isBehind } = next.plan;
  const migrations = await migrateAndCheck(next, state);
  showReports(migrations, print);
  if (!isBehind) checkWaitingTasks(next, old);
  if (old !== undefined && pending.length > 0) {
    await using before = new StateCopy(old, options);
    await before.load(state);
    await checkOldCode(before, next, [...calls.list(), ...impliedCalls(before)], REMOVE_LATER);
  }
  return pending.length > 0 ? { migrated: true, migrations } : { migrated: false };
}

/** Begins before the snapshot if the log still has all entries, and the code still has the rules for them. */
async function replayAll(data: StoredData, app: Code, options: ReplayOptions): Promise<Run> {
  const { snapshot, isComplete, lastIndex } = data;
  if (snapshot !== undefined && isComplete) {
    try {
      return await new Run(data, app, options, undefined).until(lastIndex);
    } catch (error) {
      const cause =
        error instanceof AppTestError && error.cause instanceof AppFailedError ? error.cause.cause : undefined;
      if (!(cause instanceof AppError && cause.appCode === 'WRONG_CODE')) throw error;
    }
  }
  return new Run(data, app, options, snapshot).until(lastIndex);
}

/** If the old and the new code end with different states, finds the command by bisection. */
async function checkStates(complete: Run): Promise<void> {
  let difference = await complete.stateDifference();
  let run = complete;
  for (let equalAt = run.firstIndex; difference !== undefined && run.index - equalAt > 1; ) {
    const shorter = await run.again().until(equalAt + Math.floor((run.index - equalAt) / 2));
    const found = await shorter.stateDifference();
    if (found === undefined) equalAt = shorter.index;
    else [run, difference] = [shorter, found];
  }
  if (difference === undefined) return;
  const { lastStep: step } = run;
  const { path, values } = difference;
  throw new AppTestError(
    'REPLAY_DIFFERS',
    `${step === undefined ? 'at the start' : `at index ${step.index}, after ${describeStep(step)}`}, ` +
      `${path} was ${values[0]}, and with the new code it is ${values[1]}`,
    { difference: step && differenceAt(step) },
  );
}

/** One pass over the log, with the new code and, if it is given, with the old code. */
class Run {
  readonly calls = new UsedCalls();
  commands = 0;
  /** The index of the last applied entry. */
  index: number;
  lastStep: Step | undefined;
  readonly firstIndex: number;
  /** A new pass over the same data. */
  readonly again: () => Run;
  readonly #data: StoredData;
  readonly #base: SnapshotData | undefined;
  readonly #new: Instance;
  readonly #old: Instance | undefined;
  /**
   * Checks the old code, if supplied, to verify that it is the code that wrote the data. Otherwise checks the new
   * code.
   */
  readonly #recorded: RecordedResults;
  #violation: AppTestError | undefined;

  /** @param base the snapshot to begin with. */
  constructor(data: StoredData, app: Code, options: ReplayOptions, base: SnapshotData | undefined) {
    const { against, sqlite } = options;
    this.#data = data;
    this.#base = base;
    this.firstIndex = base?.index ?? 0;
    this.index = this.firstIndex;
    this.again = () => new Run(data, app, options, base);
    this.#new = this.#instanceOf(app, sqlite);
    this.#old = against && this.#instanceOf(against, sqlite);
    const name = against === undefined ? 'the new code' : 'the code in the option against';
    this.#recorded = new RecordedResults(this.#old ?? this.#new, name, base);
  }

  get #hasChanges(): boolean {
    return this.#new.replica?.machine.meta.base !== undefined;
  }

  get compared(): number {
    return this.#old === undefined ? this.#recorded.compared : this.commands;
  }

  async until(lastIndex: number): Promise<this> {
    const { snapshot } = this.#data;
    for (const instance of [this.#new, this.#old])
      await Promise.resolve()
        .then(() => instance?.app.install(this.#base))
        .catch(cannotRun);
    const sessions = this.#sessionsOf(this.#base);
    const cache = this.#sessionsOf(snapshot);
    for await (const batch of this.#data.entries(this.index, lastIndex)) {
      // Sessions decide which entries reach the app: a repeated command does not.
      const commands = new Map(classifyBatch(sessions, batch).commands.map((command) => [command.index, command]));
      sessions.forgo(batch.lastIndex);
      for (let index = batch.firstIndex; index <= batch.lastIndex; index++) {
        const command = commands.get(index);
        if (command !== undefined)
          this.#apply(command, cache.answered(batch.session(index), batch.sequence(index), Infinity));
        else if (!this.#hasChanges) await this.#recorded.passed(batch, index);
        if (index === snapshot?.index && !this.#hasChanges) await this.#recorded.reached(snapshot);
        this.index = index;
      }
    }
    return this;
  }

  /** Undefined unless the data has a log of changes by now. */
  stateOfChanges(): SnapshotSource | undefined {
    return this.#hasChanges ? this.#new.state() : undefined;
  }

  /** The first difference between the states of the old and the new code. */
  async stateDifference(): Promise<Difference | undefined> {
    const old = await this.#old?.stateBytes();
    const state = old && (await this.#new.stateBytes());
    return old && state && stateDifference(old, state);
  }

  /** Tries the migration as a leader does. Returns false if the data needs none. */
  migrate(): boolean {
    const { replica } = this.#new;
    this.#new.checkTasks();
    if (replica === undefined || replica.requests.status().version === replica.machine.latest.app.version) return false;
    const { machine } = replica;
    const message = findMigrationError({ machine, log: () => undefined })?.message;
    this.#throwViolation();
    if (message === undefined) return true;
    throw migrationFailed(machine.latest.app, this.#new.migrationFailure(this.index)?.error ?? message);
  }

  #apply(command: AppliedCommand, cached: ReturnType<SessionTable['answered']>): void {
    let old, applied;
    try {
      old = this.#old?.apply(command);
      applied = this.#new.apply(command);
    } catch (error) {
      this.#throwViolation();
      cannotRun(error);
    }
    this.#throwViolation();
    // Such an entry has run no code.
    if (this.#hasChanges) return;
    const { step, response } = old ?? applied;
    if (!isSameResult(response, applied.response)) throw resultDiffers(step, response, applied.response);
    this.#recorded.applied(step, response, cached);
    this.lastStep = step;
    if (isCommand(step)) this.commands++;
  }

  #sessionsOf(snapshot: SnapshotData | undefined): SessionTable {
    const table = new SessionTable(settingsOf(this.#data.configuration));
    if (snapshot !== undefined) for (const session of decodeSessions(snapshot.sessions)) table.restore(session);
    return table;
  }

  #instanceOf(code: Code, sqlite: string | undefined): Instance {
    const report = (error: AppTestError): void => void (this.#violation ??= error);
    const instance = new Instance(code, {
      workers: new Workers(code as DeclaredApp),
      log: () => undefined,
      report,
      calls: this.calls,
      sqlite,
    });
    this.#throwViolation();
    return instance;
  }

  #throwViolation(): void {
    if (this.#violation !== undefined) throw this.#violation;
  }
}
