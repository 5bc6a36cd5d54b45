// @ts-check
// The steps of .ci/run that read or write the record of the last full run. They need no installed package.
//
//   plan FOLDER [--full]  prints what will run, and writes these files into FOLDER:
//                           tests    the system tests of a short run, a line each; empty for a full run
//                           sources  their text, which names the outside programs that they need
//                           summary  the text for the end of the run: what it left out, or why it ran everything
//                           base     the commit of the last full run, or "none"
//                           commit   the commit that is tested; empty if the tree is not clean
//   record FOLDER         writes the record, with the times of the system tests that have just passed
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectFolders, readManifest, root, withDependencies } from '../projects.mjs';
import { tierOf } from '../runner/files.mjs';
import { planJobs } from '../runner/plan.mjs';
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

/**
 * The text of a test, and of the support files that it imports directly or through others.
 * @type {(test: string) => string}
 */
function textWithSupport(test) {
  const files = new Set([test]);
  let all = '';
  for (const file of files) {
    const text = read(file);
    all += text;
    for (const [name] of text.matchAll(/(?<=from ')\.[^']+/g)) {
      const source = path.posix.join(file, '..', name).replace(/\.js$/, '.ts');
      if (source.includes('/test/') && existsSync(path.join(root, source))) files.add(source);
    }
  }
  return all;
}

/** @type {(seconds: import('./record.mjs').FullRun['seconds']) => TestFile[]} */
function systemTests(seconds) {
  const killers = mutantKillers();
  const projects = projectFolders();
  return projects.flatMap((folder) => {
    const { devDependencies = {}, nx } = readManifest(folder);
    const forTests = projects.filter((each) => readManifest(each).name in devDependencies);
    // Some tests run the programs of projects that they do not import.
    const usesAll = ['products', 'repository'].some((input) => nx?.namedInputs.external.includes(input));
    const dependencies = (usesAll ? projects : withDependencies([folder, ...forTests])).map(relative);
    /** @type {{ files: string[], isAlone: boolean }[]} */
    const jobs = planJobs([folder], ['system'], [folder]);
    return jobs.flatMap(({ files, isAlone }) =>
      files
        .map((source) => relative(path.join(folder, source)))
        .map((file) => ({
          file,
          text: textWithSupport(file),
          project: relative(folder),
          dependencies,
          isAlone,
          killsMutants: killers.has(file.replace(/\.\w+$/, '')),
          seconds: seconds[file],
        })),
    );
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
  const tree = cleanCommit(root);
  const outputs = { tests: '', sources: '', summary: '', base: base?.commit ?? 'none', commit: tree.commit ?? '' };
  if (isFull) {
    console.log(
      `A full run.${tree.reason === undefined ? '' : ` It will not write ${RECORD}, because ${tree.reason}.`}`,
    );
  } else if (base === undefined || reason !== undefined) {
    console.log(`A full run, because ${reason}.`);
    outputs.summary = `No test is left out. To get short runs, run .ci/run --full, and commit ${RECORD}.\n`;
  } else {
    const { changed, commits } = base;
    const { required, likely, left } = selectTests(systemTests(base.seconds), changed);
    const since = `the full run of ${base.commit.slice(0, 8)}`;
    console.log(`A short run. Since ${since}: ${changed.length} changed files, ${commits} commits to the product.`);
    console.log(`Required system tests: ${sizeOf(required)}.`);
    process.stdout.write(list(`Other system tests, the likeliest first: ${sizeOf(likely)}.`, filesOf(likely)));
    const checks = changed.filter((file) => tierOf(file) === 'release' && existsSync(path.join(root, file)));
    const selected = [...required, ...likely];
    outputs.tests = filesOf(selected).join('\n');
    outputs.sources = selected.map(({ text }) => text).join('\n');
    outputs.summary =
      list(`Left out, until .ci/run --full: ${sizeOf(left)}.`, filesOf(left)) +
      list('CI runs no release checks. These have changed, so run them with npm test -- FILE:', checks);
  }
  for (const [name, text] of Object.entries(outputs)) writeFileSync(path.join(folder, name), text);
}

/** @type {(folder: string) => void} */
function record(folder) {
  const { commit, reason = 'the tree was not this clean commit at the start' } = cleanCommit(root);
  if (commit !== read(path.join(folder, 'commit'))) {
    console.log(`${RECORD} was not written, because ${reason}.`);
    return;
  }
  /** @type {{ files: [string], passed: number, seconds: number, processorSeconds: number }[]} */
  const results = JSON.parse(read('reports/tests.json'));
  const times = results
    .filter(({ passed }) => passed > 0)
    .map(({ files, seconds, processorSeconds }) => [relative(files[0]), [seconds, processorSeconds]]);
  writeRecord(root, { commit, seconds: Object.fromEntries(times) });
  console.log(`${RECORD} now names ${commit.slice(0, 8)}. Commit it.`);
}

const [step, folder = '', flag] = process.argv.slice(2);
if (step === 'plan') plan(folder, flag === '--full');
else if (step === 'record') record(folder);
else throw new Error('this script is a part of .ci/run');
