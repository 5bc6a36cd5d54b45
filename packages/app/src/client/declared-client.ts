import type { CallerOptions, RaftClient, ReadOptions } from '@lolraft/raft-client';
import {
  CALLER_OPTIONS,
  checkOptionNames,
  READ_OPTIONS,
  warnOfUnknownOptions,
} from '@lolraft/raft-core/client/internal';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { DeclaredApp } from '../declaration.js';
import { type AppStatus, decodeFailure, type EncodedFailure, type Failure } from '../status.js';
import { readAsAllowed, type EncodedPage, type TaskFilter, type TaskPage, type TaskQuery } from '../task-list.js';
import { TaskCalls } from './task-calls.js';
import { Caller, type CommandOptions, type DeclaredClientOptions, type Route } from './caller.js';
import type { WatchOptions } from './watch.js';
import { type ServesWatches, WatchStreams } from './watch-streams.js';

export type { DeclaredClientOptions };

/** The input of a function: that of its schema, or else its second parameter. */
export type InputOf<F, I, N> = N extends keyof I
  ? I[N] extends StandardSchemaV1
    ? StandardSchemaV1.InferInput<I[N]>
    : never
  : F extends (state: never, ...rest: infer P) => unknown
    ? [P[0]] extends [never]
      ? undefined
      : P[0]
    : never;

type ResultOf<F> = F extends (...parameters: never) => infer R ? R : never;

type Method<Input, Options, Result> = undefined extends Input
  ? (input?: Input, options?: Options) => Result
  : (input: Input, options?: Options) => Result;

/**
 * Each command or query is a method. If the app refuses the call, it rejects with an `AppError`, and nothing has
 * changed. Its `appCode` is your own, or one of these.
 *
 * - `COMMAND_FAILED`, `QUERY_FAILED`: The function has thrown something other than an `AppError`. One node logs its
 *   stack.
 * - `TIME_LIMIT_EXCEEDED`: The call has run for too long or has nearly filled the heap. Correct it, split its work, or
 *   raise `timeLimits` of the app.
 * - `FUNCTION_SUSPENDED`: The call has not run, because it has lately exceeded its limit or blocked a node, or calls of
 *   its function have ended the node's process. Correct it, or retry after `data.seconds`.
 * - `INVALID_INPUT`: The schema has refused the input, has thrown, or is asynchronous.
 * - `INVALID_VALUE`, `INVALID_KEY`: A value or the key of a row cannot be stored. The message says which.
 * - `ASYNC_FUNCTION`: The function has returned a promise, or has built a statement without running it, or a migration
 *   has created a promise.
 * - `VERSION_PENDING`: The call has timed out while it waited for a deploy. Finish the deploy, and retry.
 * - `CHANGES_TOO_LARGE`: The changes and the result of the command exceed one entry of the log. Split the work over
 *   several commands, or do it in a migration.
 * - `MIGRATION_FAILED`: A named migration has failed, and has changed nothing. Correct it, or roll back.
 * - `SQLITE_CONSTRAINT`, `SQLITE_ERROR`: A statement breaks a constraint, or is wrong. Other result codes of SQLite
 *   have the same prefix. `extendedCode(error)` of `@lolraft/app-sqlite` says which kind of constraint.
 * - `SQL_REFUSED`: The statement is unsafe, or would make nodes differ. The message says why.
 * - `ROW_COUNT_DIFFERS`: The SQL of `raftctl app sql` would change another number of rows than was confirmed. Run
 *   it again.
 * - `IDEMPOTENCY_KEY_REUSED`: The idempotency key was used with another command or input.
 * - `MEMORY_FULL`: The state has reached its memory limit, and the command would add to it. Delete data, or give all
 *   nodes a larger heap. Then retry, also with the same idempotency key.
 * - `TOO_MANY_KEYS`: The results of idempotency keys have reached their limit. Retry when some have expired.
 * - `OTHER_SHARD`: On shards, the call has used a row outside of its shard key.
 * - `KEY_TOO_LARGE`: On shards, the rows or the timers and effects of one shard key would exceed their limit.
 * - `OUTSIDE_COMMAND`: A query has tried to change a table, or the state or context was used after its command.
 * - `UNKNOWN_COMMAND`, `UNKNOWN_QUERY`, `UNKNOWN_EFFECT`: The code in force has no such name.
 * - `UNKNOWN_FAILURE`: No failed timer or effect has this key.
 * - `UNKNOWN_TASK`: `drop` has found no timer, effect or cron job with this key.
 * - `INVALID_TIMER`: The delay or date of a timer is invalid.
 * - `WRONG_APP`, `WRONG_CLUSTER`: The client has reached another app or cluster. Check its addresses.
 * - `WRONG_CODE`: A node stops with this cause if its code cannot apply the log. The message says which version it
 *   needs.
 */
export type Calls<F, I, Options> = {
  readonly [N in keyof F]: Method<InputOf<F[N], I, N>, Options, Promise<ResultOf<F[N]>>>;
};

export type Watches<F, I> = {
  readonly [N in keyof F]: Method<InputOf<F[N], I, N>, WatchOptions, AsyncGenerator<ResultOf<F[N]>, void, undefined>>;
};

/** A typed client of a declared app. It finds and follows the leader, and retries calls if that is safe. */
export class DeclaredClient<A extends DeclaredApp> implements AsyncDisposable {
  /**
   * A method for each command. The command is applied once, however often it has to be sent.
   * It rejects with an `AppError` if the command throws. The `outcome` of other errors says whether it may be applied.
   */
  readonly commands: Calls<A['commands'], A['input'], CallerOptions & CommandOptions>;
  /** A method for each query. Its result includes all previously acknowledged writes, unless `level` is weaker. */
  readonly queries: Calls<A['queries'], A['input'], ReadOptions>;
  /** A method for each query that yields its result now, and the latest result after each change. */
  readonly watch: Watches<A['queries'], A['input']>;
  /** The underlying Raft client, for node status and membership. */
  readonly client: RaftClient;
  readonly #caller: Caller<undefined>;
  readonly #tasks = new TaskCalls<ReadOptions>({
    pages: async (query, options) => [
      (await readAsAllowed((name) => this.#caller.read('tasks', name, query, undefined, options))) as EncodedPage,
    ],
    change: (type, key, _, options) => this.#caller.write(type, key, undefined, undefined, options),
  });

  /** The new client owns `client`, and closes it. @throws {InvalidArgumentError} */
  constructor(app: A, client: RaftClient, options: DeclaredClientOptions = {}) {
    checkOptionNames('DeclaredClient', options, { cluster: true, timeout: true, node: true }, { only: true });
    this.client = client;
    this.#caller = new Caller(app, routeOver(client), options);
    this.commands = this.#caller.commands as this['commands'];
    this.queries = this.#caller.queries as this['queries'];
    this.watch = this.#caller.watch as this['watch'];
  }

  /** The version in force, and the numbers of timers, effects and failures. */
  status(options?: ReadOptions): Promise<AppStatus> {
    warnOfUnknownOptions('DeclaredClient.status', options, READ_OPTIONS);
    return this.#caller.read('status', '', undefined, undefined, options) as Promise<AppStatus>;
  }

  /** The oldest timers, effects and cron runs that have failed permanently, at most 100. */
  async failures(options?: ReadOptions): Promise<Failure[]> {
    warnOfUnknownOptions('DeclaredClient.failures', options, READ_OPTIONS);
    const failures = await readAsAllowed((name) => this.#caller.read('failures', name, undefined, undefined, options));
    return (failures as EncodedFailure[]).map(decodeFailure);
  }

  /** One page of the pending and failed timers, effects and cron runs. @throws {InvalidArgumentError} */
  tasks(query?: TaskQuery, options?: ReadOptions): Promise<TaskPage> {
    warnOfUnknownOptions('DeclaredClient.tasks', options, READ_OPTIONS);
    return this.#tasks.list(query, options);
  }

  /** Retries all tasks that match, one write each. `timeout` applies to each. Resolves with their number. */
  retry(filter: TaskFilter, options?: CallerOptions): Promise<number>;
  /** Runs a task now that has failed or waits for a retry, with the same key. @throws {AppError} `UNKNOWN_FAILURE` */
  retry(key: string, options?: CallerOptions): Promise<void>;
  retry(which: string | TaskFilter, options?: CallerOptions): Promise<unknown> {
    warnOfUnknownOptions('DeclaredClient.retry', options, CALLER_OPTIONS);
    return this.#tasks.retry(which, options);
  }

  /** Deletes all tasks that match, one write each. `timeout` applies to each. Resolves with their number. */
  drop(filter: TaskFilter, options?: CallerOptions): Promise<number>;
  /**
   * Deletes a pending or failed task. The signal of its running handler fires. A leader that has a dropped cron job
   * schedules it again from now on.
   * @throws {AppError} `UNKNOWN_TASK`
   */
  drop(key: string, options?: CallerOptions): Promise<void>;
  drop(which: string | TaskFilter, options?: CallerOptions): Promise<unknown> {
    warnOfUnknownOptions('DeclaredClient.drop', options, CALLER_OPTIONS);
    return this.#tasks.drop(which, options);
  }

  /** `drop` for a failure or a cron job only. @throws {AppError} `UNKNOWN_FAILURE` */
  async dismiss(key: string, options?: CallerOptions): Promise<void> {
    warnOfUnknownOptions('DeclaredClient.dismiss', options, CALLER_OPTIONS);
    await this.#caller.write('dismiss', key, undefined, undefined, options);
  }

  /** Ends all calls, watches and connections. */
  close(): Promise<void> {
    this.#caller.close();
    return this.client.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function routeOver(client: RaftClient & Partial<ServesWatches>): Route<undefined> {
  const streams = new WatchStreams();
  return {
    keyOf: () => undefined,
    write: (request, _, options) => client.write(request, options),
    read: (request, _, options) => client.read(request, options),
    stream: (request, _, signal) =>
      client.watchResults?.(request, signal) ?? streams.results(client, '', request, signal),
  };
}
