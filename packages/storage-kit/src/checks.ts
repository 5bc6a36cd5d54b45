import { IdentityMismatchError, InvalidArgumentError, StorageFullError } from '@lolraft/raft-core';

export function integerInRange(name: string, value: number, low: number, high: number): number {
  if (Number.isSafeInteger(value) && value >= low && value <= high) return value;
  throw new InvalidArgumentError(`${name} is ${value}: expected an integer from ${low} to ${high}`);
}

/** Whether the error rejected a change before any of it was written. */
export function isRefusal(error: unknown): boolean {
  return (
    error instanceof InvalidArgumentError || error instanceof StorageFullError || error instanceof IdentityMismatchError
  );
}
