import { setMaxListeners } from 'node:events';
import { groupId, type SnapshotPart } from '@lolraft/raft-core';
import { ALL_SHARDS, warnOfUnknownOptions, encodeResource, type ResourceHeader } from '@lolraft/raft-core/internal';
import type { ShardClient } from '../client/shard-client.js';
import { BACKUP_HEAD, encodeShard } from './backup-format.js';
import { captureShards } from './capture-shards.js';
import { withMap } from './inherited.js';
import { READ_SHARDS_OPTIONS, readMap, readShards, type ReadShardsOptions, type ShardSnapshot } from './read-shards.js';

interface SaveOptions extends ReadShardsOptions {
  /** Lowers the cluster version in the header, so that an older build restores the backup. */
  readonly maxClusterVersion?: number;
}

/** Bytes of the backup, with the header of the snapshot that they come from. */
interface Piece {
  readonly header: ResourceHeader;
  readonly bytes: Uint8Array;
}

/**
 * A backup of all shards of any app, in parts. It reads from the hosts only as fast as the parts are taken. `size` is
 * that of the parts so far.
 * @throws {RaftError} from the iteration.
 */
export async function* saveBackup(shards: ShardClient, input: SaveOptions): AsyncGenerator<SnapshotPart, void> {
  const { maxClusterVersion = Infinity, ...options } = input;
  warnOfUnknownOptions('saveBackup', options, READ_SHARDS_OPTIONS);
  const map = await readMap(shards);
  const pieces = piecesOf(shards, options);
  try {
    const first = (await pieces.next()).value as Piece;
    const clusterVersion = Math.min(first.header.configuration.clusterVersion, maxClusterVersion);
    const configuration = { ...first.header.configuration, clusterVersion };
    const header = withMap({ ...first.header, group: groupId(ALL_SHARDS), results: undefined, configuration }, map);
    async function* state(): AsyncGenerator<Uint8Array, void> {
      yield* [BACKUP_HEAD, first.bytes];
      for await (const { bytes } of pieces) yield bytes;
    }
    let offset = 0;
    // Sessions belong to single groups: their numbers mean nothing in another one.
    for await (const bytes of encodeResource(header, [], state())) {
      yield { type: 'snapshotPart', index: header.index, size: offset + bytes.length, offset, bytes };
      offset += bytes.length;
    }
  } finally {
    await pieces.return();
  }
}

/** Turns the calls of `readShards` into an iteration, with backpressure. */
async function* piecesOf(shards: ShardClient, { onSaved, ...options }: ReadShardsOptions): AsyncGenerator<Piece, void> {
  const { readable, writable } = new TransformStream<Piece, Piece>();
  const writer = writable.getWriter();
  const end = new AbortController();
  // The headers are kept by first key, because a shard whose transfer has failed is visited again.
  const headers = new Map<string, ResourceHeader>();
  const write = async (shard: ShardSnapshot): Promise<void> => {
    for await (const bytes of encodeShard(shard)) await writer.write({ header: shard.header, bytes });
    headers.set(shard.range.from, shard.header);
  };
  const linked = { ...options, signal: AbortSignal.any([options.signal, end.signal]) };
  // A capture has several calls at each host, and all listen to this signal.
  setMaxListeners(0, linked.signal);
  const reading = captureShards(shards, write, linked)
    .then((isRead) => (isRead ? undefined : readShards(shards, write, linked)))
    .then(() => writer.close())
    .catch((error: unknown) => writer.abort(error));
  try {
    yield* readable;
    onSaved?.([...headers.values()]);
  } finally {
    end.abort();
    await reading;
  }
}
