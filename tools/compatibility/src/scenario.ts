import type { Cluster, ClusterOptions } from './cluster.js';
import type { Service } from './services.js';

/** What holds for a running cluster. `run` throws unless it does. */
export interface Check {
  readonly title: string;
  run(cluster: Cluster): Promise<void>;
}

/** Data directories with a special origin. */
export interface Scenario extends ClusterOptions {
  readonly name: string;
  readonly service: Service;
  /** Runs before the recording, and before the test. */
  install?(cluster: Cluster, release: string): Promise<void>;
  /** Creates the cluster of the recording. The default is the service's `start`. */
  readonly create?: (cluster: Cluster) => Promise<void>;
  /** Changes the running cluster, between `fill` and `write`. */
  arrange?(cluster: Cluster): Promise<void>;
  /** Ends the recording in a special state, which has the same contents. The default is the cluster's `stop`. */
  stop?(cluster: Cluster): Promise<void>;
  /** Runs after the recording, and before the test. @throws unless the stopped directories have that state. */
  inspect?(cluster: Cluster): Promise<void>;
  /** Whether the scenario's replicas differ, so that the comparison may raise its alarm. */
  readonly hasDispute?: boolean;
  /** What holds besides the contents. */
  readonly check?: Check;
  /** Set if the service writes an archive. */
  readonly archive?: {
    /** Starts an empty cluster from that archive. */
    restore(cluster: Cluster, archive: string): Promise<void>;
  };
}
