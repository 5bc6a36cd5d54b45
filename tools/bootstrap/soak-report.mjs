// The soak's record, with the last run of each step, and its page, which says what each step tests.
import { spawnSync } from 'node:child_process';
import { commitOf } from './commit.mjs';

export const RECORD = '.ci/soak.json';
export const PAGE = 'docs/reference/soak.md';

const HEAD = `# Long tests

\`npm run soak\` runs the tests that are too slow for every change. All steps together take hours.

\`\`\`sh
npm run soak -- --scale 0.1            # a tenth of each step
npm run soak -- --only chaos --write   # one step, and record its result
\`\`\`

\`${RECORD}\` has the last recorded run of each step: its result, scale, seconds, commit, date and machine. The scale
is the share of the step's full seeds, size or duration.

## Steps

This page is made from the steps in \`tools/bootstrap/soak.mjs\`. After a change of them, run
\`node tools/bootstrap/soak.mjs --page > ${PAGE}\`.

| step | what it tests |
|---|---|`;

/** The text of the page. */
export function pageOf(steps) {
  return [HEAD, ...steps.map(({ name, what }) => `| \`${name}\` | ${what} |`), ''].join('\n');
}

/** The commit of a checkout, with a remark if any file but the record differs from it. */
export function testedCommit(folder) {
  const commit = commitOf(folder);
  if (commit === '') return 'unknown';
  const options = { cwd: folder, encoding: 'utf8' };
  const { stdout } = spawnSync('git', ['status', '--porcelain', '--', `:!${RECORD}`], options);
  return stdout ? `${commit}, modified` : commit;
}

/** A step's result in words. `figures` are the lines of its output that match its `resultLines`. */
export function resultOf(code, figures) {
  // A failure keeps its output, which may have the seed that reproduces it.
  if (code !== 0) return ['FAILED', ...figures].join('; ');
  // A test is skipped if its outside program is missing.
  if (figures.some((line) => line.startsWith('0 passed,'))) return 'skipped';
  return `passed${figures.join().match(/, [1-9]\d* skipped/)?.[0] ?? ''}`;
}

/** The text of a record with the runs of these steps, in their order. A line for each keeps merges simple. */
export function recordOf(names, runs) {
  const lines = names.filter((name) => name in runs).map((name) => `  "${name}": ${JSON.stringify(runs[name])}`);
  return `{\n${lines.join(',\n')}\n}\n`;
}
