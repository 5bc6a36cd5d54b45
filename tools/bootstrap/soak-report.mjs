// docs/soak.md: a section for each step of the soak, with the result of its last run, whenever that was.

const HEAD = `# Long tests

\`npm run soak\` runs the tests that take too long for every change. This page has the last result of each.

| command | what it does |
|---|---|
| \`npm run soak\` | runs all steps |
| \`npm run soak -- --only NAME\` | runs one step |
| \`npm run soak -- --scale 0.1\` | runs a tenth of each step |
| \`npm run soak -- --write\` | also writes the results into this page |
`;

/** The sections of a report, by the name of the step. */
export function sectionsOf(text) {
  const [, ...sections] = text.split(/^## /m);
  return new Map(sections.map((section) => [section.split('\n', 1)[0], `## ${section.trimEnd()}\n`]));
}

/** Breaks a sentence into lines of at most 120 characters, as in the other pages. */
const wrap = (text) => text.replace(/(?=.{121})(.{1,120}) /g, '$1\n');

/** `scale` is the fraction of each step that was run. `when` names the date and the machine. */
function sectionOf({ name, what, code, seconds, told }, scale, when) {
  const result = `${code === 0 ? 'Passed' : '**Failed**'}${scale === 1 ? '' : ` at scale ${scale}`}`;
  // Indent output that would start a heading or end the code block.
  const figures = told.map((line) => line.replace(/^(?=#|```)/, ' '));
  return `## ${name}

${wrap(`This step runs ${what}.`)}

${result} in ${seconds} s on ${when}. It printed:

\`\`\`text
${figures.join('\n')}
\`\`\`
`;
}

/** The report with these results, in the order of `names`. A step that was not run keeps its section. */
export function report(names, results, scale, when, before) {
  const sections = sectionsOf(before);
  for (const result of results) sections.set(result.name, sectionOf(result, scale, when));
  return [HEAD, ...names.flatMap((name) => sections.get(name) ?? [])].join('\n');
}
