import type { CallerOptions, ReadOptions } from '@lolraft/raft-client';
import {
  AppError,
  checkOptionNames,
  EntryTooLargeError,
  InvalidArgumentError,
  unwrapResponse,
  systemClock,
  waitFor,
  backoff,
} from '@lolraft/raft-core/client/internal';
import { idsOf } from '../declared-migrations.js';
import { droppedBySchema } from '../dropped-fields.js';
import { contentHashesOf } from '../renames.js';
import type { DeclaredApp } from '../declaration.js';
import { versionOf } from '../define-app.js';
import { VERSION_PENDING } from '../errors.js';
import {
  checkIdempotencyKey,
  decodeMessage,
  encodeMessage,
  isExtended,
  type Request,
  requestedName,
  WAIT_SUFFIX,
} from '../machine/messages.js';
import { decodeResult } from '../machine/response.js';
import { encode } from '../state/codec.js';
import { DEFAULT_FILE_LIMIT, INPUT_LIMIT } from '../state/entry-limit.js';
import { HeldCalls, type OwnNode } from './held-calls.js';
import type { Positioned } from './own-writes.js';
import { OpenWatches, type WatchOptions, type WatchSource } from './watch.js';
import { type Trace, traceOf } from '../tracing.js';

/** Sends a client's requests to its cluster. `key` is the shard key, or undefined without shards. */
export interface Route<K extends string | undefined> {
  /** The shard key of a call of a command or query. */
  keyOf(name: string, input: unknown): K;
  write(request: Uint8Array, key: K, options: CallerOptions): Promise<Positioned>;
  read(request: Uint8Array, key: K, options: ReadOptions): Promise<{ readonly value: Uint8Array }>;
  /** Opens the stream of a watch. If the stream ends, it is opened again. */
  stream(request: Uint8Array, key: K, signal: AbortSignal): AsyncIterable<Positioned>;
}

export interface DeclaredClientOptions {
  /** The name of the cluster. By default the name of the app. Other clusters refuse the calls. */
  readonly cluster?: string | undefined;
  /** How long a call without its own timeout waits for a deploy, in milliseconds. Default: 10,000. */
  readonly timeout?: number | undefined;
  /** @internal Only for the client of a node. */
  readonly node?: OwnNode | undefined;
}

/** The option that only the call of a command has. */
export interface CommandOptions {
  /**
   * 1 to 256 characters that name one action. A repeated call with this key does not run the command again, and gets
   * the first result or `AppError`. On shards, a key counts within its shard key. Default: each call is a new command.
   */
  readonly idempotencyKey?: string | undefined;
}

type CommandCallOptions = CallerOptions & CommandOptions;

/** The initial and maximum retry delay of a call that waits for a deploy. */
const BACKOFF = { min: 25, max: 400 };
const clock = systemClock();

/** The calls of a typed client, with or without shards. */
export class Caller<K extends string | undefined> {
  /** A method for each command. The client classes supply the types of this and the next two fields. */
  readonly commands: unknown;
  readonly queries: unknown;
  readonly watch: unknown;
  readonly #route: Route<K>;
  readonly #names: Pick<Request, 'app' | 'cluster' | 'version' | 'migrations' | 'sqlHash'>;
  readonly #schemas: DeclaredApp['input'];
  /** The commands whose calls have had to wait. From then on they have `Request.drops`, which costs a validation. */
  readonly #withDrops = new Set<string>();
  readonly #waits: boolean;
  readonly #timeout: number;
  readonly #held: HeldCalls | undefined;
  readonly #watches = new OpenWatches();

  /** @throws {InvalidArgumentError} if `defineApp` did not return `app`. */
  constructor(app: DeclaredApp, route: Route<K>, options: DeclaredClientOptions) {
    const { manifest, migrations, waitsForVersion, tracing } = versionOf(app);
    const { name, version } = manifest;
    this.#schemas = app.input;
    this.#route = route;
    this.#waits = waitsForVersion;
    this.#names = {
      app: name,
      cluster: options.cluster ?? name,
      version,
      migrations: idsOf(migrations),
      sqlHash: contentHashesOf(migrations).at(-1),
    };
    this.#timeout = options.timeout ?? 10_000;
    this.#held = options.node && new HeldCalls(options.node, this.#timeout);
    this.commands = methods(
      app.commands,
      COMMAND_OPTIONS,
      async (each, input, callOptions: CommandCallOptions = {}) => {
        const { idempotencyKey, ...others } = callOptions;
        checkIdempotencyKey(idempotencyKey);
        const key = route.keyOf(each, input);
        const trace = traceOf(others) ?? tracing?.current();
        const request = this.request('call', each, input, key, idempotencyKey, trace);
        const rest = this.#held?.holds(key) === true ? await this.#held.wait(key, others) : others;
        // Without `await`, the promise would take two more microtasks to settle.
        return await this.#write(request, key, rest, each);
      },
    );
    this.queries = methods(app.queries, CALL_OPTIONS, async (each, input, callOptions) =>
      this.read('query', each, input, route.keyOf(each, input), callOptions),
    );
    this.watch = methods(app.queries, CALL_OPTIONS, (each, input, callOptions) =>
      this.#watch(each, input, callOptions),
    );
  }

  /** @throws {AppError} `INVALID_VALUE` */
  request(
    type: Request['type'],
    name: string,
    input: unknown,
    key?: string,
    idempotencyKey?: string,
    trace?: Trace,
  ): Uint8Array {
    const { app, cluster, version, migrations, sqlHash } = this.#names;
    const text = encode(input, () => `the input of ${name}`, undefined, type === 'call' ? INPUT_LIMIT : undefined);
    // Any node may serve a query or a watch, so no response of the leader can ask for the dropped fields.
    const drops =
      type === 'query' && Object.hasOwn(this.#schemas, name) ? droppedBySchema(this.#schemas, name, text) : undefined;
    const data = type === 'call' || undefined;
    const header = { type, app, cluster, version, name, key, data, idempotencyKey, drops, migrations, sqlHash, trace };
    const waits = this.#waits && (type === 'call' || type === 'query');
    return encodeMessage(
      waits ? { ...header, name: name + WAIT_SUFFIX, waits } : header,
      text,
      idempotencyKey !== undefined,
    );
  }

  async write(
    type: Request['type'],
    name: string,
    input: unknown,
    key: K,
    options: CallerOptions = {},
  ): Promise<unknown> {
    return this.#write(this.request(type, name, input, key), key, options);
  }

  async #write(request: Uint8Array, key: K, options: CallerOptions, command = ''): Promise<unknown> {
    const send = async (each: CallerOptions): Promise<Uint8Array> => {
      const hasDrops = this.#withDrops.has(command);
      const response = await this.#route.write(hasDrops ? this.#addDrops(request) : request, key, each);
      const hold = this.#watches.writesOf(key)?.hold;
      if (hold !== undefined) await hold;
      this.#watches.writesOf(key)?.add(response);
      try {
        return unwrapResponse(response.value);
      } catch (error) {
        if (hasDrops || !isPending(error) || !Object.hasOwn(this.#schemas, command)) throw error;
        this.#withDrops.add(command);
        return send(each);
      }
    };
    try {
      return decodeResult(await this.#call(options, send));
    } catch (error) {
      throw error instanceof EntryTooLargeError ? withFileLimit(error) : error;
    }
  }

  #addDrops(request: Uint8Array): Uint8Array {
    const { header, input: text } = decodeMessage<Request>(request);
    const drops = droppedBySchema(this.#schemas, requestedName(header), text);
    return encodeMessage({ ...header, drops }, text, isExtended(request));
  }

  async read(type: Request['type'], name: string, input: unknown, key: K, options: ReadOptions = {}): Promise<unknown> {
    const request = this.request(type, name, input, key);
    return decodeResult(await this.#read(request, key, options, type === 'query' && !isLocal(options)));
  }

  async #read(request: Uint8Array, key: K, options: ReadOptions, mayHold: boolean): Promise<Uint8Array> {
    const rest = mayHold && this.#held?.holds(key) === true ? await this.#held.wait(key, options) : options;
    return this.#call(rest, async (each) => (await this.#route.read(request, key, each)).value);
  }

  /** Ends all watches and held calls. */
  close(): void {
    this.#held?.close();
    this.#watches.close();
  }

  /** Retries a call that the cluster has rejected because the client's version is not active yet. */
  async #call<O extends CallerOptions>(options: O, send: (options: O) => Promise<Uint8Array>): Promise<Uint8Array> {
    const deadline = clock.now() + (options.timeout ?? this.#timeout);
    let failures = 0;
    for (let attempt = options; ; attempt = { ...options, timeout: deadline - clock.now() }) {
      try {
        return await send(attempt);
      } catch (error) {
        // The last attempt gets enough time for a response, so that the caller learns the outcome.
        if (!isPending(error) || deadline - clock.now() < 2 * BACKOFF.max) throw error;
        await waitFor(clock, backoff(BACKOFF, ++failures), options.signal);
      }
    }
  }

  #watch(name: string, input: unknown, options: WatchOptions = {}): AsyncGenerator<unknown, void, undefined> {
    const key = this.#route.keyOf(name, input);
    const request = this.request('query', name, input, key);
    const source: WatchSource = {
      read: (signal) => this.#read(request, key, { signal }, true),
      stream: (signal) => this.#route.stream(request, key, signal),
    };
    return this.#watches.open(source, key, options);
  }
}

/** Adds the limit for files to the node's message, because the node does not know how an input is encoded. */
function withFileLimit(error: EntryTooLargeError): EntryTooLargeError {
  const { message, stack } = error;
  error.message = `${message}. ${DEFAULT_FILE_LIMIT}`;
  // Node prints the stack of an uncaught error, which has a copy of the message.
  if (stack !== undefined) error.stack = stack.replace(message, () => error.message);
  return error;
}

/** Whether a read is local. Such a read needs no leader, so it waits for no takeover. */
function isLocal({ level }: ReadOptions): boolean {
  return (typeof level === 'object' ? level.type : level) === 'local';
}

function isPending(error: unknown): boolean {
  return error instanceof AppError && error.appCode === VERSION_PENDING && error.outcome === 'not_applied';
}

const CALL_OPTIONS = {
  signal: true,
  timeout: true,
  level: true,
  idempotent: true,
  traceparent: true,
  tracestate: true,
};
const COMMAND_OPTIONS = { ...CALL_OPTIONS, idempotencyKey: true };

/** Checks the options of a call. Otherwise a JavaScript caller's second input would be silently dropped. */
function checkCallOptions(name: string, options: unknown, names: typeof CALL_OPTIONS): void {
  if (typeof options !== 'object' || options === null)
    throw new InvalidArgumentError(`${name} takes one input, and then options: pass several values as one object`);
  checkOptionNames<Partial<typeof CALL_OPTIONS>>(`a call of ${name}`, options, names, { only: true });
  const { timeout = 0 } = options as CallerOptions;
  if (typeof timeout !== 'number' || Number.isNaN(timeout))
    throw new InvalidArgumentError(`the timeout of ${name} must be a number of milliseconds, such as 5_000`);
}

function methods(
  functions: object,
  names: typeof CALL_OPTIONS,
  call: (name: string, input: unknown, options?: object) => unknown,
): unknown {
  const entries = Object.keys(functions).map((name) => [
    name,
    (input: unknown, options?: object) => {
      if (options !== undefined) checkCallOptions(name, options, names);
      return call(name, input, options);
    },
  ]);
  return Object.freeze(Object.fromEntries(entries));
}
