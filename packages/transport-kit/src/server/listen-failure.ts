import cluster from 'node:cluster';
import { errorMessage, WORKER_ADVICE } from '@lolraft/raft-core/internal';

export function isAddressInUse(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
}

/** Why a transport cannot listen. Each listens with `exclusive`, so that workers never share its port. */
export function listenFailure(error: unknown): string {
  return errorMessage(error) + (cluster.isWorker && isAddressInUse(error) ? `. ${WORKER_ADVICE}` : '');
}
