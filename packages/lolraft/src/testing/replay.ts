import type { DeclaredApp } from '@lolraft/app';
import { findMigrationError, Incidents, type MigrationReport, Workers } from '@lolraft/app/internal';
import {
  AppError,
  AppFailedError,
  type HostLimits,
  InvalidArgumentError,
  SessionTable,
  type SnapshotSource,
} from '@lolraft/raft-core';
import { classifyBatch, checkOptionNames, decodeSessions, hostLimits, settingsOf } from '@lolraft/raft-core/internal';
import { warnOnConsole } from '../open-client.js';
import { AppTestError, cannotRun } from './errors.js';
import { checkCode, Instance } from './instance.js';
import { openData, type SnapshotData, type StoredData } from './stored-data.js';
import { checkWaitingTasks, migrateAndCheck } from './deploys/check-build.js';
import { checkOldCode, impliedCalls, REMOVE_LATER } from './deploys/old-code.js';
import { readPrint, showReports } from './deploys/reports.js';
import { StateCopy } from './deploys/state-copy.js';
import { UsedCalls } from './deploys/used-calls.js';

export interface ReplayOptions {
  /** The code that has written the data. It must work on the data after the pending named migrations. */
  readonly against?: DeclaredApp | undefined;
  /** For an archive with several clusters: the name of one, or the start of its id. */
  readonly cluster?: string | undefined;
  /** For an app in SQLite: the module of the binding, `'node:sqlite'` or `'better-sqlite3'`, or its path. */
  readonly sqlite?: string | undefined;
  /** The option `limits` of the nodes. A log of calls from before 0.5.0 is checked against its `maxEntryBytes`. */
  readonly limits?: Partial<HostLimits> | undefined;
  /** Prints what each migration has done. Warnings are always printed. Default: false. */
  readonly print?: boolean | undefined;
}

export interface ReplayResult {
  /** The number of replayed commands, those of timers included. Only a log of calls from before 0.5.0 has any. */
  readonly commands: number;
  /** Whether the data had pending migrations or an older version, and was migrated. */
  readonly migrated: boolean;
  /** What each migration has done. Only data with pending named migrations has it. */
  readonly migrations?: readonly MigrationReport[];
  /** The commands of `against` that were not tried, because the data has no input for them. */
  readonly untried?: readonly string[];
}

/**
 * Loads a node's data directory, an archive or a backup file with new code, and tries the migrations. A log of calls
 * from before 0.5.0 runs through that code, and must keep the limits of a log of changes. It works on a copy, so the
 * node may be running.
 * @throws {AppTestError} `MIGRATION_FAILED`, `LIMIT_EXCEEDED`, or `NODE_FAILED` if the code cannot run on this data.
 * @throws {RaftError} if the data cannot be read.
 */
export async function replay(app: DeclaredApp, source: string, options: ReplayOptions = {}): Promise<ReplayResult> {
  const names = { against: true, cluster: true, sqlite: true, limits: true, print: true } as const;
  checkOptionNames('replay', options, names, { only: true });
  const { against, cluster } = options;
  if (cluster !== undefined && typeof cluster !== 'string') throw new InvalidArgumentError('cluster must be a string');
  const print = readPrint(options.print);
  checkCode('replay', app);
  if (against !== undefined) checkCode('the option against', against);
  if (typeof source !== 'string')
    throw new InvalidArgumentError('replay needs the path of a data directory, an archive or a backup');
  const { maxEntryBytes } = hostLimits(options.limits ?? {});
  const data = await openData(source, cluster);
  try {
    const { instance, commands, calls } = await replayAll(data, app, { sqlite: options.sqlite, maxEntryBytes });
    if (instance.replica.machine.meta.base === undefined) return { commands, migrated: trySwitch(instance) };
    return { commands, ...(await tryBuild(app, instance.state(), calls, { ...options, print })) };
  } finally {
    await data.close();
  }
}

/** Checks a deploy onto a log of changes. */
async function tryBuild(
  app: DeclaredApp,
  state: SnapshotSource,
  calls: UsedCalls,
  { against: old, sqlite, print }: ReplayOptions & { readonly print: boolean },
): Promise<Pick<ReplayResult, 'migrated' | 'migrations' | 'untried'>> {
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
    const tried = [...calls.list(), ...impliedCalls(before)];
    await checkOldCode(before, next, tried, REMOVE_LATER);
    const names = new Set(tried.flatMap(({ kind, name }) => (kind === 'command' ? name : [])));
    const untried = Object.keys(old.commands).filter((name) => !names.has(name));
    if (untried.length > 0) {
      warnOnConsole(
        `replay had no inputs for ${untried.join(', ')}, so it has not tried these commands of the older build: ` +
          'call them in a testCluster before its deploy. Only an app with privateInputs: false logs inputs',
      );
      return { migrated: true, migrations, untried };
    }
  }
  return pending.length > 0 ? { migrated: true, migrations } : { migrated: false };
}

/** Checks the upgrade of a log of calls, as its nodes do. Returns whether it needs a migration. */
function trySwitch(instance: Instance): boolean {
  const { replica } = instance;
  const { machine } = replica;
  const { name, version } = machine.latest.app;
  instance.checkTasks();
  const isPending = replica.requests.status().version !== version;
  const message = isPending ? findMigrationError({ machine, log: () => undefined })?.message : undefined;
  if (message !== undefined) {
    const cause = instance.migrationError;
    throw new AppTestError('MIGRATION_FAILED', `${name} cannot migrate to version ${version}: ${message}`, { cause });
  }
  const obstacles = replica.switchObstacles();
  if (obstacles.length > 0)
    throw new AppTestError(
      'LIMIT_EXCEEDED',
      `the log of calls of ${name} would not end on a node like this process:\n- ${obstacles.join('\n- ')}`,
    );
  return isPending;
}

interface RunOptions extends Pick<ReplayOptions, 'sqlite'> {
  readonly maxEntryBytes: number;
}

/** The result of one pass over the log. */
interface Run {
  readonly instance: Instance;
  readonly calls: UsedCalls;
  readonly commands: number;
}

/** Replays the log. It begins before the snapshot if all entries remain, and the code still has the rules for them. */
async function replayAll(data: StoredData, app: DeclaredApp, options: RunOptions): Promise<Run> {
  const { snapshot, isComplete } = data;
  if (snapshot !== undefined && isComplete) {
    try {
      return await replayFrom(undefined, data, app, options);
    } catch (error) {
      const cause =
        error instanceof AppTestError && error.cause instanceof AppFailedError ? error.cause.cause : undefined;
      if (!(cause instanceof AppError && cause.appCode === 'WRONG_CODE')) throw error;
    }
  }
  return replayFrom(snapshot, data, app, options);
}

async function replayFrom(
  base: SnapshotData | undefined,
  data: StoredData,
  app: DeclaredApp,
  options: RunOptions,
): Promise<Run> {
  const calls = new UsedCalls();
  // A replica measures the time of its calls only with the incidents of a node.
  const incidents = new Incidents(undefined);
  const instance = new Instance(app, { ...options, workers: new Workers(app), log: () => undefined, calls, incidents });
  await Promise.resolve(instance.app.install(base)).catch(cannotRun);
  const sessions = new SessionTable(settingsOf(data.configuration));
  if (base !== undefined) for (const session of decodeSessions(base.sessions)) sessions.restore(session);
  let commands = 0;
  for await (const batch of data.entries(base?.index ?? 0, data.lastIndex)) {
    // Sessions decide which entries reach the app: a repeated command does not.
    for (const command of classifyBatch(sessions, batch).commands) {
      try {
        const { kind } = instance.apply(command).step;
        // An entry with changes has run no code.
        if (instance.replica.machine.meta.base === undefined && (kind === 'command' || kind === 'timer')) commands++;
      } catch (error) {
        cannotRun(error);
      }
    }
    sessions.forgo(batch.lastIndex);
  }
  return { instance, calls, commands };
}
