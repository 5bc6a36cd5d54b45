// @ts-check
// Selects the system tests of a short run of CI. The selection depends only on the files and the record, so a slow
// machine runs the same tests as a fast one. All paths start at the root of the repository, and have forward slashes.
import path from 'node:path';

/**
 * @typedef {object} TestFile
 * @property {string} file
 * @property {string} text
 * @property {string} project The folder of its project.
 * @property {readonly string[]} dependencies The folders of all projects that it may import.
 * @property {boolean} killsMutants
 * @property {import('./record.mjs').Seconds | undefined} seconds Undefined if the record lacks the file.
 */

/** Seconds for the system tests that a short run need not run, on two cores of the machine that made the record. */
export const BUDGET_SECONDS = 60;

/** The released promises and the simulator of nodes concern every change. */
const ALWAYS = ['tools/compatibility', 'tools/node-sim'];
/** These tests check the links, programs and commands of every page, so they name none. */
export const TESTS_OF_ALL_PAGES = [
  'tools/bootstrap/test/references.system.mjs',
  'tools/integration/test/doc-blocks.system.ts',
];

/**
 * The seconds that a file adds to a run on two cores, where the runner starts four processes.
 * @type {(test: TestFile) => number}
 */
export const costOf = ({ seconds: [elapsed, processor] = [0, 0] }) => Math.max(elapsed / 4, processor / 2);

/**
 * The words of a path, without plural endings and the names that most paths have.
 * @type {(file: string) => Set<string>}
 */
function wordsOf(file) {
  const names = file.replace(/^(packages|apps|tools)\/|\b(src|test)\//g, '').replace(/\.[^/]*$/, '');
  return new Set(names.split(/\W/).map((word) => word.toLowerCase().replace(/s$/, '')));
}

/**
 * How likely a test is to notice a change of a file, in points. 0 if nothing connects them.
 * @type {(test: TestFile, changed: string) => number}
 */
function relevance({ file, text, project, dependencies }, changed) {
  const isWithin = (/** @type {string} */ folder) => changed.startsWith(`${folder}/`);
  const isPage = changed.endsWith('.md');
  const words = wordsOf(changed);
  const shared = [...wordsOf(file)].filter((word) => words.has(word)).length;
  const named = text.includes(path.posix.basename(changed).replace(/\.ts$/, '.js')) ? 4 : 0;
  if (isWithin(project) && !isPage) return 1 + named + 2 * shared;
  if (isPage && TESTS_OF_ALL_PAGES.includes(file)) return 10;
  // Many projects have an `index.js`, so the name of a module counts only in its own project.
  if (changed.endsWith('.ts')) return Number(dependencies.some(isWithin)) + 2 * shared;
  return named + 2 * shared;
}

/**
 * Sorts tests, the likeliest to fail first. The changed files take turns: the best test of each comes before the
 * second best of any. So a large change does not displace the tests of a small one. Of equals, the quickest is first.
 * @type {(tests: readonly TestFile[], changed: readonly string[]) => TestFile[]}
 */
export function likeliestFirst(tests, changed) {
  const quickestFirst = tests.toSorted((a, b) => costOf(a) - costOf(b));
  const ranked = changed.flatMap((file) =>
    quickestFirst
      .map((test) => ({ test, points: relevance(test, file) }))
      .filter(({ points }) => points > 0)
      .sort((a, b) => b.points - a.points)
      .map((each, turn) => ({ ...each, turn })),
  );
  ranked.sort((a, b) => a.turn - b.turn || b.points - a.points);
  return [...new Set([...ranked.map(({ test }) => test), ...quickestFirst])];
}

/**
 * Divides the system tests into those that every short run has, others that fit into the budget, and the rest.
 * @param {readonly TestFile[]} tests
 * @param {readonly string[]} changed
 * @returns {Record<'required' | 'likely' | 'left', TestFile[]>}
 */
export function selectTests(tests, changed) {
  const required = tests.filter(
    ({ file, project, killsMutants, seconds }) =>
      ALWAYS.includes(project) || killsMutants || changed.includes(file) || seconds === undefined,
  );
  const others = tests.filter((test) => !required.includes(test));
  /** @type {TestFile[]} */
  const likely = [];
  let remaining = BUDGET_SECONDS;
  for (const test of likeliestFirst(others, changed)) {
    if (costOf(test) > remaining) continue;
    remaining -= costOf(test);
    likely.push(test);
  }
  return { required, likely, left: others.filter((test) => !likely.includes(test)) };
}
