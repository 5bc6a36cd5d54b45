// Splits and merges under load, with the faults and deploys that interrupt them.
import { AppError } from '@lolraft/raft-core';
import type { ShardMap } from '@lolraft/sharding';
import { attempt, WorldProcess } from '../world/world.js';
import type { Hosts } from './hosts.js';
import { KEYS, type Users } from './users.js';

const CUTS: readonly string[] = ['c', 'm', 'w'];
/** The most milliseconds between two calls, while keys move and otherwise. */
export const [BUSY, CALM] = [100, 2_400];
/** Milliseconds in which a host restarts, and comes to lead. */
const STALL = 2_500;

export interface Service {
  readonly hosts: Hosts;
  readonly users: Users;
}

export interface MoveOptions {
  /** The move merges if a shard begins at this key, and otherwise splits. Default: a random key. */
  readonly at?: string | undefined;
  /** What happens during the move. */
  readonly event?: (() => Promise<unknown>) | undefined;
  /** Whether the move stops for a while at its first piece, as if it had much to copy. The event begins then. */
  readonly stalls?: boolean | undefined;
}

/** Waits until no move is under way. */
export async function settledMap({ hosts }: Service, shards = 1): Promise<ShardMap> {
  let map: ShardMap | undefined;
  await hosts.world.until('all moves end', async () => {
    map = await attempt(hosts.client.admin.map());
    return map?.moves.length === 0 && map.shards.length >= shards && map.isRestoring !== true;
  });
  return map as ShardMap;
}

/** Returns whether the move was completed, rather than cancelled or refused. */
export async function move(service: Service, { at, event, stalls = false }: MoveOptions = {}): Promise<boolean> {
  const { hosts, users } = service;
  const { world, client } = hosts;
  const { random } = world;
  const starts = (await settledMap(service)).shards.map(({ from }) => from);
  const cut = at ?? random.pick(starts.length > 1 && random.chance(0.6) ? starts.slice(1) : CUTS);
  const kind = starts.includes(cut) ? 'merge' : 'split';
  const [from = '', to] = [starts.findLast((each) => each < cut), starts.find((each) => each > cut)];
  const affected = KEYS.filter((key) => key >= from && (to === undefined || key < to));
  // A write makes the move copy its key again, which would hide what has happened to the first copy.
  const keys = stalls && affected.length > 1 ? affected.slice(0, -1) : affected;
  world.log(`== ${kind} at ${cut}`);
  const firstPiece = new Promise<void>((resolve) => {
    const operator = new WorldProcess(world);
    hosts.onImport = (): void => operator.input(resolve);
  });
  const request = client.admin[kind](cut, { timeout: 60_000 }).catch((error: unknown) => {
    if (error instanceof AppError) world.count(error.appCode);
    throw error;
  });
  const moved = attempt(request);
  const begin = async (): Promise<void> => {
    await Promise.race([moved, stalls || random.chance(0.5) ? firstPiece : undefined]);
    if (!stalls) await Promise.race([moved, world.sleep(random.between(0, 20 * world.latency))]);
  };
  await users.during(event === undefined ? Promise.race([moved, world.sleep(600)]) : begin(), BUSY, keys);
  await users.during(Promise.all([moved, event?.(), stalls && stall(hosts)]), CALM / 3, keys);
  const hasMoved = (await settledMap(service)).shards.some((shard) => shard.from === cut) === (kind === 'split');
  if (hasMoved) world.count(kind);
  return hasMoved;
}

/** Cuts off the clients on all hosts, among them the coordinator. Groups and other clients continue. */
async function stall({ world, cluster }: Hosts): Promise<void> {
  world.count('stalled move');
  for (const { cuts } of cluster.machines) for (const address of cluster.endpoints) cuts.add(address);
  await world.sleep(STALL);
  cluster.heal();
}

/** Kills the leader of a group of the current move or of the directory, any host, or all. They return. */
export async function kill({ hosts }: Service): Promise<void> {
  const { world, cluster, client } = hosts;
  const { random } = world;
  const map = await attempt(client.admin.map());
  const [open] = map?.moves ?? [];
  const victim = random.pick(['source', 'source', 'target', 'target', 'directory', 'host', 'all'] as const);
  const group = victim === 'source' || victim === 'target' ? open?.[victim] : map?.directory;
  const leaders = [...cluster.nodes]
    .filter(([, { host }]) => [...host.groups].some(([id, each]) => id === group && each.consensusState.leadership))
    .map(([id]) => id);
  const isLeader = victim !== 'host' && victim !== 'all' && leaders.length > 0;
  const ids = victim === 'all' ? cluster.ids : [random.pick(isLeader ? leaders : cluster.ids)];
  world.log(`== kill ${ids.join()}`);
  world.count(isLeader && open !== undefined ? `leader killed in phase ${open.phase}` : `${ids.length} killed`);
  for (const id of ids) cluster.crash(id);
  await world.sleep(random.between(0, 1_500));
  cluster.boot(ids);
}
