// Runs the model along the committed log, and compares the cluster with it. The log decides only the order of the
// calls and migrations, and which calls the cluster has refused for reasons of its own.
import {
  decode,
  decodeChanges,
  decodeMessage,
  decodeResult,
  type Entry,
  hasChanges,
  isMessage,
  type Replica,
} from '@lolraft/app/internal';
import { AppError, type AppliedCommand } from '@lolraft/raft-core';
import { unwrapResponse } from '@lolraft/raft-core/internal';
import { SimRandom } from '@lolraft/raft-testkit';
import { Violation, type World } from '../world/world.js';
import type { Call, Migration, Model, Program } from './program.js';
import { textOf, times } from './values.js';

/** The query `page` has the inputs below this number. */
export const PAGES = 3;
/** The codes with which the cluster may refuse a call, and which the model does not know. */
export const CLUSTER_CODES: readonly string[] = ['VERSION_PENDING', 'CHANGES_TOO_LARGE'];

export interface Outcome {
  readonly text: string;
  readonly code?: string;
}

/** The messages of SQLite's errors differ between bindings. */
export function failureOf({ appCode, message }: AppError): Outcome {
  return { code: appCode, text: appCode === 'SQLITE_CONSTRAINT' ? appCode : `${appCode}: ${message}` };
}

function outcomeOf(work: () => unknown): Outcome {
  try {
    return { text: textOf(work()) };
  } catch (error) {
    if (error instanceof AppError) return failureOf(error);
    throw error;
  }
}

export class Oracle<S> {
  /** All migrations that were drawn, by name. */
  readonly migrations = new Map<string, Migration<S>>();
  /** The names of the migrations that the model has had. */
  readonly applied = new Set<string>();
  /** The names of the migrations that have failed at least once. */
  readonly failed = new Set<string>();
  /** The model's outcome of each command, by the command's input. */
  readonly outcomes = new Map<number, string>();
  /** For each state so far: the results of `page`. */
  readonly pages: string[][] = [];
  lastIndex = 0;
  readonly #world: World;
  readonly #program: Program<S>;
  readonly #model: Model<S>;
  /** What has changed the model, so that it can be repeated up to the point of a restore. */
  readonly #steps: { readonly index: number; readonly run: (oracle: Oracle<S>) => unknown }[] = [];
  /** The last migrations, which are the likely cause of a difference. */
  #context = '';

  constructor(world: World, program: Program<S>) {
    this.#world = world;
    this.#program = program;
    this.#model = program.newModel();
    this.#readPages();
  }

  /** Returns the oracle that a restore of the entries before `index` must match. */
  before(index: number): Oracle<S> {
    const oracle = new Oracle(this.#world, this.#program);
    for (const [name, migration] of this.migrations) oracle.migrations.set(name, migration);
    for (const step of this.#steps) if (step.index < index) step.run(oracle);
    oracle.lastIndex = index - 1;
    oracle.#readPages();
    return oracle;
  }

  /** Follows the entries that this replica is the first to apply. */
  attach({ machine }: Replica): void {
    const apply = machine.apply.bind(machine);
    /**
     * Responses by index. After a deferred key violation, an entry is applied again at once, and that response counts.
     */
    const responses = new Map<number, Uint8Array>();
    machine.apply = (command) => {
      const { index, payload } = command;
      const response = apply(command);
      if (index <= this.lastIndex || !isMessage(payload)) return response;
      const names = (machine.meta.migrations ?? []).map(({ name }) => name);
      const follow = (): void => this.#follow(command, responses.get(index) as Uint8Array, names);
      if (!responses.has(index)) this.#world.spawn(Promise.resolve().then(follow));
      responses.set(index, response);
      return response;
    };
  }

  /** Compares a value of the cluster with the model's. @throws {Violation} if they differ. */
  compare(what: string, actual = 'nothing', expected = 'nothing'): void {
    if (actual === expected) return;
    let start = 0;
    while (actual[start] === expected[start]) start++;
    const [is, was] = [actual, expected].map((text) => text.slice(Math.max(0, start - 60), start + 100));
    throw new Violation(`differs from the model: ${what} has ${is}, and the model ${was}${this.#context}`);
  }

  /** Compares the dump of a node's state with the model's. @throws {Violation} if they differ. */
  audit(node: string, lines: readonly string[]): void {
    const expected = this.#program.dump(this.#model.state);
    for (let at = 0; at < Math.max(lines.length, expected.length); at++) this.compare(node, lines[at], expected[at]);
  }

  #follow({ index, payload }: AppliedCommand, response: Uint8Array, recorded: readonly string[]): void {
    this.lastIndex = index;
    const { header, input } = decodeMessage<Entry>(payload);
    const step = (run: (oracle: Oracle<S>) => Outcome): Outcome => {
      const outcome = run(this);
      if (outcome.code !== undefined) return outcome;
      this.#steps.push({ index, run });
      this.#readPages();
      return outcome;
    };
    const drawn = (names: readonly string[]): Migration<S>[] =>
      names.flatMap((name) => (this.applied.has(name) ? [] : (this.migrations.get(name) ?? [])));
    const added = drawn(recorded);
    if (added.length > 0) {
      const { text, code } = step((oracle) => oracle.#migrate(added));
      if (code !== undefined) throw new Violation(`applied migration: the model fails with ${text}${this.#context}`);
      for (const { label } of added) this.#world.count(`applied: ${label}`);
    } else if (header.type === 'abortMigration') this.#checkFailure(drawn(header.names ?? []));
    else if (header.type === 'command') {
      const { name } = header;
      const actual = outcomeOf(() => decodeResult(unwrapResponse(response)));
      this.#world.count(actual.code ?? `command ${name}`);
      if (name === 'scan' && actual.code === 'CHANGES_TOO_LARGE')
        throw new Violation(`reads count as changes: ${actual.text}`);
      if (CLUSTER_CODES.includes(actual.code ?? '')) return;
      const seed = decode(hasChanges(payload) ? decodeChanges(input).input : input) as number;
      const work = (state: S): unknown => (this.#program.commands[name] as Call<S>)(state, new SimRandom(seed));
      const { text } = step((oracle) => outcomeOf(() => oracle.#model.command(work, actual.code !== undefined)));
      this.compare(`${name} in entry ${index}`, actual.text, text);
      if (this.outcomes.has(seed)) throw new Violation(`applied twice: ${name} in entry ${index}`);
      this.outcomes.set(seed, text);
    }
  }

  #migrate(migrations: readonly Migration<S>[]): Outcome {
    this.#context = ` (last migrations: ${migrations.map(({ label }) => label).join('; ')})`;
    const outcome = outcomeOf(() => this.#model.migrate(migrations));
    if (outcome.code === undefined) for (const { name } of migrations) this.applied.add(name);
    return outcome;
  }

  /** Migrations may fail only if one is careless, or if they fail in the model too. */
  #checkFailure(migrations: readonly Migration<S>[]): void {
    for (const { name } of migrations) this.failed.add(name);
    this.#world.count(`failed: ${migrations.at(-1)?.label}`);
    if (migrations.some(({ corrected }) => corrected !== undefined)) return;
    if (this.#migrate(migrations).code === undefined)
      throw new Violation(`refused migration: it is correct${this.#context}`);
  }

  #readPages(): void {
    this.pages.push(times(PAGES, (page) => textOf(this.#program.page(this.#model.state, new SimRandom(page)))));
  }
}
