// The shard key of a call.
import { AppError, InvalidArgumentError } from '@lolraft/raft-core';

/** @limit Characters of a shard key. That keeps the range bounds in a move's pieces small. */
const MAX_SHARD_KEY = 256;

/** By the name of a command or query: a function from its input to its shard key. */
export type KeyFunctions = Readonly<Record<string, (input: never) => unknown>>;

/** @throws {AppError} `INVALID_INPUT` if the key function throws. @throws {InvalidArgumentError} */
export function shardKeyOfCall(keys: KeyFunctions, name: string, input: unknown): string {
  let key: unknown;
  try {
    key = keys[name]?.(input as never);
  } catch (error) {
    throw new AppError('INVALID_INPUT', `the input of ${name} has no shard key: ${String(error)}`);
  }
  checkShardKey(key, name);
  return key;
}

export function isShardKey(key: unknown): boolean {
  return typeof key === 'string' && key.length > 0 && key.length <= MAX_SHARD_KEY;
}

/** @throws {InvalidArgumentError} unless `key` can be the shard key of a call. Cron jobs have the empty key. */
export function checkShardKey(key: unknown, name: string): asserts key is string {
  if (isShardKey(key)) return;
  const found = typeof key === 'string' ? `${key.length} characters` : `the type ${typeof key}`;
  throw new InvalidArgumentError(
    `the shard key of ${name.slice(0, 128)} must be a string of 1 to ${MAX_SHARD_KEY} characters, and it has ${found}`,
  );
}
