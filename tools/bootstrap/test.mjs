// npm test, and npm run test:TIER: installs and builds if needed, runs the tests, and prints a summary.
import { randomInt } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { build } from './build.mjs';
import { installIfNeeded } from './install.mjs';
import { projectFolders, root } from './projects.mjs';
import { TIERS, tierOf } from './runner/files.mjs';
import { covers, planJobs } from './runner/plan.mjs';
import { runJobs } from './runner/run.mjs';
import { progressLine, summary, totalsOf } from './runner/summary.mjs';

const USAGE = `Usage: npm test -- [PATH...] [OPTIONS]

A PATH is a folder, such as packages/raft-core, or a test file of any tier.

  --grep PATTERN   runs only the tests whose titles match
  --timeout MS     the time limit of a test that sets none
  --jobs COUNT     how many test processes run at once; with 1, each test is shown
  --tiers NAME,... of ${TIERS.join(', ')}; npm run test:system, test:release and test:all set this`;

function refuse(problem) {
  console.error(`${problem}\n\n${USAGE}`);
  process.exit(2);
}

function readArguments() {
  const options = {
    grep: { type: 'string' },
    timeout: { type: 'string' },
    // There are more jobs than cores, because tests also wait for timers and disks.
    jobs: { type: 'string', default: String(Math.min(availableParallelism() + 2, 12)) },
    tiers: { type: 'string', default: 'test' },
    help: { type: 'boolean', short: 'h' },
  };
  try {
    const parsed = parseArgs({ options, allowPositionals: true });
    // Throws if the pattern is invalid.
    RegExp(parsed.values.grep);
    return parsed;
  } catch (error) {
    return refuse(error.message.split('. ')[0]);
  }
}

/** A path may start at the user's folder, the project or the root. So a printed command also works in a project. */
function resolveTarget(name) {
  const candidates = [process.env.INIT_CWD ?? '.', '.', root].map((base) => path.resolve(base, name));
  return candidates.find(existsSync) ?? refuse(`there is no file or folder ${name}`);
}

const { values, positionals } = readArguments();
if (values.help) {
  console.log(USAGE);
  process.exit(0);
}
const tiers = values.tiers.split(',');
if (!tiers.every((tier) => TIERS.includes(tier))) refuse(`unknown tier in ${values.tiers}`);
for (const name of ['jobs', 'timeout'])
  if (!/^[1-9]\d*$/.test(values[name] ?? '1')) refuse(`--${name} must be an integer above 0`);
const targets = positionals.length > 0 ? positionals.map(resolveTarget) : [process.cwd()];
const jobs = planJobs(projectFolders(), tiers, targets);
const files = jobs.flatMap((job) => job.files.map((file) => path.join(job.project, file)));
for (const target of targets)
  if (!files.some((file) => covers(target, file)))
    refuse(`${target} has no files ${tiers.map((tier) => `*.${tier}.ts`).join(' or ')}`);

installIfNeeded();
console.error('building what has changed');
const built = build();
if (built !== 0) process.exit(built);

// One seed for the complete run, so that the summary can name it.
if (process.env.LOL_SEED === 'fresh') process.env.LOL_SEED = String(randomInt(2 ** 31));
// Some system tests and release checks try new cases in each run.
if (jobs.some(({ files }) => tierOf(files[0]) !== 'test')) process.env.LOL_FRESH_SEED ??= String(randomInt(2 ** 30));
const interrupt = new AbortController();
setMaxListeners(0, interrupt.signal);
for (const event of ['SIGINT', 'SIGTERM', 'SIGHUP', 'exit']) process.on(event, () => interrupt.abort());

const parallel = Math.min(Number(values.jobs), jobs.length);
const isVerbose = parallel === 1;
const mochaArgs = ['grep', 'timeout'].flatMap((name) =>
  values[name] === undefined ? [] : `--${name}=${values[name]}`,
);
const results = [];
const began = process.uptime();
await runJobs(jobs, {
  parallel,
  isVerbose,
  mochaArgs,
  signal: interrupt.signal,
  onResult(result) {
    results.push(result);
    if (!isVerbose) console.log(progressLine(result, results.length, files.length));
  },
  onReport: console.log,
});
mkdirSync(path.join(root, 'reports'), { recursive: true });
writeFileSync(path.join(root, 'reports/tests.json'), `${JSON.stringify(results, undefined, 2)}\n`);
const { passed, failed, skipped } = totalsOf(results);
if (passed + failed + skipped === 0) refuse('no test matches');
console.log(summary(results, process.uptime() - began, { env: process.env, args: mochaArgs }));
process.exitCode = failed > 0 || interrupt.signal.aborted ? 1 : 0;
