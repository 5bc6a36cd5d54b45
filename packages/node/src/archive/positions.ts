// A backup of shards does not show where the log of each group ended. A recovery needs that, without reading it all.
import { json } from 'node:stream/consumers';
import type { ArchivedPosition } from '@lolraft/raft-client/internal';
import { type Archive, SnapshotNotFoundError } from '@lolraft/raft-core';
import type { Backup } from './parts.js';
import { markKey } from './verified.js';

const positionsName = (backup: Backup): string => `positions/${backup.history}/${markKey(backup)}`;

export function putPositions(
  archive: Archive,
  backup: Backup,
  positions: readonly ArchivedPosition[],
  signal: AbortSignal,
): Promise<void> {
  const text = JSON.stringify(positions, ['group', 'term', 'index']);
  return archive.put(positionsName(backup), [Buffer.from(`${text}\n`)], signal);
}

/** Undefined for a backup of an older build. */
export async function readPositions(
  archive: Archive,
  backup: Backup,
  signal: AbortSignal,
): Promise<ArchivedPosition[] | undefined> {
  try {
    return (await json(archive.get(positionsName(backup), signal))) as ArchivedPosition[];
  } catch (error) {
    if (error instanceof SnapshotNotFoundError) return undefined;
    throw error;
  }
}

/** Those after the verified backup stay, because their backup may be on its way. */
export async function prunePositions(
  archive: Archive,
  verified: Backup,
  retained: readonly Backup[],
  signal: AbortSignal,
): Promise<void> {
  const folder = `positions/${verified.history}/`;
  const kept = new Set(retained.map(positionsName));
  for await (const name of archive.list(folder, signal))
    if (!kept.has(name) && Number.parseInt(name.slice(folder.length), 10) <= verified.index)
      await archive.delete(name, signal);
}
