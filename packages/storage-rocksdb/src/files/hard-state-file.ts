import { open, type FileHandle } from 'node:fs/promises';
import { crc32c, StorageFormatError, type GroupId, type HardState, type StoreId } from '@lolraft/raft-core';
import { invariant } from '@lolraft/raft-core/internal';
import { damage, mixed, syncHandle } from '@lolraft/storage-kit/internal';
import type { LogPosition } from '../log/group-log.js';
import { countOpening, encodeOpenings, HEADER_PAGES, OPEN_COUNT_OFFSET, PAGE_BYTES } from './openings.js';
import { readUpTo, writeFully } from './positioned.js';
import { decodeSlot, encodeSlot, type Slot, type SlotState } from './slot.js';
import { SLOT_BYTES } from './slot-notes.js';

const MAGIC = 'LOLHARD\n';
const VERSION = 1;
const HEADER_BYTES = 32;
const FIRST_CAPACITY = 16;
const MAX_GROWTH = 1024;
const PARALLEL_WRITES = 64;
const READ_PAGES = 256;

/** A change to a group's slot. Absent fields keep their values. */
export interface SlotChange {
  readonly group: GroupId;
  readonly state?: SlotState;
  readonly hardState?: HardState;
  readonly bound?: LogPosition;
  readonly commitIndex?: number;
  readonly notes?: Buffer | undefined;
}

/**
 * Holds the hard state of each group, and a lower bound on the end of its log, in one small file. Updates overwrite
 * preallocated pages, so voting continues while the disk is full.
 *
 * The file has two header pages, then two pages per group, each with a copy of its slot. A change is written to the
 * first copy and synced, then to the second and synced. So a crash tears at most one copy. Both hold every
 * acknowledged change, so damage to one loses nothing. `open` reconciles copies that differ before they are used.
 */
export class HardStateFile {
  readonly #handle: FileHandle;
  readonly #path: string;
  /** The slots, indexed by slot number. Undefined means free. */
  readonly #slots: (Slot | undefined)[];
  readonly #slotNumbers = new Map<GroupId, number>();
  #queue: Promise<void> = Promise.resolve();

  private constructor(path: string, handle: FileHandle, slots: (Slot | undefined)[]) {
    this.#path = path;
    this.#handle = handle;
    this.#slots = slots;
    for (const [slotNumber, slot] of slots.entries()) {
      if (slot !== undefined && slot.state !== 'free') this.#slotNumbers.set(slot.group, slotNumber);
    }
  }

  /**
   * Creates or overwrites the file, with no groups. The caller must sync the directory.
   * @param opened How many times the store has been opened.
   */
  static async create(path: string, store: StoreId, opened = 0): Promise<void> {
    const handle = await open(path, 'w');
    try {
      const pages = Buffer.alloc((HEADER_PAGES + 2 * FIRST_CAPACITY) * PAGE_BYTES);
      const header = encodeHeader(store);
      const openings = encodeOpenings(opened);
      for (let page = 0; page < HEADER_PAGES; page++) {
        pages.set(header, page * PAGE_BYTES);
        pages.set(openings, page * PAGE_BYTES + OPEN_COUNT_OFFSET);
      }
      await writeFully(handle, pages, 0);
      await syncHandle(handle, 'datasync');
    } finally {
      await handle.close();
    }
  }

  /**
   * Reads the file and makes the state that it read durable.
   * @throws {CorruptionError} if both copies of a slot are damaged, or the file belongs to another store.
   */
  static async open(path: string, store: StoreId): Promise<HardStateFile> {
    const handle = await open(path, 'r+');
    try {
      const slots: (Slot | undefined)[] = [];
      const unequal: number[] = [];
      await checkHeader(path, handle, store);
      await readPairs(handle, (slotNumber, first, second) => {
        const slot = chooseCopy(path, slotNumber, decodeSlot(slotNumber, first), decodeSlot(slotNumber, second));
        slots.push(slot);
        if (!first.equals(second)) unequal.push(slotNumber);
      });
      const file = new HardStateFile(path, handle, slots);
      // Sync even if nothing differs: the writes of a crashed process may be readable but not yet on disk.
      await file.#write(unequal);
      return file;
    } catch (error) {
      await handle.close();
      throw error;
    }
  }

  /** Every slot in use. */
  slots(): Slot[] {
    return [...this.#slotNumbers.values()].map((slotNumber) => this.#slotAt(slotNumber));
  }

  get(group: GroupId): Slot | undefined {
    const slotNumber = this.#slotNumbers.get(group);
    return slotNumber === undefined ? undefined : this.#slotAt(slotNumber);
  }

  /**
   * Changes slots in call order, and resolves once the changes are durable. A group without a slot gets one, and its
   * change must then be complete. After a failure, all later calls fail with the same error, because the kernel may
   * drop pages that it could not sync and report success for the next sync.
   */
  commit(changes: readonly SlotChange[]): Promise<void> {
    return this.commitInTurn(() => changes);
  }

  /**
   * Like `commit`, but computes the changes when they reach the head of the queue. A log bound must be true when it is
   * written, not just when it is queued.
   */
  commitInTurn(changes: () => readonly SlotChange[]): Promise<void> {
    const done = this.#queue.then(() => this.#commit(changes()));
    this.#queue = done;
    return done;
  }

  /** Increments the store's open count durably, and returns the new count. */
  countOpening(): Promise<number> {
    return countOpening(this.#handle);
  }

  /** Closes the file, after the queued commits have ended. */
  async close(): Promise<void> {
    await this.#queue.catch(() => undefined);
    await this.#handle.close();
  }

  async #commit(changes: readonly SlotChange[]): Promise<void> {
    if (changes.length === 0) return;
    const slotNumbers: number[] = [];
    for (const change of changes) {
      const slotNumber = this.#slotNumbers.get(change.group) ?? (await this.#allocate());
      const { group } = change;
      // A new group inherits nothing from an earlier group with the same name.
      const before = this.#slotNumbers.has(group) && change.state !== 'creating' ? this.#slotAt(slotNumber) : undefined;
      const sequence = (this.#slots[slotNumber]?.sequence ?? 0) + 1;
      const { state, hardState, bound, commitIndex = 0, notes } = { ...before, ...change };
      invariant(state !== undefined && hardState !== undefined && bound !== undefined, `a new slot for ${group}`);
      const hard = { ...hardState };
      this.#slots[slotNumber] = { state, sequence, group, hardState: hard, bound: { ...bound }, commitIndex, notes };
      if (state === 'free') this.#slotNumbers.delete(group);
      else this.#slotNumbers.set(group, slotNumber);
      slotNumbers.push(slotNumber);
    }
    await this.#write(slotNumbers);
  }

  async #write(slotNumbers: readonly number[]): Promise<void> {
    for (const copy of [0, 1]) {
      for (let at = 0; at < slotNumbers.length; at += PARALLEL_WRITES) {
        await Promise.all(
          slotNumbers.slice(at, at + PARALLEL_WRITES).map((slotNumber) => this.#writeCopy(slotNumber, copy)),
        );
      }
      await syncHandle(this.#handle, 'datasync');
    }
  }

  async #writeCopy(slotNumber: number, copy: number): Promise<void> {
    const slot = this.#slots[slotNumber];
    const bytes = slot === undefined ? Buffer.alloc(SLOT_BYTES) : encodeSlot(slotNumber, slot);
    await writeFully(this.#handle, bytes, (HEADER_PAGES + 2 * slotNumber + copy) * PAGE_BYTES);
  }

  async #allocate(): Promise<number> {
    const free = this.#slots.findIndex((slot) => slot === undefined || slot.state === 'free');
    if (free !== -1) return free;
    const slotNumber = this.#slots.length;
    const growth = Math.min(Math.max(slotNumber, FIRST_CAPACITY), MAX_GROWTH);
    // Write real zeros, not a hole: a later write must need no space.
    await writeFully(this.#handle, Buffer.alloc(2 * growth * PAGE_BYTES), (HEADER_PAGES + 2 * slotNumber) * PAGE_BYTES);
    await syncHandle(this.#handle, 'datasync');
    for (let i = 0; i < growth; i++) this.#slots.push(undefined);
    return slotNumber;
  }

  #slotAt(slotNumber: number): Slot {
    const slot = this.#slots[slotNumber];
    invariant(slot !== undefined, `slot ${slotNumber} of ${this.#path}`);
    return slot;
  }
}

/** Picks the valid copy. The first is written first, so after a crash it may be ahead of the second, or torn. */
function chooseCopy(
  path: string,
  slotNumber: number,
  first: ReturnType<typeof decodeSlot>,
  second: typeof first,
): Slot | undefined {
  if (typeof first === 'object' && typeof second === 'object')
    return first.sequence >= second.sequence ? first : second;
  if (typeof first === 'object') return first;
  if (typeof second === 'object') return second;
  // The slot was never used, or a crash tore its first write, before its group was acknowledged. If it held more, the
  // database has a group without a slot, and opening fails for that reason.
  if (first === 'blank' || second === 'blank') return undefined;
  throw damage(`both copies of slot ${slotNumber} in ${path} are damaged: a term and a vote may be lost`);
}

function encodeHeader(store: StoreId): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  header.write(MAGIC, 4, 'latin1');
  header[12] = VERSION;
  header.write(store, 16, 'hex');
  header.writeUInt32LE(crc32c(header, 4), 0);
  return header;
}

async function checkHeader(path: string, handle: FileHandle, store: StoreId): Promise<void> {
  const expected = encodeHeader(store);
  for (let page = 0; page < HEADER_PAGES; page++) {
    const header = await readUpTo(handle, HEADER_BYTES, page * PAGE_BYTES);
    if (header.length < HEADER_BYTES || header.readUInt32LE(0) !== crc32c(header, 4)) continue;
    if (header[12] !== VERSION) {
      throw new StorageFormatError(
        `${path} has format ${String(header[12])}, which this build does not know: run a newer build`,
      );
    }
    if (header.equals(expected)) return;
    throw mixed(`${path} belongs to another store, according to the store file beside it`);
  }
  throw damage(`${path} is not a hard state file, or its beginning is damaged: terms and votes are lost`);
}

async function readPairs(
  handle: FileHandle,
  visit: (slotNumber: number, first: Buffer, second: Buffer) => void,
): Promise<void> {
  let nextSlot = 0;
  for (;;) {
    const pages = await readUpTo(handle, READ_PAGES * PAGE_BYTES, (HEADER_PAGES + 2 * nextSlot) * PAGE_BYTES);
    for (let at = 0; at < pages.length; at += 2 * PAGE_BYTES) {
      visit(nextSlot++, pages.subarray(at, at + PAGE_BYTES), pages.subarray(at + PAGE_BYTES, at + 2 * PAGE_BYTES));
    }
    if (pages.length < READ_PAGES * PAGE_BYTES) return;
  }
}
