import { DEFAULT_GROUP, type GroupId, groupId } from '@lolraft/raft-core';
import type { Contents, Service } from '../services/service.js';
import type { Cluster } from '../world/cluster.js';
import { attempt, WorldProcess } from '../world/world.js';

/** The original or its clone, with the writes that it has acknowledged. */
export class Side {
  readonly cluster: Cluster;
  /** The ids of the acknowledged writes, in the order of the log. */
  readonly written: number[];
  /** The addresses of the other side, which this side's configuration may name. */
  readonly cuts = new Set<string>();
  readonly #service: Service;
  readonly #ids: number[];

  /** @param ids the ids of all writes. Both sides share the list. */
  constructor(cluster: Cluster, service: Service, ids: number[], written: readonly number[] = []) {
    this.cluster = cluster;
    this.#service = service;
    this.#ids = ids;
    this.written = [...written];
  }

  /** The group whose leader writes to the archive. */
  get archivingGroup(): GroupId {
    return this.#service.hasShards ? groupId('directory') : DEFAULT_GROUP;
  }

  /** @param pause the most milliseconds after each write. */
  async write(count: number, pause = 0): Promise<void> {
    const { world } = this.cluster;
    const process = new WorldProcess(world, { cuts: this.cuts });
    await process.run(async () => {
      const client = this.#service.connect(this.cluster);
      for (let i = 0; i < count; i++) {
        const id = this.#ids.push(this.#ids.length + 1);
        await world.until(`${this.cluster.label} writes`, async () => (await attempt(client.write(id))) !== undefined);
        world.log(`${this.cluster.label} has written ${id}`);
        this.written.push(id);
        await world.sleep(world.random.between(0, pause));
      }
    });
    process.kill();
  }

  /** Whether this side once had exactly these contents. Shards have no common point in time. */
  hasHad(contents: Contents): boolean {
    if (this.#service.hasShards) return contents.keys().every((id) => this.written.includes(id));
    return contents.size <= this.written.length && this.written.slice(0, contents.size).every((id) => contents.has(id));
  }

  has(contents: Contents): boolean {
    return contents.size === this.written.length && this.hasHad(contents);
  }
}
