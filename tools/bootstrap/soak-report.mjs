// Renders docs/reference/soak.md: one table row for each step of the soak, with the result of its last recorded run.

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

| step | result | scale | seconds | date |
|---|---|---|---|---|`;

/** The result rows of a report, by the name of the step. */
export function rowsOf(text) {
  return new Map([...text.matchAll(/^\| `([\w-]+)` \|.*$/gm)].map(([row, name]) => [name, row]));
}

/** `scale` is the fraction of each step that was run. `when` names the date and the machine. */
function rowOf({ name, code, seconds, figures }, scale, when) {
  // A failure keeps its output, which may have the seed that reproduces it.
  // A test is skipped if its outside program is missing.
  const skipped = figures.join().match(/, [1-9]\d* skipped/)?.[0] ?? '';
  const result = code === 0 ? `passed${skipped}` : ['**failed**', ...figures].join('; ');
  const cells = [`\`${name}\``, result, scale, seconds, when.replace(`, ${USUAL_MACHINE}`, '')];
  return `| ${cells.map((cell) => String(cell).replaceAll('|', '\\|')).join(' | ')} |`;
}

/** The report with these results, in the order of `names`. A step that was not run keeps its row. */
export function report(names, results, scale, when, before) {
  const rows = rowsOf(before);
  for (const result of results) rows.set(result.name, rowOf(result, scale, when));
  return [HEAD, ...names.map((name) => rows.get(name) ?? `| \`${name}\` | not recorded | | | |`), ''].join('\n');
}
