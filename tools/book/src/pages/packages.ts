import path from 'node:path';
import { publishedFolders, readManifest, sourcesByName } from '@lolraft/tool-bootstrap/projects.mjs';

export interface Package {
  readonly name: string;
  readonly description: string;
  /** Relative to the root of the checkout. */
  readonly folder: string;
  /** Maps each importable name, such as `lolraft/testing`, to the absolute path of its source file. */
  readonly entries: Readonly<Record<string, [string]>>;
}

/** The packages in these absolute folders, `lolraft` first. */
export function readPackages(root: string, folders: readonly string[] = publishedFolders()): Package[] {
  return folders
    .map((folder): Package => {
      const { name, description } = readManifest(folder);
      const relative = path.relative(root, folder).replaceAll(path.sep, '/');
      return { name, description, folder: relative, entries: sourcesByName([folder]) };
    })
    .sort((a, b) => Number(b.name === 'lolraft') - Number(a.name === 'lolraft') || a.name.localeCompare(b.name, 'en'));
}
