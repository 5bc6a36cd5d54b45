import type { BackupSchedule } from './options.js';
import type { Backup } from './parts.js';

/** Backups at shorter intervals, in milliseconds, are thinned out, so that they do not fill the archive. */
const MIN_EVERY = 60_000;
/** About this many of those stay: one for each hour of a week. */
const THINNED_BACKUPS = 168;

/** A backup with `BackupSchedule.every` of its time. Undefined if it was never read back by a build that records it. */
export interface ScheduledBackup extends Backup {
  readonly every?: number | undefined;
}

/**
 * The backups that stay, of a list with the newest first. The log stays from the last of them.
 *
 * Unless the retention is given as a time, each backup stays for `keep` periods of the schedule under which it was
 * taken. So a mistyped schedule deletes no history.
 * @param verified it stays, with all later ones.
 */
export function retainedBackups(
  backups: readonly ScheduledBackup[],
  verified: Backup,
  schedule: BackupSchedule,
  date: number,
): Backup[] {
  const { every, keep, retentionTime: retention, hasRetention } = schedule;
  // A clock that has jumped ahead has dated only the newest backup.
  const now = Math.min(date, (backups[1]?.date ?? date) + Math.max(2 * every, MIN_EVERY));
  const minCount = Math.max(keep, backups.findIndex(({ name }) => name === verified.name) + 1);
  const countFor = (period: number): number =>
    backups.findIndex((backup, position) => position + 1 >= minCount && backup.date <= now - period) + 1 ||
    backups.length;
  const [recent, needed] = [countFor(Math.min(retention, keep * every)), countFor(retention)];
  const slots = backups.map((backup) => `${backup.version} ${Math.floor((THINNED_BACKUPS * backup.date) / retention)}`);
  return backups.filter(({ date: takenAt, every: then = every }, position) => {
    const isFirstOfSlot = position + 1 === needed || slots[position] !== slots[position + 1];
    if (position < recent || (position < needed && (then >= MIN_EVERY || isFirstOfSlot))) return true;
    return !hasRetention && then > every && takenAt + (keep + 1) * then > now;
  });
}
