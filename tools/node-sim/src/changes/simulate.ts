import { statusOf } from '../world/raftctl.js';
import { create, drill } from '../world/runbooks.js';
import type { World } from '../world/world.js';
import { ACTIONS, REQUESTED_ACTIONS } from './actions.js';
import { Fleet } from './fleet.js';
import { awaitSwitch, fault, rollWithFault, somePoint } from './rollout.js';

const STEPS = 2;

/** An app goes through deploys and faults. Then its last build restores some point. */
export async function simulateChanges(world: World): Promise<void> {
  const { random } = world;
  const fleet = new Fleet(world);
  const names = world.chooseActions(Object.keys(ACTIONS), Object.keys(REQUESTED_ACTIONS));
  await create(fleet.cluster);
  await fleet.ready();
  await fleet.write('n1');
  if (fleet.newest.program === 'released') await endCalls(fleet);
  for (let step = 0; step < STEPS; step++) {
    const name = random.pick(names);
    const id = (random.chance(0.5) ? fleet.cluster.findLeader()?.id : undefined) ?? random.pick(fleet.members);
    world.log(`== ${name} ${id}`);
    world.count(name);
    await (ACTIONS[name] ?? REQUESTED_ACTIONS[name])?.(fleet, id);
    await fleet.ready();
  }
  world.log('== the end');
  await fleet.roll(fleet.newest);
  await fleet.checkLeadership(random.pick(fleet.members));
  await fleet.audit();
  if (fleet.cluster.settings.backup !== undefined) await restore(fleet);
}

/** Upgrades from 0.4.0. Then the code is edited, and a member starts with an empty disk. */
async function endCalls(fleet: Fleet): Promise<void> {
  const { world, cluster, newest, members } = fleet;
  const { random } = world;
  const program = random.pick(['unchanged', 'unchanged', 'moving'] as const);
  await rollWithFault(fleet, { ...newest, program }, random.pick(members));
  if (random.chance(0.5)) {
    await world.until('a member switches', () =>
      cluster.running.some(({ replica }) => replica.machine.mode !== 'calls'),
    );
    await fault(fleet, random.pick(members));
  }
  await awaitSwitch(fleet);
  fleet.releases[0] = { ...newest, program: 'edited' };
  await fleet.roll(fleet.newest);
  const id = random.pick(members);
  world.log(`${id} loses its disk`);
  cluster.machine(id).wipe();
  cluster.boot();
  await fleet.ready();
  await world.until(`${id} votes again`, async () => (await statusOf(cluster))?.healthy === true);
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
