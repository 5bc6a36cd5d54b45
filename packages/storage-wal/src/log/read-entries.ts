import { CorruptionError, EntryBatch, type GroupId, InvalidArgumentError } from '@lolraft/raft-core';
import { ENTRY_HEADER_BYTES } from '@lolraft/raft-core/internal';
import type { Extent } from './block-index.js';
import type { GroupChange } from './group-change.js';
import type { GroupLog } from './group-log.js';
import { HEADER_BYTES, isBodyValid, readHeader } from './record.js';
import { readChanges } from './record-reader.js';

/** The file access that a read needs: the bytes of an extent, and the checksum seed of a segment. */
export interface ExtentReader {
  read(extent: Extent): Promise<Buffer>;
  seedOf(segment: number): number;
}

/** The largest gap between two blocks that are still fetched with one read. */
const MAX_GAP = 64 * 1024;
/** Maximum size of one file read, unless a single block is longer. */
const MAX_READ = 1024 * 1024;

/**
 * See `RaftStorage.read`.
 * @throws {CorruptionError} if an entry is damaged or missing.
 */
export async function readEntries(
  files: ExtentReader,
  log: GroupLog,
  from: number,
  to: number,
  maxBytes: number,
): Promise<EntryBatch> {
  if (!(from <= to)) throw new InvalidArgumentError(`invalid read range from ${from} to ${to}`);
  const { firstIndex, lastIndex } = log.state ?? { firstIndex: 1, lastIndex: 0 };
  if (!(from >= firstIndex && from <= lastIndex)) {
    throw new CorruptionError(`group ${log.group} holds entries ${firstIndex}..${lastIndex}, not ${from}`);
  }
  const last = Math.min(to, lastIndex);
  const collector = new EntryCollector(log.group, from);
  for (const { extent, blocks } of planReads(log, from, last, maxBytes)) {
    const bytes = await files.read(extent);
    const seed = files.seedOf(extent.segment);
    // Take each block separately, because the gap between two may hold truncated entries.
    for (const block of blocks) collector.take(bytes, extent.offset, seed, block, Math.min(block.last, last));
  }
  return EntryBatch.decode(from, collector.join()).take(from, last, maxBytes);
}

interface Block {
  readonly extent: Extent;
  readonly last: number;
}

/** Nearby blocks that are fetched with one read. */
interface ReadRange {
  extent: Extent;
  readonly blocks: Block[];
}

function planReads({ blocks }: GroupLog, from: number, to: number, maxBytes: number): ReadRange[] {
  const found: ReadRange[] = [];
  const start = blocks.find(from);
  for (let at = start, bytes = 0; at < blocks.length && blocks.first(at) <= to; at++) {
    // A block is read and verified completely, so one that does not fit is left to the next read.
    bytes += blocks.bytes(at);
    if (at > start && bytes > maxBytes) break;
    const extent = blocks.place(at);
    const block: Block = { extent, last: blocks.last(at) };
    const range = found.at(-1);
    const joined = range === undefined ? undefined : join(range.extent, extent);
    if (range === undefined || joined === undefined) {
      found.push({ extent, blocks: [block] });
    } else {
      range.extent = joined;
      range.blocks.push(block);
    }
  }
  return found;
}

/** One extent that covers both, if the gap and the total length are small enough. */
function join(a: Extent, b: Extent): Extent | undefined {
  const gap = b.offset - a.offset - a.length;
  const length = b.offset + b.length - a.offset;
  return a.segment === b.segment && gap >= 0 && gap <= MAX_GAP && length <= MAX_READ ? { ...a, length } : undefined;
}

/** Gathers the entries of one group from the records that hold them, in order. */
class EntryCollector {
  readonly #group: GroupId;
  readonly #pieces: Buffer[] = [];
  #next: number;

  constructor(group: GroupId, next: number) {
    this.#group = group;
    this.#next = next;
  }

  /**
   * Collects the entries of a block.
   * @param offset The offset of `bytes` in the segment.
   * @param until The last index to collect.
   */
  take(bytes: Buffer, offset: number, seed: number, { extent }: Block, until: number): void {
    const end = extent.offset - offset + extent.length;
    for (let at = extent.offset - offset; at < end && this.#next <= until; ) {
      const header = readHeader(bytes, at, seed, offset + at);
      if (header === undefined || !isBodyValid(bytes, at, header))
        throw new CorruptionError(
          `group ${this.#group}: segment ${extent.segment} of the log is damaged at byte ${offset + at}`,
        );
      const collect = ({ entries }: GroupChange, from: number, to: number): void => {
        if (entries === undefined) return;
        const { firstIndex, lastIndex } = entries;
        if (this.#next < firstIndex || this.#next > lastIndex || this.#next > until) return;
        const start = skipEntries(bytes, from, this.#next - firstIndex);
        const end = until >= lastIndex ? to : skipEntries(bytes, start, until - this.#next + 1);
        this.#pieces.push(bytes.subarray(start, end));
        this.#next = Math.min(until, lastIndex) + 1;
      };
      readChanges(bytes, at, header, collect, this.#group);
      at += HEADER_BYTES + header.bodyLength;
    }
    if (this.#next <= until)
      throw new CorruptionError(`group ${this.#group}: entry ${this.#next} is not where the log says`);
  }

  /** Joins the entries into one array, which the batch will own. */
  join(): Uint8Array {
    const pieces = this.#pieces;
    const [only] = pieces;
    const length = pieces.reduce((sum, piece) => sum + piece.length, 0);
    // Avoid a copy if a single piece fills at least half of its buffer.
    if (pieces.length === 1 && only !== undefined && length * 2 >= only.buffer.byteLength)
      return new Uint8Array(only.buffer, only.byteOffset, length);
    const bytes = new Uint8Array(length);
    let at = 0;
    for (const piece of pieces) {
      bytes.set(piece, at);
      at += piece.length;
    }
    return bytes;
  }
}

/** The offset after the next `count` entries. */
function skipEntries(bytes: Buffer, at: number, count: number): number {
  for (let i = 0; i < count; i++) at += Math.max(ENTRY_HEADER_BYTES, bytes.readUInt32LE(at));
  return at;
}
