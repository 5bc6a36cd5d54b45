import { InvalidArgumentError, StorageFullError } from '../../model/errors.js';
import {
  nextStart,
  NO_HISTORY,
  repeatedStart,
  type Start,
  type StartHistory,
  trustedHistory,
} from '../../model/incarnation.js';
import { decodeNotes, encodeNotes, isReadable, MAX_NOTES_BYTES } from '../../model/notes.js';
import { decodeStoreNotes, encodeStoreNotes, type StoreNotes } from '../../model/store-notes.js';
import type { RaftStorage, StoredState } from '../../ports/storage.js';

/** The bytes of the notes that are reserved for a full history. */
const HISTORY_BYTES = 512;

/** One start of a host, and its entry in the start history of its store (rule 22). */
export class RecordedStart {
  readonly incarnation: number;
  readonly #storage: RaftStorage;
  #former: StoreNotes;
  /** Undefined if this start's incarnation is not in a durable history. */
  #history: StartHistory | undefined;

  private constructor(storage: RaftStorage, { incarnation, history }: Start, former: StoreNotes) {
    this.#storage = storage;
    this.incarnation = incarnation;
    this.#history = history;
    this.#former = former;
  }

  /**
   * Draws the incarnation, and adds it to the history before any peer can see it.
   * @throws {CorruptionError | UnknownEntryError | StorageFailedError}
   */
  static async record(storage: RaftStorage, stored: StoredState, random: () => number): Promise<RecordedStart> {
    const former = decodeStoreNotes(stored.notes);
    const start = nextStart(openCountOf(storage, stored), former, random);
    const isDone = start.history === undefined || (await writeHistory(storage, { ...former, ...start.history }));
    return new RecordedStart(storage, isDone ? start : repeatedStart(start.incarnation, former), former);
  }

  /** The `history` of the handshakes. A start that is shown but not durable would get the store refused later. */
  get shown(): readonly number[] | undefined {
    return this.#history?.starts;
  }

  /** Whether `noteMet` has something to write. */
  get isUnmet(): boolean {
    return (this.#history?.unmet ?? 0) > 0;
  }

  /** A peer has met this start. No other write may be under way. @throws {StorageFailedError} */
  async noteMet(): Promise<void> {
    if (this.#history === undefined || !this.isUnmet) return;
    this.#history = { ...this.#history, unmet: 0 };
    await writeHistory(this.#storage, { ...this.#former, ...this.#history });
  }

  /** See `RaftHost.note`. */
  get note(): string | undefined {
    return this.#former.note;
  }

  /** No other write may be under way. @throws as `RaftHost.writeNote` */
  async writeNote(note: string): Promise<void> {
    if (encodeStoreNotes({ ...NO_HISTORY, note }).length > MAX_NOTES_BYTES - HISTORY_BYTES)
      throw new InvalidArgumentError('the note of the host is too long');
    await this.#storage.writeNotes?.(encodeStoreNotes({ ...this.#former, ...this.#history, note }));
    this.#former = { ...this.#former, note };
  }

  /** Takes the start out of the history. Only if the node has never listened, so that no peer can have met it. */
  async undo(): Promise<void> {
    if (this.#history !== undefined) await writeHistory(this.#storage, this.#former);
  }
}

/**
 * Returns the open count, unless the storage passes on that of a wrapped `MemoryStorage`. Such a count restarts with
 * the process, so peers would refuse the store as an old copy.
 */
function openCountOf(storage: RaftStorage, { opened, openedInMemory }: StoredState): number | undefined {
  return opened === openedInMemory && storage.capabilities.remembers !== true ? undefined : opened;
}

/** Returns false if the storage keeps no notes or is full: a node must be able to start on a full disk. */
async function writeHistory(storage: RaftStorage, history: StoreNotes): Promise<boolean> {
  if (storage.writeNotes === undefined) return false;
  try {
    await storage.writeNotes(encodeStoreNotes(history));
    return true;
  } catch (error) {
    if (error instanceof StorageFullError) return false;
    throw error;
  }
}

/**
 * Makes a stopped node's store the newest of its copies, so that the node can restart and its peers accept it.
 * @returns Whether any group had stopped permanently.
 */
export async function trustStore(storage: RaftStorage, random: () => number): Promise<boolean> {
  if (storage.writeNotes === undefined) throw new InvalidArgumentError('this storage keeps no history of its starts');
  const { groups, notes, opened } = await storage.load();
  const former = decodeStoreNotes(notes);
  const trusted = trustedHistory(former);
  // Record a start now, so that a copy made before the next real start is detected too.
  await storage.writeNotes(encodeStoreNotes({ ...former, ...(nextStart(opened, trusted, random).history ?? trusted) }));
  const refused = groups
    .filter((group) => isReadable(group.notes))
    .map(({ group, notes }) => ({ group, notes: decodeNotes(notes) }))
    .filter(({ notes }) => notes.outdated === true);
  if (refused.length === 0) return false;
  await storage.write(
    refused.map(({ group, notes }) => ({ group, notes: encodeNotes({ ...notes, outdated: false }) })),
  );
  return true;
}
