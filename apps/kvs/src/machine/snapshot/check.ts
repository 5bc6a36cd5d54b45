import { CorruptionError } from '@lolraft/raft-core';

/** @param what Describes the damage. @throws {CorruptionError} if the condition is false. */
export function check(holds: boolean, what: string): asserts holds {
  if (!holds) throw new CorruptionError(`the state in a snapshot is damaged: ${what}`);
}
