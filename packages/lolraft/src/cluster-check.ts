import type { CallOptions, ClientConnection, ClientTransport, MountedService, NodeStatus } from '@lolraft/raft-core';
import {
  DEFAULT_GROUP,
  IdentityMismatchError,
  InvalidArgumentError,
  ProtocolError,
  RaftError,
  UnavailableError,
} from '@lolraft/raft-core/client/internal';

const SERVICE = 'lol.cluster.v1.Cluster';

/** @throws {InvalidArgumentError} */
export function checkClusterName(name: string): void {
  if (typeof name !== 'string' || !/^[\w-]{1,63}$/.test(name))
    throw new InvalidArgumentError(`cluster ${JSON.stringify(name)} is invalid: use 1 to 63 letters, digits, - or _`);
}

/** The service by which a node gives the name of its cluster, in UTF-8. */
export function clusterNameService(name: string): MountedService {
  const handle = async (): Promise<Uint8Array> => new TextEncoder().encode(name);
  return { name: SERVICE, methods: { Name: { kind: 'unary', role: 'read', handle } } };
}

/** Undefined if the node was not started by `start`, or runs a build without the service. @throws {RaftError} */
export async function fetchClusterName(
  connection: ClientConnection,
  options: CallOptions,
): Promise<string | undefined> {
  try {
    const request = { type: 'invoke', service: SERVICE, method: 'Name', payload: new Uint8Array() } as const;
    const response = await connection.call(request, options);
    if (response.type !== 'invoke') throw new ProtocolError('a node did not return the name of its cluster');
    return new TextDecoder().decode(response.value);
  } catch (error) {
    if (error instanceof RaftError && error.code === 'METHOD_NOT_FOUND') return undefined;
    throw error;
  }
}

/** @throws {RaftError} */
export async function fetchStatus(connection: ClientConnection, options: CallOptions): Promise<NodeStatus> {
  const response = await connection.call({ type: 'status', group: DEFAULT_GROUP }, options);
  if (response.type !== 'status') throw new ProtocolError('a node did not return its status');
  return response.status;
}

/** A transport that connects only to nodes of the cluster with this name. */
export function onlyClusterNamed(name: string, transport: ClientTransport, credential?: string): ClientTransport {
  return checked(transport, credential, async (connection, options) => {
    const found = await fetchClusterName(connection, options);
    if (found === name) return undefined;
    return found === undefined
      ? `does not name its cluster, so it may not be "${name}": it is another service, or runs an older lolraft`
      : `belongs to cluster ${JSON.stringify(found)}, not to "${name}": check the address`;
  });
}

/** A transport that connects only to nodes of the cluster with this id. Nodes of every build give their id. */
export function onlyClusterWithId(id: string, transport: ClientTransport, credential?: string): ClientTransport {
  return checked(transport, credential, async (connection, options) =>
    (await fetchStatus(connection, options)).clusterId === id ? undefined : 'belongs to another cluster than this node',
  );
}

/** The cluster of the node at an address. */
export interface PeerCluster {
  readonly address: string;
  readonly clusterId: string;
  readonly clusterName: string | undefined;
}

/** A transport that connects only to nodes that have no cluster yet, or for which `problemOf` returns undefined. */
export function onlyWaitingOr(
  transport: ClientTransport,
  credential: string | undefined,
  problemOf: (peer: PeerCluster) => string | undefined,
): ClientTransport {
  return checked(transport, credential, async (connection, options, address) => {
    let status: NodeStatus;
    try {
      status = await fetchStatus(connection, options);
    } catch (error) {
      // A waiting node closes its connections when it gets a cluster.
      if (error instanceof UnavailableError) return undefined;
      throw error;
    }
    return problemOf({
      address,
      clusterId: status.clusterId,
      clusterName: await fetchClusterName(connection, options),
    });
  });
}

/**
 * Checks each connection before its first call. A connection ends with its node, so a cluster that takes an address
 * over later is checked too.
 */
function checked(
  transport: ClientTransport,
  credential: string | undefined,
  problemOf: (connection: ClientConnection, options: CallOptions, address: string) => Promise<string | undefined>,
): ClientTransport {
  return {
    checkAddress: (address) => transport.checkAddress?.(address),
    connect: async (address, options) => {
      const connection = await transport.connect(address, options);
      try {
        const problem = await problemOf(
          connection,
          { ...options, ...(credential !== undefined && { credential }) },
          address,
        );
        if (problem !== undefined) throw new IdentityMismatchError(`${address} ${problem}`);
        return connection;
      } catch (error) {
        await connection.close();
        throw error;
      }
    },
  };
}
