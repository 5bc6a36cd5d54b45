import { combineCrc32c } from '../../../model/crc32c.js';
import { CorruptionError } from '../../../model/errors.js';
import { storeId } from '../../../model/ids.js';
import { sha256Hex } from '../../../model/sha256.js';
import { MANIFEST_VERSION } from '../../../model/snapshot-record.js';
import type { SnapshotTag } from '../../../model/state.js';
import { snapshotTag } from '../../../ports/snapshot-names.js';
import type { SnapshotOwner } from '../../../ports/snapshots.js';
import { BlockKind, encodeBlock, encodeMagic, type Measure, readBlocks } from '../format/resource-blocks.js';

/** @limit Parts of one snapshot. This bounds the memory of its manifest. */
export const MAX_PARTS = 100_000;

/** A resource with whole blocks of a snapshot. The parts of a manifest, joined, are a snapshot of version 1. */
export interface StoredPart extends Measure {
  readonly nonce: string;
  /** The app's name of an immutable part. */
  readonly name?: string | undefined;
  /** The bytes of the app in it. */
  readonly stateBytes: number;
}

/** Parts have their own owner, so that no build takes them for unused snapshots. */
export function partOwnerOf(owner: SnapshotOwner): SnapshotOwner {
  return { ...owner, store: storeId(sha256Hex(`parts of ${owner.store}`).slice(0, 32)) };
}

/** @param partOwner From `partOwnerOf`. */
export function partTag(partOwner: SnapshotOwner, { nonce }: StoredPart): SnapshotTag {
  return snapshotTag(partOwner, { index: 0, term: 0, nonce });
}

/** The size and checksum of the joined parts. */
export function measureOf(parts: readonly StoredPart[]): Measure {
  return parts.reduce<Measure>(
    (all, { size, checksum }) => ({ size: all.size + size, checksum: combineCrc32c(all.checksum, checksum, size) }),
    { size: 0, checksum: 0 },
  );
}

/** The magic of version 3, one `Header` block of JSON for each part, and an empty `End` block. */
export function* encodeManifest(parts: readonly StoredPart[]): Generator<Uint8Array, void, undefined> {
  yield encodeMagic(MANIFEST_VERSION);
  for (const part of parts) yield encodeBlock(BlockKind.Header, new TextEncoder().encode(JSON.stringify(part)));
  yield encodeBlock(BlockKind.End, new Uint8Array(0));
}

/** @throws {CorruptionError | UnknownEntryError} */
export async function decodeManifest(source: AsyncIterable<Uint8Array>): Promise<StoredPart[]> {
  const parts: StoredPart[] = [];
  for await (const { kind, payload } of readBlocks(source, MANIFEST_VERSION))
    if (kind !== BlockKind.End && parts.push(decodePart(payload)) > MAX_PARTS)
      throw new CorruptionError(`the manifest of a snapshot has over ${MAX_PARTS} parts`);
  return parts;
}

function decodePart(payload: Uint8Array): StoredPart {
  try {
    const part = JSON.parse(new TextDecoder().decode(payload)) as StoredPart;
    const hasNumbers = [part.size, part.checksum, part.stateBytes].every((n) => Number.isSafeInteger(n) && n >= 0);
    if (!hasNumbers || !/^[0-9a-f]{32}$/.test(part.nonce)) throw new TypeError('a field is out of its range');
    return part;
  } catch (error) {
    throw new CorruptionError('the manifest of a snapshot cannot be read', error);
  }
}
