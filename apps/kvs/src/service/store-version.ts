import { ChangeInProgressError, ClusterVersionError, EntryKind, type RaftError, supports } from '@lolraft/raft-core';
import { raiseWhenPossible, tryRaise, versionedGroup, type VersionWish, waitFor } from '@lolraft/raft-core/internal';
import { CHECKPOINTS_SINCE, STATE_FILES_SINCE, USERS_SINCE } from '../machine/state/commands-since.js';
import { readNewRevisions } from '../machine/state/new-revisions.js';
import type { StoreDeps } from './store-deps.js';

/** How long a first use waits: a member that has just started may not be connected to the leader yet. */
const FIRST_USE_TIMEOUT_MS = 1_000;
/** How long commands get the failure of a first use before the next attempt. */
const FAILURE_CACHE_MS = 1_000;
/** How long after its own start a leader expects the members that it has not met yet. */
const START_TIME_MS = 30_000;

/**
 * The cluster versions that a store wants. Each raise waits for absent members.
 *
 * - A new or restored store wants the highest version that kvs uses, so that the first use of leases and users needs
 *   only a majority.
 * - Any store wants the version of a command at its first use. Until then, it can go back to an older build.
 */
export class StoreVersion {
  readonly #deps: StoreDeps;
  readonly #maxVersion: () => number;
  /** The index at which the log began. Undefined if the store is older than this process, or is raised. */
  #baseIndex: number | undefined;
  #term: number | undefined;
  #endOfTerm: AbortController | undefined;
  #isRaisingForUse = false;
  #failure: { readonly error: RaftError; readonly at: number } | undefined;

  /** @param maxVersion Limits the first raise, if the group may later need a member with an older build. */
  constructor(deps: StoreDeps, maxVersion = (): number => Infinity) {
    this.#deps = deps;
    this.#maxVersion = maxVersion;
    const { log } = deps.group;
    if (log.lastIndex === log.baseIndex && deps.group.status().membership.index === 0) this.#baseIndex = log.baseIndex;
  }

  /** Called at each change of role, term or leader. */
  stateChanged(): void {
    const { term } = this.#deps.leadership;
    if (term === this.#term) return;
    this.close();
    this.#term = term;
    if (term !== undefined && this.#isUnused) void this.#raiseUnused(term);
  }

  /** Only a leader can tell: a node that joins a used store begins with an empty log too. */
  get #isUnused(): boolean {
    const { log } = this.#deps.group;
    if (log.baseIndex !== this.#baseIndex) return false;
    const entries = log.cached(log.baseIndex + 1, log.lastIndex, Infinity);
    if (entries?.lastIndex !== log.lastIndex) return false;
    let isRestored = false;
    for (let index = log.baseIndex + 1; index <= log.lastIndex; index++) {
      if (entries.kind(index) !== EntryKind.Command) continue;
      if (readNewRevisions(entries.payload(index)) === undefined) return false;
      isRestored = true;
    }
    return log.baseIndex === 0 || isRestored;
  }

  async #raiseUnused(term: number): Promise<void> {
    const { group, clock, leadership } = this.#deps;
    const { signal } = (this.#endOfTerm = new AbortController());
    const wish = (): VersionWish | undefined => {
      // A new store with the version of users has been raised already. A restored store begins above that version.
      const isRaised = this.#baseIndex === 0 && group.configuration.clusterVersion >= USERS_SINCE;
      if (isRaised || leadership.term !== term) return undefined;
      const allowed = [STATE_FILES_SINCE, CHECKPOINTS_SINCE].filter((each) => each <= this.#maxVersion());
      return { versions: [...allowed, USERS_SINCE], waitsForAbsent: true };
    };
    // The group is still reporting its new state.
    await waitFor(clock, 0, signal);
    await raiseWhenPossible(group, clock, wish, { signal });
    // If an older member is upgraded later, its operator may still want to go back.
    if (leadership.term === term) this.#baseIndex = undefined;
  }

  /** Starts the raise for a first use. @returns the error for the command: the raise is in progress, or has failed. */
  refusal(version: number): RaftError {
    const now = this.#deps.clock.now();
    if (this.#failure !== undefined && now - this.#failure.at < FAILURE_CACHE_MS) return this.#failure.error;
    if (!this.#isRaisingForUse) void this.#raiseForUse(version);
    return new ChangeInProgressError(`the cluster version is being raised to ${version}, which the command needs`);
  }

  async #raiseForUse(version: number): Promise<void> {
    const { group, clock } = this.#deps;
    const timeout = FIRST_USE_TIMEOUT_MS;
    const wish = { versions: [version], waitsForAbsent: true };
    const end = clock.now() + timeout;
    this.#isRaisingForUse = true;
    await raiseWhenPossible(group, clock, () => (clock.now() < end ? wish : undefined), { timeout });
    // If the version is still missing, this last attempt gives the reason.
    const error = await tryRaise(versionedGroup(group, timeout), wish);
    this.#failure = error && { error: asRefusal(error, version, this.#awaitsMembers(version)), at: clock.now() };
    this.#isRaisingForUse = false;
  }

  /** Whether only members that may still be starting prevent the raise. */
  #awaitsMembers(version: number): boolean {
    const { group } = this.#deps;
    const builds = group.memberBuilds;
    const isStarting = (group.status().uptime ?? Infinity) < START_TIME_MS && builds.includes(undefined);
    return isStarting && builds.every((build) => build === undefined || supports(build, version));
  }

  close(): void {
    this.#endOfTerm?.abort();
    this.#term = undefined;
  }
}

/** Clients retry a `ChangeInProgressError` within their timeout. */
function asRefusal(error: RaftError, version: number, awaitsMembers: boolean): RaftError {
  if (error instanceof ClusterVersionError && !awaitsMembers) return new ClusterVersionError(error.message);
  return new ChangeInProgressError(`the cluster version could not be raised to ${version} yet: ${error.message}`);
}
