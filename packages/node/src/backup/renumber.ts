// The gap of a restore depends only on its backup, so two restores of one cluster would begin at the same numbers.
// On every path, a single member stores the backup. It can therefore use its archive and its clock to skip more.
import { type Archive, changeSnapshot, RESTORE_GAP, type RestoreChange, type RestoreSource } from '@lolraft/raft-core';
import {
  EARLIEST_DATE,
  raceAbort,
  readResourceHeader,
  RESTORE_TERM_GAP,
  termsByDate,
  trustedDate,
} from '@lolraft/raft-core/internal';
import { listBackups, SHARDS } from '../archive/parts.js';
import { isDamage } from '../archive/segment.js';
import type { Log } from '../log/log.js';

/** The average rate that an earlier restore may have had. The gap of indexes assumes the same. */
const INDEXES_PER_MS = 10;
/** Milliseconds after which the archive counts as unreadable. */
const TIMEOUT = 15_000;

interface Highest {
  readonly index: number;
  readonly term: number;
}

const NOTHING: Highest = { index: 0, term: 0 };

/**
 * @param archived the highest index of a backup in the archive.
 * @param now in milliseconds since 1970.
 * @param archivedTerm the highest term of such a backup. It may be of a later era than the backup that is restored.
 */
export function aboveEarlierRestores(
  archived: number,
  now: number,
  archivedTerm = 0,
): Required<Pick<RestoreChange, 'index' | 'term'>> {
  const elapsed = trustedDate(now) - EARLIEST_DATE;
  return {
    index(withGap) {
      const least = Math.max(withGap, archived + RESTORE_GAP);
      // Rounding gives earlier and later backups of a cluster the same base.
      return Math.ceil(least / RESTORE_GAP) * RESTORE_GAP + elapsed * INDEXES_PER_MS;
    },
    term: (term) => Math.max(term, archivedTerm && archivedTerm + RESTORE_TERM_GAP) + termsByDate(now),
  };
}

/** Moves a backup that has its gap above the clusters that were restored before. */
export async function renumber(
  source: RestoreSource,
  archive: Archive | undefined,
  log: Log,
  signal: AbortSignal,
): Promise<RestoreSource> {
  const { index, term } = archive ? await highestArchived(archive, log, signal) : NOTHING;
  const change = aboveEarlierRestores(index, Date.now(), term);
  return () => changeSnapshot(source(), change);
}

/** The highest archived index and term. A failure only warns: a file must be restorable while the archive is down. */
async function highestArchived(archive: Archive, log: Log, signal: AbortSignal): Promise<Highest> {
  const limited = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT)]);
  const highest = { ...NOTHING };
  try {
    const listed = await raceAbort(listBackups(archive, undefined, limited), limited);
    const backups = listed.filter(({ version }) => version !== SHARDS);
    highest.index = backups.reduce((top, { index }) => Math.max(top, index), 0);
    // The newest backup comes first, and has the highest term of its history.
    for (const [, history] of Map.groupBy(backups, (backup) => backup.history))
      for (const { name } of history.slice(0, 1))
        highest.term = Math.max(highest.term, await raceAbort(termOf(archive, name, log, limited), limited));
  } catch (err) {
    if (signal.aborted) throw err;
    log.warn({ err }, `${archive.location} cannot be read, so only the clock keeps indexes above an earlier restore`);
  }
  return highest;
}

/** The term of a backup, or 0 if it is damaged, because that must not hide the other histories. */
async function termOf(archive: Archive, name: string, log: Log, signal: AbortSignal): Promise<number> {
  try {
    return (await readResourceHeader(archive.get(name, signal))).term;
  } catch (err) {
    if (!isDamage(err)) throw err;
    log.warn({ err }, `${name} is damaged, so only the clock keeps terms above those of its history`);
    return 0;
  }
}
