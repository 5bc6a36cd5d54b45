import type { RaftClient } from '@lolraft/raft-client';
import { bytesOfParts, nameGroup, saveGroupOnce } from '@lolraft/raft-client/internal';
import { AppError, RaftError, UnavailableError } from '@lolraft/raft-core';
import { forwarded, warnOfUnknownOptions, openResource, type ResourceHeader } from '@lolraft/raft-core/internal';
import type { ShardClient } from '../client/shard-client.js';
import { type ShardMap, shardsOf } from '../directory/shard-map.js';
import { NOT_HERE } from '../group/not-here.js';
import { decodeShardResponse, encodeShardQuery, type MoveStatus } from '../group/orders.js';
import { openShardState } from '../group/shard-snapshot.js';
import { ALL_KEYS, holdsKey, type Key, type KeyRange } from '../keys/key-range.js';

export interface ReadShardsOptions {
  /** Milliseconds for each shard. */
  readonly timeout: number;
  readonly signal: AbortSignal;
  /** Called before each shard, with the number of finished shards and the total. */
  readonly onProgress?: ((done: number, shards: number) => void) | undefined;
  /** Called if a snapshot comes from a replica that differs from the others of its group. */
  readonly onDivergence?: ((message: string) => void) | undefined;
  /** @internal Called after the last shard, with the headers of the snapshots that count. */
  readonly onSaved?: ((headers: readonly ResourceHeader[]) => void) | undefined;
}

/** The snapshot of a group, for one of its shards. */
export interface ShardSnapshot {
  readonly header: ResourceHeader;
  /** The shard's range. Ignore keys of the state outside it. */
  readonly range: KeyRange;
  /** The state of the app. */
  readonly state: AsyncIterable<Uint8Array>;
}

export type Visit = (shard: ShardSnapshot) => Promise<void>;
type CallOptions = Pick<ReadShardsOptions, 'timeout' | 'signal' | 'onDivergence'>;

export const READ_SHARDS_OPTIONS = { timeout: true, signal: true, onProgress: true, onDivergence: true, onSaved: true };

/**
 * Reads a new snapshot of each shard, in the order of keys. The group that serves the next key takes a snapshot, and
 * that snapshot says where its range ends. The next range begins there. So each key comes once, wherever it moves.
 * @param visit If the transfer fails, it is called again for a range that begins at the same key.
 * @returns The headers of the snapshots that count.
 * @throws {RaftError} that names the shard.
 */
export async function readShards(
  shards: ShardClient,
  visit: Visit,
  allOptions: ReadShardsOptions,
): Promise<ResourceHeader[]> {
  warnOfUnknownOptions('readShards', allOptions, READ_SHARDS_OPTIONS);
  const { onProgress, onSaved, ...options } = allOptions;
  const headers: ResourceHeader[] = [];
  for (let next: Key | undefined = ''; next !== undefined; ) {
    const key: Key = next;
    const map = await readMap(shards);
    onProgress?.(map.shards.filter(({ from }) => from < key).length, map.shards.length);
    await awaitLeader(shards, map, key, options);
    try {
      const { header, range }: ShardSnapshot = await shards.callAt(
        key,
        (group, _, timeout) => readShard(group, key, visit, { ...options, timeout }),
        forwarded(options),
      );
      headers.push(header);
      next = range.to;
    } catch (error) {
      throw nameShard(error, map, key);
    }
  }
  onSaved?.(headers);
  return headers;
}

export function readMap(shards: ShardClient): Promise<ShardMap> {
  return shards.map().catch((error: unknown) => {
    throw nameGroup(error, 'without the group directory, the store');
  });
}

/**
 * Waits for the leader of a key's shard. The client's own timeout applies, so a shard without a leader does not use up
 * the long timeout of the transfer.
 */
export async function awaitLeader(
  shards: ShardClient,
  map: ShardMap,
  key: Key,
  { signal }: CallOptions,
): Promise<void> {
  try {
    await shards.callAt(key, (group, _, timeout) => confirmKey(group, key, { signal, timeout }), { signal });
  } catch (error) {
    throw nameShard(error, map, key);
  }
}

function nameShard(error: unknown, map: ShardMap, key: Key): unknown {
  const group = shardsOf(map, { from: key })[0]?.group ?? '';
  return nameGroup(error, `shard ${group}, with the keys from ${JSON.stringify(key)},`);
}

/**
 * @returns The index at which the leader has confirmed that the group serves the key.
 * @throws {AppError} `NOT_HERE` if it does not.
 */
async function confirmKey(group: RaftClient, key: Key, options: CallOptions): Promise<number> {
  const { index, value } = await group.read(encodeShardQuery({ type: 'standing' }), forwarded(options));
  const { held, halted, staged } = decodeShardResponse<MoveStatus>(value).value;
  // A group that waits for the end of a recovery only claims its ranges, and may have given them away.
  rangeAround(halted?.isForced === true || staged !== undefined ? [] : held, key);
  return index;
}

/**
 * @throws {AppError} `NOT_HERE` if the group does not serve the key.
 * @throws {UnavailableError} if a retry may help.
 */
async function readShard(
  group: RaftClient,
  key: Key,
  visit: Visit,
  { onDivergence, ...options }: CallOptions,
): Promise<ShardSnapshot> {
  try {
    const index = await confirmKey(group, key, options);
    const parts = saveGroupOnce(group, { ...options, leaderTimeout: options.timeout, onDivergence });
    const { header, state, close } = await openResource(bytesOfParts(parts));
    try {
      if (header.index < index) throw new UnavailableError('another node leads the group by now', 'not_applied');
      const { shard, app } = await openShardState(state);
      // A snapshot from before the first move has all keys.
      const { held = [ALL_KEYS], isForced, staged } = shard?.holdings ?? {};
      const { to } = rangeAround(isForced === true || staged !== undefined ? [] : held, key);
      const snapshot = { header, range: { from: key, to }, state: app };
      await visit(snapshot);
      return snapshot;
    } finally {
      await close();
    }
  } catch (error) {
    // A backup changes nothing, so it is safe to retry after any connection failure.
    if (error instanceof RaftError && error.code === 'UNAVAILABLE')
      throw new UnavailableError(error.message, 'not_applied', error);
    throw error;
  }
}

function rangeAround(held: readonly KeyRange[], key: Key): KeyRange {
  const range = held.find((one) => holdsKey(one, key));
  if (range === undefined) throw new AppError(NOT_HERE, 'another group serves these keys: look at the map of shards');
  return range;
}

/** Milliseconds for each shard of a scheduled backup. */
export const SHARD_TIMEOUT = 600_000;
