// The durable file operations, made to wait for a free descriptor. See `retryOpen`.
import { open } from 'node:fs/promises';
import { retryOpen } from './descriptors.js';
import * as durable from './durable.js';

const openWithRetry: durable.OpenFile = (file, flags) => retryOpen(() => open(file, flags));

export function syncDirectory(directory: string): Promise<void> {
  return durable.syncDirectory(directory, openWithRetry);
}

export function replaceFile(file: string, content: Uint8Array): Promise<void> {
  return durable.replaceFile(file, content, openWithRetry);
}
