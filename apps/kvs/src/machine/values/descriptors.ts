import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';
import { isOutOfDescriptors } from '@lolraft/storage-kit';

/** @limit Files of values that a node keeps open, however many shards it has. */
export const MAX_OPEN_SEGMENTS = 64;

interface File {
  readonly path: string;
}

/** The least recently used comes first. */
const descriptors = new Map<File, number>();
let newest: File | undefined;

/** A descriptor for reading and writing, valid until the next call. @throws the errors of `openSync`. */
export function descriptorOf(file: File, flags: 'r+' | 'wx+' = 'r+'): number {
  const known = descriptors.get(file);
  if (known !== undefined && file === newest) return known;
  const descriptor = known ?? open(file, flags);
  descriptors.delete(file);
  descriptors.set(file, descriptor);
  newest = file;
  return descriptor;
}

function open(file: File, flags: string): number {
  if (descriptors.size >= MAX_OPEN_SEGMENTS) closeOldest();
  for (;;) {
    try {
      return openSync(file.path, flags, 0o600);
    } catch (error) {
      if (!isOutOfDescriptors(error) || descriptors.size === 0) throw error;
      closeOldest();
    }
  }
}

function closeOldest(): void {
  const [oldest] = descriptors.keys();
  if (oldest !== undefined) close(oldest);
}

/** Does nothing if the file is not open. */
export function closeDescriptor(file: File): void {
  close(file);
  reserveDescriptor();
}

function close(file: File): void {
  const descriptor = descriptors.get(file);
  descriptors.delete(file);
  if (file === newest) newest = undefined;
  if (descriptor !== undefined) closeSync(descriptor);
}

/** Holds one descriptor if none is open, so that a segment can be read after connections have taken all others. */
export function reserveDescriptor(): void {
  try {
    if (descriptors.size === 0) descriptorOf({ path: devNull });
  } catch (error) {
    if (!isOutOfDescriptors(error)) throw error;
  }
}
