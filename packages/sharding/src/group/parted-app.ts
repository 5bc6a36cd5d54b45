import type { AppCodec, CommandContext, RaftApp, TypedApp } from '@lolraft/raft-core';
import { AppError, checkAppMethods, typedApp } from '@lolraft/raft-core';
import { isKeys, notKeys } from '../keys/check-keys.js';
import type { Key, KeyRange, Keys } from '../keys/key-range.js';
import { applyError } from './apply-errors.js';
import type { Serving } from './stays.js';
import { type AppLogOptions, warnings } from './warnings.js';

/** Where a part comes from and where it goes. Times are log times in milliseconds. */
export interface ImportContext {
  readonly index: number;
  /** Of this group, now. */
  readonly time: number;
  /**
   * Of the group that the part comes from, when it was exported: another clock altogether. Something that expires at `t` there expires at
   * `t - exportTime + time` here.
   */
  readonly exportTime: number;
}

/** The content of some keys. */
export interface ExportedKeys {
  /** In a form of the app's own. It fits into one message of the transport (`maxMessageBytes`). */
  readonly bytes: Uint8Array;
  /** The first key that is not in it. Absent: the range is complete. */
  readonly next?: Key | undefined;
}

/** What an app adds so that its state can be split over groups. */
export interface Parts {
  /**
   * Everything about the first keys of a range, at least about one. Stop when there are more than `maxBytes`. Must be a function of the state
   * alone.
   *
   * It is called once more after the last command of a range, also if nothing has changed. So a counter that must not go back, such as a
   * revision, can go along with each piece.
   */
  exportKeys(range: KeyRange, maxBytes: number): ExportedKeys;
  /** Replaces everything about the keys of a range; with `undefined`, deletes it. Deterministic, as `apply` is. */
  importKeys(range: KeyRange, bytes: Uint8Array | undefined, context: ImportContext): void;
  /**
   * The bytes that the keys of this group take, about. It is called every second, so it must be cheap. Without it,
   * hosts measure their shards in the background, by `exportKeys`.
   */
  sizeInBytes?(): number;
  /** @internal Called at the leader before exported keys enter its log. If it throws, the move tries again later. */
  checkImport?(bytes: Uint8Array): void;
  /**
   * Only for an app that keeps something which belongs to no key, and has to be wherever keys go: the newest fencing tokens, say. It is asked for once
   * the last command for a range is applied, in pieces of about `maxBytes`. Nothing is sent if it has no bytes. Boundaries of shards do not begin with
   * U+FFFF then.
   * @param from `next` of the piece before; empty: from the beginning on.
   */
  exportCommon?(from: string, maxBytes: number): ExportedKeys;
  /** Adds what another group has exported to what is here. To do so twice does the same as once. Deterministic, as `apply` is. */
  importCommon?(bytes: Uint8Array): void;
  /**
   * Only for an app that tells others of changes, and wants to go on doing so while keys move. `now` is the number of its last change, such as a
   * revision; `oldest` is the one behind which it still knows all changes. Deterministic, as `apply` is, and never less than before: a group that gets keys
   * is never behind the one that had them, which `exportKeys` can see to.
   */
  marks?(): Marks;
  /** The same app is told what its group serves: after a snapshot, and after orders that have changed it. */
  onServing?(serving: Serving): void;
}

export interface Marks {
  readonly now: number;
  readonly oldest: number;
}

/**
 * An app whose state can be split by keys. A command reads and changes only what is stored under its own keys, and a query reads nothing else:
 * other keys may be in another group, or here as a copy that is being made.
 */
export interface PartedApp extends RaftApp, Parts {
  /**
   * What a command is about. A function of the command alone. Throw to refuse it before it is appended, but never for a command that may be in
   * the log.
   */
  keysOfCommand(payload: Uint8Array): Keys;
  /** @throws {AppError} to refuse a query. */
  keysOfQuery(payload: Uint8Array): Keys;
}

export interface TypedPartedApp<C, R, Q = C, A = R> extends TypedApp<C, R, Q, A>, Parts {
  /** What it throws goes to the writer as an `AppError`, and the shard goes on. Changes before the throw stay. */
  apply(command: C, context: CommandContext): R;
  keysOfCommand(command: C): Keys;
  keysOfQuery(query: Q): Keys;
}

/** As `typedApp`, for an app whose state can be split. @throws {InvalidArgumentError} */
export function partedApp<C, R, Q, A>(
  app: TypedPartedApp<C, R, Q, A>,
  codec: AppCodec<C, R, Q, A>,
  options?: AppLogOptions,
): PartedApp {
  checkAppMethods(app);
  const warn = warnings(options);
  const apply = (command: C, context: CommandContext): R => {
    // Released builds have let such commands into the log.
    const keys = app.keysOfCommand(command);
    if (!isKeys(keys)) throw new AppError('BAD_KEY', notKeys(keys).message);
    try {
      return app.apply(command, context);
    } catch (error) {
      throw applyError(error, context.index, 'unknown', warn);
    }
  };
  const validate: NonNullable<TypedApp<C, R>['validate']> = (command, terms) => {
    const keys = app.keysOfCommand(command);
    if (!isKeys(keys)) throw notKeys(keys);
    app.validate?.(command, terms);
  };
  return {
    ...typedApp(overriding<TypedApp<C, R, Q, A>>(app, { apply, validate }), codec),
    keysOfCommand: (payload) => {
      const keys = app.keysOfCommand(codec.command.decode(payload));
      return isKeys(keys) ? keys : [];
    },
    keysOfQuery: (payload) => app.keysOfQuery(codec.query.decode(payload)),
    exportKeys: (range, maxBytes) => app.exportKeys(range, maxBytes),
    importKeys: (range, bytes, context) => app.importKeys(range, bytes, context),
    ...(app.exportCommon === undefined ? undefined : { exportCommon: app.exportCommon.bind(app) }),
    ...(app.importCommon === undefined ? undefined : { importCommon: app.importCommon.bind(app) }),
    ...(app.sizeInBytes === undefined ? undefined : { sizeInBytes: app.sizeInBytes.bind(app) }),
    ...(app.marks === undefined ? undefined : { marks: app.marks.bind(app) }),
    ...(app.onServing === undefined ? undefined : { onServing: app.onServing.bind(app) }),
  };
}

/** `app` with some other methods. Its own methods keep `app` as `this`, which private fields need. */
function overriding<T extends object>(app: T, methods: Partial<T>): T {
  return new Proxy(methods as T, {
    get: (_, name): unknown => {
      const member: unknown = Reflect.get(Object.hasOwn(methods, name) ? methods : app, name);
      return typeof member === 'function' ? member.bind(app) : member;
    },
  });
}
