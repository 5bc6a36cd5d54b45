import type { ClientTransport, RaftStorage, Transport } from '@lolraft/raft-core';

/** A transport and a storage to run the cluster scenarios on. */
export interface Surroundings {
  readonly name: string;
  /** Fresh addresses and disks for these nodes. */
  create(nodes: readonly string[]): Promise<World>;
}

/** The network and the disks of one cluster. Disks outlive the nodes that run on them. */
export interface World {
  address(node: string): string;
  /** A new transport each time, at the node's address. */
  transport(node: string): Transport;
  client(): ClientTransport;
  /** Opens the node's disk with its existing data. */
  open(node: string): Promise<RaftStorage>;
  /** Replaces the node's disk with an empty one. The node must be stopped. */
  wipe(node: string): Promise<void>;
  /** Gives `to` the disk of `from`. Both must be stopped. */
  swap(from: string, to: string): Promise<void>;
  remove(): Promise<void>;
}
