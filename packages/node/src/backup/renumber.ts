// The gap of a restore depends only on its backup, so two restores of one cluster would begin at the same numbers.
// A backup that is sent is stored by a single member, which can therefore use its archive and its clock to skip more.
import { type Archive, changeSnapshot, RESTORE_GAP, type RestoreChange, type RestoreSource } from '@lolraft/raft-core';
import { raceAbort } from '@lolraft/raft-core/internal';
import { listBackups, SHARDS } from '../archive/parts.js';
import type { Log } from '../log/log.js';

/** The dates that a clock is trusted to show. A wrong one must not use up the safe integers, or an era of terms. */
const EARLIEST = Date.UTC(2026, 0);
const LATEST = Date.UTC(2112, 0);
/** The average rates that an earlier restore may have had. The gaps of indexes and terms assume the same. */
const INDEXES_PER_MS = 10;
const MS_PER_TERM = 1_000;
/** Milliseconds after which the archive counts as unreadable. */
const TIMEOUT = 15_000;

/**
 * @param archived the highest index of a backup in the archive.
 * @param now in milliseconds since 1970.
 */
export function aboveEarlierRestores(archived: number, now: number): Required<Pick<RestoreChange, 'index' | 'term'>> {
  const elapsed = Math.min(Math.max(now, EARLIEST), LATEST) - EARLIEST;
  return {
    index(withGap) {
      const least = Math.max(withGap, archived + RESTORE_GAP);
      // Rounding gives earlier and later backups of a cluster the same base.
      return Math.ceil(least / RESTORE_GAP) * RESTORE_GAP + Math.floor(elapsed * INDEXES_PER_MS);
    },
    term: (term) => term + Math.floor(elapsed / MS_PER_TERM),
  };
}

/** Moves a backup that has its gap above the clusters that were restored before. */
export async function renumber(
  source: RestoreSource,
  archive: Archive | undefined,
  log: Log,
  signal: AbortSignal,
): Promise<RestoreSource> {
  const change = aboveEarlierRestores(archive ? await highestIndex(archive, log, signal) : 0, Date.now());
  return () => changeSnapshot(source(), change);
}

/** A file must be restorable while the archive is down. */
async function highestIndex(archive: Archive, log: Log, signal: AbortSignal): Promise<number> {
  const limited = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT)]);
  try {
    const backups = await raceAbort(listBackups(archive, undefined, limited), limited);
    return backups.reduce((top, { index, version }) => (version === SHARDS ? top : Math.max(top, index)), 0);
  } catch (err) {
    if (signal.aborted) throw err;
    log.warn({ err }, `${archive.location} cannot be read, so only the clock keeps indexes above an earlier restore`);
    return 0;
  }
}
