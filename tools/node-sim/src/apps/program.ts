// A program is an app that a seed has drawn. The same functions run on the cluster's state and on that of a model.
import { type DeclaredApp, defineApp } from '@lolraft/app';
import { asReleased } from '@lolraft/app/internal';
import { SimRandom } from '@lolraft/raft-testkit';

export interface Migration<S> {
  readonly name: string;
  /** The name of the migration's form, for messages and counts. */
  readonly label: string;
  /** The migration as the user has written it. */
  readonly form: unknown;
  /** The change that the user intended. Only the model runs it. It throws if the migration must fail on this state. */
  readonly intent: (state: S) => void;
  /** Only for a careless form, which may fail on any state: a form of the same intent that may not. */
  readonly corrected?: unknown;
}

/** The state of a program without lol. */
export interface Model<S> {
  readonly state: S;
  /** @param mayThrow if false, a throw may leave changes behind, which saves a copy of the state. */
  command(work: (state: S) => unknown, mayThrow: boolean): unknown;
  /** Applies all intents or none. */
  migrate(migrations: readonly Migration<S>[]): void;
}

/**
 * A command or query. It draws all its arguments from `random`, so its input is one number, which each entry keeps.
 */
export type Call<S> = (state: S, random: SimRandom) => unknown;

export interface Program<S> {
  /** `fill` adds rows, and `scan` changes none. All builds have the same commands, which work on any schema. */
  readonly commands: Readonly<Record<string, Call<S>>>;
  /** A query that reads a few rows. */
  readonly page: Call<S>;
  /** The whole state, with a line for each row. */
  dump(state: S): string[];
  /** The options `state` and `migrations` of a build. */
  declare(migrations: readonly Migration<S>[]): object;
  /** @param isRisky whether the migration is careless, or fails on some states. Otherwise it must succeed on all. */
  drawMigration(number: number, earlier: readonly Migration<S>[], isRisky: boolean): Migration<S>;
  newModel(): Model<S>;
}

export interface Build<S> {
  /** Whether the build runs on 0.4.0, and so logs calls. */
  readonly isReleased?: boolean;
  readonly version: number;
  /** Whether the build declares the same program, with the version before, as `previous`. */
  readonly hasPrevious?: boolean;
  readonly migrations: readonly Migration<S>[];
}

export function appOf<S>(program: Program<S>, build: Build<S>): DeclaredApp {
  const { isReleased = false, version, hasPrevious = false, migrations } = build;
  const declared = (call: Call<S>) => (state: S, seed: number) => call(state, new SimRandom(seed));
  const app: DeclaredApp = defineApp({
    privateInputs: false,
    name: 'drawn',
    version,
    ...(hasPrevious && { previous: appOf(program, { version: version - 1, migrations }) }),
    ...program.declare(migrations),
    commands: Object.fromEntries(Object.entries(program.commands).map(([name, call]) => [name, declared(call)])),
    queries: { page: declared(program.page), dump: (state: S) => program.dump(state) },
  } as never);
  return isReleased ? asReleased(app) : app;
}

/** A random part of the commands, but always `fill` and `scan`. With fewer kinds, each meets the others more often. */
export function someCommands<S>(random: SimRandom, all: Program<S>['commands']): Program<S>['commands'] {
  return Object.fromEntries(
    Object.entries(all).filter(([name]) => ['fill', 'scan'].includes(name) || random.chance(0.7)),
  );
}
