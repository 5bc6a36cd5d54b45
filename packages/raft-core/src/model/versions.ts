import { COMMIT } from './commit.js';
import { ClusterVersionError, UnknownEntryError } from './errors.js';

/** An inclusive range of cluster versions. */
export interface VersionRange {
  /** The lowest supported cluster version. */
  readonly min: number;
  /** The highest supported cluster version. */
  readonly max: number;
}

/** The capabilities of a peer's build, from its handshake. */
export interface PeerBuild extends VersionRange {
  /** Whether the build supports quiescent groups. */
  readonly rests?: boolean;
}

/** The cluster version that this build bootstraps with. */
export const CLUSTER_VERSION = 1;
/** The cluster versions that this build supports. */
export const CLUSTER_VERSION_MIN = 1;
export const CLUSTER_VERSION_MAX = 10;
export const BUILD_VERSIONS: VersionRange = { min: CLUSTER_VERSION_MIN, max: CLUSTER_VERSION_MAX };

/** The package version, for display. */
export const BUILD = '0.5.0';
/** With the commit as SemVer's build metadata, such as `1.2.3+0a1b2c3d`. */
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
