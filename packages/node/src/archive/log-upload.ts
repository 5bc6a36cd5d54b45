import { EntryBatch, UnavailableError } from '@lolraft/raft-core';
import { invariant, Semaphore } from '@lolraft/raft-core/internal';
import type { ArchiveDeps } from './deps.js';
import { type EntryId, idIn } from './entry-id.js';
import { type ForeignCheck, MAX_KNOWN_PARTS } from './foreign-check.js';
import type { LogTail } from './log-tail.js';
import { COMPARED_SEGMENTS, type Comparison, newestParts, OwnLog, SEGMENT_BYTES } from './own-log.js';
import { endOf, lastSegments, listBackups, type Parts } from './parts.js';
import { type Entries, putSegment } from './segment.js';

/** Stores the applied entries as segments, during one term of the leader. */
export class LogUpload {
  /** The last index in the archive, or before the first entry that this term stores. Undefined before `open`. */
  end: number | undefined;
  /** The last index in the archive at the last listing. */
  listedEnd = 0;
  /** The bytes and segments that this term has stored. */
  bytes = 0;
  segments = 0;
  /** Set if entries were compacted before their upload, or if their segment is damaged. The audit clears it. */
  hasGap = false;
  readonly ownLog: OwnLog;
  readonly #deps: ArchiveDeps;
  readonly #tail: LogTail;
  readonly #turn = new Semaphore(1);
  /** `addedBytes` of the tail when the last upload began. */
  #addedBytes = 0;
  /** The last entry that this upload has stored. */
  #last: EntryId | undefined;
  #foreignCheck: ForeignCheck | undefined;

  constructor(deps: ArchiveDeps, tail: LogTail) {
    this.#deps = deps;
    this.#tail = tail;
    this.ownLog = new OwnLog(deps.group, tail);
  }

  /**
   * Finds the end of the archive, at a leader.
   * @param barrier resolves when this node has applied all entries that were committed at its call.
   * @returns false if the archive has another log than this node.
   */
  async open(barrier: () => Promise<unknown>, foreignCheck: ForeignCheck): Promise<boolean> {
    const { group, report } = this.#deps;
    const { end, ...parts } = await this.#list(MAX_KNOWN_PARTS);
    await barrier();
    const { appliedIndex } = group.status();
    const newest = endOf(parts.backups[0], parts.segments.at(-1));
    // The data directories may be old copies, whose log has since diverged from the archive's.
    if ((newest?.index ?? 0) > appliedIndex) return false;
    const { differs, matched } = await this.#compare(parts);
    if (differs) return false;
    foreignCheck.begin(parts, newest === undefined || matched.includes(newest));
    this.#foreignCheck = foreignCheck;
    report.newestEntry = newest;
    this.end = end ?? appliedIndex;
    return true;
  }

  /**
   * An upload outside a term: at a shutdown, or see `LogLag`. Followers run it too, because all members may be
   * stopping. A node that lacks the next entry stores nothing, since the next leader may have it.
   * @param knownEnd `end` of the present term, at a leader.
   * @returns false if the history is empty or has another log, or if a leader cannot continue it.
   */
  async flush(knownEnd: number | undefined): Promise<boolean> {
    this.end = knownEnd;
    if (knownEnd === undefined) {
      const { end = Infinity, ...parts } = await this.#list(COMPARED_SEGMENTS);
      if (end === Infinity) return false;
      const { group } = this.#deps;
      const { appliedIndex } = group.status();
      if (end === appliedIndex) return !group.isLeader || !(await this.#compare(parts)).differs;
      if (end > appliedIndex || (await this.ownLog.read(end + 1)).length === 0) return !group.isLeader;
      if ((await this.#compare(parts)).differs) return false;
      this.end = end;
    }
    await this.upload();
    return true;
  }

  /** The newest objects, and the index after which the log continues. */
  async #list(limit: number): Promise<Parts & { readonly end: number | undefined }> {
    const { archive, history, signal } = this.#deps;
    const segments = await lastSegments(archive, history, limit, signal);
    const backups = await listBackups(archive, history, signal);
    this.listedEnd = endOf(backups[0], segments.at(-1))?.index ?? 0;
    return { segments, backups, end: (segments.at(-1) ?? backups[0])?.index };
  }

  async #compare(parts: Parts): Promise<Comparison> {
    const { archive, signal } = this.#deps;
    const comparison = await this.ownLog.compare(archive, newestParts(parts), signal);
    // A damaged segment must not end all later backups.
    this.hasGap ||= comparison.damaged.some(({ index }) => index > (parts.backups[0]?.index ?? 0));
    return comparison;
  }

  /** Whether a full segment waits. The tail could overflow before the next regular upload. */
  get isBehind(): boolean {
    return this.#tail.addedBytes - this.#addedBytes >= SEGMENT_BYTES;
  }

  /** Stores an entry that is committed after the call: see `OwnLog.newEntry`. @throws {RaftError} */
  async storeNewEntry(): Promise<EntryId> {
    const { index } = await this.ownLog.newEntry(this.#deps.signal);
    await this.upload();
    if (this.#last !== undefined && this.#last.index >= index) return this.#last;
    throw new UnavailableError(`entry ${index} has not reached the archive`, 'not_applied');
  }

  /** Stores all entries that are applied now. */
  async upload(): Promise<void> {
    const release = await this.#turn.take(this.#deps.signal);
    await this.#uploadInTurn().finally(release);
  }

  async #uploadInTurn(): Promise<void> {
    this.#addedBytes = this.#tail.addedBytes;
    const { archive, group, history, report, signal } = this.#deps;
    const { appliedIndex } = group.status();
    while (this.end !== undefined && this.end < appliedIndex) {
      const runs = await this.ownLog.read(this.end + 1);
      if (runs.length === 0) {
        if (!group.isLeader) return;
        this.end = Math.min(this.#tail.firstIndex - 1, group.log.baseIndex);
        this.hasGap = true;
        continue;
      }
      invariant(runs[0]?.first === this.end + 1, 'an upload continues the previous one');
      const link = this.#last?.index === this.end ? this.#last : await this.ownLog.idOf(this.end);
      const segment = await putSegment(archive, history, runs, signal, { link, onNamed: this.#foreignCheck?.addOwn });
      const { first, bytes } = runs.at(-1) as Entries;
      this.#last = idIn(EntryBatch.decode(first, bytes), segment.index);
      if (!signal.aborted) report.newestEntry = segment;
      this.end = Math.max(this.end, segment.index);
      this.bytes += segment.size;
      this.segments++;
      this.#tail.forget(this.end);
    }
  }
}
