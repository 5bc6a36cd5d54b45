import type {
  AppCodec,
  ChangedMembership,
  Feed,
  FeedItem,
  FollowOptions,
  WatchedResult,
  WatchQueryOptions,
  WriteResult,
} from '@lolraft/raft-core';
import {
  CALLER_OPTIONS,
  decodeCommands,
  decodeResults,
  forwarded,
  warnOfUnknownOptions,
} from '@lolraft/raft-core/client/internal';
import type { CallerOptions } from './calls/calls.js';
import type { RaftClient, ReadOptions } from './raft-client.js';

/** Calls a `RaftApp` in the types of its codec. It finds and follows the leader, and retries calls if that is safe. */
export class RaftAppClient<C, R, Q = C, A = R> implements AsyncDisposable {
  /** The underlying Raft client, for other operations such as services, status and membership. */
  readonly client: RaftClient;
  readonly #codec: AppCodec<C, R, Q, A>;

  /** @param codec `jsonCodec`, or the `codec` of the app: that of `typedApp` also decodes an `AppError`. */
  constructor(client: RaftClient, codec: AppCodec<C, R, Q, A>) {
    this.client = client;
    this.#codec = codec;
  }

  /**
   * Resolves with the command's index and response. It is applied once, however often it has to be sent.
   * @throws {AppError} if a `typedApp` refuses the command.
   * @throws {RaftError} `outcome` says whether the command may have been applied.
   */
  async write(command: C, options?: CallerOptions): Promise<WriteResult<R>> {
    warnOfUnknownOptions('RaftAppClient.write', options, CALLER_OPTIONS);
    // The unknown option `acknowledge` would leave no response to decode.
    const known = options && { ...forwarded(options), acknowledge: 'apply' as const };
    const { index, value } = await this.client.write(this.#codec.command.encode(command), known);
    return { index, value: this.#codec.response.decode(value) };
  }

  /**
   * Resolves with the result of `query`. It includes every acknowledged write, unless you select a weaker level.
   * @throws {RaftError}
   */
  async read(query: Q, options?: ReadOptions): Promise<A> {
    const { value } = await this.client.read(this.#codec.query.encode(query), options);
    return this.#codec.answer.decode(value);
  }

  /** See `RaftClient.raiseAppVersion`. */
  raiseAppVersion(version: number, options?: CallerOptions): Promise<ChangedMembership> {
    return this.client.raiseAppVersion(version, options);
  }

  /** See `RaftClient.follow`. */
  follow(options?: FollowOptions): Feed<FeedItem<C>> {
    return decodeCommands(this.client.follow(options), this.#codec.command);
  }

  /** See `RaftClient.watch`. */
  watch(query: Q, options?: WatchQueryOptions): Feed<WatchedResult<A>> {
    return decodeResults(this.client.watch(this.#codec.query.encode(query), options), this.#codec.answer);
  }

  /**
   * The client of another group with the same codec, on the same connections. It closes only with this client.
   * @throws {InvalidArgumentError} if `id` is no valid id of a group.
   */
  group(id: string): RaftAppClient<C, R, Q, A>;
  /** The client of another group whose app has other types, on the same connections. */
  group<C2, R2, Q2, A2>(id: string, codec: AppCodec<C2, R2, Q2, A2>): RaftAppClient<C2, R2, Q2, A2>;
  group(id: string, codec: AppCodec<C, R, Q, A> = this.#codec): RaftAppClient<C, R, Q, A> {
    return new RaftAppClient(this.client.group(id), codec);
  }

  /** Ends all calls and connections. */
  close(): Promise<void> {
    return this.client.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
