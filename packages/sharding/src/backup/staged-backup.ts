/*
 * A backup that is large, or has unequal shards, is restored shard by shard. The rules:
 *
 * 1. The first group begins with the backup itself as its snapshot: the backup is "staged" there. So Raft replicates it
 *    and keeps it through crashes, and the cluster id depends on it, as for any other restore.
 * 2. That group holds all keys, and serves none while any shard is staged. It never has the backup in memory.
 * 3. Each shard leaves by an ordinary move of exactly its range, into a new group. So that group serves only once it
 *    has all its data, each key is in one group, and any coordinator can continue. See `moves/restore-shards.ts`.
 * 4. A replica that is asked for a piece loads that one shard into a temporary app, and drops it after the move.
 * 5. A shard stays staged until its move is swept. So a cancelled move begins again.
 * 6. Until the last shard has left, each snapshot of the group contains the backup again, and it takes no checkpoint.
 * 7. Timers, effects and cron jobs wait while the map says `isRestoring`, because they may call other shards.
 * 8. Only the first group applies the app's `commandAfterRestore`. Its effect reaches each shard by `afterRestore`.
 */
import {
  AppError,
  CorruptionError,
  InvalidArgumentError,
  RaftError,
  RESTORE_GAP,
  type RestoreSource,
  type SnapshotSource,
} from '@lolraft/raft-core';
import { errorMessage, RESTORE_LABEL, openResource } from '@lolraft/raft-core/internal';
import type { StagedShard } from '../group/orders.js';
import { openShardState, stagedSnapshot } from '../group/shard-snapshot.js';
import { ALL_KEYS, commonRange, type Key } from '../keys/key-range.js';
import type { JoinableApp } from './app-hooks.js';
import { BACKUP_HEAD, BackupReader, encodeShard, type Position, type SavedShard } from './backup-format.js';
import type { Inherited } from './inherited.js';

/** The group name that the factory gets for temporary apps that belong to no group. */
export const NO_GROUP = 'restore';

type NewApp = (group: string) => JoinableApp;

/** What a backup has, without the data. */
export interface BackupOutline {
  readonly shards: readonly StagedShard[];
  /** Where the log of the first group begins. */
  readonly position: Position;
}

/** Reads a backup of shards once. @throws {CorruptionError} */
export async function outlineOf(saved: AsyncIterable<SavedShard>, header: Position): Promise<BackupOutline> {
  const shards: StagedShard[] = [];
  let { index, term } = header;
  for await (const { range, snapshot, size } of saved) {
    [index, term] = [Math.max(index, snapshot.index), Math.max(term, snapshot.term)];
    shards.push({ range, size });
  }
  return { shards, position: { index: index + RESTORE_GAP, term, time: header.time } };
}

/** Whether the app can follow rule 8. An app with files cannot, because its temporary apps would share them. */
export function canStage(app: JoinableApp): boolean {
  if (app.durableState !== undefined) return false;
  return app.afterRestore !== undefined || app.commandAfterRestore === undefined;
}

/** The order in which the shards leave the backup. */
export function inRestoreOrder(shards: readonly StagedShard[], { restoredLast }: JoinableApp): StagedShard[] {
  const isLast = ({ range }: StagedShard): boolean =>
    restoredLast !== undefined && commonRange(range, restoredLast) !== undefined;
  return [...shards.filter((shard) => !isLast(shard)), ...shards.filter(isLast)];
}

/**
 * The first snapshot of the first group.
 * @param empty The snapshot of an app without keys.
 * @throws {RaftError} from the iteration, if the app cannot read a shard.
 */
export function stageBackup(
  saved: AsyncIterable<SavedShard>,
  staged: readonly StagedShard[],
  empty: SnapshotSource,
  newApp: NewApp,
  inherited?: Inherited,
): SnapshotSource {
  return stagedSnapshot({ holdings: { held: [ALL_KEYS], last: 0, staged }, inherited }, empty, async function* () {
    yield BACKUP_HEAD;
    for await (const shard of saved) {
      await withShard(shard, newApp, () => undefined);
      yield* encodeShard({ header: shard.snapshot, range: shard.range, state: shard.snapshot.read() });
    }
  });
}

/** Loads a shard into a temporary app. @throws {RaftError} that names the shard. */
export async function withShard<T>(
  { range, snapshot }: SavedShard,
  newApp: NewApp,
  use: (app: JoinableApp) => T,
): Promise<T> {
  try {
    const app = newApp(NO_GROUP);
    await app.install(snapshot);
    return use(app);
  } catch (cause) {
    const code = cause instanceof RaftError ? cause.code : 'INVALID_ARGUMENT';
    const what = `this app cannot read the keys from ${JSON.stringify(range.from)} on`;
    throw new RaftError(code, `${RESTORE_LABEL}${what}. Use the code that wrote the backup: ${String(cause)}`, {
      cause,
    });
  }
}

export interface StagedBackupDeps {
  readonly newApp: NewApp;
  /** The stored snapshot of this replica. */
  readonly snapshot: RestoreSource;
  readonly onCloseError: (error: unknown) => void;
}

/** A shard in a temporary app, and the log time at which it was saved. */
interface LoadedShard {
  readonly app: JoinableApp;
  readonly time: number;
}

/** The load of one shard. It has neither `loaded` nor `failure` while it runs. */
interface Load {
  readonly from: Key;
  loaded?: LoadedShard;
  failure?: string;
}

/** The backup in the stored snapshot of a replica. */
export class StagedBackup {
  readonly #deps: StagedBackupDeps;
  #load: Load | undefined;
  /** Shards leave in the order of keys, so one pass over the snapshot serves all but those of `restoredLast`. */
  #cursor: { readonly shards: AsyncGenerator<SavedShard, void>; last?: Key } | undefined;
  /** The end of all work with the cursor. It never rejects. */
  #queue: Promise<void> = Promise.resolve();

  constructor(deps: StagedBackupDeps) {
    this.#deps = deps;
  }

  /** The state of the backup. @throws {RaftError} */
  async *read(): AsyncGenerator<Uint8Array, void> {
    const { state, close } = await openResource(this.#deps.snapshot());
    try {
      const { backup } = await openShardState(state);
      if (backup === undefined) throw new InvalidArgumentError('the stored snapshot has no backup any more');
      yield* backup;
    } finally {
      await close();
    }
  }

  /**
   * The shard that begins at a key. Undefined while it loads: the first call begins the load.
   * @throws {AppError} if the load has failed. The next call tries again.
   */
  shardAt(from: Key): LoadedShard | undefined {
    if (this.#load?.from !== from) {
      const load: Load = { from };
      this.#load = load;
      this.#queue = this.#queue.then(() => this.#run(load));
    }
    const { loaded, failure } = this.#load;
    if (failure === undefined) return loaded;
    this.#load = undefined;
    throw new AppError('SHARD_NOT_LOADED', `a shard of the backup cannot be loaded: ${failure}`);
  }

  /** Frees the loaded shard. */
  unload(): void {
    this.#load = undefined;
  }

  /** Frees the loaded shard and closes the snapshot. A later `shardAt` opens the snapshot again. */
  close(): Promise<void> {
    this.unload();
    return (this.#queue = this.#queue.then(() => this.#closeCursor()));
  }

  async #run(load: Load): Promise<void> {
    if (this.#load !== load) return;
    try {
      const shard = await this.#seek(load.from);
      load.loaded = await withShard(shard, this.#deps.newApp, (app) => ({ app, time: shard.snapshot.time }));
    } catch (error) {
      load.failure = errorMessage(error);
      await this.#closeCursor();
    }
  }

  async #seek(from: Key): Promise<SavedShard> {
    if (this.#cursor?.last !== undefined && this.#cursor.last >= from) await this.#closeCursor();
    const cursor = (this.#cursor ??= { shards: this.#shards() });
    for (let next = await cursor.shards.next(); next.done !== true; next = await cursor.shards.next()) {
      cursor.last = next.value.range.from;
      if (cursor.last === from) return next.value;
    }
    throw new CorruptionError(`the backup has no shard that begins at ${JSON.stringify(from)}`);
  }

  async *#shards(): AsyncGenerator<SavedShard, void> {
    const state = this.read();
    try {
      yield* new BackupReader(state).shards();
    } finally {
      await state.return();
    }
  }

  async #closeCursor(): Promise<void> {
    const cursor = this.#cursor;
    this.#cursor = undefined;
    await cursor?.shards.return().catch(this.#deps.onCloseError);
  }
}
