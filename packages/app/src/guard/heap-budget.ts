import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import { oldSpaceBytes } from './heap-size.js';

/** The part of the free heap that one call may take. V8 collects garbage before that takes more than half. */
const HEAP_SHARE = 0.6;

/** The bytes of buffers that a call may always allocate. Unused ones count until V8 collects them. */
const MIN_BUFFER_BYTES = 256 * 1024 * 1024;

/** The heap that one call may allocate from now on. */
export class HeapBudget {
  /** Bytes. */
  readonly usedBefore = lastingBytes();
  readonly #maxBytes = this.usedBefore + HEAP_SHARE * (oldSpaceBytes() - this.usedBefore);
  /** Buffers are outside of the heap, and have no limit of their own. */
  readonly #maxBufferBytes = getHeapStatistics().external_memory + Math.max(oldSpaceBytes(), MIN_BUFFER_BYTES);

  get isExceeded(): boolean {
    return lastingBytes() > this.#maxBytes || getHeapStatistics().external_memory > this.#maxBufferBytes;
  }
}

/** The young generation is mostly garbage. */
function lastingBytes(): number {
  return getHeapSpaceStatistics().reduce(
    (sum, space) => sum + (space.space_name.startsWith('new_') ? 0 : space.space_used_size),
    0,
  );
}
