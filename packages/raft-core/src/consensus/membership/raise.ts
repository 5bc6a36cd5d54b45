// The rules by which a group gets a higher cluster version without the operator (rule 20).
//
// 1. A leader raises a group below the floor with its first entry, so no command of this build is logged below it.
//    Transports refuse a peer whose build lacks the floor.
// 2. A new or recovered group gets the version of its cluster. Its leader knows that from its host, or from the
//    pre-votes of the other initial members.
// 3. If none of them knows a cluster, the group begins one, at the highest version that all its members support.
// 4. A version is never lowered, and never exceeds a member's build that the leader knows.
import { APP_VERSION_SINCE, withAppVersion } from '../../model/app-version.js';
import type { Configuration } from '../../model/configuration.js';
import type { PreVoteReply } from '../../model/messages.js';
import { floorOf } from '../../model/versions.js';
import { hasEntries } from '../identity/bootstrap.js';
import type { ConsensusState } from '../state.js';

/**
 * The only automatic raise of the cluster version. It changes no voter, so its entry needs no earlier commit (rule 7).
 * @param wanted A version above the floor that the group should have.
 * @returns `configuration` itself, if that needs no raise.
 */
export function raised(configuration: Configuration, build: ConsensusState['build'], wanted = 0): Configuration {
  const clusterVersion = Math.max(floorOf(build), wanted);
  return configuration.clusterVersion < clusterVersion ? { ...configuration, clusterVersion } : configuration;
}

/** The version for a group that begins (rules 2 to 4). A new cluster knows nothing of its absent members. */
export function initialVersion(s: Readonly<ConsensusState>): number {
  const isNew = s.identity.clusterVersion?.() === 'new' && s.versionOfPeers === 0;
  return isNew ? sharedVersion(s, 0) : inheritedVersion(s);
}

/** The first configuration of a group, with the version of its app: see rule 5 in `app-version.ts`. */
export function withFirstAppVersion(s: Readonly<ConsensusState>, configuration: Configuration): Configuration {
  if (s.snapshot.tag !== undefined || configuration.clusterVersion < APP_VERSION_SINCE) return configuration;
  const { appVersion = 0, firstAppVersion } = s.identity;
  return withAppVersion(configuration, Math.min(appVersion, s.appVersionOfPeers, firstAppVersion?.() ?? Infinity));
}

/** The version of the group's cluster (rules 2 and 4). Absent members supported it when the cluster got it. */
export function inheritedVersion(s: Readonly<ConsensusState>): number {
  const version = Math.max(versionOfHost(s), s.versionOfPeers);
  return version > 0 ? Math.min(version, sharedVersion(s, Infinity)) : 0;
}

/** What a pre-vote reply says of the app's build, and of the cluster while the group has not begun (rule 2). */
export function versionsForCandidate(s: Readonly<ConsensusState>): Pick<PreVoteReply, 'clusterVersion' | 'appVersion'> {
  const { appVersion = 0 } = s.identity;
  const clusterVersion = hasEntries(s) || s.configurations.current.index > 0 ? 0 : versionOfHost(s);
  return { ...(clusterVersion > 0 && { clusterVersion }), ...(appVersion > 0 && { appVersion }) };
}

function versionOfHost(s: Readonly<ConsensusState>): number {
  const version = s.identity.clusterVersion?.();
  return typeof version === 'number' ? version : 0;
}

/** @param ofAbsent The highest version of a member whose build is not known. */
function sharedVersion(s: Readonly<ConsensusState>, ofAbsent: number): number {
  return Math.min(s.build.max, ...s.others().map(({ id }) => s.peerBuilds.get(id)?.max ?? ofAbsent));
}
