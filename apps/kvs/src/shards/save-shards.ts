import { type KvsClient, MAX_KEPT_LEASES } from '@lolraft/kvs-client';
import type { RaftClient } from '@lolraft/raft-client';
import {
  AppError,
  DEFAULT_GROUP,
  encodeResource,
  groupId,
  openResource,
  RaftError,
  type ResourceHeader,
  type SnapshotPart,
  UnavailableError,
} from '@lolraft/raft-core';
import {
  ALL_KEYS,
  decodeAnswer,
  encodeQuestion,
  holdsKey,
  type Key,
  type KeyRange,
  NOT_HERE,
  openShardState,
  shardsOf,
  type Standing,
} from '@lolraft/sharding';
import { JoinedStore } from './joined-store.js';
import { nameGroup } from './name-group.js';
import { boundsOf } from './shard-bounds.js';

export interface SavingOptions {
  /** Milliseconds for each shard. */
  readonly timeout: number;
  readonly signal: AbortSignal;
  /** For a temporary file of the size of the snapshot. */
  readonly folder: string;
  /** Told before each shard how many are done, and how many there are by now. */
  readonly onProgress: (done: number, shards: number) => void;
}

/** A shard as of one moment. */
interface SavedShard {
  readonly header: ResourceHeader;
  /** The keys that it served then, around the one that was asked for. */
  readonly range: KeyRange;
}

/**
 * The snapshot of a store that has shards, as if it had none, in parts. `size` is that of what has come so far.
 *
 * It goes through the keys in order. Whoever serves the next one takes a snapshot, and what counts of it is the range of keys around that one. The next
 * range begins where this one ends. So each key is there once, wherever it moves meanwhile.
 * @throws {RaftError} from the iteration.
 */
export async function* saveShards(
  client: KvsClient,
  { onProgress, folder, ...options }: SavingOptions,
): AsyncGenerator<SnapshotPart, void, undefined> {
  const shards = client.calls.shards();
  using joined = new JoinedStore(folder);
  const headers: ResourceHeader[] = [];
  for (let next: Key | undefined = ''; next !== undefined; ) {
    const key: Key = next;
    const map = await shards.map().catch((error: unknown) => {
      throw nameGroup(error, 'without the group directory, the store');
    });
    onProgress(map.shards.filter(({ from }) => from < key).length, map.shards.length);
    try {
      // The client's own timeout applies, so a shard without a leader does not use up the long one for the transfer.
      await shards.callAt(key, (group, _, timeout) => confirmKey(group, key, { ...options, timeout }), {
        signal: options.signal,
      });
      const { header, range }: SavedShard = await shards.callAt(
        key,
        (group, _, timeout) => saveShard(group, key, joined, { ...options, timeout }),
        options,
      );
      headers.push(header);
      next = range.to;
    } catch (error) {
      const group = shardsOf(map, { from: key })[0]?.group ?? '';
      throw nameGroup(error, `shard ${group}, with the keys from ${JSON.stringify(key)},`);
    }
  }
  const state = await joined.finish((ids) => client.leases.timesToLive(ids, options), MAX_KEPT_LEASES);
  const header = joinedHeader(headers);
  let offset = 0;
  // Sessions are those of single groups: their numbers say nothing in another one.
  for await (const bytes of encodeResource(header, [], state)) {
    yield { type: 'snapshotPart', index: header.index, size: offset + bytes.length, offset, bytes };
    offset += bytes.length;
  }
}

/** Later than all of them, by each measure. */
function joinedHeader(headers: readonly ResourceHeader[]): ResourceHeader {
  const [first] = headers as [ResourceHeader, ...ResourceHeader[]];
  const greatest = (field: 'index' | 'term' | 'time'): number => Math.max(...headers.map((header) => header[field]));
  return {
    ...first,
    group: groupId(DEFAULT_GROUP),
    ...{ index: greatest('index'), term: greatest('term'), time: greatest('time') },
  };
}

type CallOptions = Pick<SavingOptions, 'timeout' | 'signal'>;

/**
 * @returns The index at which the leader has confirmed that the group serves the key.
 * @throws {AppError} `NOT_HERE` if it does not.
 */
async function confirmKey(group: RaftClient, key: Key, options: CallOptions): Promise<number> {
  const { index, value } = await group.read(encodeQuestion({ type: 'standing' }), options);
  rangeAround(decodeAnswer<Standing>(value).value.held, key);
  return index;
}

/** @throws {AppError} `NOT_HERE` if the group does not serve the key; {UnavailableError} if it is worth another try. */
async function saveShard(group: RaftClient, key: Key, joined: JoinedStore, options: CallOptions): Promise<SavedShard> {
  try {
    const index = await confirmKey(group, key, options);
    const node = await group.upToDateNode(options);
    await group.takeSnapshot(node, options);
    const { header, state, close } = await openResource(bytesOf(group.readSnapshot(node, options)));
    try {
      if (header.index < index) throw new UnavailableError('another node leads the group by now', 'not_applied');
      const { shard, app } = await openShardState(state);
      // One of the time before there were shards has everything.
      const range = rangeAround(shard?.holdings.held ?? [ALL_KEYS], key);
      const bounds = boundsOf({ from: key, to: range.to });
      if (bounds !== undefined) await joined.add(app, bounds);
      return { header, range };
    } finally {
      await close();
    }
  } catch (error) {
    // Nothing was changed, whatever has become of the connection.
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

async function* bytesOf(parts: AsyncIterable<SnapshotPart>): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const { bytes } of parts) yield bytes;
}
