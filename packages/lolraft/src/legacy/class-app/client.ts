import type { CallerOptions, RaftClient, ReadOptions } from '@lolraft/raft-client';
import { CALLER_OPTIONS, warnOfUnknownOptions } from '@lolraft/raft-core/client/internal';
import { openClient, type CheckedConnectOptions, warnOnConsole } from '../../open-client.js';
import { decodeQueryResult, decodeResponse, encodeRequest } from './client-codec.js';
import type { AnswerOf, App, CommandOf, QueryOf, ReadingOf } from './types.js';
import { rateLimited, type Warn } from './warnings.js';

type ReadArguments<Q> = undefined extends Q ? [query?: Q, options?: ReadOptions] : [query: Q, options?: ReadOptions];

/**
 * A typed client of an app. It finds and follows the leader, and retries calls if that is safe.
 * @legacy Use `defineApp` and `DeclaredClient`.
 */
export class AppClient<A extends App> implements AsyncDisposable {
  /** The underlying Raft client, for other operations such as status and membership. */
  readonly client: RaftClient;
  readonly #warn: Warn;

  /** @param log gets warnings; by default they go to standard error. */
  constructor(client: RaftClient, log: (line: string) => void = warnOnConsole) {
    this.#warn = rateLimited(log);
    this.client = client;
  }

  /**
   * Sends a command, and resolves with the result of `apply`. The command is applied once, however often it has to be
   * sent.
   * @throws {InvalidArgumentError} if JSON would lose a part of the command, such as a Map or NaN.
   * @throws {AppError} if `apply` has thrown. The outcome is `unknown` unless it has thrown an `AppError`.
   * @throws {RaftError} `outcome` says whether the command may have been applied.
   */
  async write(command: CommandOf<A>, options?: CallerOptions): Promise<AnswerOf<A>> {
    warnOfUnknownOptions('AppClient.write', options, CALLER_OPTIONS);
    const { value } = await this.client.write(encodeRequest('command', command, this.#warn), options);
    return decodeResponse(value) as AnswerOf<A>;
  }

  /**
   * Resolves with the result of `query`, or with the state if the app has no `query`. The result includes every
   * previously acknowledged write, unless the options select a weaker level.
   * @throws {RaftError}
   */
  async read(...[query, options]: ReadArguments<QueryOf<A>>): Promise<ReadingOf<A>> {
    const { value } = await this.client.read(encodeRequest('query', query, this.#warn), options);
    return decodeQueryResult(value) as ReadingOf<A>;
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
  options: CheckedConnectOptions,
): AppClient<A> {
  return new AppClient(openClient(addresses, options), options.log);
}
