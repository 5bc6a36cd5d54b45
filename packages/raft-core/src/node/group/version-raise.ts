// The one way in which a leader raises its cluster version by itself. An app states a `VersionWish`, and when it has
// that wish. These rules hold for all wishes:
//
// 1. A raise goes to the highest wanted version that all connected members support.
// 2. If the wish waits for absent members, there is no raise while one is absent, because its build is unknown.
// 3. A version that the group has already counts as a success, also if another raise has brought it meanwhile.
//
// The leader checks the members when it appends the entry: see `checkVersionRaise`.
import { RaftError } from '../../model/errors.js';
import { supports } from '../../model/versions.js';
import type { Clock } from '../../ports/clock.js';
import { waitFor } from '../wait-for.js';
import type { RaftGroup } from './group.js';

/** Milliseconds between two checks of `raiseWhenPossible`. */
const CHECK_INTERVAL = 50;

export interface VersionWish {
  /** Highest first: the wanted version, and those that are still of use if a member has an older build. */
  readonly versions: readonly number[];
  /** False only if an absent member is known to support the version, or needs such a build for its data anyway. */
  readonly waitsForAbsent: boolean;
}

/** A group, as its leader sees it. */
export interface VersionedGroup {
  has(version: number): boolean;
  raise(version: number, options: { readonly ignoresAbsent?: true }): Promise<unknown>;
}

type LocalGroup = Pick<RaftGroup, 'configuration' | 'memberBuilds' | 'changeConfiguration'>;

/** @param timeout Milliseconds for one raise. */
export function versionedGroup(group: LocalGroup, timeout?: number): VersionedGroup {
  return {
    has: (version) => group.configuration.clusterVersion >= version,
    raise: (version, options) =>
      group.changeConfiguration([{ type: 'clusterVersion', version, ...options }], { timeout }),
  };
}

/** Makes one attempt. @returns why it has failed, if it has. */
export async function tryRaise(group: VersionedGroup, wish: VersionWish): Promise<RaftError | undefined> {
  let failure: RaftError | undefined;
  for (const version of wish.versions) {
    if (group.has(version)) break;
    try {
      await group.raise(version, wish.waitsForAbsent ? {} : { ignoresAbsent: true });
      return undefined;
    } catch (error) {
      if (!(error instanceof RaftError)) throw error;
      if (group.has(version)) return undefined;
      if (error.code !== 'CLUSTER_VERSION') return error;
      failure = error;
    }
  }
  return failure;
}

/**
 * Repeats attempts until one succeeds, or the builds that the members have reported rule out any further raise.
 * @param wish Called before each attempt. Undefined ends the attempts.
 */
export async function raiseWhenPossible(
  group: LocalGroup,
  clock: Clock,
  wish: () => VersionWish | undefined,
  { signal, timeout }: { readonly signal?: AbortSignal; readonly timeout?: number },
): Promise<void> {
  const versioned = versionedGroup(group, timeout);
  while (signal?.aborted !== true) {
    const current = wish();
    if (current === undefined) return;
    const builds = group.memberBuilds;
    // The builds choose the version, so that a member that connects during an attempt does not cause a lower one.
    const version = current.versions.find((each) =>
      builds.every((build) => build === undefined || supports(build, each)),
    );
    if (version === undefined || versioned.has(version)) return;
    const waits = current.waitsForAbsent && builds.includes(undefined);
    if (!waits && (await tryRaise(versioned, { ...current, versions: [version] })) === undefined) return;
    await waitFor(clock, CHECK_INTERVAL, signal);
  }
}
