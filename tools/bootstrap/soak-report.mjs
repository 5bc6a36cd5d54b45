// Renders docs/reference/soak.md: one table row for each step of the soak, with the result of its last recorded run.
import { spawnSync } from 'node:child_process';
import { commitOf } from './commit.mjs';

export const PAGE = 'docs/reference/soak.md';

/** The page names this machine once. A row names any other. */
const USUAL_MACHINE = 'Node v20.20.2, 2 cores, 24 GiB';

const HEAD = `# Long tests

\`npm run soak\` runs the tests that are too slow for every change. All steps together take hours.

\`\`\`sh
npm run soak -- --help                 # what each step tests and needs
npm run soak -- --scale 0.1            # a tenth of each step
npm run soak -- --only chaos --write   # one step, recorded in this page
\`\`\`

## Results

Each row is a step's last recorded run. Unless it names another machine, it ran on ${USUAL_MACHINE}.
The scale is the share of the step's full seeds, size or duration.

| step | result | scale | seconds | commit | date |
|---|---|---|---|---|---|`;

/** The result rows of a report, by the name of the step. */
export function rowsOf(text) {
  return new Map([...text.matchAll(/^\| `([\w-]+)` \|.*$/gm)].map(([row, name]) => [name, row]));
}

/** The commit of a checkout, with a remark if any file but the report differs from it. */
export function testedCommit(folder) {
  const commit = commitOf(folder);
  if (commit === '') return 'unknown';
  const { stdout } = spawnSync('git', ['status', '--porcelain', '--', `:!${PAGE}`], { cwd: folder, encoding: 'utf8' });
  return stdout ? `${commit}, modified` : commit;
}

function outcomeOf(code, figures) {
  // A failure keeps its output, which may have the seed that reproduces it.
  if (code !== 0) return ['**failed**', ...figures].join('; ');
  // A test is skipped if its outside program is missing.
  if (figures.some((line) => line.startsWith('0 passed,'))) return '**skipped**';
  return `passed${figures.join().match(/, [1-9]\d* skipped/)?.[0] ?? ''}`;
}

/** `scale` is the fraction of the step that was run. `when` names the date and the machine. */
function rowOf({ name, code, seconds, figures, scale, commit, when }) {
  const date = when.replace(`, ${USUAL_MACHINE}`, '');
  const cells = [`\`${name}\``, outcomeOf(code, figures), scale, seconds, commit, date];
  return `| ${cells.map((cell) => String(cell).replaceAll('|', '\\|')).join(' | ')} |`;
}

/** The report with these results, in the order of `names`. A step that was not run keeps its row. */
export function report(names, results, before) {
  const rows = rowsOf(before);
  for (const result of results) rows.set(result.name, rowOf(result));
  return [HEAD, ...names.map((name) => rows.get(name) ?? `| \`${name}\` | not recorded | | | | |`), ''].join('\n');
}
