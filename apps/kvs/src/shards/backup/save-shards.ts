import { setImmediate } from 'node:timers/promises';
import { type KvsClient, MAX_KEPT_LEASES } from '@lolraft/kvs-client';
import { DEFAULT_GROUP, groupId, type SnapshotPart, StorageFullError } from '@lolraft/raft-core';
import { readMap, readShards, type ReadShardsOptions, withMap } from '@lolraft/sharding/internal';
import { forwarded, encodeResource, type ResourceHeader } from '@lolraft/raft-core/internal';
import { SpaceGuard } from '@lolraft/storage-kit';
import { JoinedStore } from './joined-store.js';
import { boundsOf } from '../shard-bounds.js';

/** The free bytes that a backup leaves on the disk of a node: more than the reserve of its log. */
const NODE_RESERVE = 512 * 1024 * 1024;

/** Beyond this, a backup omits its split keys: its header is one block of at most 1 MiB. */
const MAX_SPLIT_KEYS_BYTES = 512 * 1024;

export interface SavingOptions extends ReadShardsOptions {
  /** The folder for a temporary file of the size of the snapshot. */
  readonly folder: string;
  /** Wraps the state of each shard. */
  readonly guard?: (state: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>;
}

/**
 * Streams a sharded store as the snapshot of an unsharded one. `size` counts the bytes so far.
 * @throws {RaftError} from the iteration.
 */
export async function* saveShards(
  client: KvsClient,
  { onProgress, onDivergence, folder, guard, ...options }: SavingOptions,
): AsyncGenerator<SnapshotPart, void, undefined> {
  using joined = new JoinedStore(folder);
  const splitKeys = new Set<string>();
  const headers = await readShards(
    client.calls.shards(),
    async ({ range, state }) => {
      if (range.from !== '') splitKeys.add(range.from);
      const bounds = boundsOf(range);
      if (bounds !== undefined) await joined.add(guard?.(state) ?? state, bounds);
    },
    { ...options, onProgress, onDivergence },
  );
  const state = await joined.finish((ids) => client.leases.timesToLive(ids, forwarded(options)), MAX_KEPT_LEASES);
  const header = withMap(joinedHeader(headers, [...splitKeys]), await readMap(client.calls.shards()));
  let offset = 0;
  // Sessions are left out: their ids are only valid within one group.
  for await (const bytes of encodeResource(header, [], state)) {
    yield { type: 'snapshotPart', index: header.index, size: offset + bytes.length, offset, bytes };
    offset += bytes.length;
  }
}

/** `saveShards` on a node that serves. It neither fills the disk nor holds the event loop. */
export async function* saveOnNode(client: KvsClient, options: SavingOptions): AsyncGenerator<SnapshotPart, void> {
  const space = new SpaceGuard(options.folder, NODE_RESERVE);
  async function* guard(state: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
    for await (const piece of state) {
      if (!space.tryAdmit(piece.length) && !(await space.refreshAndTryAdmit(piece.length)))
        throw new StorageFullError('the node lacks the space to join all shards: run "kvs snapshot save" elsewhere');
      yield piece;
    }
  }
  for await (const part of saveShards(client, { ...options, guard })) yield await setImmediate(part);
}

/** A header with the highest index, term and time of all shards. */
function joinedHeader(headers: readonly ResourceHeader[], splitKeys: readonly string[]): ResourceHeader {
  const [first] = headers as [ResourceHeader, ...ResourceHeader[]];
  const greatest = (field: 'index' | 'term' | 'time'): number => Math.max(...headers.map((header) => header[field]));
  return {
    ...first,
    group: groupId(DEFAULT_GROUP),
    index: greatest('index'),
    term: greatest('term'),
    time: greatest('time'),
    splitKeys: Buffer.byteLength(JSON.stringify(splitKeys)) > MAX_SPLIT_KEYS_BYTES ? undefined : splitKeys,
  };
}
