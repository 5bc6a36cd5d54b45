/** Latencies in milliseconds. */
export interface LatencySummary {
  readonly mean: number;
  readonly p50: number;
  readonly p99: number;
  readonly p999: number;
  readonly max: number;
}

/** Longer latencies are clamped to this. No benchmark call takes ten minutes. */
const LONGEST_MS = 600_000;
/** Bits dropped from a float's 23-bit fraction. The remaining ten give three decimal digits. */
const DROPPED_BITS = 13;

/**
 * A fixed-size histogram with three significant digits at any magnitude. A latency's bucket number is the leading bits
 * of its float representation.
 */
export class Latencies {
  readonly #float = new Float32Array(1);
  readonly #bits = new Uint32Array(this.#float.buffer);
  readonly #buckets = new Uint32Array(this.#bucketOf(LONGEST_MS) + 1);
  #count = 0;
  #sum = 0;
  #max = 0;

  #bucketOf(milliseconds: number): number {
    this.#float[0] = milliseconds;
    return (this.#bits[0] as number) >>> DROPPED_BITS;
  }

  record(milliseconds: number): void {
    const latency = Math.min(milliseconds, LONGEST_MS);
    const bucket = this.#bucketOf(latency);
    this.#buckets[bucket] = (this.#buckets[bucket] as number) + 1;
    this.#count++;
    this.#sum += latency;
    if (latency > this.#max) this.#max = latency;
  }

  get count(): number {
    return this.#count;
  }

  /** The latency at a quantile from 0 to 1. */
  #quantile(fraction: number): number {
    let left = Math.ceil(fraction * this.#count);
    const bucket = this.#buckets.findIndex((count) => (left -= count) <= 0);
    this.#bits[0] = bucket << DROPPED_BITS;
    return this.#float[0] as number;
  }

  /** All zeros if nothing was recorded. */
  summary(): LatencySummary {
    if (this.#count === 0) return { mean: 0, p50: 0, p99: 0, p999: 0, max: 0 };
    const [p50, p99, p999] = [this.#quantile(0.5), this.#quantile(0.99), this.#quantile(0.999)];
    return { mean: this.#sum / this.#count, p50, p99, p999, max: this.#max };
  }
}
