import { exec } from 'node:child_process';
import { realpath } from 'node:fs/promises';
import { promisify } from 'node:util';

/** On Windows, RocksDB reads a path in the system's code page, which is rarely UTF-8. */
export function mayBeMisread(path: string): boolean {
  return process.platform === 'win32' && /\P{ASCII}/u.test(path);
}

/** The path to pass to RocksDB for a folder: its short (8.3) form, if it needs and has one. */
export async function nativePath(folder: string): Promise<string> {
  if (!mayBeMisread(folder)) return folder;
  try {
    // Node has no call for this. As the current folder, the path needs no quoting.
    const { stdout } = await promisify(exec)('for %I in (.) do @echo "%~fsI"', { cwd: folder, windowsHide: true });
    const short = stdout.trim().slice(1, -1);
    // On a network share, the shell changes to another folder.
    return (await realpath(short)) === (await realpath(folder)) ? short : folder;
  } catch {
    // The long form may work. If it does not, `Database.open` reports that.
    return folder;
  }
}
