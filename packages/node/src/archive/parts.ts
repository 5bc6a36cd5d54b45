/*
 * The objects of an archive:
 *
 *   backups/HISTORY/ORDER-INDEX-DATE-SIZE-VERSION   a backup, as `raftctl snapshot save` writes it
 *   log/HISTORY/ORDER-INDEX-DATE-SIZE-FIRST         a segment: the entries FIRST to INDEX
 *   members/HISTORY/STORE                           shows that the member with this data directory has access
 *
 * ORDER falls as INDEX grows, so a listing begins with the newest. Committed entries are equal on all nodes, so the
 * segments of two leaders may overlap.
 */
import type { Archive } from '@lolraft/raft-core';
import { eraOf } from '@lolraft/raft-core/internal';

/** A position in the log. `date` is in milliseconds since 1970. */
export interface Point {
  readonly index: number;
  readonly date: number;
}

interface Part extends Point {
  readonly name: string;
  readonly history: string;
  /** Bytes. 0 for a backup of shards. */
  readonly size: number;
}

/** A backup of shards has no log, and its index is only a sequence number. */
export interface Backup extends Part {
  /** The version of the app that was in force, or `SHARDS`. */
  readonly version: string;
}

export interface Segment extends Part {
  readonly first: number;
}

export const SHARDS = 'shards';

const PART = /^\w+\/([\w-]+)\/\d{16}-(\d{1,16})-(\d{1,16})-(\d{1,16})-(\w+)$/;

/** The id of a cluster, and its era. A forced recovery uses indexes again, so it begins another history. */
export function historyOf(cluster: string, term: number): string {
  return `${cluster}-${eraOf(term)}`;
}

function named<P extends Omit<Part, 'name'>>(folder: string, part: P, last: number | string): P & Part {
  const { history, index, date, size } = part;
  const order = String(Number.MAX_SAFE_INTEGER - index).padStart(16, '0');
  return { ...part, name: `${folder}/${history}/${[order, index, date, size, last].join('-')}` };
}

export const newBackup = (backup: Omit<Backup, 'name'>): Backup => named('backups', backup, backup.version);
export const newSegment = (segment: Omit<Segment, 'name'>): Segment => named('log', segment, segment.first);

/** Ignores other names. */
async function* listParts(archive: Archive, folder: string, signal?: AbortSignal): AsyncGenerator<[Part, string]> {
  for await (const name of archive.list(folder, signal)) {
    const [, history, index, date, size, last = ''] = PART.exec(name) ?? [];
    if (history !== undefined)
      yield [{ name, history, index: Number(index), date: Number(date), size: Number(size) }, last];
  }
}

/** The newest first. Without `history`, those of all. */
export async function listBackups(archive: Archive, history?: string, signal?: AbortSignal): Promise<Backup[]> {
  const backups: Backup[] = [];
  const folder = history === undefined ? 'backups/' : `backups/${history}/`;
  for await (const [part, version] of listParts(archive, folder, signal)) backups.push({ ...part, version });
  return backups.sort((a, b) => b.index - a.index || b.date - a.date);
}

/** The newest first. It reads only as much of the listing as the caller takes. */
export async function* newestSegments(
  archive: Archive,
  history: string,
  signal?: AbortSignal,
): AsyncGenerator<Segment> {
  for await (const [part, first] of listParts(archive, `log/${history}/`, signal))
    yield { ...part, first: Number(first) };
}

/** At most `count` of the newest segments, the oldest first. */
export async function lastSegments(
  archive: Archive,
  history: string,
  count: number,
  signal?: AbortSignal,
): Promise<Segment[]> {
  const segments: Segment[] = [];
  for await (const segment of newestSegments(archive, history, signal)) if (segments.unshift(segment) === count) break;
  return segments;
}

/** The newest entry of a history, from its newest backup and its last segment. */
export function endOf<B extends Backup | undefined>(backup: B, segment: Segment | undefined): B | Segment {
  return segment !== undefined && segment.index > (backup?.index ?? -1) ? segment : backup;
}

/** The segments with entries after the index `after`, in the order of their first entries. */
export async function segmentsAfter(
  archive: Archive,
  history: string,
  after: number,
  signal?: AbortSignal,
): Promise<Segment[]> {
  const segments: Segment[] = [];
  for await (const segment of newestSegments(archive, history, signal)) {
    if (segment.index <= after) break;
    segments.push(segment);
  }
  return segments.sort((a, b) => a.first - b.first || b.index - a.index);
}

/** Of the result of `segmentsAfter`: those that continue the log from `after`, up to its first gap. */
export function unbroken(segments: readonly Segment[], after: number): Segment[] {
  const chain: Segment[] = [];
  let end = after;
  for (const segment of segments) {
    if (segment.first > end + 1) break;
    if (segment.index <= end) continue;
    chain.push(segment);
    end = segment.index;
  }
  return chain;
}

/** Each entry from `from` to `to` can be restored. */
export interface Period {
  readonly from: Point;
  readonly to: Point;
}

/** The periods of one history, the oldest first. Takes the results of `listBackups` and `segmentsAfter`. */
export function periodsOf(backups: readonly Backup[], segments: readonly Segment[]): Period[] {
  const periods: Period[] = [];
  for (const backup of backups.toReversed()) {
    const previous = periods.at(-1);
    if (previous !== undefined && backup.index < previous.to.index) continue;
    // The later backup of an idle cluster extends a period.
    const from = backup.index === previous?.to.index ? (periods.pop() as Period).from : backup;
    const to = unbroken(segments, backup.index).at(-1) ?? backup;
    periods.push({ from: { index: from.index, date: from.date }, to: { index: to.index, date: to.date } });
  }
  return periods;
}

export function pointText({ index, date }: Point): string {
  return `entry ${index} of ${new Date(date).toISOString()}`;
}
