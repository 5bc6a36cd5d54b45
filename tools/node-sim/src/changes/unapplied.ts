import { insist } from '../world/raftctl.js';
import { create } from '../world/runbooks.js';
import type { World } from '../world/world.js';
import { Fleet, type Node } from './fleet.js';

/**
 * Followers on SQLite fail to apply a write, and its leader may crash before any report. Such a follower must serve
 * nothing until it has a snapshot, and the write must outlast a `keep` of a node that has applied it.
 */
export async function simulateUnapplied(world: World): Promise<void> {
  const { random } = world;
  const fleet = new Fleet(world, { service: 'sqlite', hasAlarms: true });
  const { cluster } = fleet;
  await create(cluster);
  await fleet.checkLeadership('n1');
  await world.until('a node leads', () => cluster.findLeader() !== undefined);
  const leader = cluster.findLeader() as Node;
  const failing = random.shuffled(cluster.running.filter((node) => node !== leader)).slice(0, 1 + random.int(2));
  const failed = new Set<Node>();
  for (const node of failing) failNextWrite(world, node, () => failed.add(node));
  world.spawn(fleet.write(leader.id));
  await world.until('the followers fail', () => failed.size === failing.length);
  world.count(`failed at ${failing.length}`);
  if (random.chance(0.7)) {
    cluster.crash(leader.id);
    world.count('leader crashed');
    await world.sleep(random.between(0, 15_000));
    await cluster.start(leader.id);
  }
  await fleet.ready([leader.id]);
  await insist(cluster, 'keep', leader.id, '--yes');
  await fleet.checkLeadership(random.pick(fleet.members));
  await fleet.audit();
}

/** The node drops the statements of the next write, and must then run no call until it has installed a snapshot. */
function failNextWrite(world: World, { id, replica: { machine, requests } }: Node, onFailure: () => void): void {
  const engine = machine.engine as NonNullable<typeof machine.engine>;
  const [applyRecorded, install] = [engine.applyRecorded.bind(engine), machine.install.bind(machine)];
  let lacksWrite = false;
  engine.applyRecorded = (recorded, ...rest) => {
    engine.applyRecorded = applyRecorded;
    lacksWrite = true;
    onFailure();
    return applyRecorded([(recorded as readonly unknown[])[0], []], ...rest);
  };
  machine.install = (snapshot) => install(snapshot).then(() => void (lacksWrite = false));
  const checked =
    <A extends unknown[], R>(serve: (...parameters: A) => R) =>
    (...parameters: A): R => {
      if (lacksWrite) world.fail(`lost write: ${id} serves a call without an entry that it could not apply`);
      return serve(...parameters);
    };
  requests.query = checked(requests.query.bind(requests));
  requests.prepare = checked(requests.prepare.bind(requests));
}
