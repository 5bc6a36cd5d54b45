#!/usr/bin/env node
import { readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { errorMessage } from '@lolraft/raft-core/internal';
import type { Kernel } from '../sim/kernel/kernel.js';
import { runScenario, type RunOptions, type SeedResult } from '../sim/run-seed.js';
import { SimRandom } from '../sim/kernel/random.js';
import { drawScenario } from '../sim/scenarios/draw-scenario.js';
import { withReserve } from '../sim/scenarios/reserve-scenario.js';
import { durableReplay } from '../sim/scenarios/durable-scenario.js';
import { decodeReplay, encodeReplay } from '../sim/scenarios/scenario-json.js';
import { shrink } from '../sim/shrink.js';
import { steadyScenario } from '../sim/scenarios/steady-scenario.js';
import { readOptions, USAGE, type SimOptions } from './options.js';
import { playgroundLink } from './playground-link.js';
import { Progress } from './progress.js';
import { Summary } from './summary.js';

/** Limits of shrinking: runs in total, and seeds tried per step. */
const SHRINK = { runs: 3_000, tries: 12 };

const progress = new Progress(process.stderr);

function print(line: string): void {
  progress.clear();
  process.stdout.write(`${line}\n`);
}

function describeFailure({ seed, violation }: SeedResult): string {
  return violation === undefined
    ? `seed ${seed} passed`
    : `seed ${seed} FAILED: ${violation.rule}, at ${violation.at.toFixed(3)} ms: ${violation.what}`;
}

async function printLink(result: SeedResult, options: SimOptions): Promise<void> {
  print(`  to step through it, with "npm run book" running: ${await playgroundLink(result, options)}`);
}

/** The JSON field with the link to a failed run. */
async function linkField(result: SeedResult, options: SimOptions): Promise<{ link?: string }> {
  return result.violation === undefined ? {} : { link: await playgroundLink(result, options) };
}

function version(): string {
  const manifest = readFileSync(new URL('../../../package.json', import.meta.url), 'utf8');
  return (JSON.parse(manifest) as { version: string }).version;
}

function runNumber(
  seed: number,
  { steady, durable, reserve, nodes }: SimOptions,
  run: RunOptions,
): Promise<SeedResult> {
  if (steady) return runScenario({ seed, scenario: steadyScenario(nodes ?? 3) }, run);
  const replay = durable ? durableReplay(seed, nodes) : { seed, scenario: drawScenario(new SimRandom(seed), nodes) };
  return runScenario(reserve ? withReserve(replay) : replay, run);
}

async function runAll(options: SimOptions, run: RunOptions): Promise<number> {
  const { json, trace, keepGoing, count, seconds } = options;
  const nodes = options.nodes === undefined ? '' : ` --nodes ${options.nodes}`;
  const profiles = (['steady', 'durable', 'reserve'] as const).filter((name) => options[name]);
  const replayFlags = nodes + profiles.map((name) => ` --${name}`).join('');
  const summary = new Summary();
  for (const seed of options.seeds) {
    if (summary.seconds >= seconds) break;
    const fraction = Math.max(summary.runs / (count ?? Infinity), summary.seconds / seconds);
    progress.draw(fraction, () => `seed ${seed}  ${summary.line}`);
    const result = await runNumber(seed, options, run);
    summary.add(result);
    if (json) {
      print(JSON.stringify({ ...result, ...(await linkField(result, options)) }));
    } else if (result.violation !== undefined) {
      print(describeFailure(result));
      print(`  to see all its events: lol-sim --seed ${seed}${replayFlags} --trace`);
      print(`  to find a smaller run: lol-sim --seed ${seed}${replayFlags} --shrink`);
      await printLink(result, options);
    } else if (trace) {
      print(`seed ${seed} passed, trace ${result.hash}`);
    }
    if (result.violation !== undefined && !keepGoing) break;
  }
  print(json ? JSON.stringify(summary) : summary.line);
  return summary.failed.length > 0 ? 1 : 0;
}

async function runOne(options: SimOptions, file: string, run: RunOptions): Promise<number> {
  const result = await runScenario(decodeReplay(readFileSync(file, 'utf8')), run);
  if (options.json) {
    print(JSON.stringify({ ...result, ...(await linkField(result, options)) }));
  } else {
    print(`${describeFailure(result)}, trace ${result.hash}`);
    if (result.violation !== undefined) await printLink(result, options);
  }
  return result.violation === undefined ? 0 : 1;
}

async function runShrink(options: SimOptions, run: RunOptions): Promise<number> {
  const [seed = 1] = options.seeds;
  const first =
    options.scenario === undefined
      ? await runNumber(seed, options, run)
      : await runScenario(decodeReplay(readFileSync(options.scenario, 'utf8')), run);
  if (!options.json) print(describeFailure(first));
  if (first.violation === undefined) return 0;
  const startedAt = performance.now();
  const shrunk = await shrink(first, {
    ...SHRINK,
    goOn: () => performance.now() - startedAt < options.seconds * 1_000,
    onStep: (what, { inputs }, runs) => {
      if (!options.json) print(`  ${what}: still fails, after ${inputs} inputs (run ${runs})`);
    },
  });
  const out = options.out ?? `lol-sim-${first.seed}.json`;
  writeFileSync(out, encodeReplay(shrunk));
  if (options.json) {
    print(JSON.stringify({ ...shrunk, file: out, ...(await linkField(shrunk.result, options)) }));
  } else {
    const { nodes, groups, clients, duration } = shrunk.scenario;
    print(describeFailure(shrunk.result));
    print(
      `  ${nodes} nodes, ${groups} groups, ${clients} clients, ${Math.round(duration)} ms; ` +
        `${first.inputs} inputs became ${shrunk.result.inputs} in ${shrunk.runs} runs`,
    );
    print(`  to see all its events: lol-sim --scenario ${out} --trace`);
    await printLink(shrunk.result, options);
  }
  return 1;
}

async function main(): Promise<number> {
  let options: ReturnType<typeof readOptions>;
  try {
    options = readOptions(process.argv.slice(2));
  } catch (error) {
    process.stderr.write(`lol-sim: ${errorMessage(error)}\n\n${USAGE}`);
    return 2;
  }
  if (options === 'help') process.stdout.write(USAGE);
  else if (options === 'version') print(version());
  if (typeof options === 'string') return 0;
  // Rejected calls create thousands of errors whose stack traces are never read.
  Error.stackTraceLimit = options.trace ? 10 : 0;
  let kernel: Kernel | undefined;
  // As an uncaught error, a closed pipe would be printed to that pipe, without end.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') process.stderr.write(`lol-sim: ${error.message}\n`);
    process.exit(1);
  });
  // An unhandled rejection in a simulated host fails the seed. It must not end the simulator's process.
  process.on('uncaughtException', (error: Error) => {
    if (kernel === undefined) throw error;
    kernel.escaped(error);
  });
  const run: RunOptions = {
    ...(options.trace ? { onLine: print } : undefined),
    ...(options.nodes === undefined ? undefined : { nodes: options.nodes }),
    onCluster: (cluster) => {
      kernel = cluster.kernel;
    },
  };
  try {
    if (options.shrink) return await runShrink(options, run);
    if (options.scenario !== undefined) return await runOne(options, options.scenario, run);
    return await runAll(options, run);
  } catch (error) {
    progress.clear();
    process.stderr.write(`lol-sim: ${errorMessage(error)}\n`);
    return 2;
  } finally {
    progress.clear();
  }
}

process.exitCode = await main();
