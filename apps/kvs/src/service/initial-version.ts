import { EntryKind, RaftError, supports, type Timer } from '@lolraft/raft-core';
import { CHECKPOINTS_SINCE, STATE_FILES_SINCE, USERS_SINCE } from '../machine/state/commands-since.js';
import { readNewRevisions } from '../machine/state/new-revisions.js';
import type { StoreDeps } from './store-deps.js';

/** The interval between checks of whether all members are connected. */
const INTERVAL_MS = 100;

/**
 * Raises the cluster version of a new or restored store as soon as all members are connected: to the highest one
 * that all support, from that of users on. The first use of leases and users then needs only a majority. All other
 * stores keep their way back to an older build until that first use: see `NeededVersion`.
 */
export class InitialVersion {
  readonly #deps: StoreDeps;
  /** The index at which the log began; undefined if the store is older than this process, or has an older member. */
  #baseIndex: number | undefined;
  readonly #maxVersion: () => number;
  #term: number | undefined;
  #timer: Timer | undefined;

  /** @param maxVersion A limit, if the group may later need a member with an older build. */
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
    if (term !== undefined && this.#isUnused) this.#schedule(term, 0);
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

  #schedule(term: number, delay: number): void {
    if (this.#term === term) this.#timer = this.#deps.clock.setTimer(delay, () => void this.#raise(term));
  }

  async #raise(term: number): Promise<void> {
    const { group, leadership } = this.#deps;
    const { clusterVersion } = group.configuration;
    // A restored store begins above the version of users.
    if (leadership.term !== term || (this.#baseIndex === 0 && clusterVersion >= USERS_SINCE)) return;
    const builds = group.memberBuilds;
    const versions = [
      ...[STATE_FILES_SINCE, CHECKPOINTS_SINCE].filter((each) => each <= this.#maxVersion()),
      USERS_SINCE,
    ];
    const version = versions.find((each) => builds.every((build) => build === undefined || supports(build, each)));
    if (version === undefined || version <= clusterVersion) {
      // If that member is upgraded later, its operator may still want to go back.
      this.#baseIndex = undefined;
      return;
    }
    try {
      if (!builds.includes(undefined)) await group.raiseClusterVersion(version);
    } catch (error) {
      // A member has left, or another change is in progress. The next attempt follows, and first use reports a refusal.
      if (!(error instanceof RaftError)) throw error;
    }
    this.#schedule(term, INTERVAL_MS);
  }

  close(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#term = undefined;
  }
}
