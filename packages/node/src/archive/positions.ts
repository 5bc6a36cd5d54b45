/*
 * A backup of shards does not show where the log of each group ended. A recovery needs that, without reading it all.
 * The first position also has the directory's entry of this backup (`foreign-check.ts`), which older builds ignore.
 */
import { json } from 'node:stream/consumers';
import type { ArchivedPosition } from '@lolraft/raft-client/internal';
import { type Archive, SnapshotNotFoundError } from '@lolraft/raft-core';
import type { EntryId } from './entry-id.js';
import type { Backup } from './parts.js';
import { markKey } from './verified.js';
import { eraOf } from '@lolraft/raft-core/internal';

type StoredPosition = ArchivedPosition & { readonly entry?: EntryId };

const positionsName = (backup: Backup): string => `positions/${backup.history}/${markKey(backup)}`;

export function putPositions(
  archive: Archive,
  backup: Backup,
  positions: readonly ArchivedPosition[],
  entry: EntryId,
  signal: AbortSignal,
): Promise<void> {
  const text = JSON.stringify(
    positions.map(({ group, term, index }, i) => ({ group, term, index, ...(i === 0 && { entry }) })),
  );
  return archive.put(positionsName(backup), [Buffer.from(`${text}\n`)], signal);
}

/** Reads the positions of a backup. Undefined for a backup of an older build, and if the object is damaged. */
export async function readPositions(
  archive: Archive,
  backup: Backup,
  signal: AbortSignal,
): Promise<StoredPosition[] | undefined> {
  try {
    return (await json(archive.get(positionsName(backup), signal))) as StoredPosition[];
  } catch (error) {
    if (error instanceof SnapshotNotFoundError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** Whether the log of a group has gone back without a recovery, as it does on old copies of the data directories. */
export function hasGoneBack(earlier: readonly ArchivedPosition[], later: readonly ArchivedPosition[]): boolean {
  const keyOf = ({ group, term }: ArchivedPosition): string => `${group} ${eraOf(term)}`;
  const before = new Map(earlier.map((position) => [keyOf(position), position]));
  return later.some((position) => {
    const { term, index } = before.get(keyOf(position)) ?? position;
    return position.term < term || position.index < index;
  });
}

/** Deletes the positions of pruned backups. Those after the verified backup stay, as their backup may yet arrive. */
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
