import type { GroupId } from '@lolraft/raft-core';
import type { HardStateFile, SlotChange } from './files/hard-state-file.js';
import type { GroupLog, WritePlan } from './log/group-log.js';

/**
 * Keeps each log's lower bound close to its end. A truncating write lowers the bound first. A timer raises it shortly
 * after writes, so that no append waits for that. See `Slot.bound`.
 */
export class LowerBounds {
  readonly #hardStates: HardStateFile;
  readonly #groups: ReadonlyMap<GroupId, GroupLog>;
  readonly #interval: number;
  readonly #onFailure: (error: unknown) => void;
  /** Logs that are being truncated. Their current last entry must not become a bound. */
  readonly #truncating = new Set<GroupLog>();
  /** The last reported commit index of each group. */
  readonly #commits = new Map<GroupId, number>();
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(
    hardStates: HardStateFile,
    groups: ReadonlyMap<GroupId, GroupLog>,
    intervalMs: number,
    onFailure: (error: unknown) => void,
  ) {
    this.#hardStates = hardStates;
    this.#groups = groups;
    this.#interval = intervalMs;
    this.#onFailure = onFailure;
  }

  /**
   * The slot change for a write that truncates below the bound, or changes the hard state or notes. Otherwise
   * undefined.
   */
  changeFor({ log, next, cut, hasNewHardState }: WritePlan): SlotChange | undefined {
    const { group } = log;
    const bound = this.#hardStates.get(group)?.bound;
    const lower = cut !== undefined && bound !== undefined && cut.index < bound.index;
    // The slot is written anyway, so update the bound too. This write does not touch entries up to `cut`.
    const notes = next.notes === log.state?.notes ? undefined : { notes: Buffer.from(next.notes ?? []) };
    return hasNewHardState || lower || notes !== undefined
      ? { group, hardState: next.hardState, bound: cut ?? log.last, ...notes }
      : undefined;
  }

  /** Stops raising the bounds of the logs that these plans truncate, until the write is done. */
  beginTruncation(plans: readonly WritePlan[]): void {
    for (const { cut, log } of plans) if (cut !== undefined) this.#truncating.add(log);
  }

  endTruncation(): void {
    this.#truncating.clear();
  }

  /** Raises the bounds after the interval, unless that is already scheduled. Does not keep the process alive. */
  schedule(): void {
    if (this.#timer !== undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.raise().catch(this.#onFailure);
    }, this.#interval);
    this.#timer.unref();
  }

  noteCommit(group: GroupId, index: number): void {
    this.#commits.set(group, index);
    this.schedule();
  }

  /** Drops the commit index of a removed group, so that a new group with its name does not inherit it. */
  forget(group: GroupId): void {
    this.#commits.delete(group);
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** Writes nothing more. After a failed write, the logs in memory may reach further than those on the disk. */
  stop(): void {
    this.#isStopped = true;
    this.cancel();
  }

  /** Raises each bound to the end of its log, as of the time that the hard state file is written. */
  raise(): Promise<void> {
    return this.#hardStates.commitInTurn(() => this.#pendingChanges());
  }

  #pendingChanges(): SlotChange[] {
    if (this.#isStopped) return [];
    const changes: SlotChange[] = [];
    for (const log of this.#groups.values()) {
      const bound = this.#hardStates.get(log.group)?.bound;
      if (bound === undefined || this.#truncating.has(log)) continue;
      const { last } = log;
      const commitIndex = Math.min(this.#commits.get(log.group) ?? 0, last.index);
      const known = this.#hardStates.get(log.group)?.commitIndex ?? 0;
      if (bound.index !== last.index || bound.term !== last.term || commitIndex > known)
        changes.push({ group: log.group, bound: last, commitIndex: Math.max(commitIndex, known) });
    }
    return changes;
  }
}
