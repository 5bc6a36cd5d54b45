// Finds what a bundle cannot contain: the binding, and the program of the threads.
import { existsSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** Undefined in a CommonJS bundle of esbuild. webpack writes the URL that this module had when it was bundled. */
const ownUrl = import.meta.url as string | undefined;

/** Node's own `require`. webpack would replace an imported `createRequire`. */
export function nodeRequire(): NodeJS.Require {
  return process.getBuiltinModule('node:module').createRequire(ownUrl ?? process.execPath);
}

/** Follows links, because an installed command is usually one. */
export function programFolder(): string {
  const program = path.resolve(process.argv[1] ?? 'program');
  return path.dirname(existsSync(program) ? realpathSync(program) : program);
}

/** The folder of this module, or of the bundle that contains it. */
export const ownFolder = (): string => (ownUrl === undefined ? programFolder() : path.dirname(fileURLToPath(ownUrl)));

/** The path of a module. A strict package manager shows it only to the program. @throws if it is not installed. */
export function resolveInstalled(name: string): string {
  return nodeRequire().resolve(name, { paths: [programFolder(), process.cwd(), ownFolder()] });
}
