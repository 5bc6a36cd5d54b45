import { PAGE_BYTES } from './format.js';
import type { OpenPage } from './open-page.js';

/** The size of an output chunk. */
const PIECE_BYTES = 16 * PAGE_BYTES;

/** Writes consecutive pages of a file into chunks. */
export class PageRow {
  /** Whether pages are only counted. */
  readonly isMeasured: boolean;
  /** Number of the page that comes next. */
  #next: number;
  readonly #full: Buffer[] = [];
  #piece: Buffer;
  #used = 0;

  constructor(first: number, isMeasured: boolean) {
    this.#next = first;
    this.isMeasured = isMeasured;
    this.#piece = Buffer.allocUnsafeSlow(isMeasured ? 0 : PIECE_BYTES);
  }

  get next(): number {
    return this.#next;
  }

  /** @returns the page number. */
  add(page: OpenPage): number {
    const number = this.#next;
    this.#next += page.pages;
    if (this.isMeasured) return number;
    const bytes = page.pages * PAGE_BYTES;
    if (this.#used + bytes > this.#piece.length) this.#turn(bytes);
    page.write(this.#piece, this.#used, number);
    this.#used += bytes;
    return number;
  }

  #turn(needed: number): void {
    for (let at = 0; at < this.#used; at += PIECE_BYTES)
      this.#full.push(this.#piece.subarray(at, Math.min(at + PIECE_BYTES, this.#used)));
    this.#piece = Buffer.allocUnsafeSlow(Math.max(PIECE_BYTES, needed));
    this.#used = 0;
  }

  /** Returns the chunks that were completed since the last call. The caller owns them. */
  take(): Buffer[] {
    return this.#full.splice(0);
  }

  /** Flushes the last pages, and returns the remaining chunks. */
  end(): Buffer[] {
    this.#turn(0);
    return this.take();
  }
}
