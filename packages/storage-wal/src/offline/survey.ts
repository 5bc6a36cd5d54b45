import { type GroupId, type InspectedEntry, RaftError, StorageFormatError } from '@lolraft/raft-core';
import { cutEntries, ENTRY_HEADER_BYTES, StoredEntries } from '@lolraft/raft-core/internal';
import { PREAMBLE_BYTES, type SegmentFolder } from '../files/segment-folder.js';
import type { Extent } from '../log/block-index.js';
import type { EntryRun, GroupChange } from '../log/group-change.js';
import { findRecord, HEADER_BYTES, isBodyValid, readHeader, type RecordHeader, segmentSeed } from '../log/record.js';
import { readChanges } from '../log/record-reader.js';
import type { Acknowledged } from '../log/replay.js';
import { classifyTail } from '../log/tail.js';
import { SurveyedGroup } from './surveyed-group.js';

export interface Surveyed {
  readonly groups: ReadonlyMap<GroupId, SurveyedGroup>;
  /** Human-readable problems of the log. */
  readonly problems: readonly string[];
  /** The number of acknowledged writes that are missing from the end of the log. */
  readonly lostWrites: number;
}

/**
 * Reads a log like `replay`, but continues past damage. Read-only.
 * @param marked The log must extend at least to this write.
 */
export async function surveyLog(folder: SegmentFolder, marked: Acknowledged): Promise<Surveyed> {
  const survey = new Survey(folder, marked);
  const segments = await folder.list();
  let scratch: Buffer = Buffer.alloc(0);
  for (const segment of segments) {
    const bytes = await folder.read(segment, scratch);
    if (bytes.length > scratch.length) scratch = bytes;
    survey.segment(segment, bytes, segment === segments.at(-1));
  }
  if (segments.length === 0) survey.problems.push(`${folder.path} has lost everything that was in it`);
  return survey;
}

interface PlacedChange {
  readonly change: GroupChange;
  readonly extent: Extent;
}

class Survey implements Surveyed {
  readonly groups = new Map<GroupId, SurveyedGroup>();
  readonly problems: string[] = [];
  readonly #folder: SegmentFolder;
  readonly #marked: Acknowledged;
  #segment: number | undefined;
  /** The last valid header, even if its body is damaged. */
  #last: RecordHeader | undefined;
  /** The changes of the current, still incomplete write. */
  #changes: PlacedChange[] = [];

  constructor(folder: SegmentFolder, marked: Acknowledged) {
    this.#folder = folder;
    this.#marked = marked;
  }

  get lostWrites(): number {
    const { write, endsWrite } = this.#last ?? { write: 0, endsWrite: true };
    return Math.max(0, this.#marked.write - write + (endsWrite ? 0 : 1));
  }

  segment(segment: number, bytes: Buffer, isLast: boolean): void {
    const file = this.#folder.file(segment);
    const seed = segmentSeed(this.#folder.store, segment);
    const isFirst = this.#segment === undefined;
    if (this.#segment !== undefined && segment !== this.#segment + 1)
      this.problems.push(`${this.#folder.file(this.#segment + 1)} is missing`);
    this.#segment = segment;
    this.#attempt(() => {
      this.#folder.checkPreamble(segment, bytes, isLast && !isFirst);
    });
    let start = 0;
    for (let at = PREAMBLE_BYTES; ; ) {
      const header = readHeader(bytes, at, seed);
      const isValid = header !== undefined && isBodyValid(bytes, at, header);
      if (!isValid) {
        const write = (this.#last?.write ?? 0) + (this.#last?.endsWrite === false ? 0 : 1);
        const end = isLast ? classifyTail({ bytes, seed, start, stop: at, write }, this.#marked.write) : 'damaged';
        const next = header === undefined ? findRecord(bytes, at + 1, seed) : at;
        // For an older segment, the next segment reveals whether its end is missing.
        if (end !== 'damaged' || (next === bytes.length && !isLast)) {
          this.#endSegment(isLast);
          return;
        }
        this.problems.push(`${file} is damaged at byte ${at}: a write that was acknowledged is damaged or missing`);
        this.#applyAll();
        if (next === bytes.length) return;
        at = next;
        if (header === undefined) {
          this.#last = undefined;
          continue;
        }
      }
      this.#checkChain(file, at, header);
      const extent = { segment, offset: at, length: HEADER_BYTES + header.bodyLength };
      if (isValid) this.#read(file, bytes, extent, header);
      else this.#salvage(bytes, extent, header);
      this.#last = header;
      at += extent.length;
      if (!header.endsWrite) continue;
      this.#applyAll();
      start = at;
    }
  }

  /** Drops the changes of a torn last write, which was never acknowledged. */
  #endSegment(isLast: boolean): void {
    if (isLast) this.#changes = [];
    else this.#applyAll();
  }

  #checkChain(file: string, at: number, { previous, write, checksum, endsWrite }: RecordHeader): void {
    const last = this.#last;
    if (last !== undefined && (previous !== last.checksum || write < last.write || write > last.write + 1))
      this.problems.push(`${file} does not continue the preceding log at byte ${at}: a part is missing`);
    if (endsWrite && write === this.#marked.write && checksum !== this.#marked.checksum)
      this.problems.push(`${file} does not hold the log that was written last`);
  }

  #read(file: string, bytes: Buffer, extent: Extent, header: RecordHeader): void {
    try {
      readChanges(bytes, extent.offset, header, (change) => this.#changes.push({ change, extent }));
    } catch (error) {
      if (!(error instanceof RaftError || error instanceof RangeError)) throw error;
      this.problems.push(`${file} cannot be read at byte ${extent.offset}: ${error.message}`);
    }
  }

  /**
   * Recovers the entries of known groups from a record with a damaged body, if an entry's own checksum locates the
   * damage. Nothing else in the record is trusted.
   */
  #salvage(bytes: Buffer, extent: Extent, header: RecordHeader): void {
    const found: { readonly group: SurveyedGroup; readonly entries: EntryRun }[] = [];
    const damaged: InspectedEntry[] = [];
    try {
      readChanges(bytes, extent.offset, header, ({ group: name, entries }, from, to) => {
        const group = this.groups.get(name);
        if (group === undefined || entries === undefined) return;
        const checker = new StoredEntries(entries.firstIndex);
        const pieces = cutEntries(bytes.subarray(from, to));
        const checked = pieces.map((each) => checker.judge(checker.next, each));
        damaged.push(...checked.filter(({ problem }) => problem !== undefined));
        if (checked.some(carriesIndex)) found.push({ group, entries });
      });
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      return;
    }
    if (damaged.length > 0) for (const { group, entries } of found) group.hold(entries, extent);
  }

  #applyAll(): void {
    for (const { change, extent } of this.#changes) {
      const { group: name, isRemoved } = change;
      if (isRemoved === true) {
        this.groups.delete(name);
        continue;
      }
      const group = this.groups.get(name) ?? new SurveyedGroup(name);
      this.groups.set(name, group);
      this.#attempt(() => {
        group.apply(change, extent);
      });
    }
    this.#changes = [];
  }

  #attempt(part: () => void): void {
    try {
      part();
    } catch (error) {
      if (!(error instanceof RaftError) || error instanceof StorageFormatError) throw error;
      this.problems.push('what' in error && typeof error.what === 'string' ? error.what : error.message);
    }
  }
}

/** Whether a possibly damaged entry contains the index that its record assigns to it. */
function carriesIndex({ index, bytes }: InspectedEntry): boolean {
  if (bytes.length < ENTRY_HEADER_BYTES) return false;
  return new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(12, true) === BigInt(index);
}
