import type { LockLoad, ReadLevel } from '../options.js';

/** The load to put on a cluster. Plain data, because it is sent to the load generator's process. */
export interface Workload {
  readonly concurrency: number;
  readonly valueBytes: number;
  /** Share of reads, 0 to 1. */
  readonly reads: number;
  readonly readLevel: ReadLevel;
  readonly keys: number;
  /** The length of the warm-up, in milliseconds. */
  readonly warmup: number;
  /** The length of the measured window, in milliseconds. */
  readonly duration: number;
  readonly lockLoad?: LockLoad | undefined;
}

const POOL_BYTES = 1024 * 1024;
const KEY_BYTES = keyName(0).length;

/** The same keys, in the same order, in every run; values are random bytes, so that nothing can compress them. */
export class Operations {
  /**
   * All keys in one array. With an array per key, the client's memory management would cost more than some servers do.
   */
  readonly #keys: Uint8Array;
  readonly #values: Uint8Array;
  readonly #workload: Workload;
  #state: number;

  constructor(workload: Workload, seed = 1) {
    this.#workload = workload;
    this.#keys = new Uint8Array(workload.keys * KEY_BYTES);
    const encoder = new TextEncoder();
    for (let i = 0; i < workload.keys; i++) encoder.encodeInto(keyName(i), this.#keyAt(i));
    this.#state = seed >>> 0;
    this.#values = new Uint8Array(POOL_BYTES + workload.valueBytes);
    for (let i = 0; i < this.#values.length; i++) this.#values[i] = this.#random() & 0xff;
  }

  get keys(): readonly Uint8Array[] {
    return Array.from({ length: this.#workload.keys }, (_, i) => this.#keyAt(i));
  }

  key(): Uint8Array {
    return this.#keyAt(this.#random() % this.#workload.keys);
  }

  #keyAt(i: number): Uint8Array {
    return this.#keys.subarray(i * KEY_BYTES, (i + 1) * KEY_BYTES);
  }

  /** A view of a shared pool: the caller copies it before it is sent. */
  value(): Uint8Array {
    const at = this.#random() % POOL_BYTES;
    return this.#values.subarray(at, at + this.#workload.valueBytes);
  }

  isRead(): boolean {
    const { reads } = this.#workload;
    return reads > 0 && (reads >= 1 || this.#random() < reads * 0x1_0000_0000);
  }

  /** Mulberry32: small, fast, and good enough to choose keys by. */
  #random(): number {
    this.#state = (this.#state + 0x6d2b79f5) >>> 0;
    let t = this.#state;
    t = Math.imul(t ^ (t >>> 15), t | 1);
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
    return (t ^ (t >>> 14)) >>> 0;
  }
}

export function keyName(i: number): string {
  return `bench/${String(i).padStart(10, '0')}`;
}
