import type { AppliedPosition, CheckpointFiles } from '../../../ports/durable-state.js';

const MAX_ID_LENGTH = 128;
/** @limit Files of one checkpoint. Their names must fit one block of its header. */
const MAX_FILES = 2_000;

/** The part of a resource's header that only a checkpoint has. */
export interface CheckpointHeader {
  /** The position of the app's files at the checkpoint, if the app has `DurableState.applied`. */
  readonly position?: AppliedPosition | undefined;
  readonly files?: CheckpointFiles | undefined;
}

export function limitFiles({ folder, minBytes, damageMarker }: CheckpointFiles): CheckpointFiles {
  return { folder, minBytes: Object.fromEntries(Object.entries(minBytes).slice(0, MAX_FILES)), damageMarker };
}

export function isPosition(value: unknown): value is AppliedPosition {
  const { id, index, term } = (value ?? {}) as Record<string, unknown>;
  const hasId = typeof id === 'string' && id.length <= MAX_ID_LENGTH;
  return hasId && [index, term].every((number) => Number.isSafeInteger(number) && (number as number) >= 0);
}

export function isCheckpointHeader(value: unknown): value is CheckpointHeader {
  return typeof value === 'object' && value !== null && (!('position' in value) || isPosition(value.position));
}
