import type { ArchivedPosition, ArchivedWrites, ArchiveReading } from '@lolraft/raft-client/internal';
import { type Archive, CorruptionError, type RaftHost } from '@lolraft/raft-core';
import { eraOf, errorMessage, forEachLimited, raceAbort, readResourceHeader } from '@lolraft/raft-core/internal';
import { checkGroup, listGroupBackups } from '../archive/group-parts.js';
import { listMarked, type LogIdentity, storesOf } from '../archive/own-history.js';
import { type Backup, lastSegments, listBackups, SHARDS } from '../archive/parts.js';
import { readPositions } from '../archive/positions.js';
import { isDamage, readSegments } from '../archive/segment.js';

/** If the last segment is damaged, a restore still reaches those before it. */
const TRIED_SEGMENTS = 4;
/** Backups of groups whose headers are read at a time. */
const CONCURRENT_READS = 16;

export interface SurvivorIdentity extends Omit<LogIdentity, 'term'> {
  /** The only group, or the directory of shards. */
  readonly group: string;
  /** Undefined for a host of shards without a replica of the directory. */
  readonly term: number | undefined;
}

export function identityOf(host: RaftHost, group: string): SurvivorIdentity {
  const groups = [...host.groups.values()];
  const stores = [host.storeId, ...groups.flatMap(({ configuration }) => storesOf(configuration))];
  const term = groups.find(({ id, isBlank }) => id === group && !isBlank)?.log.lastTerm;
  return { cluster: host.clusterId, group, term, stores };
}

/** The newest writes of a survivor's cluster. It needs no leader. An error or a timeout is a result too. */
export async function readArchivedWrites(
  archive: Archive,
  survivor: SurvivorIdentity,
  timeout: number,
): Promise<ArchiveReading> {
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), timeout);
  try {
    const found = await raceAbort(newestWrites(archive, survivor, stop.signal), stop.signal);
    return found ?? { failure: `${archive.location} has no backup of this cluster, or is not mounted` };
  } catch (error) {
    const why = stop.signal.aborted ? ` within ${timeout} ms` : `: ${errorMessage(error)}`;
    return { failure: `${archive.location} cannot be read${why}` };
  } finally {
    clearTimeout(timer);
  }
}

async function newestWrites(
  archive: Archive,
  survivor: SurvivorIdentity,
  signal: AbortSignal,
): Promise<ArchivedWrites | undefined> {
  const backup = await newestBackup(archive, survivor, signal);
  if (backup === undefined) return undefined;
  const { history } = backup;
  const source = { location: archive.location, history, date: backup.date };
  if (backup.version === SHARDS) return { ...source, positions: await readPositions(archive, backup, signal) };
  const { date, ...end } = await endOfLog(archive, backup, signal);
  const { positions: others, damaged } = await otherGroups(archive, history, signal);
  const positions = [{ group: survivor.group, ...end }, ...others];
  return { ...source, date, positions, hasGroups: others.length + damaged.length > 0, hasLog: true, damaged };
}

/** The last entry that a restore of this backup reaches. */
async function endOfLog(
  archive: Archive,
  backup: Backup,
  signal: AbortSignal,
): Promise<{ readonly index: number; readonly term: number; readonly date: number }> {
  const later = (await lastSegments(archive, backup.history, TRIED_SEGMENTS, signal)).filter(
    ({ index }) => index > backup.index,
  );
  let damage: Error | undefined;
  for await (const [{ index, date }, read] of readSegments(archive, later.reverse(), signal))
    if (read instanceof Error) damage = read;
    else return { date, index, term: read.at(-1)?.batch.term(index) ?? 0 };
  if (damage !== undefined) throw damage;
  const header = await readResourceHeader(archive.get(backup.name, signal)).catch((error: unknown) => {
    throw isDamage(error) ? new CorruptionError(`${backup.name} is damaged: ${errorMessage(error)}`) : error;
  });
  return { date: backup.date, index: header.index, term: header.term };
}

/**
 * Where the newest intact backup of each group other than `main` ends, and the groups whose newest one has a damaged
 * header. The archive has no log of those groups.
 */
async function otherGroups(
  archive: Archive,
  history: string,
  signal: AbortSignal,
): Promise<{ readonly positions: ArchivedPosition[]; readonly damaged: string[] }> {
  const positions: ArchivedPosition[] = [];
  const damaged = new Set<string>();
  await forEachLimited(await listGroupBackups(archive, history, signal), CONCURRENT_READS, async ([group, backups]) => {
    for (const { name } of backups)
      try {
        const header = await readResourceHeader(archive.get(name, signal));
        checkGroup(group, header);
        positions.push({ group, index: header.index, term: header.term });
        return;
      } catch (error) {
        if (!isDamage(error)) throw error;
        damaged.add(group);
      }
  });
  return { positions, damaged: [...damaged].sort() };
}

/**
 * Other eras count too. The survivor may have missed a recovery, and a recovered directory takes no backup while a
 * shard is still lost. Only members of the directory mark a history, so another host may know none of them.
 */
async function newestBackup(
  archive: Archive,
  survivor: SurvivorIdentity,
  signal: AbortSignal,
): Promise<Backup | undefined> {
  const { term } = survivor;
  const marked = await listMarked(archive, { ...survivor, term: Number.MAX_SAFE_INTEGER }, signal);
  const own = marked.filter(({ hasMember }) => hasMember);
  const mayBeOwn = marked.filter(({ era }) => term === undefined || era < eraOf(term));
  for (const { id } of [...mayBeOwn, ...own].reverse()) {
    const [backup] = await listBackups(archive, id, signal);
    if (backup !== undefined) return backup;
  }
  return undefined;
}
