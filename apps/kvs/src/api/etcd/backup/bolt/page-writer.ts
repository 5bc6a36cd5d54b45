import { PAGE_BYTES } from './format.js';
import type { PageBuilder } from './page-builder.js';

/** The size of an output chunk. */
const CHUNK_BYTES = 16 * PAGE_BYTES;

/** Writes consecutive pages of a file into chunks. */
export class PageWriter {
  /** Whether pages are only counted. */
  readonly isDryRun: boolean;
  /** Number of the page that comes next. */
  #next: number;
  readonly #full: Buffer[] = [];
  #chunk: Buffer;
  #used = 0;

  constructor(first: number, isDryRun: boolean) {
    this.#next = first;
    this.isDryRun = isDryRun;
    this.#chunk = Buffer.allocUnsafeSlow(isDryRun ? 0 : CHUNK_BYTES);
  }

  get next(): number {
    return this.#next;
  }

  /** @returns the page number. */
  add(page: PageBuilder): number {
    const number = this.#next;
    this.#next += page.pages;
    if (this.isDryRun) return number;
    const bytes = page.pages * PAGE_BYTES;
    if (this.#used + bytes > this.#chunk.length) this.#flush(bytes);
    page.write(this.#chunk, this.#used, number);
    this.#used += bytes;
    return number;
  }

  #flush(needed: number): void {
    for (let at = 0; at < this.#used; at += CHUNK_BYTES)
      this.#full.push(this.#chunk.subarray(at, Math.min(at + CHUNK_BYTES, this.#used)));
    this.#chunk = Buffer.allocUnsafeSlow(Math.max(CHUNK_BYTES, needed));
    this.#used = 0;
  }

  /** Returns the chunks that were completed since the last call. The caller owns them. */
  take(): Buffer[] {
    return this.#full.splice(0);
  }

  /** Flushes the last pages, and returns the remaining chunks. */
  end(): Buffer[] {
    this.#flush(0);
    return this.take();
  }
}
