import type { AppStatus, DeclaredApp, DeclaredClientOptions, Failure } from '@lolraft/app';
import {
  Caller,
  type Calls,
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
import { AppError, unwrapResponse } from '@lolraft/raft-core';
import { forwarded, warnOfUnknownOptions } from '@lolraft/raft-core/internal';
import { ShardAdmin } from '../admin/shard-admin.js';
import {
  type ShardCallOptions,
  ShardClient,
  type ShardClientOptions,
  type ShardReadOptions,
} from '../client/shard-client.js';
import { NOT_HERE } from '../group/not-here.js';
import { ALL_KEYS, type KeyRange } from '../keys/key-range.js';
import { combineStatus } from './app-status.js';
import { checkSharded, type AppWithKeys } from './shard-keys.js';

export interface ShardedAppClientOptions extends ShardClientOptions, Pick<DeclaredClientOptions, 'cluster'> {}

const SHARD_CALL_OPTIONS = { timeout: true, signal: true };
const SHARD_READ_OPTIONS = { ...SHARD_CALL_OPTIONS, level: true };

/** A typed client of a declared app on shards. It calls the group of each key, and follows keys that move. */
export class ShardedAppClient<A extends DeclaredApp> implements AsyncDisposable {
  /**
   * A method for each command. The command is applied once, also if its key moves meanwhile.
   * It rejects with an `AppError` if the command throws. The `outcome` of other errors says whether it may be applied.
   */
  readonly commands: Calls<A['commands'], A['input'], ShardCallOptions>;
  /** A method for each query. Its result includes all writes acknowledged before, unless `level` is weaker. */
  readonly queries: Calls<A['queries'], A['input'], ShardReadOptions>;
  /** A method for each query that yields its result now, and the latest result after each change. */
  readonly watch: Watches<A['queries'], A['input']>;
  /** The underlying client, for the shard map. */
  readonly shards: ShardClient;
  /** Splits, merges and moves shards. It closes with this client. */
  readonly admin: ShardAdmin;
  readonly #caller: Caller<string>;

  /** Connects when it is first used. @throws {InvalidArgumentError} */
  constructor(sharded: AppWithKeys<A>, { cluster, ...options }: ShardedAppClientOptions) {
    const { app, keys } = checkSharded(sharded);
    this.shards = new ShardClient(options);
    const { transport, endpoints, directory, timeout, credential, clock } = options;
    this.admin = new ShardAdmin({ transport, endpoints, directory, timeout, credential, clock });
    this.#caller = new Caller(app, routeOver(this.shards, keys), { cluster, timeout });
    this.commands = this.#caller.commands as this['commands'];
    this.queries = this.#caller.queries as this['queries'];
    this.watch = this.#caller.watch as this['watch'];
  }

  /**
   * The lowest version in force on any shard, and the numbers of timers, effects and failures of all shards.
   * The shards are asked one after the other, each with the whole `timeout`. The next three methods do the same.
   */
  async status(options?: ShardReadOptions): Promise<AppStatus> {
    warnOfUnknownOptions('ShardedAppClient.status', options, SHARD_READ_OPTIONS);
    const parts: AppStatus[] = [];
    for await (const part of this.#queryEachShard<AppStatus>('status', '', options)) parts.push(part);
    return parts.reduce(combineStatus);
  }

  /** The oldest timers, effects and cron runs that have failed permanently, at most 100. */
  async failures(options?: ShardReadOptions): Promise<Failure[]> {
    warnOfUnknownOptions('ShardedAppClient.failures', options, SHARD_READ_OPTIONS);
    let oldest: Failure[] = [];
    for await (const part of this.#queryEachShard<EncodedFailure[]>('failures', '', options))
      oldest = [...oldest, ...part.map(decodeFailure)]
        .sort((a, b) => Number(a.failedAt) - Number(b.failedAt))
        .slice(0, MAX_FAILURES);
    return oldest;
  }

  /** Runs a failed timer, effect or cron run again, with the same key. @throws {AppError} `UNKNOWN_FAILURE` */
  retry(key: string, options?: ShardCallOptions): Promise<void> {
    warnOfUnknownOptions('ShardedAppClient.retry', options, SHARD_CALL_OPTIONS);
    return this.#changeFailure('retry', key, options);
  }

  /** Forgets a failure. @throws {AppError} `UNKNOWN_FAILURE` */
  dismiss(key: string, options?: ShardCallOptions): Promise<void> {
    warnOfUnknownOptions('ShardedAppClient.dismiss', options, SHARD_CALL_OPTIONS);
    return this.#changeFailure('dismiss', key, options);
  }

  /** Ends all calls, watches and connections. */
  async close(): Promise<void> {
    this.#caller.close();
    await Promise.all([this.shards.close(), this.admin.close()]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #changeFailure(type: 'retry' | 'dismiss', failure: string, options: ShardCallOptions = {}): Promise<void> {
    for await (const shardKey of this.#queryEachShard<string | undefined>('locate', failure, options)) {
      if (shardKey === undefined) continue;
      await this.#caller.write(type, failure, undefined, shardKey, options);
      return;
    }
    throw new AppError('UNKNOWN_FAILURE', `there is no failure with the key ${JSON.stringify(failure)}`);
  }

  async *#queryEachShard<T>(
    type: 'status' | 'failures' | 'locate',
    name: string,
    options: ShardReadOptions | undefined,
  ): AsyncGenerator<T, void, undefined> {
    const requestOf = (range: KeyRange): Uint8Array => this.#caller.request(type, name, range);
    for await (const { value } of this.shards.readRange(ALL_KEYS, requestOf, options)) yield decodeResult(value) as T;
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
