// A restore installs one state up to three times: after the replay of an archive, in its trial, and to serve. So each
// instance hands its database to the next. The rules:
//
// 1. Only a snapshot with the very bytes that the database was kept for gets it. A node that joins an existing cluster
//    installs another one.
// 2. The checksum of those bytes is only in memory, so no later process can use the file. Each start deletes it.
// 3. Until the node serves, the file is in the folder that a refusal of the backup deletes.
import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import path from 'node:path';
import type { Engine } from '@lolraft/app/internal';
import { crc32c, type StoredSnapshot } from '@lolraft/raft-core';
import { rename } from '@lolraft/storage-kit/internal';
import type { AppFolders } from '../node/app-folders.js';

const FILE = 'restored.db';

type State = Pick<StoredSnapshot, 'read'>;

/** The closed database of a restore, between two instances of the app. */
export class RestoredDatabase {
  readonly #folders: Pick<AppFolders, 'state' | 'scratch'>;
  #kept: { readonly file: string; readonly checksum: string } | undefined;
  /** The trial installs a state and then keeps the database for it, and need not read that twice. */
  readonly #checksums = new WeakMap<State, string>();

  constructor(folders: Pick<AppFolders, 'state' | 'scratch'>) {
    this.#folders = folders;
  }

  /** The same snapshot. Once that is read completely, `keep` knows its checksum. */
  summed(snapshot: StoredSnapshot): StoredSnapshot {
    const { index, term, time } = snapshot;
    const summed: StoredSnapshot = { index, term, time, read: () => this.#read(snapshot, summed) };
    return summed;
  }

  /** Closes the database of `engine`, which must have `state`. */
  async keep(engine: Pick<Engine, 'closeAndMove'>, state: State): Promise<void> {
    await this.discard();
    const kept = { file: this.#folders.scratch(FILE), checksum: await this.#checksumOf(state) };
    await mkdir(path.dirname(kept.file), { recursive: true, mode: 0o700 });
    if (await engine.closeAndMove(kept.file)) this.#kept = kept;
  }

  /** See `EngineOptions.takeDatabase`. */
  readonly take = async (snapshot: State, file: string): Promise<boolean> => {
    const kept = this.#kept;
    if (kept === undefined) return false;
    this.#kept = undefined;
    try {
      if (!existsSync(kept.file) || (await this.#checksumOf(snapshot)) !== kept.checksum) return false;
      await rename(kept.file, file);
      return true;
    } finally {
      await rm(kept.file, { force: true });
    }
  };

  /**
   * Call it at each start, once the storage is locked. The node deletes the folder of the restore without waiting for
   * its first install, so the database leaves that folder.
   */
  async moveToState(): Promise<void> {
    const file = path.join(this.#folders.state, FILE);
    await rm(file, { force: true });
    const kept = this.#kept;
    this.#kept = undefined;
    if (kept === undefined || !existsSync(kept.file)) return;
    await mkdir(this.#folders.state, { recursive: true });
    try {
      await rename(kept.file, file);
      this.#kept = { ...kept, file };
    } catch (error) {
      // If the state is on another file system, the node builds its database again.
      if ((error as NodeJS.ErrnoException).code !== 'EXDEV') throw error;
    }
  }

  /** Deletes a database that no instance has taken. */
  async discard(): Promise<void> {
    const kept = this.#kept;
    this.#kept = undefined;
    if (kept !== undefined) await rm(kept.file, { force: true });
  }

  /** The size and CRC-32C, by which initial members also compare their backups. */
  async #checksumOf(state: State): Promise<string> {
    if (!this.#checksums.has(state)) for await (const _ of this.#read(state, state));
    return this.#checksums.get(state) as string;
  }

  /** Records the checksum for `key` at the end of the state. */
  async *#read(state: State, key: State): AsyncGenerator<Uint8Array, void> {
    let [size, crc] = [0, 0];
    for await (const piece of state.read()) {
      size += piece.length;
      crc = crc32c(piece, 0, piece.length, crc);
      yield piece;
    }
    this.#checksums.set(key, `${size} ${crc}`);
  }
}
