import { AnyClientTransport } from '@lolraft/cli/internal';
import { RaftClient } from '@lolraft/raft-client';
import { DEFAULT_GROUP, type NodeId, UnavailableError } from '@lolraft/raft-core';
import type { ClientTlsOptions } from '@lolraft/transport-kit';
import { GrpcStatus } from '../../grpc/status.js';
import type { EtcdCall } from '../contract.js';
import { EtcdError } from '../errors.js';
import { SURVEY_TIMEOUT_MS } from '@lolraft/raft-core/client/internal';

/**
 * Fetches the id of the node that waits at an address to join. etcd's request has no name, since etcd's members
 * announce theirs when they start.
 * @param cluster The id of the cluster that the node must belong to.
 * @throws {EtcdError | RaftError}
 */
export async function nodeIdAt(
  address: string,
  cluster: string,
  { forwardedToken: credential, gone }: EtcdCall,
  tls: ClientTlsOptions | undefined,
): Promise<NodeId> {
  await using client = new RaftClient({
    transport: new AnyClientTransport(tls),
    endpoints: [address],
    group: DEFAULT_GROUP,
    credential,
  });
  try {
    const { id, clusterId } = await client.status(address, { timeout: SURVEY_TIMEOUT_MS, signal: gone });
    if (clusterId !== cluster) throw refused(`the node at ${address} belongs to another cluster`);
    return id;
  } catch (error) {
    if (!(error instanceof UnavailableError)) throw error;
    throw refused(`no node responds at ${address}: start it first, with --join`, error);
  }
}

function refused(text: string, cause?: unknown): EtcdError {
  return new EtcdError(GrpcStatus.FAILED_PRECONDITION, text, { cause });
}
