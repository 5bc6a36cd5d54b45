import { invariant } from '@lolraft/raft-core/internal';
import type { ArchiveDeps } from './deps.js';
import { pruneLists } from './group-parts.js';
import { deleteAll, type MergeOptions, mergeSegments } from './merge.js';
import { abortOldUploads } from './old-uploads.js';
import { type Backup, lastSegments, listBackups, listSegments, type Parts, type Segment, SHARDS } from './parts.js';
import { prunePositions } from './positions.js';
import { retainedBackups } from './retention.js';
import { listVerified, markKey } from './verified.js';

/** Segments of one listing that the leader works on at a time. */
const WINDOW = 10_000;

export interface PruningOptions
  extends Pick<ArchiveDeps, 'archive' | 'history' | 'schedule' | 'signal'>,
    Pick<MergeOptions, 'onDamage' | 'onFork' | 'onNamed'> {
  /** Gets each listing before any of it is deleted. See `ForeignCheck.check`. */
  readonly mayPrune?: (listed: Parts) => Promise<boolean>;
}

/** Deletes what the retention does not need, and merges the rest of the log. It touches only its own history. */
export class Pruning {
  readonly #options: PruningOptions;
  readonly #damaged = new Set<string>();
  /** The name of the verified backup at the last pruning of backups. */
  #verified: string | undefined;
  /** The index of the oldest backup that stays. */
  #oldest = 0;
  /** The log up to this index is merged, but its originals had to stay. */
  #mergedUpTo = 0;

  constructor(options: PruningOptions) {
    this.#options = options;
  }

  /**
   * @param verified the newest backup that was read back.
   * @returns false if it has stopped, because a clone may be writing.
   */
  async run(verified: Backup): Promise<boolean> {
    const { archive, history, schedule, signal, mayPrune, onFork, onNamed } = this.#options;
    const { prune: mayDelete, logInterval } = schedule;
    if (mayDelete && verified.name !== this.#verified && !(await this.#pruneBackups(verified))) return false;
    const onDamage = (segment: Segment): void => {
      this.#damaged.add(segment.name);
      this.#options.onDamage(segment);
    };
    for (let after = mayDelete ? 0 : this.#mergedUpTo; ; ) {
      const segments = await listSegments(archive, history, { after, limit: WINDOW }, signal);
      if ((await mayPrune?.({ backups: [], segments })) === false) return false;
      const expired = segments.filter(({ index }) => index <= this.#oldest);
      await deleteAll(archive, expired, signal);
      const rest = segments.filter(({ name, index }) => index > this.#oldest && !this.#damaged.has(name));
      await mergeSegments(rest, { archive, logInterval, mayDelete, onDamage, onFork, onNamed, signal });
      signal.throwIfAborted();
      if (segments.length < WINDOW) break;
      // The next window has the last hour again, because it was not complete in this one.
      this.#mergedUpTo = after = (segments.at(-WINDOW / 4) as Segment).index;
    }
    if (mayDelete && verified.name !== this.#verified) await abortOldUploads(this.#options, verified);
    this.#verified = verified.name;
    return true;
  }

  /** Deletes expired backups, the oldest first, so that an interruption leaves no gap. */
  async #pruneBackups(verified: Backup): Promise<boolean> {
    const { archive, history, schedule, signal, mayPrune } = this.#options;
    const marks = await listVerified(archive, history, signal);
    const listed = await listBackups(archive, history, signal);
    // The audit replaces a lost backup.
    if (!listed.some(({ name }) => name === verified.name)) return true;
    const backups = listed.map((backup) => ({ ...backup, every: marks.get(markKey(backup))?.every }));
    const retained = retainedBackups(backups, verified, schedule, Date.now());
    const kept = new Set(retained.map(markKey));
    invariant(kept.has(markKey(verified)), 'the verified backup is retained');
    // A clone shows in the log long before its first backup.
    const isShrinking = retained.length < backups.length && mayPrune !== undefined;
    const segments = isShrinking ? await lastSegments(archive, history, WINDOW, signal) : [];
    if ((await mayPrune?.({ backups: listed, segments })) === false) return false;
    for (const backup of backups.toReversed())
      if (!kept.has(markKey(backup))) await archive.delete(backup.name, signal);
    for (const [key, { name }] of marks) if (!kept.has(key)) await archive.delete(name, signal);
    const oldest = retained.at(-1) as Backup;
    if (verified.version === SHARDS) await prunePositions(archive, verified, retained, signal);
    else await pruneLists(archive, oldest, signal);
    this.#oldest = oldest.index;
    return true;
  }
}
