import { readdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { RESERVED_NAMES_FOLDER } from '@lolraft/node/internal';
import {
  type GroupId,
  groupId,
  InvalidArgumentError,
  type StoreId,
  storeId,
  UnavailableError,
} from '@lolraft/raft-core';
import { errorMessage } from '@lolraft/raft-core/internal';
import { retryOpen } from '@lolraft/storage-kit';
import { resolveDirectory, syncDirectory } from '@lolraft/storage-kit/internal';
import { escapeName, unescapeName } from './names.js';

const RESERVATION = /^(?![_-])((?:[a-z0-9_-]|=[a-z]){1,63})\.([0-9a-f]{32})$/;

/** `NAME.STORE`: the node with this store may have created the group. It is a file name, and is sent as it is. */
export type Reservation = string;

export function reservationOf(id: GroupId, store: string): Reservation {
  return `${escapeName(id)}.${store}`;
}

/**
 * Stands for the store in a mark of deletion: see `deletions.ts`. To 0.4.0, a mark is thus the reservation of a store
 * that has left. It keeps the name used, and copies the mark, which takes effect after its upgrade.
 */
const DELETED = storeId('de1e7ed'.padEnd(32, '0'));

export function deletionMarkOf(id: GroupId): Reservation {
  return reservationOf(id, DELETED);
}

export function isDeletionMark(reservation: Reservation): boolean {
  return parseReservation(reservation).store === DELETED;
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
  readonly #folder: string;
  readonly #isNewStore: boolean;
  readonly #all: Reservation[] = [];
  readonly #stores = new Map<GroupId, StoreId[]>();
  readonly #deleted = new Set<GroupId>();
  #loaded: Promise<void> | undefined;

  /** @param isNewStore The folder can outlast a storage of the user's own, and is then that of another cluster. */
  constructor(directory: string, isNewStore: boolean) {
    this.#folder = path.join(directory, RESERVED_NAMES_FOLDER);
    this.#isNewStore = isNewStore;
  }

  async storesOf(id: GroupId): Promise<readonly string[]> {
    await this.#load();
    return [...(this.#stores.get(id) ?? [])];
  }

  /** The groups that have a mark of deletion. The set grows as marks are added. */
  async deleted(): Promise<ReadonlySet<GroupId>> {
    await this.#load();
    return this.#deleted;
  }

  /** Whether the group has a mark of deletion. False until the marks are loaded. */
  isDeleted(id: GroupId): boolean {
    return this.#deleted.has(id);
  }

  /** All names with a reservation or a mark. A creation that has failed also leaves a reservation. */
  async names(): Promise<GroupId[]> {
    await this.#load();
    return [...this.#stores.keys()];
  }

  /** Lists a page of reservations in sorted order, so that a restart between two pages skips none. */
  async listAfter(last: Reservation, count: number): Promise<Reservation[]> {
    await this.#load();
    return this.#all
      .sort()
      .filter((each) => each > last)
      .slice(0, count);
  }

  /** Stores the reservations, and resolves once all are durable. @throws {RaftError} */
  async add(reservations: readonly Reservation[]): Promise<void> {
    await this.#load();
    const missing = reservations.filter((each) => !this.#has(each));
    if (missing.length === 0) return;
    try {
      for (const each of missing) await retryOpen(() => writeFile(path.join(this.#folder, each), ''));
      await syncDirectory(this.#folder);
    } catch (error) {
      throw this.#failure(error);
    }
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
    if (store === DELETED) this.#deleted.add(id);
  }

  #load(): Promise<void> {
    this.#loaded ??= this.#read().catch((error: unknown) => {
      this.#loaded = undefined;
      throw this.#failure(error);
    });
    return this.#loaded;
  }

  #failure(error: unknown): UnavailableError {
    const text = `the names of groups cannot be stored in ${this.#folder}: ${errorMessage(error)}`;
    return new UnavailableError(`${text}. Mend that, or restart the node if the folder is gone`, 'not_applied', error);
  }

  async #read(): Promise<void> {
    if (this.#isNewStore) await rm(this.#folder, { recursive: true, force: true });
    await resolveDirectory(this.#folder, true);
    // A process may have ended before it synced its last files.
    await syncDirectory(this.#folder);
    for (const name of await readdir(this.#folder)) if (RESERVATION.test(name)) this.#remember(name);
  }
}
