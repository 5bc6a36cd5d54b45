import { InvalidArgumentError } from '@lolraft/raft-core';

/** Whether a value has the shape of `Keys`: JavaScript callers, and fields of JSON commands, may have any type. */
export function isKeys(keys: unknown): boolean {
  if (typeof keys === 'string') return true;
  return typeof keys === 'object' && keys !== null && ('from' in keys || Array.isArray(keys));
}

export function notKeys(keys: unknown): InvalidArgumentError {
  const type = typeof keys === 'object' ? 'an object' : `a ${typeof keys}`;
  const what = keys === undefined || keys === null ? String(keys) : type;
  return new InvalidArgumentError(`a key must be a string, not ${what}; convert a number with String()`);
}
