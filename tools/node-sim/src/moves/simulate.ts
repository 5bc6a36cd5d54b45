// Ranges of keys move between groups, while nodes and coordinators fail.
import type { SimRandom } from '@lolraft/raft-testkit';
import { DirectoryClient, GroupClients, type KeyRange, MoveCoordinator, type ShardMap } from '@lolraft/sharding';
import { start } from 'lolraft';
import { WsClientTransport } from '../world/adapters.js';
import { Cluster, type Launch } from '../world/cluster.js';
import { startOptions } from '../world/launch.js';
import { probes } from '../world/probes.js';
import { create } from '../world/runbooks.js';
import { attempt, Violation, type World, WorldProcess } from '../world/world.js';
import { KEYS, MAP_APP } from './app.js';
import { Owners } from '../world/owners.js';
import { Users } from './users.js';

/** Milliseconds for which a move may keep a caller waiting, without faults. */
const MAX_WAIT = 1_000;

function launchWith(owners: Owners): Launch {
  return (settings) => {
    probes.set(settings.process, { shard: (app) => owners.watch(app) });
    return start({
      ...startOptions(settings),
      app: MAP_APP,
      shards: { splitAt: ['c', 'f'] },
      consensus: { heartbeatInterval: 100, electionTimeoutMin: 300, electionTimeoutMax: 600 },
      compaction: settings.process.world.random.pick([{}, { entries: 20, growth: 0, trailingEntries: 4 }]),
    });
  };
}

function directoryOf({ endpoints }: Cluster): DirectoryClient {
  return new DirectoryClient({ transport: new WsClientTransport(), endpoints, timeout: 2_000 });
}

/** It competes with that of the directory's leader, as a deposed leader would. */
function startCoordinator(cluster: Cluster): WorldProcess {
  const process = new WorldProcess(cluster.world);
  const groups = (): GroupClients =>
    new GroupClients({ transport: new WsClientTransport(), timeout: 2_000, attemptTimeout: 500 });
  const times = { interval: 150, removeAfter: Infinity };
  process.input(() =>
    new MoveCoordinator({
      directory: directoryOf(cluster),
      groups: groups(),
      clock: process.clock,
      isActive: () => true,
      times,
    }).start(),
  );
  return process;
}

/** A shard, or a part of it. */
function partOf(shards: ShardMap['shards'], random: SimRandom): KeyRange {
  const position = random.int(shards.length);
  const shard = { from: shards[position]?.from ?? '', to: shards[position + 1]?.from };
  const cuts = KEYS.filter((key) => key > shard.from && (shard.to === undefined || key < shard.to));
  if (cuts.length === 0 || random.chance(0.4)) return shard;
  const cut = random.pick(cuts);
  return random.chance(0.5) ? { from: shard.from, to: cut } : { from: cut, to: shard.to };
}

/** Many of these changes are invalid, or come while a group is busy. */
async function changeMap(world: World, directory: DirectoryClient, groups: readonly string[]): Promise<void> {
  const { random } = world;
  const {
    moves: [move],
    shards,
    hosts,
  } = (await attempt(directory.read())) ?? directory.known;
  const group = random.pick(groups);
  if ('n4' in hosts && random.chance(0.3)) {
    const others = random.shuffled(Object.keys(hosts)).slice(random.int(2));
    if (await attempt(directory.change({ type: 'place', group, hosts: others }))) world.count('placements');
  } else if (move !== undefined && random.chance(0.15)) {
    if (await attempt(directory.change({ type: 'step', move: move.id, phase: 'cancel' }))) world.count('cancelled');
  } else if (
    (await attempt(directory.change({ type: 'move', range: partOf(shards, random), to: group })))?.move !== undefined
  )
    world.count('moves');
}

async function injectFault(cluster: Cluster, coordinators: WorldProcess[]): Promise<void> {
  const { world } = cluster;
  const { random } = world;
  const id = random.pick([...cluster.ids, ...cluster.joining]);
  const duration = random.between(50, 900);
  const fault = random.pick(['crash', 'pause', 'cut', 'kill a coordinator', 'pause a coordinator']);
  world.log(`== ${fault} ${id}`);
  if (fault === 'crash') {
    world.count('crashes');
    cluster.crash(id);
    await world.sleep(duration);
    cluster.boot([id]);
  } else if (fault === 'cut') {
    cluster.isolate(id);
    await world.sleep(duration);
    cluster.heal();
  } else if (fault === 'pause') cluster.machine(id).process?.block(duration);
  else if (fault === 'pause a coordinator') random.pick(coordinators).block(duration);
  else {
    coordinators.shift()?.kill();
    coordinators.push(startCoordinator(cluster));
  }
}

async function settledMap(world: World, directory: DirectoryClient, shards = 1): Promise<ShardMap> {
  await world.until('all moves end', async () => {
    const map = await attempt(directory.read());
    return (
      map?.moves.length === 0 &&
      map.shards.length >= shards &&
      Object.values(map.groups).every(({ wanted }) => wanted === undefined)
    );
  });
  return directory.known;
}

export async function simulateMoves(world: World): Promise<void> {
  const { random } = world;
  const isQuiet = world.choose('fault', ['all', 'all', 'all', 'all', 'none']) === 'none';
  world.latency = isQuiet ? 5 : random.pick([1, 5, 20]);
  const network = { delayMax: world.latency, loss: isQuiet ? 0 : random.pick([0, 0.01, 0.03]), silence: 300 };
  const owners = new Owners((message) => world.fail(message));
  const cluster = new Cluster(world, { name: 'map', size: 3, bootstrap: 'manual', network }, launchWith(owners));
  await create(cluster);
  const directory = directoryOf(cluster);
  const groups = (await settledMap(world, directory, 3)).shards.map(({ group }) => group);
  if (!isQuiet && random.chance(0.4)) cluster.boot([...cluster.joining.add('n4')]);

  const end = world.now + random.between(3_000, 6_000);
  const repeat = async (interval: number, step: () => Promise<void>): Promise<void> => {
    const steps: Promise<void>[] = [];
    while (world.now < end) {
      steps.push(step());
      await world.sleep(random.between(0, 2 * interval));
    }
    await Promise.all(steps);
  };
  const coordinators = Array.from({ length: isQuiet ? 0 : random.pick([1, 1, 2]) }, () => startCoordinator(cluster));
  const users = new Users(cluster, isQuiet ? 0 : random.pick([0, 0, 100_000]));
  await Promise.all([
    ...Array.from({ length: random.pick([2, 4]) }, (_, i) => users.run(`u${i + 1}`, end)),
    repeat(isQuiet ? 200 : random.pick([100, 400, 1_000]), () => changeMap(world, directory, groups)),
    isQuiet || repeat(random.pick([200, 500, 1_500]), () => injectFault(cluster, coordinators)),
  ]);

  const { shards } = await settledMap(world, directory);
  for (const key of KEYS) {
    const owner = shards.findLast(({ from }) => from <= key)?.group;
    if (owners.of(key) !== owner)
      throw new Violation(`wrong map: ${key} is in ${String(owners.of(key))}, and the map has it in ${String(owner)}`);
  }
  users.check();
  world.count('ownerChanges', owners.changes);
  if (isQuiet && users.longest >= MAX_WAIT) throw new Violation(`slow move: a call has taken ${users.longest} ms`);
}
