import { checkPorts, type DataPort, NodeSecurity } from '@lolraft/node/internal';
import {
  InvalidArgumentError,
  nodeId,
  type ClientTransport,
  type MemberOption,
  type Transport,
} from '@lolraft/raft-core';
import { WsClientTransport, WsTransport } from '@lolraft/transport-ws';
import { dataPortsOf, listenOf } from './data-ports.js';
import type { CheckedOptions } from './options.js';

/** The ids, addresses and transports of a node. Nothing listens yet. */
export interface Network {
  readonly id: string;
  readonly address: string;
  readonly members: readonly MemberOption[];
  /** Addresses of the initial members other than this node. */
  readonly peers: readonly string[];
  readonly transport: Transport;
  /** Creates a separate transport for waiting for `raftctl init`, because a transport can start only once. */
  readonly newTransport: () => Transport;
  readonly clientTransport: ClientTransport;
  readonly security: NodeSecurity;
  /** The ports that serve data. They have passed `checkPorts`. */
  readonly dataPorts: readonly DataPort[];
}

/** @throws {InvalidArgumentError} on an id or address that can never work, or a port that is open to strangers. */
export function networkOf(options: CheckedOptions): Network {
  const { transport: own } = options;
  const security = new NodeSecurity({ ...options, handlesSignals: options.endOnSignals });
  const { tls, access } = security;
  const id = idOf(options.id);
  const members = Object.entries(options.members).map(([name, address]) => ({ id: idOf(name), address }));
  const address = options.address ?? members.find((member) => member.id === id)?.address;
  if (address === undefined)
    throw new InvalidArgumentError(`members has no ${options.id}: add it, or for a node that joins, give its address`);
  const peers = members.filter((member) => member.id !== id).map((member) => member.address);
  const clientTransport = options.clientTransport ?? new WsClientTransport(tls === undefined ? {} : { tls });
  if (options.tlsCert !== undefined) security.onTls((renewed) => reloadable(clientTransport).reload(renewed));
  for (const each of [address, ...members.map((member) => member.address)]) clientTransport.checkAddress?.(each);
  const unreachable = peers.length === 0 ? undefined : [address, ...peers].find(hasPortZero);
  if (unreachable !== undefined)
    throw new InvalidArgumentError(`no other node can reach ${unreachable}: port 0 is only for a cluster of one node`);
  const create = (): Transport =>
    (typeof own === 'function' ? own() : own) ??
    new WsTransport({
      listen: listenOf(options, address),
      ...(!hasPortZero(address) && { advertise: address }),
      tls,
      access,
      insecure: options.insecure,
    });
  const hasFiles = (options.tlsCert ?? options.accessFile) !== undefined;
  const newTransport = (): Transport => (hasFiles ? security.keepCurrent(reloadable(create())) : create());
  // The default transport is made after the check, whose message names the options of `start`.
  const ownTransport = options.transport === undefined ? undefined : newTransport();
  const dataPorts = dataPortsOf(options, address, ownTransport);
  checkPorts(dataPorts);
  const transport = ownTransport ?? newTransport();
  return { id, address, members, peers, transport, newTransport, clientTransport, security, dataPorts };
}

/** @throws {InvalidArgumentError} */
function reloadable<T extends object>(transport: T): T & { reload(options: object): void } {
  if ('reload' in transport) return transport as T & { reload(options: object): void };
  throw new InvalidArgumentError('tlsCert and accessFile need transports that have the method reload');
}

/**
 * The transport of the node's own client, which reaches this node without a socket. A user's `clientTransport` gets all
 * calls.
 */
export function ownClientTransport(
  { transport, clientTransport, security }: Network,
  options: CheckedOptions,
): ClientTransport {
  const needsCertificate =
    security.tls !== undefined && security.access !== undefined && options.credential === undefined;
  const local = options.clientTransport === undefined && transport instanceof WsTransport ? transport : undefined;
  // A user's transport may have certificates that are not among the options.
  const knowsRights = options.transport === undefined || security.tls !== undefined;
  return {
    checkAddress: (address) => clientTransport.checkAddress?.(address),
    connect(address, connectOptions) {
      // A node that only serves its clients needs no rights.
      if (knowsRights) security.checkOwnCalls(options.credential);
      return address === local?.address
        ? local.connectLocally(connectOptions, needsCertificate)
        : clientTransport.connect(address, connectOptions);
    },
  };
}

/** Turns a name into a node id. Host names such as `web-0.web` make good ids, but the wire protocol allows no dot. */
export function idOf(name: string): string {
  return nodeId(typeof name === 'string' ? name.replaceAll('.', '_') : name);
}

export function hasPortZero(address: string): boolean {
  return /:0+(\/|$)/.test(address);
}
