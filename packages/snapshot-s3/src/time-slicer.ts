import { systemClock } from '@lolraft/raft-core';
import { TimeSlicer } from '@lolraft/raft-core/internal';

/** Bytes that are hashed at a time. */
export const SLICE_BYTES = 256 * 1024;
/** Short, because several slices may run in one event loop iteration: the writer's, and one per part in flight. */
const SLICE_MS = 4;

/** Keeps long work from holding up the event loop. */
export function newTimeSlicer(): TimeSlicer {
  return new TimeSlicer(systemClock(), { sliceMs: SLICE_MS });
}
