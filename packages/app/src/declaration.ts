import type { RaftApp } from '@lolraft/raft-core';
import type { StandardSchemaV1 } from '@standard-schema/spec';
import type { Key } from './state/keys.js';
import type { Table } from './state/table.js';

/** Standard Schemas, such as those of Zod or Valibot, by the name of a command, query or effect. */
export type Schemas = Readonly<Record<string, StandardSchemaV1>>;

/** The argument of a call. It may be left out if its type allows `undefined`. */
export type InputArguments<T> = undefined extends T ? [input?: T] : [input: T];

type TimerInput<I, N> = N extends keyof I
  ? I[N] extends StandardSchemaV1
    ? InputArguments<StandardSchemaV1.InferInput<I[N]>>
    : never
  : [input?: unknown];

export interface EmitOptions {
  /**
   * Effects with the same ordering key run one at a time, in the order of their `emit`, even if their names differ. A
   * failed one blocks the others until it succeeds or is dropped. On shards, the order holds within a shard key.
   */
  readonly orderingKey?: string | number | bigint | undefined;
}

type EmitArguments<T> = undefined extends T ? [input?: T, options?: EmitOptions] : [input: T, options?: EmitOptions];

/** The third argument of a command. With a log of calls, it is identical on all nodes and in every replay. */
export interface Context<Name extends string = string, I = object, E extends Schemas = Schemas> {
  /**
   * The date at which the leader received the command. It does not go back, unless the leader's clock is behind by
   * more than a minute.
   */
  readonly now: Date;
  /** A random number from 0 (inclusive) to 1 (exclusive). */
  readonly random: () => number;
  /** A random UUID, version 4. It cannot be guessed without the log. */
  readonly uuid: () => string;
  /** Runs a command once, `delay` milliseconds from `now` or later. Returns the id of the timer. */
  readonly after: <N extends Name>(delay: number, command: N, ...input: TimerInput<I, N>) => string;
  /** Runs a command once, at `date` or later. Returns the id of the timer. */
  readonly at: <N extends Name>(date: Date, command: N, ...input: TimerInput<I, N>) => string;
  /** Cancels a timer. Returns false if it has fired or was cancelled before. */
  readonly cancel: (timer: string) => boolean;
  /** Schedules an effect. Its handler runs at least once if this command succeeds. Returns the effect's key. */
  readonly emit: <N extends keyof E & string>(
    effect: N,
    ...input: EmitArguments<StandardSchemaV1.InferInput<E[N]>>
  ) => string;
}

export interface QueryContext {
  /** The date at the node that runs the query. */
  readonly now: Date;
}

/** Functions by name. A function with a schema gets the type of its input from the schema. */
type Functions<Name extends string, S, I, C> = {
  readonly [N in Name]: (
    state: S,
    input: N extends keyof I ? (I[N] extends StandardSchemaV1 ? StandardSchemaV1.InferOutput<I[N]> : never) : never,
    context: C,
  ) => unknown;
};

/** A class app as the version before a declared app: see `classApp` of `lolraft`. */
export interface ClassVersion<S = unknown> {
  readonly version: 0;
  /** @internal Creates the app for one node. `state` returns a copy of its state. */
  host(log: (line: string) => void): { readonly app: RaftApp; state(isTrial: boolean): S };
}

/** Marks a state that is a database: see `sqlite` of `@lolraft/app-sqlite`. The property exists only in the type. */
export interface DatabaseState {
  readonly '~database': true;
}

/** A timer or an effect that waits or has failed, as `migrate` sees it. */
export interface PendingTask {
  /** The id of the timer, or the key of the effect. It does not change. */
  readonly key: string;
  readonly kind: 'timer' | 'effect';
  /** The name of the command or effect. */
  readonly name: string;
  /** A copy of the task's input. Only `rewrite` changes the task. */
  readonly input: unknown;
  /** Gives the task another name or input, if the migration succeeds. */
  rewrite(change: { readonly name?: string; readonly input?: unknown }): void;
  /** Deletes the task, if the migration succeeds. */
  drop(): void;
}

/** The last argument of `migrate`. */
export interface MigrationContext {
  /** The timers and effects that wait or have failed. On shards: those of the shard key. */
  readonly tasks: Iterable<PendingTask>;
}

/** The key and the row of the table `N` of a state. */
type EntryOf<S, N> = N extends keyof S ? (S[N] extends Table<infer K extends Key, infer V> ? [K, V] : never) : never;

/** A row function. A conditional type is resolved before the function is checked, so its result keeps literal types. */
type RowMigration<Old, S, N> = [EntryOf<Old, N>, EntryOf<S, N>] extends [[infer K, infer V], [unknown, infer W]]
  ? (row: V, key: K) => W
  : never;

/** The old state, in which the tables `Mapped` have their new rows. */
type WithNewRows<Old, S, Mapped> = [Mapped] extends [never]
  ? Old
  : { [N in keyof Old]: N extends Mapped ? Table<EntryOf<Old, N>[0], EntryOf<S, N>[1]> : Old[N] };

/** Requires `migrate` if `migrateRows` alone does not give the new state, as when it lacks a changed table. */
export type CompleteMigration<Old, S, Mapped> = [Mapped] extends [never]
  ? unknown
  : [WithNewRows<Old, S, Mapped>] extends [S]
    ? unknown
    : { readonly migrate: unknown };

/** How long the results of idempotency keys are kept. */
export interface IdempotencyOptions {
  /**
   * Milliseconds for which a key lasts after its first command. Downtime may not count. By default, a key lasts an
   * hour at least, and up to a week while there is space.
   */
  readonly ttl?: number | undefined;
  /**
   * Bytes of all keys and results of one group, at which new keys get `TOO_MANY_KEYS`. A key counts as 122 bytes and
   * its result, and takes about four times that in memory. Default: 67,108,864.
   */
  readonly maxBytes?: number | undefined;
}

/** The argument of `defineApp`. */
export interface AppDefinition<
  S,
  C,
  Q,
  I,
  E extends Schemas,
  Name extends string,
  QueryName extends string,
  Old,
  Mapped extends string = never,
> {
  /** A name of 1 to 63 letters, digits, `-` or `_`. It never changes. Nodes refuse data and clients of another. */
  readonly name: string;
  /** A positive integer; 1 by default. Only for data from before 0.5.0, whose version is fixed once its log ends. */
  readonly version?: number;
  /** Creates the state of a new cluster: a plain object. Or the result of `sqlite` of `@lolraft/app-sqlite`. */
  readonly state: () => S;
  /** Schemas that check the input of commands and queries, by their names. */
  readonly input?: I;
  /** The effects that commands may emit, each with a schema or `effect<T>()`. */
  readonly effects?: E;
  /** Synchronous functions that change the state. If one throws, nothing has changed. */
  readonly commands: C & Functions<Name, NoInfer<S>, NoInfer<I>, NoInfer<Context<Name, I, E>>>;
  /** Synchronous functions that read the state. */
  readonly queries?: Q & Functions<QueryName, NoInfer<S>, NoInfer<I>, QueryContext>;
  /** The bounds of the option `idempotencyKey` of commands. */
  readonly idempotency?: IdempotencyOptions | undefined;
  /** Only for data from before 0.5.0: the version before this one, unchanged. It replays the old log of calls. */
  readonly previous?: { readonly version: number; readonly state: () => Old } | ClassVersion<Old>;
  /**
   * By table: a function from a row of `previous` to the new row. These run before `migrate`, in time slices, so the
   * node serves queries meanwhile. Both versions must have that `Table`.
   */
  readonly migrateRows?: { readonly [N in Mapped]: RowMigration<NoInfer<Old>, NoInfer<S>, N> };
  /**
   * Turns the state of `previous` into the state of this version. It may change and reuse `old`. A version with a
   * database changes `database` and returns nothing.
   */
  readonly migrate?: (
    old: NoInfer<WithNewRows<Old, S, Mapped>>,
    ...rest: NoInfer<S> extends DatabaseState
      ? [database: NoInfer<S>, context: MigrationContext]
      : [context: MigrationContext]
  ) => NoInfer<S> | (NoInfer<S> extends DatabaseState ? ReturnType<() => void> : never);
}

/** Allows any further field, because older data may have fields that the present type has lost. */
type WithOldFields<T> = T extends object ? T & Record<string, unknown> : T;

/**
 * A migration gets the data of its day, and must still compile years later. So the present types are only a default
 * for its parameters, and it may declare any others.
 */
type WithDefaultParameters<P extends unknown[]> = ((...parameters: P) => unknown) | CallableFunction;

type RowFunction<Row, K> = WithDefaultParameters<[row: WithOldFields<Row>, key: K]>;

/**
 * Row functions by table. The state may have lost a table that an old migration names. As a conditional type, this is
 * resolved before its functions are checked, which would otherwise get no types for their parameters.
 */
type RowMigrations<S> = [S] extends [infer T]
  ? {
      readonly [N in keyof T | (string & {})]?: N extends keyof T
        ? RowFunction<EntryOf<T, N>[1], EntryOf<T, N>[0]>
        : RowFunction<object, Key>;
    }
  : never;

/**
 * A function that changes the state in place, or by table a function from a row to the new row. The node continues to
 * work between two rows, and at each `yield` of a generator function.
 */
export type Migration<S> =
  | WithDefaultParameters<[state: S & Record<string, unknown>, context: MigrationContext]>
  | {
      readonly rows: RowMigrations<S>;
      /** The properties that rows may lose, such as `'users.email'`, or `'users.*'` for all. Any other loss fails. */
      readonly drops?: readonly string[];
    };

/**
 * Milliseconds of processor time after which a call fails with `TIME_LIMIT_EXCEEDED`, or `Infinity`. `defineApp` also
 * takes a time such as `'5s'`. A log of calls from before 0.5.0 has no defaults, and no limit for commands.
 */
export interface TimeLimits {
  /** The limit of a command. Keep it well below `consensus.electionTimeoutMin`. Default: 300. */
  readonly command?: number | undefined;
  /** The limit of a query, and of each run of a watch. Default: 1,000. */
  readonly query?: number | undefined;
  /** The elapsed time of a query's statements with `allInWorker`. Default: 60,000. */
  readonly worker?: number | undefined;
}

/** The parts of the argument of `defineApp` that decide what the log holds, and how deploys work. */
export interface ReplicationOptions<S, Name extends string = string> {
  /** This option has no effect: every app logs changes. */
  readonly replicate?: 'changes' | undefined;
  /**
   * For a state in memory: each migration runs once, in this order, on data that has not had it. A new cluster
   * begins with `state()`, and runs none. Never rename or delete one that was deployed.
   */
  readonly migrations?: Readonly<Record<string, Migration<S>>>;
  /**
   * Only in a log of calls: commands, queries and watches of this code wait while an older `version` is in force, which
   * could drop a new field of their input. At their timeout, they fail with `VERSION_PENDING`. Default: false.
   */
  readonly waitForVersion?: boolean | undefined;
  /** How long a command or a query may run. */
  readonly timeLimits?: { readonly [N in keyof TimeLimits]?: TimeLimits[N] | string } | undefined;
  /**
   * With `false`, the log and its archive keep the inputs of commands. A list counts as `true`, and its commands also
   * wait until a log of calls has ended. Default: true.
   */
  readonly privateInputs?: boolean | readonly Name[] | undefined;
}

type AnyFunctions = Readonly<Record<string, (state: never, input: never, context: never) => unknown>>;

/** The result of `defineApp`. The next version may reuse its parts, such as `...shop.commands`. */
export interface DeclaredApp<S extends object = object, C = AnyFunctions, Q = AnyFunctions, I = Schemas, E = Schemas> {
  readonly name: string;
  readonly version: number;
  readonly state: () => S;
  readonly input: I;
  readonly effects: E;
  readonly commands: C;
  readonly queries: Q;
  readonly migrations: Readonly<Record<string, never>>;
  readonly idempotency?: IdempotencyOptions | undefined;
}

/** The type of the state of an app. */
export type StateOf<A extends DeclaredApp> = ReturnType<A['state']>;
