/** Counts the bytes of live entries in each segment. */
export class SegmentUsage {
  readonly #bytes = new Map<number, number>();
  #total = 0;

  /** Of all segments. */
  get total(): number {
    return this.#total;
  }

  of(segment: number): number {
    return this.#bytes.get(segment) ?? 0;
  }

  /** @param bytes Negative if entries are removed. */
  add(segment: number, bytes: number): void {
    const sum = this.of(segment) + bytes;
    this.#total += bytes;
    if (sum === 0) this.#bytes.delete(segment);
    else this.#bytes.set(segment, sum);
  }
}
