import { SPLIT_KEYS } from '../services/service.js';
import { raftctl } from '../world/raftctl.js';
import { loseDisk } from './disasters.js';
import type { Action } from './production.js';

/** Many are refused, because the shards are not as the command expects. */
function reshard(command: string): Action {
  return async ({ cluster, world }) => {
    await raftctl(
      cluster,
      'shards',
      command,
      world.random.pick(SPLIT_KEYS),
      '--timeout',
      world.random.pick(['200', '10000']),
    );
  };
}

export const SHARD_ACTIONS = {
  split: reshard('split'),
  merge: reshard('merge'),

  /** A host loses its disk while a split creates a group. */
  async lossInSplit(production, id) {
    const { world, cluster } = production;
    await production.awaitHealth();
    const split = reshard('split')(production, id);
    await world.sleep(world.random.between(0, 400));
    loseDisk(production, id);
    cluster.boot();
    await split;
    await production.awaitHealth();
  },

  /** Restores a backup that was taken while many effects ran between the shards. */
  async busyBackup(production) {
    const { world, cluster } = production;
    const { bucket } = world;
    await production.settle();
    const before = bucket.backups;
    while (bucket.backups === before) await world.sleep(20);
    await world.sleep((cluster.settings.backup?.every ?? 0) - 500);
    await production.withClient(async (client) => {
      const writes: Promise<unknown>[] = [];
      while (bucket.backups === before + 1 && writes.length < 80) {
        writes.push(production.write(client));
        await world.sleep(world.random.between(0, 30));
      }
      await Promise.all(writes);
    });
    const { contents } = await production.readArchive();
    production.writes.check('the restore', contents, production.archivedAt);
  },
} satisfies Record<string, Action>;
