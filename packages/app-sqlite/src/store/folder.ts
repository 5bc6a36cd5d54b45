import {
  appendFileSync,
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import path from 'node:path';
import { type CheckpointFiles, CorruptionError } from '@lolraft/raft-core';
import { syncDirectory } from '@lolraft/storage-kit';
import { rename, renameSync } from '@lolraft/storage-kit/internal';

/** The suffix of a file beside the database that marks damage, which the next start would not notice. */
const DAMAGED = '-damaged';
const SUFFIXES = ['', '-wal', '-shm', '-journal', DAMAGED];
/** A field in the header of a database. */
const WRITE_VERSION = { offset: 18, max: 2 };

/** The files of one replica. The database must be closed while they are moved. */
export class Folder {
  readonly database: string;
  readonly #path: string;
  /** A database that is being built, from a snapshot or by a migration. */
  readonly #draft: string;

  constructor(folder: string) {
    this.#path = path.resolve(folder);
    this.database = path.join(this.#path, 'app.db');
    this.#draft = path.join(this.#path, 'draft.db');
  }

  /** Checks that the closed database exists and shows no sign of damage. @throws {CorruptionError} */
  check(): void {
    if (!existsSync(this.database)) throw new CorruptionError('it is missing');
    if (existsSync(this.database + DAMAGED))
      throw new CorruptionError(`damage was found earlier, see app.db${DAMAGED}`);
    // SQLite would open the file read-only, as if its permissions were wrong.
    if (byteAt(this.database, WRITE_VERSION.offset) > WRITE_VERSION.max)
      throw new CorruptionError('its header is damaged');
  }

  get files(): CheckpointFiles {
    const name = path.basename(this.database);
    return { folder: this.#path, minBytes: { [name]: 1 }, damageMarker: name + DAMAGED };
  }

  markDamaged(reason: string): void {
    writeFileSync(this.database + DAMAGED, `${reason}\n`);
  }

  /**
   * Leaves an empty WAL beside the closed database, where SQLite has copied and deleted its own. Otherwise a complete
   * database would look like one whose WAL is lost.
   */
  markComplete(): void {
    appendFileSync(`${this.database}-wal`, '', { mode: statSync(this.database).mode });
  }

  /** Returns the path for a new draft. */
  newDraft(): string {
    mkdirSync(this.#path, { recursive: true });
    this.deleteDraft();
    return this.#draft;
  }

  deleteDraft(): void {
    for (const suffix of SUFFIXES) rmSync(this.#draft + suffix, { force: true });
  }

  /** Deletes the database durably, so that its WAL can never meet the next one. */
  async deleteDatabase(): Promise<void> {
    for (const suffix of SUFFIXES) await rm(this.database + suffix, { force: true });
    await syncDirectory(this.#path);
  }

  /** Makes the draft the database. The draft must be closed and synced, and there must be no database. */
  adoptDraft(): void {
    renameSync(this.#draft, this.database);
  }

  /** @returns false if the database has further files, such as a WAL that a full disk has kept from being copied. */
  async moveTo(file: string): Promise<boolean> {
    if (SUFFIXES.some((suffix) => suffix !== '' && existsSync(this.database + suffix))) return false;
    await rename(this.database, file);
    return true;
  }

  /** Moves the database into a new folder, and returns that. Undefined if there is no database. */
  async moveAside(): Promise<string | undefined> {
    const files = SUFFIXES.map((suffix) => this.database + suffix).filter((file) => existsSync(file));
    if (files.length === 0) return undefined;
    const target = await mkdtemp(path.join(this.#path, 'kept-'));
    for (const file of files) await rename(file, path.join(target, path.basename(file)));
    await syncDirectory(target);
    await syncDirectory(this.#path);
    return target;
  }
}

/** The temporary file of an erasure. An install may build its draft at the same time. */
export function copyOf(database: string): string {
  return `${database}-copy`;
}

export function deleteCopy(database: string): void {
  for (const suffix of SUFFIXES) rmSync(copyOf(database) + suffix, { force: true });
}

function byteAt(file: string, offset: number): number {
  const byte = Buffer.alloc(1);
  const descriptor = openSync(file, 'r');
  try {
    readSync(descriptor, byte, 0, 1, offset);
    return byte.readUInt8();
  } finally {
    closeSync(descriptor);
  }
}
