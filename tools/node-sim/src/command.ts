// The entry of the bundle. The runtime comes first, because modules of the product keep globals.
import './runtime/globals.js';
import './runtime/files.js';
import { parseArgs } from 'node:util';
import { queryObjects } from 'node:v8';
import { simulate } from './simulate.js';
import { World } from './world/world.js';

const text = { type: 'string' } as const;
const flag = { type: 'boolean', default: false } as const;
const { values } = parseArgs({
  options: {
    seeds: { ...text, default: '1..200' },
    trace: flag,
    twice: flag,
    list: flag,
    leaks: flag,
    scenario: text,
    service: text,
    fault: text,
    listing: text,
    bootstrap: text,
    archive: text,
    actions: text,
    log: text,
    plot: text,
    hosts: text,
    clients: text,
    cloned: text,
    idle: text,
    compacted: text,
    end: text,
  },
});
const { seeds: ranges, trace, twice, list, leaks, ...choices } = values;

const counts = new Map<string, number>();

function seedsOf(range: string): number[] {
  const [first = NaN, last = first] = range.split('..').map(Number);
  if (Number.isInteger(first) && first <= last) return Array.from({ length: last - first + 1 }, (_, i) => first + i);
  console.error('usage: --seeds takes numbers and ranges, such as 7,20..30');
  process.exit(2);
}

async function passes(seed: number): Promise<boolean> {
  const lines: string[] = [];
  const options = {
    seed,
    choices,
    counts,
    print: trace ? (line: string) => void lines.push(line) : undefined,
  };
  const before = process.cpuUsage();
  const { chosen, hash, failure } = await simulate(options);
  const { user, system } = process.cpuUsage(before);
  const differs = twice && (await simulate(options)).hash !== hash;
  const problem = failure ?? (differs ? 'not repeatable: a second run has another trace' : undefined);
  if (trace) console.log(lines.join('\n'));
  if (list) console.log(`seed ${seed} (${chosen}): trace ${hash}, ${((user + system) / 1e6).toFixed(2)} s`);
  if (problem !== undefined) console.log(`FAILED seed ${seed} (${chosen}): ${problem}`);
  return problem === undefined;
}

async function main(): Promise<void> {
  const seeds = ranges.split(',').flatMap(seedsOf);
  let failed = 0;
  for (const seed of seeds) if (!(await passes(seed))) failed++;
  if (leaks) console.log(`seeds still in memory: ${queryObjects(World, { format: 'count' })}`);
  if (list) console.log(`covered: ${JSON.stringify(Object.fromEntries(counts))}`);
  console.log(`${seeds.length - failed} passed, ${failed} failed`);
  process.exitCode = failed === 0 ? 0 : 1;
}

void main();
