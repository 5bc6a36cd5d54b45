// The outcomes in the header of a snapshot or checkpoint. A restore that changes the indexes drops them.
import { type CommandRefusal, type EntryMark, Outcomes, type Run } from './outcomes.js';

/** The first cluster version whose snapshots have outcomes. */
export const OUTCOMES_SINCE = 11;

/** @limit Bytes of the outcomes of commands in a snapshot, for feeds. The newest are kept: about 20,000 runs. */
const MAX_STORED_BYTES = 256 * 1024;

const NUMBERS_PER_RUN = 5;

export interface StoredOutcomes {
  /** Index, term and time of `Outcomes.start`. */
  readonly start: readonly number[];
  /**
   * Five numbers for each run: the entries since the run before, its commands, the growth of the term and of the time,
   * and its place in `refusals`, counted from 1. That is 0 if the app has not refused them.
   */
  readonly runs: readonly number[];
  readonly refusals: readonly CommandRefusal[];
}

export function storeOutcomes({ start, runs }: Outcomes): StoredOutcomes {
  const places = new Map<string, number>();
  const refusals: CommandRefusal[] = [];
  const rows: number[][] = [];
  let bytes = 0;
  const placeOf = (refusal: CommandRefusal): number => {
    const text = JSON.stringify(refusal);
    if (!places.has(text)) {
      places.set(text, refusals.push(refusal));
      bytes += text.length + 1;
    }
    return places.get(text) as number;
  };
  let at = runs.length - 1;
  for (; at >= 0 && bytes < MAX_STORED_BYTES; at--) {
    const { first, index, term, time, refusal } = runs[at] as Run;
    const before = runs[at - 1] ?? start;
    const place = refusal === undefined ? 0 : placeOf(refusal);
    const row = [first - before.index - 1, index - first + 1, term - before.term, time - before.time, place];
    bytes += row.join().length + 1;
    rows.push(row);
  }
  const { index, term, time } = runs[at] ?? start;
  return { start: [index, term, time], runs: rows.reverse().flat(), refusals };
}

/** The outcomes as of `snapshot`. Without stored ones, nothing is known before it. */
export function loadOutcomes(stored: StoredOutcomes | undefined, snapshot: EntryMark): Outcomes {
  if (stored === undefined) return new Outcomes(snapshot);
  const [index = 0, term = 0, time = 0] = stored.start;
  const start = { index, term, time };
  const runs: Run[] = [];
  for (let at = 0; at < stored.runs.length; at += NUMBERS_PER_RUN) {
    const [gap = 0, count = 0, terms = 0, elapsed = 0, place = 0] = stored.runs.slice(at, at + NUMBERS_PER_RUN);
    const before = runs.at(-1) ?? start;
    runs.push({
      first: before.index + gap + 1,
      index: before.index + gap + count,
      term: before.term + terms,
      time: before.time + elapsed,
      refusal: stored.refusals[place - 1],
    });
  }
  return new Outcomes(start, runs);
}

export function isStoredOutcomes(value: unknown): value is StoredOutcomes {
  const { start, runs, refusals } = (value ?? {}) as Record<string, unknown>;
  if (!Array.isArray(start) || !Array.isArray(runs) || !Array.isArray(refusals)) return false;
  return (
    start.length === 3 &&
    runs.length % NUMBERS_PER_RUN === 0 &&
    start.every(Number.isSafeInteger) &&
    runs.every(Number.isSafeInteger) &&
    runs.every((place: number, at) => (at + 1) % NUMBERS_PER_RUN !== 0 || place <= refusals.length) &&
    refusals.every((each: Partial<CommandRefusal> | null) => typeof each?.appCode === 'string')
  );
}
