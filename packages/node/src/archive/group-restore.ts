// Adds the other groups to a restore point of `main`. Each is at its last backup in that log, up to that point.
import { groupsText } from '@lolraft/raft-client/internal';
import { type Archive, CorruptionError, DEFAULT_GROUP, type GroupId } from '@lolraft/raft-core';
import { encodeGroupsBackup, type GroupsSection } from '@lolraft/raft-core/internal';
import { counted } from '../backup/counted.js';
import { verifyBackupBytes } from '../backup/restore-source.js';
import { type ArchivedGroup, listGroups } from './group-parts.js';
import { limitsOf, type RestoreTarget } from './options.js';
import type { Backup } from './parts.js';
import { findRestorePoint, type RestorePoint, type SearchOptions } from './restore-point.js';
import { isDamage } from './segment.js';

/** As `findRestorePoint`, with all groups that the history has. */
export async function findClusterPoint(
  archive: Archive,
  target: RestoreTarget,
  options: SearchOptions,
): Promise<RestorePoint> {
  const { warn, signal } = options;
  const point = await findRestorePoint(archive, target, options);
  const { listed, groups } = await listGroups(archive, point.history, signal, (entry) => point.hasEntry(entry));
  if (listed === undefined && groups.size === 0) return point;
  const limit = Math.min(limitsOf(target).date, Number.MAX_VALUE);
  const saved = new Map<GroupId, Backup>();
  const [ended, missing, later]: [GroupId[], GroupId[], GroupId[]] = [[], [], []];
  const listsAll = listed !== undefined && listed <= limit;
  for (const [id, group] of [...groups].sort(([a], [b]) => (a < b ? -1 : 1))) {
    options.onProgress(`verifying the backup of group ${id}`);
    const hasEnded = group.ended !== undefined && group.ended <= limit;
    const backup = hasEnded ? undefined : await intactBackup(archive, id, group, limit, options);
    if (backup !== undefined) saved.set(id, backup);
    else if (hasEnded) ended.push(id);
    // A group that has ended before the leader noticed it has only that mark.
    else (listsAll && (group.created ?? group.ended ?? 0) > limit ? later : missing).push(id);
  }
  if (later.length > 0) warn(`${groupsText(later)} appeared after that point or in a clone, and will not be restored`);
  if (missing.length > 0) warn(`the archive has no backup of ${groupsText(missing)} up to that point`);
  function* sections(): Generator<GroupsSection, void> {
    yield { type: 'saved', group: DEFAULT_GROUP, bytes: point.read() };
    for (const [group, { name }] of saved) yield { type: 'saved', group, bytes: archive.get(name, signal) };
    for (const group of ended) yield { type: 'ended', group };
    for (const group of missing) yield { type: 'missing', group };
  }
  const backups = [...saved.values()];
  const oldest = backups.reduce((min, { date }) => Math.min(min, date), Infinity);
  if (saved.size > 0)
    warn(
      `only main has its log in the archive, so the writes to ${groupsText([...saved.keys()])} after their last ` +
        `backups are not restored. The oldest of these backups is of ${new Date(oldest).toISOString()}`,
    );
  const others =
    saved.size === 0
      ? ''
      : `, and ${groupsText([...saved.keys()])}, saved at ${new Date(oldest).toISOString()} or later`;
  return {
    ...point,
    description: point.description + others,
    size: backups.reduce((sum, { size }) => sum + size, point.size),
    read: () => encodeGroupsBackup(sections(), listsAll),
  };
}

/** Undefined if the group has no backup up to the date. The result has its true size. */
async function intactBackup(
  archive: Archive,
  id: GroupId,
  { backups }: ArchivedGroup,
  limit: number,
  { warn, signal }: SearchOptions,
): Promise<Backup | undefined> {
  const candidates = backups.filter(({ date }) => date <= limit);
  for (const backup of candidates)
    try {
      let size = 0;
      await verifyBackupBytes(counted(archive.get(backup.name, signal), (read) => (size = read)));
      return { ...backup, size };
    } catch (error) {
      if (!isDamage(error)) throw error;
      warn(`${backup.name} is damaged, so group ${id} needs an older backup, and loses later writes: ${error.message}`);
    }
  if (candidates.length === 0) return undefined;
  throw new CorruptionError(
    `${archive.location} has no intact backup of group ${id}. To restore the others, move its damaged backups away`,
  );
}
