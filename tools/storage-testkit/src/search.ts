import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** The files below a folder that contain the text. Reading a SQLite file drops this process's locks on it. */
export function filesWith(folder: string, text: string | Buffer): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => {
    try {
      return readFileSync(path.join(folder, name)).includes(text);
    } catch (error) {
      // A folder, the socket of a lock, or a file that was just deleted.
      if (['EISDIR', 'ENXIO', 'ENOENT'].includes((error as NodeJS.ErrnoException).code ?? '')) return false;
      throw error;
    }
  });
}
