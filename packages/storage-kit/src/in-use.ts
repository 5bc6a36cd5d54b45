import cluster from 'node:cluster';
import { StorageLockedError } from '@lolraft/raft-core';
import { WORKER_ADVICE } from '@lolraft/raft-core/internal';

/** The error for a directory whose lock is held. */
export function inUseError(directory: string, cause?: unknown): StorageLockedError {
  // With a directory of its own, a worker would be the same node with another state.
  const advice = cluster.isWorker ? WORKER_ADVICE : 'Stop the other one, or give this node a data directory of its own';
  return new StorageLockedError(
    `${directory} is in use: another process, or another store in this one, has it open. ${advice}.`,
    cause,
  );
}
