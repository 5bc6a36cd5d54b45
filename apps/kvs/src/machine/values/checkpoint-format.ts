import { UnknownEntryError } from '@lolraft/raft-core';
import { ChunkReader } from '@lolraft/raft-core/internal';
import { check } from '../snapshot/check.js';
import { decodeState } from '../snapshot/decode-state.js';
import { encodeState } from '../snapshot/encode-state.js';
import type { ItemReader } from '../snapshot/item-reader.js';
import type { RecordFormat } from '../snapshot/item-writer.js';
import type { Store } from '../state/store.js';
import type { Version } from '../tree/version.js';
import { closeDescriptor } from './descriptors.js';
import { Reference, REFERENCE_BYTES, writeLocation } from './reference.js';
import { ID_BYTES, type Segment } from './segment.js';
import type { SegmentFolder } from './segment-folder.js';
import { ValueLog } from './value-log.js';

/**
 * The app's part of a checkpoint has these fields. Numbers have 32 bits, and are little-endian.
 *
 * - This version, in one byte.
 * - The number of segments.
 * - For each segment: a handle that is unique within the checkpoint, the synced length, and the id of 8 bytes. Its file
 *   is `ID.values`, with the id in hexadecimal, and holds values without any framing.
 * - The state as in `../snapshot/format.ts`, with one byte before each record. If that is 0, the record is as in a
 *   snapshot. If it is 1, four numbers replace the value: the handle of its segment, its offset, its length and its
 *   CRC-32C.
 */
const CHECKPOINT_VERSION = 1;
/** The version and the number of segments. */
const HEAD_BYTES = 5;
/** A segment's handle, size and id. */
const ENTRY_BYTES = 8 + ID_BYTES;
const MAX_SEGMENTS = 2 ** 20;

const RECORDS_AS_IN_MEMORY: RecordFormat = {
  size: ({ start, end }) => end - start,
  write(items, { isReference, bytes, start, recordEnd }) {
    items.byte(isReference ? 1 : 0);
    items.raw(bytes, start, recordEnd);
  },
};

/** The first part of a checkpoint, with the current sizes of the segments. */
export function encodeSegmentTable(segments: readonly Segment[]): Buffer {
  const table = Buffer.alloc(HEAD_BYTES + segments.length * ENTRY_BYTES, CHECKPOINT_VERSION);
  let at = table.writeUInt32LE(segments.length, 1);
  for (const { handle, size, id } of segments) {
    at = table.writeUInt32LE(size, table.writeUInt32LE(handle, at));
    at += table.write(id, at, 'hex');
  }
  return table;
}

/** Like `encodeState`, but it reads no segment. */
export function* encodeCheckpoint(table: Buffer, view: Store): Generator<Uint8Array, void, undefined> {
  yield table;
  yield* encodeState(view, undefined, view, RECORDS_AS_IN_MEMORY);
}

/**
 * Builds the state of a checkpoint. It reads the values only if the folder is marked as damaged.
 * @throws {CorruptionError | UnknownEntryError}
 */
export async function decodeCheckpoint(source: AsyncIterable<Uint8Array>, folder: SegmentFolder): Promise<Store> {
  const pieces = source[Symbol.asyncIterator]();
  const segments = new Map<number, Segment>();
  try {
    const first = await readTable(new ChunkReader(pieces), folder, segments);
    const values = new ValueLog(folder, [...segments.values()]);
    const verifies = folder.needsVerification();
    const read = (reader: ItemReader, exists: boolean): Version => {
      const kind = reader.byte();
      check(kind <= (exists ? 1 : 0), 'a record has an unknown kind');
      const version = reader.version(exists, kind === 1);
      if (!version.isReference) return version;
      resolve(version, segments);
      values.retain(version);
      if (verifies) version.copyValue(Buffer.allocUnsafe(version.valueLength), 0);
      return version;
    };
    return await decodeState(prepend(first, pieces), { values, read }).catch((error: unknown) => {
      // Decoding moves large values from memory into new segments, and each retry would add more.
      const listed = new Set(segments.values());
      folder.retire(values.segments.filter((segment) => !listed.has(segment)));
      throw error;
    });
  } finally {
    for (const segment of segments.values()) closeDescriptor(segment);
    await pieces.return?.();
  }
}

/** Fills `segments`, by the handles of the process that wrote the table. @returns the bytes read beyond the table. */
async function readTable(reader: ChunkReader, folder: SegmentFolder, segments: Map<number, Segment>): Promise<Buffer> {
  const atLeast = async (bytes: number): Promise<Buffer> => {
    await reader.fill(bytes);
    check(reader.buffered.length >= bytes, 'its list of files is cut short');
    return Buffer.from(reader.buffered);
  };
  const head = await atLeast(HEAD_BYTES);
  if (head[0] !== CHECKPOINT_VERSION)
    throw new UnknownEntryError(`the checkpoint has version ${head.readUInt8(0)}: run a newer build`);
  const count = head.readUInt32LE(1);
  check(count <= MAX_SEGMENTS, 'it lists too many files');
  const end = HEAD_BYTES + count * ENTRY_BYTES;
  const table = await atLeast(end);
  for (let at = HEAD_BYTES; at < end; at += ENTRY_BYTES) {
    const id = table.toString('hex', at + ENTRY_BYTES - ID_BYTES, at + ENTRY_BYTES);
    segments.set(table.readUInt32LE(at), folder.find(id, table.readUInt32LE(at + 4)));
  }
  return table.subarray(end);
}

/** Gives a reference the handle that its segment has in this process. */
function resolve(version: Version, segments: ReadonlyMap<number, Segment>): void {
  const { bytes, valueAt, recordEnd } = version;
  check(recordEnd - valueAt === REFERENCE_BYTES, 'a reference has a wrong length');
  const segment = segments.get(bytes.readUInt32LE(valueAt + Reference.handle));
  const offset = bytes.readUInt32LE(valueAt + Reference.offset);
  check(segment !== undefined && offset + version.valueLength <= segment.size, 'a value is in none of its files');
  writeLocation(bytes, valueAt, segment, offset);
}

async function* prepend(first: Uint8Array, rest: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield first;
  yield* { [Symbol.asyncIterator]: () => rest };
}
