import type { DeclaredApp } from '@lolraft/app';
import { ShardReplica } from '@lolraft/app/internal';
import type { JoinableApp } from '../backup/app-hooks.js';
import { notHere } from '../group/shard-app.js';
import type { ShardableApp } from '../group/shardable-app.js';
import { ALL_KEYS, type KeyRange, rangeOf, rangesOf } from '../keys/key-range.js';
import { KeySet } from '../keys/key-set.js';

export type GroupOptions = Omit<ConstructorParameters<typeof ShardReplica>[1], 'serves' | 'held'>;

/** One replica of a declared app, as the app of a shard. */
export function createGroup(
  app: DeclaredApp,
  options: GroupOptions,
): { readonly shard: ShardReplica; readonly shardable: ShardableApp; readonly serves: (key: string) => boolean } {
  let held = new KeySet();
  /** The keys whose tasks are in the queues of the scheduler. */
  let queued: readonly KeyRange[] = [];
  const serves = (key: string): boolean => held.covers(rangeOf(key));
  const shard: ShardReplica = new ShardReplica(app, {
    ...options,
    serves,
    held: () => held.ranges,
    checkWatch: (request) => {
      const keys = shard.keysOfQuery(request);
      if (!rangesOf(keys).every((range) => held.covers(range))) throw notHere(keys);
    },
  });
  const shardable: JoinableApp = {
    ...shard.app,
    install: async (snapshot) => {
      await shard.app.install(snapshot);
      queued = [ALL_KEYS];
    },
    onServing: (serving) => {
      const changed = [...without(queued, serving.held), ...without(serving.held, queued)];
      held = new KeySet(serving.held);
      queued = serving.held;
      shard.servingChanged(changed, { isMoving: serving.isMoving === true, hasMoved: serving.settled > 0 });
    },
    keysOfCommand: (payload) => shard.keysOfCommand(payload),
    keysOfQuery: (payload) => shard.keysOfQuery(payload),
    exportKeys: (range, maxBytes) => shard.exportKeys(range, maxBytes),
    importKeys: (range, bytes, context) => shard.importKeys(range, bytes, context),
    joinKeys: (bytes) => shard.joinKeys(bytes),
    shape: () => shard.describeLog()?.shape,
    checkImport: (bytes) => shard.checkImport(bytes),
  };
  return { shard, shardable, serves };
}

function without(ranges: readonly KeyRange[], others: readonly KeyRange[]): readonly KeyRange[] {
  const rest = new KeySet(ranges);
  for (const range of others) rest.delete(range);
  return rest.ranges;
}
