// Finds test files. The list comes from the sources, so the compiled leftover of a deleted test never runs.
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';

/** A file's name says when it runs: NAME.test.ts, NAME.system.ts or NAME.release.ts. */
export const TIERS = ['test', 'system', 'release'];

/** The tier of a test source; undefined for any other file. */
export function tierOf(file) {
  return TIERS.find((tier) => file.endsWith(`.${tier}.ts`) || file.endsWith(`.${tier}.mjs`));
}

/** A project's test sources of all tiers, relative to its folder. */
export function testSources(project) {
  const folder = path.join(project, 'test');
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => tierOf(name) !== undefined)
    .map((name) => path.join('test', name))
    .sort();
}

/** The file that mocha runs for a test source. */
export function compiledTest(source) {
  return source.endsWith('.ts') ? path.join('dist', source.replace(/\.ts$/, '.js')) : source;
}
