// How much of the heap the state of an app takes, and may take.
import { sizeText } from '@lolraft/raft-core/internal';
import type { Usage } from '../status.js';
import { keyTime } from './key-clock.js';
import type { Contents } from './snapshot.js';

/** The error code of a command that would grow a state beyond its limit. */
export const MEMORY_FULL = 'MEMORY_FULL';

/** The heap that is reserved for the code, the caches and the calls in progress. */
const PROCESS_BYTES = 48 * 1024 * 1024;
/** A migration holds the old rows, the new rows and their text for the log. The fourth part is for garbage. */
const COPIES = 4;
/** The part of a limit from which a node warns. */
export const WARNING_FRACTION = 0.8;
/** A character of a field may take two bytes, and a string is also kept decoded. */
const FIELD_BYTES = 4;

/** The bytes that a state may take of a heap. */
export function memoryLimitOf(heapBytes: number): number {
  return Math.floor(Math.max(heapBytes - PROCESS_BYTES, heapBytes / 4) / COPIES);
}

/** The heap in which a state of that many bytes stays below the warning. */
export function heapBytesFor(stateBytes: number): number {
  return PROCESS_BYTES + (COPIES * stateBytes) / WARNING_FRACTION;
}

/** Estimates the heap bytes of a state. It takes constant time for each table. */
export function heapBytesOfState({ fields, tables }: Contents['state']): number {
  let bytes = FIELD_BYTES * fields.length;
  for (const tree of tables.values()) bytes += tree.heapBytes;
  return bytes;
}

export function memoryUsedBy({ state, tasks }: Contents): number {
  return heapBytesOfState(state) + tasks.heapBytes;
}

/** The memory in use without the expired idempotency keys, which commands delete when memory gets scarce. */
export function memoryNeededBy(contents: Contents): number {
  return memoryUsedBy(contents) - contents.tasks.results.expiredAt(keyTime(contents.meta)).heapBytes;
}

/** The warning about the memory limit. It has no exact use, because a node logs each new text of a problem. */
export function memoryProblem({ used, limit, isFull }: Usage): string | undefined {
  if (used < WARNING_FRACTION * limit) return undefined;
  if (isFull) return memoryText('has reached', limit, 'commands that grow it are refused');
  if (used < limit) return memoryText('is near', limit, 'it cannot grow much further');
  return memoryText('is over', limit, 'a migration or further growth may crash the node');
}

export function memoryText(relation: string, limit: number, consequence: string): string {
  return (
    `the app's state ${relation} its memory limit of ${sizeText(limit)}, so ${consequence}: ` +
    'delete rows or tasks, or start all nodes with a larger --max-old-space-size, up to three quarters of the ' +
    'memory of their container or machine, or move the state to SQLite (docs/reference/growth.md)'
  );
}
