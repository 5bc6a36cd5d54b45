import {
  type Archive,
  type Configuration,
  CorruptionError,
  type EntryBatch,
  EntryKind,
  InvalidArgumentError,
} from '@lolraft/raft-core';
import { hostOfReplica, sizeText, decodeConfiguration } from '@lolraft/raft-core/internal';
import { counted } from '../backup/counted.js';
import { verifyBackupBytes } from '../backup/restore-source.js';
import { encodeBundle } from './bundle.js';
import { limitsOf, type RestoreTarget } from './options.js';
import { isWithin } from './choose-history.js';
import type { EntryName } from './entry-id.js';
import { findHistory } from './find-history.js';
import { entryTestOf, forkText, hasFork, overlapping, parseBranch, readBranch, readFork } from './forks.js';
import { endsText, hasData, type History, historyText } from './histories.js';
import { type ClusterLabel, isSameCluster } from './history-record.js';
import { readLog } from './log-reader.js';
import { SeenSegments } from './log-tree.js';
import {
  type Backup,
  endOf,
  MAX_SKEW,
  segmentsUpTo,
  type Parts,
  type Point,
  pointText,
  type Segment,
  SHARDS,
  segmentsAfter,
  unbroken,
} from './parts.js';
import { DatedBatch, isDamage } from './segment.js';

/** Segments before its backup among which a restore looks for overlaps. */
const EARLIER_SEGMENTS = 10_000;

export interface SearchOptions {
  /** The cluster that is being created, if it is known. */
  readonly label?: ClusterLabel | undefined;
  /** The date that a command has itself, as those of declared apps do. */
  readonly dateOf?: ((payload: Uint8Array) => number | undefined) | undefined;
  readonly onProgress: (text: string) => void;
  readonly warn: (text: string) => void;
  readonly signal?: AbortSignal | undefined;
}

/** A state that an archive can restore. All of its parts were intact a moment ago. */
export interface RestorePoint {
  /** Names the point in messages, such as `entry 7 of DATE of the cluster ID`. */
  readonly description: string;
  readonly history: string;
  /** The date of the point's last entry, in milliseconds since 1970. */
  readonly date: number;
  readonly index: number;
  /** The term of the point's last entry up to the date. */
  readonly term: number;
  /** The nodes that voted at that point. With shards, those of the first shard. */
  readonly voters: readonly string[];
  /** The approximate bytes of `read`. */
  readonly size: number;
  /** A backup, or a bundle if entries follow it. A restore accepts either. */
  read(): AsyncIterable<Uint8Array>;
  /** Whether the restored log has an entry that was stored in this history. */
  hasEntry(entry: EntryName): Promise<boolean>;
}

/**
 * Finds the backup and the entries that lead to `target`, and verifies them.
 * @throws {InvalidArgumentError} if the archive does not have that point, or has it in several logs.
 * @throws {CorruptionError} with the last point that can be restored, if a part is damaged or missing.
 */
export async function findRestorePoint(
  archive: Archive,
  target: RestoreTarget,
  options: SearchOptions,
): Promise<RestorePoint> {
  const { label, signal } = options;
  const limits = limitsOf(target);
  const branch = parseBranch(target.cluster);
  const cluster = branch?.history ?? target.cluster;
  const { history, newer } = await findHistory(archive, limits, { cluster, label }, signal);
  const { id, record } = history;
  const hasShards = history.backups[0]?.version === SHARDS;
  const isBranch = branch?.history === id && !hasShards;
  const branchParts = isBranch
    ? await readBranch(archive, await allParts(archive, history, signal), branch, signal)
    : undefined;
  const { backups } = branchParts ?? history;
  const newest = backups[0] as Backup;
  const end =
    branchParts === undefined ? history.end : endOf(newest, unbroken(branchParts.segments, newest.index).at(-1));
  if (!backups.some((each) => isWithin(each, limits)))
    throw new InvalidArgumentError(`${archive.location} begins later, at ${pointText(backups.at(-1) as Backup)}`);
  if (label?.name !== undefined && record?.name !== undefined && !isSameCluster(record, label))
    options.warn(`"${label.name}" begins with the data of another cluster, ${historyText(history)}`);
  for (const child of history.children.filter((each) => !hasData(each)))
    options.warn(`${historyText(child)} has continued this history, but has no backup, so its writes are not restored`);
  if (target.before === undefined && limits.date > end.date)
    for (const child of history.children.filter(hasData))
      options.warn(`${historyText(child)} has continued this history. Its writes are restored only if you choose it`);
  if (newer.length > 0)
    options.warn(
      `${historyText(history)} ends at ${pointText(end)}, and a related history is newer: ${endsText(newer)}. ` +
        'Its writes are restored only if you choose it',
    );
  if (hasShards && target.before !== undefined)
    throw new InvalidArgumentError('shards have no common log, so restore the latest backup, or one up to a date');
  if (limits.index > end.index && target.before !== undefined)
    throw new InvalidArgumentError(`${archive.location} ends earlier, at ${pointText(end)}`);
  if (limits.date > end.date && target.at !== undefined) options.warn(`the history ends earlier, at ${pointText(end)}`);
  const backup = await intactBackup(
    archive,
    backups.filter((each) => isWithin(each, limits)),
    options,
  );
  const segments =
    branchParts?.segments ?? (await segmentsAfter(archive, id, target.at === undefined ? backup.index : 0, signal));
  const seen = new SeenSegments();
  let scanned = await scan(archive, segments, backup, limits, options, seen);
  if (!hasShards && !isBranch) {
    const index = await lastCertainIndex(
      archive,
      { backups, segments, seen },
      backup,
      scanned.lastRead,
      limits,
      options,
    );
    if (index < scanned.point.index) scanned = await scan(archive, segments, backup, { ...limits, index }, options);
  }
  const { point, configuration, lastRead, isReached, damage, later = [] } = scanned;
  // A backup's date is later than that of its last entry, so only shards compare it.
  const dates = hasShards ? backups : [...segments, later].flat();
  checkOrder(archive.location, dates, [...backups, ...segments], limits.date);
  // A command of a named app may have its own date, which can be earlier than that of the entry before it.
  const isPassed = lastRead > point.index && record?.app === undefined;
  if (!hasShards && !isReached && !isPassed && lastRead < end.index) {
    const next = backups.findLast(({ index }) => index > point.index && index > limits.index);
    throw new CorruptionError(
      `${archive.location} cannot restore that point, because ${damage ?? `entry ${lastRead + 1} is missing`}. ` +
        `The last point before it is ${pointText(point)}: restore to before ${point.index + 1}` +
        (next === undefined ? '' : `. The next one is ${pointText(next)}`),
    );
  }
  const needed = unbroken(segments, backup.index).filter(({ first }) => first <= point.index);
  const read = (): AsyncIterable<Uint8Array> => {
    const bytes = archive.get(backup.name, signal);
    if (point.index === backup.index) return bytes;
    const header = { backupBytes: backup.size, lastIndex: point.index };
    return encodeBundle(header, bytes, entriesOf(archive, segments, backup.index, point.index, signal));
  };
  const size = needed.reduce((sum, segment) => sum + segment.size, backup.size);
  const what = hasShards ? `the backup that began at ${new Date(point.date).toISOString()}` : pointText(point);
  const voters = configuration.voters.map((voter) => hostOfReplica(voter.id));
  let branchTest: ReturnType<typeof entryTestOf> | undefined;
  const hasEntry = async (entry: EntryName): Promise<boolean> => {
    // Without the choice of a branch, the history has one log up to the point.
    if (entry.index > point.index || branchParts === undefined) return entry.index <= point.index;
    branchTest ??= allParts(archive, history, signal).then((all) => entryTestOf(archive, all, branchParts, signal));
    return await (await branchTest)(entry);
  };
  return {
    description: `${what} of the cluster ${historyText(history)}`,
    history: id,
    date: point.date,
    index: point.index,
    term: scanned.term,
    voters,
    size,
    read,
    hasEntry,
  };
}

async function allParts(
  archive: Archive,
  { id, backups }: Pick<History, 'id' | 'backups'>,
  signal?: AbortSignal,
): Promise<Parts> {
  return { backups, segments: await segmentsAfter(archive, id, 0, signal) };
}

/**
 * The index up to which the history has only one log, as far as that concerns the point.
 * @param parts all backups, at least the segments after `backup`, and those that the scan has seen.
 * @param reached where a scan has ended, which follows any of the logs.
 * @throws {InvalidArgumentError} if the point lies behind a fork.
 */
async function lastCertainIndex(
  archive: Archive,
  parts: Parts & { readonly seen: SeenSegments },
  backup: Backup & Configured,
  reached: number,
  limits: Point,
  options: SearchOptions,
): Promise<number> {
  const { onProgress, signal } = options;
  const all = [...parts.backups, ...parts.segments];
  const last = all.reduce((max, { index, date }) => (date <= limits.date ? Math.max(max, index) : max), reached);
  const to = Math.min(limits.index, last + 1);
  const later = parts.segments.filter(({ first, index }) => index > backup.index && first <= to);
  const before = await segmentsUpTo(archive, backup, EARLIER_SEGMENTS, signal);
  const overlaps = new Set(overlapping([...before, ...later.filter(({ first }) => first <= backup.index)]));
  const earlier = before.filter((segment) => segment.index === backup.index || overlaps.has(segment));
  const near = {
    backups: parts.backups.filter(({ index }) => index >= backup.index && index <= to),
    segments: [...earlier, ...later],
  };
  onProgress('comparing the parts of the log');
  if (!(await hasFork(archive, near, signal, parts.seen))) return Infinity;
  const { backups, segments } = await allParts(archive, { id: backup.history, backups: parts.backups }, signal);
  const fork = await readFork(archive, { backups, segments }, signal);
  if (fork === undefined || limits.index < fork.index) return Infinity;
  // A date may lie before the fork, within the segments that have it.
  const start = { ...backup, index: fork.index - 1, date: -1 };
  let isBehind = [...backups, ...segments].some(({ index, date }) => index >= fork.index && date <= limits.date);
  for (const segment of segments.filter(({ first, index }) => first <= fork.index && fork.index <= index))
    isBehind ||= (await scan(archive, [segment], start, limits, options)).point.date !== start.date;
  if (!isBehind) return start.index;
  throw new InvalidArgumentError(`the history ${backup.history} in ${archive.location} ${forkText(fork)}`);
}

/** Refuses dates that a wrong clock put out of order: a date then names two points, and a restore must not guess. */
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

/** The first intact backup, with its true size. An older backup leads to the same state, by a longer replay. */
async function intactBackup(
  archive: Archive,
  backups: readonly Backup[],
  options: SearchOptions,
): Promise<Backup & Configured> {
  const { onProgress, warn, signal } = options;
  for (const backup of backups) {
    let size = 0;
    const bytes = counted(archive.get(backup.name, signal), (read) => {
      size = read;
      onProgress(`verifying the backup: ${sizeText(size)} of ${sizeText(backup.size || size)}`);
    });
    try {
      const { configuration, term } = await verifyBackupBytes(bytes);
      return { ...backup, size, configuration, term };
    } catch (error) {
      if (!isDamage(error)) throw error;
      warn(`${backup.name} is damaged, so an older backup is needed: ${error.message}`);
    }
  }
  throw new CorruptionError(`${archive.location} has no intact backup up to that point: see "raftctl archive verify"`);
}

interface Configured {
  readonly configuration: Configuration;
  readonly term: number;
}

interface Scan extends Configured {
  readonly point: Point;
  /** The last entry that the scan has passed. Those after the point are no commands, and have later dates. */
  readonly lastRead: number;
  readonly isReached: boolean;
  /** The next command, if its date has ended the scan. */
  readonly later?: Point;
  /** What is wrong with a segment that has the next entry. */
  readonly damage?: string | undefined;
}

/**
 * Follows the log up to the limits, or as far as it is intact. The point is the last entry within the limits. Only a
 * command ends the scan: another entry may have the date of its upload, so a command after it may be earlier.
 */
async function scan(
  archive: Archive,
  segments: readonly Segment[],
  backup: Point & Configured,
  limits: Point,
  { dateOf, onProgress, signal }: SearchOptions,
  seen?: SeenSegments,
): Promise<Scan> {
  const { index, date } = backup;
  let point = { index, date };
  let { configuration, term } = backup;
  let lastConfiguration = configuration;
  let lastRead = index;
  const result = (): Scan => ({ point, configuration, term, lastRead, isReached: lastRead >= limits.index });
  for await (const read of readLog(archive, segments, { after: index, to: limits.index, seen }, signal)) {
    if (!(read instanceof DatedBatch)) return { ...result(), damage: read.damage };
    onProgress(`verifying the log: ${pointText(point)}`);
    const { batch } = read;
    for (let next = batch.firstIndex; next <= batch.lastIndex; lastRead = next++) {
      if (batch.kind(next) === EntryKind.Configuration) lastConfiguration = decodeConfiguration(batch.payload(next));
      const isCommand = batch.kind(next) === EntryKind.Command;
      const entry = { index: next, date: (isCommand ? dateOf?.(batch.payload(next)) : undefined) ?? read.dateOf(next) };
      if (entry.date <= limits.date) [point, configuration, term] = [entry, lastConfiguration, batch.term(next)];
      else if (isCommand) return { ...result(), isReached: true, later: entry };
    }
  }
  return result();
}

async function* entriesOf(
  archive: Archive,
  segments: readonly Segment[],
  after: number,
  to: number,
  signal: AbortSignal | undefined,
): AsyncGenerator<EntryBatch, void> {
  for await (const read of readLog(archive, segments, { after, to }, signal)) {
    if (!(read instanceof DatedBatch)) throw new CorruptionError(read.damage ?? `entry ${read.from} was just deleted`);
    yield read.batch;
  }
}
