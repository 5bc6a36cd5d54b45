import type {
  Answer,
  CallerOptions,
  NumberedOptions,
  RaftClient,
  ReadOptions,
  WriteOptions,
} from '@lolraft/raft-client';
import type { ShardClient } from '@lolraft/sharding/client';
import { lendCommand } from '../codec/command-codec.js';
import { encodeQuery, lendQuery } from '../codec/query-codec.js';
import { type SHARD_METHODS, SHARD_SERVICE } from '../model/shard-service.js';
import type { Command, KeyRange, Query, RangeRequest } from '../model/requests.js';
import type { Result } from '../model/responses.js';
import type { Router } from '../routing/router.js';
import type { LeaseCall } from '../routing/routing.js';
import { asKvsError } from './kvs-error.js';
import { resultOf, type StoreResponse } from './result-of.js';
import type { PartStats, RangePage } from './types.js';

/** Sends commands and queries to the store, with or without shards. */
export class StoreCalls {
  readonly raft: RaftClient;
  readonly #router: Router;

  constructor(raft: RaftClient, router: Router) {
    this.raft = raft;
    this.#router = router;
  }

  /** @throws {KvsError | RaftError} */
  write<T extends Result['type']>(
    command: Command & { readonly type: T },
    options?: WriteOptions,
  ): Promise<StoreResponse<T>> {
    const read = ({ value }: Answer): StoreResponse<T> => resultOf<T>(command.type, value);
    return new Promise((resolve, reject) => this.writeThen(command, options, read, resolve, reject));
  }

  /** Like `write`, with callbacks. `read` converts the response to the value for `resolve`. */
  writeThen<R>(
    command: Command,
    options: WriteOptions | undefined,
    read: (response: Answer) => R,
    resolve: (result: R) => void,
    reject: (error: unknown) => void,
  ): void {
    lendCommand(command, (payload) => this.#router.routing.write(payload, options, read, resolve, reject));
  }

  /** Sends an encoded command. @throws {KvsError | RaftError} */
  append(payload: Uint8Array, options?: WriteOptions): Promise<Answer> {
    return new Promise((resolve, reject) =>
      this.#router.routing.write(payload, options, plainResponse, resolve, reject),
    );
  }

  /** Like `append`, but also returns the group whose log the index refers to. @throws {KvsError | RaftError} */
  appendWithGroup(payload: Uint8Array, options: CallerOptions): Promise<Answer & { readonly group: string }> {
    return this.#router.routing.writeWithGroup(payload, options).catch(throwKvsError);
  }

  /**
   * Like `append`, but to one group of a sharded store, without rerouting. `place` is a position in a session of that
   * group.
   * @throws {AppError} `NOT_HERE` if the group does not serve the keys. It will then never apply this change.
   */
  appendIn(group: string, payload: Uint8Array, options: NumberedOptions): Promise<Answer> {
    return this.#router.sharded.writeInGroup(group, payload, options).catch(throwKvsError);
  }

  /** Throws unless the leases exist. `Leases` sets this hook. */
  checkLeases: (ids: readonly number[], options: CallerOptions | undefined) => Promise<void> = () => Promise.resolve();

  /** @throws {KvsError | RaftError} */
  read<T extends Result['type']>(
    query: Query & { readonly type: T },
    options?: ReadOptions,
  ): Promise<StoreResponse<T> & { index: number }> {
    const read = ({ index, value }: Answer): StoreResponse<T> & { index: number } => ({
      index,
      ...resultOf<T>(query.type, value),
    });
    return new Promise((resolve, reject) => this.readThen(query, options, read, resolve, reject));
  }

  /** Like `read`, with callbacks as in `writeThen`. */
  readThen<R>(
    query: Query,
    options: ReadOptions | undefined,
    read: (response: Answer) => R,
    resolve: (result: R) => void,
    reject: (error: unknown) => void,
  ): void {
    lendQuery(query, (payload) => this.#router.routing.read(payload, options, read, resolve, reject));
  }

  /** Like `append`, but for an encoded query. */
  ask(payload: Uint8Array, options?: ReadOptions): Promise<Answer> {
    return new Promise((resolve, reject) =>
      this.#router.routing.read(payload, options, plainResponse, resolve, reject),
    );
  }

  /**
   * Reads a page from the first shard that overlaps the range, or from the unsharded store. With an explicit revision,
   * the entire range must be in one shard, since each shard counts its own.
   * @throws {CrossShardError | KvsError | RaftError}
   */
  async page(request: RangeRequest, options?: ReadOptions): Promise<RangePage> {
    const { value, ...part } = await this.#router.routing.readPart(encodeQuery(request), options).catch(throwKvsError);
    return { ...part, ...resultOf<'range'>('range', value) };
  }

  /**
   * The stats of the first shard that overlaps the range. The nodes must run with shards.
   * @throws {KvsError | RaftError}
   */
  async partStats(part: KeyRange, options?: ReadOptions): Promise<PartStats> {
    const { value, ...rest } = await this.#router.routing
      .readPart(encodeQuery({ type: 'stats', part }), options)
      .catch(throwKvsError);
    return { ...rest, ...resultOf<'stats'>('stats', value) };
  }

  /**
   * Compacts all history of the shard with the range's first key. The nodes must run with shards.
   * @throws {KvsError | RaftError}
   */
  compactPart(part: KeyRange, options?: CallerOptions): Promise<void> {
    return this.#callShard('Compact', '', part, options);
  }

  /** Like `compactPart`, but sets the shard's history limit in bytes. */
  retainPart(part: KeyRange, bytes: number, options?: CallerOptions): Promise<void> {
    return this.#callShard('Retain', `${bytes} `, part, options);
  }

  async #callShard(
    method: keyof typeof SHARD_METHODS,
    prefix: string,
    part: KeyRange,
    options: CallerOptions = {},
  ): Promise<void> {
    const send = (client: RaftClient, group: string, timeout = options.timeout): Promise<Uint8Array> =>
      client.call(SHARD_SERVICE, method, new TextEncoder().encode(`${prefix}${group}`), {
        ...options,
        timeout,
        idempotent: true,
      });
    await this.#router.routing.callKeyOwner(part.key, send, options).catch(throwKvsError);
  }

  /** Calls the lease service of the groups that own these leases. */
  aboutLeases<T>(ids: readonly number[], call: LeaseCall<T>, options: CallerOptions = {}): Promise<readonly T[]> {
    return this.#router.routing.callLeaseOwners(ids, call, options).catch(throwKvsError);
  }

  /** Whether it is known that the store has shards. */
  get hasShards(): boolean {
    return this.#router.hasShards;
  }

  /** The shard client, for callers that know that the store has shards. */
  shards(): ShardClient {
    return this.#router.shards();
  }

  close(): Promise<void> {
    return this.#router.close();
  }
}

function plainResponse({ index, value }: Answer): Answer {
  return { index, value };
}

function throwKvsError(error: unknown): never {
  throw asKvsError(error);
}
