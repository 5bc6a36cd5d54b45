import {
  type AppCodec,
  AppError,
  type CommandContext,
  type RaftApp,
  type TypedApp,
  typedApp,
} from '@lolraft/raft-core';
import { TYPED_APP_RULES, wrapApp, warnOfUnknownOptions, checkAppMethods } from '@lolraft/raft-core/internal';
import { isKeys, notKeys } from '../keys/check-keys.js';
import type { Key, KeyRange, Keys } from '../keys/key-range.js';
import { applyError } from './apply-errors.js';
import type { Serving } from './ownership-periods.js';
import { type AppLogOptions, warnings } from './warnings.js';

/** The log position of an import. Times are log times in milliseconds. */
export interface ImportContext {
  readonly index: number;
  /** The importing group's current time. */
  readonly time: number;
  /**
   * The source group's time at the export. The two clocks are unrelated: a deadline `t` there becomes `t - exportTime
   * + time` here.
   */
  readonly exportTime: number;
}

/** The content of some keys. */
export interface ExportedKeys {
  /**
   * The content, in a format of the app's choice. It must fit in one transport message (`maxMessageBytes`). Above
   * `maxEntryBytes` it moves in fragments, which raises the target group to cluster version 5. Unless the directory has
   * that version, the move then waits until all members of that group are connected.
   */
  readonly bytes: Uint8Array;
  /** The first key that is not in `bytes`. Absent: the range is complete. */
  readonly next?: Key | undefined;
}

/** The methods that an app needs so that its keys can move between groups. */
export interface KeyTransfer {
  /**
   * Exports all state of the first keys of a range, and of at least one. Stop once the size exceeds `maxBytes`. The
   * result must depend only on the state.
   *
   * It is called once more after the last command for a range, even if nothing has changed. So each piece can carry a
   * counter that must not decrease, such as a revision.
   */
  exportKeys(range: KeyRange, maxBytes: number): ExportedKeys;
  /** @internal Exactly the length and `next` of `exportKeys`, without reading values. It refuses the same ranges. */
  measureKeys?(range: KeyRange, maxBytes: number): { readonly size: number; readonly next?: Key | undefined };
  /** Replaces all state of the keys in a range, or deletes it if `bytes` is undefined. Must be deterministic. */
  importKeys(range: KeyRange, bytes: Uint8Array | undefined, context: ImportContext): void;
  /**
   * The approximate size of this group's keys. It is called every second, so it must be cheap. Without it, hosts
   * measure their shards in the background with `exportKeys`.
   */
  sizeInBytes?(): number;
  /** @internal Called at the leader before exported keys enter its log. If it throws, the move tries again later. */
  checkImport?(bytes: Uint8Array): void;
  /**
   * Exports state that belongs to no key, but must follow keys that move, such as the newest fencing tokens. It is
   * called after the last command for a range is applied, for pieces of about `maxBytes`. An empty result is not sent.
   * If an app has this method, shard boundaries must not begin with U+FFFF.
   * @param from The previous piece's `next`, or '' for the first piece.
   */
  exportCommon?(from: string, maxBytes: number): ExportedKeys;
  /** Merges the result of another group's `exportCommon` into the state. Must be idempotent and deterministic. */
  importCommon?(bytes: Uint8Array): void;
  /**
   * For an app whose watches must continue while keys move. `now` is the sequence number of its last change, such as a
   * revision. The app still has all changes after `oldest`. Both must be deterministic and never decrease. A group
   * that imports keys must not be behind their source, which `exportKeys` can ensure. With `onServing`,
   * `watchCoverageOf` then reports whether a group has the history of some keys, and whether any have moved away.
   */
  marks?(): Marks;
  /** Notifies the app of the ranges that its group serves, after a snapshot and after orders that may change them. */
  onServing?(serving: Serving): void;
}

export interface Marks {
  readonly now: number;
  readonly oldest: number;
}

/**
 * An app whose state can be split by keys. A command or query must access only the state of its own keys: other keys
 * may be in another group, or be an incomplete copy.
 */
export interface ShardableApp extends RaftApp, KeyTransfer {
  /**
   * The keys that a command touches. Must depend only on the command. Throw to reject a command before it is appended,
   * but never for one that may be in the log.
   */
  keysOfCommand(payload: Uint8Array): Keys;
  /** @throws {AppError} to refuse a query. */
  keysOfQuery(payload: Uint8Array): Keys;
}

export interface TypedShardableApp<C, R, Q = C, A = R> extends TypedApp<C, R, Q, A>, KeyTransfer {
  /**
   * Applies a command. A thrown error reaches the writer as an `AppError`, and the shard continues. Changes before the
   * throw stay, so `APPLY_FAILED` has the outcome `unknown`.
   */
  apply(command: C, context: CommandContext): R;
  keysOfCommand(command: C): Keys;
  keysOfQuery(query: Q): Keys;
}

/** Like `typedApp`, but for an app whose state can be split. @throws {InvalidArgumentError} */
export function partedApp<C, R, Q, A>(
  app: TypedShardableApp<C, R, Q, A>,
  codec: AppCodec<C, R, Q, A>,
  options?: AppLogOptions,
): ShardableApp {
  warnOfUnknownOptions('partedApp', options, { log: true });
  checkAppMethods(app);
  const warn = warnings(options);
  const apply = (command: C, context: CommandContext): R => {
    // Stored by 0.1.0: commands without valid keys.
    const keys = app.keysOfCommand(command);
    if (!isKeys(keys)) throw new AppError('BAD_KEY', notKeys(keys).message);
    try {
      return app.apply(command, context);
    } catch (error) {
      throw applyError(error, context.index, warn);
    }
  };
  const validate: NonNullable<TypedApp<C, R>['validate']> = (command, info) => {
    const keys = app.keysOfCommand(command);
    if (!isKeys(keys)) throw notKeys(keys);
    app.validate?.(command, info);
  };
  const typed = wrapApp<typeof app, TypedApp<C, R, Q, A>>('partedApp', app, TYPED_APP_RULES);
  const coded = {
    ...typedApp(
      { ...typed, apply, validate, query: (query) => app.query(query), install: (from) => app.install(from) },
      codec,
    ),
  };
  // A shard marks no refusals: its clients look into the bytes, to find the group of a key that has moved.
  delete coded.isRefusal;
  return {
    ...coded,
    ...wrapApp<typeof app, KeyTransfer>('partedApp', app, {
      exportKeys: 'own',
      importKeys: 'own',
      exportCommon: 'forward',
      importCommon: 'forward',
      sizeInBytes: 'forward',
      marks: 'forward',
      onServing: 'forward',
      measureKeys: 'unsupported',
      checkImport: 'unsupported',
    }),
    keysOfCommand: (payload) => {
      const keys = app.keysOfCommand(codec.command.decode(payload));
      return isKeys(keys) ? keys : [];
    },
    keysOfQuery: (payload) => app.keysOfQuery(codec.query.decode(payload)),
    exportKeys: (range, maxBytes) => app.exportKeys(range, maxBytes),
    importKeys: (range, bytes, context) => app.importKeys(range, bytes, context),
  };
}
