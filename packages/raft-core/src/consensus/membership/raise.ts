// The rules by which a group gets a higher cluster version without the operator (rule 20).
//
// 1. A leader raises a group below the floor with its first entry, so no command of this build is logged below it.
//    Transports refuse a peer whose build lacks the floor.
// 2. The first leader of a new or restored cluster begins it at the highest version that all its members support.
// 3. Any other new group, and a recovered one, gets the version of its cluster.
// 4. A version is never lowered, and never exceeds a member's build that the leader knows.
import type { Configuration } from '../../model/configuration.js';
import { floorOf } from '../../model/versions.js';
import type { ConsensusState } from '../state.js';

/**
 * The only automatic raise. It changes no voter, so its entry needs no earlier commit (rule 7).
 * @param wanted A version above the floor that the group should have.
 * @returns `configuration` itself, if that needs no raise.
 */
export function raised(configuration: Configuration, build: ConsensusState['build'], wanted = 0): Configuration {
  const clusterVersion = Math.max(floorOf(build), wanted);
  return configuration.clusterVersion < clusterVersion ? { ...configuration, clusterVersion } : configuration;
}

/** The version for a group that begins, or begins again after a recovery (rules 2 to 4). */
export function initialVersion(s: Readonly<ConsensusState>): number {
  const inherited = s.identity.clusterVersion?.() ?? 0;
  const isNewCluster = inherited === 'new';
  // A cluster has its version only after all its members have supported it. A new one knows nothing of absent members.
  const ofAbsent = isNewCluster ? 0 : Infinity;
  const supported = s.others().map(({ id }) => s.peerBuilds.get(id)?.max ?? ofAbsent);
  return Math.min(isNewCluster ? Infinity : inherited, s.build.max, ...supported);
}
