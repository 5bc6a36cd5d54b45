import { membersOf } from '@lolraft/raft-core';
import { type ArchiveDeps, otherHistory, repeat } from './deps.js';

/** Milliseconds between two checks while all is well. */
const CHECK_INTERVAL = 60_000;

/**
 * Each member leaves the id of its data directory in the archive. So the leader sees whether all members share it. And
 * a new cluster with the id of a lost one finds none of its own there, and stays out.
 */
export class MemberCheck {
  /** Whether the history in the archive is that of this cluster. */
  isAccepted = false;
  readonly #deps: ArchiveDeps;
  readonly #store: string;
  #present = new Set<string>();
  #checkedAt = -Infinity;

  /** @param store the id of this node's data directory. */
  constructor(deps: ArchiveDeps, store: string) {
    this.#deps = deps;
    this.#store = store;
  }

  run(): Promise<void> {
    const { logInterval } = this.#deps.schedule;
    return repeat(this.#deps, 'access', 10_000, () => this.#check().then(() => Math.min(logInterval, 500)));
  }

  async #check(): Promise<void> {
    const { archive, group, history, report, signal } = this.#deps;
    const members = membersOf(group.configuration);
    // The others recognize only a directory that the configuration names.
    if (!members.some(({ store }) => store === this.#store)) return;
    const missing = (): string[] => members.flatMap(({ id, store = '' }) => (this.#present.has(store) ? [] : id));
    const isComplete = this.isAccepted && missing().length === 0;
    if (performance.now() - this.#checkedAt >= (isComplete ? CHECK_INTERVAL : this.#deps.schedule.logInterval)) {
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
      this.#checkedAt = performance.now();
    }
    const advice = 'give each member the same option backup, with a bucket or a folder that all of them share';
    const text = `has not been reached by ${missing().join(', ')}: ${advice}`;
    report.set('members', group.isLeader && missing().length > 0 ? text : undefined);
  }
}
