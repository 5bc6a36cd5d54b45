import { Bank } from '../services/bank.js';
import { chooseService } from '../services/choose.js';
import { create } from '../world/runbooks.js';
import { DAY, type World } from '../world/world.js';
import { deploysOf } from './deploys.js';
import { DISASTERS, rejoin } from './disasters.js';
import { FAULTS, LOG_FAULTS } from './faults.js';
import { type Action, Production } from './production.js';
import { SHARD_ACTIONS } from './shards.js';

/** A new feature of the node adds its action here. */
function actionsOf({ service }: Production): Record<string, Action> {
  return {
    ...FAULTS,
    ...DISASTERS,
    roll: (production) => production.roll(),
    ...(service.hasShards ? SHARD_ACTIONS : { ...LOG_FAULTS, rejoin }),
    ...(service instanceof Bank && deploysOf(service)),
  };
}

/** Production goes through faults, deploys and disasters. Then its archive must restore. */
export async function simulateOperations(world: World): Promise<void> {
  const { random } = world;
  const service = chooseService(world, [
    'memory',
    'memory',
    'memory',
    'raft-app',
    'sqlite',
    'sqlite',
    'shards',
    'shards',
    'kvs',
    'kvs',
    'kvs-shards',
    'lock',
  ]);
  if (service instanceof Bank)
    service.build = { ...service.build, logsCalls: world.choose('log', ['changes', 'changes', 'calls']) === 'calls' };
  const production = new Production(world, service, {
    every: service.hasShards ? 6_000 : random.pick([10_000, DAY, DAY]),
    keep: 2,
  });
  const actions = actionsOf(production);
  const names = world.chooseActions(Object.keys(actions));
  await create(production.cluster);
  await production.writeSome(1);
  for (let steps = service.hasShards ? 2 : 4; steps > 0; steps--) {
    production.startLoad();
    if (random.chance(0.15) && world.options.choices['actions'] === undefined) await FAULTS.archiveFault(production);
    await world.sleep(random.between(0, random.pick([50, 3_000])));
    const [name, id] = [random.pick(names), random.pick(production.cluster.ids)];
    world.log(`== ${name} ${id}`);
    world.count(name);
    await actions[name]?.(production, id);
  }
  world.log('== the end');
  await production.checkArchive();
  await production.withClient((client) => client.audit?.());
}
