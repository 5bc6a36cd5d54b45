// Runs the tests of the project in the current folder; arguments go to mocha (--grep and so on).
// The list comes from the sources, so the compiled leftover of a deleted test never runs.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { compiledTest, orderedTests } from './projects.mjs';

const project = process.cwd();
rmSync(path.join(project, 'reports', 'mocha.json'), { force: true });

const specs = orderedTests(project).map(compiledTest);
if (specs.length === 0) {
  console.log('no tests yet');
  process.exit(0);
}
const missing = specs.filter((spec) => !existsSync(path.join(project, spec)));
if (missing.length > 0) {
  console.error(`not compiled: ${missing.join(', ')}; build first`);
  process.exit(1);
}
const mocha = createRequire(import.meta.url).resolve('mocha/bin/mocha.js');
// Colour only mocha's own output. Tests parse the output of the programs that they start.
const isColoured = process.env.FORCE_COLOR !== undefined;
delete process.env.FORCE_COLOR;
// Node 20 reads these certificates at each start, which triples its startup time. Only tests that use the network need
// them.
const { tests } = JSON.parse(readFileSync(path.join(project, 'package.json'), 'utf8'));
if (tests?.network !== true) delete process.env.NODE_EXTRA_CA_CERTS;
// Run mocha in this process, to save a process start.
process.argv = [process.execPath, mocha, ...(isColoured ? ['--color'] : []), ...process.argv.slice(2), ...specs];
await import(pathToFileURL(mocha).href);
