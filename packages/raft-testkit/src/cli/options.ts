import { parseArgs } from 'node:util';
import { parseSeeds } from './seeds.js';

export const USAGE = `Usage: lol-sim [--seeds 1..2000 | --seeds fresh --for 60 | --seed N | --scenario FILE] [options]

Simulates whole clusters, with their clocks, disks, networks and snapshot stores. Each seed is one cluster, and decides its
settings, load and faults. After every step, all safety rules are checked.

  --seeds A..B     seeds to run: a range, or several ranges with commas (default 1..100);
                   "fresh": new seeds each time, until --for is over
  --seed N         run one seed
  --scenario FILE  run a file that --shrink has written
  --for SECONDS    start no more seeds after this time
  --nodes N        only clusters of N nodes, 1 to 7 (default: all sizes)
  --steady         default settings, steady load and no faults, to measure speed (3 nodes unless you give --nodes)
  --durable        the apps keep their state in files, which have faults too
  --reserve        the disks have a reserve, and fill up to different levels
  --trace          print every event of each run
  --shrink         with --seed or --scenario: look for a smaller run that breaks the same rule
  --out FILE       file for the result of --shrink (default lol-sim-SEED.json)
  --keep-going     continue after a failure
  --json           print one line of JSON per seed, and one at the end
  --help, --version

Exit code: 0 if all seeds passed, 1 if one failed, 2 if the arguments were wrong.
`;

export interface SimOptions {
  readonly seeds: Iterable<number>;
  /** The number of seeds, if it is known in advance. */
  readonly count: number | undefined;
  readonly scenario: string | undefined;
  readonly seconds: number;
  readonly nodes: number | undefined;
  readonly steady: boolean;
  readonly durable: boolean;
  readonly reserve: boolean;
  readonly trace: boolean;
  readonly shrink: boolean;
  readonly out: string | undefined;
  readonly keepGoing: boolean;
  readonly json: boolean;
}

function* freshSeeds(): Generator<number> {
  for (let seed = Math.floor(Date.now() / 1000) % 0x7000_0000; ; seed++) yield seed;
}

function parseInteger(name: string, text: string, min: number, max: number): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < min || value > max)
    throw new Error(`--${name} ${text}: expected an integer from ${min} to ${max}`);
  return value;
}

/** @throws {Error} naming the invalid argument. */
export function readOptions(args: readonly string[]): SimOptions | 'help' | 'version' {
  const { values } = parseArgs({
    args: [...args],
    options: {
      seeds: { type: 'string' },
      seed: { type: 'string' },
      scenario: { type: 'string' },
      for: { type: 'string' },
      nodes: { type: 'string' },
      steady: { type: 'boolean', default: false },
      durable: { type: 'boolean', default: false },
      reserve: { type: 'boolean', default: false },
      trace: { type: 'boolean', default: false },
      shrink: { type: 'boolean', default: false },
      out: { type: 'string' },
      'keep-going': { type: 'boolean', default: false },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
      version: { type: 'boolean', default: false },
    },
  });
  if (values.help) return 'help';
  if (values.version) return 'version';
  const named = [values.seeds, values.seed, values.scenario].filter((value) => value !== undefined);
  if (named.length > 1) throw new Error('--seeds, --seed and --scenario are mutually exclusive');
  if (values.shrink && values.seed === undefined && values.scenario === undefined)
    throw new Error('--shrink needs the --seed or --scenario that fails');
  if (values.steady && values.scenario !== undefined) throw new Error('--steady and --scenario are mutually exclusive');
  const addition = (['durable', 'reserve'] as const).find((name) => values[name]);
  if (addition !== undefined && (values.steady || values.scenario !== undefined))
    throw new Error(`--${addition}, --steady and --scenario are mutually exclusive`);
  const fresh = values.seeds === 'fresh';
  if (fresh && values.for === undefined) throw new Error('--seeds fresh needs --for, or it would never end');
  const list = fresh ? undefined : parseSeeds(values.seed ?? values.seeds ?? '1..100');
  return {
    seeds: list ?? freshSeeds(),
    count: list?.length,
    scenario: values.scenario,
    seconds: values.for === undefined ? Infinity : parseInteger('for', values.for, 1, 1_000_000),
    nodes: values.nodes === undefined ? undefined : parseInteger('nodes', values.nodes, 1, 7),
    steady: values.steady,
    durable: values.durable,
    reserve: values.reserve,
    trace: values.trace,
    shrink: values.shrink,
    out: values.out,
    keepGoing: values['keep-going'],
    json: values.json,
  };
}
