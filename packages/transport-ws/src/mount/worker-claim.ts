import cluster from 'node:cluster';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { UnavailableError } from '@lolraft/raft-core';
import { errorMessage, WORKER_ADVICE } from '@lolraft/raft-core/internal';
import { isAddressInUse } from '@lolraft/transport-kit/internal';

/** By platform: the prefix of local sockets that need no file, and end with their process. */
const PREFIXES: Partial<Record<NodeJS.Platform, string>> = { linux: '\0', win32: '\\\\.\\pipe\\' };

/**
 * The workers of `node:cluster` share the port of the user's server, so that port keeps none of them out. Instead, a
 * worker listens on a local socket that is named after its primary and the node's address.
 * @returns that socket, to be closed with the transport. Undefined if there is none.
 * @throws {UnavailableError} if another worker has the address.
 */
export async function claimAmongWorkers(address: string, warn: (text: string) => void): Promise<Server | undefined> {
  if (!cluster.isWorker) return undefined;
  const unchecked = `nothing keeps a second worker of node:cluster from serving ${address}`;
  const prefix = PREFIXES[process.platform];
  if (prefix === undefined) {
    warn(`${unchecked} on ${process.platform}: run only one`);
    return undefined;
  }
  const path = `${prefix}lolraft-${process.ppid}-${createHash('sha256').update(address).digest('hex')}`;
  const claim = createServer((socket) => socket.destroy()).unref();
  try {
    await once(claim.listen({ path, exclusive: true }), 'listening');
  } catch (error) {
    if (isAddressInUse(error))
      throw new UnavailableError(`another worker serves ${address}. ${WORKER_ADVICE}`, 'not_applied', error);
    warn(`${unchecked} (${errorMessage(error)}): run only one`);
    return undefined;
  }
  return claim.on('error', (error) => warn(`the listener failed: ${error.message}`));
}
