// A segment is one line with a checksum and JSON, and then entries as the log stores them, each with its own checksum.
import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import {
  type Archive,
  CorruptionError,
  EntryBatch,
  SnapshotNotFoundError,
  UnknownEntryError,
} from '@lolraft/raft-core';
import type { Segment } from './parts.js';

const FORMAT = 1;
/** Requests that run at once, because a bucket takes long for each. */
export const PARALLEL_REQUESTS = 8;

/** The entries up to `index`, after the previous mark, were applied at `date` or before. */
export type DateMark = [index: number, date: number];

/** Consecutive entries. The last mark has the last index. */
export interface Entries {
  readonly first: number;
  readonly bytes: Uint8Array;
  readonly dates: readonly DateMark[];
}

export function encodeSegment(runs: readonly Entries[]): Uint8Array[] {
  const header = JSON.stringify({ format: FORMAT, dates: runs.flatMap(({ dates }) => dates) });
  return [Buffer.from(`${crc32(header)} ${header}\n`), ...runs.map(({ bytes }) => bytes)];
}

export interface DatedBatch {
  readonly batch: EntryBatch;
  /** When the entry was applied, or later. */
  readonly dateOf: (index: number) => number;
}

/** @throws {CorruptionError | SnapshotNotFoundError | UnknownEntryError} */
async function readSegment(archive: Archive, segment: Segment, signal?: AbortSignal): Promise<DatedBatch> {
  const bytes = await buffer(archive.get(segment.name, signal));
  const end = bytes.indexOf('\n') + 1;
  const [, checksum, header = ''] = /^(\d+) (.*)\n$/.exec(bytes.toString('latin1', 0, end)) ?? [];
  if (Number(checksum) !== crc32(header)) throw new CorruptionError('its first line fails its checksum');
  const { format, dates } = JSON.parse(header) as { format: number; dates: DateMark[] };
  if (format !== FORMAT) throw new UnknownEntryError(`${segment.name} has format ${format}: run a newer build`);
  const batch = EntryBatch.decode(segment.first, bytes.subarray(end));
  if (batch.lastIndex !== segment.index) throw new CorruptionError(`it ends at entry ${batch.lastIndex}`);
  return { batch, dateOf: (index) => dates.find(([last]) => index <= last)?.[1] ?? segment.date };
}

/** Whether the error concerns one object, unlike an outage. */
export function isDamage(error: unknown): error is Error {
  return error instanceof CorruptionError || error instanceof SnapshotNotFoundError;
}

/** Reads ahead. A damaged segment gives its error in place of its entries. */
export async function* readSegments(
  archive: Archive,
  segments: readonly Segment[],
  signal?: AbortSignal,
): AsyncGenerator<readonly [Segment, DatedBatch | Error], void> {
  for (let from = 0; from < segments.length; from += PARALLEL_REQUESTS)
    yield* await Promise.all(
      segments.slice(from, from + PARALLEL_REQUESTS).map(async (segment) => {
        try {
          return [segment, await readSegment(archive, segment, signal)] as const;
        } catch (error) {
          if (!isDamage(error)) throw error;
          return [segment, new CorruptionError(`${segment.name} is damaged: ${error.message}`)] as const;
        }
      }),
    );
}
