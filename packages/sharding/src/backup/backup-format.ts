import { CorruptionError, type StoredSnapshot } from '@lolraft/raft-core';
import { ChunkReader } from '@lolraft/raft-core/internal';
import { beginsFrame, decodeFrame, encodeFrame, HEAD_BYTES, valueEnd } from '../frame.js';
import { asGenerator } from '../group/shard-snapshot.js';
import type { Key, KeyRange } from '../keys/key-range.js';

/*
 * A backup of all shards is a snapshot file, which has the checksums. Its state is `BACKUP_HEAD` and then frames. Each
 * shard has one `begin`, the snapshot of its app in frames of the type `state`, and one `end`. A shard without `end`
 * does not count: its transfer has failed, and it follows again.
 */

/** The snapshot of one shard has version 1, so no build mistakes a backup for one. */
export const BACKUP_HEAD = encodeFrame({ version: 2 });

export type Position = Pick<StoredSnapshot, 'index' | 'term' | 'time'>;

type BackupFrame =
  | ({ readonly type: 'begin'; readonly range: KeyRange } & Position)
  | { readonly type: 'state'; readonly length: number }
  | { readonly type: 'end' };

const encode: (frame: BackupFrame, bytes?: Uint8Array) => Uint8Array = encodeFrame;

interface ShardToEncode {
  readonly header: Position;
  readonly range: KeyRange;
  readonly state: AsyncIterable<Uint8Array>;
}

export async function* encodeShard({ header, range, state }: ShardToEncode): AsyncGenerator<Uint8Array, void> {
  const { index, term, time } = header;
  yield encode({ type: 'begin', range, index, term, time });
  for await (const bytes of state) yield encode({ type: 'state', length: bytes.length }, bytes);
  yield encode({ type: 'end' });
}

export interface SavedShard {
  /** The shard's range. Ignore keys of the snapshot outside it. */
  readonly range: KeyRange;
  readonly snapshot: StoredSnapshot;
  /** Bytes of the snapshot. */
  readonly size: number;
}

/** Reads the state of a snapshot file, which may be a backup of all shards. */
export class BackupReader {
  readonly #pieces: AsyncIterator<Uint8Array>;
  readonly #reader: ChunkReader;

  constructor(state: AsyncIterable<Uint8Array>) {
    this.#pieces = state[Symbol.asyncIterator]();
    this.#reader = new ChunkReader(this.#pieces);
  }

  async hasShards(): Promise<boolean> {
    await this.#reader.fill(BACKUP_HEAD.length);
    return Buffer.compare(this.#reader.buffered.subarray(0, BACKUP_HEAD.length), BACKUP_HEAD) === 0;
  }

  /** The state as it is, for the snapshot of one group. */
  async *bytes(): AsyncGenerator<Uint8Array, void> {
    yield this.#reader.buffered;
    yield* { [Symbol.asyncIterator]: () => this.#pieces };
  }

  /**
   * The shards in the order of keys. Each is in memory, because an app may read its snapshot several times.
   * @throws {CorruptionError} unless they cover every key once.
   */
  async *shards(): AsyncGenerator<SavedShard, void> {
    await this.#take(BACKUP_HEAD.length);
    let next: Key | undefined = '';
    let open: (Position & { readonly range: KeyRange; readonly pieces: Uint8Array[] }) | undefined;
    while (await this.#reader.fill(1)) {
      const frame = await this.#frame();
      if (frame.type === 'begin' && frame.range.from === next) open = { ...frame, pieces: [] };
      else if (frame.type === 'state' && open !== undefined) open.pieces.push(await this.#take(frame.length));
      else if (frame.type === 'end' && open !== undefined) {
        const { range, index, term, time, pieces } = open;
        [next, open] = [range.to, undefined];
        const size = pieces.reduce((sum, { length }) => sum + length, 0);
        yield { range, size, snapshot: { index, term, time, read: () => asGenerator(pieces) } };
      } else throw damaged('its shards are out of order');
    }
    if (next !== undefined) throw damaged(`it lacks the keys from ${JSON.stringify(next)} on`);
  }

  async #frame(): Promise<BackupFrame> {
    await this.#reader.fill(HEAD_BYTES);
    if (!beginsFrame(this.#reader.buffered)) throw damaged('it has bytes outside of its shards');
    return decodeFrame(await this.#take(valueEnd(this.#reader.buffered) ?? HEAD_BYTES))?.value as BackupFrame;
  }

  async #take(length: number): Promise<Uint8Array> {
    if (!(await this.#reader.fill(length))) throw damaged('it ends within a shard');
    return this.#reader.take(length);
  }
}

function damaged(problem: string): CorruptionError {
  return new CorruptionError(`the backup is damaged: ${problem}. Restore another one`);
}
