import { randomInt } from 'node:crypto';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { Command, InvalidArgumentError } from 'commander';
import { changedFiles, affectedMutants, sample } from './changed.js';
import { confirmKill } from './confirm-kill.js';
import { MUTANTS } from './list.js';
import type { Mutant } from './mutant.js';
import { describeKill, KillRecord, type Recorded } from './kill-record.js';
import { LOCK_STAGES, Simulator, Tests, type Kill, type Suite } from './suites.js';
import { Workspace } from './workspace.js';

const REPO = path.resolve(fileURLToPath(new URL('../../../../', import.meta.url)));
const RECORD = path.join(REPO, 'tools/mutants/record.json');
/** Runs at a lower priority than other work on the machine. */
const NICENESS = 10;

const SURVIVOR = 1;
const ERROR = 2;

interface Options {
  readonly only: string | undefined;
  readonly changed: string | true | undefined;
  readonly suites: readonly string[];
  readonly seeds: number;
  readonly random: number | undefined;
  readonly budget: number | undefined;
  readonly unrecorded: boolean;
  readonly all: boolean;
  readonly write: boolean;
  readonly json: boolean;
  readonly list: boolean;
}

function positive(text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 1) throw new InvalidArgumentError('expected an integer above 0');
  return value;
}

function suiteNames(text: string): string[] {
  const names = text.split(',');
  for (const name of names)
    if (!['tests', 'simulator', 'locks'].includes(name))
      throw new InvalidArgumentError('choose from tests, simulator and locks');
  return names;
}

const program = new Command('mutants')
  .description(
    'Applies deliberate faults, one at a time, to a copy of the compiled packages, and shows which tests notice. ' +
      'Build first; npm run mutants does.',
  )
  .option('--only <text>', 'only mutants whose name, file or rule contains this')
  .option(
    '--changed [commit]',
    'only mutants affected by the changes since this commit, the most affected first (default: ' +
      'since the main branch, or its last commit)',
  )
  .option(
    '--suites <names>',
    'of tests, simulator and locks (the lock service in the simulator), those to run, in this order',
    suiteNames,
    ['tests'],
  )
  .option('--unrecorded', 'only mutants that record.json does not have yet', false)
  .option('--random <count>', 'only so many of the chosen mutants, drawn at random', positive)
  .option('--seeds <number>', 'seeds of the simulator for each mutant', positive, 300)
  .option('--budget <seconds>', 'begin no further mutant after this time', positive)
  .option('--all', 'run every suite to its end on every mutant, not only up to the first kill', false)
  .option('--write', 'store the results in tools/mutants/record.json', false)
  .helpOption('-h, --help', 'print this help')
  .option('--list', 'print the mutants and what they break, and run nothing', false)
  .option('--json', 'print what was found as JSON; progress goes to the standard error', false)
  .addHelpText(
    'after',
    '\nExit code: 0 if every mutant that was run is killed, 1 if one survives, ' +
      '2 if one does not match the code or a test fails without a mutant.',
  );

const logProgress = (line: string): void => {
  process.stderr.write(`${line}\n`);
};

function choose(options: Options, record: KillRecord): readonly Mutant[] {
  const text = options.only ?? '';
  const listed = options.unrecorded ? MUTANTS.filter(({ name }) => record.get(name) === undefined) : MUTANTS;
  const named = listed.filter(
    ({ name, breaks, edits }) =>
      name.includes(text) || breaks.includes(text) || edits.some((e) => e.file.includes(text)),
  );
  if (options.changed === undefined) return named;
  const files = changedFiles(REPO, options.changed === true ? undefined : options.changed);
  if (files === undefined) {
    logProgress('the history does not say what has changed: a sample of each project');
    return sample(named, record);
  }
  return affectedMutants(named, files, record);
}

function killsOf({ kills }: Recorded): Kill[] {
  return Object.values(kills).filter((kill) => kill !== null);
}

async function runSuites(
  workspace: Workspace,
  mutant: Mutant,
  suites: readonly Suite[],
  all: boolean,
  record: KillRecord,
) {
  const kills: Record<string, Kill | null> = {};
  let fastest: number | undefined;
  for (const suite of suites) {
    if (!suite.covers(mutant)) continue;
    const startedAt = performance.now();
    const before = record.get(mutant.name)?.kills[suite.name] ?? undefined;
    if (before !== undefined) await suite.prepare?.(before);
    const kill = await confirmKill(
      (timeoutMs) => workspace.with(mutant, () => suite.run(mutant, before, timeoutMs)),
      (found) => suite.runBaseline(found),
    );
    const took = Math.round(performance.now() - startedAt);
    kills[suite.name] = kill ?? null;
    if (kill === undefined) continue;
    if (suite.name === 'tests') fastest = took;
    if (!all) break;
  }
  return { kills, milliseconds: fastest } satisfies Recorded;
}

async function main(options: Options): Promise<number> {
  const startedAt = performance.now();
  const record = new KillRecord(RECORD);
  const chosen = [...choose(options, record)];
  while (chosen.length > (options.random ?? Infinity)) chosen.splice(randomInt(chosen.length), 1);
  if (options.list) {
    for (const { name, breaks, edits } of chosen) console.log(`${name}: ${breaks} (${edits[0]?.file ?? ''})`);
    return 0;
  }
  if (chosen.length === 0) {
    logProgress('no mutant is affected');
    return 0;
  }
  os.setPriority(NICENESS);
  using workspace = new Workspace(REPO);
  const known: Readonly<Record<string, Suite>> = {
    tests: new Tests(workspace),
    simulator: new Simulator(workspace, options.seeds, options.all),
    locks: new Tests(workspace, 'locks', LOCK_STAGES),
  };
  const suites = options.suites.flatMap((name) => known[name] ?? []);
  const found: ({ readonly name: string; readonly breaks: string } & Recorded)[] = [];
  for (const mutant of chosen) {
    const { name, breaks } = mutant;
    if (options.budget !== undefined && performance.now() - startedAt >= options.budget * 1000) break;
    if (!suites.some((suite) => suite.covers(mutant))) continue;
    const result = await runSuites(workspace, mutant, suites, options.all, record);
    record.merge(name, result);
    found.push({ name, breaks, ...result });
    const by = killsOf(result).map(describeKill);
    logProgress(
      `${String(found.length)}/${String(chosen.length)} ${name}: ${by.length > 0 ? by.join('; ') : 'SURVIVED'}`,
    );
    if (options.write) record.write(MUTANTS);
  }
  if (options.json) console.log(JSON.stringify(found, undefined, 2));
  const survivors = found.filter((each) => killsOf(each).length === 0);
  const left = chosen.length - found.length;
  logProgress(
    `${String(found.length - survivors.length)} of ${String(found.length)} mutants killed in ` +
      `${((performance.now() - startedAt) / 1000).toFixed(0)} ` +
      `s${left > 0 ? `; ${String(left)} more were not run` : ''}`,
  );
  for (const { name, breaks } of survivors) logProgress(`SURVIVED: ${name} (${breaks})`);
  return survivors.length === 0 ? 0 : SURVIVOR;
}

// Exit explicitly, so that the exit handlers clean up.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(ERROR));
try {
  process.exitCode = await main(program.parse().opts<Options>());
} catch (error) {
  logProgress(error instanceof Error ? error.message : String(error));
  process.exitCode = ERROR;
}
