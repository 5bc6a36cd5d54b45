import { open, readFile, type FileHandle } from 'node:fs/promises';
import { crc32c } from '@lolraft/raft-core';
import { syncHandle } from '@lolraft/storage-kit/internal';
import { readUpTo, writeFully } from './positioned.js';

/** The unit that a disk writes or loses at once. Two copies never share a page. */
export const PAGE_BYTES = 4096;
/** Each header page of the hard state file holds the header, then the open count and the boot id. */
export const HEADER_PAGES = 2;
/** Offset of the open count. */
export const OPEN_COUNT_OFFSET = 64;
/** Offset of the system's boot id at the last open. */
const BOOT_ID_OFFSET = 72;
const BOOT_BYTES = 16;
const CHECKSUM_BYTES = 4;

/** Durably increments the open count and records the current boot id. Returns the new count. */
export async function countOpening(hardStates: FileHandle): Promise<number> {
  const counts = (await readCopies(hardStates, OPEN_COUNT_OFFSET, 4)).map((bytes) => bytes.readUInt32LE(0));
  const opened = Math.max(0, ...counts) + 1;
  const fields = encodeOpenings(opened, await currentBoot());
  for (let page = 0; page < HEADER_PAGES; page++) {
    await writeFully(hardStates, fields, page * PAGE_BYTES + OPEN_COUNT_OFFSET);
    await syncHandle(hardStates, 'datasync');
  }
  return opened;
}

/** Encodes the open count and the boot id. A boot id of zeros means unknown. */
export function encodeOpenings(opened: number, boot: Buffer = Buffer.alloc(BOOT_BYTES)): Buffer {
  const count = Buffer.alloc(4);
  count.writeUInt32LE(opened);
  return Buffer.concat([withChecksum(count), withChecksum(boot)]);
}

/**
 * Whether the system is known not to have rebooted since the store was last opened. If so, all earlier writes are
 * still readable, synced or not. Always false outside Linux, which alone provides a boot id.
 *
 * @param file The hard state file, which may be damaged or missing.
 */
export async function isSameBoot(file: string): Promise<boolean> {
  const boot = await currentBoot();
  if (boot === undefined) return false;
  let handle: FileHandle;
  try {
    handle = await open(file, 'r');
  } catch {
    return false; // `HardStateFile.open` reports the error later.
  }
  try {
    const copies = await readCopies(handle, BOOT_ID_OFFSET, BOOT_BYTES);
    return copies.length > 0 && copies.every((copy) => copy.equals(boot));
  } finally {
    await handle.close();
  }
}

/** The system's boot id, or undefined if it has none. */
async function currentBoot(): Promise<Buffer | undefined> {
  const text = await readFile('/proc/sys/kernel/random/boot_id', 'latin1').catch(() => '');
  const boot = Buffer.from(text.replaceAll('-', '').trim(), 'hex');
  return boot.length === BOOT_BYTES ? boot : undefined;
}

/** The copies of a field that have a valid checksum. */
async function readCopies(handle: FileHandle, offset: number, length: number): Promise<Buffer[]> {
  const copies: Buffer[] = [];
  for (let page = 0; page < HEADER_PAGES; page++) {
    const bytes = await readUpTo(handle, CHECKSUM_BYTES + length, page * PAGE_BYTES + offset);
    if (bytes.length < CHECKSUM_BYTES + length || bytes.readUInt32LE(0) !== crc32c(bytes, CHECKSUM_BYTES)) continue;
    copies.push(bytes.subarray(CHECKSUM_BYTES));
  }
  return copies;
}

function withChecksum(value: Buffer): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(CHECKSUM_BYTES), value]);
  bytes.writeUInt32LE(crc32c(bytes, CHECKSUM_BYTES), 0);
  return bytes;
}
