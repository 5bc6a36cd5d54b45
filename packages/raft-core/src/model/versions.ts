import { COMMIT } from './commit.js';
import { ClusterVersionError, UnknownEntryError } from './errors.js';

/** An inclusive range of cluster versions. */
export interface VersionRange {
  /** The lowest supported cluster version. */
  readonly min: number;
  /** The highest supported cluster version. */
  readonly max: number;
}

/** The cluster versions of a build. Only tests pass their own, to run a node like one of another release. */
export interface BuildVersions extends VersionRange {
  /** The version to which its leaders raise a lower group. Default: `CLUSTER_VERSION`, or `max` if that is lower. */
  readonly floor?: number;
}

/** The capabilities of a peer's build, from its handshake. */
export interface PeerBuild extends VersionRange {
  /** Whether the build supports quiescent groups. */
  readonly rests?: boolean;
}

/** The floor: the highest cluster version of the release before. A leader raises a lower group to it. */
export const CLUSTER_VERSION = 10;
/** The cluster versions that this build supports. Stored configurations may have any of them. */
export const CLUSTER_VERSION_MIN = 1;
export const CLUSTER_VERSION_MAX = 11;
export const BUILD_VERSIONS: VersionRange = { min: CLUSTER_VERSION_MIN, max: CLUSTER_VERSION_MAX };

export function floorOf({ max, floor = Math.min(CLUSTER_VERSION, max) }: BuildVersions): number {
  return floor;
}

/** Why a node of this build takes no part in a cluster with that peer. Undefined if the peer supports the floor. */
export function refusalOfBuild(peer: string, peerMax: number, ownMax: number): string | undefined {
  if (peerMax >= CLUSTER_VERSION || ownMax < CLUSTER_VERSION) return undefined;
  return (
    `${peer} runs a build without cluster version ${CLUSTER_VERSION}, which cannot run beside lol ${BUILD}. Stop all ` +
    'nodes, upgrade them, and then start them'
  );
}

/** The package version, for display. */
export const BUILD = '0.5.0';
/** The package version with the commit as SemVer's build metadata, such as `1.2.3+0a1b2c3d`. */
export const FULL_VERSION: string = COMMIT === '' ? BUILD : `${BUILD}+${COMMIT}`;

/** Whether the range includes `clusterVersion`. */
export function supports({ min, max }: VersionRange, clusterVersion: number): boolean {
  return clusterVersion >= min && clusterVersion <= max;
}

/** Formats a range for messages. */
export function rangeText({ min, max }: VersionRange): string {
  return min === max ? `version ${min}` : `versions ${min} to ${max}`;
}

/**
 * A node must not participate if its build does not support the cluster version.
 * @throws {UnknownEntryError}
 */
export function checkVersion(clusterVersion: number, build: VersionRange): void {
  if (supports(build, clusterVersion)) return;
  throw new UnknownEntryError(
    `the cluster has version ${clusterVersion}, and this build knows ${rangeText(build)}: ` +
      `run ${clusterVersion > build.max ? 'a newer' : 'an older'} build`,
  );
}

/**
 * For `RaftApp.validate`: rejects a command that needs a later cluster version. A current or future member with an
 * older build would have to stop at that command.
 * @param since The cluster version that introduced the command.
 * @param what Describes the command in the error message, such as `a guarded change`.
 * @throws {ClusterVersionError} with outcome `not_applied`. Retry only after raising the version.
 */
export function requireClusterVersion(since: number, clusterVersion: number, what: string): void {
  if (since <= clusterVersion) return;
  throw new ClusterVersionError(
    `${what} needs cluster version ${since}, and the cluster has ${clusterVersion}: ` +
      'raise it once every member supports it',
  );
}
