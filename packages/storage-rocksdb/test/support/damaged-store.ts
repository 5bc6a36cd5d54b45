import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { RaftError } from '@lolraft/raft-core';
import {
  A,
  AB,
  bootstrapWrite,
  dump,
  entries,
  N1,
  N2,
  snapshotAt,
  temporaryFolder,
} from '@lolraft/tool-storage-testkit';
import { RocksStorage, type RocksStorageOptions } from '../../src/index.js';
import { copyFolder } from './folder.js';
import { Database } from '../../src/native/database.js';

/** Bounds are raised only on open and close, so that tests control the timing. */
export const QUIET: RocksStorageOptions = {
  reserveBytes: 0,
  writeBufferBytes: 1024 * 1024,
  boundIntervalMs: 3_600_000,
};

/** The result of opening a damaged copy. */
export type Opened = { readonly state: string } | { readonly error: RaftError };

/** A crashed store to copy and damage. It has tables, a write-ahead log with several writes, and two groups. */
export class DamagedStore {
  readonly #folder: Awaited<ReturnType<typeof temporaryFolder>>;
  /** What the store held after each of the writes that are in the write-ahead log only. */
  readonly states: readonly string[];
  #copies = 0;
  #hasLostPower = false;

  private constructor(folder: Awaited<ReturnType<typeof temporaryFolder>>, states: readonly string[]) {
    this.#folder = folder;
    this.states = states;
  }

  static async make(): Promise<DamagedStore> {
    const folder = await temporaryFolder();
    const live = path.join(folder.path, 'live');
    let storage = await RocksStorage.open(live, QUIET);
    await storage.bind({ cluster: 'ab'.repeat(16) as never, node: N1 });
    await storage.write([bootstrapWrite(A), bootstrapWrite(AB)]);
    for (let i = 0; i < 300; i++) {
      await storage.write([A, AB].map((group) => ({ group, entries: [entries(i * 2 + 1, 2, 1, 100)] })));
    }
    await storage.write([{ group: A, truncateFrom: 500, entries: [entries(500, 3)] }, snapshotAt(AB, 200, 1, 150)]);
    await storage.close();
    await moveIntoTables(live);
    storage = await RocksStorage.open(live, QUIET);
    const states: string[] = [await dump(storage)];
    const write = async (...writes: Parameters<RocksStorage['write']>[0]) => {
      await storage.write(writes);
      states.push(await dump(storage));
    };
    await write({ group: A, entries: [entries(503, 5)] });
    await write({ group: A, entries: [entries(508, 1)] }, { group: AB, entries: [entries(601, 40, 1, 2000)] });
    await write({ group: A, truncateFrom: 505, entries: [entries(505, 4)] });
    await write({ group: AB, hardState: { term: 4, votedFor: N2 }, entries: [entries(641, 3, 4)] });
    await copyFolder(live, path.join(folder.path, 'base'));
    await storage.close();
    return new DamagedStore(folder, states);
  }

  get last(): string {
    return this.states.at(-1) ?? '';
  }

  /** The matching files, by their path in the data directory. */
  async files(pattern: RegExp): Promise<string[]> {
    const names = await readdir(path.join(this.#folder.path, 'base'), { recursive: true });
    return names.filter((name) => pattern.test(name));
  }

  async bytesOf(file: string): Promise<Buffer> {
    return readFile(path.join(this.#folder.path, 'base', file));
  }

  /** A copy of the data directory. */
  async copy(): Promise<string> {
    const copy = path.join(this.#folder.path, `copy-${this.#hasLostPower ? 'later-' : ''}${this.#copies++}`);
    await copyFolder(path.join(this.#folder.path, 'base'), copy);
    return copy;
  }

  /** The same store, as after a reboot. */
  afterPowerLoss(): DamagedStore {
    const store = new DamagedStore(this.#folder, this.states);
    store.#hasLostPower = true;
    return store;
  }

  /** Opens a copy in which one file was changed; undefined deletes it. */
  async openWith(file: string, change: (bytes: Buffer) => Buffer | undefined): Promise<Opened> {
    const copy = await this.copy();
    if (this.#hasLostPower) await forgetBoot(copy);
    const bytes = change(await readFile(path.join(copy, file)));
    if (bytes === undefined) await rm(path.join(copy, file));
    else await writeFile(path.join(copy, file), bytes);
    const opened = await openAndDump(copy);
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

  remove(): Promise<void> {
    return this.#folder.remove();
  }
}

/** Makes a directory look as if the system had rebooted. */
export async function forgetBoot(directory: string): Promise<void> {
  const file = path.join(directory, 'hardstate');
  const bytes = await readFile(file);
  for (const page of [0, 1]) bytes.fill(0, page * 4096 + 72, page * 4096 + 92);
  await writeFile(file, bytes);
}

export async function openAndDump(directory: string): Promise<Opened> {
  let storage: RocksStorage;
  try {
    storage = await RocksStorage.open(directory, QUIET);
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

/** `count` offsets, spread over a file. */
export function spread(count: number, size: number, from = 0): number[] {
  const step = Math.max(1, (size - from) / count);
  const offsets: number[] = [];
  for (let at = from; at < size; at += step) offsets.push(Math.floor(at));
  return offsets;
}

/**
 * An open store compacts its first table in the background. A copy from that time has a table that RocksDB does not
 * need, and whose loss is rightly no error.
 */
async function moveIntoTables(directory: string): Promise<void> {
  const database = await Database.open(path.join(directory, 'db'), {
    createIfMissing: false,
    writeBufferBytes: 2 ** 20,
  });
  await database.compact(Buffer.of(0), Buffer.of(0xff));
  await database.close();
}
