import { create } from '../world/runbooks.js';
import type { World } from '../world/world.js';
import { Hosts } from './hosts.js';
import { settledMap } from './moves.js';
import { awaitEqualReplicas, PLOTS } from './plots.js';
import { Users } from './users.js';

type Plot = keyof typeof PLOTS;

const SHARES: Readonly<Record<Plot, number>> = {
  moves: 5,
  migration: 4,
  failing: 3,
  otherTables: 1,
  large: 1,
  upgrade: 7,
  dispute: 1,
};

/** A sharded app goes through splits and merges, while it is deployed, migrated, restored or upgraded from 0.4.0. */
export async function simulateReshard(world: World): Promise<void> {
  const plots = Object.entries(SHARES).flatMap(([name, share]) => Array<Plot>(share).fill(name as Plot));
  const plot = world.choose('plot', plots);
  const size = Number(world.choose('hosts', ['3', '3', '3', '3', '6']));
  const isReleased = plot === 'upgrade' || plot === 'dispute';
  const hosts = new Hosts(world, size, { isReleased, version: 1, isRandom: plot !== 'upgrade' });
  const service = { hosts, users: new Users(hosts) };
  hosts.mayDiffer = plot === 'dispute';
  await create(hosts.cluster);
  await settledMap(service, 2);
  await service.users.writeAll();
  await PLOTS[plot](service);
  world.log('== the end');
  await hosts.ready();
  await settledMap(service);
  await service.users.audit();
  await awaitEqualReplicas(service);
}
