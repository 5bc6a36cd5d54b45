import { membersOf } from '@lolraft/raft-core';
import { type ArchiveDeps, checkIntervalOf, otherHistory, repeat } from './deps.js';
import { endOf, lastSegments, listBackups } from './parts.js';

/** The longest pause after a failed check, in milliseconds. */
const MAX_RETRY = 10_000;
/** The most milliseconds between two looks at the members, which send no request unless a check is due. */
const POLL_INTERVAL = 500;

/**
 * Each member stores the id of its data directory in the archive, so the leader sees whether all members share it. A
 * new cluster with the id of a lost one finds none of its own directories there, and stores nothing.
 */
export class MemberCheck {
  /** Whether the history in the archive is that of this cluster. */
  isAccepted = false;
  readonly #deps: ArchiveDeps;
  readonly #store: string;
  readonly #hasShards: boolean;
  readonly #startedAt = Date.now();
  /** What this node had applied at a time of `performance.now`. */
  #applied = { index: 0, at: -Infinity };
  #isLagging = false;
  #present = new Set<string>();
  #checkedAt = -Infinity;

  /** @param store the id of this node's data directory. */
  constructor(deps: ArchiveDeps, store: string, hasShards: boolean) {
    this.#deps = deps;
    this.#hasShards = hasShards;
    this.#store = store;
  }

  run(): Promise<void> {
    const { logInterval } = this.#deps.schedule;
    return repeat(this.#deps, 'access', MAX_RETRY, () =>
      this.#check().then(() => Math.min(logInterval, POLL_INTERVAL)),
    );
  }

  async #check(): Promise<void> {
    const { archive, group, history, report, schedule, signal } = this.#deps;
    // A member without a store has not run yet.
    const members = membersOf(group.configuration).filter(({ store }) => store !== undefined);
    // The others recognize only a directory that the configuration names.
    if (!members.some(({ store }) => store === this.#store)) return;
    const missing = (): string[] => members.flatMap(({ id, store = '' }) => (this.#present.has(store) ? [] : id));
    const isComplete = this.isAccepted && missing().length === 0 && !this.#isLagging;
    if (performance.now() - this.#checkedAt >= (isComplete ? checkIntervalOf(schedule) : schedule.logInterval)) {
      const folder = `members/${history}/`;
      const present = new Set<string>();
      for await (const name of archive.list(folder, signal)) present.add(name.slice(folder.length));
      this.#present = present;
      if (present.size > 0 && missing().length === members.length) {
        this.isAccepted = false;
        throw otherHistory(history);
      }
      if (!present.has(this.#store)) await archive.put(folder + this.#store, [Buffer.from('\n')], signal);
      present.add(this.#store);
      this.isAccepted = true;
      this.#isLagging = await this.#lags();
      this.#checkedAt = performance.now();
    }
    const advice = 'give each member the same option backup, with a bucket or a folder that all of them share';
    const absent = missing().length > 0 && `has not been reached by ${missing().join(', ')}:`;
    const problem = group.isLeader ? absent : this.#isLagging && 'gets nothing from the leader: see its status, and';
    report.set('members', problem === false ? undefined : `${problem} ${advice}`);
  }

  /** A leader without the option reports nothing, so the followers watch its work. */
  async #lags(): Promise<boolean> {
    const { archive, group, history, report, schedule, signal } = this.#deps;
    const { index, at } = this.#applied;
    if (group.isLeader || performance.now() - at < checkIntervalOf(schedule)) return false;
    const [backup] = await listBackups(archive, history, signal);
    const [segment] = await lastSegments(archive, history, 1, signal);
    const end = endOf(backup, segment);
    const lags = this.#hasShards
      ? Date.now() - Math.max(end?.date ?? 0, this.#startedAt) > 2 * schedule.every
      : (end?.index ?? 0) < index;
    if (group.status().role !== 'leader') report.newestEntry = lags ? end : undefined;
    if (!lags) this.#applied = { index: group.status().appliedIndex, at: performance.now() };
    return lags;
  }
}
