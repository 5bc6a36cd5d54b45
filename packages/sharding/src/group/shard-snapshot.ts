import { CorruptionError, type SnapshotSource, type StoredSnapshot } from '@lolraft/raft-core';
import { ChunkReader, copyBytes } from '@lolraft/raft-core/internal';
import type { Inherited } from '../backup/inherited.js';
import { beginsFrame, decodeFrame, encodeFrame, HEAD_BYTES, valueEnd } from '../frame.js';
import type { Key } from '../keys/key-range.js';
import type { StoredOwnership } from './range-ownership.js';

/** The sharding layer's state in a group's snapshot. */
export interface StoredShard {
  readonly version: 1;
  readonly holdings: StoredOwnership;
  /** Where the shards of a restored backup began. The first group keeps them until its first move. */
  readonly boundaries?: readonly Key[] | undefined;
  /** What a restored backup has of its map. It is kept as long as `boundaries`. */
  readonly inherited?: Inherited | undefined;
}

/** The sharding layer's state, followed by the app's snapshot. */
export function shardSnapshot(shard: StoredShard, app: SnapshotSource): SnapshotSource {
  // Until its first move, the first group may have members that run without shards. They read only the app's state.
  const { last, held, isHalted } = shard.holdings;
  if (last === 0 && held.length > 0 && isHalted !== true && (shard.boundaries ?? shard.inherited) === undefined)
    return app;
  return {
    read: async function* () {
      yield encodeFrame(shard);
      yield* app.read();
    },
    release: () => app.release?.(),
  };
}

/** The header of a snapshot that ends with a backup. A backup has version 2, and older builds refuse version 3. */
interface StagedHeader {
  readonly version: 3;
  readonly holdings: StoredOwnership;
  readonly inherited?: Inherited | undefined;
  readonly appBytes: number;
}

/** The snapshot of a group with staged shards: the header, that of its app without keys, and the backup. */
export function stagedSnapshot(
  { holdings, inherited }: Pick<StoredShard, 'holdings' | 'inherited'>,
  app: SnapshotSource,
  backup: () => AsyncIterable<Uint8Array>,
): SnapshotSource {
  return {
    read: async function* () {
      const pieces: Uint8Array[] = [];
      for await (const piece of app.read()) pieces.push(copyBytes(piece));
      const bytes = Buffer.concat(pieces);
      yield encodeFrame({ version: 3, holdings, inherited, appBytes: bytes.length } satisfies StagedHeader, bytes);
      yield* backup();
    },
    release: () => app.release?.(),
  };
}

/** The two parts of a snapshot. One from before the group was sharded has only the app's part. */
export interface OpenedSnapshot {
  readonly shard: StoredShard | undefined;
  readonly app: StoredSnapshot;
}

/** @throws {CorruptionError} */
export async function openShardSnapshot(snapshot: StoredSnapshot): Promise<OpenedSnapshot> {
  const { shard, close } = await openShardState(snapshot.read());
  await close();
  if (shard === undefined) return { shard, app: snapshot };
  const { index, term, time } = snapshot;
  return { shard, app: { index, term, time, read: () => appState(snapshot.read()) } };
}

/** Like `OpenedSnapshot`, for a stream that can be read only once. */
export interface OpenedState {
  readonly shard: StoredShard | undefined;
  readonly app: AsyncIterable<Uint8Array>;
  /** The state of the backup, if the group has staged shards. */
  readonly backup?: AsyncIterable<Uint8Array>;
  /** Closes the stream. Call it if you do not iterate `app`. */
  readonly close: () => Promise<void>;
}

/** @throws {CorruptionError} */
export async function openShardState(pieces: AsyncIterable<Uint8Array>): Promise<OpenedState> {
  const rest = asGenerator(pieces);
  const close = async (): Promise<void> => {
    await rest.return();
  };
  try {
    const head = await readHead(rest);
    if (!beginsFrame(head)) return { shard: undefined, app: prepend(head, rest), close };
    const end = valueEnd(head) ?? Infinity;
    if (head.length < end) throw new CorruptionError('the snapshot of a shard is cut short');
    const shard = decodeFrame(head.subarray(0, end))?.value as StoredShard | StagedHeader;
    if (shard.version === 3) {
      const reader = new ChunkReader(prepend(head.subarray(end), rest));
      const bytes = await reader.take(shard.appBytes);
      if (bytes.length < shard.appBytes) throw new CorruptionError('the snapshot of a shard is cut short');
      const backup = prepend(reader.buffered, rest);
      const { holdings, inherited } = shard;
      return { shard: { version: 1, holdings, inherited }, app: thenClose(bytes, close), backup, close };
    }
    if ((shard.version as number) !== 1)
      throw new CorruptionError(`the snapshot of a shard has version ${shard.version}, which this build does not know`);
    return { shard, app: prepend(head.subarray(end), rest), close };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Reads until the header frame is complete, or until it is clear that there is none. */
async function readHead(pieces: AsyncIterator<Uint8Array, void>): Promise<Uint8Array> {
  const reader = new ChunkReader(pieces);
  await reader.fill(HEAD_BYTES);
  if (beginsFrame(reader.buffered)) await reader.fill(valueEnd(reader.buffered) ?? 0);
  return reader.buffered;
}

export async function* asGenerator<T>(pieces: Iterable<T> | AsyncIterable<T>): AsyncGenerator<T, void, undefined> {
  yield* pieces;
}

async function* prepend(
  first: Uint8Array,
  rest: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  if (first.length > 0) yield first;
  yield* rest;
}

async function* thenClose(bytes: Uint8Array, close: () => Promise<void>): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    yield bytes;
  } finally {
    await close();
  }
}

async function* appState(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  yield* (await openShardState(pieces)).app;
}
