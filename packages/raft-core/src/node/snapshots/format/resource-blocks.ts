import { ChunkReader } from '../../../internal/chunk-reader.js';
import { combineCrc32c, crc32c } from '../../../model/crc32c.js';
import { CorruptionError, UnknownEntryError } from '../../../model/errors.js';
import { SNAPSHOT_VERSION } from '../../../model/snapshot-record.js';
import { errorWithReason } from '../../../model/reason.js';
import type { SavedSnapshot } from '../../../ports/snapshots.js';

/**
 * A snapshot resource: eight bytes ("lolsnap" and the version of this format), then blocks. Little endian.
 *
 * | offset | bytes | field |
 * |---|---|---|
 * | 0 | 4 | length of the payload |
 * | 4 | 4 | CRC-32C of everything from offset 8 on |
 * | 8 | 1 | kind |
 * | 9 | | payload |
 *
 * Order: one `Header`, `Sessions` up to an empty one, any number of `State`, one `End` with the state's size in bytes.
 *
 * Version 1 is a snapshot, 2 a checkpoint, and 3 a manifest of parts. Peers and backups get only version 1.
 * Version 4 is a backup of several groups: see `groups-backup.ts`.
 */
export const BlockKind = {
  /** The `ResourceHeader` as JSON. */
  Header: 1,
  /** The session table (rule 14), in parts: see `encodeSessions`. */
  Sessions: 2,
  /** Bytes of the app. */
  State: 3,
  End: 4,
} as const;
export type BlockKind = (typeof BlockKind)[keyof typeof BlockKind];

export interface Block {
  readonly kind: BlockKind;
  /** A view into the bytes that were read. */
  readonly payload: Uint8Array;
}

const BLOCK_HEADER_BYTES = 9;
/** The maximum payload of a block, which bounds a reader's memory. */
export const MAX_BLOCK_BYTES = 1024 * 1024;
const MAGIC = Uint8Array.of(0x6c, 0x6f, 0x6c, 0x73, 0x6e, 0x61, 0x70, SNAPSHOT_VERSION);
/** The files of `snapshot-fs` begin with the same name, and have this byte in place of a version. */
const STORE_FILE_MARK = 0x0a;
export const GROUPS_VERSION = 4;

export function encodeMagic(version = SNAPSHOT_VERSION): Uint8Array {
  return Uint8Array.of(...MAGIC.subarray(0, -1), version);
}

/** @param checksum The CRC-32C of the payload. */
export function encodeBlock(kind: BlockKind, payload: Uint8Array, checksum = crc32c(payload)): Uint8Array {
  const bytes = new Uint8Array(BLOCK_HEADER_BYTES + payload.length);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, payload.length, true);
  view.setUint8(8, kind);
  bytes.set(payload, BLOCK_HEADER_BYTES);
  view.setUint32(4, combineCrc32c(crc32c(bytes, 8, BLOCK_HEADER_BYTES), checksum, payload.length), true);
  return bytes;
}

/** The size and checksum of a resource. */
export type Measure = Pick<SavedSnapshot, 'size' | 'checksum'>;

/** Bytes of a resource with their CRC-32C. */
export interface SummedBytes {
  readonly bytes: Uint8Array;
  readonly checksum: number;
}

/** Encodes a block and also returns the checksum of all its bytes. One pass over the payload serves both checksums. */
export function encodeSummedBlock(kind: BlockKind, payload: Uint8Array, checksum = crc32c(payload)): SummedBytes {
  const bytes = encodeBlock(kind, payload, checksum);
  return { bytes, checksum: combineCrc32c(crc32c(bytes, 0, BLOCK_HEADER_BYTES), checksum, payload.length) };
}

function isBlockKind(kind: number): kind is BlockKind {
  return kind >= BlockKind.Header && kind <= BlockKind.End;
}

/**
 * Yields the verified blocks of a resource. No bytes may follow the `End` block.
 * @param otherVersion A version that is accepted beside `SNAPSHOT_VERSION`.
 * @param reusesMemory makes a block valid only until the next is requested.
 * @throws {CorruptionError} on damage.
 * @throws {UnknownEntryError} on a version or kind of block that this build does not know.
 */
export async function* readBlocks(
  source: AsyncIterable<Uint8Array>,
  otherVersion?: number,
  reusesMemory = false,
): AsyncGenerator<Block, void, undefined> {
  const iterator = source[Symbol.asyncIterator]();
  const reader = new ChunkReader(iterator, reusesMemory);
  try {
    checkMagic(await reader.take(MAGIC.length), otherVersion);
    for (;;) {
      const block = await readBlock(reader);
      if (block.kind === BlockKind.End && (await reader.take(1)).length > 0)
        throw new CorruptionError('a snapshot has bytes after its end');
      yield block;
      if (block.kind === BlockKind.End) return;
    }
  } finally {
    await iterator.return?.();
  }
}

function checkMagic(found: Uint8Array, otherVersion: number | undefined): void {
  const name = MAGIC.length - 1;
  for (let i = 0; i < name; i++) if (found[i] !== MAGIC[i]) throw new CorruptionError('this is not a lol snapshot');
  const version = found[name] ?? 0;
  if (version === 0) throw new CorruptionError('a snapshot has no version');
  if (version === SNAPSHOT_VERSION || version === otherVersion) return;
  if (version === GROUPS_VERSION)
    throw new UnknownEntryError(
      'this backup has several groups: restore it into empty nodes with the option groups, or save one group alone',
    );
  if (version > GROUPS_VERSION && version !== STORE_FILE_MARK)
    throw new UnknownEntryError(
      `a snapshot has version ${version}, and this build knows up to ${GROUPS_VERSION}: run a newer build`,
    );
  throw errorWithReason(
    UnknownEntryError,
    'this file is not a backup, and only its own node can use it',
    'NOT_A_BACKUP',
  );
}

async function readBlock(reader: ChunkReader): Promise<Block> {
  const header = await reader.take(BLOCK_HEADER_BYTES);
  if (header.length < BLOCK_HEADER_BYTES) throw new CorruptionError('a snapshot is cut short');
  const view = new DataView(header.buffer, header.byteOffset, header.byteLength);
  const length = view.getUint32(0, true);
  const checksum = view.getUint32(4, true);
  const kind = view.getUint8(8);
  if (length > MAX_BLOCK_BYTES) throw new CorruptionError(`a block of a snapshot claims ${length} bytes`);
  const payload = await reader.take(length);
  if (payload.length < length) throw new CorruptionError('a snapshot is cut short');
  if (crc32c(payload, 0, length, crc32c(Uint8Array.of(kind))) !== checksum)
    throw new CorruptionError('a block of a snapshot fails its checksum');
  if (!isBlockKind(kind))
    throw new UnknownEntryError(`a snapshot has a block of kind ${kind}, which this build does not know`);
  return { kind, payload };
}
