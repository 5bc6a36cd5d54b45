import { execFileSync } from 'node:child_process';
import { projectOf, type Mutant } from './mutant.js';
import type { KillRecord } from './kill-record.js';

/** Undefined if git, or the history that it needs, is unavailable. */
function git(repo: string, ...args: string[]): string | undefined {
  try {
    return execFileSync('git', args, { cwd: repo, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
  } catch {
    return undefined;
  }
}

/** Bases to compare with if there is no `ref`. The first whose merge base is not HEAD is used. */
const DEFAULT_REFS = ['origin/main', 'main', 'HEAD~1'];

/**
 * Files changed since the merge base of HEAD and `ref`, including uncommitted changes. Undefined if git cannot
 * determine them.
 */
export function changedFiles(repo: string, ref: string | undefined): ReadonlySet<string> | undefined {
  const head = git(repo, 'rev-parse', 'HEAD');
  for (const candidate of ref === undefined ? DEFAULT_REFS : [ref]) {
    const base = git(repo, 'merge-base', 'HEAD', candidate);
    if (base === undefined || (base === head && ref === undefined)) continue;
    const files = git(repo, 'diff', '--name-only', base);
    if (files !== undefined) return new Set(files.split('\n'));
  }
  return undefined;
}

/** The time assumed for a mutant without a record. More than most take. */
const UNKNOWN_MS = 3000;

/** Sorts by recorded time, so that as many mutants as possible fit in a time budget. */
export function fastestFirst(mutants: readonly Mutant[], record: KillRecord): Mutant[] {
  const time = ({ name }: Mutant): number => record.get(name)?.milliseconds ?? UNKNOWN_MS;
  return [...mutants].sort((a, b) => time(a) - time(b));
}

/** Whether the test file has changed, or a file in its support folder, which has the same name. */
function isTestChanged(test: string, files: ReadonlySet<string>): boolean {
  const support = test.replace(/\.\w+$/, '/');
  return files.has(`${test}.ts`) || [...files].some((file) => file.startsWith(support));
}

/**
 * The mutants that a change affects. First come those whose file or killing test has changed, and those with no known
 * kill. Then come the other mutants of the changed projects, which a time budget may cut.
 */
export function affectedMutants(mutants: readonly Mutant[], files: ReadonlySet<string>, record: KillRecord): Mutant[] {
  const projects = new Set<string>();
  for (const file of files) {
    const project = /^((?:packages|apps|tools)\/[^/]+)\/(?:src|test)\//.exec(file)?.[1];
    if (project !== undefined) projects.add(project);
  }
  const isDirectlyAffected = (mutant: Mutant): boolean => {
    const kill = record.get(mutant.name)?.kills['tests'];
    if ((kill === undefined || kill === null) && projects.has('tools/mutants')) return true;
    if (kill?.by === 'test' && isTestChanged(`${kill.project}/test/${kill.file}`, files)) return true;
    return mutant.edits.some(({ file }) => files.has(file));
  };
  const first = mutants.filter(isDirectlyAffected);
  const others = mutants.filter((mutant) => !first.includes(mutant) && projects.has(projectOf(mutant)));
  return [...fastestFirst(first, record), ...fastestFirst(others, record)];
}

const SAMPLE_PER_PROJECT = 3;

/** The fallback if the changes are unknown: the few fastest mutants of each project. */
export function sample(mutants: readonly Mutant[], record: KillRecord): Mutant[] {
  const projects = [...new Set(mutants.map(projectOf))];
  return projects.flatMap((project) =>
    fastestFirst(
      mutants.filter((mutant) => projectOf(mutant) === project),
      record,
    ).slice(0, SAMPLE_PER_PROJECT),
  );
}
