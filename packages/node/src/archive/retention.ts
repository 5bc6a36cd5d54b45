import { mayLackUnit } from '@lolraft/raft-core/internal';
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
  now: number,
): Backup[] {
  const { every, keep, retentionTime: retention, hasRetention } = schedule;
  const ages = agesOf(backups, schedule, now);
  const minCount = Math.max(keep, backups.findIndex(({ name }) => name === verified.name) + 1);
  const countFor = (period: number): number =>
    ages.findIndex((age, position) => position + 1 >= minCount && age >= period) + 1 || backups.length;
  const [recent, needed] = [countFor(Math.min(retention, keep * every)), countFor(retention)];
  const slots = backups.map((backup) => `${backup.version} ${Math.floor((THINNED_BACKUPS * backup.date) / retention)}`);
  return backups.filter(({ date, every: then = every }, position) => {
    const isFirstOfSlot = position + 1 === needed || slots[position] !== slots[position + 1];
    const isThinned = then < MIN_EVERY || mayLackUnit(then);
    if (position < recent || (position < needed && (!isThinned || isFirstOfSlot))) return true;
    return !hasRetention && then > every && Math.abs(now - date) < (keep + 1) * then;
  });
}

/**
 * Any date may come from a wrong clock. So an age is also limited by the sum of the intervals between the later
 * backups, of which each counts as at most two periods. A jump back cancels a jump ahead.
 */
function agesOf(backups: readonly ScheduledBackup[], { every, retentionTime }: BackupSchedule, now: number): number[] {
  let sum = 0;
  return backups.map(({ date, every: then = every }, position) => {
    const interval = (backups[position - 1]?.date ?? now) - date;
    const limit = 2 * Math.max(then, MIN_EVERY, retentionTime / THINNED_BACKUPS);
    sum += Math.max(-limit, Math.min(interval, limit));
    return Math.min(sum, now - date);
  });
}
