// Renders docs/reference/soak.md: one table row for each step of the soak, with the result of its last recorded run.

const HEAD = `# Long tests

\`npm run soak\` runs the tests that are too slow to run for every change.

| command | what it does |
|---|---|
| \`npm run soak -- --help\` | lists all steps |
| \`npm run soak -- --only NAME\` | runs one step |
| \`npm run soak -- --scale 0.1\` | runs a tenth of each step |
| \`npm run soak -- --write\` | also records the results in this page |

## Results

Each row is the last recorded run of a step. Steps without a recorded run are not listed.
The [benchmarks](../tools/bench/README.md#memory-under-stress) have the memory figures.

| step | what it runs at scale 1 | result | scale | seconds | date and machine |
|---|---|---|---|---|---|`;

/** The result rows of a report, by the name of the step. */
export function rowsOf(text) {
  return new Map([...text.matchAll(/^\| `([\w-]+)` \|.*$/gm)].map(([row, name]) => [name, row]));
}

/** `scale` is the fraction of each step that was run. `when` names the date and the machine. */
function rowOf({ name, what, code, seconds, figures }, scale, when) {
  // A failure keeps its output, which may have the seed that reproduces it.
  // A test is skipped if its outside program is missing.
  const skipped = figures.join().match(/, [1-9]\d* skipped/)?.[0] ?? '';
  const result = code === 0 ? `passed${skipped}` : ['**failed**', ...figures].join('; ');
  const cells = [`\`${name}\``, what, result, scale, seconds, when];
  return `| ${cells.map((cell) => String(cell).replaceAll('|', '\\|')).join(' | ')} |`;
}

/** The report with these results, in the order of `names`. A step that was not run keeps its row. */
export function report(names, results, scale, when, before) {
  const rows = rowsOf(before);
  for (const result of results) rows.set(result.name, rowOf(result, scale, when));
  return [HEAD, ...names.flatMap((name) => rows.get(name) ?? []), ''].join('\n');
}
