import { chooseService } from '../services/choose.js';
import { create } from '../world/runbooks.js';
import type { World } from '../world/world.js';
import { DISASTERS } from './disasters.js';
import { Production } from './production.js';
import { SHARD_ACTIONS } from './shards.js';

/** Production is restored shard by shard from a backup of up to four shards, through the faults of `StagingFaults`. */
export async function simulateStaged(world: World): Promise<void> {
  const { random } = world;
  world.stagesBackups = true;
  const production = new Production(world, chooseService(world, ['shards']), { every: 3_000, keep: 2 });
  const method = random.pick(world.chooseActions(['restore', 'initFrom', 'restoreIfEmpty'])) as keyof typeof DISASTERS;
  await create(production.cluster);
  await production.writeSome(4);
  await production.awaitHealth();
  for (let splits = random.int(3); splits > 0; splits--) await SHARD_ACTIONS.split(production, 'n1');
  await production.writeSome(4);
  world.log(`== ${method}`);
  world.count(method);
  await DISASTERS[method](production, 'n1');
  await production.withClient((client) => client.audit?.());
  if (random.chance(0.2)) await production.checkArchive();
}
