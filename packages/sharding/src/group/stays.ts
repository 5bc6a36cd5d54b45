import { commonRange, earlierEnd, isEmptyRange, type KeyRange } from '../keys/key-range.js';
import { KeySet } from '../keys/key-set.js';

/** Where keys have gone, and when. */
export interface Departure {
  /** The app's mark (see `Marks`) when the group stopped serving the keys. */
  readonly at: number;
  readonly move: number;
  readonly group: string;
}

/** A period in which a group serves, or served, a key range. */
export interface Stay extends KeyRange {
  /** The move that brought the keys. 0 if the group had them from the start, or the move is forgotten. */
  readonly move: number;
  /** The app's mark when the group began serving the keys. */
  readonly since: number;
  /** Absent while the group still serves the keys. */
  readonly left?: Departure | undefined;
}

/** The ranges that a group serves and has served. Its app needs them to continue watches across moves. */
export interface Serving {
  readonly held: readonly KeyRange[];
  /** Ordered by their start, except for keys that the group had from the start. */
  readonly stays: readonly Stay[];
  /** All moves up to this one that bring keys here have done so, or never will. */
  readonly settled: number;
}

/** How many departures are kept. A watcher learns of one within moments, or when it reconnects. */
const MAX_DEPARTURES = 1_024;

/** The periods after a range has arrived. */
export function withArrival(stays: readonly Stay[], { from, to }: KeyRange, move: number, since: number): Stay[] {
  return [...stays, { from, to, move, since }];
}

/** The periods after a range has left. */
export function withDeparture(stays: readonly Stay[], range: KeyRange, left: Departure): Stay[] {
  const old = new KeySet([range]);
  const next: Stay[] = [];
  const gone: Stay[] = [];
  for (const stay of stays) {
    const part = stay.left === undefined ? commonRange(stay, range) : undefined;
    if (part === undefined) {
      next.push(stay);
      continue;
    }
    old.delete(part);
    gone.push({ ...stay, ...part, left });
    for (const rest of [
      { from: stay.from, to: earlierEnd(stay.to, part.from) },
      ...(part.to === undefined ? [] : [{ from: part.to, to: stay.to }]),
    ])
      if (!isEmptyRange(rest)) next.push({ ...stay, ...rest });
  }
  next.push(...old.ranges.map((part) => ({ ...part, move: 0, since: 0, left })), ...gone);
  const excess = next.filter((stay) => stay.left !== undefined).length - MAX_DEPARTURES;
  if (excess <= 0) return next;
  const forgotten = new Set(next.filter((stay) => stay.left !== undefined).slice(0, excess));
  return next.filter((stay) => !forgotten.has(stay));
}

/** Drops open periods that began before the app's history. Their keys count as owned from the start. */
export function withoutOld(stays: readonly Stay[], oldest: number): Stay[] {
  return stays.filter(({ left, since }) => left !== undefined || since >= oldest);
}

/** A watcher's position: at a mark of the app, or just after the move that brought the keys here. */
export type Position = { readonly mark: number } | { readonly move: number };

/** Whether a group can serve a watch of some keys from a position. */
export type Sight =
  /** It has all changes after `after`: including future ones or, if keys have left, up to their departure. */
  | { readonly type: 'here'; readonly after: number; readonly gone?: (KeyRange & Departure) | undefined }
  /** This replica has not reached the position yet. */
  | { readonly type: 'later' }
  /** The group no longer has the history for the position. */
  | { readonly type: 'lost' };

/** @param now The app's current mark. */
export function sightOf({ held, stays, settled }: Serving, keys: KeyRange, position: Position, now: number): Sight {
  const after = 'mark' in position ? position.mark : stays.find(({ move }) => move === position.move)?.since;
  if (after === undefined) return { type: 'move' in position && position.move > settled ? 'later' : 'lost' };
  const missing = new KeySet([keys].filter((range) => !isEmptyRange(range)));
  let gone: (KeyRange & Departure) | undefined;
  // Newest first: if keys returned at the same mark at which they left, nothing changed in between.
  for (const { from, to, move, since, left } of stays.toReversed()) {
    const isMeant = 'mark' in position ? since <= after && after <= (left?.at ?? Infinity) : move === position.move;
    if (!isMeant) continue;
    for (const part of missing.within({ from, to })) {
      missing.delete(part);
      if (left !== undefined && left.at <= (gone?.at ?? Infinity)) gone = { ...part, ...left };
    }
  }
  if ('mark' in position) for (const range of fromBeginning(held, stays)) missing.delete(range);
  if (missing.size > 0) return { type: 'mark' in position && after >= now ? 'later' : 'lost' };
  return { type: 'here', after, gone };
}

/** The held ranges that have no open period. */
function fromBeginning(held: readonly KeyRange[], stays: readonly Stay[]): readonly KeyRange[] {
  const old = new KeySet(held);
  for (const stay of stays) if (stay.left === undefined) old.delete(stay);
  return old.ranges;
}
