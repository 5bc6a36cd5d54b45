import { CorruptionError, EntryBatch } from '@lolraft/raft-core';
import { readResourceHeader, invariant } from '@lolraft/raft-core/internal';
import type { ArchiveDeps } from './deps.js';
import { lastIndexOf, type LogTail } from './log-tail.js';
import { type Backup, endOf, lastSegments, listBackups, type Segment } from './parts.js';
import { type Entries, entriesIn, isDamage, putSegment, readSegments } from './segment.js';

const SEGMENT_BYTES = 4 * 1024 * 1024;
/** Several, because entries without a command can be equal in two histories. */
const COMPARED_SEGMENTS = 4;

/** Stores the applied entries as segments, during one term of the leader. */
export class LogUpload {
  /** The last index in the archive, or before the first entry that this term stores. Undefined before `open`. */
  end: number | undefined;
  /** What this term has stored. */
  bytes = 0;
  segments = 0;
  /** Set if entries were compacted before their upload, or if their segment is damaged. The audit clears it. */
  hasGap = false;
  readonly #deps: ArchiveDeps;
  readonly #tail: LogTail;
  /** `addedBytes` of the tail when the last upload began. */
  #addedBytes = 0;

  constructor(deps: ArchiveDeps, tail: LogTail) {
    this.#deps = deps;
    this.#tail = tail;
  }

  /**
   * Finds the end of the archive, at a leader.
   * @param barrier resolves when this node has applied all entries that were committed at its call.
   * @returns false if the archive has another log than this node.
   */
  async open(barrier: () => Promise<unknown>): Promise<boolean> {
    const { group, report } = this.#deps;
    const { segments, backup, end } = await this.#list();
    await barrier();
    const { appliedIndex } = group.status();
    const newest = endOf(backup, segments.at(-1));
    // The data directories may be old copies, whose log has since diverged from the archive's.
    if ((newest?.index ?? 0) > appliedIndex || (await this.#differs(segments, backup))) return false;
    report.newestEntry = newest;
    this.end = end ?? appliedIndex;
    return true;
  }

  /**
   * The last upload at a shutdown. Followers run it too, because all members may be stopping. A node that lacks the
   * next entry stores nothing, since the next leader may have it.
   * @param knownEnd `end` of the present term, at a leader.
   * @returns false if the history is empty or has another log, or if a leader cannot continue it.
   */
  async flush(knownEnd: number | undefined): Promise<boolean> {
    this.end = knownEnd;
    if (knownEnd === undefined) {
      const { segments, backup, end = Infinity } = await this.#list();
      if (end === Infinity) return false;
      const { group } = this.#deps;
      const { appliedIndex } = group.status();
      if (end === appliedIndex) return !group.isLeader || !(await this.#differs(segments, backup));
      if (end > appliedIndex || (await this.#read(end + 1)).length === 0) return !group.isLeader;
      if (await this.#differs(segments, backup)) return false;
      this.end = end;
    }
    await this.upload();
    return true;
  }

  /** The newest objects, and the index after which the log continues. */
  async #list(): Promise<{ segments: Segment[]; backup: Backup | undefined; end: number | undefined }> {
    const { archive, history, signal } = this.#deps;
    const segments = await lastSegments(archive, history, COMPARED_SEGMENTS, signal);
    const [backup] = await listBackups(archive, history, signal);
    return { segments, backup, end: (segments.at(-1) ?? backup)?.index };
  }

  /** Compares the entries that this node still has. */
  async #differs(segments: readonly Segment[], backup: Backup | undefined): Promise<boolean> {
    const { archive, group, signal } = this.#deps;
    for await (const [{ first, index }, stored] of readSegments(archive, segments, signal)) {
      // A damaged segment must not end all later backups.
      if (stored instanceof Error) {
        this.hasGap ||= stored instanceof CorruptionError && index > (backup?.index ?? 0);
        continue;
      }
      const inLog = group.isLeader ? group.log.baseIndex + 1 : Infinity;
      const from = Math.max(first, Math.min(this.#tail.firstIndex, inLog));
      for (const run of from > index ? [] : await this.#read(from)) {
        const range = [run.first, Math.min(index, lastIndexOf(run))] as const;
        if (range[0] > range[1]) break;
        const own = EntryBatch.decode(run.first, run.bytes).slice(...range);
        const archived = Buffer.concat(entriesIn(stored, ...range).map(({ bytes }) => bytes));
        if (!archived.equals(own.bytes)) return true;
      }
    }
    // An idle history is pruned down to its backups.
    return backup !== undefined && backup.index > (segments.at(-1)?.index ?? 0) && (await this.#backupDiffers(backup));
  }

  /** Whether this node has another entry at the index of a backup. Two logs may share a term, but hardly a time. */
  async #backupDiffers({ name, index }: Backup): Promise<boolean> {
    const { archive, signal } = this.#deps;
    const [run] = await this.#read(index);
    if (run?.first !== index) return false;
    const { term, time } = EntryBatch.decode(run.first, run.bytes).entry(index);
    try {
      const header = await readResourceHeader(archive.get(name, signal));
      return header.term !== term || header.time !== time;
    } catch (error) {
      // The audit replaces a damaged backup.
      if (isDamage(error)) return false;
      throw error;
    }
  }

  /** Whether a full segment waits. The tail could overflow before the next regular upload. */
  get isBehind(): boolean {
    return this.#tail.addedBytes - this.#addedBytes >= SEGMENT_BYTES;
  }

  /** Stores all entries that are applied now. */
  async upload(): Promise<void> {
    this.#addedBytes = this.#tail.addedBytes;
    const { archive, group, history, report, signal } = this.#deps;
    const { appliedIndex } = group.status();
    while (this.end !== undefined && this.end < appliedIndex) {
      const runs = await this.#read(this.end + 1);
      if (runs.length === 0) {
        if (!group.isLeader) return;
        this.end = Math.min(this.#tail.firstIndex - 1, group.log.baseIndex);
        this.hasGap = true;
        continue;
      }
      invariant(runs[0]?.first === this.end + 1, 'an upload continues the previous one');
      const segment = await putSegment(archive, history, runs, signal);
      if (!signal.aborted) report.newestEntry = segment;
      this.end = Math.max(this.end, segment.index);
      this.bytes += segment.size;
      this.segments++;
      this.#tail.forget(this.end);
    }
  }

  /** Empty if the entry is compacted. Only a leader reads its log. */
  async #read(from: number): Promise<Entries[]> {
    const runs = this.#tail.from(from, SEGMENT_BYTES);
    const { group } = this.#deps;
    if (runs.length > 0 || !group.isLeader) return runs;
    const read = await group.readApplied(from, SEGMENT_BYTES);
    if (read === undefined) return [];
    // The tail has better dates for its part, and these entries are older than those.
    const batch = read.slice(from, Math.min(read.lastIndex, Math.max(from, this.#tail.firstIndex - 1)));
    return [
      { first: from, bytes: batch.bytes, dates: [[batch.lastIndex, Math.min(Date.now(), this.#tail.firstDate)]] },
    ];
  }
}
