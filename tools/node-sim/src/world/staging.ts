// A backup that is restored shard by shard: see `staged-backup.ts` of the package sharding.
import { processAs } from '../runtime/current.js';
import { Owners } from './owners.js';
import { probes } from './probes.js';
import { type World, WorldProcess } from './world.js';

/** The bundle passes the product's limit for joined backups through this function. */
export function joinLimit(limit: number): number {
  return processAs(WorldProcess).world.stagesBackups ? 0 : limit;
}

/** Checks a cluster while its first group has staged shards. */
export class Staging {
  /** Called once, in the process of the first node that installs a staged backup. */
  onBegin: (() => void) | undefined;
  readonly #world: World;
  readonly #owners: Owners;
  #hasBegun = false;

  constructor(world: World) {
    this.#world = world;
    // After the restore, a recovery may take a group back to an earlier entry, which `Owners` does not follow.
    this.#owners = new Owners((message) => {
      if (this.isActive) world.fail(message);
    });
  }

  get isActive(): boolean {
    return this.#owners.isStaging;
  }

  watch(process: WorldProcess): void {
    if (!this.#world.stagesBackups) return;
    probes.set(process, { shard: (app) => this.#owners.watch(app, () => this.#noteBegin()) });
  }

  /** A service calls this whenever it runs a timer or an effect. */
  checkTask(task: string): void {
    if (this.isActive) this.#world.fail(`early task: ${task} runs while shards are staged`);
  }

  #noteBegin(): void {
    if (this.#hasBegun || !this.isActive) return;
    this.#hasBegun = true;
    this.#world.count('staged backup');
    this.#world.log('a backup is staged');
    this.onBegin?.();
  }
}
