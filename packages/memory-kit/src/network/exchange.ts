import type { Clock, LocalIdentity, NodeId, PeerEnvelope, PeerIdentity, TransportHandlers } from '@lolraft/raft-core';
import type { LinkLimits } from './memory-link.js';

/** A connection between two nodes. */
export interface Connection {
  readonly dialler: Endpoint;
  /** Whether no message is in flight. */
  readonly isIdle: boolean;
  /** The node at the other end. */
  other(side: Endpoint): Endpoint;
  /** Returns the number of dropped messages. */
  send(from: Endpoint, envelopes: readonly PeerEnvelope[]): number;
  /** Messages in flight are lost. */
  close(reason: string): void;
}

/** A node that has started, as the network sees it. */
export interface Endpoint {
  readonly address: string;
  readonly identity: LocalIdentity;
  readonly handlers: TransportHandlers;
  /** Limits of the node's send queues, per peer. */
  readonly limits: LinkLimits;
  /** The number of earlier starts in this network. Orders the incarnations of a restarted node. */
  readonly started: number;
  /** The peers to connect to, with their addresses. */
  readonly peers: ReadonlyMap<NodeId, string>;
  readonly connections: ReadonlyMap<NodeId, Connection>;
  joined(peer: PeerIdentity, connection: Connection): void;
  parted(peer: PeerIdentity, reason: string): void;
  /** Delivers an event in a later turn, in call order, unless the node has closed by then. */
  report(event: (handlers: TransportHandlers) => void): void;
  /** Reports a failed dial to or from a peer. A repeated reason is reported once. */
  refused(peer: NodeId, reason: string): void;
  /** Calls `listener` when the node closes. Returns a function that unsubscribes. */
  onClose(listener: () => void): () => void;
}

/** The network as its endpoints see it. */
export interface Exchange {
  readonly clock: Clock;
  at(address: string): Endpoint | undefined;
  /**
   * @returns the number of earlier starts.
   * @throws {InvalidArgumentError} if the address is in use.
   */
  listen(endpoint: Endpoint): number;
  remove(endpoint: Endpoint): void;
  /** In the next turn, every node closes the connections it no longer needs and dials missing peers. */
  redial(): void;
}
