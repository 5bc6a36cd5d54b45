import { insist } from '../world/raftctl.js';
import { create, drill } from '../world/runbooks.js';
import type { World } from '../world/world.js';
import { ACTIONS } from './actions.js';
import { Fleet } from './fleet.js';
import { rollWithFault, somePoint } from './rollout.js';

const STEPS = 2;

/** An app that replicates changes goes through deploys and faults. Then its last build restores some point. */
export async function simulateChanges(world: World): Promise<void> {
  const { random } = world;
  const fleet = new Fleet(world);
  const names = world.chooseActions(Object.keys(ACTIONS));
  await create(fleet.cluster);
  await fleet.ready();
  await fleet.write('n1');
  if (fleet.newest.mode === 'calls') await moveOver(fleet);
  for (let step = 0; step < STEPS; step++) {
    const name = random.pick(names);
    const id = (random.chance(0.5) ? fleet.cluster.findLeader()?.id : undefined) ?? random.pick(fleet.members);
    world.log(`== ${name} ${id}`);
    world.count(name);
    await ACTIONS[name]?.(fleet, id);
    await fleet.ready();
  }
  world.log('== the end');
  await fleet.roll(fleet.newest);
  await fleet.checkLeadership(random.pick(fleet.members));
  await fleet.audit();
  if (fleet.cluster.settings.backup !== undefined) await restore(fleet);
}

async function moveOver(fleet: Fleet): Promise<void> {
  const { world, cluster, newest } = fleet;
  await rollWithFault(fleet, { ...newest, mode: 'moving' }, world.random.pick(fleet.members));
  await fleet.ready();
  await world.until('the log of calls ends', () =>
    cluster.running.every(({ replica }) => replica.machine.mode === 'changes'),
  );
  await insist(cluster, 'compact', '--no-erase');
  fleet.restoresFrom = fleet.history.lastIndex;
  fleet.releases[0] = { ...newest, mode: 'changes' };
}

async function restore(fleet: Fleet): Promise<void> {
  const { world, cluster, history } = fleet;
  await world.sleep(2_500);
  const before = await somePoint(fleet);
  cluster.destroy();
  world.log(`== restore before ${before}`);
  fleet.history = history.before(before);
  ({ cluster: fleet.cluster } = await drill(cluster, {
    launch: fleet.launch,
    mayDiffer: false,
    runsWork: true,
    before,
  }));
  fleet.members = fleet.cluster.ids;
  await fleet.checkLeadership('n1');
  await fleet.audit();
  world.count('restore');
}
