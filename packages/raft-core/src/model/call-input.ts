// The checks of a call's options that a node and a client share. They are for callers without types.
import { InvalidArgumentError, type RaftError } from './errors.js';
import type { ReadLevel } from './service.js';

/** The level that the options of a read stand for, or why it is none. */
export function readLevelOf(options: {
  readonly level?: ReadLevel | ReadLevel['type'] | undefined;
}): ReadLevel | InvalidArgumentError {
  const level = options.level ?? 'linearizable';
  // To ignore a misplaced `minIndex`, like other unknown options, would give a stale result.
  if (level === 'local' && 'minIndex' in options && options.minIndex !== undefined)
    return new InvalidArgumentError("minIndex is a part of the level: pass { level: { type: 'local', minIndex } }");
  const type: unknown = typeof level === 'string' ? level : level.type;
  if (type === 'linearizable' || type === 'lease') return { type };
  if (type !== 'local') return new InvalidArgumentError("level must be 'linearizable', 'lease' or 'local'");
  const { minIndex = 0 } = typeof level === 'string' ? {} : (level as { readonly minIndex?: number });
  if (Number.isSafeInteger(minIndex) && minIndex >= 0) return { type, minIndex };
  return new InvalidArgumentError('minIndex must be the index of a write: an integer from 0');
}

/** The error for a timeout that is no number. Text such as `'1s'` would give a deadline that never comes. */
export function timeoutError(timeout: unknown): RaftError | undefined {
  if (timeout === undefined || (typeof timeout === 'number' && !Number.isNaN(timeout))) return undefined;
  return new InvalidArgumentError('timeout must be a number of milliseconds');
}
