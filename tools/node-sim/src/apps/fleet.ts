import type { Replica } from '@lolraft/app/internal';
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import type { SimRandom } from '@lolraft/raft-testkit';
import { SQLITE_BINDING } from '@lolraft/tool-process-kit';
import { start } from 'lolraft';
import { MAX_ENTRY_BYTES } from '../changes/app.js';
import { beginsWithCalls, type Member, Rollout } from '../changes/rollout.js';
import { Cluster, type Launch } from '../world/cluster.js';
import { startOptions } from '../world/launch.js';
import { probes } from '../world/probes.js';
import { runAsReleased } from '../world/released.js';
import { attempt, DAY, type World } from '../world/world.js';
import { Oracle } from './oracle.js';
import { appOf, type Build, type Program } from './program.js';
import { type Calls, User } from './user.js';

export interface Node<S> extends Member {
  readonly user: User<S>;
}

/** A cluster whose nodes each run some build of a drawn app, and call it. */
export class AppFleet<S> extends Rollout<Build<S>, Node<S>> {
  readonly program: Program<S>;
  /** Chooses the actions. Unlike the world's numbers, these do not depend on how many messages the product sends. */
  readonly plan: SimRandom;
  cluster: Cluster<Node<S>>;
  oracle: Oracle<S>;
  #hasLoad = true;
  readonly #inSqlite: boolean;

  constructor(world: World, program: Program<S>, inSqlite: boolean) {
    super(world);
    const { random } = world;
    this.program = program;
    this.#inSqlite = inSqlite;
    this.oracle = new Oracle(world, program);
    this.releases.push({ isReleased: beginsWithCalls(world, 0.25), version: 1, migrations: [] });
    world.latency = random.pick([1, 20]);
    const network = { delayMax: world.latency, loss: random.pick([0, 0, 0.01]), dialMin: 20, dialMax: 200 };
    const backup = random.chance(0.3) ? { every: DAY, keep: 100 } : undefined;
    // A sole node costs a third, and most faults of an app's data need no peer.
    const size = random.pick([1, 3]);
    this.cluster = new Cluster(world, { name: 'drawn', size, bootstrap: 'auto', network, backup }, this.launch);
    this.members = this.cluster.ids;
    this.plan = random.fork();
  }

  readonly launch: Launch<Node<S>> = async (settings) => {
    const { world, oracle, program } = this;
    const { process } = settings;
    const { id } = process.machine;
    const build = this.builds.get(id) ?? this.newest;
    this.builds.set(id, build);
    if (build.isReleased) runAsReleased();
    const replicas: Replica[] = [];
    probes.set(process, {
      replica: (replica) => {
        oracle.attach(replica);
        this.followCalls(replica);
        replicas.push(replica);
      },
    });
    const node = await start({
      ...startOptions(settings),
      app: appOf(program, build),
      sqlite: this.#inSqlite ? SQLITE_BINDING : undefined,
      limits: { maxEntryBytes: MAX_ENTRY_BYTES },
      services: ({ host }) => {
        host.events.on('diverged', ({ message }) => world.fail(`alarm: ${message}`));
        return [];
      },
    });
    const user = new User(world, oracle, node as unknown as Calls, Object.keys(program.commands));
    world.spawn(this.#load(user));
    const { host } = node.raft;
    const isReady = (): boolean => process.peek(() => node.health().ready);
    const group = host.group(DEFAULT_GROUP);
    return { id, process, host, group, user, isReady, replica: replicas[0] as Replica, close: () => node.close() };
  };

  /**
   * Makes a user's calls at random times. It does not wait for readiness, because an unready node must be safe too.
   */
  async #load(user: User<S>): Promise<void> {
    const { world } = this;
    for (;;) {
      await world.sleep(world.random.between(0, world.random.pick([100, 6_000])));
      if (this.#hasLoad) await user.burst(world.random.pick([1, 2]));
    }
  }

  /** Waits until the cluster has run a command of this node. All earlier entries are then applied or lost. */
  write(id: string, name = 'scan'): Promise<void> {
    const { process, user } = this.cluster.nodes.get(id) as Node<S>;
    return this.world.until(`the calls of ${id} succeed`, () => process.run(() => user.write(name)));
  }

  /** Compares the whole state of each node with the model, at a moment when no entry is applied. */
  async audit(): Promise<void> {
    const { world, cluster, oracle } = this;
    this.#hasLoad = false;
    await this.ready();
    for (const { id, process, group, user } of cluster.running)
      await world.until(`${id} has the last state`, async () => {
        const { lastIndex } = oracle;
        if (group.consensusState.appliedIndex < lastIndex) return false;
        const lines = await attempt(process.run(() => user.dump()));
        if (lines === undefined || oracle.lastIndex > lastIndex) return false;
        oracle.audit(id, lines);
        return true;
      });
    this.#hasLoad = true;
  }
}
