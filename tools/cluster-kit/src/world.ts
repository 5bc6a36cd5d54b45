import type { ClientTransport, RaftStorage, Transport } from '@lolraft/raft-core';
import { MemoryNetwork } from '@lolraft/raft-testkit';
import { MemoryStorage } from '@lolraft/storage-memory';
import { KeptStorage } from './kept-storage.js';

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

export function memoryWorld(network = new MemoryNetwork()): World {
  const disks = new Map<string, MemoryStorage>();
  const diskOf = (node: string): MemoryStorage => {
    const disk = disks.get(node) ?? new MemoryStorage();
    disks.set(node, disk);
    return disk;
  };
  return {
    address: (node) => `mem:${node}`,
    transport: (node) => network.transport(`mem:${node}`),
    client: () => network.client(),
    open: async (node) => new KeptStorage(diskOf(node)),
    wipe: async (node) => void disks.delete(node),
    swap: async (from, to) => void disks.set(to, diskOf(from)),
    remove: async () => disks.clear(),
  };
}
