// What an operator and the faults do to a cluster whose nodes have different builds, whatever its app is.
import type { Replica } from '@lolraft/app/internal';
import type { RaftGroup } from '@lolraft/raft-core';
import { FAULTS } from '../operations/faults.js';
import { ARCHIVE_URL } from '../world/bucket.js';
import type { Cluster, RunningNode } from '../world/cluster.js';
import type { NodeProcess } from '../world/machine.js';
import { raftctl } from '../world/raftctl.js';
import { attempt, HOUR, type World } from '../world/world.js';

export interface ReadyNode extends RunningNode {
  readonly process: NodeProcess;
  readonly isReady: () => boolean;
}

/** A node without shards. */
export interface Member extends ReadyNode {
  readonly id: string;
  readonly group: RaftGroup;
  readonly replica: Replica;
  /** Makes calls through this node. Must be used in the node's process. */
  readonly user: { burst(size: number): Promise<void> };
}

/** Gives the members of a cluster their builds, of type `B`. */
export abstract class Rollout<B, N extends ReadyNode = Member> {
  readonly world: World;
  abstract cluster: Cluster<N>;
  members: readonly string[] = [];
  /** The releases so far. Each has all that the earlier ones have. */
  readonly releases: B[] = [];
  /** By node: the build of its next start. Default: the newest release. */
  readonly builds = new Map<string, B>();
  /** The first index that the newest release can restore. */
  restoresFrom = 0;
  /** Without shards: the last index that was applied as a part of a log of calls. */
  endOfCalls = 0;

  constructor(world: World) {
    this.world = world;
  }

  get newest(): B {
    return this.releases.at(-1) as B;
  }

  /** Updates `endOfCalls` as a replica applies entries. Must be called for each replica. */
  followCalls({ machine }: Replica): void {
    const apply = machine.apply.bind(machine);
    machine.apply = (command) => {
      if (machine.mode === 'calls') this.endOfCalls = Math.max(this.endOfCalls, command.index);
      return apply(command);
    };
  }

  async restart(id: string, build = this.builds.get(id) as B): Promise<void> {
    const { world, cluster } = this;
    world.log(`${id} gets ${JSON.stringify(build)}`);
    this.builds.set(id, build);
    if (world.random.chance(0.8)) await attempt(cluster.stop(id));
    cluster.crash(id);
    await cluster.start(id);
  }

  async ready(ids = this.members): Promise<void> {
    for (const id of ids)
      await this.world.until(`${id} is ready`, () => this.cluster.nodes.get(id)?.isReady() === true);
  }

  /** Replaces one node at a time, and waits for its readiness. */
  async roll(build: B, ids = this.world.random.shuffled(this.members)): Promise<void> {
    for (const id of ids) {
      if (this.builds.get(id) !== build) await this.restart(id, build);
      await this.ready([id]);
    }
  }
}

export function beginsWithCalls(world: World, probability: number): boolean {
  return (
    world.override('log', world.random.chance(probability) ? 'calls' : 'changes', ['calls', 'changes']) === 'calls'
  );
}

/** Waits until the log of calls has ended by itself, and no member could replay or send a call. */
export async function awaitSwitch(fleet: Rollout<unknown>): Promise<void> {
  const { world, cluster } = fleet;
  const holdsForAll = (holds: (node: Member) => boolean) => (): boolean =>
    cluster.running.filter(holds).length === fleet.members.length;
  await world.until(
    'the log of calls ends',
    holdsForAll(({ replica }) => replica.machine.mode === 'changes'),
  );
  await world.until(
    'each member drops its log of calls',
    holdsForAll(({ group }) => group.consensusState.log.baseIndex >= fleet.endOfCalls),
    20_000,
  );
  fleet.restoresFrom = fleet.endOfCalls;
  world.count('switch');
}

/** A fault that begins while commands are in flight. */
export async function fault(fleet: Rollout<unknown>, id: string): Promise<void> {
  const { world, cluster } = fleet;
  const name = world.random.pick(['crash', 'crash', 'blackout', 'cut', 'cut', 'pause', 'hang', 'clock'] as const);
  const node = cluster.nodes.get(id);
  world.spawn(attempt(node?.process.run(() => node.user.burst(4))));
  await world.sleep(world.random.between(0, 2 * world.latency));
  world.log(`${name} ${id}`);
  world.spawn(attempt(node?.process.run(() => node.group.takeSnapshot())));
  if (name === 'clock') {
    cluster.machine(id).skew = world.random.pick([-2 * HOUR, 10_000]);
    await world.sleep(world.random.between(0, 6_000));
    cluster.machine(id).skew = 0;
  } else await FAULTS[name](fleet, id);
  cluster.boot(fleet.members);
}

export async function rollWithFault<B>(fleet: Rollout<B>, build: B, id: string): Promise<void> {
  const { world } = fleet;
  await Promise.all([fleet.roll(build), world.sleep(world.random.between(0, 1_500)).then(() => fault(fleet, id))]);
}

/**
 * Picks a restorable point. The archive begins with its first backup, and has a gap if the log was compacted before
 * its upload.
 */
export async function somePoint({ world, restoresFrom }: Rollout<unknown>): Promise<number> {
  type Period = Record<'from' | 'to', { readonly index: number }>;
  type Listing = { readonly clusters: readonly { readonly periods: readonly Period[] }[] };
  let periods: Period[] = [];
  await world.until('the archive has a point', async () => {
    const { output } = await raftctl<Listing>({ world, endpoints: [] }, 'archive', 'ls', ARCHIVE_URL);
    periods = output?.clusters[0]?.periods.filter(({ to }) => to.index >= restoresFrom) ?? [];
    return periods.length > 0;
  });
  const { from, to } = world.random.pick(periods);
  const first = Math.max(from.index, restoresFrom);
  return 1 + first + world.random.int(to.index - first + 1);
}
