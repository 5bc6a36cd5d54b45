// What happens to a cluster while it restores a backup shard by shard.
import { DEFAULT_GROUP } from '@lolraft/raft-core';
import { processAs } from '../runtime/current.js';
import type { Cluster } from '../world/cluster.js';
import { attempt, Violation, WorldProcess } from '../world/world.js';
import { FAULTS } from './faults.js';
import type { Production } from './production.js';

const MAX_FAULTS = 5;

/** Faults, and one write, from the moment in which a backup is staged until its last shard has left. */
export class StagingFaults {
  readonly #production: Production;
  /** Resolves with the id of the write, once that is acknowledged and the faults have ended. */
  #running: Promise<number> | undefined;

  constructor(production: Production) {
    this.#production = production;
  }

  aimAt(cluster: Cluster): void {
    const { world } = cluster;
    // The node that calls `onBegin` may crash, so the work runs in the process of the scenario.
    const process = processAs(WorldProcess);
    cluster.staging.onBegin = () =>
      process.input(() => {
        this.#running = Promise.all([this.#write(cluster), this.#injectFaults(cluster)]).then(([id]) => id);
        world.spawn(this.#running);
      });
  }

  /** Waits until the restored cluster serves all keys, and has no fault. */
  async finish(): Promise<void> {
    const production = this.#production;
    if (!production.world.stagesBackups) return;
    await production.read();
    const id = await this.#running;
    if (id === undefined) throw new Violation('not staged: the shards of the backup were joined');
    await production.awaitHealth();
    if (!(await production.read()).has(id))
      throw new Violation(`lost write: ${id} was acknowledged during the restore`);
  }

  async #write(cluster: Cluster): Promise<number> {
    const production = this.#production;
    const id = production.writes.begin();
    await production.withClient(
      (client) => cluster.world.until('a write succeeds during the restore', () => production.write(client, id)),
      cluster,
    );
    return id;
  }

  async #injectFaults(cluster: Cluster): Promise<void> {
    const { world, staging } = cluster;
    const { random } = world;
    for (let faults = 0; faults < MAX_FAULTS; faults++) {
      await world.sleep(random.between(0, random.pick([300, 3_000, 6_000])));
      if (!staging.isActive) return;
      if (random.chance(0.5)) await this.#snapshotFirstGroup(cluster);
      const name = random.pick(['crash', 'crash', 'blackout', 'cut', 'cut', 'pause', 'hang'] as const);
      const id = random.pick(cluster.ids);
      world.log(`== ${name} ${id}, while a backup is staged`);
      world.count(`staged ${name}`);
      await FAULTS[name]({ cluster, world }, id);
    }
  }

  /** The first group has too few entries to take a snapshot by itself. */
  async #snapshotFirstGroup(cluster: Cluster): Promise<void> {
    for (const [id, { host }] of cluster.nodes) {
      const take = () => attempt(host.groups.get(DEFAULT_GROUP)?.takeSnapshot());
      if ((await cluster.machine(id).process?.run(take)) !== undefined) cluster.world.count('staged snapshot');
    }
  }
}
