import type {
  Answer,
  CallerOptions,
  NumberedOptions,
  RaftClient,
  RaftClientOptions,
  ReadOptions,
  WriteOptions,
} from '@lolraft/raft-client';
import { AppError, DEFAULT_GROUP, unwrapResponse } from '@lolraft/raft-core';
import { CrossShardError, keyOfBytes, rangeOf, type ShardClient } from '@lolraft/sharding/client';
import { decodeCommand, lendCommand } from '../codec/command-codec.js';
import { decodeQuery, encodeQuery, lendQuery } from '../codec/query-codec.js';
import { type SHARD_METHODS, SHARD_SERVICE } from '../model/shard-service.js';
import type {
  Command,
  KeyRange,
  Operation,
  PartRequest,
  Query,
  RangeRequest,
  StatsRequest,
} from '../model/requests.js';
import type { RangeResult, Result, StatsResult } from '../model/responses.js';
import { gather } from '../shards/gather.js';
import { firstKeyFrom, keysOf, leaseRoutingKey } from '../shards/shard-keys.js';
import { TO_THE_END } from './keys.js';
import { KnownShards } from './known-shards.js';
import { asKvsError, NOT_ON_SHARDS } from './kvs-error.js';
import { resultOf, type StoreResponse } from './result-of.js';
import { StoreCall, type Route } from './store-call.js';

const NO_COMMON_STATS =
  'this store has shards, which have no revision in common: ' +
  'each counts its own changes, so ask for the size of each shard';

/** @param group Undefined for the client's group. @returns one result for each lease. */
type LeaseCall<T> = (
  client: RaftClient,
  leases: readonly number[],
  group: string | undefined,
  options: CallerOptions,
) => Promise<readonly T[]>;

/** The response of the first shard that overlaps a key range. */
export interface PartResponse {
  readonly index: number;
  readonly revision: number;
  /** Whether the response, and so its revision, comes from one shard of a sharded store. */
  readonly isOfShard: boolean;
  /** The part of the range that is in later shards. */
  readonly rest?: KeyRange | undefined;
  /** The shard's group. Undefined without shards, and for a range without keys. */
  readonly group?: string | undefined;
}

/** A page of a range. */
export interface RangePage extends PartResponse {
  readonly result: RangeResult;
}

/** The stats of the first shard that overlaps a key range. */
export interface PartStats extends PartResponse {
  readonly result: StatsResult;
}

/**
 * Routes commands and queries to the store.
 *
 * Every store starts with one group that has all keys. Calls go there until it responds that it does not serve a key.
 * From then on they are routed by the shard map. So unsharded stores pay nothing for routing.
 */
export class StoreCalls {
  readonly raft: RaftClient;
  readonly #group: string;
  readonly #shards: KnownShards;

  constructor(raft: RaftClient, options: RaftClientOptions) {
    this.raft = raft;
    this.#group = options.group ?? DEFAULT_GROUP;
    this.#shards = new KnownShards(raft, options);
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
    const call = new StoreCall(this.#shards, this.#writes, options, read, resolve, reject);
    lendCommand(command, (payload) => call.begin(payload));
  }

  /** Sends an encoded command. @throws {KvsError | RaftError} */
  append(payload: Uint8Array, options?: WriteOptions): Promise<Answer> {
    return this.#send(this.#writes, payload, options);
  }

  readonly #writes: Route<WriteOptions> = {
    atStore: (payload, options, end) => this.raft.writeThen(payload, options, end),
    atShards: async (shards, payload, options) => {
      const request = decodeCommand(payload);
      // The shard of the keys does not know whether there is such a lease.
      await this.checkLeases(leasesOf(request), options);
      return shards.write(routingKeysOf(request), payload, options);
    },
  };

  /** As `append`, and names the group in whose log the index is. @throws {KvsError | RaftError} */
  async appendWithGroup(payload: Uint8Array, options: CallerOptions): Promise<Answer & { readonly group: string }> {
    let group = this.#group;
    const atShards: Route<WriteOptions>['atShards'] = async (shards, command) => {
      const request = decodeCommand(command);
      await this.checkLeases(leasesOf(request), options);
      const write = async (client: RaftClient, at: string, timeout: number): Promise<Answer> => {
        const response = await client.write(command, { ...options, timeout });
        // Throws `NOT_HERE` if the keys have moved: then `callAt` follows them.
        unwrapResponse(response.value);
        group = at;
        return response;
      };
      return shards.callAt(routingKeysOf(request), write, options);
    };
    const answer = await this.#send({ ...this.#writes, atShards }, payload, options);
    return { ...answer, group };
  }

  /**
   * Like `append`, but to one group of a sharded store, without rerouting. `place` is a position in a session of that
   * group.
   * @throws {AppError} `NOT_HERE` if the group does not serve the keys. It will then never apply this change.
   */
  async appendIn(group: string, payload: Uint8Array, options: NumberedOptions): Promise<Answer> {
    try {
      await this.checkLeases(leasesOf(decodeCommand(payload)), options);
      const response = await this.shards().inGroup(group, (client) => client.write(payload, options));
      unwrapResponse(response.value);
      return response;
    } catch (error) {
      throw asKvsError(error);
    }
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
    const call = new StoreCall(this.#shards, this.#reads, options, read, resolve, reject);
    lendQuery(query, (payload) => call.begin(payload));
  }

  /** As `append`, with an encoded query. */
  ask(payload: Uint8Array, options?: ReadOptions): Promise<Answer> {
    return this.#send(this.#reads, payload, options);
  }

  readonly #reads: Route<ReadOptions> = {
    atStore: (payload, options, end) => this.raft.readThen(payload, options, end),
    atShards: async (shards, payload, options) => {
      const request = decodeQuery(payload);
      // Every shard would refuse it, and the first one may have no leader.
      if (request.type === 'stats' && request.part === undefined) throw new AppError(NOT_ON_SHARDS, NO_COMMON_STATS);
      return gather(shards, request, options) ?? shards.read(routingKeysOf(request), payload, options);
    },
  };

  #send<O>(route: Route<O>, payload: Uint8Array, options: O | undefined): Promise<Answer> {
    const read = ({ index, value }: Answer): Answer => ({ index, value });
    return new Promise((resolve, reject) =>
      new StoreCall(this.#shards, route, options, read, resolve, reject).begin(payload),
    );
  }

  /**
   * Reads a page from the first shard that overlaps the range, or from the unsharded store. With an explicit revision,
   * the entire range must be in one shard, since each shard counts its own.
   * @throws {CrossShardError | KvsError | RaftError}
   */
  async page(request: RangeRequest, options?: ReadOptions): Promise<RangePage> {
    const { value, ...part } = await this.#readFirstShard(encodeQuery(request), options);
    return { ...part, ...resultOf<'range'>('range', value) };
  }

  /**
   * The stats of the first shard that overlaps the range. The nodes must run with shards.
   * @throws {KvsError | RaftError}
   */
  async partStats(part: KeyRange, options?: ReadOptions): Promise<PartStats> {
    const { value, ...rest } = await this.#readFirstShard(encodeQuery({ type: 'stats', part }), options);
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
        ...(timeout !== undefined && { timeout }),
        idempotent: true,
      });
    try {
      const { known } = this.#shards;
      if (known === undefined) await send(this.raft, this.#group);
      else await known.callAt(keyOfBytes(part.key), send, options);
    } catch (error) {
      throw asKvsError(error);
    }
  }

  async #readFirstShard(
    payload: Uint8Array,
    options: ReadOptions | undefined,
  ): Promise<Answer & Omit<PartResponse, 'revision'>> {
    let part: Pick<PartResponse, 'rest' | 'group'> | undefined;
    const atShards = async (shards: ShardClient): Promise<Answer> => {
      const request = decodeQuery(payload) as PartQuery;
      const [range] = keysOf(request);
      if (range === undefined || (request.type === 'range' && request.revision !== 0)) {
        part = {};
        return shards.read(range ?? '', payload, options);
      }
      const response = await shards.readFirst(range, ({ to }) => encodeQuery(upTo(request, to)), options);
      const { to } = response.range;
      const key = to === undefined || to === range.to ? undefined : firstKeyFrom(to);
      part = { rest: key && { key, rangeEnd: keysIn(request).rangeEnd }, group: response.group };
      return response;
    };
    const { index, value } = await this.#send({ ...this.#reads, atShards }, payload, options);
    return { index, value, isOfShard: part !== undefined, ...part };
  }

  /** Calls the lease service of the groups that own these leases. */
  async aboutLeases<T>(ids: readonly number[], call: LeaseCall<T>, options: CallerOptions = {}): Promise<readonly T[]> {
    try {
      let shards = this.#shards.known;
      if (shards === undefined) {
        try {
          return await call(this.raft, ids, undefined, options);
        } catch (error) {
          shards = await this.#shards.after(error);
        }
      }
      return await this.#callOwners(shards, ids, call, options);
    } catch (error) {
      throw asKvsError(error);
    }
  }

  async #callOwners<T>(
    shards: ShardClient,
    ids: readonly number[],
    call: LeaseCall<T>,
    options: CallerOptions,
  ): Promise<readonly T[]> {
    const keys = ids.map((id) => rangeOf(leaseRoutingKey(id)));
    try {
      return await shards.callAt(
        keys,
        (client, group, timeout) => call(client, ids, group, { ...options, timeout }),
        options,
      );
    } catch (error) {
      if (!(error instanceof CrossShardError)) throw error;
      const middle = Math.ceil(ids.length / 2);
      const halves = [ids.slice(0, middle), ids.slice(middle)];
      return (await Promise.all(halves.map((half) => this.#callOwners(shards, half, call, options)))).flat();
    }
  }

  /** Whether it is known that the store has shards. */
  get hasShards(): boolean {
    return this.#shards.known !== undefined;
  }

  /** The shard client, for callers that know that the store has shards. */
  shards(): ShardClient {
    return this.#shards.find();
  }

  close(): Promise<void> {
    return this.#shards.close();
  }
}

/** The leases that a request attaches keys to. */
function leasesOf(request: Command | Operation): number[] {
  switch (request.type) {
    case 'put':
      return request.lease === undefined || request.lease === 0 ? [] : [request.lease];
    case 'guarded':
      return leasesOf(request.change);
    case 'txn':
      return [...new Set([...request.success, ...request.failure].flatMap(leasesOf))];
    default:
      return [];
  }
}

/** The keys to route a request by. A request without keys goes to the first shard, which rejects it. */
function routingKeysOf(request: Command | Query): ReturnType<typeof keysOf> | string {
  const keys = keysOf(request);
  return keys.length === 0 ? '' : keys;
}

/** A query for the first shard of a range. */
type PartQuery = RangeRequest | (StatsRequest & Required<PartRequest>);

function keysIn(query: PartQuery): KeyRange {
  return query.type === 'range' ? query : query.part;
}

/** Limits a query to the keys before a shard boundary. */
function upTo(query: PartQuery, boundary: string | undefined): PartQuery {
  const { key, rangeEnd: end } = keysIn(query);
  if (end.length === 0) return query;
  const rangeEnd = (boundary === undefined ? undefined : firstKeyFrom(boundary)) ?? TO_THE_END;
  return query.type === 'range' ? { ...query, rangeEnd } : { ...query, part: { key, rangeEnd } };
}
