// @ts-check
// The steps of .ci/run that read or write the record of the last full run. They need no installed package.
//
//   plan FOLDER [--full]  prints what will run, and writes these files into FOLDER:
//                           tests    the system tests of a short run, a line each; empty for a full run
//                           left     the text that lists what a short run leaves out
//                           base     the commit of the last full run, or "none"
//                           commit   the commit that is tested; empty if the tree is not clean
//   record FOLDER         writes the record, with the times of the system tests that have just passed
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectFolders, readManifest, root, withDependencies } from '../projects.mjs';
import { testSources, tierOf } from '../runner/files.mjs';
import { cleanCommit, RECORD, sinceFullRun, writeRecord } from './record.mjs';
import { costOf, selectTests } from './select.mjs';

/** @typedef {import('./select.mjs').TestFile} TestFile */

/** @type {(file: string) => string} */
const relative = (file) => path.relative(root, file).replaceAll(path.sep, '/');
/** @type {(file: string) => string} */
const read = (file) => readFileSync(path.resolve(root, file), 'utf8').trim();

/**
 * The test files that were the last to kill a mutant, without their extensions.
 * @type {() => Set<string>}
 */
function mutantKillers() {
  /** @type {Record<string, { kills: Record<string, { project?: string, file?: string } | null> }>} */
  const mutants = JSON.parse(read('tools/mutants/record.json'));
  const kills = Object.values(mutants).flatMap((mutant) => Object.values(mutant.kills));
  return new Set(kills.flatMap((kill) => (kill?.file === undefined ? [] : `${kill.project}/test/${kill.file}`)));
}

/** @type {(seconds: import('./record.mjs').FullRun['seconds']) => TestFile[]} */
function systemTests(seconds) {
  const killers = mutantKillers();
  const projects = projectFolders();
  return projects.flatMap((folder) => {
    const { devDependencies = {} } = readManifest(folder);
    const forTests = projects.filter((each) => readManifest(each).name in devDependencies);
    const dependencies = withDependencies([folder, ...forTests]).map(relative);
    return testSources(folder)
      .filter((source) => tierOf(source) === 'system')
      .map((source) => relative(path.join(folder, source)))
      .map((file) => ({
        file,
        text: read(file),
        project: relative(folder),
        dependencies,
        killsMutants: killers.has(file.replace(/\.\w+$/, '')),
        seconds: seconds[file],
      }));
  });
}

/** @type {(tests: readonly TestFile[]) => string} */
const sizeOf = (tests) =>
  `${tests.length} files, about ${Math.round(tests.reduce((sum, test) => sum + costOf(test), 0))} s`;
/** @type {(heading: string, files: readonly string[]) => string} */
const list = (heading, files) => (files.length === 0 ? '' : `${[heading, ...files].join('\n  ')}\n`);
/** @type {(tests: readonly TestFile[]) => string[]} */
const filesOf = (tests) => tests.map(({ file }) => file);

/** @type {(folder: string, isFull: boolean) => void} */
function plan(folder, isFull) {
  const { base, reason } = sinceFullRun(root);
  const commit = cleanCommit(root);
  const outputs = { tests: '', left: '', base: base?.commit ?? 'none', commit: commit ?? '' };
  if (isFull) {
    console.log(`A full run.${commit === undefined ? ` The tree is not clean, so it will not write ${RECORD}.` : ''}`);
  } else if (base === undefined || reason !== undefined) {
    console.log(`A full run, because ${reason}.\nFor short runs, run .ci/run --full, and commit ${RECORD}.`);
  } else {
    const { changed, commits } = base;
    const { required, likely, left } = selectTests(systemTests(base.seconds), changed);
    const since = `the full run of ${base.commit.slice(0, 8)}`;
    console.log(`A short run. Since ${since}: ${changed.length} changed files, ${commits} commits to the product.`);
    console.log(`Required system tests: ${sizeOf(required)}.`);
    process.stdout.write(list(`Other system tests, the likeliest first: ${sizeOf(likely)}.`, filesOf(likely)));
    const checks = changed.filter((file) => tierOf(file) === 'release' && existsSync(path.join(root, file)));
    outputs.tests = filesOf([...required, ...likely]).join('\n');
    outputs.left =
      list(`Left out, until .ci/run --full: ${sizeOf(left)}.`, filesOf(left)) +
      list('CI runs no release checks. These have changed, so run them with npm test -- FILE:', checks);
  }
  for (const [name, text] of Object.entries(outputs)) writeFileSync(path.join(folder, name), text);
}

/** @type {(folder: string) => void} */
function record(folder) {
  const commit = read(path.join(folder, 'commit'));
  if (commit !== cleanCommit(root)) {
    console.log(`${RECORD} was not written, because the tree was not clean, or has changed during the run.`);
    return;
  }
  /** @type {{ files: [string], seconds: number, processorSeconds: number }[]} */
  const results = JSON.parse(read('reports/tests.json'));
  const times = results.map(({ files, seconds, processorSeconds }) => [
    relative(files[0]),
    [seconds, processorSeconds],
  ]);
  writeRecord(root, { commit, seconds: Object.fromEntries(times) });
  console.log(`${RECORD} now names ${commit.slice(0, 8)}. Commit it.`);
}

const [step, folder = '', flag] = process.argv.slice(2);
if (step === 'plan') plan(folder, flag === '--full');
else if (step === 'record') record(folder);
else throw new Error('this script is a part of .ci/run');
