import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../../../../', import.meta.url));

export interface Package {
  readonly name: string;
  readonly version: string;
  readonly folder: string;
  readonly dependencies: readonly string[];
  /** The subpaths of the package's `exports` that have types, such as `.` and `./client`. */
  readonly entries: readonly string[];
  /** Path of the main entry's type declarations, if it has any. */
  readonly types: string | undefined;
  /** Maps each of `entries` to the path of its type declarations. */
  readonly declarations: ReadonlyMap<string, string>;
}

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly private?: boolean;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly exports?: Readonly<Record<string, { readonly types?: string }>>;
}

/** Everything in the workspace that is published. */
export function publishedPackages(): Package[] {
  return ['packages', 'apps'].flatMap((group) =>
    readdirSync(path.join(root, group)).flatMap((name): Package[] => {
      const folder = path.join(root, group, name);
      const file = path.join(folder, 'package.json');
      if (!existsSync(file)) return [];
      const manifest = JSON.parse(readFileSync(file, 'utf8')) as Manifest;
      if (manifest.private === true) return [];
      const declarations = new Map<string, string>();
      for (const [entry, { types }] of Object.entries(manifest.exports ?? {}))
        if (types !== undefined) declarations.set(entry, path.join(folder, types));
      return [
        {
          name: manifest.name,
          version: manifest.version,
          folder,
          dependencies: Object.keys(manifest.dependencies ?? {}),
          entries: [...declarations.keys()],
          types: declarations.get('.'),
          declarations,
        },
      ];
    }),
  );
}
