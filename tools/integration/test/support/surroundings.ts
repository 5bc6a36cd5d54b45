import { memoryWorld, type World } from '@lolraft/tool-cluster-kit';

/** A transport and a storage to run the cluster scenarios on. */
export interface Surroundings {
  readonly name: string;
  /** Fresh addresses and disks for these nodes. */
  create(nodes: readonly string[]): Promise<World>;
}

export const memory: Surroundings = { name: 'in memory', create: async () => memoryWorld() };
