import type {
  AppStatus,
  CommandOptions,
  DeclaredApp,
  DeclaredClientOptions,
  Failure,
  TaskFilter,
  TaskPage,
  TaskQuery,
} from '@lolraft/app';
import {
  Caller,
  type Calls,
  combineStatus,
  type EncodedPage,
  readAsAllowed,
  TaskCalls,
  decodeResult,
  decodeFailure,
  type EncodedFailure,
  type KeyFunctions,
  MAX_FAILURES,
  type Positioned,
  type Route,
  shardKeyOfCall,
  type Watches,
  WatchStreams,
} from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import { forwarded, warnOfUnknownOptions, unwrapResponse } from '@lolraft/raft-core/internal';
import { ShardAdmin } from '../admin/shard-admin.js';
import {
  type ShardCallOptions,
  ShardClient,
  type ShardClientOptions,
  type ShardReadOptions,
} from '../client/shard-client.js';
import { NOT_HERE } from '../group/not-here.js';
import { ALL_KEYS, type KeyRange } from '../keys/key-range.js';
import { checkSharded, type AppWithKeys } from './shard-keys.js';

export interface ShardedAppClientOptions extends ShardClientOptions, Pick<DeclaredClientOptions, 'cluster' | 'node'> {}

const SHARD_CALL_OPTIONS = { timeout: true, signal: true };
const SHARD_READ_OPTIONS = { ...SHARD_CALL_OPTIONS, level: true };

/** A typed client of a declared app on shards. It calls the group of each key, and follows keys that move. */
export class ShardedAppClient<A extends DeclaredApp> implements AsyncDisposable {
  /**
   * A method for each command. The command is applied once, also if its key moves meanwhile.
   * It rejects with an `AppError` if the command throws. The `outcome` of other errors says whether it may be applied.
   */
  readonly commands: Calls<A['commands'], A['input'], ShardCallOptions & CommandOptions>;
  /** A method for each query. Its result includes all writes acknowledged before, unless `level` is weaker. */
  readonly queries: Calls<A['queries'], A['input'], ShardReadOptions>;
  /** A method for each query that yields its result now, and the latest result after each change. */
  readonly watch: Watches<A['queries'], A['input']>;
  /** The underlying client, for the shard map. */
  readonly shards: ShardClient;
  /** Splits, merges and moves shards. It closes with this client. */
  readonly admin: ShardAdmin;
  readonly #caller: Caller<string>;
  readonly #tasks = new TaskCalls<ShardReadOptions>({
    pages: (query, options) =>
      readAsAllowed((name) => this.#queryEachShard<EncodedPage>('tasks', name, options, query)),
    change: (type, key, shardKey, options) => this.#changeTask(type, key, options, shardKey),
  });

  /** Creates a client, which connects when it is first used. @throws {InvalidArgumentError} */
  constructor(sharded: AppWithKeys<A>, { cluster, node, ...options }: ShardedAppClientOptions) {
    const { app, keys } = checkSharded(sharded);
    this.shards = new ShardClient(options);
    const { transport, endpoints, directory, timeout, credential, clock } = options;
    this.admin = new ShardAdmin({ transport, endpoints, directory, timeout, credential, clock });
    this.#caller = new Caller(app, routeOver(this.shards, keys), { cluster, timeout, node });
    this.commands = this.#caller.commands as this['commands'];
    this.queries = this.#caller.queries as this['queries'];
    this.watch = this.#caller.watch as this['watch'];
  }

  /**
   * The lowest version in force on any shard, and the numbers of timers, effects and failures of all shards.
   * The shards are asked one after the other, each with the whole `timeout`. The methods for tasks do the same.
   */
  async status(options?: ShardReadOptions): Promise<AppStatus> {
    warnOfUnknownOptions('ShardedAppClient.status', options, SHARD_READ_OPTIONS);
    return (await this.#queryEachShard<AppStatus>('status', '', options)).reduce(combineStatus);
  }

  /** The oldest timers, effects and cron runs that have failed permanently, at most 100. */
  async failures(options?: ShardReadOptions): Promise<Failure[]> {
    warnOfUnknownOptions('ShardedAppClient.failures', options, SHARD_READ_OPTIONS);
    return (await readAsAllowed((name) => this.#queryEachShard<EncodedFailure[]>('failures', name, options)))
      .flat()
      .sort((a, b) => Number(a.failedAt) - Number(b.failedAt))
      .slice(0, MAX_FAILURES)
      .map(decodeFailure);
  }

  /** See `DeclaredClient.tasks`. */
  tasks(query?: TaskQuery, options?: ShardReadOptions): Promise<TaskPage> {
    warnOfUnknownOptions('ShardedAppClient.tasks', options, SHARD_READ_OPTIONS);
    return this.#tasks.list(query, options);
  }

  /** See `DeclaredClient.retry`. */
  retry(filter: TaskFilter, options?: ShardCallOptions): Promise<number>;
  retry(key: string, options?: ShardCallOptions): Promise<void>;
  retry(which: string | TaskFilter, options?: ShardCallOptions): Promise<unknown> {
    warnOfUnknownOptions('ShardedAppClient.retry', options, SHARD_CALL_OPTIONS);
    return this.#tasks.retry(which, options);
  }

  /** See `DeclaredClient.drop`. */
  drop(filter: TaskFilter, options?: ShardCallOptions): Promise<number>;
  drop(key: string, options?: ShardCallOptions): Promise<void>;
  drop(which: string | TaskFilter, options?: ShardCallOptions): Promise<unknown> {
    warnOfUnknownOptions('ShardedAppClient.drop', options, SHARD_CALL_OPTIONS);
    return this.#tasks.drop(which, options);
  }

  /** `drop` for a failure or a cron job only. @throws {AppError} `UNKNOWN_FAILURE` */
  dismiss(key: string, options?: ShardCallOptions): Promise<void> {
    warnOfUnknownOptions('ShardedAppClient.dismiss', options, SHARD_CALL_OPTIONS);
    return this.#changeTask('dismiss', key, options);
  }

  /** Ends all calls, watches and connections. */
  async close(): Promise<void> {
    this.#caller.close();
    await Promise.all([this.shards.close(), this.admin.close()]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #changeTask(
    type: 'retry' | 'dismiss' | 'drop',
    key: string,
    options: ShardCallOptions | undefined,
    known?: string,
  ): Promise<void> {
    const found =
      known === undefined ? await this.#queryEachShard<string | undefined>('locate', key, options) : [known];
    const shardKey = found.find((each) => each !== undefined);
    if (shardKey === undefined)
      throw new AppError('UNKNOWN_FAILURE', `there is no failure with the key ${JSON.stringify(key)}`);
    await this.#caller.write(type, key, undefined, shardKey, options);
  }

  async #queryEachShard<T>(
    type: 'status' | 'failures' | 'tasks' | 'locate',
    name: string,
    options: ShardReadOptions | undefined,
    query?: TaskQuery,
  ): Promise<T[]> {
    const requestOf = (range: KeyRange): Uint8Array => this.#caller.request(type, name, { ...query, ...range });
    const parts: T[] = [];
    for await (const { value } of this.shards.readRange(ALL_KEYS, requestOf, options))
      parts.push(decodeResult(value) as T);
    return parts;
  }
}

function routeOver(shards: ShardClient, keys: KeyFunctions): Route<string> {
  const streams = new WatchStreams();
  return {
    keyOf: (name, input) => shardKeyOfCall(keys, name, input),
    write: (request, key, { timeout, signal }) =>
      shards.callAt(
        key,
        async (client, _, timeLeft) => {
          const { value, index } = await client.write(request, { timeout: timeLeft, signal });
          // This throws `NOT_HERE`, so that the command follows its key.
          unwrapResponse(value);
          return { value, index, group: client };
        },
        { timeout, signal },
      ),
    read: (request, key, options) => shards.read(key, request, forwarded(options)),
    stream: (request, key, signal) => streamAt(shards, streams, request, key, signal),
  };
}

/** The results of a watch at the group that serves the key. They end when the key leaves that group. */
async function* streamAt(
  shards: ShardClient,
  streams: WatchStreams,
  query: Uint8Array,
  key: string,
  signal: AbortSignal,
): AsyncGenerator<Positioned, void, undefined> {
  const { first, results, group } = await shards.callAt(
    key,
    async (client, name) => {
      const stream = streams.results(client, name, query, signal);
      return { first: await stream.next(), results: stream, group: client };
    },
    { signal },
  );
  try {
    for (let next = first; next.done !== true; next = await results.next()) yield { ...next.value, group };
  } catch (error) {
    if (!(error instanceof AppError && error.appCode === NOT_HERE)) throw error;
  } finally {
    await results.return();
  }
}
