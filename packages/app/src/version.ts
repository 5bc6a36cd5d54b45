import type { AppDefinition, ClassVersion, DeclaredApp, ReplicationOptions, Schemas } from './declaration.js';
import type { NamedMigration } from './declared-migrations.js';
import type { Manifest } from './manifest.js';
import type { SqlStep } from './state/database.js';
import type { CheckedTimeLimits } from './time-limits.js';
import type { Tracing, TracingOptions } from './tracing.js';

/**
 * The code of an app for one kind of log. `defineApp` makes two of one declaration: the build, which logs changes, and
 * as its `previous` the code that reads a log of calls, which links to the versions before it.
 */
export interface Version {
  readonly app: DeclaredApp;
  readonly manifest: Manifest;
  readonly tracing?: Tracing | undefined;
  readonly readsClockOrRandom: boolean;
  /** Queries that read the clock themselves. A watch treats them like those that use `now`. */
  readonly timedQueries: readonly string[];
  readonly previous: Version | ClassVersion | undefined;
  /** See `DatabaseSchema.changesSince`. */
  readonly changes: readonly SqlStep[] | undefined;
  readonly migrate: ((old: never, ...rest: never[]) => unknown) | undefined;
  readonly migrateRows: Readonly<Record<string, (row: never, key: never) => unknown>>;
  /** The named migrations. Undefined in the code for a log of calls. */
  readonly migrations: readonly NamedMigration[] | undefined;
  readonly waitsForVersion: boolean;
  readonly timeLimits: CheckedTimeLimits;
  /** The commands that the option `privateInputs` lists. They wait until a log of calls has ended. */
  readonly privateInputs: ReadonlySet<string>;
  /** Whether a log of changes has the inputs of commands. */
  readonly keepsInputs: boolean;
}

/** The code that runs a log of changes. */
export interface BuildVersion extends Version {
  readonly previous: Version;
  readonly migrations: readonly NamedMigration[];
  /**
   * The `version` that the data must have had when its log of calls ended. Undefined for the move that 0.4.0's manual
   * shows, whose next deploy drops `version`: it has `replicate: 'changes'`, and `previous` without a higher version.
   */
  readonly lastVersion: number | undefined;
  /** `rulesFor`, for a version of a log of calls. */
  readonly rulesOfCalls: (inForce: Manifest, unused: readonly string[]) => Version;
  /** See `asReleased`. */
  readonly keepsCalls?: true;
}

export type Definition = TracingOptions &
  AppDefinition<object, DeclaredApp['commands'], DeclaredApp['queries'], Schemas, Schemas, never, never, never> &
  ReplicationOptions<object>;
