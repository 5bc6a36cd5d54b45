import { checkAppVersion } from '../../model/app-version.js';
import type { Configuration } from '../../model/configuration.js';
import { ClusterVersionError, type Outcome } from '../../model/errors.js';
import type { NodeId } from '../../model/ids.js';
import { rangeText, supports } from '../../model/versions.js';
import { isVoter } from '../quorum.js';
import type { ConsensusState } from '../state.js';

/**
 * The cluster version is raised only if every member, including learners, is connected and supports the new version. A
 * member that does not would stop at the entry that raises it (rule 20).
 * @throws {ClusterVersionError}
 */
export function checkVersionRaise(s: ConsensusState, configuration: Configuration, outcome: Outcome): void {
  const { clusterVersion } = configuration;
  if (clusterVersion === s.configuration.clusterVersion) return;
  const obstacles = supports(s.build, clusterVersion) ? [] : [describeBuild(s.identity.node, s)];
  for (const { id, store } of s.others()) {
    const build = s.peerBuilds.get(id);
    const connectedStore = s.peerStores.get(id);
    if (build === undefined || connectedStore === undefined || (store !== undefined && connectedStore !== store)) {
      obstacles.push(`${id} is not connected`);
    } else if (!supports(build, clusterVersion)) obstacles.push(describeBuild(id, s));
  }
  if (obstacles.length > 0)
    throw new ClusterVersionError(
      `not every member supports cluster version ${clusterVersion}: ${obstacles.join(', ')}`,
      outcome,
    );
}

/** Stops a build of the app that is below the committed version. @throws {UnknownEntryError} */
export function checkCommittedAppVersion(s: Readonly<ConsensusState>): void {
  checkAppVersion(s.configurations.at(s.commitIndex).configuration, s.identity.appVersion);
}

function describeBuild(id: NodeId, s: ConsensusState): string {
  const build = id === s.identity.node ? s.build : s.peerBuilds.get(id);
  return build === undefined ? id : `the build of ${id} knows ${rangeText(build)}`;
}

/** Whether the node is known to run a build that does not support the current cluster version. */
export function isOutdated(s: ConsensusState, id: NodeId): boolean {
  const build = s.peerBuilds.get(id);
  return build !== undefined && !supports(build, s.configuration.clusterVersion);
}

/** The error for a node whose build prevents it from becoming a voter. */
export function outdatedBuildError(s: ConsensusState, id: NodeId, outcome: Outcome): ClusterVersionError {
  return new ClusterVersionError(
    `the cluster has version ${s.configuration.clusterVersion}, and ${describeBuild(id, s)}: ` +
      'run another build there, then retry',
    outcome,
  );
}

/** Rejects new voters whose build could not read the log. @throws {ClusterVersionError} */
export function checkNewVoters(s: ConsensusState, goal: Configuration): void {
  for (const { id } of goal.voters) {
    if (!isVoter(s.configuration, id) && isOutdated(s, id)) throw outdatedBuildError(s, id, 'not_applied');
  }
}
