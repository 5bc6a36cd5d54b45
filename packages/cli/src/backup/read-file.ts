import { createReadStream } from 'node:fs';
import { LocalFileError } from '../client/local-file-error.js';

/** Streams the bytes of a snapshot file. */
export async function* readFile(file: string): AsyncGenerator<Uint8Array, void, undefined> {
  const chunks: AsyncIterator<Buffer> = createReadStream(file, { highWaterMark: 256 * 1024 })[Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = await withFileError(`${file} cannot be read`, chunks.next());
      if (next.done === true) return;
      yield new Uint8Array(next.value);
    }
  } finally {
    await chunks.return?.();
  }
}

/** Wraps a failure in `LocalFileError`, to distinguish it from errors of the cluster. */
export async function withFileError<T>(context: string, operation: Promise<T>): Promise<T> {
  try {
    return await operation;
  } catch (error) {
    throw new LocalFileError(context, error);
  }
}
