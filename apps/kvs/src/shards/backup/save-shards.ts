import { type KvsClient, MAX_KEPT_LEASES } from '@lolraft/kvs-client';
import { DEFAULT_GROUP, encodeResource, groupId, type ResourceHeader, type SnapshotPart } from '@lolraft/raft-core';
import { readShards, type ReadShardsOptions } from '@lolraft/sharding';
import { forwarded } from '@lolraft/raft-core/internal';
import { JoinedStore } from './joined-store.js';
import { boundsOf } from '../shard-bounds.js';

export interface SavingOptions extends ReadShardsOptions {
  /** For a temporary file of the size of the snapshot. */
  readonly folder: string;
}

/**
 * Streams a sharded store as the snapshot of an unsharded one. `size` counts the bytes so far.
 * @throws {RaftError} from the iteration.
 */
export async function* saveShards(
  client: KvsClient,
  { onProgress, onDivergence, folder, ...options }: SavingOptions,
): AsyncGenerator<SnapshotPart, void, undefined> {
  using joined = new JoinedStore(folder);
  const headers = await readShards(
    client.calls.shards(),
    async ({ range, state }) => {
      const bounds = boundsOf(range);
      if (bounds !== undefined) await joined.add(state, bounds);
    },
    { ...options, onProgress, onDivergence },
  );
  const state = await joined.finish((ids) => client.leases.timesToLive(ids, forwarded(options)), MAX_KEPT_LEASES);
  const header = joinedHeader(headers);
  let offset = 0;
  // Sessions are left out: their ids are only valid within one group.
  for await (const bytes of encodeResource(header, [], state)) {
    yield { type: 'snapshotPart', index: header.index, size: offset + bytes.length, offset, bytes };
    offset += bytes.length;
  }
}

/** A header with the highest index, term and time of all shards. */
function joinedHeader(headers: readonly ResourceHeader[]): ResourceHeader {
  const [first] = headers as [ResourceHeader, ...ResourceHeader[]];
  const greatest = (field: 'index' | 'term' | 'time'): number => Math.max(...headers.map((header) => header[field]));
  return {
    ...first,
    group: groupId(DEFAULT_GROUP),
    index: greatest('index'),
    term: greatest('term'),
    time: greatest('time'),
  };
}
