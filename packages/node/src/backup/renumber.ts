// The gap of a restore depends only on its backup, so two restores of one cluster would begin at the same numbers.
// On every path, a single member stores the backup. It can therefore use its archive and its clock to skip more.
import { type Archive, changeSnapshot, RESTORE_GAP, type RestoreChange, type RestoreSource } from '@lolraft/raft-core';
import { EARLIEST_DATE, raceAbort, trustedDate } from '@lolraft/raft-core/internal';
import { listBackups, SHARDS } from '../archive/parts.js';
import type { Log } from '../log/log.js';

/** The average rate that an earlier restore may have had. The gap of indexes assumes the same. */
const INDEXES_PER_MS = 10;
/** Milliseconds after which the archive counts as unreadable. */
const TIMEOUT = 15_000;

/**
 * @param archived the highest index of a backup in the archive.
 * @param now in milliseconds since 1970.
 */
export function aboveEarlierRestores(archived: number, now: number): Required<Pick<RestoreChange, 'index'>> {
  const elapsed = trustedDate(now) - EARLIEST_DATE;
  return {
    index(withGap) {
      const least = Math.max(withGap, archived + RESTORE_GAP);
      // Rounding gives earlier and later backups of a cluster the same base.
      return Math.ceil(least / RESTORE_GAP) * RESTORE_GAP + elapsed * INDEXES_PER_MS;
    },
  };
}

/** Moves a backup that has its gap above the clusters that were restored before. */
export async function renumber(
  source: RestoreSource,
  archive: Archive | undefined,
  log: Log,
  signal: AbortSignal,
): Promise<RestoreSource> {
  const change = aboveEarlierRestores(archive ? await highestArchived(archive, log, signal) : 0, Date.now());
  return () => changeSnapshot(source(), change);
}

/** A file must be restorable while the archive is down. */
async function highestArchived(archive: Archive, log: Log, signal: AbortSignal): Promise<number> {
  const limited = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT)]);
  try {
    const listed = await raceAbort(listBackups(archive, undefined, limited), limited);
    const backups = listed.filter(({ version }) => version !== SHARDS);
    return backups.reduce((top, { index }) => Math.max(top, index), 0);
  } catch (err) {
    if (signal.aborted) throw err;
    log.warn({ err }, `${archive.location} cannot be read, so only the clock keeps indexes above an earlier restore`);
    return 0;
  }
}
