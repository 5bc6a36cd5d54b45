import type { BackupSchedule } from './options.js';
import type { Backup } from './parts.js';

const HOUR = 3_600_000;

/**
 * The backups that stay, of a list with the newest first. The log stays from the last of them.
 *
 * All stay that `keep` times `every` needs. A longer retention only adds to them: the first of each hour and version,
 * so that a mistyped period neither deletes the history nor fills the archive.
 */
export function retainedBackups(
  backups: readonly Backup[],
  verified: Backup,
  schedule: BackupSchedule,
  now: number,
): Backup[] {
  const neededFor = (period: number): readonly Backup[] => {
    const last = backups.findIndex(
      ({ index, date }, position) => position + 1 >= schedule.keep && date <= now - period && index <= verified.index,
    );
    return last < 0 ? backups : backups.slice(0, last + 1);
  };
  const recent = neededFor(schedule.keep * schedule.every);
  const older = neededFor(schedule.retention).slice(recent.length);
  const keys = older.map(({ version, date }) => `${version} ${Math.floor(date / HOUR)}`);
  return [...recent, ...older.filter((_, position) => keys[position] !== keys[position + 1])];
}
