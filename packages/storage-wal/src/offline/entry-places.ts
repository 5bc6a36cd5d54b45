import type { Place } from '../log/block-index.js';

/**
 * Consecutive records with entries of a group, and maybe of other groups. Only entries from `first` to `last` count.
 */
export interface Stretch extends Place {
  readonly first: number;
  readonly last: number;
}

/** Consecutive records share a span up to this length, so that a log of single appends needs few spans. */
const STRETCH_BYTES = 64 * 1024;

/**
 * Locates a group's entries in a possibly damaged log, which may have gaps and missing changes. A later location for
 * an index replaces an earlier one.
 */
export class EntryPlaces {
  /** In the order of their entries. */
  #stretches: Stretch[] = [];
  /** Whether the last span may grow. */
  #isOpen = false;

  /** Appends entries, possibly after a gap. Replaces any existing entries from `first` on. */
  append(first: number, last: number, place: Place): void {
    this.cut(first - 1);
    const before = this.#stretches.at(-1);
    const length = before === undefined ? 0 : place.offset + place.length - before.offset;
    const follows = before?.last === first - 1 && before.segment === place.segment && length <= STRETCH_BYTES;
    if (this.#isOpen && follows) this.#stretches[this.#stretches.length - 1] = { ...before, last, length };
    else this.#stretches.push({ ...place, first, last });
    this.#isOpen = true;
  }

  /** Relocates entries. */
  move(first: number, last: number, place: Place): void {
    const before = this.#stretches.flatMap((each) => within(each, 0, first - 1));
    const behind = this.#stretches.flatMap((each) => within(each, last + 1, Infinity));
    this.#stretches = [...before, { ...place, first, last }, ...behind];
    this.#isOpen = false;
  }

  /** Forgets the entries after `last`. */
  cut(last: number): void {
    const end = this.#stretches.at(-1);
    if (end === undefined || end.last <= last) return;
    while ((this.#stretches.at(-1)?.first ?? 0) > last) this.#stretches.pop();
    const left = this.#stretches.pop();
    if (left !== undefined) this.#stretches.push({ ...left, last: Math.min(left.last, last) });
    this.#isOpen = false;
  }

  /** Forgets the entries before `first`. */
  dropBefore(first: number): void {
    const gone = this.#stretches.findIndex(({ last }) => last >= first);
    this.#stretches.splice(0, gone === -1 ? this.#stretches.length : gone);
    const [begin] = this.#stretches;
    if (begin !== undefined && begin.first < first) this.#stretches[0] = { ...begin, first };
  }

  /** The spans with entries from `from` to `to`, in order. */
  between(from: number, to: number): readonly Stretch[] {
    return this.#stretches.filter(({ first, last }) => last >= from && first <= to);
  }
}

/** Clips a span to the entries from `from` to `to`. */
function within(stretch: Stretch, from: number, to: number): Stretch[] {
  const first = Math.max(stretch.first, from);
  const last = Math.min(stretch.last, to);
  return first > last ? [] : [{ ...stretch, first, last }];
}
