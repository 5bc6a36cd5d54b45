import type { Answer, RaftClient, ReadOptions } from '@lolraft/raft-client';
import { GROUP_CLIENT_OPTIONS } from '@lolraft/raft-client/internal';
import {
  AbortedError,
  AppError,
  type Clock,
  DeadlineExceededError,
  type ErrorCode,
  groupId,
  GroupNotFoundError,
  RaftError,
  systemClock,
} from '@lolraft/raft-core';
import {
  backoff,
  copyForCall,
  timeoutError,
  onAbort,
  forwarded,
  warnOfUnknownOptions,
  unwrapResponse,
  waitFor,
} from '@lolraft/raft-core/internal';
import { type ShardMap, type ShardRange, shardsOf, shardsWith } from '../directory/shard-map.js';
import { GROUP_ELSEWHERE, NOT_HERE } from '../group/not-here.js';
import { type Key, type KeyRange, type Keys, rangesOf } from '../keys/key-range.js';
import { withRelay } from '../relay/relay-transport.js';
import { DirectoryClient, type DirectoryClientOptions } from './directory-client.js';
import { CrossShardError } from './errors.js';
import { GroupClients, type GroupClientOptions } from './group-clients.js';
import { MovedHosts } from './moved-hosts.js';
import { oneCluster } from './one-cluster.js';

export interface ShardClientOptions extends GroupClientOptions, Pick<DirectoryClientOptions, 'directory'> {
  /** Addresses of hosts of the service. Those of the groups come with the map. */
  readonly endpoints: readonly string[];
  /** @internal A call without its own timeout has none if it begins while this returns true. */
  readonly isStarting?: (() => boolean) | undefined;
}

export interface ShardCallOptions {
  /** Timeout of the call with all its attempts, in milliseconds. Default: 10,000. */
  readonly timeout?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface ShardWriteOptions extends ShardCallOptions {
  /** See `RaftClient.write`. */
  readonly idempotent?: boolean | undefined;
}

export interface ShardReadOptions extends ShardCallOptions {
  readonly level?: ReadOptions['level'];
}

/** One shard's response for its part of a range. */
export interface PartResponse extends Answer {
  readonly range: KeyRange;
  /** The group that responded. */
  readonly group: string;
}

/** Bounds of the backoff while a group does not serve the keys yet, in milliseconds. */
const BACKOFF = { min: 2, max: 100 };
/** Milliseconds after which the map is refreshed in the background, so that clients of removed groups are closed. */
const STALE_AFTER = 30_000;
/** Minimum milliseconds between background refreshes, which a stale map or an unreachable host triggers. */
const BACKGROUND_INTERVAL = 1_000;
/** The timeout that stands for none: the most milliseconds that timers can wait. */
const NO_TIMEOUT = 2 ** 31 - 1;

/** Error codes which mean that the group is not where the map had it. */
const ELSEWHERE: ReadonlySet<ErrorCode> = new Set<ErrorCode>([...GROUP_ELSEWHERE, 'UNAVAILABLE']);

/** One call, with all its attempts. */
interface PendingCall {
  readonly keys: readonly KeyRange[];
  readonly deadline: number;
  readonly signal: AbortSignal | undefined;
}

const SHARD_WRITE_OPTIONS = { idempotent: true, timeout: true, signal: true };
const SHARD_READ_OPTIONS = { level: true, timeout: true, signal: true };

/**
 * A client of a sharded app. It caches the shard map and follows keys that move, so callers notice only a short wait.
 *
 * A command is applied once, even if its keys move while it is in flight. It stays with one group until that group
 * returns the app's response or `NOT_HERE`. `NOT_HERE` is decided in the log, after everything that the group has
 * applied, so no attempt has taken effect there, and none will. Only then is the command sent to another group.
 */
export class ShardClient implements AsyncDisposable {
  readonly #directory: DirectoryClient;
  readonly #groups: GroupClients;
  readonly #hosts: MovedHosts;
  readonly #clock: Clock;
  readonly #timeout: () => number;
  #readAt = -Infinity;
  #requestedAt = -Infinity;

  /** Creates a client, which connects when it is first used. @throws {InvalidArgumentError} */
  constructor(input: ShardClientOptions) {
    warnOfUnknownOptions('ShardClient', input, {
      ...GROUP_CLIENT_OPTIONS,
      endpoints: true,
      directory: true,
      isStarting: true,
    });
    const { endpoints, directory, isStarting, ...options } = forwarded(input);
    const { timeout = 10_000, credential, clock = systemClock() } = options;
    const transport = oneCluster({ ...withRelay(options), endpoints });
    this.#directory = new DirectoryClient({ transport, endpoints, directory, timeout, credential, clock });
    this.#hosts = new MovedHosts(transport, () => this.#refreshInBackground());
    this.#groups = new GroupClients({ ...options, transport: this.#hosts, clock }, endpoints, () =>
      this.#refreshInBackground(),
    );
    this.#clock = clock;
    this.#timeout = () => (isStarting?.() === true ? NO_TIMEOUT : timeout);
  }

  /** The map of shards as of now. */
  async map(): Promise<ShardMap> {
    return this.#learn(await this.#directory.read());
  }

  /** @internal A map that may be old: that of any host, if the directory does not respond. */
  async recentMap(): Promise<ShardMap> {
    return this.#learn(await this.#directory.locate());
  }

  /**
   * Writes a command, and resolves with the app's response. `keys` are the keys that the command touches.
   * @throws {CrossShardError} if they are in several shards.
   * @throws {RaftError} `outcome` says whether the command may have been applied.
   */
  async write(keys: Keys, payload: Uint8Array, options: ShardWriteOptions = {}): Promise<Answer> {
    warnOfUnknownOptions('ShardClient.write', options, SHARD_WRITE_OPTIONS);
    const { idempotent = false } = options;
    // The caller may reuse its buffer while the call is routed.
    const command = copyForCall(payload);
    const call = this.#begin(keys, options);
    const [response] = await this.#route(call, true, async (client, _, timeout) => {
      const written = await client.write(command, { timeout, idempotent, ...signalOf(call) });
      throwNotHere(written.value);
      return written;
    });
    return response;
  }

  /** Queries keys of one shard. @throws as `write` */
  async read(keys: Keys, query: Uint8Array, options: ShardReadOptions = {}): Promise<Answer> {
    warnOfUnknownOptions('ShardClient.read', options, SHARD_READ_OPTIONS);
    const request = copyForCall(query);
    const call = this.#begin(keys, options);
    const [response] = await this.#route(call, true, (client, _, timeout) =>
      client.read(request, { timeout, ...signalOf(call), ...levelOf(options) }),
    );
    return response;
  }

  /**
   * Queries a range that may span shards, one shard at a time in key order. The responses are not a consistent
   * snapshot. `timeout` applies to each shard.
   * @param queryOf Builds the query for a part of the range.
   * @throws {RaftError} from the iteration.
   */
  async *readRange(
    range: KeyRange,
    queryOf: (part: KeyRange) => Uint8Array,
    options: ShardReadOptions = {},
  ): AsyncGenerator<PartResponse, void, undefined> {
    for (let from: Key | undefined = range.from; from !== undefined && from !== range.to; ) {
      const response: PartResponse = await this.readFirst({ from, to: range.to }, queryOf, options);
      yield response;
      from = response.range.to;
    }
  }

  /** Like `readRange`, but reads only the first shard that overlaps the range. */
  async readFirst(
    range: KeyRange,
    queryOf: (part: KeyRange) => Uint8Array,
    options: ShardReadOptions = {},
  ): Promise<PartResponse> {
    warnOfUnknownOptions('ShardClient.readFirst', options, SHARD_READ_OPTIONS);
    const call = this.#begin(range, options);
    const [response, { from, to, group }] = await this.#route(call, false, (client, part, timeout) =>
      client.read(queryOf({ from: part.from, to: part.to }), { timeout, ...signalOf(call), ...levelOf(options) }),
    );
    return { ...response, range: { from, to }, group };
  }

  /**
   * Runs a custom call at the group that serves the keys. If `run` throws `NOT_HERE`, it is routed and run again.
   * @throws as `write`
   */
  async callAt<T>(
    keys: Keys,
    run: (client: RaftClient, group: string, timeout: number) => Promise<T>,
    options: ShardCallOptions = {},
  ): Promise<T> {
    warnOfUnknownOptions('ShardClient.callAt', options, { timeout: true, signal: true });
    const [response] = await this.#route(this.#begin(keys, options), true, (client, { group }, timeout) =>
      run(client, group, timeout),
    );
    return response;
  }

  /**
   * Runs a call with the client of a specific group, without routing by key. If the group leaves the map, its client
   * is closed some time after the call ends.
   * @throws {GroupNotFoundError} if the service has no such group now.
   */
  async inGroup<T>(group: string, run: (client: RaftClient) => Promise<T>): Promise<T> {
    let map = this.#directory.recent;
    if (!Object.hasOwn(map.groups, group)) map = await this.recentMap();
    if (!Object.hasOwn(map.groups, group)) map = await this.map();
    if (!Object.hasOwn(map.groups, group)) throw new GroupNotFoundError(groupId(group));
    return this.#groups.call(group, map, run);
  }

  #begin(keys: Keys, { timeout = this.#timeout(), signal }: ShardCallOptions): PendingCall {
    const invalid = timeoutError(timeout);
    if (invalid !== undefined) throw invalid;
    return { keys: rangesOf(keys), deadline: this.#clock.now() + timeout, signal };
  }

  /** Calls the group that serves the keys, or their first part, and retries until a group accepts the call. */
  async #route<T>(
    call: PendingCall,
    needsOneShard: boolean,
    run: (client: RaftClient, part: ShardRange, timeout: number) => Promise<T>,
  ): Promise<[T, ShardRange]> {
    let map = this.#directory.recent;
    if (map.epoch === 0) map = await this.#refresh(call);
    else if (this.#clock.now() - this.#readAt > STALE_AFTER) this.#refreshInBackground();
    for (let attempt = 0; ; attempt++) {
      const parts = call.keys.flatMap((range) => shardsOf(map, range));
      const [part] = parts;
      const isOneShard = parts.every(({ group }) => group === part?.group);
      if (part !== undefined && (isOneShard || !needsOneShard)) {
        try {
          const timeout = this.#timeLeft(call);
          return [await this.#groups.call(part.group, map, (client) => run(client, part, timeout), part), part];
        } catch (error) {
          if (!isElsewhere(error)) throw error;
        }
      } else if (part !== undefined && attempt > 0) throw new CrossShardError(shardsWith(map, call.keys));
      // A group needs a moment to start serving the keys, and a new service to create its map.
      const { epoch } = map;
      map = await this.#refresh(call);
      if (map.epoch === epoch && (isOneShard || !needsOneShard)) await this.#pause(call, attempt);
    }
  }

  async #refresh(call: PendingCall): Promise<ShardMap> {
    for (let attempt = 0; ; attempt++) {
      try {
        return this.#learn(await this.#withDeadline(call, this.#directory.locate()));
      } catch (error) {
        const shouldRetry = error instanceof RaftError && error.retryable && this.#clock.now() < call.deadline;
        if (!shouldRetry || call.signal?.aborted === true) throw error;
        await this.#pause(call, attempt);
      }
    }
  }

  #refreshInBackground(): void {
    const now = this.#clock.now();
    if (now - this.#requestedAt < BACKGROUND_INTERVAL) return;
    this.#requestedAt = now;
    this.recentMap().catch(ignore);
  }

  #learn(map: ShardMap): ShardMap {
    this.#readAt = this.#clock.now();
    this.#hosts.learn(map);
    this.#groups.retain(map);
    return map;
  }

  /** Milliseconds until the call's deadline. @throws {DeadlineExceededError} */
  #timeLeft({ deadline }: PendingCall): number {
    const left = deadline - this.#clock.now();
    if (left <= 0) throw new DeadlineExceededError('not_applied', 'no group has served the keys in time');
    return left;
  }

  #pause(call: PendingCall, attempt: number): Promise<void> {
    const delay = backoff(BACKOFF, attempt + 1, () => this.#clock.random());
    return waitFor(this.#clock, delay, call.signal);
  }

  /** Races a promise against the call's deadline and signal. The call has had no effect so far. */
  #withDeadline<T>(call: PendingCall, promise: Promise<T>): Promise<T> {
    const { signal } = call;
    return new Promise((resolve, reject) => {
      const timer = this.#clock.setTimer(Math.max(0, call.deadline - this.#clock.now()), () => {
        reject(new DeadlineExceededError('not_applied', 'no group has served the keys in time'));
      });
      const stopListening = onAbort(signal, () => reject(new AbortedError('not_applied', signal?.reason)));
      promise.then(resolve, reject).finally(() => {
        timer.cancel();
        stopListening();
      });
    });
  }

  /** Settles all calls and ends all connections. Idempotent. */
  async close(): Promise<void> {
    await Promise.all([this.#groups.close(), this.#directory.close()]);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function ignore(): void {
  // The next call that needs the map reads it again, and reports the error.
}

function signalOf({ signal }: PendingCall): { readonly signal?: AbortSignal } {
  return signal === undefined ? {} : { signal };
}

function levelOf({ level }: ShardReadOptions): Pick<ReadOptions, 'level'> {
  return level === undefined ? {} : { level };
}

/** Throws only `NOT_HERE`. Other app errors stay encoded for the caller. @throws {AppError} */
function throwNotHere(value: Uint8Array): void {
  try {
    unwrapResponse(value);
  } catch (error) {
    if (error instanceof AppError && error.appCode === NOT_HERE) throw error;
  }
}

/** Whether the call has had no effect, and may succeed elsewhere or later. */
function isElsewhere(error: unknown): boolean {
  if (error instanceof AppError) return error.appCode === NOT_HERE;
  return error instanceof RaftError && error.outcome === 'not_applied' && ELSEWHERE.has(error.code);
}
