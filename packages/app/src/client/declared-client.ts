import type { CallerOptions, RaftClient, ReadOptions } from '@lolraft/raft-client';
import { AppError, checkOptionNames, readAnswer, systemClock, waitFor } from '@lolraft/raft-core';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { DeclaredApp } from '../declaration.js';
import { versionOf } from '../define-app.js';
import { VERSION_PENDING } from '../errors.js';
import { encodeMessage, type Request, textOf } from '../machine/messages.js';
import { decode, encode } from '../state/codec.js';
import type { AppStatus, Failure } from '../status.js';
import { WATCH_METHOD, WATCH_SERVICE } from '../watch-protocol.js';
import { watch, type WatchOptions } from './watch.js';

/** The input of a function: that of its schema, or else its second parameter. */
type InputOf<F, I, N> = N extends keyof I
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

/** A method for each command or query. */
export type Calls<F, I, Options> = {
  readonly [N in keyof F]: Method<InputOf<F[N], I, N>, Options, Promise<ResultOf<F[N]>>>;
};

export type Watches<F, I> = {
  readonly [N in keyof F]: Method<InputOf<F[N], I, N>, WatchOptions, AsyncGenerator<ResultOf<F[N]>, void, undefined>>;
};

export interface DeclaredClientOptions {
  /** The name of the cluster. By default the name of the app. Other clusters refuse the calls. */
  readonly cluster?: string | undefined;
  /** Milliseconds for which a call waits for a deploy, unless it has a timeout of its own: 10,000. */
  readonly timeout?: number | undefined;
}

/** Milliseconds between two attempts of a call that waits for a deploy. */
const PENDING_PAUSE = 50;
const clock = systemClock();

/** A typed client of a declared app. It finds the leader, follows it, and repeats what is safe to repeat. */
export class DeclaredClient<A extends DeclaredApp> implements AsyncDisposable {
  /**
   * A method for each command. The command is applied once, however often it has to be sent.
   * It rejects with an `AppError` if the command throws. The `outcome` of other errors says whether it may be applied.
   */
  readonly commands: Calls<A['commands'], A['input'], CallerOptions>;
  /** A method for each query. Its result includes every write that was acknowledged before, unless `level` asks less. */
  readonly queries: Calls<A['queries'], A['input'], ReadOptions>;
  /** A method for each query that yields its result now, and the latest result after each change. */
  readonly watch: Watches<A['queries'], A['input']>;
  /** The Raft client below, for the status of nodes and for members. */
  readonly client: RaftClient;
  readonly #names: Pick<Request, 'app' | 'cluster' | 'version'>;
  readonly #timeout: number;
  readonly #closed = new AbortController();

  /** The new client owns `client`, and closes it. @throws {InvalidArgumentError} */
  constructor(app: A, client: RaftClient, options: DeclaredClientOptions = {}) {
    checkOptionNames('DeclaredClient', options, { cluster: true, timeout: true }, { only: true });
    const { name, version } = versionOf(app).manifest;
    this.client = client;
    this.#names = { app: name, cluster: options.cluster ?? name, version };
    this.#timeout = options.timeout ?? 10_000;
    this.commands = methods(app.commands, (each, input, given) => this.#write('call', each, input, given));
    this.queries = methods(app.queries, (each, input, given) => this.#read('query', each, input, given));
    this.watch = methods(app.queries, (each, input, given) => this.#watch(each, input, given));
  }

  /** The version in force, and the numbers of timers, effects and failures. */
  status(options?: ReadOptions): Promise<AppStatus> {
    return this.#read('status', '', undefined, options) as Promise<AppStatus>;
  }

  /** The oldest timers, effects and cron runs that have failed for good, at most 100. */
  failures(options?: ReadOptions): Promise<Failure[]> {
    return this.#read('failures', '', undefined, options) as Promise<Failure[]>;
  }

  /** Runs a failed timer, effect or cron run again, with the same key. @throws {AppError} `UNKNOWN_FAILURE` */
  async retry(key: string, options?: CallerOptions): Promise<void> {
    await this.#write('retry', key, undefined, options);
  }

  /** Forgets a failure. @throws {AppError} `UNKNOWN_FAILURE` */
  async dismiss(key: string, options?: CallerOptions): Promise<void> {
    await this.#write('dismiss', key, undefined, options);
  }

  /** Ends all calls, watches and connections. */
  close(): Promise<void> {
    this.#closed.abort();
    return this.client.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #request(type: Request['type'], name: string, input: unknown): Uint8Array {
    const { app, cluster, version } = this.#names;
    return encodeMessage(
      { type, app, cluster, version, name },
      encode(input, () => `the input of ${name}`),
    );
  }

  async #write(type: Request['type'], name: string, input: unknown, options: CallerOptions = {}): Promise<unknown> {
    const request = this.#request(type, name, input);
    return this.#call(options, async (each) => readAnswer((await this.client.write(request, each)).value));
  }

  async #read(type: Request['type'], name: string, input: unknown, options: ReadOptions = {}): Promise<unknown> {
    const request = this.#request(type, name, input);
    return this.#call(options, async (each) => (await this.client.read(request, each)).value);
  }

  /** Repeats a call that the cluster has refused because the client's version is not in force yet. */
  async #call<O extends CallerOptions>(options: O, send: (options: O) => Promise<Uint8Array>): Promise<unknown> {
    const deadline = clock.now() + (options.timeout ?? this.#timeout);
    for (let attempt = options; ; attempt = { ...options, timeout: deadline - clock.now() }) {
      try {
        return decode(textOf(await send(attempt)));
      } catch (error) {
        const isPending = error instanceof AppError && error.appCode === VERSION_PENDING;
        if (!isPending || error.outcome !== 'not_applied' || deadline - clock.now() < 4 * PENDING_PAUSE) throw error;
        await waitFor(clock, PENDING_PAUSE, options.signal);
      }
    }
  }

  #watch(name: string, input: unknown, options: WatchOptions = {}): AsyncGenerator<unknown, void, undefined> {
    const request = this.#request('query', name, input);
    const open = (signal: AbortSignal): AsyncIterable<Uint8Array> =>
      this.client.stream(WATCH_SERVICE, WATCH_METHOD, request, { signal, idempotent: true });
    return watch(open, [this.#closed.signal, options.signal], this.#timeout);
  }
}

function methods<T>(functions: object, call: (name: string, input: unknown, options?: object) => unknown): T {
  const entries = Object.keys(functions).map((name) => [
    name,
    (input: unknown, options?: object) => call(name, input, options),
  ]);
  return Object.freeze(Object.fromEntries(entries)) as T;
}
