// The durable file operations of storage-kit, made to wait for a free descriptor. See `retryOpen`.
import { open } from 'node:fs/promises';
import * as kit from '@lolraft/storage-kit';

const openWithRetry: kit.OpenFile = (file, flags) => kit.retryOpen(() => open(file, flags));

export function syncDirectory(directory: string): Promise<void> {
  return kit.syncDirectory(directory, openWithRetry);
}

export function replaceFile(file: string, content: Uint8Array): Promise<void> {
  return kit.replaceFile(file, content, openWithRetry);
}
