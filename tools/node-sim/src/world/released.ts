// Imitates the build of 0.4.0 by its cluster versions. `asReleased` does the same for a declared app.
import { CLUSTER_VERSION, RaftHost } from '@lolraft/raft-core';
import { type Runtime, runtime } from '../runtime/current.js';

export const RELEASED = { min: 1, max: CLUSTER_VERSION, floor: 1 };

/** By each process that runs such a build: the cluster version with which it bootstraps. */
const initialVersions = new WeakMap<Runtime, number>();

// `start` and `serve` have no option for the build.
const startHost = RaftHost.start.bind(RaftHost);
RaftHost.start = (options, build) => {
  const initialVersion = initialVersions.get(runtime());
  return initialVersion === undefined
    ? startHost(options, build)
    : startHost({ ...options, cluster: { ...options.cluster, initialVersion } }, RELEASED);
};

/** Call it in the process of a node, before its start. */
export function runAsReleased(initialVersion = RELEASED.max): void {
  initialVersions.set(runtime(), initialVersion);
}
