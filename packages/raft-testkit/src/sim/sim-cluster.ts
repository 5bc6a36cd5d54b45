import { BaseSimCluster, type ClusterSettings } from './base-sim-cluster.js';
import { Wire } from './network/wire.js';

/**
 * A cluster of real hosts in one process, on simulated clocks, disks and network. Invariants are checked after every
 * step, and every peer message is encoded and decoded. One seed decides everything that the caller does not.
 */
export class SimCluster extends BaseSimCluster {
  constructor(settings: ClusterSettings) {
    super(settings, (kernel) => new Wire(kernel));
  }
}
