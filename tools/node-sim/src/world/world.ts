import { createHash } from 'node:crypto';
import { type Clock, RaftError } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { Kernel, type SimRandom } from '@lolraft/raft-testkit';
import type { ServingTransport } from '@lolraft/raft-testkit/internal';
import { runtime } from '../runtime/current.js';
import { EXACT_TIMING, Process } from '../runtime/process.js';
import { Bucket } from './bucket.js';

export const MINUTE = 60_000;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;

export interface SeedOptions {
  readonly seed: number;
  /** By name: what the command line has fixed, of the things that a seed chooses. */
  readonly choices: Readonly<Record<string, string | undefined>>;
  /** How often each situation has occurred, in all seeds of a run. */
  readonly counts: Map<string, number>;
  readonly print: ((line: string) => void) | undefined;
}

/** A check has failed. Its message begins with the name of the check. */
export class Violation extends Error {
  readonly code = 'VIOLATION';
}

/** Awaits a call that may fail during faults, and resolves to undefined if it does. */
export function attempt<T>(call: Promise<T> | undefined): Promise<T | undefined> {
  return Promise.resolve(call).catch((error: unknown) => {
    if (error instanceof RaftError && error.code !== 'INTERNAL') return undefined;
    throw error;
  });
}

/** All that one seed has: its time, random numbers, processes, addresses, archive and trace. */
export class World {
  readonly options: SeedOptions;
  readonly kernel: Kernel;
  readonly random: SimRandom;
  readonly bucket: Bucket;
  /** A temporary folder. */
  readonly folder: string;
  readonly processes = new Set<Process>();
  /** By address: what has last listened there. */
  readonly listeners = new Map<string, { readonly process: Process; readonly serving: ServingTransport }>();
  /** What the seed has chosen, as `name=value`. */
  readonly chosen: string[] = [];
  /** Reads the true time in any process. Its timers belong to the process that sets them. */
  readonly clock: Clock = {
    now: () => this.kernel.now,
    random: () => this.random.unit(),
    setTimer: (delay, callback) => runtime().clock.setTimer(delay, callback),
    defer: (callback) => void setImmediate(callback),
  };
  /** The most milliseconds of one direction of a client's call. */
  latency = 0.5;
  clusters = 0;
  /** Whether each backup of several shards counts as large, and so is restored shard by shard. */
  stagesBackups = false;
  readonly #hash = createHash('sha256');

  constructor(options: SeedOptions, folder: string) {
    this.options = options;
    this.folder = folder;
    this.kernel = new Kernel(options.seed);
    this.random = this.kernel.random.fork();
    const isOrdered = this.choose('listing', ['ordered', 'unordered']) === 'ordered';
    this.bucket = new Bucket(this.random.fork(), isOrdered, (line) => this.log(line));
  }

  get now(): number {
    return this.kernel.now;
  }

  /** The hash of all log lines, messages and writes so far. */
  get hash(): string {
    return this.#hash.copy().update(this.kernel.trace.hash).digest('hex').slice(0, 12);
  }

  log(text: string): void {
    const line = `${this.now.toFixed(0)} ${text.replaceAll(this.folder, '')}`;
    // A stack trace lacks the frames that V8 has inlined, so it differs between two runs of a seed.
    this.#hash.update(line.replace(/ \| at .*/, ''));
    this.options.print?.(line);
  }

  /** Counts a situation, so that a test can check that its seeds cover it. */
  count(what: string, times = 1): void {
    const { counts } = this.options;
    counts.set(what, (counts.get(what) ?? 0) + times);
  }

  /** Ends the seed. Unlike a throw, it works in a callback whose errors the product catches. */
  fail(message: string): void {
    this.kernel.violate('', message);
  }

  /** Runs work that no caller awaits. Its failure ends the seed. */
  spawn(work: Promise<unknown>): void {
    work.catch((error: unknown) =>
      error instanceof Violation ? this.fail(error.message) : this.kernel.escaped(error),
    );
  }

  /** Picks a value, unless the command line has. */
  choose<T extends string>(name: string, values: readonly T[], allowed = values): T {
    return this.override(name, this.random.pick(values), allowed);
  }

  /** `choose` for a value that the caller has picked. */
  override<T extends string>(name: string, picked: T, allowed: readonly T[]): T {
    const [value = picked] = this.#fixed(name, allowed) ?? [];
    this.chosen.push(`${name}=${value}`);
    return value;
  }

  /** Picks a few kinds of action, unless the command line has. With few kinds, each meets the others more often. */
  chooseActions(names: readonly string[], onRequest: readonly string[] = []): string[] {
    return (
      this.#fixed('actions', [...names, ...onRequest]) ?? this.random.shuffled(names).slice(0, 3 + this.random.int(6))
    );
  }

  #fixed<T extends string>(name: string, values: readonly T[]): T[] | undefined {
    const fixed = this.options.choices[name]?.split(',') as T[] | undefined;
    if (fixed?.every((each) => values.includes(each)) === false)
      throw new Violation(`usage: here, --${name} takes ${[...new Set(values)].join(', ')}`);
    return fixed;
  }

  sleep(milliseconds: number): Promise<void> {
    return waitFor(this.clock, milliseconds);
  }

  /** Polls, with growing pauses. @throws {Violation} after `limit` milliseconds. */
  async until(what: string, holds: () => boolean | Promise<boolean>, limit = 2 * MINUTE): Promise<void> {
    const startedAt = this.now;
    while (!(await holds())) {
      if (this.now - startedAt > limit) throw new Violation(`no progress: ${what}`);
      await this.sleep(200 + (this.now - startedAt) / 4);
    }
  }

  /** Suspends all processes, so that a long time passes at no cost. No link may be down, because it is redialled. */
  async skip(milliseconds: number): Promise<void> {
    this.log(`${(milliseconds / HOUR).toFixed(2)} hours pass`);
    for (const process of this.processes) process.block(milliseconds);
    await this.sleep(milliseconds);
  }
}

/** A process that reaches the nodes and the archive, such as that of the scenario or of a client. */
export class WorldProcess extends Process {
  readonly world: World;
  /** The owner that the archive records for this process's objects. */
  readonly owner: string;
  /** The addresses that the process cannot reach. */
  readonly cuts: Set<string>;

  constructor(world: World, { owner = 'a client', cuts = new Set<string>(), timing = EXACT_TIMING } = {}) {
    super(world.kernel, timing);
    this.world = world;
    this.owner = owner;
    this.cuts = cuts;
    world.processes.add(this);
    this.cleanups.add(() => world.processes.delete(this));
  }
}
