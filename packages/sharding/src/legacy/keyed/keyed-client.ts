import { type AppCodec, InvalidArgumentError } from '@lolraft/raft-core';
import {
  ShardClient,
  type ShardCallOptions,
  type ShardClientOptions,
  type ShardReadOptions,
} from '../../client/shard-client.js';
import { type AppLogOptions, type Warn, warnings } from '../../group/warnings.js';
import { isKeys, notKeys } from '../../keys/check-keys.js';
import { ALL_KEYS, type Key, type KeyRange, keyAfter, rangeOf } from '../../keys/key-range.js';
import { describeProblem, jsonProblem } from './json-problem.js';
import { type KeyedApp, keyedCodec, type KeyedEntries, type KeyedQuery } from './keyed-app.js';

/** The maximum number of values in one response. */
const PAGE = 1_000;

/**
 * Calls a `keyedApp`.
 * @legacy Use `shardApp` and `connect`.
 */
export class KeyedClient<C, V, R> implements AsyncDisposable {
  /** For the map of shards, and calls of other kinds. */
  readonly shards: ShardClient;
  readonly #keyOf: (command: C) => Key;
  readonly #isStrict: boolean;
  readonly #warn: Warn;
  readonly #codec: AppCodec<C, R, KeyedQuery, KeyedEntries<V>>;

  /** Uses only the app's `keyOf` and `strict`. @throws {InvalidArgumentError} */
  constructor(app: KeyedApp<C, V, R>, { log, ...options }: ShardClientOptions & AppLogOptions) {
    this.shards = new ShardClient(options);
    this.#isStrict = app.strict === true;
    this.#warn = warnings({ log });
    this.#keyOf = (command) => app.keyOf(command);
    this.#codec = keyedCodec<C, V, R>();
  }

  /**
   * Applies a command once, wherever its key is.
   * @throws {RaftError} `outcome` says whether it may have been applied.
   */
  async write(command: C, options?: ShardCallOptions): Promise<R> {
    const key = this.#keyOf(command);
    if (!isKeys(key)) throw notKeys(key);
    const problem = jsonProblem(command);
    if (problem !== undefined) {
      if (this.#isStrict) throw new InvalidArgumentError(describeProblem('the command', problem));
      this.#warn('the command', describeProblem('a command', problem));
    }
    const { value } = await this.shards.write(key, this.#codec.command.encode(command), options);
    return this.#codec.response.decode(value);
  }

  async get(key: Key, options?: ShardReadOptions): Promise<V | undefined> {
    if (!isKeys(key)) throw notKeys(key);
    const query = this.#codec.query.encode({ range: rangeOf(key), limit: 1 });
    return this.#codec.answer.decode((await this.shards.read(key, query, options)).value)[0]?.[1];
  }

  /** All entries of a range in key order, across shards. Each page of up to 1,000 is consistent in itself. */
  async *entries(
    range: KeyRange = ALL_KEYS,
    options?: ShardReadOptions,
  ): AsyncGenerator<readonly [Key, V], void, undefined> {
    for (let from: Key | undefined = range.from; from !== undefined; ) {
      const remaining: KeyRange = { from, to: range.to };
      from = undefined;
      const queryOf = (part: KeyRange): Uint8Array => this.#codec.query.encode({ range: part, limit: PAGE });
      for await (const { value } of this.shards.readRange(remaining, queryOf, options)) {
        const entries = this.#codec.answer.decode(value);
        yield* entries;
        const last = entries[PAGE - 1];
        if (last === undefined) continue;
        from = keyAfter(last[0]);
        break;
      }
    }
  }

  /** Settles all calls and ends all connections. Idempotent. */
  close(): Promise<void> {
    return this.shards.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
