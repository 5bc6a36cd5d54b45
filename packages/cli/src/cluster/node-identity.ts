import type { RaftClient } from '@lolraft/raft-client';
import {
  type ClusterId,
  clusterId,
  MethodNotFoundError,
  type MountedService,
  type NodeId,
  nodeId,
  RaftError,
  type RaftHost,
} from '@lolraft/raft-core';

const SERVICE = 'lol.node.v1.Node';
const METHOD = 'Identity';

export interface NodeIdentity {
  readonly id: NodeId;
  readonly cluster: ClusterId;
}

/** Reports the identity of a node with placed groups. A status request needs a group, and such a node may run none. */
export function identityService(host: Pick<RaftHost, 'id' | 'clusterId'>): MountedService {
  const handle = (): Promise<Uint8Array> => Promise.resolve(new TextEncoder().encode(`${host.id} ${host.clusterId}`));
  return { name: SERVICE, methods: { [METHOD]: { kind: 'unary', role: 'read', handle } } };
}

/**
 * Identifies the node at an address. The node must run the client's group, or `identityService`.
 * @throws {RaftError}
 */
export async function requestIdentity(
  client: Pick<RaftClient, 'status' | 'call'>,
  address: string,
  options: { readonly timeout: number; readonly signal: AbortSignal },
): Promise<NodeIdentity> {
  try {
    const status = await client.status(address, options);
    return { id: status.id, cluster: clusterId(status.clusterId) };
  } catch (error) {
    if (!(error instanceof RaftError) || !['GROUP_NOT_FOUND', 'GROUP_REMOVED'].includes(error.code)) throw error;
    const response = await client
      .call(SERVICE, METHOD, new Uint8Array(), { ...options, node: address, idempotent: true })
      .catch((failure: unknown) => {
        throw failure instanceof MethodNotFoundError ? error : failure;
      });
    const [id = '', cluster = ''] = new TextDecoder().decode(response).split(' ');
    return { id: nodeId(id), cluster: clusterId(cluster) };
  }
}
