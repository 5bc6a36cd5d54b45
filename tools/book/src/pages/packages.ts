import path from 'node:path';
import type { Repository } from '../repository.js';

export interface Package {
  readonly name: string;
  readonly description: string;
  readonly folder: string;
  /** Maps each importable name, such as `lolraft/testing`, to its source file. */
  readonly entries: ReadonlyMap<string, string>;
}

interface Manifest {
  readonly name: string;
  readonly description: string;
  readonly exports?: Readonly<Record<string, { readonly types?: string }>>;
}

/** The published packages, `lolraft` first. */
export function readPackages(repository: Repository): Package[] {
  return repository.files
    .filter((file) => /^(packages|apps)\/[^/]+\/package\.json$/.test(file))
    .map((file): Package => {
      const { name, description, exports = {} } = JSON.parse(repository.read(file)) as Manifest;
      const folder = path.posix.dirname(file);
      const entries = new Map<string, string>();
      for (const [subpath, { types }] of Object.entries(exports)) {
        if (types === undefined) continue;
        const source = types.replace('/dist/', '/').replace(/\.d\.ts$/, '.ts');
        entries.set(path.posix.join(name, subpath), path.posix.join(folder, source));
      }
      return { name, description, folder, entries };
    })
    .sort((a, b) => Number(b.name === 'lolraft') - Number(a.name === 'lolraft') || a.name.localeCompare(b.name, 'en'));
}
