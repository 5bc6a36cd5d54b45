// How much of an entry the changes of one command take, and may take.
import type { CommandScope } from './context.js';

/** The bytes of an entry that are kept free for its header, its input and the ids of expired results. */
export const RESERVED_BYTES = 16 * 1024;
/** JSON takes at most this many bytes for a character. */
export const MAX_CHARACTER_BYTES = 6;
/** The bytes of `Task.sequence` in JSON, which a task gets only after the check of the size. */
const SEQUENCE_BYTES = 32;

export function maxChangesBytes(maxPayloadBytes: number): number {
  return maxPayloadBytes - Math.min(RESERVED_BYTES, maxPayloadBytes >> 1);
}

/**
 * The bytes of a command's changes, results and tasks, or 0 if they certainly fit into `maxBytes`.
 * @param state the JSON text of the changes of the state.
 */
export function changesBytes(state: string, results: string[], { changes }: CommandScope, maxBytes: number): number {
  let length = state.length;
  for (const result of results) length += result.length;
  for (const task of changes?.values() ?? [])
    length += 512 + (task?.input.length ?? 0) + (task?.trace?.length ?? 0) + (task?.build?.join().length ?? 0);
  if (MAX_CHARACTER_BYTES * length <= maxBytes) return 0;
  const tasks = Array.from(changes ?? [], ([id, task]) => task ?? id);
  return Buffer.byteLength(state + JSON.stringify([results, tasks])) + SEQUENCE_BYTES * tasks.length;
}
