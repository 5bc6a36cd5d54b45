import { errorMessage } from '@lolraft/raft-core/internal';
import { collectGarbage, trimAllocator } from './allocator.js';

const TICK_MS = 1000;
/**
 * @limit Bytes by which the state must shrink, and by a quarter, before a node returns memory to the operating system.
 * That pauses it, by about 0.1 s for 400 MiB. With glibc, it needs the optional dependency `koffi`.
 */
const MIN_SHRINK_BYTES = 32 * 1024 * 1024;
const MIN_SHRINK_FRACTION = 1 / 4;
/** Ticks after the state has shrunk. There are several, because a snapshot or a watch may still use the old state. */
const COLLECTION_TICKS = [4, 16, 128, 1024];

/** Returns memory to the operating system after the state has shrunk. An idle process would keep it forever. */
export class MemoryReclaimer {
  readonly #stateBytes: () => number;
  readonly #warn: (text: string) => void;
  readonly #allocator: Record<'collectGarbage' | 'trimAllocator', () => void>;
  #peakBytes = 0;
  #ticksSinceShrink = Infinity;
  #hasWarned = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(stateBytes: () => number, warn: (text: string) => void, allocator = { collectGarbage, trimAllocator }) {
    this.#stateBytes = stateBytes;
    this.#warn = warn;
    this.#allocator = allocator;
  }

  start(): void {
    this.#timer = setInterval(() => this.tick(), TICK_MS).unref();
  }

  tick(): void {
    const bytes = this.#stateBytes();
    const hasShrunk = this.#peakBytes - bytes >= Math.max(MIN_SHRINK_BYTES, MIN_SHRINK_FRACTION * this.#peakBytes);
    this.#peakBytes = hasShrunk ? bytes : Math.max(bytes, this.#peakBytes);
    this.#ticksSinceShrink = hasShrunk ? 0 : this.#ticksSinceShrink + 1;
    try {
      if (COLLECTION_TICKS.includes(this.#ticksSinceShrink)) this.#allocator.collectGarbage();
      if (COLLECTION_TICKS.includes(this.#ticksSinceShrink - 1)) this.#allocator.trimAllocator();
    } catch (error) {
      if (this.#hasWarned) return;
      this.#hasWarned = true;
      this.#warn(
        'freed memory is reused, but not returned to the operating system. Check that the optional package koffi is ' +
          `installed: ${errorMessage(error)}`,
      );
    }
  }

  close(): void {
    clearInterval(this.#timer);
  }
}
