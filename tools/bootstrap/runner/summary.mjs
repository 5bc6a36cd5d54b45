// The text of a test run: a line for each file, and a summary that ends with `N passed, N failed`.
import path from 'node:path';
import { root } from '../projects.mjs';

const SLOWEST = 10;

const namesOf = ({ files }) => files.map((file) => path.relative(root, file).replaceAll(path.sep, '/')).join(' ');
const column = (seconds) => `${seconds.toFixed(1).padStart(6)} s`;

export function totalsOf(results) {
  const sum = (count) => results.reduce((total, result) => total + count(result), 0);
  return {
    passed: sum(({ passed }) => passed),
    failed: sum(({ failures }) => failures.length),
    skipped: sum(({ skipped }) => skipped),
  };
}

export function progressLine(result, position, count) {
  const status = result.failures.length > 0 ? 'FAILED' : result.passed > 0 ? 'ok' : 'skipped';
  const skipped = result.skipped > 0 ? ` (${result.skipped} skipped)` : '';
  return `${`${position}/${count}`.padStart(7)} ${status.padEnd(7)}${column(result.seconds)}  ${namesOf(result)}${skipped}`;
}

function slowestLines(results) {
  if (results.length < 2) return [];
  const slowest = results.toSorted((a, b) => b.processorSeconds - a.processorSeconds).slice(0, SLOWEST);
  return [
    '\nThe slowest files, with processor time and elapsed time (all are in reports/tests.json):',
    ...slowest.map((each) => `${column(each.processorSeconds)}${column(each.seconds)}  ${namesOf(each)}`),
  ];
}

function failureLines(result, seed) {
  if (result.failures.length === 0) return [];
  return [
    '',
    ...result.failures.map(({ title, message }) => `FAILED: ${title}\n    ${message.split('\n')[0]}`),
    `To repeat it: ${seed === undefined ? '' : `LOL_SEED=${seed} `}npm test -- ${namesOf(result)}`,
  ];
}

/** @param seed The seed of the property tests, unless it is the default. */
export function summary(results, seconds, seed) {
  const { passed, failed, skipped } = totalsOf(results);
  return [
    ...slowestLines(results),
    ...results.flatMap((result) => failureLines(result, seed)),
    `\nThe tests took ${Math.round(seconds)} s.`,
    `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`,
  ].join('\n');
}
