import { open } from 'node:fs/promises';
import {
  DamagedDirectoryError,
  type GroupId,
  type InspectedEntry,
  type InspectedGroup,
  StorageFormatError,
  type StoreId,
  type StoreIdentity,
  type StoreInspection,
} from '@lolraft/raft-core';
import { copyBytes, cutEntries, StoredEntries } from '@lolraft/raft-core/internal';
import { damage, type IdentityFile } from '@lolraft/storage-kit/internal';
import type { DirectoryLock } from '../files/directory-lock.js';
import { MarkFile } from '../files/mark-file.js';
import { SegmentFolder } from '../files/segment-folder.js';
import { findRecord, HEADER_BYTES, readHeader, segmentSeed } from '../log/record.js';
import { readChanges } from '../log/record-reader.js';
import type { Acknowledged } from '../log/replay.js';
import { withLocked } from '../open-store.js';
import type { EntrySpan } from './entry-locations.js';
import { type Surveyed, surveyLog } from './survey.js';

/** Inspects the data directory of a stopped node, even one too damaged to start. Read-only. */
export class StoreInspector implements StoreInspection {
  readonly path: string;
  readonly store: StoreId;
  readonly identity: StoreIdentity | undefined;
  readonly groups: readonly InspectedGroup[];
  readonly problems: readonly string[];
  readonly #lock: DirectoryLock;
  readonly #folder: SegmentFolder;
  readonly #found: Surveyed;

  private constructor(path: string, file: IdentityFile, lock: DirectoryLock, folder: SegmentFolder, found: Surveyed) {
    this.path = path;
    this.store = file.store;
    this.identity = file.identity;
    this.problems = found.problems;
    this.groups = [...found.groups.values()].sort((a, b) => (a.group < b.group ? -1 : 1));
    this.#lock = lock;
    this.#folder = folder;
    this.#found = found;
  }

  /** @throws as `DirectoryFormat.inspect` does. */
  static open(directory: string): Promise<StoreInspector> {
    return withLocked(directory, false, async ({ directory: { root, markFile, log }, lock, file }) => {
      if (file?.isFormatting !== false)
        throw new StorageFormatError(
          `${root} holds no store of lol: its creation was interrupted, and it has no data yet`,
        );
      const folder = new SegmentFolder(log, file.store);
      const { mark, problems } = await readMark(markFile, file.store);
      const found = await surveyLog(folder, mark);
      return new StoreInspector(root, file, lock, folder, {
        groups: found.groups,
        lostWrites: found.lostWrites,
        problems: [...problems, ...found.problems],
      });
    });
  }

  async *entries(group: GroupId, from = 0, to = Infinity): AsyncGenerator<InspectedEntry, void, undefined> {
    const { groups, lostWrites } = this.#found;
    const found = groups.get(group);
    if (found?.snapshot === undefined) throw damage(`the record of group ${group} is missing or damaged`);
    const start = Math.max(from, found.firstIndex);
    const walk = new StoredEntries(start);
    for (const span of found.places.between(start, to)) {
      for (const { index, bytes } of await this.#read(group, span)) {
        if (index < walk.next) continue;
        if (index > to) return;
        yield* walk.missing(index);
        const entry = walk.judge(index, bytes);
        const isRemoved = entry.header !== undefined && found.isRemoved(index, entry.header.term);
        const truncationProblem = isRemoved ? 'a truncation had removed it, and cannot be read' : undefined;
        yield { ...entry, problem: entry.problem ?? truncationProblem };
      }
    }
    yield* walk.missing(Math.min(found.reach, to) + 1);
    // The lost writes may have belonged to any group.
    const lost =
      lostWrites === 1
        ? 'the last write that was acknowledged is'
        : `the last ${lostWrites} writes that were acknowledged are`;
    if (lostWrites > 0 && to > found.reach) yield walk.unreadable(`${lost} missing from the log`);
  }

  close(): Promise<void> {
    return this.#lock.release();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** The stored entries of a span, including damaged ones. */
  async #read(group: GroupId, { segment, offset, length, first, last }: EntrySpan): Promise<StoredEntry[]> {
    const bytes = await readUpTo(this.#folder.file(segment), offset, length);
    const seed = segmentSeed(this.#folder.store, segment);
    const found: StoredEntry[] = [];
    for (let at = 0; at < bytes.length; ) {
      const header = readHeader(bytes, at, seed, offset + at);
      if (header === undefined) {
        at = findRecord(bytes, at + 1, seed, offset);
        continue;
      }
      readChangesLeniently(bytes, at, header, ({ group: name, entries }, from, to) => {
        if (name !== group || entries === undefined) return;
        for (const [i, piece] of cutEntries(copyBytes(bytes.subarray(from, to))).entries()) {
          const index = entries.firstIndex + i;
          if (index >= first && index <= last) found.push({ index, bytes: piece });
        }
      });
      at += HEADER_BYTES + header.bodyLength;
    }
    return found;
  }
}

/**
 * Skips the unreadable remainder of a record. It belongs to another group: the survey could read this group's entries.
 */
function readChangesLeniently(...args: Parameters<typeof readChanges>): void {
  try {
    readChanges(...args);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
}

interface StoredEntry {
  readonly index: number;
  readonly bytes: Uint8Array;
}

async function readMark(
  file: string,
  store: StoreId,
): Promise<{ readonly mark: Acknowledged; readonly problems: readonly string[] }> {
  try {
    const marks = await MarkFile.open(file, store);
    await marks.close();
    return { mark: marks.mark, problems: [] };
  } catch (error) {
    if (!(error instanceof DamagedDirectoryError)) throw error;
    return { mark: { write: 0, checksum: 0 }, problems: [error.what] };
  }
}

/** Reads `length` bytes at `offset`. Returns fewer only at the end of the file. */
async function readUpTo(file: string, offset: number, length: number): Promise<Buffer> {
  const handle = await open(file, 'r');
  try {
    const bytes = Buffer.alloc(length);
    let read = 0;
    while (read < length) {
      const { bytesRead } = await handle.read(bytes, read, length - read, offset + read);
      if (bytesRead === 0) break;
      read += bytesRead;
    }
    return bytes.subarray(0, read);
  } finally {
    await handle.close();
  }
}
