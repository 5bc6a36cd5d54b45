import { inUseError } from '@lolraft/storage-kit/internal';

/** Directories that this process has open: a second opening must not even touch their files. */
const openDirectories = new Set<string>();

/** @param root The canonical path. @throws {StorageLockedError} if this process already has it open. */
export function claim(root: string): void {
  if (openDirectories.has(root)) throw inUseError(root);
  openDirectories.add(root);
}

export function release(root: string): void {
  openDirectories.delete(root);
}
