import type { CallerOptions, RaftClient, ReadOptions } from '@lolraft/raft-client';
import { jsonCodec, type AppCodec } from '@lolraft/raft-core';
import { openClient, type ConnectOptions } from '../open-client.js';
import type { AnswerOf, App, CommandOf, QueryOf, ReadingOf } from './types.js';

type ReadArguments<Q> = undefined extends Q ? [query?: Q, options?: ReadOptions] : [query: Q, options?: ReadOptions];

/** A typed client of an app. It finds the leader, follows it, and repeats what is safe to repeat. */
export class AppClient<A extends App> implements AsyncDisposable {
  /** The Raft client below, for everything else, such as the status and the members. */
  readonly client: RaftClient;
  readonly #codec: AppCodec<CommandOf<A>, AnswerOf<A>, QueryOf<A>, ReadingOf<A>> = jsonCodec();

  constructor(client: RaftClient) {
    this.client = client;
  }

  /**
   * Sends a command, and resolves with the answer of `apply`. The command is applied once, however often it has to be
   * sent.
   * @throws {AppError} if `apply` has thrown.
   * @throws {RaftError} `outcome` says whether the command may have been applied.
   */
  async write(command: CommandOf<A>, options?: CallerOptions): Promise<AnswerOf<A>> {
    const { value } = await this.client.write(this.#codec.command.encode(command), options);
    return this.#codec.response.decode(value);
  }

  /**
   * Resolves with the answer of `query`, or with the state if the app has no `query`. The answer includes every write
   * that was answered before, unless the options ask for less.
   * @throws {RaftError}
   */
  async read(...[query, options]: ReadArguments<QueryOf<A>>): Promise<ReadingOf<A>> {
    const { value } = await this.client.read(this.#codec.query.encode(query as QueryOf<A>), options);
    return this.#codec.answer.decode(value);
  }

  /** Ends all calls and connections. */
  close(): Promise<void> {
    return this.client.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** `connect` for a class app. */
export function connectClassApp<A extends App>(
  addresses: string | readonly string[],
  options: ConnectOptions,
): AppClient<A> {
  return new AppClient(openClient(addresses, options));
}
