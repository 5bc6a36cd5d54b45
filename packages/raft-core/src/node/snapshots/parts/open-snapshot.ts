import { CorruptionError, InvalidArgumentError } from '../../../model/errors.js';
import { sameTag } from '../../../model/snapshot-record.js';
import type { SnapshotTag } from '../../../model/state.js';
import { kindOfTag, type NamedSnapshot, parseSnapshotTag } from '../../../ports/snapshot-names.js';
import type { OpenOptions, SnapshotStore } from '../../../ports/snapshots.js';
import { decodeManifest, partOwnerOf, partTag, type StoredPart } from './manifest.js';

/** The manifest that each store was last asked for. A follower reads one snapshot in many small ranges. */
const lastManifests = new WeakMap<SnapshotStore, { readonly tag: SnapshotTag; readonly parts: StoredPart[] }>();

/** Like `SnapshotStore.open`, but joins the parts of a snapshot that has a manifest. */
export function openSnapshotBytes(
  store: SnapshotStore,
  tag: SnapshotTag,
  options: OpenOptions = {},
): AsyncIterable<Uint8Array> {
  return kindOfTag(tag) === 'manifest' ? joinParts(store, tag, options) : store.open(tag, options);
}

async function* joinParts(
  store: SnapshotStore,
  tag: SnapshotTag,
  { from = 0, length = Infinity, ...rest }: OpenOptions,
): AsyncGenerator<Uint8Array, void, undefined> {
  const last = lastManifests.get(store);
  // A read from the start must notice a damaged manifest.
  const isCached = from > 0 && last !== undefined && sameTag(last.tag, tag);
  const parts = isCached ? last.parts : await decodeManifest(store.open(tag, rest));
  lastManifests.set(store, { tag, parts });
  const owner = partOwnerOf((parseSnapshotTag(tag) as NamedSnapshot).owner);
  let offset = 0;
  for (const part of parts) {
    const start = Math.max(0, from - offset);
    let missing = Math.min(part.size, from + length - offset) - start;
    offset += part.size;
    if (missing <= 0) continue;
    for await (const piece of store.open(partTag(owner, part), { ...rest, from: start, length: missing })) {
      missing -= piece.length;
      yield piece;
    }
    if (missing !== 0) throw new CorruptionError('a part of a snapshot is cut short');
  }
  if (from > offset) throw new InvalidArgumentError(`a snapshot of ${offset} bytes is read from byte ${from}`);
}
