import { readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { RaftError } from '@lolraft/raft-core';
import { dump, temporaryFolder } from '@lolraft/tool-storage-testkit';
import { WalStorage, type WalStorageOptions } from '../../src/index.js';
import { copyStore } from './folder.js';

/** Marks are written only on open and close, so that tests control the timing. */
export const QUIET: WalStorageOptions = { reserveBytes: 0, markIntervalMs: 3_600_000 };

/** The result of opening a damaged copy. */
export type Opened = { readonly state: string } | { readonly error: RaftError };

/** A write to the log: where its bytes are, and what the store held before it and after it. */
export interface WrittenSpan {
  readonly file: string;
  readonly from: number;
  readonly to: number;
  readonly before: string;
  readonly after: string;
}

/** A store that a crash has left, to be copied and damaged. */
export class DamagedStore {
  readonly #folder: Awaited<ReturnType<typeof temporaryFolder>>;
  readonly #options: WalStorageOptions;
  readonly writes: readonly WrittenSpan[];
  #copies = 0;

  private constructor(
    folder: Awaited<ReturnType<typeof temporaryFolder>>,
    options: WalStorageOptions,
    writes: readonly WrittenSpan[],
  ) {
    this.#folder = folder;
    this.#options = options;
    this.writes = writes;
  }

  /** Runs the writes; those from the `settled`-th on were acknowledged after the last mark. */
  static async make(
    writes: readonly Parameters<WalStorage['write']>[0][],
    settled: number,
    options: WalStorageOptions = {},
  ): Promise<DamagedStore> {
    const folder = await temporaryFolder();
    // Small segments, because each copy is written and read in full, including its preallocated space.
    const all = { ...QUIET, segmentBytes: 64 * 1024, ...options };
    const live = path.join(folder.path, 'live');
    let storage = await WalStorage.open(live, all);
    const spans: WrittenSpan[] = [];
    for (const [i, write] of writes.entries()) {
      if (i === settled) {
        await storage.close();
        storage = await WalStorage.open(live, all);
      }
      const before = await dump(storage);
      const end = await endOfLog(live);
      await storage.write(write);
      const { file, offset } = await endOfLog(live);
      const from = file === end.file ? end.offset : 0;
      spans.push({ file, from, to: offset, before, after: await dump(storage) });
    }
    await copyStore(live, path.join(folder.path, 'base'));
    await storage.close();
    return new DamagedStore(folder, all, spans);
  }

  get last(): WrittenSpan {
    const last = this.writes.at(-1);
    if (last === undefined) throw new Error('a store without writes');
    return last;
  }

  /** Files by their path in the data directory, in order. */
  async files(pattern: RegExp): Promise<string[]> {
    const names = await readdir(this.#base, { recursive: true });
    return names.filter((name) => pattern.test(name)).sort();
  }

  bytesOf(file: string): Promise<Buffer> {
    return readFile(path.join(this.#base, file));
  }

  /** A copy of the data directory. */
  async copy(): Promise<string> {
    const copy = path.join(this.#folder.path, `copy-${this.#copies++}`);
    await copyStore(this.#base, copy);
    return copy;
  }

  /** Opens a copy in which one file was changed; undefined deletes it. */
  async openWith(file: string, change: (bytes: Buffer) => Buffer | undefined): Promise<Opened> {
    const copy = await this.copy();
    const bytes = change(await readFile(path.join(copy, file)));
    if (bytes === undefined) await rm(path.join(copy, file));
    else await writeFile(path.join(copy, file), bytes);
    const opened = await this.open(copy);
    await rm(copy, { recursive: true });
    return opened;
  }

  /** Opens a copy with one bit of a file flipped. */
  flip(file: string, offset: number): Promise<Opened> {
    return this.openWith(file, (bytes) => {
      bytes[offset] = (bytes[offset] ?? 0) ^ (1 << (offset % 8));
      return bytes;
    });
  }

  async open(directory: string): Promise<Opened> {
    let storage: WalStorage;
    try {
      storage = await WalStorage.open(directory, this.#options);
    } catch (error) {
      // Any error other than a `RaftError` fails the test.
      if (error instanceof RaftError) return { error };
      throw error;
    }
    try {
      return { state: await dump(storage) };
    } finally {
      await storage.close();
    }
  }

  remove(): Promise<void> {
    return this.#folder.remove();
  }

  get #base(): string {
    return path.join(this.#folder.path, 'base');
  }
}

/** The end of the last record. No record ends with a zero, and only zeros follow the last one. */
export async function endOfLog(directory: string): Promise<{ file: string; offset: number }> {
  const name = (await readdir(path.join(directory, 'log'))).sort().at(-1) ?? '';
  const file = path.join('log', name);
  const bytes = await readFile(path.join(directory, file));
  let offset = bytes.length;
  while (offset > 0 && bytes[offset - 1] === 0) offset--;
  return { file, offset };
}

export async function sizeOf(folder: string): Promise<number> {
  let sum = 0;
  for (const name of await readdir(folder)) {
    // A file may be deleted meanwhile.
    sum += await stat(path.join(folder, name)).then(
      ({ size }) => size,
      () => 0,
    );
  }
  return sum;
}

/** `count` offsets, spread over a range of a file. */
export function spread(count: number, from: number, to: number): number[] {
  const step = Math.max(1, (to - from) / count);
  const offsets: number[] = [];
  for (let at = from; at < to; at += step) offsets.push(Math.floor(at));
  return offsets;
}
