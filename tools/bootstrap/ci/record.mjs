// @ts-check
// The record of the last full run of CI, and what has changed since its commit.
//
// A short run relies on the record, so these rules hold:
// 1. Only a full run that passes on an unchanged commit writes the record.
// 2. Changes are counted from the record's commit, so a fault stays among them until a full run has passed.
// 3. If the record or the history cannot say what has changed, everything runs.
// 4. The record has only files in which a test passed. Each short run has the others, such as skipped ones.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/**
 * @typedef {readonly [elapsed: number, processor: number]} Seconds
 * @typedef {{ commit: string, seconds: Readonly<Record<string, Seconds>> }} FullRun The times are by system test file.
 */

export const RECORD = '.ci/verified.json';
export const MAX_PRODUCT_COMMITS = 25;

/** Git pathspecs of what users install or deploy. */
const PRODUCT = ['packages', 'apps', 'starter', 'deploy', ':(exclude,glob)**/test/**', ':(exclude)*.md'];

/** A change of these files needs a full run. */
const NEEDS_FULL_RUN = [
  { reason: 'the lock file has changed', pattern: /^package-lock\.json$/ },
  {
    reason: 'the runner has changed',
    pattern: /^(\.ci\/run$|\.mocharc\.cjs$|package\.json$|tools\/bootstrap\/(ci\/|runner\/|(test|projects)\.mjs$))/,
  },
  { reason: 'a release has new results of the long tests', pattern: /^\.ci\/soak\.json$/ },
];

/** @type {(repo: string, ...args: string[]) => string} */
const git = (repo, ...args) =>
  execFileSync('git', args, { cwd: repo, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity }).trimEnd();

/**
 * The files that differ from a commit, other than the record. Uncommitted and new files count too.
 * @type {(repo: string, commit: string) => string[]}
 */
function changedSince(repo, commit) {
  const changed = git(repo, 'diff', '--name-only', '--no-renames', '--relative', '-z', commit, '--');
  const added = git(repo, 'ls-files', '--others', '--exclude-standard', '-z');
  return `${changed}${added}`.split('\0').filter((file) => file !== '' && file !== RECORD);
}

/** @type {(value: unknown) => boolean} */
const isSeconds = (value) =>
  Array.isArray(value) && value.length === 2 && value.every((each) => typeof each === 'number' && each >= 0);

/** @type {(repo: string) => FullRun} */
function readRecord(repo) {
  // `trim` also removes a byte order mark.
  const { commit, seconds } = JSON.parse(readFileSync(path.join(repo, RECORD), 'utf8').trim());
  if (!/^[0-9a-f]{40,64}$/.test(commit) || !Object.values(seconds).every(isSeconds))
    throw new TypeError('it needs a complete commit hash, and two times for each file');
  return { commit, seconds };
}

/**
 * Compares the working tree with the last full run. `base` is absent if the record is of no use. `reason` says why a
 * full run is needed, and is absent if a short one will do.
 * @type {(repo: string) => { base?: FullRun & { changed: string[], commits: number }, reason?: string }}
 */
export function sinceFullRun(repo) {
  let record;
  try {
    record = readRecord(repo);
  } catch (error) {
    return { reason: `${RECORD} cannot be read (${String(error).split('\n')[0]})` };
  }
  try {
    git(repo, 'merge-base', '--is-ancestor', record.commit, 'HEAD');
  } catch {
    return { reason: `git finds no ancestor ${record.commit.slice(0, 8)} of HEAD, which ${RECORD} names` };
  }
  const changed = changedSince(repo, record.commit);
  const range = `${record.commit}..HEAD`;
  const commits = Number(git(repo, 'rev-list', '--count', '--no-merges', '--full-history', range, '--', ...PRODUCT));
  const base = { ...record, changed, commits };
  for (const { reason, pattern } of NEEDS_FULL_RUN) {
    const file = changed.find((each) => pattern.test(each));
    if (file !== undefined) return { base, reason: `${reason} (${file})` };
  }
  if (commits <= MAX_PRODUCT_COMMITS) return { base };
  return { base, reason: `${commits} commits have changed the product, and the limit is ${MAX_PRODUCT_COMMITS}` };
}

/**
 * The commit of a clean working tree, or else the reason why the tree is no commit.
 * @type {(repo: string) => { commit?: string, reason?: string }}
 */
export function cleanCommit(repo) {
  let commit;
  try {
    commit = git(repo, 'rev-parse', 'HEAD');
  } catch {
    return { reason: 'git finds no commit here' };
  }
  const [first, ...more] = changedSince(repo, commit);
  if (first === undefined) return { commit };
  return { reason: `${first} is not committed${more.length > 0 ? `, and ${more.length} more` : ''}` };
}

/**
 * Writes the record, with a line for each file.
 * @type {(repo: string, run: FullRun) => void}
 */
export function writeRecord(repo, { commit, seconds }) {
  const lines = Object.entries(seconds)
    .map(([file, times]) => `    ${JSON.stringify(file)}: [${times.map((each) => each.toFixed(1)).join(', ')}]`)
    .sort();
  writeFileSync(path.join(repo, RECORD), `{\n  "commit": "${commit}",\n  "seconds": {\n${lines.join(',\n')}\n  }\n}\n`);
}
