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
  type Standing,
} from '@lolraft/sharding';
import { decodeState } from '../snapshot/decode-state.js';
import { encodeState } from '../snapshot/encode-state.js';
import type { Store } from '../state/store.js';
import { JoinedStore } from './joined-store.js';
import { boundsOf } from './shard-bounds.js';

export interface SavingOptions {
  /** Milliseconds for each shard. */
  readonly timeout: number;
  readonly signal: AbortSignal;
  /** Told before each shard how many are done, and how many there are by now. */
  readonly onProgress: (done: number, shards: number) => void;
}

/** A shard as of one moment. */
interface SavedShard {
  readonly header: ResourceHeader;
  readonly store: Store;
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
  { onProgress, ...options }: SavingOptions,
): AsyncGenerator<SnapshotPart, void, undefined> {
  const shards = client.calls.shards();
  const joined = new JoinedStore();
  const headers: ResourceHeader[] = [];
  for (let next: Key | undefined = ''; next !== undefined; ) {
    const key: Key = next;
    const { shards: all } = await shards.map();
    onProgress(all.filter(({ from }) => from < key).length, all.length);
    const { header, store, range }: SavedShard = await shards.callAt(
      key,
      (group, _, timeout) => saveShard(group, key, { ...options, timeout }),
      options,
    );
    const bounds = boundsOf({ from: key, to: range.to });
    if (bounds !== undefined) await joined.add(store, bounds);
    headers.push(header);
    next = range.to;
  }
  const store = await joined.finish((ids) => client.leases.timesToLive(ids, options), MAX_KEPT_LEASES);
  const header = joinedHeader(headers);
  let offset = 0;
  // Sessions are those of single groups: their numbers say nothing in another one.
  for await (const bytes of encodeResource(header, [], encodeState(store))) {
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

/** @throws {AppError} `NOT_HERE` if the group does not serve the key; {UnavailableError} if it is worth another try. */
async function saveShard(
  group: RaftClient,
  key: Key,
  options: { readonly timeout: number; readonly signal: AbortSignal },
): Promise<SavedShard> {
  try {
    const { index, value } = await group.read(encodeQuestion({ type: 'standing' }), options);
    rangeAround(decodeAnswer<Standing>(value).value.held, key);
    const node = await group.upToDateNode(options);
    await group.takeSnapshot(node, options);
    const { header, state } = await openResource(bytesOf(group.readSnapshot(node, options)));
    const { shard, app } = await openShardState(state);
    const store = await decodeState(app);
    if (header.index < index) throw new UnavailableError('another node leads the group by now', 'not_applied');
    // One of the time before there were shards has everything.
    return { header, store, range: rangeAround(shard?.holdings.held ?? [ALL_KEYS], key) };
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
