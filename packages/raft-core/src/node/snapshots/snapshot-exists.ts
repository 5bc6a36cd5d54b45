import { SnapshotNotFoundError } from '../../model/errors.js';
import type { SnapshotTag } from '../../model/state.js';
import { kindOfTag, type NamedSnapshot, parseSnapshotTag } from '../../ports/snapshot-names.js';
import type { SnapshotStore } from '../../ports/snapshots.js';
import { abortable } from '../calls/abortable.js';
import { decodeManifest, partOwnerOf, partTag } from './parts/manifest.js';

/**
 * Whether the store has the snapshot and all its parts. Of the state, it reads at most one byte.
 * @throws if the store fails or the signal fires, even if the store ignores the signal.
 */
export async function snapshotExists(store: SnapshotStore, tag: SnapshotTag, signal: AbortSignal): Promise<boolean> {
  try {
    if (kindOfTag(tag) === 'manifest') await requireParts(store, tag, signal);
    else await requireResource(store, tag, signal);
    return true;
  } catch (error) {
    if (error instanceof SnapshotNotFoundError) return false;
    throw error;
  }
}

async function requireResource(store: SnapshotStore, tag: SnapshotTag, signal: AbortSignal): Promise<void> {
  for await (const _ of abortable(store.open(tag, { length: 1, signal }), signal)) break;
}

/** Checks that all parts of a manifest exist. A shared part is older than its manifest, so it expires first. */
async function requireParts(store: SnapshotStore, manifest: SnapshotTag, signal: AbortSignal): Promise<void> {
  const parts = await decodeManifest(abortable(store.open(manifest, { signal }), signal));
  const owner = partOwnerOf((parseSnapshotTag(manifest) as NamedSnapshot).owner);
  const listed = new Set<string | undefined>();
  for await (const { tag, partial } of abortable(store.list(owner), signal))
    if (!partial) listed.add(parseSnapshotTag(tag)?.name.nonce);
  // A listing may lag, so only a read proves that a part is missing.
  for (const part of parts) if (!listed.has(part.nonce)) await requireResource(store, partTag(owner, part), signal);
}
