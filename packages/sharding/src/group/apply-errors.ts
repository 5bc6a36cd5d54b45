import { AppError } from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { Warn } from './warnings.js';

/** The messages of these errors differ between versions of Node, and a response must be equal on all replicas. */
const ENGINE_ERRORS = [TypeError, ReferenceError, RangeError, SyntaxError, URIError, EvalError];
const OUT_OF_MEMORY = /call stack|allocation/i;

/**
 * Converts an error from `apply` to an `AppError`, which goes to the writer. If this host is out of memory or stack,
 * other hosts may have applied the command, so that error is returned unchanged and stops the group here.
 */
export function applyError(error: unknown, index: number, warn: Warn): Error {
  if (error instanceof AppError || (error instanceof RangeError && OUT_OF_MEMORY.test(error.message))) return error;
  const engine = ENGINE_ERRORS.find((type) => error instanceof type);
  const message = errorMessage(error);
  const details = error instanceof Error ? (error.stack ?? message) : message;
  warn(
    engine?.name ?? 'throw',
    `apply threw at index ${index}. Changes that it made before the throw stay. ${details}`,
  );
  return new AppError('APPLY_FAILED', engine === undefined ? message : `${engine.name} in apply: see the hosts' logs`, {
    outcome: 'unknown',
  });
}
