import type { Extent } from '../log/block-index.js';

/**
 * Consecutive records with entries of a group, and maybe of other groups. Only entries from `first` to `last` count.
 */
export interface EntrySpan extends Extent {
  readonly first: number;
  readonly last: number;
}

/** Consecutive records share a span up to this length, so that a log of single appends needs few spans. */
const SPAN_BYTES = 64 * 1024;

/**
 * Locates a group's entries in a possibly damaged log, which may have gaps and missing changes. A later location for
 * an index replaces an earlier one.
 */
export class EntryLocations {
  /** In the order of their entries. */
  #spans: EntrySpan[] = [];
  /** Whether the last span may grow. */
  #isOpen = false;

  /** Appends entries, possibly after a gap. Replaces any existing entries from `first` on. */
  append(first: number, last: number, extent: Extent): void {
    this.cut(first - 1);
    const before = this.#spans.at(-1);
    const length = before === undefined ? 0 : extent.offset + extent.length - before.offset;
    const follows = before?.last === first - 1 && before.segment === extent.segment && length <= SPAN_BYTES;
    if (this.#isOpen && follows) this.#spans[this.#spans.length - 1] = { ...before, last, length };
    else this.#spans.push({ ...extent, first, last });
    this.#isOpen = true;
  }

  /** Relocates entries. */
  move(first: number, last: number, extent: Extent): void {
    const before = this.#spans.flatMap((each) => clip(each, 0, first - 1));
    const after = this.#spans.flatMap((each) => clip(each, last + 1, Infinity));
    this.#spans = [...before, { ...extent, first, last }, ...after];
    this.#isOpen = false;
  }

  /** Forgets the entries after `last`. */
  cut(last: number): void {
    const end = this.#spans.at(-1);
    if (end === undefined || end.last <= last) return;
    while ((this.#spans.at(-1)?.first ?? 0) > last) this.#spans.pop();
    const left = this.#spans.pop();
    if (left !== undefined) this.#spans.push({ ...left, last: Math.min(left.last, last) });
    this.#isOpen = false;
  }

  /** Forgets the entries before `first`. */
  dropBefore(first: number): void {
    const firstKept = this.#spans.findIndex(({ last }) => last >= first);
    this.#spans.splice(0, firstKept === -1 ? this.#spans.length : firstKept);
    const [begin] = this.#spans;
    if (begin !== undefined && begin.first < first) this.#spans[0] = { ...begin, first };
  }

  /** The spans with entries from `from` to `to`, in order. */
  between(from: number, to: number): readonly EntrySpan[] {
    return this.#spans.filter(({ first, last }) => last >= from && first <= to);
  }
}

/** Clips a span to the entries from `from` to `to`. */
function clip(span: EntrySpan, from: number, to: number): EntrySpan[] {
  const first = Math.max(span.first, from);
  const last = Math.min(span.last, to);
  return first > last ? [] : [{ ...span, first, last }];
}
