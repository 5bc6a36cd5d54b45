import { type Archive, CorruptionError, EntryBatch, type RaftGroup, UnavailableError } from '@lolraft/raft-core';
import { type EntryId, idIn, isSameEntry, mayPrecede } from './entry-id.js';
import { lastIndexOf, type LogTail } from './log-tail.js';
import { LogTree, readBackupId } from './log-tree.js';
import { type Backup, type Parts, type Segment, SHARDS } from './parts.js';
import { readPositions } from './positions.js';
import { type DatedBatch, type Entries, entriesIn, readSegments } from './segment.js';

export const SEGMENT_BYTES = 4 * 1024 * 1024;
/** The segments to compare: several, because entries without a command can be equal in two histories. */
export const COMPARED_SEGMENTS = 4;

/**
 * No session gets such an id, so its end is an entry without an effect, which every build can apply. It is random,
 * because clones that start alike can give an entry the same log time.
 */
const unusedSession = (): number => Number.MAX_SAFE_INTEGER - Math.floor(Math.random() * 2 ** 32);
/** Milliseconds for the commit of the entry that `newEntry` writes. */
const COMMIT_TIMEOUT = 10_000;

export interface Comparison {
  /** Whether the parts differ from this node's log, or from each other. */
  readonly differs: boolean;
  /** The parts whose last entry this node has too. The others are ahead of it, damaged, or compacted here. */
  readonly matched: readonly (Backup | Segment)[];
  readonly damaged: readonly Segment[];
  /** The last index of the matched parts, and (`end`) of all intact ones. -1 without any. */
  readonly reached: number;
  readonly end: number;
}

/** What to compare of a history. @param segments its newest, the oldest first. */
export function newestParts({ backups: [backup], segments }: Parts): Parts {
  const newest = segments.slice(-COMPARED_SEGMENTS);
  const isRecent = backup !== undefined && backup.index >= (newest[0]?.first ?? 0) - 1;
  return { backups: isRecent ? [backup] : [], segments: newest };
}

/** The applied entries that this node still has. */
export class OwnLog {
  readonly tail: LogTail;
  readonly #group: RaftGroup;

  constructor(group: RaftGroup, tail: LogTail) {
    this.#group = group;
    this.tail = tail;
  }

  /** Reads entries from `from` on. Empty if that entry is compacted. Only a leader reads its log beyond the tail. */
  async read(from: number, maxBytes = SEGMENT_BYTES): Promise<Entries[]> {
    const { tail } = this;
    const runs = tail.from(from, maxBytes);
    if (runs.length > 0 || !this.#group.isLeader) return runs;
    const read = await this.#group.readApplied(from, maxBytes);
    if (read === undefined) return [];
    // The tail has better dates for its part, and these entries are older than those.
    const batch = read.slice(from, Math.min(read.lastIndex, Math.max(from, tail.firstIndex - 1)));
    return [{ first: from, bytes: batch.bytes, dates: [[batch.lastIndex, Math.min(Date.now(), tail.firstDate)]] }];
  }

  /** The id of the entry at `index`. Undefined if the entry is compacted, or not applied. */
  async idOf(index: number): Promise<EntryId | undefined> {
    const [run] = await this.read(index, 1);
    if (run?.first === index) return idIn(EntryBatch.decode(index, run.bytes), index);
    const snapshot = this.#snapshot;
    return index > 0 && snapshot.index === index ? snapshot : undefined;
  }

  /** Commits an entry, which no earlier copy of the cluster has. @throws {RaftError} */
  async newEntry(signal: AbortSignal): Promise<EntryId> {
    const { index } = await this.#group.session('close', unusedSession(), { signal, timeout: COMMIT_TIMEOUT });
    const id = await this.idOf(index);
    if (id === undefined) throw new UnavailableError(`entry ${index} cannot be read`, 'not_applied');
    return id;
  }

  get #snapshot(): EntryId {
    return this.#group.snapshotEntry;
  }

  async compare(archive: Archive, parts: Parts, signal: AbortSignal): Promise<Comparison> {
    const tree = new LogTree(parts);
    const [matched, damaged] = [[] as (Backup | Segment)[], [] as Segment[]];
    let [reached, end] = [-1, -1];
    const different = { differs: true, matched, damaged, reached, end };
    const count = (part: Backup | Segment, index: number, isOwn: boolean | undefined): void => {
      end = Math.max(end, index);
      if (isOwn !== true) return;
      matched.push(part);
      reached = Math.max(reached, index);
    };
    for await (const [segment, stored, link] of readSegments(archive, parts.segments, signal)) {
      if (stored instanceof CorruptionError) damaged.push(segment);
      if (stored instanceof Error) continue;
      tree.addSegment(segment, stored, link);
      const isOwn = await this.#has(idIn((stored.at(-1) as DatedBatch).batch, segment.index));
      if (isOwn === false || (link !== undefined && (await this.#has(link)) === false)) return different;
      if (await this.#entriesDiffer(segment, stored)) return different;
      count(segment, segment.index, isOwn);
    }
    for (const backup of parts.backups) {
      const hasShards = backup.version === SHARDS;
      const id = hasShards
        ? (await readPositions(archive, backup, signal))?.[0]?.entry
        : await readBackupId(archive, backup, signal);
      if (id === undefined) continue;
      if (!hasShards) tree.addBackup(backup, id);
      const isOwn = await this.#has(id);
      if (isOwn === false) return different;
      count(backup, id.index, isOwn);
    }
    return { differs: tree.hasFork, matched, damaged, reached, end };
  }

  /** Whether an entry is of this log. Undefined if that is not known. */
  async #has(id: EntryId): Promise<boolean | undefined> {
    const own = await this.idOf(id.index);
    if (own !== undefined) return isSameEntry(own, id);
    const snapshot = this.#snapshot;
    return id.index < snapshot.index && !mayPrecede(id, snapshot) ? false : undefined;
  }

  async #entriesDiffer({ first, index }: Segment, stored: readonly DatedBatch[]): Promise<boolean> {
    const inLog = this.#group.isLeader ? this.#group.log.baseIndex + 1 : Infinity;
    const from = Math.max(first, Math.min(this.tail.firstIndex, inLog));
    for (const run of from > index ? [] : await this.read(from)) {
      const range = [run.first, Math.min(index, lastIndexOf(run))] as const;
      if (range[0] > range[1]) break;
      const own = EntryBatch.decode(run.first, run.bytes).slice(...range);
      const archived = Buffer.concat(entriesIn(stored, ...range).map(({ bytes }) => bytes));
      if (!archived.equals(own.bytes)) return true;
    }
    return false;
  }
}
