import { getHeapSpaceStatistics } from 'node:v8';
import { oldSpaceBytes } from './heap-size.js';

/** The part of the free heap that one call may take. V8 collects garbage before that takes more than half. */
const HEAP_SHARE = 0.6;

/** The heap that one call may allocate from now on. */
export class HeapBudget {
  /** Bytes. */
  readonly usedBefore = lastingBytes();
  readonly bytes = HEAP_SHARE * (oldSpaceBytes() - this.usedBefore);

  get isExceeded(): boolean {
    return lastingBytes() > this.usedBefore + this.bytes;
  }
}

/** The young generation is mostly garbage. */
function lastingBytes(): number {
  return getHeapSpaceStatistics().reduce(
    (sum, space) => sum + (space.space_name.startsWith('new_') ? 0 : space.space_used_size),
    0,
  );
}
