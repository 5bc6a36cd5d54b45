/*
 * A clone has the ids of its original, so it finds the same history. A leader therefore looks at each part that appears
 * there during its term, and that it has not stored itself. Earlier leaders and stopping members store such parts too.
 *
 * 1. A part is *foreign* if it differs from this log or from its neighbours, or is ahead of a confirmed leader. The
 *    leader then leaves the history, and deletes nothing more in it.
 * 2. A part that cannot be compared may be of a clone that still runs. Pruning waits until that has had time to leave.
 * 3. Shards have no log in the archive. Each of their backups names a new entry of the directory, and is compared by
 *    that. A clone sees only backups, so the wait of rule 2 begins with one of this leader, which is due at once.
 */
import { type ArchiveDeps, checkIntervalOf } from './deps.js';
import type { OwnLog } from './own-log.js';
import { type Backup, type Parts, type Segment, SHARDS } from './parts.js';

/** @limit Names of parts of its history that a leader remembers. Older parts count as known. */
export const MAX_KNOWN_PARTS = 20_000;
/** New parts that one check compares. */
const MAX_COMPARED = 64;
/** Checks of the archive for which rule 2 waits. */
const QUIET_CHECKS = 3;

type Part = Backup | Segment;

export interface ForeignCheckOptions {
  readonly ownLog: OwnLog;
  /** Resolves when this node, as the leader, has applied all entries that were committed at its call. */
  readonly barrier: () => Promise<unknown>;
  /** Called if the history has another log than this node. It fires the signal. */
  readonly onDivergence: () => void;
}

/** Looks for the parts of a clone in the history, during one term of the leader. */
export class ForeignCheck {
  readonly onDivergence: () => void;
  readonly ownLog: OwnLog;
  /** Whether a backup of shards is due at once: see rule 3. */
  needsBackup = false;
  readonly #deps: ArchiveDeps;
  readonly #options: ForeignCheckOptions;
  /** By name, the indexes of the parts that need no check. */
  readonly #known = new Map<string, number>();
  /** The parts up to this index need no check. */
  #floor = -1;
  #hasBegun = false;
  /** When pruning may resume (rule 2), as a time of `performance.now`. */
  #quietAt = 0;

  constructor(deps: ArchiveDeps, options: ForeignCheckOptions) {
    this.#deps = deps;
    this.#options = options;
    this.onDivergence = options.onDivergence;
    this.ownLog = options.ownLog;
  }

  get mayPrune(): boolean {
    return !this.needsBackup && performance.now() >= this.#quietAt;
  }

  /**
   * @param parts what the history has at the start of the term, with at most `MAX_KNOWN_PARTS` of the newest segments.
   * @param isOwn whether its end is known to be of this log.
   */
  begin({ backups, segments }: Parts, isOwn: boolean): void {
    this.#hasBegun = true;
    for (const part of [...segments, ...backups]) this.#remember(part);
    if (segments.length >= MAX_KNOWN_PARTS) this.#floor = Math.max(this.#floor, (segments[0] as Segment).index);
    if (!isOwn) this.#postponePruning();
  }

  /** Records a part as this leader's own. Call it before the part is stored. */
  readonly addOwn = (part: Part): void => this.#remember(part);

  /** Begins the wait of rule 3, if one is due. Call it after this leader has stored a backup. */
  onBackup(): void {
    if (this.needsBackup) this.#postponePruning();
    this.needsBackup = false;
  }

  /** Checks the new parts of a listing, and returns whether it may be pruned. @throws after a divergence. */
  readonly check = async (listed: Parts): Promise<boolean> => {
    const hasShards = listed.backups.some(isOfShards);
    // With shards, no upload has compared the end of the history.
    if (!this.#hasBegun) this.begin({ ...listed, backups: listed.backups.slice(hasShards ? 1 : 0) }, true);
    const all = [...listed.backups, ...listed.segments.toReversed()];
    const unknown = all.filter(({ name, index }) => index > this.#floor && !this.#known.has(name));
    if (unknown.length === 0) return this.mayPrune;
    const { barrier, onDivergence } = this.#options;
    const { signal } = this.#deps;
    const added = unknown.slice(0, MAX_COMPARED);
    // The parts may be those of a newer leader.
    await barrier();
    const result = await this.#classify(added, listed);
    if (result === 'foreign' && !signal.aborted) onDivergence();
    signal.throwIfAborted();
    if (result === 'unknown') this.#postponePruning();
    this.needsBackup ||= result === 'unknown' && hasShards;
    for (const part of added) this.#remember(part);
    return added.length === unknown.length && this.mayPrune;
  };

  async #classify(added: readonly Part[], { backups, segments }: Parts): Promise<'own' | 'foreign' | 'unknown'> {
    const { archive, group, signal } = this.#deps;
    const { appliedIndex } = group.status();
    if (added.some((part) => !isOfShards(part) && part.index > appliedIndex)) return 'foreign';
    const touches = (part: Part): boolean =>
      added.some((each) => startOf(each) <= part.index && startOf(part) <= each.index);
    const near = { backups: backups.filter(touches), segments: segments.filter(touches) };
    const { differs, matched, end } = await this.ownLog.compare(archive, near, signal);
    if (differs || end > appliedIndex) return 'foreign';
    return added.every((part) => matched.includes(part)) ? 'own' : 'unknown';
  }

  #postponePruning(): void {
    this.#quietAt = performance.now() + QUIET_CHECKS * checkIntervalOf(this.#deps.schedule);
  }

  #remember({ name, index }: Part): void {
    this.#known.set(name, index);
    if (this.#known.size <= MAX_KNOWN_PARTS) return;
    const [oldest, oldestIndex] = this.#known.entries().next().value as [string, number];
    this.#known.delete(oldest);
    this.#floor = Math.max(this.#floor, oldestIndex);
  }
}

/** Whether a part is a backup of shards, whose index is a sequence number. */
const isOfShards = (part: Part): boolean => 'version' in part && part.version === SHARDS;

/** The first index of which a part knows something: that of its link, for a segment. */
const startOf = (part: Part): number => ('first' in part ? part.first - 1 : part.index);
