import type {
  Answer,
  CallerOptions,
  NumberedOptions,
  RaftClient,
  RaftClientOptions,
  ReadOptions,
  WriteOptions,
} from '@lolraft/raft-client';
import { AppError, DEFAULT_GROUP, readAnswer } from '@lolraft/raft-core';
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
import { firstKeyFrom, keysOf, placeOfLease } from '../shards/shard-keys.js';
import { TO_THE_END } from './keys.js';
import { KnownShards } from './known-shards.js';
import { asKvsError, NOT_ON_SHARDS } from './kvs-error.js';
import { resultOf, type StoreAnswer } from './result-of.js';
import { StoreCall, type Way } from './store-call.js';

const NO_COMMON_STATS =
  'this store has shards, which have no revision in common: ' +
  'each counts its own changes, so ask for the size of each shard';

/** @param group Undefined: that of the client. @returns an answer for each lease. */
type LeaseCall<T> = (
  client: RaftClient,
  leases: readonly number[],
  group: string | undefined,
  options: CallerOptions,
) => Promise<readonly T[]>;

/** An answer about a range of keys, from the first shard that has a part of it. */
export interface PartAnswer {
  readonly index: number;
  readonly revision: number;
  /** Whether the store has shards. Then the answer is of one of them, and so is the revision. */
  readonly isOfShard: boolean;
  /** The part of the range that is in later shards. */
  readonly rest?: KeyRange | undefined;
  /** The shard's group. Undefined without shards, and for a range without keys. */
  readonly group?: string | undefined;
}

/** A page of a range. */
export interface RangePage extends PartAnswer {
  readonly result: RangeResult;
}

/** The size of the shard that has the first keys of a part. */
export interface PartStats extends PartAnswer {
  readonly result: StatsResult;
}

/**
 * Brings commands and queries to the store, and its answers back.
 *
 * Every store has a group that has all keys at first. So calls go there, until its answer is that it does not serve the keys: then the store has
 * shards, and calls go to those from then on. Stores without shards cost nothing by that.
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
  ): Promise<StoreAnswer<T>> {
    const read = ({ value }: Answer): StoreAnswer<T> => resultOf<T>(command.type, value);
    return new Promise((resolve, reject) => this.writeThen(command, options, read, resolve, reject));
  }

  /** As `write`, for a caller that makes a promise of its own. `read` makes of the answer what `resolve` gets. */
  writeThen<R>(
    command: Command,
    options: WriteOptions | undefined,
    read: (answer: Answer) => R,
    resolve: (result: R) => void,
    reject: (error: unknown) => void,
  ): void {
    const call = new StoreCall(this.#shards, this.#writes, options, read, resolve, reject);
    lendCommand(command, (payload) => call.begin(payload));
  }

  /** Brings an encoded command to the store. @throws {KvsError | RaftError} */
  append(payload: Uint8Array, options?: WriteOptions): Promise<Answer> {
    return this.#ask(this.#writes, payload, options);
  }

  readonly #writes: Way<WriteOptions> = {
    atStore: (payload, options, end) => this.raft.writeThen(payload, options, end),
    atShards: async (shards, payload, options) => {
      const asked = decodeCommand(payload);
      // The shard of the keys does not know whether there is such a lease.
      await this.checkLeases(leasesOf(asked), options);
      return shards.write(placeOf(asked), payload, options);
    },
  };

  /** As `append`, and names the group in whose log the index is. @throws {KvsError | RaftError} */
  async appendWithGroup(payload: Uint8Array, options: CallerOptions): Promise<Answer & { readonly group: string }> {
    let group = this.#group;
    const atShards: Way<WriteOptions>['atShards'] = async (shards, command) => {
      const asked = decodeCommand(command);
      await this.checkLeases(leasesOf(asked), options);
      const write = async (client: RaftClient, at: string, timeout: number): Promise<Answer> => {
        const answer = await client.write(command, { ...options, timeout });
        // Throws `NOT_HERE` if the keys have moved: then `callAt` follows them.
        readAnswer(answer.value);
        group = at;
        return answer;
      };
      return shards.callAt(placeOf(asked), write, options);
    };
    const answer = await this.#ask({ ...this.#writes, atShards }, payload, options);
    return { ...answer, group };
  }

  /**
   * As `append`, to a group of a store with shards: `place` is that of a session there. If the group does not serve the keys, it does not have them.
   * @throws {AppError} `NOT_HERE` then: it will never make this change.
   */
  async appendIn(group: string, payload: Uint8Array, options: NumberedOptions): Promise<Answer> {
    try {
      await this.checkLeases(leasesOf(decodeCommand(payload)), options);
      const answer = await this.shards().inGroup(group, (client) => client.write(payload, options));
      readAnswer(answer.value);
      return answer;
    } catch (error) {
      throw asKvsError(error);
    }
  }

  /** Whoever knows leases puts in here what makes sure that there are such. */
  checkLeases: (ids: readonly number[], options: CallerOptions | undefined) => Promise<void> = () => Promise.resolve();

  /** @throws {KvsError | RaftError} */
  read<T extends Result['type']>(
    query: Query & { readonly type: T },
    options?: ReadOptions,
  ): Promise<StoreAnswer<T> & { index: number }> {
    const read = ({ index, value }: Answer): StoreAnswer<T> & { index: number } => ({
      index,
      ...resultOf<T>(query.type, value),
    });
    return new Promise((resolve, reject) => this.readThen(query, options, read, resolve, reject));
  }

  /** As `read`, and otherwise as `writeThen`. */
  readThen<R>(
    query: Query,
    options: ReadOptions | undefined,
    read: (answer: Answer) => R,
    resolve: (result: R) => void,
    reject: (error: unknown) => void,
  ): void {
    const call = new StoreCall(this.#shards, this.#reads, options, read, resolve, reject);
    lendQuery(query, (payload) => call.begin(payload));
  }

  /** As `append`, with an encoded query. */
  ask(payload: Uint8Array, options?: ReadOptions): Promise<Answer> {
    return this.#ask(this.#reads, payload, options);
  }

  readonly #reads: Way<ReadOptions> = {
    atStore: (payload, options, end) => this.raft.readThen(payload, options, end),
    atShards: async (shards, payload, options) => {
      const asked = decodeQuery(payload);
      // Every shard would refuse it, and the first one may have no leader.
      if (asked.type === 'stats' && asked.part === undefined) throw new AppError(NOT_ON_SHARDS, NO_COMMON_STATS);
      return gather(shards, asked, options) ?? shards.read(placeOf(asked), payload, options);
    },
  };

  #ask<O>(way: Way<O>, payload: Uint8Array, options: O | undefined): Promise<Answer> {
    const read = ({ index, value }: Answer): Answer => ({ index, value });
    return new Promise((resolve, reject) =>
      new StoreCall(this.#shards, way, options, read, resolve, reject).begin(payload),
    );
  }

  /**
   * Reads a range from the first shard that has a part of it. Without shards, that is the store. So it is for a revision of the past: each shard counts its
   * own, so all of the range has to be in one.
   * @throws {CrossShardError | KvsError | RaftError}
   */
  async page(request: RangeRequest, options?: ReadOptions): Promise<RangePage> {
    const { value, ...part } = await this.#askFirst(encodeQuery(request), options);
    return { ...part, ...resultOf<'range'>('range', value) };
  }

  /** The size of the first shard that has a part of these keys. Only for a store whose nodes know of shards. @throws {KvsError | RaftError} */
  async partStats(part: KeyRange, options?: ReadOptions): Promise<PartStats> {
    const { value, ...rest } = await this.#askFirst(encodeQuery({ type: 'stats', part }), options);
    return { ...rest, ...resultOf<'stats'>('stats', value) };
  }

  /** Has the shard that has the first of these keys give up its past. Only for a store whose nodes know of shards. @throws {KvsError | RaftError} */
  compactPart(part: KeyRange, options?: CallerOptions): Promise<void> {
    return this.#tellShard('Compact', '', part, options);
  }

  /** As `compactPart`; sets how many bytes of its past the shard keeps from now on. */
  retainPart(part: KeyRange, bytes: number, options?: CallerOptions): Promise<void> {
    return this.#tellShard('Retain', `${bytes} `, part, options);
  }

  async #tellShard(
    method: keyof typeof SHARD_METHODS,
    what: string,
    part: KeyRange,
    options: CallerOptions = {},
  ): Promise<void> {
    const tell = (client: RaftClient, group: string, timeout = options.timeout): Promise<Uint8Array> =>
      client.call(SHARD_SERVICE, method, new TextEncoder().encode(`${what}${group}`), {
        ...options,
        ...(timeout !== undefined && { timeout }),
        idempotent: true,
      });
    try {
      const { known } = this.#shards;
      if (known === undefined) await tell(this.raft, this.#group);
      else await known.callAt(keyOfBytes(part.key), tell, options);
    } catch (error) {
      throw asKvsError(error);
    }
  }

  async #askFirst(
    payload: Uint8Array,
    options: ReadOptions | undefined,
  ): Promise<Answer & Omit<PartAnswer, 'revision'>> {
    let part: Pick<PartAnswer, 'rest' | 'group'> | undefined;
    const atShards = async (shards: ShardClient): Promise<Answer> => {
      const asked = decodeQuery(payload) as PartQuery;
      const [range] = keysOf(asked);
      if (range === undefined || (asked.type === 'range' && asked.revision !== 0)) {
        part = {};
        return shards.read(range ?? '', payload, options);
      }
      const answer = await shards.readFirst(range, ({ to }) => encodeQuery(upTo(asked, to)), options);
      const { to } = answer.range;
      const key = to === undefined || to === range.to ? undefined : firstKeyFrom(to);
      part = { rest: key && { key, rangeEnd: keysIn(asked).rangeEnd }, group: answer.group };
      return answer;
    };
    const { index, value } = await this.#ask({ ...this.#reads, atShards }, payload, options);
    return { index, value, isOfShard: part !== undefined, ...part };
  }

  /**
   * Calls the service of leases, at whoever decides about these.
   */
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
      return await this.#atHomes(shards, ids, call, options);
    } catch (error) {
      throw asKvsError(error);
    }
  }

  async #atHomes<T>(
    shards: ShardClient,
    ids: readonly number[],
    call: LeaseCall<T>,
    options: CallerOptions,
  ): Promise<readonly T[]> {
    const keys = ids.map((id) => rangeOf(placeOfLease(id)));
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
      return (await Promise.all(halves.map((half) => this.#atHomes(shards, half, call, options)))).flat();
    }
  }

  /** Whether it is known that the store has shards. */
  get hasShards(): boolean {
    return this.#shards.known !== undefined;
  }

  /** For who knows that there are some. */
  shards(): ShardClient {
    return this.#shards.find();
  }

  close(): Promise<void> {
    return this.#shards.close();
  }
}

/** Those that keys are to be attached to. */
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

/** Where a request goes. What is about no key is for any shard to refuse. */
function placeOf(request: Command | Query): ReturnType<typeof keysOf> | string {
  const keys = keysOf(request);
  return keys.length === 0 ? '' : keys;
}

/** What the first shard of a range is asked. */
type PartQuery = RangeRequest | (StatsRequest & Required<PartRequest>);

function keysIn(query: PartQuery): KeyRange {
  return query.type === 'range' ? query : query.part;
}

/** The same about the part of the keys before the next shard. */
function upTo(query: PartQuery, boundary: string | undefined): PartQuery {
  const { key, rangeEnd: end } = keysIn(query);
  if (end.length === 0) return query;
  const rangeEnd = (boundary === undefined ? undefined : firstKeyFrom(boundary)) ?? TO_THE_END;
  return query.type === 'range' ? { ...query, rangeEnd } : { ...query, part: { key, rangeEnd } };
}
