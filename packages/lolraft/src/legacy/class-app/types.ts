import type {
  CommandContext,
  ValidationInfo,
  MaybePromise,
  SnapshotSource,
  StoredSnapshot,
  TypedCommand,
} from '@lolraft/raft-core';

/** Commands, queries and their results can be any JSON value. The methods define their types. */
interface Behaviour {
  /**
   * Changes the state and returns the result. It must not be async, and may use only the state, the command and the
   * context: it runs on every node, and again after a restart. If it throws, the client that sent the command gets the
   * error as an `AppError`. Changes that were made before the throw stay.
   */
  apply(command: never, context: CommandContext): unknown;
  /** Reads the state without changing it. */
  query?(query: never): unknown;
  /** Throw here to refuse a command before it is written to the log. */
  validate?(command: never, info: ValidationInfo): void;
}

/**
 * An app whose whole state is one value, from which snapshots are made. For states of a few megabytes.
 * @legacy Use `defineApp`.
 */
export interface StateApp extends Behaviour {
  /**
   * The state: plain objects, arrays, strings, numbers, booleans and null. Its initial value is the state of a new
   * cluster.
   */
  state: unknown;
}

/**
 * An app that makes its own snapshots, for a state that is large or does not fit JSON. See `TypedApp`.
 * @legacy Use `defineApp`.
 */
export interface SnapshotApp extends Behaviour {
  query(query: never): unknown;
  install(snapshot: StoredSnapshot | undefined): MaybePromise<void>;
  snapshot?(): SnapshotSource;
  fold?(old: StoredSnapshot | undefined, commands: AsyncIterable<readonly TypedCommand<never>[]>): SnapshotSource;
}

/** @legacy Use `defineApp`. */
export type App = StateApp | SnapshotApp;

/**
 * The type of the commands of an app.
 * @legacy Use `defineApp`.
 */
export type CommandOf<A extends App> = Parameters<A['apply']>[0];
/**
 * The result type of `apply`.
 * @legacy Use `defineApp`.
 */
export type AnswerOf<A extends App> = ReturnType<A['apply']>;
/**
 * The type of the argument of `query`; undefined if it has none, or if there is no `query`.
 * @legacy Use `defineApp`.
 */
export type QueryOf<A extends App> = A extends { query(...query: infer Q): unknown } ? Q[0] : undefined;
/**
 * The result type of `query`, or the type of the state if there is no `query`.
 * @legacy Use `defineApp`.
 */
export type ReadingOf<A extends App> = A extends { query(...query: never): infer R }
  ? Awaited<R>
  : A extends { readonly state: infer S }
    ? S
    : never;
