import { InvalidArgumentError } from '@lolraft/raft-core';
import {
  type Key,
  type KeyRange,
  type ShardCallOptions,
  ShardClient,
  type ShardClientOptions,
  type ShardReadOptions,
} from '@lolraft/sharding';
import type { KeyedApp } from './app.js';
import { keyedCodec } from './codec.js';
import { describeProblem, jsonProblem } from './json-problem.js';

/** The maximum number of values in one response. */
const PAGE = 1_000;

const keyAfter = (key: Key): Key => `${key}\0`;

/** Calls a `keyedApp`. */
export class KeyedClient<C, V, R> implements AsyncDisposable {
  /** The underlying client, for the map of shards and for calls of other kinds. */
  readonly shards: ShardClient;
  readonly #keyOf: (command: C) => Key;
  readonly #codec = keyedCodec<C, V, R>();

  /** Uses only the app's `keyOf`. @throws {InvalidArgumentError} */
  constructor(app: KeyedApp<C, V, R>, options: ShardClientOptions) {
    this.shards = new ShardClient(options);
    this.#keyOf = (command) => app.keyOf(command);
  }

  /**
   * Applies a command once, wherever its key is.
   * @throws {RaftError} `outcome` says whether it may have been applied.
   */
  async write(command: C, options?: ShardCallOptions): Promise<R> {
    const problem = jsonProblem(command);
    if (problem !== undefined) throw new InvalidArgumentError(describeProblem('the command', problem));
    const payload = this.#codec.command.encode({ command, isStrict: true });
    const { value } = await this.shards.write(this.#keyOf(command), payload, options);
    return this.#codec.response.decode(value);
  }

  async get(key: Key, options?: ShardReadOptions): Promise<V | undefined> {
    const query = this.#codec.query.encode({ range: { from: key, to: keyAfter(key) }, limit: 1 });
    return this.#codec.answer.decode((await this.shards.read(key, query, options)).value)[0]?.[1];
  }

  /** All entries of a range in key order, across shards. Each page of up to 1,000 is consistent in itself. */
  async *entries(
    range: KeyRange = { from: '' },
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
