// A segment is one line with a checksum and JSON, and then entries as the log stores them, each with its own checksum.
// Its *link* identifies the entry before its first. It is stored as a date mark of that entry with further numbers,
// which older builds skip: [index, date, term, time, checksum], without the checksum if that is not known.
// A merged segment is large, so all work on one is done in pieces, between which the event loop runs.
import { crc32 } from 'node:zlib';
import {
  type Archive,
  CorruptionError,
  EntryBatch,
  SnapshotNotFoundError,
  systemClock,
  UnknownEntryError,
} from '@lolraft/raft-core';
import { ChunkReader, invariant, TimeSlicer } from '@lolraft/raft-core/internal';
import type { EntryId } from './entry-id.js';
import { newSegment, type Segment } from './parts.js';

const HEADER_START = '{"format":1,"dates":[';
/** Requests that run at once, because a bucket takes long for each. */
export const PARALLEL_REQUESTS = 8;
const READ_AHEAD_BYTES = 32 * 1024 * 1024;
const PIECE_BYTES = 64 * 1024;
/** An entry begins with its length. */
const LENGTH_BYTES = 4;
const LINE_FEED = 0x0a;

/** The entries up to `index`, after the previous mark, were applied at `date` or before. */
export type DateMark = [index: number, date: number];

/** Consecutive entries. The last mark has the last index. */
export interface Entries {
  readonly first: number;
  readonly bytes: Uint8Array;
  readonly dates: readonly DateMark[];
}

/** Verified entries. */
export class DatedBatch implements Entries {
  readonly batch: EntryBatch;
  readonly dates: readonly DateMark[];

  /** @param dates marks that cover at least the batch. */
  constructor(batch: EntryBatch, dates: readonly DateMark[]) {
    const last = markAt(dates, batch.lastIndex);
    this.batch = batch;
    this.dates = [...dates.slice(markAt(dates, batch.firstIndex), last), [batch.lastIndex, dates[last]?.[1] ?? 0]];
  }

  get first(): number {
    return this.batch.firstIndex;
  }

  get bytes(): Uint8Array {
    return this.batch.bytes;
  }

  /** When the entry was applied, or later. */
  dateOf(index: number): number {
    return (this.dates[markAt(this.dates, index)] as DateMark)[1];
  }
}

/** The position of the mark that covers an entry. */
function markAt(dates: readonly DateMark[], index: number): number {
  let [low, high] = [0, dates.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((dates[middle] as DateMark)[0] < index) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The entries `from` to `to` that these batches have. */
export function entriesIn(batches: readonly DatedBatch[], from: number, to = Infinity): DatedBatch[] {
  return batches.flatMap((each) => {
    const { batch, dates } = each;
    const [first, last] = [Math.max(from, batch.firstIndex), Math.min(to, batch.lastIndex)];
    if (first > last) return [];
    return last - first + 1 === batch.count ? each : new DatedBatch(batch.slice(first, last), dates);
  });
}

export interface SegmentOptions {
  /** The entry before the first, if it is known. */
  readonly link?: EntryId | undefined;
  /** Called before the segment is stored. */
  readonly onNamed?: ((segment: Segment) => void) | undefined;
}

function linkMark({ index, term, time, checksum }: EntryId, date: number): number[] {
  return [index, date, term, time, ...(checksum === undefined ? [] : [checksum])];
}

function linkIn([mark = []]: readonly (readonly number[])[], { first }: Segment): EntryId | undefined {
  const [index, , term, time, checksum] = mark;
  return index === first - 1 && term !== undefined && time !== undefined ? { index, term, time, checksum } : undefined;
}

/** Stores consecutive runs, at least one, as one segment. */
export async function putSegment(
  archive: Archive,
  history: string,
  runs: readonly Entries[],
  signal?: AbortSignal,
  { link, onNamed }: SegmentOptions = {},
): Promise<Segment> {
  const { first, dates: firstDates } = runs[0] as Entries;
  invariant(link === undefined || link.index === first - 1, 'a segment is linked to the entry before it');
  const slicer = new TimeSlicer(systemClock());
  const marks = link === undefined ? [] : [JSON.stringify(linkMark(link, (firstDates[0] as DateMark)[1]))];
  for (const { dates } of runs) {
    marks.push(JSON.stringify(dates).slice(1, -1));
    await slicer.yieldIfDue();
  }
  const header = `${HEADER_START}${marks.join()}]}`;
  const chunks = [Buffer.from(`${crc32(header)} ${header}\n`), ...runs.map(({ bytes }) => bytes)];
  const size = chunks.reduce((sum, { length }) => sum + length, 0);
  const [index, date] = (runs.at(-1) as Entries).dates.at(-1) as DateMark;
  const segment = newSegment({ history, first, index, date, size });
  onNamed?.(segment);
  await archive.put(segment.name, joined(chunks), signal);
  return segment;
}

/** Joins small chunks, because a folder writes each with a call of its own. */
function* joined(chunks: readonly Uint8Array[]): Generator<Uint8Array, void> {
  let [from, size] = [0, 0];
  for (const [position, chunk] of chunks.entries()) {
    size += chunk.length;
    if (size < PIECE_BYTES && position + 1 < chunks.length) continue;
    yield from === position ? chunk : Buffer.concat(chunks.slice(from, position + 1));
    [from, size] = [position + 1, 0];
  }
}

/** Returns the marks of the first line, and the bytes that were read beyond it. */
async function readHeader(reader: ChunkReader, name: string, slicer: TimeSlicer): Promise<[DateMark[], Buffer]> {
  const pieces: Uint8Array[] = [];
  // Most segments are small, so this reserves no memory beyond what has arrived.
  while (pieces.at(-1)?.includes(LINE_FEED) !== true && (await reader.fill(1)))
    pieces.push(await reader.take(Math.min(PIECE_BYTES, reader.buffered.length)));
  const bytes = Buffer.concat(pieces);
  const [start, end] = [bytes.indexOf(' ') + 1, bytes.indexOf(LINE_FEED)];
  if (end <= start || bytes.toString('latin1', 0, start) !== `${crc32(bytes.subarray(start, end))} `)
    throw new CorruptionError('its first line fails its checksum');
  const header = bytes.toString('latin1', start, end);
  if (!header.startsWith(HEADER_START)) throw new UnknownEntryError(`${name} has an unknown format: run a newer build`);
  const marks = header.slice(HEADER_START.length, -']}'.length);
  const dates: DateMark[] = [];
  for (let from = 0; from < marks.length; ) {
    const to = marks.indexOf(']', from + PIECE_BYTES) + 1 || marks.length;
    dates.push(...(JSON.parse(`[${marks.slice(from, to)}]`) as DateMark[]));
    from = to + 1;
    await slicer.yieldIfDue();
  }
  return [dates, bytes.subarray(end + 1)];
}

/** The bytes of the complete entries at the start. */
function completeBytes(bytes: Buffer): number {
  let end = 0;
  while (end + LENGTH_BYTES <= bytes.length) {
    const length = bytes.readUInt32LE(end);
    if (length === 0 || end + length > bytes.length) break;
    end += length;
  }
  return end;
}

type SegmentRead = readonly [segment: Segment, entries: DatedBatch[] | Error, link?: EntryId | undefined];

/** @throws {CorruptionError | SnapshotNotFoundError | UnknownEntryError} */
async function readSegment(archive: Archive, segment: Segment, signal?: AbortSignal): Promise<SegmentRead> {
  const chunks = archive.get(segment.name, signal)[Symbol.asyncIterator]();
  const reader = new ChunkReader(chunks);
  const slicer = new TimeSlicer(systemClock(), { sliceMs: 1 });
  try {
    const [dates, start] = await readHeader(reader, segment.name, slicer);
    const batches: DatedBatch[] = [];
    let next = segment.first;
    for (let rest = start, isLast = false; !isLast; ) {
      const wanted = Math.max(PIECE_BYTES, rest.length);
      const more = await reader.take(wanted);
      const bytes = more.length === 0 ? rest : Buffer.concat([rest, more]);
      isLast = more.length < wanted;
      const batch = EntryBatch.decode(next, isLast ? bytes : bytes.subarray(0, completeBytes(bytes)));
      if (batch.count > 0) batches.push(new DatedBatch(batch, dates));
      [next, rest] = [batch.lastIndex + 1, bytes.subarray(batch.byteLength)];
      await slicer.yieldIfDue();
    }
    if (next - 1 !== (segment.storedIndex ?? segment.index)) throw new CorruptionError(`it ends at entry ${next - 1}`);
    return [segment, entriesIn(batches, segment.first, segment.index), linkIn(dates, segment)];
  } finally {
    await chunks.return?.();
  }
}

/** Whether the error concerns one object, unlike an outage. */
export function isDamage(error: unknown): error is Error {
  return error instanceof CorruptionError || error instanceof SnapshotNotFoundError;
}

/** Reads segments ahead. In place of its entries, one may give a `CorruptionError` or a `SnapshotNotFoundError`. */
export async function* readSegments(
  archive: Archive,
  segments: readonly Segment[],
  signal?: AbortSignal,
): AsyncGenerator<SegmentRead, void> {
  const read = async (segment: Segment): Promise<SegmentRead> => {
    try {
      return await readSegment(archive, segment, signal);
    } catch (error) {
      if (error instanceof SnapshotNotFoundError) return [segment, error];
      if (!isDamage(error)) throw error;
      return [segment, new CorruptionError(`${segment.name} is damaged: ${error.message}`)];
    }
  };
  for (let from = 0; from < segments.length; ) {
    let bytes = 0;
    const next = segments
      .slice(from, from + PARALLEL_REQUESTS)
      .filter(({ size }, position) => (bytes += size) <= READ_AHEAD_BYTES || position === 0);
    from += next.length;
    yield* await Promise.all(next.map(read));
  }
}
