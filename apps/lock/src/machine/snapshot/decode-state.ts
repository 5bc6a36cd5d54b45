import { ItemSplitter, TimeSlicer } from '@lolraft/app/parts';
import { UnknownEntryError } from '@lolraft/raft-core';
import type { Store } from '../state/store.js';
import {
  MAX_ITEM_BYTES,
  STATE_VERSION,
  VERSION_WITHOUT_CHECKPOINTS,
  VERSION_WITHOUT_RECOVERY,
  VERSION_WITHOUT_TOKENS,
  VERSION_WITHOUT_UPGRADE,
} from './format.js';
import { StateBuilder } from './state-builder.js';

/**
 * Decodes a snapshot (see `format.ts`) into a store, in time slices. The snapshot must be complete and consistent.
 * @throws {CorruptionError} if it is corrupt.
 * @throws {UnknownEntryError} if a newer build wrote it.
 */
export async function decodeState(
  source: AsyncIterable<Uint8Array>,
  slicer: Pick<TimeSlicer, 'areDue' | 'pause'> = new TimeSlicer(),
): Promise<Store> {
  const builder = new StateBuilder();
  const items = new ItemSplitter((version) => {
    checkVersion(version);
    if (version > VERSION_WITHOUT_CHECKPOINTS) builder.expectCheckpoints();
    if (version > VERSION_WITHOUT_RECOVERY) builder.markRecovered();
    if (version > VERSION_WITHOUT_TOKENS) builder.expectTokens();
    if (version > VERSION_WITHOUT_UPGRADE) builder.markUpgraded();
  }, MAX_ITEM_BYTES);
  for await (const chunk of source) {
    for (const item of items.add(chunk)) {
      builder.add(item, items.checksum);
      if (slicer.areDue()) await slicer.pause();
    }
  }
  return builder.finish(items.left, slicer);
}

function checkVersion(version: number): void {
  if (version >= VERSION_WITHOUT_CHECKPOINTS && version <= STATE_VERSION) return;
  throw new UnknownEntryError(
    `the state in a snapshot has version ${String(version)}, and this build knows versions 1 to ` +
      `${String(STATE_VERSION)}: run another build`,
  );
}
