import { constants } from 'node:fs';
import { copyFile, mkdir, open, readdir, stat } from 'node:fs/promises';
import path from 'node:path';
import { errorCode, syncDirectory } from '@lolraft/storage-kit';

/** The folder of a data directory in which apps keep their own files. */
const STATE_FOLDER = 'state';

/** Durably copies the files of the apps between two data directories. Returns false if `from` has none. */
export async function copyStateFiles(from: string, into: string): Promise<boolean> {
  const source = path.join(from, STATE_FOLDER);
  try {
    await stat(source);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return false;
    throw error;
  }
  await copyDurably(source, path.join(into, STATE_FOLDER));
  await syncDirectory(into);
  return true;
}

/** Follows symbolic links, because the new node must not change the survivor's files. */
async function copyDurably(from: string, to: string): Promise<void> {
  const found = await stat(from);
  if (found.isDirectory()) {
    await mkdir(to, { mode: 0o700 });
    for (const name of await readdir(from)) await copyDurably(path.join(from, name), path.join(to, name));
    await syncDirectory(to);
  } else if (found.isFile()) {
    await copyFile(from, to, constants.COPYFILE_FICLONE);
    const file = await open(to, 'r+');
    await file.sync().finally(() => file.close());
  }
}
