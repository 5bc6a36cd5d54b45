// The text of a test run: a line for each file, and a summary that ends with `N passed, N failed`.
import path from 'node:path';
import { root } from '../projects.mjs';

const SLOWEST = 10;
/** Of a failure's message. It may quote a server's log, and CI keeps only the end of the output. */
const MESSAGE_LINES = 25;

const namesOf = ({ files }) => files.map((file) => path.relative(root, file).replaceAll(path.sep, '/')).join(' ');
const column = (seconds) => `${seconds.toFixed(1).padStart(7)} s`;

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

/** Whether tests read this variable. Credentials are left out. */
const isSetting = (name) =>
  /^LOL_|^((RETURNING_)?SEEDS?|FIRST|RUNS|SHRINK)$/.test(name) && !/(KEY|SECRET|TOKEN|ENDPOINT)$/.test(name);
const quoted = (word) => (/^[\w.,:=/-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

function repeatCommand(result, { env, args }) {
  const settings = Object.keys(env)
    .filter(isSetting)
    .map((name) => `${name}=${quoted(env[name])}`);
  return [...settings, 'npm test --', namesOf(result), ...args.map(quoted)].join(' ');
}

const indented = (message) =>
  message
    .split('\n', MESSAGE_LINES)
    .map((line) => `    ${line}`.trimEnd())
    .join('\n');

function failureLines(result, settings) {
  if (result.failures.length === 0) return [];
  return [
    '',
    ...result.failures.map(({ title, message }) => `FAILED: ${title}\n${indented(message)}`),
    `To repeat it: ${repeatCommand(result, settings)}`,
  ];
}

/** @param settings The variables (`env`) and options (`args`) of the run, which a repetition needs too. */
export function summary(results, seconds, settings) {
  const { passed, failed, skipped } = totalsOf(results);
  return [
    ...slowestLines(results),
    ...results.flatMap((result) => failureLines(result, settings)),
    ...(skipped > 0
      ? ['\nSkipped tests need more than Node, such as a SQLite binding: see CONTRIBUTING.md#tests.']
      : []),
    `\nThe tests took ${Math.round(seconds)} s.`,
    `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`,
  ].join('\n');
}
