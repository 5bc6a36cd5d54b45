import { readdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { type GroupId, groupId, InvalidArgumentError, type StoreId, storeId } from '@lolraft/raft-core';
import { resolveDirectory, syncDirectory } from '@lolraft/storage-kit/internal';
import { escapeName, unescapeName } from './names.js';

const FOLDER_PREFIX = 'reserved-';
const RESERVATION = /^([^.]+)\.([0-9a-f]{32})$/;

/** `NAME.STORE`: the node with this store may have created the group. It is a file name, and is sent as it is. */
export type Reservation = string;

export function reservationOf(id: GroupId, store: string): Reservation {
  return `${escapeName(id)}.${store}`;
}

/** @throws {InvalidArgumentError} */
export function parseReservation(reservation: Reservation): { readonly id: GroupId; readonly store: StoreId } {
  const [, name, store] = RESERVATION.exec(reservation) ?? [];
  if (name === undefined || store === undefined) throw new InvalidArgumentError('expected a reservation as NAME.STORE');
  return { id: groupId(unescapeName(name)), store: storeId(store) };
}

/**
 * The reservations of names that a node knows: see `decide.ts`. The set only grows. Each is an empty file, so a crash
 * cannot leave half of one.
 */
export class Reservations {
  readonly #parent: string;
  readonly #folder: string;
  readonly #all: Reservation[] = [];
  readonly #stores = new Map<GroupId, StoreId[]>();
  #loaded: Promise<void> | undefined;

  constructor(directory: string, store: string) {
    this.#parent = directory;
    this.#folder = path.join(directory, FOLDER_PREFIX + store);
  }

  async storesOf(id: GroupId): Promise<readonly string[]> {
    await this.#load();
    return [...(this.#stores.get(id) ?? [])];
  }

  /** In sorted order, so that a restart between two pages skips none. */
  async listAfter(last: Reservation, count: number): Promise<Reservation[]> {
    await this.#load();
    return this.#all
      .sort()
      .filter((each) => each > last)
      .slice(0, count);
  }

  /** Resolves once all are durable. @throws {InvalidArgumentError} or the error of the file system. */
  async add(reservations: readonly Reservation[]): Promise<void> {
    await this.#load();
    const missing = reservations.filter((each) => !this.#has(each));
    if (missing.length === 0) return;
    for (const each of missing) await writeFile(path.join(this.#folder, each), '');
    await syncDirectory(this.#folder);
    for (const each of missing) this.#remember(each);
  }

  #has(reservation: Reservation): boolean {
    const { id, store } = parseReservation(reservation);
    return this.#stores.get(id)?.includes(store) === true;
  }

  #remember(reservation: Reservation): void {
    if (this.#has(reservation)) return;
    const { id, store } = parseReservation(reservation);
    this.#stores.set(id, [...(this.#stores.get(id) ?? []), store]);
    this.#all.push(reservation);
  }

  #load(): Promise<void> {
    this.#loaded ??= this.#read().catch((error: unknown) => {
      this.#loaded = undefined;
      throw error;
    });
    return this.#loaded;
  }

  async #read(): Promise<void> {
    await resolveDirectory(this.#folder, true);
    // The folder can outlast a storage that the user has supplied, and the next store may begin another cluster.
    for (const name of await readdir(this.#parent))
      if (name.startsWith(FOLDER_PREFIX) && name !== path.basename(this.#folder))
        await rm(path.join(this.#parent, name), { recursive: true, force: true });
    // A process may have ended before it synced its last files.
    await syncDirectory(this.#folder);
    for (const name of await readdir(this.#folder)) if (RESERVATION.test(name)) this.#remember(name);
  }
}
