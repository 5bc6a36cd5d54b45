import { InvalidArgumentError, systemClock, type Clock, type NodeId } from '@lolraft/raft-core';
import {
  isDuplicate,
  isOnlyKnown,
  isRunningCopy,
  warnOfUnknownOptions,
  withDefaults,
} from '@lolraft/raft-core/internal';
import type { Connection, Endpoint, Exchange } from './exchange.js';
import { MemoryClientTransport } from './memory-client.js';
import { MemoryConnection } from './memory-connection.js';
import type { LinkLimits } from './memory-link.js';
import { MemoryTransport } from './memory-transport.js';

const DEFAULT_LIMITS: LinkLimits = { maxQueuedMessages: 4096, maxQueuedBytes: 64 * 1024 * 1024 };

export interface MemoryNetworkOptions {
  readonly clock?: Clock;
  /** Limits of each send queue. There is one queue per sender, receiver and message class. */
  readonly limits?: Partial<LinkLimits>;
}

const MEMORY_NETWORK_OPTIONS = { clock: true, limits: { maxQueuedMessages: true, maxQueuedBytes: true } };

/**
 * An in-process network of peers and clients, for tests, examples and browsers. Messages are copied in transit, and
 * connections can be cut and healed. With a virtual clock it is deterministic.
 */
export class MemoryNetwork implements Exchange {
  readonly clock: Clock;
  readonly #limits: LinkLimits;
  readonly #nodes = new Map<string, Endpoint>();
  readonly #cuts = new Set<string>();
  #redialScheduled = false;
  #next = 1;
  #started = 0;

  constructor(options: MemoryNetworkOptions = {}) {
    warnOfUnknownOptions('MemoryNetwork', options, MEMORY_NETWORK_OPTIONS);
    this.clock = options.clock ?? systemClock();
    this.#limits = withDefaults(DEFAULT_LIMITS, options.limits);
  }

  /** Creates a transport for one node. Defaults to a new address and the network's limits. */
  transport(address = `mem:${this.#next++}`, limits: Partial<LinkLimits> = {}): MemoryTransport {
    warnOfUnknownOptions('MemoryNetwork.transport', limits, { maxQueuedMessages: true, maxQueuedBytes: true });
    return new MemoryTransport(this, address, withDefaults(this.#limits, limits));
  }

  /** Creates a client transport. */
  client(): MemoryClientTransport {
    return new MemoryClientTransport(this);
  }

  at(address: string): Endpoint | undefined {
    return this.#nodes.get(address);
  }

  listen(endpoint: Endpoint): number {
    const { address } = endpoint;
    if (this.#nodes.has(address)) throw new InvalidArgumentError(`address ${address} is in use`);
    this.#nodes.set(address, endpoint);
    this.redial();
    return this.#started++;
  }

  remove(endpoint: Endpoint): void {
    if (this.#nodes.get(endpoint.address) !== endpoint) return;
    this.#nodes.delete(endpoint.address);
    for (const connection of [...endpoint.connections.values()]) connection.close('the peer has closed');
    this.redial();
  }

  /** Closes the connections between the two sides, by address, and keeps them closed. */
  cut(a: readonly string[], b: readonly string[]): void {
    for (const x of a) for (const y of b) this.#cuts.add(pair(x, y));
    for (const node of this.#nodes.values())
      for (const connection of [...node.connections.values()])
        if (this.#isCut(node, connection.other(node))) connection.close('the link was cut');
  }

  /** Ends all cuts. */
  heal(): void {
    this.#cuts.clear();
    this.redial();
  }

  redial(): void {
    if (this.#redialScheduled) return;
    this.#redialScheduled = true;
    this.clock.defer(() => {
      this.#redialScheduled = false;
      for (const node of [...this.#nodes.values()])
        for (const [peer, connection] of [...node.connections])
          if (connection.dialler === node) this.#closeIfUnneeded(node, peer, connection);
      for (const node of [...this.#nodes.values()])
        for (const [peer, address] of node.peers)
          if (peer !== node.identity.node && node.connections.get(peer)?.other(node).address !== address)
            this.#dial(node, peer, address);
    });
  }

  /** Closes a connection that `node` dialled and no longer needs. Only the dialler decides this. */
  #closeIfUnneeded(node: Endpoint, peer: NodeId, connection: Connection): void {
    const address = node.peers.get(peer);
    if (address === undefined) {
      if (connection.isIdle) connection.close('no longer needed');
      else this.redial();
    } else if (connection.other(node).address !== address) connection.close('the address has changed');
  }

  #isCut(a: Endpoint, b: Endpoint): boolean {
    return this.#cuts.has(pair(a.address, b.address));
  }

  /** Refuses `dialler` if another process of its store is connected to `node`, or responds at its address. */
  #refusesCopy(node: Endpoint, dialler: Endpoint, mayDial: boolean): boolean {
    const id = dialler.identity.node;
    const address = node.peers.get(id);
    const sharesStore = (other: Endpoint | undefined): other is Endpoint =>
      other !== undefined && isDuplicate(other.identity, dialler.identity);
    if (mayDial && address !== undefined && !node.connections.has(id) && sharesStore(this.#nodes.get(address)))
      this.#dial(node, id, address, true);
    const original = node.connections.get(id)?.other(node);
    if (!sharesStore(original)) return false;
    const reason = `another process runs as ${id} with the same data directory, or with a copy of it`;
    dialler.refused(node.identity.node, reason);
    node.refused(id, reason);
    if (isRunningCopy(original.identity, dialler.identity, dialler.address === address))
      dialler.report((handlers) => handlers.onOriginalRunning?.(node.identity.node));
    return true;
  }

  /**
   * @param isCheck Whether this dial probes for the original of a copied node. A probe causes no further dial, which
   * could loop.
   */
  #dial(dialler: Endpoint, peer: NodeId, address: string, isCheck = false): void {
    const found = this.#nodes.get(address);
    if (found === undefined || this.#isCut(dialler, found)) {
      dialler.refused(peer, `no response at ${address}, the address of ${peer}`);
      return;
    }
    if (found.identity.cluster !== dialler.identity.cluster)
      dialler.report((handlers) => handlers.onOtherCluster?.(peer, address, found.identity.cluster));
    const mismatch = mismatchOf(dialler, peer, found);
    if (mismatch !== undefined) {
      dialler.refused(peer, mismatch);
      found.refused(dialler.identity.node, `a dial from ${dialler.address} was refused: ${mismatch}`);
      return;
    }
    if (this.#refusesCopy(found, dialler, !isCheck)) return;
    // A later start of a node replaces an earlier one, never the reverse.
    for (const [near, far] of [
      [found, dialler],
      [dialler, found],
    ] as const) {
      const former = near.connections.get(far.identity.node);
      if (former === undefined) continue;
      const connected = former.other(near);
      if (isOnlyKnown(far.identity, connected.identity, near.handlers)) {
        former.close('the node that the cluster knows has connected');
        continue;
      }
      if (isOnlyKnown(connected.identity, far.identity, near.handlers)) {
        dialler.refused(peer, `${near.identity.node} is connected to the ${far.identity.node} that it knows`);
        return;
      }
      if (connected.started > far.started) {
        dialler.refused(peer, `${near.identity.node} is connected to a later start of ${far.identity.node}`);
        return;
      }
      former.close('replaced by a later start of the node');
    }
    new MemoryConnection(this.clock, dialler, found);
  }
}

/** Why a handshake between the two would fail, if it would. */
function mismatchOf({ identity }: Endpoint, peer: NodeId, found: Endpoint): string | undefined {
  const { cluster, node } = found.identity;
  if (cluster !== identity.cluster) return `${found.address} belongs to cluster ${cluster}, not to ${identity.cluster}`;
  if (node !== peer) return `${found.address} is ${node}, not ${peer}`;
  return undefined;
}

function pair(a: string, b: string): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}
