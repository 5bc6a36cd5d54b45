/*
 * The objects of an archive:
 *
 *   backups/HISTORY/ORDER-INDEX-DATE-SIZE-VERSION   a backup, as `raftctl snapshot save` writes it
 *   log/HISTORY/ORDER-INDEX-DATE-SIZE-FIRST         a segment: the entries FIRST to INDEX
 *   verified/HISTORY/INDEX-DATE-EVERY               shows that this backup was read back, and its schedule and build
 *   positions/HISTORY/INDEX-DATE                    the last entry of each shard in this backup; see `positions.ts`
 *   members/HISTORY/STORE                           shows that the member with this data directory has access
 *   histories/HISTORY/ID                            the record of the history
 *
 * ORDER falls as INDEX grows. Only older builds need it: no result depends on the order of a listing. Committed
 * entries are equal on all nodes, so segments may overlap. Those of clones differ: see `forks.ts`.
 */
import { type Archive, systemClock } from '@lolraft/raft-core';
import { TimeSlicer } from '@lolraft/raft-core/internal';

/** A position in the log. `date` is in milliseconds since 1970. */
export interface Point {
  readonly index: number;
  readonly date: number;
}

interface Part extends Point {
  readonly name: string;
  readonly history: string;
  /** The size in bytes. 0 for a backup whose size was not known in advance, such as one of shards. */
  readonly size: number;
}

/** A backup of shards has no log, and its index is only a sequence number. */
export interface Backup extends Part {
  /** The version of the app that was in force, or `SHARDS`. */
  readonly version: string;
}

export interface Segment extends Part {
  readonly first: number;
  /** The last index in the object, if only the entries up to `index` count. */
  readonly storedIndex?: number;
}

/** The backups and segments of one history. The newest backup is the first. */
export interface Parts {
  readonly backups: readonly Backup[];
  readonly segments: readonly Segment[];
}

export const SHARDS = 'shards';
/** Milliseconds by which the clocks of two leaders may differ. */
export const MAX_SKEW = 5_000;

const PART = /^\w+\/([\w-]+)\/\d{16}-(\d{1,16})-(\d{1,16})-(\d{1,16})-(\w+)$/;

function named<P extends Omit<Part, 'name'>>(folder: string, part: P, last: number | string): P & Part {
  const { history, index, date, size } = part;
  const order = String(Number.MAX_SAFE_INTEGER - index).padStart(16, '0');
  return { ...part, name: `${folder}/${history}/${[order, index, date, size, last].join('-')}` };
}

export const newBackup = (backup: Omit<Backup, 'name'>): Backup => named('backups', backup, backup.version);
export const newSegment = (segment: Omit<Segment, 'name'>): Segment => named('log', segment, segment.first);

/** Yields the objects in a folder whose names match `PART`, and ignores other names. */
async function* listParts(archive: Archive, folder: string, signal?: AbortSignal): AsyncGenerator<[Part, string]> {
  const slicer = new TimeSlicer(systemClock());
  for await (const name of archive.list(folder, signal)) {
    const [, history, index, date, size, last = ''] = PART.exec(name) ?? [];
    if (history !== undefined)
      yield [{ name, history, index: Number(index), date: Number(date), size: Number(size) }, last];
    if (slicer.isDue()) await slicer.yield();
  }
}

/** By history, the sorted last parts of the names below a folder. */
export async function listByHistory(
  archive: Archive,
  folder: string,
  signal?: AbortSignal,
): Promise<Map<string, string[]>> {
  const names: string[] = [];
  for await (const name of archive.list(folder, signal)) names.push(name);
  const byHistory = new Map<string, string[]>();
  for (const name of names.sort()) {
    const [, history, last = ''] = /^\w+\/([\w-]+)\/([\w-]+)$/.exec(name) ?? [];
    if (history === undefined) continue;
    if (!byHistory.has(history)) byHistory.set(history, []);
    byHistory.get(history)?.push(last);
  }
  return byHistory;
}

const byName = (a: Part, b: Part): number => Number(a.name > b.name) - Number(a.name < b.name);
const newestFirst = (a: Part, b: Part): number => b.index - a.index || b.date - a.date || byName(a, b);
/** A segment comes before those that it contains. The order is total, so two leaders agree on which is redundant. */
const logOrder = (a: Segment, b: Segment): number => a.first - b.first || b.index - a.index || byName(a, b);

export const inLogOrder = (segments: readonly Segment[]): Segment[] => segments.toSorted(logOrder);

/** Lists the backups of a history, the newest first. Without `history`, lists those of all histories. */
export async function listBackups(archive: Archive, history?: string, signal?: AbortSignal): Promise<Backup[]> {
  const backups: Backup[] = [];
  const folder = history === undefined ? 'backups/' : `backups/${history}/`;
  for await (const [part, version] of listParts(archive, folder, signal)) backups.push({ ...part, version });
  return backups.sort(newestFirst);
}

interface Selection {
  /** Only segments with entries after this index. */
  readonly after?: number;
  /** Only this many, the first in `order`. A log that was never merged has millions of segments. */
  readonly limit?: number;
  readonly order?: (a: Segment, b: Segment) => number;
}

/** Lists the segments of a history once, by default in the order of their first entries. */
export async function listSegments(
  archive: Archive,
  history: string,
  { after = 0, limit = Infinity, order = logOrder }: Selection,
  signal?: AbortSignal,
): Promise<Segment[]> {
  const segments: Segment[] = [];
  for await (const [{ name, index, date, size }, first] of listParts(archive, `log/${history}/`, signal)) {
    if (index > after) segments.push({ name, history, index, date, size, first: Number(first) });
    if (segments.length >= 2 * limit) segments.sort(order).length = limit;
  }
  return segments.sort(order).slice(0, limit);
}

/** At most `limit` of the newest segments, the oldest first. */
export async function lastSegments(
  archive: Archive,
  history: string,
  limit: number,
  signal?: AbortSignal,
): Promise<Segment[]> {
  return (await listSegments(archive, history, { limit, order: newestFirst }, signal)).reverse();
}

/** At most `limit` of the newest segments that end with a backup or before it. */
export async function segmentsUpTo(
  archive: Archive,
  backup: Backup,
  limit: number,
  signal?: AbortSignal,
): Promise<Segment[]> {
  const isLater = ({ index }: Segment): boolean => index > backup.index;
  const order = (a: Segment, b: Segment): number => Number(isLater(a)) - Number(isLater(b)) || newestFirst(a, b);
  return (await listSegments(archive, backup.history, { limit, order }, signal)).filter((each) => !isLater(each));
}

/** The newest entry of a history, from its newest backup and its last segment. */
export function endOf<B extends Backup | undefined>(backup: B, segment: Segment | undefined): B | Segment {
  return segment !== undefined && segment.index > (backup?.index ?? -1) ? segment : backup;
}

/**
 * The segments with entries after the index `after`, in the order of their first entries. A listing during a merge can
 * miss both the merged segment and its originals, so a gap counts only if a second listing has it too.
 */
export async function segmentsAfter(
  archive: Archive,
  history: string,
  after: number,
  signal?: AbortSignal,
): Promise<Segment[]> {
  const segments = await listSegments(archive, history, { after }, signal);
  const reached = unbroken(segments, after).at(-1)?.index ?? after;
  if (segments.every(({ index }) => index <= reached)) return segments;
  const both = [...segments, ...(await listSegments(archive, history, { after: reached }, signal))].sort(logOrder);
  return both.filter(({ name }, position) => name !== both[position - 1]?.name);
}

/** The segments in a result of `segmentsAfter` that continue the log from `after`, up to its first gap. */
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
