import { AppError, RaftError } from '@lolraft/raft-core';
import type { World } from '../world/world.js';
import { CLUSTER_CODES, failureOf, type Oracle, PAGES } from './oracle.js';
import { textOf, times } from './values.js';

export interface Calls {
  readonly commands: Record<string, (input: number, options: object) => Promise<unknown>>;
  readonly queries: Record<'page' | 'dump', (input: number | undefined, options: object) => Promise<unknown>>;
}

/** The text of a call's result or of the app's error. Undefined if the cluster has not served the call. */
function served(call: Promise<unknown> | undefined): Promise<string | undefined> {
  return Promise.resolve(call).then(textOf, (error: unknown) => {
    if (!(error instanceof RaftError) || error.code === 'INTERNAL') throw error;
    return error instanceof AppError && !CLUSTER_CODES.includes(error.appCode) ? failureOf(error).text : undefined;
  });
}

/** Calls a drawn app, and compares each response with the model. Call it in the process of its node. */
export class User<S> {
  readonly #world: World;
  readonly #oracle: Oracle<S>;
  readonly #calls: Calls;
  readonly #names: readonly string[];

  constructor(world: World, oracle: Oracle<S>, calls: Calls, names: readonly string[]) {
    this.#world = world;
    this.#oracle = oracle;
    this.#calls = calls;
    this.#names = names;
  }

  /** Concurrent calls, so that commands run on uncommitted changes. */
  async burst(size: number): Promise<void> {
    await Promise.all([...times(size, () => this.write(this.#world.random.pick(this.#names))), this.#read()]);
  }

  /** Returns whether the cluster has run it. */
  async write(name: string): Promise<boolean> {
    const seed = this.#world.random.bits();
    const text = await served(this.#calls.commands[name]?.(seed, { timeout: 5_000 }));
    if (text !== undefined) this.#oracle.compare(`the response to ${name}`, text, this.#oracle.outcomes.get(seed));
    return text !== undefined;
  }

  /** The state of this node. */
  dump(): Promise<string[]> {
    return this.#calls.queries.dump(undefined, { level: 'local' }) as Promise<string[]>;
  }

  /** A local query may see any state so far, and a linearizable one only those during its call. */
  async #read(): Promise<void> {
    const { random, latency } = this.#world;
    const { pages } = this.#oracle;
    await this.#world.sleep(random.between(0, 2 * latency));
    const [level, page] = [random.pick(['linearizable', 'local']), random.int(PAGES)];
    const first = level === 'local' ? 0 : pages.length - 1;
    const text = await served(this.#calls.queries.page(page, { level, timeout: 2_000 }));
    if (text === undefined) return;
    this.#world.count(`${level} query`);
    if (!pages.slice(first).some((results) => results[page] === text))
      this.#oracle.compare(`a ${level} query`, text, pages.at(-1)?.[page]);
  }
}
