import { type Archive, CorruptionError, type EntryBatch, EntryKind, InvalidArgumentError } from '@lolraft/raft-core';
import { sizeText } from '@lolraft/raft-core/internal';
import { counted } from '../backup/counted.js';
import { verifyBackupBytes } from '../backup/restore-source.js';
import { encodeBundle } from './bundle.js';
import { limitsOf, type RestoreTarget } from './options.js';
import {
  type Backup,
  endOf,
  lastSegments,
  listBackups,
  type Point,
  pointText,
  type Segment,
  SHARDS,
  segmentsAfter,
} from './parts.js';
import { isDamage, readSegments } from './segment.js';

export interface SearchOptions {
  /** The date that a command has itself, as those of declared apps do. */
  readonly dateOf?: ((payload: Uint8Array) => number | undefined) | undefined;
  readonly onProgress: (text: string) => void;
  readonly warn: (text: string) => void;
  readonly signal?: AbortSignal | undefined;
}

/** A state that an archive can restore. All of its parts were intact a moment ago. */
export interface RestorePoint {
  /** Such as `entry 7 of DATE of the cluster ID`. */
  readonly description: string;
  /** The approximate bytes of `read`. */
  readonly size: number;
  /** A backup, or a bundle if entries follow it. A restore accepts either. */
  read(): AsyncIterable<Uint8Array>;
}

/** Milliseconds by which the clocks of two leaders may differ. */
const MAX_SKEW = 5_000;

type Limits = ReturnType<typeof limitsOf>;

const isWithin = (point: Point, limits: Limits): boolean => point.index <= limits.index && point.date <= limits.date;

/** One history of an archive. `end` is its newest entry. */
export interface History {
  readonly id: string;
  /** The newest first. It is never empty. */
  readonly backups: readonly Backup[];
  readonly end: Point;
}

/** Those whose id begins with `cluster`. @throws {InvalidArgumentError} if there is none. */
export async function listHistories(archive: Archive, cluster = '', signal?: AbortSignal): Promise<History[]> {
  const all = await listBackups(archive, undefined, signal);
  const known = [...new Set(all.map(({ history }) => history))];
  const histories: History[] = [];
  for (const id of known.includes(cluster) ? [cluster] : known.filter((each) => each.startsWith(cluster))) {
    const backups = all.filter(({ history }) => history === id);
    const [newest] = backups as [Backup];
    const [segment] = await lastSegments(archive, id, 1, signal);
    histories.push({ id, backups, end: endOf(newest, segment) });
  }
  if (histories.length > 0) return histories.sort((a, b) => a.end.date - b.end.date);
  const which = known.length === 0 ? ': check the folder or the prefix' : ` of the cluster ${cluster}`;
  throw new InvalidArgumentError(`${archive.location} has no backup${which}`);
}

/** A restored cluster has its own history, so an archive may have several. It never guesses between them. */
function choose(archive: Archive, all: readonly History[], limits: Limits): History {
  const begun = all.filter(({ backups }) => backups.some((backup) => isWithin(backup, limits)));
  const oldest = all[0]?.backups.at(-1) as Backup;
  if (begun.length === 0) throw new InvalidArgumentError(`${archive.location} begins later, at ${pointText(oldest)}`);
  const covering = begun.filter(({ end }) => end.index >= limits.index || end.date >= limits.date);
  const fitting = covering.length > 0 ? covering : begun;
  if (fitting.length === 1) return fitting[0] as History;
  const list = fitting.map(({ id, end }) => `${id}, up to ${pointText(end)}`).join('; ');
  throw new InvalidArgumentError(
    `${archive.location} has several clusters, so choose one with --cluster, or restore.cluster: ${list}`,
  );
}

/**
 * Finds the backup and the entries that lead to `target`, and verifies them.
 * @throws {InvalidArgumentError} if the archive does not have that point.
 * @throws {CorruptionError} with the last point that can be restored, if a part is damaged or missing.
 */
export async function findRestorePoint(
  archive: Archive,
  target: RestoreTarget,
  options: SearchOptions,
): Promise<RestorePoint> {
  const { signal } = options;
  const limits = limitsOf(target);
  const history = choose(archive, await listHistories(archive, target.cluster, signal), limits);
  const { id, end } = history;
  const hasShards = history.backups[0]?.version === SHARDS;
  if (hasShards && target.before !== undefined)
    throw new InvalidArgumentError('shards have no common log, so restore the latest backup, or one up to a date');
  if (limits.index > end.index && target.before !== undefined)
    throw new InvalidArgumentError(`${archive.location} ends earlier, at ${pointText(end)}`);
  if (limits.date > end.date && target.at !== undefined) options.warn(`the archive ends earlier, at ${pointText(end)}`);
  const backup = await intactBackup(
    archive,
    history.backups.filter((each) => isWithin(each, limits)),
    options,
  );
  const segments = await segmentsAfter(archive, id, target.at === undefined ? backup.index : 0, signal);
  const { point, chain, isReached, damage, later = [] } = await scan(archive, segments, backup, limits, options);
  // A backup's date is later than that of its last entry, so only shards compare it.
  const dates = hasShards ? history.backups : [...segments, later].flat();
  checkOrder(archive.location, dates, [...history.backups, ...segments], limits.date);
  if (!hasShards && !isReached && point.index < end.index) {
    const next = history.backups.findLast(({ index }) => index > point.index && index > limits.index);
    throw new CorruptionError(
      `${archive.location} cannot restore that point, because ${damage ?? `entry ${point.index + 1} is missing`}. ` +
        `The last point before it is ${pointText(point)}: restore to before ${point.index + 1}` +
        (next === undefined ? '' : `. The next one is ${pointText(next)}`),
    );
  }
  const needed = chain.filter(({ first }) => first <= point.index && point.index > backup.index);
  const read = (): AsyncIterable<Uint8Array> => {
    const bytes = archive.get(backup.name, signal);
    if (needed.length === 0) return bytes;
    const header = { backupBytes: backup.size, lastIndex: point.index };
    return encodeBundle(header, bytes, entriesOf(archive, needed, backup.index, point.index, signal));
  };
  const size = needed.reduce((sum, segment) => sum + segment.size, backup.size);
  const what = hasShards ? `the backup that began at ${new Date(point.date).toISOString()}` : pointText(point);
  return { description: `${what} of the cluster ${id}`, size, read };
}

/** A wrong clock can put dates out of order. Then a date names two points, and the restore must not guess. */
function checkOrder(location: string, dates: readonly Point[], parts: readonly Point[], limit: number): void {
  const last = parts.reduce((top, part) => (part.date <= limit && part.index > top.index ? part : top), {
    index: -1,
    date: limit,
  });
  const later = dates.filter(({ date }) => date > Math.max(limit, last.date + MAX_SKEW));
  const first = later.reduce((min, { index }) => Math.min(min, index), Infinity);
  if (last.index >= first)
    throw new InvalidArgumentError(
      `the dates in ${location} are out of order from entry ${first} to ${last.index}, after a wrong clock or a crash: ` +
        'find the entry with "raftctl archive log", and restore to before it',
    );
}

/** An older backup leads to the same state, by a longer replay. The result has its true size. */
async function intactBackup(archive: Archive, backups: readonly Backup[], options: SearchOptions): Promise<Backup> {
  const { onProgress, warn, signal } = options;
  for (const backup of backups) {
    let size = 0;
    const bytes = counted(archive.get(backup.name, signal), (read) => {
      size = read;
      onProgress(`verifying the backup: ${sizeText(size)} of ${sizeText(backup.size || size)}`);
    });
    try {
      await verifyBackupBytes(bytes);
      return { ...backup, size };
    } catch (error) {
      if (!isDamage(error)) throw error;
      warn(`${backup.name} is damaged, so an older backup is needed: ${error.message}`);
    }
  }
  throw new CorruptionError(`${archive.location} has no intact backup up to that point: see "raftctl archive verify"`);
}

interface Scan {
  readonly point: Point;
  /** The intact segments that lead to it. */
  readonly chain: readonly Segment[];
  readonly isReached: boolean;
  /** The next command, if its date has ended the scan. */
  readonly later?: Point;
  /** What is wrong with a segment that has the next entry. */
  readonly damage?: string | undefined;
}

/** Follows the log up to the limits, or as far as it is intact. Another segment may overlap a damaged one. */
async function scan(
  archive: Archive,
  segments: readonly Segment[],
  { index, date }: Point,
  limits: Limits,
  { dateOf, onProgress, signal }: SearchOptions,
): Promise<Scan> {
  const point = { index, date };
  const chain: Segment[] = [];
  let damaged: { readonly index: number; readonly message: string } | undefined;
  const needed = segments.filter((segment) => segment.index > index && segment.first <= limits.index);
  for await (const [segment, read] of readSegments(archive, needed, signal)) {
    if (segment.first > point.index + 1) break;
    if (segment.index <= point.index) continue;
    if (read instanceof Error) {
      damaged = { index: segment.index, message: read.message };
      continue;
    }
    onProgress(`verifying the log: ${pointText(segment)}`);
    chain.push(segment);
    const { batch } = read;
    for (let next = point.index + 1; next <= Math.min(batch.lastIndex, limits.index); point.index = next++) {
      const isCommand = batch.kind(next) === EntryKind.Command;
      const entryDate = (isCommand ? dateOf?.(batch.payload(next)) : undefined) ?? read.dateOf(next);
      if (entryDate <= limits.date) point.date = entryDate;
      else if (isCommand) return { point, chain, isReached: true, later: { index: next, date: entryDate } };
    }
  }
  const damage = damaged !== undefined && damaged.index > point.index ? damaged.message : undefined;
  return { point, chain, isReached: point.index >= limits.index, damage };
}

async function* entriesOf(
  archive: Archive,
  chain: readonly Segment[],
  after: number,
  to: number,
  signal: AbortSignal | undefined,
): AsyncGenerator<EntryBatch, void> {
  let next = after + 1;
  for await (const [, read] of readSegments(archive, chain, signal)) {
    if (read instanceof Error) throw read;
    if (next <= to) yield read.batch.slice(next, Math.min(read.batch.lastIndex, to));
    next = read.batch.lastIndex + 1;
  }
}
