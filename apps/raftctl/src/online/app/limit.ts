import { wholeNumber } from '@lolraft/cli/internal';
import { InvalidArgumentError } from '@lolraft/raft-core';

/** @limit The `--limit` of `raftctl app tasks` and `raftctl app log`. */
const MAX_LIMIT = 10_000;

/** @throws {InvalidArgumentError} */
export function parseLimit(text: string): number {
  const limit = wholeNumber(text, '--limit');
  if (limit < 1 || limit > MAX_LIMIT) throw new InvalidArgumentError(`--limit must be 1 to ${MAX_LIMIT}, not ${limit}`);
  return limit;
}
