import { type Background, type DeclaredApp, DeclaredClient } from '@lolraft/app';
import { isDeclaredApp, type KeyFunctions, type MigrationReport, queueOf, refuseLead } from '@lolraft/app/internal';
import { InvalidArgumentError, type OptionsInput } from '@lolraft/raft-core';
import { aLog, readLog, toMilliseconds, checkOptionNames, type OptionNames } from '@lolraft/raft-core/internal';
import { parseDate } from '@lolraft/node/internal';
import { type GroupContext, isFactory, type RaftAppFactory } from '../raft-app/factory.js';
import { type AppWithKeys, isShardedApp, noSqlite } from '../sharded-app/sharded-app.js';
import { Cluster, type ClusterSettings } from './cluster.js';
import { ClusterClient } from './cluster-client.js';
import { readPrint } from './deploys/reports.js';
import { checkCode } from './instance.js';
import { type RaftAppTestCluster, startRaftAppCluster } from './raft-app/test-cluster.js';
import { warnOnConsole } from '../open-client.js';

export interface TestClusterOptions {
  /** The initial date. A number is in milliseconds since 1970. Default: 2030-01-01T00:00:00Z. */
  readonly now?: Date | number | undefined;
  /** The seed for the context's `random()` and `uuid()`. Their values may change with lol's version. Default: 0. */
  readonly seed?: number | string | undefined;
  /** Real time that one call may take, including its handlers. Default: `'4s'`. */
  readonly timeout?: number | undefined;
  /** Gets the log lines of the app on all nodes. Default: they are dropped. */
  readonly log?: ((line: string) => void) | undefined;
  /** For an app in SQLite: the module of the binding, `'node:sqlite'` or `'better-sqlite3'`, or its path. */
  readonly sqlite?: string | undefined;
}

export interface DeployOptions {
  /**
   * False says that all nodes stop for this deploy, so the previous build need not work on the migrated data.
   * Default: true.
   */
  readonly rolling?: boolean | undefined;
  /** Prints what each migration has done. Warnings are always printed. Default: false. */
  readonly print?: boolean | undefined;
}

type ClusterFor<A> = unknown extends A
  ? TestCluster<A & DeclaredApp>
  : A extends AppWithKeys<infer Declared>
    ? ShardedTestCluster<Declared>
    : TestCluster<A & DeclaredApp>;

const OPTIONS: OptionNames<TestClusterOptions> = { now: true, seed: true, timeout: true, log: true, sqlite: true };
const DEFAULT_NOW = Date.UTC(2030, 0, 1);
/** This timeout is below the 5 seconds after which Vitest and Jest end a test, so that the user sees the reason. */
const DEFAULT_TIMEOUT = 4_000;
const MAX_TIMEOUT = 2 ** 31 - 1;

/**
 * Starts three nodes in memory, with a clock that only `advance` moves.
 *
 * A write resolves when the effects and timers that are due have run. Then one node has restarted from a snapshot,
 * another has replayed its log, and all three were compared. The write rejects with an `AppTestError` if they differ.
 * @throws {InvalidArgumentError | AppTestError}
 */
export function testCluster<A extends DeclaredApp>(
  app: A,
  options?: OptionsInput<TestClusterOptions>,
): Promise<TestCluster<A>>;
/** Starts a test cluster of a sharded app. The rules of shards apply, and one node moves its keys after each write. */
export function testCluster<A extends DeclaredApp>(
  app: AppWithKeys<A>,
  options?: OptionsInput<Omit<TestClusterOptions, 'sqlite'>>,
): Promise<ShardedTestCluster<A>>;
/**
 * Starts a test cluster from the factory of a `RaftApp`, as `start` takes it. After each call, the three nodes are
 * compared with each other, and with an instance that has installed a snapshot.
 */
export function testCluster<C = Uint8Array, R = Uint8Array, Q = C, A = R>(
  app: RaftAppFactory<C, R, Q, A, GroupContext>,
  options?: OptionsInput<Pick<TestClusterOptions, 'timeout'>>,
): Promise<RaftAppTestCluster<C, R, Q, A>>;
/** The compiler explains only the last overload. This one fits each kind of app, so it names the wrong option. */
export function testCluster<A>(
  app: A extends DeclaredApp | AppWithKeys ? A : DeclaredApp,
  options?: unknown extends A
    ? TestClusterOptions
    : OptionsInput<A extends AppWithKeys ? Omit<TestClusterOptions, 'sqlite'> : TestClusterOptions>,
): Promise<ClusterFor<A>>;
export async function testCluster(
  app: DeclaredApp | AppWithKeys | RaftAppFactory<unknown, unknown, unknown, unknown, GroupContext>,
  options: OptionsInput<TestClusterOptions> = {},
): Promise<TestCluster<DeclaredApp> | ShardedTestCluster<DeclaredApp> | RaftAppTestCluster<unknown, unknown>> {
  if (isFactory(app)) {
    checkOptionNames<Pick<TestClusterOptions, 'timeout'>>(
      'testCluster of a RaftApp',
      options as object,
      { timeout: true },
      { only: true },
    );
    return await startRaftAppCluster(app, settingsOf(options).timeout);
  }
  return await startDeclared(app as DeclaredApp | AppWithKeys, options);
}

async function startDeclared(
  app: DeclaredApp | AppWithKeys,
  options: OptionsInput<TestClusterOptions>,
): Promise<TestCluster<DeclaredApp> | ShardedTestCluster<DeclaredApp>> {
  const { app: code, keys } = isShardedApp(app) ? app : { app, keys: undefined };
  if (keys !== undefined && options.sqlite !== undefined) throw noSqlite();
  checkCode('testCluster', code);
  const cluster = new Cluster(code, settingsOf(options), keys !== undefined);
  await cluster.start();
  return new TestCluster(code, cluster, keys);
}

function settingsOf(options: OptionsInput<TestClusterOptions>): ClusterSettings {
  checkOptionNames('testCluster', options, OPTIONS, { only: true });
  const { now: date = DEFAULT_NOW, seed = 0, timeout: time = DEFAULT_TIMEOUT, log: logger = () => undefined } = options;
  const now = typeof date === 'string' ? parseDate(date, 'now') : date;
  const timeout = toMilliseconds(time, 'timeout');
  if (!isDate(Number(now)))
    throw new InvalidArgumentError(`now must be a Date, or milliseconds since 1970, not ${String(now)}`);
  if (typeof seed !== 'number' && typeof seed !== 'string')
    throw new InvalidArgumentError('seed must be a number or a string');
  if (!Number.isInteger(timeout) || timeout < 1 || timeout > MAX_TIMEOUT)
    throw new InvalidArgumentError(`timeout must be an integer from 1 to ${MAX_TIMEOUT}, not ${timeout}`);
  const log = typeof logger === 'function' ? logger : readLog(aLog(logger, 'log', warnOnConsole), warnOnConsole);
  return { now: Number(now), seed: String(seed), timeout, log, sqlite: options.sqlite };
}

function isDate(milliseconds: number): boolean {
  return new Date(milliseconds).getTime() === milliseconds;
}

async function deploy<B extends DeclaredApp>(
  cluster: Cluster,
  code: B | AppWithKeys<B>,
  options: DeployOptions = {},
): Promise<TestCluster<B>> {
  checkOptionNames('deploy', options, { rolling: true, print: true }, { only: true });
  const { rolling = true } = options;
  if (typeof rolling !== 'boolean') throw new InvalidArgumentError('rolling must be true or false');
  const print = readPrint(options.print);
  if (isShardedApp(code) !== cluster.isSharded)
    throw new InvalidArgumentError(
      cluster.isSharded
        ? 'this cluster has shards, so deploy needs the result of shardApp'
        : 'a deploy cannot add shards: an app gets them by the restore of its backup',
    );
  const { app, keys } = isShardedApp(code) ? code : { app: code, keys: undefined };
  if (!isDeclaredApp(app)) throw new InvalidArgumentError('deploy needs the result of defineApp');
  return new TestCluster(app, cluster, keys, await cluster.deploy(app, { rolling, print }));
}

/**
 * A declared app on three nodes in memory, with the methods of a node. `handle`, `cron` and `lead` count for all nodes.
 * A second `handle` or `cron` with the same name replaces the first.
 */
export class TestCluster<A extends DeclaredApp> extends DeclaredClient<A> implements Background<A> {
  /** What each migration has done in the `deploy` that has returned this object. */
  readonly migrations: readonly MigrationReport[];
  readonly #cluster: Cluster;

  readonly handle: Background<A>['handle'] = (name, handler, options) => {
    const { workers } = this.#cluster;
    workers.handlers.delete(queueOf({ kind: 'effect', name }));
    workers.handle(name, this.#cluster.tracked(`the handler of ${name}`, handler as () => unknown), options);
  };

  readonly cron: Background<A>['cron'] = (name, pattern, job, options) => {
    const { workers } = this.#cluster;
    workers.handlers.delete(queueOf({ kind: 'cron', name }));
    workers.cron(name, pattern, this.#cluster.tracked(`the cron job ${name}`, job), options);
  };

  readonly lead: Background<A>['lead'] = (work) => {
    if (this.#cluster.isSharded) refuseLead();
    this.#cluster.workers.lead(this.#cluster.inBackground(work));
  };

  /** @internal Use `testCluster`. */
  constructor(app: A, cluster: Cluster, keys?: KeyFunctions, migrations: readonly MigrationReport[] = []) {
    super(app, new ClusterClient(cluster, keys), { cluster: cluster.name });
    this.migrations = migrations;
    this.#cluster = cluster;
    cluster.clients.add({ close: () => super.close() });
  }

  /** The date that the next command gets. */
  get now(): Date {
    return new Date(this.#cluster.clock.date());
  }

  /**
   * Moves the clock. The timers, retries and cron runs that fall due run in order, each at its own date. Resolves when
   * they have ended. `advance(0)` waits for the work that is due now.
   * @throws {AppTestError}
   */
  async advance(time: number | string): Promise<void> {
    const milliseconds = toMilliseconds(time, 'advance');
    if (!Number.isInteger(milliseconds) || milliseconds < 0 || !isDate(this.#cluster.clock.date() + milliseconds))
      throw new InvalidArgumentError(`advance needs milliseconds as a non-negative integer, not ${milliseconds}`);
    await this.#cluster.advance(milliseconds);
  }

  /**
   * Restarts the nodes one by one with new code, and waits until it takes effect. Handlers stay registered.
   * It first repeats the test's calls with the previous build on migrated copies.
   * @returns the same cluster with the types of the new code. This object remains usable as a client with the old
   * code.
   * @throws {AppTestError} such as `MIGRATION_FAILED`, also for another `version`. The cluster then runs the old code.
   */
  deploy<B extends DeclaredApp>(app: B, options?: DeployOptions): Promise<TestCluster<B>> {
    return deploy(this.#cluster, app, options);
  }

  /** Stops the nodes, and ends all watches. A cluster that is not closed does not keep the process alive. */
  override close(): Promise<void> {
    return this.#cluster.close();
  }
}

/** A sharded app on three nodes in memory. */
export interface ShardedTestCluster<A extends DeclaredApp> extends Omit<TestCluster<A>, 'lead' | 'deploy' | 'client'> {
  /** As `TestCluster.deploy`, for the result of `shardApp`. */
  deploy<B extends DeclaredApp>(app: AppWithKeys<B>, options?: DeployOptions): Promise<ShardedTestCluster<B>>;
}
