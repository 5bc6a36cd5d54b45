import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { resetRowCache } from '@lolraft/app/internal';
import { eventLoop } from '@lolraft/raft-testkit/internal';
import { real } from './runtime/globals.js';
import { SCENARIOS } from './scenarios.js';
import { closeConnections } from './world/probes.js';
import { type SeedOptions, World, WorldProcess } from './world/world.js';

/** A seed that takes more steps hangs. */
const MAX_STEPS = 3_000_000;

Object.assign(eventLoop(), { afterMicrotasks: real.nextTick, afterTasks: real.setImmediate });

export interface SeedResult {
  /** What the seed has chosen. */
  readonly chosen: string;
  /** Equal for equal runs. */
  readonly hash: string;
  readonly failure: string | undefined;
}

/** Runs one seed. Its processes need no shutdown, because they have nothing but events of its kernel. */
export async function simulate(options: SeedOptions): Promise<SeedResult> {
  const world = new World(options, mkdtempSync(path.join(tmpdir(), 'lol-sim-')));
  const { kernel } = world;
  // All simulated processes share that cache, and a seed must not depend on the one before it.
  resetRowCache();
  const escaped = (error: unknown): void => kernel.escaped(error);
  let isDone = false;
  const run = async (): Promise<void> => {
    const names = Object.entries(SCENARIOS).flatMap(([name, { share }]) => Array<string>(share).fill(name));
    await SCENARIOS[world.choose('scenario', names, Object.keys(SCENARIOS))]?.run(world);
    isDone = true;
  };
  process.on('unhandledRejection', escaped).on('uncaughtException', escaped);
  kernel.after(0, () => new WorldProcess(world).input(() => world.spawn(run())));
  await kernel.run(() => isDone || kernel.steps > MAX_STEPS, Number.MAX_SAFE_INTEGER);
  // Node reports unhandled rejections only between its turns.
  await new Promise((resolve) => real.setImmediate(resolve));
  process.off('unhandledRejection', escaped).off('uncaughtException', escaped);
  closeConnections();
  rmSync(world.folder, { recursive: true });
  if (!(isDone as boolean)) world.fail('no progress: the seed does not end');
  const { violation } = kernel;
  const failure = violation && [violation.rule, violation.what].filter(Boolean).join(': ');
  return { chosen: world.chosen.join(' '), hash: world.hash, failure };
}
