import type { HistogramDefinition } from './definition/metric.js';
import type { Distribution } from './recorder.js';

/** One histogram series with Prometheus-style buckets. */
export class BucketCounts implements Distribution {
  readonly #bounds: readonly number[];
  /** Non-cumulative counts. The last bucket counts values above all bounds. */
  readonly #counts: number[];
  #sum = 0;

  constructor({ buckets }: HistogramDefinition) {
    this.#bounds = buckets;
    this.#counts = new Array<number>(buckets.length + 1).fill(0);
  }

  observe(value: number): void {
    let low = 0;
    let high = this.#bounds.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#bounds[middle] as number) < value) low = middle + 1;
      else high = middle;
    }
    (this.#counts[low] as number)++;
    this.#sum += value;
  }

  get sum(): number {
    return this.#sum;
  }

  /** A copy of the non-cumulative counts. There is one more count than bounds. */
  get counts(): readonly number[] {
    return [...this.#counts];
  }

  get count(): number {
    return this.#counts.reduce((sum, count) => sum + count, 0);
  }

  /** The cumulative count for each bound, ending with `+Inf`. */
  cumulative(): Generator<{ readonly le: number | '+Inf'; readonly count: number }> {
    return cumulative(this.#bounds, this.#counts);
  }
}

/** Converts per-bucket counts to the cumulative count for each bound, ending with `+Inf`. */
export function* cumulative(
  bounds: readonly number[],
  counts: readonly number[],
): Generator<{ readonly le: number | '+Inf'; readonly count: number }> {
  let count = 0;
  for (const [at, inBucket] of counts.entries()) {
    count += inBucket;
    yield { le: bounds[at] ?? '+Inf', count };
  }
}
