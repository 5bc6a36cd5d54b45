import { type Archive, CorruptionError } from '@lolraft/raft-core';
import type { SeenSegments } from './log-tree.js';
import { type Segment, segmentsAfter, unbroken } from './parts.js';
import { type DatedBatch, entriesIn, readSegments } from './segment.js';

/** Entries that no intact segment has. */
export interface Gap {
  readonly from: number;
  readonly to: number;
  /** What is wrong with a segment that should have the first of them. */
  readonly damage: string | undefined;
}

/**
 * Yields each entry after `after` once, up to `to` or the end of `listed`. The leader may merge segments meanwhile, so
 * it lists the log again before it reports a gap.
 * @param listed the result of `segmentsAfter`, or the segments of a branch. A new listing would add others to those.
 * @param range its `seen` gets each intact segment that is read.
 */
export async function* readLog(
  archive: Archive,
  listed: readonly Segment[],
  range: { readonly after: number; readonly to?: number; readonly seen?: SeenSegments | undefined },
  signal?: AbortSignal,
): AsyncGenerator<DatedBatch | Gap, void> {
  const { after, to = Infinity, seen } = range;
  const last = Math.min(
    to,
    listed.reduce((max, { index }) => Math.max(max, index), 0),
  );
  const failed = new Map<string, Error>();
  const isBranch = listed[0]?.storedIndex !== undefined;
  let [segments, isFresh] = [listed, false];
  for (let next = after + 1; next <= last; ) {
    const from = next;
    const usable = segments.filter(({ name, first, index }) => index >= from && first <= last && !failed.has(name));
    const chain = unbroken(usable, from - 1);
    if (chain.length > 0) {
      isFresh = false;
      for await (const [segment, read, link] of readSegments(archive, chain, signal)) {
        if (read instanceof Error) {
          failed.set(segment.name, read);
          break;
        }
        seen?.add(segment, read, link);
        yield* entriesIn(read, next, last);
        next = segment.index + 1;
      }
    } else if (isFresh || isBranch) {
      const errors = segments.map(({ name, first, index }) => first <= from && from <= index && failed.get(name));
      next = usable[0]?.first ?? last + 1;
      yield { from, to: next - 1, damage: errors.find((error) => error instanceof CorruptionError)?.message };
    } else [segments, isFresh] = [await segmentsAfter(archive, (listed[0] as Segment).history, from - 1, signal), true];
  }
}
