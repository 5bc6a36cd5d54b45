// @ts-check
// Selects the system tests of a short run of CI. The selection depends only on the files and the record, so a slow
// machine runs the same tests as a fast one. All paths start at the root of the repository, and have forward slashes.
import path from 'node:path';

/**
 * @typedef {object} TestFile
 * @property {string} file
 * @property {string} text With the text of its support files.
 * @property {string} project The folder of its project.
 * @property {readonly string[]} dependencies The folders of all projects that it may import or run, with its own.
 * @property {boolean} isAlone No other test runs beside it.
 * @property {boolean} killsMutants
 * @property {import('./record.mjs').Seconds | undefined} seconds Undefined if the record lacks the file.
 */

/** Seconds for the system tests that a short run need not run, on two cores of the machine that made the record. */
export const BUDGET_SECONDS = 60;

/** The released promises and the simulator of nodes concern every change. */
const ALWAYS = ['tools/compatibility', 'tools/node-sim'];

const PRODUCT_SOURCE = /^(packages|apps)\/[^/]+\/src\//;
/** These tests check all files of a kind, so they name none. A change of any such file requires them. */
export const CHECKS_OF_ALL_FILES = new Map([
  ['tools/bootstrap/test/references.system.mjs', /./],
  ['tools/bootstrap/test/option-checks.system.mjs', PRODUCT_SOURCE],
  ['tools/book/test/reference.system.ts', PRODUCT_SOURCE],
  ['tools/packaging/test/api.system.ts', PRODUCT_SOURCE],
  ['tools/codegen/test/codegen.system.mjs', /\.proto$|\/src\/generated\//],
  ['tools/integration/test/doc-blocks.system.ts', /\.md$/],
]);

/** The files of projects, other than the scripts that build all of them. */
const IN_PROJECT = /^(packages|apps|examples|tools(?!\/bootstrap\/(?!test\/)))\//;

/**
 * Whether a change of a file can change what a test runs. A file outside the projects may change anything.
 * @type {(changed: string, test: TestFile) => boolean}
 */
const reaches = (changed, { dependencies }) =>
  !changed.endsWith('.md') &&
  (!IN_PROJECT.test(changed) || dependencies.some((folder) => changed.startsWith(`${folder}/`)));

/**
 * The seconds that a file adds to a run on two cores, where the runner starts four processes.
 * @type {(test: TestFile) => number}
 */
export const costOf = ({ isAlone, seconds: [elapsed, processor] = [0, 0] }) =>
  isAlone ? elapsed : Math.max(elapsed / 4, processor / 2);

/**
 * The words of a path, without plural endings and the names that most paths have.
 * @type {(file: string) => string[]}
 */
function wordsOf(file) {
  const names = file.replace(/^(packages|apps|tools)\/|\b(src|test)\//g, '').replace(/\.[^/]*$/, '');
  return [...new Set(names.split(/\W/).map((word) => word.toLowerCase().replace(/s$/, '')))];
}

/**
 * Returns a function that says how likely a test is to notice a change of this file, in points. With 0, nothing
 * connects them.
 * @type {(changed: string) => (test: TestFile, testWords: readonly string[]) => number}
 */
function relevanceTo(changed) {
  const words = new Set(wordsOf(changed));
  const name = path.posix.basename(changed).replace(/\.ts$/, '.js');
  return (test, testWords) => {
    // Many projects have an `index.js`, so the name of a module counts only in its own project.
    const isNamed = (changed.startsWith(`${test.project}/`) || !changed.endsWith('.ts')) && test.text.includes(name);
    const sharedWords = testWords.filter((word) => words.has(word)).length;
    return Number(reaches(changed, test)) + 2 * sharedWords + 4 * Number(isNamed);
  };
}

/**
 * Sorts tests, the likeliest to fail first. The changed files take turns: the best test of each comes before the
 * second best of any. So a large change does not displace the tests of a small one. Of equals, the quickest is first.
 * @type {(tests: readonly TestFile[], changed: readonly string[]) => TestFile[]}
 */
export function likeliestFirst(tests, changed) {
  const quickestFirst = tests.toSorted((a, b) => costOf(a) - costOf(b));
  const candidates = quickestFirst.map((test) => ({ test, words: wordsOf(test.file) }));
  const ranked = changed.map(relevanceTo).flatMap((relevance) =>
    candidates
      .map(({ test, words }) => ({ test, points: relevance(test, words) }))
      .filter(({ points }) => points > 0)
      .sort((a, b) => b.points - a.points)
      .map((each, turn) => ({ ...each, turn })),
  );
  ranked.sort((a, b) => a.turn - b.turn || b.points - a.points);
  return [...new Set([...ranked.map(({ test }) => test), ...quickestFirst])];
}

/** @type {(changed: string, test: TestFile) => boolean} */
const requires = (changed, test) =>
  changed === test.file ||
  (test.killsMutants && reaches(changed, test)) ||
  CHECKS_OF_ALL_FILES.get(test.file)?.test(changed) === true;

/**
 * Divides the system tests into those that a short run must have, others that fit into the budget, and the rest.
 * @param {readonly TestFile[]} tests
 * @param {readonly string[]} changed
 * @returns {Record<'required' | 'likely' | 'left', TestFile[]>}
 */
export function selectTests(tests, changed) {
  const required = tests.filter(
    (test) =>
      ALWAYS.includes(test.project) || test.seconds === undefined || changed.some((file) => requires(file, test)),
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
