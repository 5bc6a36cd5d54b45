import type { Scenario } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';
import { RESERVE_BYTES, SimSpace } from '../storage/sim-space.js';

/** Free space in reserves. Some levels are just above a limit, so that entries reach it. */
const LEVELS = [Infinity, Infinity, Infinity, 1.0001, 1, 0.5001, 0.4, 0.2501, 0.1];

/** Sets the free space of disks to a multiple of their reserve. */
export function setFreeSpace({ kernel }: SimCluster, nodes: readonly SimNode[], level: number): void {
  for (const { id, disk } of nodes) {
    disk.space ??= new SimSpace(kernel);
    disk.space.free = level * RESERVE_BYTES;
    kernel.trace.tell(kernel.now, id, `has free space of ${level} reserves`);
  }
}

/** Another program that fills and frees some disks or all. Create it before the nodes start. */
export class DiskFiller {
  readonly #cluster: SimCluster;
  #stopped = false;

  static of(cluster: SimCluster, { reserve }: Scenario): DiskFiller | undefined {
    return reserve && new DiskFiller(cluster, reserve.every);
  }

  private constructor(cluster: SimCluster, every: number) {
    this.#cluster = cluster;
    setFreeSpace(cluster, cluster.nodes, Infinity);
    this.#next(every);
  }

  #next(every: number): void {
    const { kernel, nodes } = this.#cluster;
    const { random } = kernel;
    kernel.after(random.between(0, 2 * every), () => {
      if (this.#stopped) return;
      const share = random.pick([0.3, 0.7, 1]);
      const chosen = nodes.filter(() => random.chance(share));
      setFreeSpace(this.#cluster, chosen, random.pick(LEVELS));
      this.#next(every);
    });
  }

  stop(): void {
    this.#stopped = true;
    setFreeSpace(this.#cluster, this.#cluster.nodes, Infinity);
  }
}
