import { InternalError } from '@lolraft/raft-core';
import { invariant } from '@lolraft/raft-core/internal';
import type { SegmentUsage } from './segment-usage.js';

/** A byte range of a segment that covers one or more complete records. */
export interface Extent {
  readonly segment: number;
  readonly offset: number;
  readonly length: number;
}

/** Consecutive short records share a block up to this length, so that a log of single appends needs few blocks. */
const BLOCK_BYTES = 64 * 1024;
const FIELDS = 6;
const FIRST = 0;
const LAST = 1;
const SEGMENT = 2;
const OFFSET = 3;
const LENGTH = 4;
const BYTES = 5;

/**
 * Locates the entries of a group. A block is a range of records that holds consecutive entries of the group, mixed
 * with those of other groups. Blocks are in entry order, in a flat array with 48 bytes per block of up to 64 KiB.
 */
export class BlockIndex {
  readonly #usage: SegmentUsage;
  /** The array starts with one block. Many groups never need more, and so small an array needs no separate buffer. */
  #cells = new Float64Array(FIELDS);
  #start = 0;
  #end = 0;
  /** Whether the last block may grow: it has been neither truncated nor moved. */
  #isOpen = false;

  constructor(usage: SegmentUsage) {
    this.#usage = usage;
  }

  get length(): number {
    return this.#end - this.#start;
  }

  first(position: number): number {
    return this.#cell(position, FIRST);
  }

  last(position: number): number {
    return this.#cell(position, LAST);
  }

  /** Size of the block's entries as written, including any that were truncated since. */
  bytes(position: number): number {
    return this.#cell(position, BYTES);
  }

  place(position: number): Extent {
    return {
      segment: this.#cell(position, SEGMENT),
      offset: this.#cell(position, OFFSET),
      length: this.#cell(position, LENGTH),
    };
  }

  /** The position of the first block that ends at or after `index`, or `length` if there is none. */
  find(index: number): number {
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.last(middle) < index) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  append(first: number, last: number, bytes: number, { segment, offset, length }: Extent): void {
    const cells = this.#cells;
    const at = (this.#end - 1) * FIELDS;
    const joinedLength = offset + length - (cells[at + OFFSET] as number);
    if (this.#isOpen && this.length > 0 && cells[at + SEGMENT] === segment && joinedLength <= BLOCK_BYTES) {
      cells[at + LAST] = last;
      cells[at + LENGTH] = joinedLength;
      cells[at + BYTES] = (cells[at + BYTES] as number) + bytes;
      this.#usage.add(segment, bytes);
      return;
    }
    this.#insert(this.length, [first, last, segment, offset, length, bytes]);
    this.#isOpen = true;
  }

  /** Relocates a block. Inserts it instead if replay has not seen its old location. */
  move(first: number, last: number, bytes: number, { segment, offset, length }: Extent): void {
    const position = this.find(first);
    const cells = [first, last, segment, offset, length, bytes];
    const isKnown = position < this.length && this.first(position) <= last;
    if (!isKnown) {
      this.#insert(position, cells);
      return;
    }
    if (this.first(position) !== first || this.last(position) !== last)
      throw new InternalError(`entries ${first}..${last} were moved, but are not a block`);
    this.#release(position);
    this.#cells.set(cells, (this.#start + position) * FIELDS);
    this.#usage.add(segment, bytes);
    if (position === this.length - 1) this.#isOpen = false;
  }

  /** Forgets the entries after `last`. */
  cut(last: number): void {
    while (this.length > 0 && this.first(this.length - 1) > last) {
      this.#release(this.length - 1);
      this.#end--;
    }
    this.#isOpen = false;
    if (this.length > 0 && this.last(this.length - 1) > last) this.#cells[(this.#end - 1) * FIELDS + LAST] = last;
  }

  /** Forgets the entries before `first`. */
  dropBefore(first: number): void {
    while (this.length > 0 && this.last(0) < first) {
      this.#release(0);
      this.#start++;
    }
    if (this.length > 0 && this.first(0) < first) this.#cells[this.#start * FIELDS + FIRST] = first;
  }

  #release(position: number): void {
    this.#usage.add(this.#cell(position, SEGMENT), -this.#cell(position, BYTES));
  }

  #cell(position: number, field: number): number {
    invariant(position >= 0 && position < this.length, () => `block ${position} of ${this.length}`);
    return this.#cells[(this.#start + position) * FIELDS + field] as number;
  }

  #insert(position: number, cells: readonly number[]): void {
    if (this.#end * FIELDS === this.#cells.length) this.#ensureCapacity();
    const at = (this.#start + position) * FIELDS;
    if (position < this.length) this.#cells.copyWithin(at + FIELDS, at, this.#end * FIELDS);
    this.#cells.set(cells, at);
    this.#end++;
    this.#usage.add(cells[SEGMENT] as number, cells[BYTES] as number);
  }

  /** Moves the blocks to the front if half of the array is free. Otherwise doubles the array. */
  #ensureCapacity(): void {
    const used = this.#cells.subarray(this.#start * FIELDS, this.#end * FIELDS);
    if (used.length * 2 <= this.#cells.length) {
      this.#cells.copyWithin(0, this.#start * FIELDS, this.#end * FIELDS);
    } else {
      const larger = new Float64Array(this.#cells.length * 2);
      larger.set(used);
      this.#cells = larger;
    }
    this.#end -= this.#start;
    this.#start = 0;
  }
}
