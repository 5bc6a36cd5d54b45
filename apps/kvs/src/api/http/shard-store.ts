import {
  getKey,
  type KeyValue,
  type KvsClient,
  NotOnShardsError,
  PAGE_BYTES,
  PAGE_KEYS,
  type RangeRequest,
} from '@lolraft/kvs-client';
import {
  asOfNow,
  countKeys,
  decodeNamedLeases,
  encodeLeaseTimes,
  encodeTtls,
  type ReadPage,
  readPage,
} from '@lolraft/kvs-client/internal';
import {
  AppError,
  DEFAULT_GROUP,
  groupId,
  InvalidArgumentError,
  RaftError,
  type ReadLevel,
  SessionExpiredError,
  type SessionOperation,
} from '@lolraft/raft-core';
import { GROUP_ELSEWHERE, isLaterGroup, NOT_HERE } from '@lolraft/sharding/internal';
import type { HttpStore, ListedPage, OpenedSession, OpenStore, RevokedLease } from './http-store.js';
import type { OwnWrites } from './own-writes.js';
import {
  CALL_MS,
  type KvsGroup,
  type Lessor,
  parseSessionNumber,
  type SessionHome,
  LocalStore,
} from '../../service/local-store.js';
import { countOnShards } from '../../shards/leases/revoked-keys.js';

/** A store with shards, accessed through a routing client. So every node can serve every key. */
export function shardStores(client: KvsClient, writes: OwnWrites): OpenStore {
  return (group, signal) => {
    if (group !== DEFAULT_GROUP)
      throw new NotOnShardsError('this store has shards, and finds the group of a key by itself: leave group out');
    return new ShardStore(client, writes, signal);
  };
}

interface ShardCallOptions {
  readonly timeout: number;
  readonly signal?: AbortSignal;
}

class ShardStore extends LocalStore implements HttpStore {
  readonly #client: KvsClient;
  readonly #writes: OwnWrites;
  readonly #signal: AbortSignal;

  constructor(client: KvsClient, writes: OwnWrites, signal: AbortSignal) {
    super(DEFAULT_GROUP, groupOf(client, writes), lessorOf(client), signal);
    this.#client = client;
    this.#writes = writes;
    this.#signal = signal;
  }

  /** The session's group, even if the keys have moved: only that group can detect a duplicate write. */
  protected override homeOf(session: string): SessionHome {
    const { number, group } = homeOf(session);
    const home = groupOf(this.#client, this.#writes, group);
    const write: KvsGroup['write'] = (payload, options) => orExpired(number, () => home.write(payload, options));
    return { number, group: { ...home, write } };
  }

  /** Opens a session in the group that has the key now. Its id includes the group, so any node can find it. */
  async openSession(key: string | undefined): Promise<OpenedSession> {
    if (key === undefined)
      throw new NotOnShardsError(
        'this store has shards, and a session is for one of them: name one of its keys, as in ?key=a',
      );
    const { calls } = this.#client;
    const options = { signal: this.#signal, timeout: CALL_MS };
    const { group = DEFAULT_GROUP } = await calls.page({ ...getKey(key), countOnly: true }, options);
    const { session, ttl } = await calls.shards().inGroup(group, (client) => client.operateSession('open', 0, options));
    return { session: `${session}.${group}`, ttl };
  }

  async keepSession(session: string): Promise<number> {
    return (await this.#operate('keep', session)).ttl;
  }

  async closeSession(session: string): Promise<void> {
    await this.#operate('close', session);
  }

  async revokeLease(id: number): Promise<RevokedLease> {
    const { revision, result } = await this.write({ type: 'leaseRevoke', id });
    return { revision, deleted: countOnShards(result.deleted) };
  }

  #operate(operation: SessionOperation, session: string): Promise<{ readonly ttl: number }> {
    const { number, group } = homeOf(session);
    const options = { signal: this.#signal, timeout: CALL_MS };
    return orExpired(number, () =>
      this.#client.calls.shards().inGroup(group, (client) => client.operateSession(operation, number, options)),
    );
  }

  /** Reads a page of a range, and continues into the following shards until the page is full. */
  async page(range: RangeRequest, level: ReadLevel['type'] = 'linearizable'): Promise<ListedPage> {
    const { calls } = this.#client;
    const options = { signal: this.#signal, timeout: CALL_MS, level };
    const limit = range.limit === 0 ? PAGE_KEYS : Math.min(range.limit, PAGE_KEYS);
    const isLatest = range.revision === 0;
    const kvs: KeyValue[] = [];
    let bytes = 0;
    /** The keys of the last shard that did not fit into the page. */
    let left = 0;
    let rest: ReadPage['rest'];
    let next: RangeRequest | undefined = range;
    while (next !== undefined && kvs.length < limit && bytes < PAGE_BYTES) {
      const page: ReadPage | undefined = await readPage(
        calls,
        { ...next, limit: limit - kvs.length },
        options,
        isLatest,
      );
      if (page === undefined) {
        next = asOfNow(next);
        continue;
      }
      const { result } = page;
      kvs.push(...result.kvs);
      for (const { key, value } of result.kvs) bytes += key.length + value.length;
      left = result.count - result.kvs.length;
      ({ rest, next } = page);
    }
    const inLaterShards = rest === undefined ? 0 : await countKeys(calls, rest, options);
    const more = left + inLaterShards > 0;
    return {
      revision: 0,
      result: { kvs, more, count: kvs.length + left + inLaterShards },
      next: more && next !== undefined ? { ...(isLatest ? asOfShard(next) : next), limit: range.limit } : undefined,
    };
  }
}

/** The group of a session, and its number there. @throws {InvalidArgumentError} */
function homeOf(session: string): { readonly number: number; readonly group: string } {
  const [number = '', group = ''] = session.split('.');
  // Only the default group and the groups of later shards have keys.
  if (group !== DEFAULT_GROUP && !isLaterGroup(group))
    throw new InvalidArgumentError(`a session id must be NUMBER.SHARD, not ${JSON.stringify(session)}`);
  return { number: parseSessionNumber(number), group };
}

/** @throws {RaftError} `SESSION_EXPIRED` if the session's shard does not have these keys, or is gone. */
async function orExpired<T>(session: number, run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof AppError && error.appCode === NOT_HERE)
      throw new RaftError('SESSION_EXPIRED', `session ${session} is for a shard without these keys: open another one`);
    throw error instanceof RaftError && GROUP_ELSEWHERE.has(error.code) ? new SessionExpiredError(session) : error;
  }
}

/** All shards as if they were one group; or only the shard `home`. */
function groupOf({ calls }: KvsClient, writes: OwnWrites, home?: string): KvsGroup {
  const callOptions = ({ signal }: { readonly signal?: AbortSignal | undefined }): ShardCallOptions => ({
    timeout: CALL_MS,
    ...(signal && { signal }),
  });
  return {
    async write(payload, { session = 0, sequence = 0, ...options } = {}) {
      if (home === undefined && sequence !== 0) throw new InvalidArgumentError('a sequence number needs a session');
      const position = { session, sequence };
      const { group, ...result } =
        home === undefined
          ? await calls.appendWithGroup(payload, callOptions(options))
          : { ...(await calls.appendIn(home, payload, { ...callOptions(options), place: position })), group: home };
      await writes.applied(groupId(group), result.index, options.signal);
      return result;
    },
    read: (payload, options) =>
      calls.ask(payload, { ...callOptions(options ?? {}), level: options?.level ?? 'linearizable' }),
  };
}

function lessorOf({ leases }: KvsClient): Lessor {
  return async (method, request, signal) => {
    const { leases: ids } = decodeNamedLeases(request);
    const options = { signal, timeout: CALL_MS };
    return method === 'KeepAlive'
      ? encodeTtls(await Promise.all(ids.map((id) => leases.renew(id, options))))
      : encodeLeaseTimes(await leases.timesToLive(ids, options));
  };
}

/** The first shard may respond like a store without shards, and be split before the next page is requested. */
function asOfShard({ revision, ...request }: RangeRequest): RangeRequest {
  return { ...request, revision: 0, ...(revision === 0 ? undefined : { shardRevision: revision }) };
}
