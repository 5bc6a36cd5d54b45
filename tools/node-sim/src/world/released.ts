// Imitates the build of 0.4.0 by its cluster versions. `asReleased` does the same for a declared app.
import { CLUSTER_VERSION, RaftHost } from '@lolraft/raft-core';
import { type Runtime, runtime } from '../runtime/current.js';

export const RELEASED = { min: 1, max: CLUSTER_VERSION, floor: 1 };

/** By process: the cluster version with which it bootstraps, and its build unless that is the present one. */
const imitations = new WeakMap<Runtime, { readonly initialVersion: number; readonly build?: typeof RELEASED }>();

// `start` and `serve` have no option for the build.
const startHost = RaftHost.start.bind(RaftHost);
RaftHost.start = (options, build) => {
  const imitation = imitations.get(runtime());
  if (imitation === undefined) return startHost(options, build);
  const { initialVersion } = imitation;
  return startHost({ ...options, cluster: { ...options.cluster, initialVersion } }, imitation.build ?? build);
};

/** Makes a node imitate 0.4.0. Must be called in the node's process, before its start. */
export function runAsReleased(initialVersion = RELEASED.max): void {
  imitations.set(runtime(), { initialVersion, build: RELEASED });
}

/** Like `runAsReleased`, but the node has the present build, so its cluster can be raised. */
export function beginAtReleasedVersion(): void {
  imitations.set(runtime(), { initialVersion: RELEASED.max });
}
