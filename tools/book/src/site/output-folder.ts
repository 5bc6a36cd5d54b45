import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { BookError } from '../errors.js';

/** Lists the files that a build has written, so that the next build removes only those. */
const MANIFEST = '.book-files';

/**
 * Accepts a new folder, an earlier book, or a folder with only hidden files such as `.git`.
 * @throws {BookError}
 */
export function checkOutputFolder(folder: string): void {
  if (!existsSync(folder) || existsSync(path.join(folder, MANIFEST))) return;
  if (statSync(folder).isDirectory() && readdirSync(folder).every((name) => name.startsWith('.'))) return;
  throw new BookError('FOLDER_IN_USE', `${folder} exists and is not a book: name a new or empty folder`);
}

/** Replaces the book in `folder`, and keeps all files that the user has added. @throws {BookError} */
export function copySite(site: string, folder: string): void {
  checkOutputFolder(folder);
  mkdirSync(folder, { recursive: true });
  const manifest = path.join(folder, MANIFEST);
  const written = new Set(existsSync(manifest) ? readFileSync(manifest, 'utf8').split(/\r?\n/) : []);
  const conflicts = filesIn(site).filter((file) => !written.has(file) && existsSync(path.join(folder, file)));
  if (conflicts.length > 0)
    throw new BookError('FOLDER_IN_USE', `the book would overwrite these files in ${folder}: move them`, conflicts);
  for (const file of filesIn(folder)) if (written.has(file)) rmSync(path.join(folder, file));
  writeFileSync(manifest, filesIn(site).join('\n'));
  cpSync(site, folder, { recursive: true });
}

function filesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)));
}
