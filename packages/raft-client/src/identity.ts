// How a node reports its identity and its cluster's name, and how clients and other nodes request them.
import type {
  CallOptions,
  ClientConnection,
  ClientTransport,
  InvokeRequest,
  MountedService,
  RaftHost,
  ServiceRequest,
  ServiceResponse,
} from '@lolraft/raft-core';
import {
  type ClientDialOptions,
  DEFAULT_GROUP,
  groupId,
  IdentityMismatchError,
  ProtocolError,
  raceAbort,
  RaftError,
} from '@lolraft/raft-core/client/internal';

const NAME = textRequest('lol.cluster.v1.Cluster', 'Name');
const IDENTITY = textRequest('lol.node.v1.Node', 'Identity');

interface Identity {
  readonly id: string;
  readonly clusterId: string;
  readonly runsGroup: boolean;
  /** False if the node only intends to bootstrap or join that cluster. */
  readonly hasBootstrapped: boolean;
}

/** The node at an address. */
export interface Peer extends Identity {
  readonly address: string;
  readonly clusterName: string | undefined;
}

function textRequest(service: string, method: string): InvokeRequest {
  return { type: 'invoke', service, method, payload: new Uint8Array() };
}

/** Takes the response from the handshake, if the same request was sent with it. */
function fetchResponse(node: ClientConnection, request: ServiceRequest, call: CallOptions): Promise<ServiceResponse> {
  const early = [...(node.early ?? [])].find(([sent]) => JSON.stringify(sent) === JSON.stringify(request));
  return early === undefined ? node.call(request, call) : raceAbort(early[1], call.signal);
}

/** What `fetchClusterName` requests. */
export const CLUSTER_NAME_REQUESTS: readonly ServiceRequest[] = [NAME];

/** What `fetchClusterId` requests. The identity is left out: a node without that method may log a refusal. */
export function clusterIdRequests(groups: readonly string[]): ServiceRequest[] {
  return groups.map((group) => ({ type: 'status', group: groupId(group) }));
}

function textService({ service, method }: InvokeRequest, text: () => string): MountedService {
  const handle = async (): Promise<Uint8Array> => new TextEncoder().encode(text());
  return { name: service, methods: { [method]: { kind: 'unary', role: 'read', handle } } };
}

/** Calls a method that returns text. Undefined if the node lacks the method. */
async function fetchText(
  node: ClientConnection,
  method: InvokeRequest,
  call: CallOptions,
): Promise<string | undefined> {
  try {
    const response = await fetchResponse(node, method, call);
    if (response.type !== 'invoke') throw new ProtocolError(`a node did not return its ${method.method}`);
    return new TextDecoder().decode(response.value);
  } catch (error) {
    if (error instanceof RaftError && error.code === 'METHOD_NOT_FOUND') return undefined;
    throw error;
  }
}

export function clusterNameService(name: string): MountedService {
  return textService(NAME, () => name);
}

/** Reports the identity of a node with placed groups. A status request needs a group, and such a node may run none. */
export function identityService(host: RaftHost): MountedService {
  // A host writes its note only after a leader of the directory has responded.
  return textService(IDENTITY, () => `${host.id} ${host.clusterId} ${host.note === undefined ? 'new' : 'joined'}`);
}

/** Fetches the cluster's name. Undefined if the node states none, as with only `--join`. @throws {RaftError} */
export function fetchClusterName(node: ClientConnection, call: CallOptions): Promise<string | undefined> {
  return fetchText(node, NAME, call);
}

/** Fetches the identity of a node, which must run `group`, or `identityService`. @throws {RaftError} */
async function fetchIdentity(node: ClientConnection, group: string, call: CallOptions): Promise<Identity> {
  try {
    const response = await fetchResponse(node, { type: 'status', group: groupId(group) }, call);
    if (response.type !== 'status') throw new ProtocolError('a node did not return its status');
    const { id, clusterId, leader, lastIndex, snapshotIndex } = response.status;
    return { id, clusterId, runsGroup: true, hasBootstrapped: leader !== undefined || lastIndex > snapshotIndex };
  } catch (error) {
    if (!lacksGroup(error)) throw error;
    const [id, clusterId, state] = (await fetchText(node, IDENTITY, call))?.split(' ') ?? [];
    if (id === undefined || clusterId === undefined) throw error;
    return { id, clusterId, runsGroup: false, hasBootstrapped: state === 'joined' };
  }
}

/** @throws {RaftError} */
export async function fetchPeer(
  node: ClientConnection,
  address: string,
  group: string,
  call: CallOptions,
): Promise<Peer> {
  const identity = await fetchIdentity(node, group, call);
  const clusterName = await fetchClusterName(node, call).catch((error: unknown) => {
    // The caller may read, as the identity has shown. A node without the method demands a higher role for it.
    if (error instanceof RaftError && error.code === 'PERMISSION_DENIED') return undefined;
    throw error;
  });
  return { address, ...identity, clusterName };
}

/**
 * Checks each connection before its first call. A connection ends with its node, so a cluster that takes an address
 * over later is checked too.
 * @param requests The requests of the check, which are then sent with the handshake.
 */
export function checkedTransport(
  transport: ClientTransport,
  credential: string | undefined,
  problemOf: (connection: ClientConnection, options: CallOptions, address: string) => Promise<string | undefined>,
  requests: readonly ServiceRequest[] = [],
): ClientTransport {
  const own = requests.map((request) => ({ request, options: credential === undefined ? {} : { credential } }));
  return {
    sendsEarly: transport.sendsEarly,
    checkAddress: (address) => transport.checkAddress?.(address),
    connect: async (address, { early = [], ...options }: ClientDialOptions = {}) => {
      // Nothing with an effect may reach a node before the check.
      const harmless = [...own, ...early.filter(({ request }) => request.type === 'status')];
      const dial = transport.sendsEarly === true ? { ...options, early: harmless } : options;
      const connection = await transport.connect(address, dial);
      const check = async (each: ClientConnection, call = options): Promise<undefined> => {
        const problem = await problemOf(each, { ...call, ...(credential !== undefined && { credential }) }, address);
        if (problem !== undefined) throw new IdentityMismatchError(`${address} ${problem}`);
      };
      connection.onReplacement?.((next, signal) => check(next, { signal }));
      try {
        await check(connection);
        return connection;
      } catch (error) {
        await connection.close();
        throw error;
      }
    },
  };
}

interface PinOptions {
  readonly credential: string | undefined;
  /** Groups whose status gives the id of a node without `identityService`. Default: `main`. */
  readonly groups?: readonly string[];
  /** Called before a node is refused. It may throw another error instead. */
  readonly onOther?: (address: string, clusterId: string) => void;
}

/** Fetches a node's cluster id. Undefined for an older host that runs none of the groups. @throws {RaftError} */
export async function fetchClusterId(
  node: ClientConnection,
  groups: readonly string[],
  call: CallOptions,
): Promise<string | undefined> {
  for (const group of groups)
    try {
      return (await fetchIdentity(node, group, call)).clusterId;
    } catch (error) {
      if (!lacksGroup(error)) throw error;
    }
  return undefined;
}

/** A transport that refuses the nodes of other clusters. */
export function onlyClusterWithId(id: string, transport: ClientTransport, options: PinOptions): ClientTransport {
  const { credential, groups = [DEFAULT_GROUP], onOther } = options;
  return checkedTransport(
    transport,
    credential,
    async (connection, call, address) => {
      const found = (await fetchClusterId(connection, groups, call)) ?? id;
      if (found === id) return undefined;
      onOther?.(address, found);
      return 'belongs to another cluster than this node';
    },
    clusterIdRequests(groups),
  );
}

/** Whether the error says that the node does not run the group, or no longer does. */
export function lacksGroup(error: unknown): error is RaftError {
  return error instanceof RaftError && ['GROUP_NOT_FOUND', 'GROUP_REMOVED'].includes(error.code);
}
