import {
  copyBytes,
  encodeResource,
  InvalidArgumentError,
  openResource,
  RaftError,
  RESTORE_GAP,
  type RestoreSource,
  type SnapshotSource,
} from '@lolraft/raft-core';
import { RESTORE_LABEL } from '@lolraft/raft-core/internal';
import { DIRECTORY } from '../directory/directory-app.js';
import type { ImportContext, ShardableApp } from '../group/shardable-app.js';
import { asGenerator, openShardState, shardSnapshot } from '../group/shard-snapshot.js';
import { ALL_KEYS, type Key, type KeyRange } from '../keys/key-range.js';
import { KeySet } from '../keys/key-set.js';
import type { AppWithHooks, JoinableApp } from './app-hooks.js';
import { BackupReader, type Position, type SavedShard } from './backup-format.js';

/** The group name that the factory gets for temporary apps that belong to no group. */
const NO_GROUP = 'restore';
const PIECE_BYTES = 256 * 1024;

/**
 * Turns a backup of all shards into the snapshot of one group that has all keys. It exports and imports keys as a move
 * does, so the app needs no extra methods, and every host computes the same state. The snapshot also has the
 * boundaries of the shards, at which the new service splits again.
 * @param warn receives what the conversion drops, once for all passes over the result.
 * @throws {InvalidArgumentError} from the iteration, if the source is the snapshot of one group that lacks keys.
 */
export function joinShards(source: RestoreSource, newApp: AppWithHooks, warn?: (text: string) => void): RestoreSource {
  const warned = new Set<string>();
  const warnOnce = (text: string): void => {
    if (!warned.has(text)) warn?.(text);
    warned.add(text);
  };
  return async function* () {
    const { header, sessions, state, close } = await openResource(source());
    try {
      const reader = new BackupReader(state);
      if (!(await reader.hasShards())) {
        const all = await stateWithAllKeys(header.group, reader.bytes());
        return yield* encodeResource(header, sessions, await converted(all, header, newApp, warnOnce));
      }
      const { position, snapshot } = await join(reader.shards(), header, newApp);
      try {
        yield* encodeResource({ ...header, ...position }, [], snapshot.read());
      } finally {
        snapshot.release?.();
      }
    } finally {
      await close();
    }
  };
}

/** The app's state in the snapshot of one group. The group's moves are left out: a new map numbers its own from 1. */
async function stateWithAllKeys(group: string, state: AsyncIterable<Uint8Array>): Promise<AsyncIterable<Uint8Array>> {
  const { shard, app, close } = await openShardState(state);
  const { held = [ALL_KEYS], isForced } = shard?.holdings ?? {};
  if (group !== DIRECTORY && isForced !== true && new KeySet(held).covers(ALL_KEYS)) return app;
  await close();
  throw new InvalidArgumentError(
    `${RESTORE_LABEL}this is the snapshot of group ${group} alone, which does not have all keys of its service. ` +
      'Restore a backup of all shards: "raftctl snapshot save" without --group saves one',
  );
}

async function converted(
  state: AsyncIterable<Uint8Array>,
  { index, term, time }: Position,
  { fromUnsharded }: AppWithHooks,
  warn: (text: string) => void,
): Promise<ReturnType<SnapshotSource['read']>> {
  if (fromUnsharded === undefined) return state;
  // An app may read its snapshot several times.
  const pieces: Uint8Array[] = [];
  for await (const piece of state) pieces.push(copyBytes(piece));
  return (await fromUnsharded({ index, term, time, read: () => asGenerator(pieces) }, warn)).read();
}

async function join(
  shards: AsyncIterable<SavedShard>,
  { index, term, time }: Position,
  newApp: AppWithHooks,
): Promise<{ readonly position: Position; readonly snapshot: SnapshotSource }> {
  const merged = newApp(NO_GROUP);
  if (merged.snapshot === undefined) throw new InvalidArgumentError('to restore a backup, the app needs snapshot()');
  await merged.install(undefined);
  const boundaries: Key[] = [];
  for await (const { range, snapshot } of shards) {
    [index, term] = [Math.max(index, snapshot.index), Math.max(term, snapshot.term)];
    if (range.from !== '') boundaries.push(range.from);
    try {
      const part = newApp(NO_GROUP);
      await part.install(snapshot);
      copyKeys(part, merged, range, { index: index + RESTORE_GAP, time, exportTime: snapshot.time });
    } catch (cause) {
      const code = cause instanceof RaftError ? cause.code : 'INVALID_ARGUMENT';
      const what = `this app cannot read the keys from ${JSON.stringify(range.from)} on`;
      throw new RaftError(code, `${RESTORE_LABEL}${what}. Use the code that wrote the backup: ${String(cause)}`, {
        cause,
      });
    }
  }
  const holdings = { held: [ALL_KEYS], last: 0 };
  const shard = { version: 1, holdings, boundaries: boundaries.length === 0 ? undefined : boundaries } as const;
  return { position: { index: index + RESTORE_GAP, term, time }, snapshot: shardSnapshot(shard, merged.snapshot()) };
}

function copyKeys(
  source: ShardableApp,
  target: JoinableApp,
  { from: first, to }: KeyRange,
  context: ImportContext,
): void {
  for (let from: Key | undefined = first; from !== undefined; ) {
    const { bytes, next } = source.exportKeys({ from, to }, PIECE_BYTES);
    if (target.joinKeys === undefined) target.importKeys({ from, to: next ?? to }, bytes, context);
    else target.joinKeys(bytes);
    from = next;
  }
  if (source.exportCommon === undefined) return;
  for (let from: string | undefined = ''; from !== undefined; ) {
    const { bytes, next } = source.exportCommon(from, PIECE_BYTES);
    if (bytes.length > 0) target.importCommon?.(bytes);
    from = next;
  }
}
