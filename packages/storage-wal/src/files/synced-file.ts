import { close, constants, fdatasync, open, writev } from 'node:fs';
import { promisify } from 'node:util';
import { retryOpen } from '@lolraft/storage-kit';

/**
 * On Linux, `O_DSYNC` makes a write durable with one system call instead of two. Elsewhere it does not flush the
 * disk's cache, so a sync follows each write.
 */
const SYNCED_WRITES = process.platform === 'linux' ? constants.O_DSYNC : 0;
const OWNER_ONLY = 0o600;

const openAsync = promisify(open);
const closeAsync = promisify(close);
const fdatasyncAsync = promisify(fdatasync);

/** A file whose writes are durable once they resolve. */
export class SyncedFile {
  readonly #descriptor: number;

  private constructor(descriptor: number) {
    this.#descriptor = descriptor;
  }

  /** @param mode `create` creates or truncates the file. The caller must sync the directory. */
  static async open(path: string, mode: 'create' | 'change'): Promise<SyncedFile> {
    const flags = constants.O_RDWR | (mode === 'create' ? constants.O_CREAT | constants.O_TRUNC : 0);
    return new SyncedFile(await retryOpen(() => openAsync(path, flags | SYNCED_WRITES, OWNER_ONLY)));
  }

  async write(buffers: readonly Uint8Array[], position: number): Promise<void> {
    let remaining = buffers;
    for (;;) {
      const written = await writeOnce(this.#descriptor, remaining, position);
      position += written;
      remaining = skipBytes(remaining, written);
      if (remaining.length === 0) break;
    }
    if (SYNCED_WRITES === 0) await fdatasyncAsync(this.#descriptor);
  }

  close(): Promise<void> {
    return closeAsync(this.#descriptor);
  }
}

function writeOnce(descriptor: number, buffers: readonly Uint8Array[], position: number): Promise<number> {
  return new Promise((resolve, reject) => {
    writev(descriptor, buffers, position, (error, written) => {
      if (error === null) resolve(written);
      else reject(error);
    });
  });
}

/** The buffers without their first `bytes` bytes, to continue after a short write. */
function skipBytes(buffers: readonly Uint8Array[], bytes: number): readonly Uint8Array[] {
  let at = 0;
  for (; at < buffers.length; at++) {
    const buffer = buffers[at] as Uint8Array;
    if (bytes < buffer.length) return [buffer.subarray(bytes), ...buffers.slice(at + 1)];
    bytes -= buffer.length;
  }
  return [];
}
