import { CorruptionError } from '@lolraft/raft-core';

/** @param what A description of the damage. */
export function damaged(what: string, cause?: unknown): CorruptionError {
  const advice = 'copy the file again, or take a new one with etcdctl snapshot save';
  return new CorruptionError(`the database of etcd is damaged: ${what}; ${advice}`, cause);
}
