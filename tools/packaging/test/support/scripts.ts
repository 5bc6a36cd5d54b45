import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from '../../src/workspace.js';

interface Copies {
  /** Copies one package of this repository into a folder, as it is published. */
  readonly copyPublished: (name: string, into: string) => Promise<void>;
  /** Copies these packages, and what they need, and nothing else, into the `node_modules` of a folder. */
  readonly copyPackages: (names: readonly string[], target: string) => Promise<void>;
}

interface RootManifest {
  /** The fields of the root's package.json that follow from the packages. */
  readonly derivedFields: () => object;
}

interface Packages {
  /** These packages and all of this repository that they depend on. */
  readonly withDependencies: (names: readonly string[]) => string[];
}

/** The scripts need no compiler, and so have no types. */
const load = (script: string): Promise<unknown> =>
  import(pathToFileURL(path.join(root, 'tools/packaging', script)).href);

export const { copyPackages, copyPublished } = (await load('copies.mjs')) as Copies;
export const { derivedFields } = (await load('root-manifest.mjs')) as RootManifest;
export const { withDependencies } = (await load('packages.mjs')) as Packages;
