import { open } from 'node:fs/promises';

const CHUNK_BYTES = 512 * 1024;

/**
 * Reads a file for `openResource`, which copies each chunk. A chunk is valid only until the next is requested: a
 * restore reads its backup several times, and a new buffer for each chunk would cause many full garbage collections.
 * @param end is exclusive.
 */
export async function* readBackupFile(file: string, start = 0, end = Infinity): AsyncGenerator<Uint8Array, void> {
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  const handle = await open(file);
  try {
    for (let position = start; position < end; ) {
      const { bytesRead } = await handle.read(buffer, 0, Math.min(CHUNK_BYTES, end - position), position);
      if (bytesRead === 0) return;
      position += bytesRead;
      yield buffer.subarray(0, bytesRead);
    }
  } finally {
    await handle.close();
  }
}
