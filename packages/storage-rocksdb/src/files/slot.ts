import { crc32c, groupId, nodeId, StorageFormatError, type GroupId, type HardState } from '@lolraft/raft-core';
import { ByteReader, ByteWriter } from '@lolraft/storage-kit';
import type { LogPosition } from '../log/group-log.js';
import { decodeSlotNotes, encodeSlotNotes, SLOT_BYTES } from './slot-notes.js';

/**
 * - `creating`: the group's first write has started. The database shows whether it completed.
 * - `live`: the database holds the group.
 * - `removing`: the group was removed permanently. The next start deletes any keys that a crash left.
 * - `free`: available for another group.
 */
export const SLOT_STATES = ['free', 'creating', 'live', 'removing'] as const;
export type SlotState = (typeof SLOT_STATES)[number];

/** A group's record in the hard state file. */
export interface Slot {
  readonly state: SlotState;
  /** Incremented by each write. */
  readonly sequence: number;
  readonly group: GroupId;
  readonly hardState: HardState;
  /** The log must hold this entry, or a snapshot that covers it. Otherwise it has lost acknowledged entries. */
  readonly bound: LogPosition;
  /** A known commit index, or 0. */
  readonly commitIndex: number;
  /** The core's local metadata for the group, if any. */
  readonly notes: Buffer | undefined;
}

const VERSION = 1;

/** `slotNumber` is encoded too, so that a slot at the wrong position in the file is detected. */
export function encodeSlot(slotNumber: number, slot: Slot): Buffer {
  const body = new ByteWriter()
    .u8(VERSION)
    .u32(slotNumber)
    .u8(SLOT_STATES.indexOf(slot.state))
    .u64(slot.sequence)
    .u64(slot.hardState.term)
    .text(slot.hardState.votedFor ?? '')
    .u64(slot.bound.index)
    .u64(slot.bound.term)
    .text(slot.group)
    // Older builds ignore this field and write zeros.
    .u64(slot.commitIndex)
    .view();
  const bytes = Buffer.alloc(SLOT_BYTES);
  bytes.set(body, 4);
  bytes.writeUInt32LE(crc32c(bytes, 4), 0);
  return Buffer.concat([bytes, encodeSlotNotes(slot.group, slot.notes)]);
}

/**
 * @returns `'blank'` for a slot that was never written, `'damaged'` for one that fails validation.
 * @throws {StorageFormatError} for a slot of a newer build.
 */
export function decodeSlot(slotNumber: number, page: Buffer): Slot | 'blank' | 'damaged' {
  if (page.length < SLOT_BYTES) return 'damaged';
  const bytes = page.subarray(0, SLOT_BYTES);
  if (bytes.every((byte) => byte === 0)) return 'blank';
  if (bytes.readUInt32LE(0) !== crc32c(bytes, 4, SLOT_BYTES)) return 'damaged';
  if (bytes[4] !== VERSION) {
    throw new StorageFormatError(`the hard state file has slots of format ${String(bytes[4])}: run a newer build`);
  }
  const reader = new ByteReader(bytes.subarray(5));
  const storedNumber = reader.u32();
  const state = SLOT_STATES[reader.u8()];
  if (storedNumber !== slotNumber || state === undefined) return 'damaged';
  const sequence = reader.u64();
  const term = reader.u64();
  const votedFor = reader.text();
  const bound = { index: reader.u64(), term: reader.u64() };
  const group = groupId(reader.text());
  const commitIndex = reader.u64();
  return {
    state,
    sequence,
    group,
    hardState: { term, votedFor: votedFor === '' ? undefined : nodeId(votedFor) },
    bound,
    commitIndex,
    notes: decodeSlotNotes(group, page),
  };
}
