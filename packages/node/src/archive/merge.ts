// A merged segment has the format of any other, so each build can read it. It keeps the link of its first
// source. The other links go, so they are checked before, as are the overlaps.
import { type Archive, CorruptionError } from '@lolraft/raft-core';
import type { EntryId } from './entry-id.js';
import { LogTree } from './log-tree.js';
import { MAX_SKEW, type Segment } from './parts.js';
import { type DatedBatch, entriesIn, PARALLEL_REQUESTS, putSegment, readSegments } from './segment.js';

const HOUR = 3_600_000;
/** @limit Bytes of a merged segment of an archive. */
const MAX_MERGED_BYTES = 16 * 1024 * 1024;
/** Uploads of the log between two merges. */
export const UPLOADS_PER_MERGE = 60;
/** The newest segments stay, so that a listing during a merge still finds the end of the log. */
const UNMERGED_SEGMENTS = 8;
/** A merge that saves fewer objects can wait. */
const MIN_SAVING = 32;

/** Consecutive segments that become one. */
interface Run {
  readonly sources: Segment[];
  /** The segments within a source: the originals of an earlier merge, or the uploads of a second leader. */
  readonly contained: Segment[];
  size: number;
}

/**
 * Each past hour becomes one segment, and within the present hour each past two minutes. The present is the date of a
 * recent segment, so the plan depends on no clock.
 */
function planRuns(segments: readonly Segment[], logInterval: number): Run[] {
  const present = segments.at(-UNMERGED_SEGMENTS)?.date ?? 0;
  const spans = [HOUR, HOUR / 30, Math.min(HOUR / 30, UPLOADS_PER_MERGE * logInterval)];
  const periodOf = (date: number): string | undefined => {
    const span = spans.find((each) => Math.floor(date / each) !== Math.floor(present / each));
    return span === undefined ? undefined : `${span} ${Math.floor(date / span)}`;
  };
  const runs: Run[] = [];
  let runPeriod: string | undefined;
  for (const segment of segments.slice(0, -UNMERGED_SEGMENTS)) {
    const { first, index, date, size } = segment;
    const run = runs.at(-1);
    const previous = run?.sources.at(-1) ?? { index: -Infinity, date };
    if (index <= previous.index) {
      run?.contained.push(segment);
      continue;
    }
    // A restore by date must still see in the names that a clock went back.
    const period = date < previous.date - MAX_SKEW || size > MAX_MERGED_BYTES / 2 ? undefined : periodOf(date);
    const continues = period !== undefined && period === runPeriod && first <= previous.index + 1;
    if (run !== undefined && continues && run.size + size <= MAX_MERGED_BYTES) {
      run.sources.push(segment);
      run.size += size;
    } else runs.push({ sources: [segment], contained: [], size });
    runPeriod = period;
  }
  return runs;
}

/** Deletes in the given order, a few at a time. */
export async function deleteAll(
  archive: Archive,
  objects: readonly { readonly name: string }[],
  signal: AbortSignal,
): Promise<void> {
  for (let from = 0; from < objects.length; from += PARALLEL_REQUESTS)
    await Promise.all(objects.slice(from, from + PARALLEL_REQUESTS).map(({ name }) => archive.delete(name, signal)));
}

export interface MergeOptions {
  readonly archive: Archive;
  readonly logInterval: number;
  readonly mayDelete: boolean;
  /** Called for a damaged segment. It stays, and the caller leaves it out of the next merge. */
  readonly onDamage: (segment: Segment) => void;
  /** Called if segments are of different logs. They stay, and the merge ends. */
  readonly onFork?: (() => void) | undefined;
  /** Called before a merged segment is stored. */
  readonly onNamed?: ((segment: Segment) => void) | undefined;
  readonly signal: AbortSignal;
}

interface RunContents {
  readonly entries: readonly DatedBatch[];
  readonly link: EntryId | undefined;
}

/**
 * Merges old segments. It deletes one only after it has read another that has all of its entries.
 * @param segments the result of `listSegments`.
 */
export async function mergeSegments(segments: readonly Segment[], options: MergeOptions): Promise<void> {
  const { archive, logInterval, mayDelete, signal } = options;
  const runs = planRuns(segments, logInterval);
  const savingOf = ({ sources, contained }: Run): number => sources.length - 1 + (mayDelete ? contained.length : 0);
  if (runs.reduce((sum, run) => sum + savingOf(run), 0) < MIN_SAVING) return;
  for (const { sources, contained } of runs.filter((run) => savingOf(run) > 0)) {
    const compared = mayDelete ? contained : [];
    const tree = new LogTree({ backups: [], segments: [...sources, ...compared] });
    const contents = await readIntact(sources, tree, options);
    if (contents === undefined) continue;
    for await (const [segment, read, link] of readSegments(archive, compared, signal))
      if (!(read instanceof Error)) tree.addSegment(segment, read, link);
    if (tree.hasFork) return options.onFork?.();
    if (sources.length > 1) await storeMerged((sources[0] as Segment).history, contents, options);
    if (mayDelete) await deleteAll(archive, sources.length > 1 ? [...contained, ...sources] : contained, signal);
  }
}

/** Reads the sources of a run. Undefined if a source is damaged, or another leader has merged it. */
async function readIntact(
  sources: readonly Segment[],
  tree: LogTree,
  { archive, onDamage, signal }: MergeOptions,
): Promise<RunContents | undefined> {
  let entries: DatedBatch[] | undefined = [];
  let firstLink: EntryId | undefined;
  for await (const [segment, read, link] of readSegments(archive, sources, signal)) {
    if (read instanceof CorruptionError) onDamage(segment);
    if (read instanceof Error) entries = undefined;
    else {
      if (segment === sources[0]) firstLink = link;
      tree.addSegment(segment, read, link);
      entries?.push(...entriesIn(read, (entries.at(-1)?.batch.lastIndex ?? 0) + 1));
    }
  }
  return entries && { entries, link: firstLink };
}

async function storeMerged(history: string, { entries, link }: RunContents, options: MergeOptions): Promise<void> {
  const { archive, mayDelete, onNamed, signal } = options;
  const merged = await putSegment(archive, history, entries, signal, { link, onNamed });
  for await (const [, readBack] of readSegments(archive, [merged], signal)) {
    // A damaged result is deleted, because the next attempt needs its name.
    if (readBack instanceof CorruptionError && mayDelete) await archive.delete(merged.name, signal);
    if (readBack instanceof Error) throw readBack;
  }
}
