import { readFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { errorCode } from './errors.js';

export async function kernelId(): Promise<string> {
  try {
    return await readFile('/proc/sys/kernel/random/boot_id', 'latin1');
  } catch (error) {
    // macOS has no such file, and systemd can hide it.
    if (['ENOENT', 'EACCES', 'EPERM'].includes(errorCode(error) ?? '')) return hostname();
    throw error;
  }
}
