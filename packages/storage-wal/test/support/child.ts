import { fileURLToPath } from 'node:url';

const children = new URL('../children/', import.meta.url);

/** The file of a program of test/children. */
export function childFile(name: string): string {
  return fileURLToPath(new URL(`${name}.js`, children));
}
