// Selects test files, and divides them into jobs. A job is one mocha process: `{ project, files, isAlone }`.
import path from 'node:path';
import { readManifest } from '../projects.mjs';
import { testSources, TIERS, tierOf } from './files.mjs';

/**
 * Files of one job share loaded and optimized code, but small jobs keep all cores busy until the end. The release
 * checks of a project share their tarballs.
 */
const FILES_PER_JOB = { test: 60, system: 15, release: Infinity };

/** Whether an absolute path is this file, or a folder above it. */
export const covers = (target, file) => file === target || file.startsWith(target + path.sep);

function batches(files, limit) {
  const size = Math.ceil(files.length / Math.max(1, Math.ceil(files.length / limit)));
  return files.flatMap((_, i) => (i % size === 0 ? [files.slice(i, i + size)] : []));
}

function jobsOf(project, isSelected) {
  const sources = testSources(project);
  const { first = [], alone = false } = readManifest(project).tests ?? {};
  const single = Array.isArray(alone) ? alone.map((name) => path.normalize(name)) : [];
  const slow = [...first.map((name) => path.normalize(name)), ...single];
  const unknown = slow.filter((name) => !sources.includes(name));
  if (unknown.length > 0) throw new Error(`tests.first in ${project}/package.json lists unknown files: ${unknown}`);
  const selected = sources.filter((file) => isSelected(path.join(project, file)));
  const ofTier = (tier) => selected.filter((file) => tierOf(file) === tier && !slow.includes(file));
  return [
    ...selected.filter((file) => slow.includes(file)).map((file) => ({ files: [file], weight: 1000 })),
    ...TIERS.flatMap((tier, rank) =>
      batches(ofTier(tier), FILES_PER_JOB[tier]).map((files) => ({ files, weight: 100 * rank + files.length })),
    ),
  ].map((job) => ({ ...job, project, isAlone: alone === true || single.includes(job.files[0]) }));
}

/**
 * The jobs for the files of these tiers, the probably longest first.
 * @param targets Absolute paths. A folder selects the files below it. A file selects itself, in any tier.
 */
export function planJobs(projects, tiers, targets) {
  const isSelected = (file) =>
    targets.includes(file) || (tiers.includes(tierOf(file)) && targets.some((target) => covers(target, file)));
  return projects.flatMap((project) => jobsOf(project, isSelected)).sort((a, b) => b.weight - a.weight);
}
