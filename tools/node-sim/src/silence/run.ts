import path from 'node:path';
import type { Production } from '../operations/production.js';
import type { Cluster, ClusterSettings } from '../world/cluster.js';
import { insist, raftctl } from '../world/raftctl.js';
import { create } from '../world/runbooks.js';
import { attempt, Violation, type World } from '../world/world.js';
import { Lineage } from './lineage.js';

export const SKIP_ARCHIVE = '--skip-unreadable-archive';

/**
 * How long members stay silent, in milliseconds. It is longer than ten election timeouts, and than a node waits for a
 * response of its archive.
 */
const SILENCE = 25_000;

/** One cluster whose members may be empty or silent, and the steps that the faults have in common. */
export class Run {
  readonly production: Production;
  readonly world: World;
  readonly cluster: Cluster;
  readonly lineage: Lineage;
  /** The kernel's time at which the last paused member continues. */
  #pausedUntil = 0;

  constructor(production: Production) {
    this.production = production;
    this.world = production.world;
    this.cluster = production.cluster;
    this.lineage = new Lineage(this.cluster);
  }

  get isAutomatic(): boolean {
    return this.cluster.settings.bootstrap === 'auto';
  }

  get hasArchive(): boolean {
    return this.cluster.settings.backup !== undefined;
  }

  /** Changes the options of the next starts. */
  configure(settings: Partial<ClusterSettings>): void {
    this.cluster.settings = { ...this.cluster.settings, ...settings };
  }

  /** Creates the cluster, and writes to it. Some come from `raftctl init`, and restart without the manual bootstrap. */
  async begin(): Promise<void> {
    const { world, cluster, production } = this;
    const { bootstrap } = cluster.settings;
    const dropsOption = world.random.chance(0.3);
    if (dropsOption) this.configure({ bootstrap: 'manual' });
    this.lineage.allowCluster();
    await create(cluster);
    await production.writeSome(2);
    this.configure({ bootstrap });
    if (dropsOption) {
      world.count('dropped option');
      await production.awaitHealth();
      await production.roll();
    }
    await production.awaitHealth();
  }

  /** @returns The file of the backup. */
  async saveBackup(): Promise<string> {
    const file = path.join(this.world.folder, 'saved.backup');
    await insist(this.cluster, 'snapshot', 'save', file);
    return file;
  }

  /** Stops, pauses or cuts off each of these members, until `endSilence`. */
  silence(ids: readonly string[]): void {
    const { world, cluster } = this;
    for (const id of ids) {
      const kind = world.random.pick(['down', 'paused', 'cut off']);
      world.log(`== ${id} is ${kind}`);
      world.count(kind);
      if (kind === 'down') cluster.crash(id);
      else if (kind === 'cut off') cluster.isolate(id);
      else {
        cluster.machine(id).process?.block(SILENCE);
        this.#pausedUntil = world.now + SILENCE;
      }
    }
  }

  async endSilence(): Promise<void> {
    await this.world.sleep(Math.max(0, this.#pausedUntil - this.world.now));
    this.world.log('== the silent members return');
    this.cluster.heal();
    this.cluster.boot();
  }

  /** Makes the archive unreadable, if there is one. A failed listing hides more than a refused read does. */
  breakArchive(faults: readonly ('outage' | 'refused reads')[] = ['outage', 'refused reads']): void {
    if (!this.hasArchive) return;
    this.world.bucket.fault = this.world.random.pick(faults);
    this.world.log(`== the archive has ${this.world.bucket.fault}`);
    this.world.count('unreadable archive');
  }

  /**
   * Lets time pass in which no cluster may begin. Meanwhile, clients read at the empty members, and an operator sends
   * them `raftctl init`.
   * @param maySkipArchive Whether that command must be refused even with its flag.
   */
  async expectNoBootstrap(empty: readonly string[], maySkipArchive = true): Promise<void> {
    const { world, cluster } = this;
    const end = world.now + SILENCE;
    const operate = async (): Promise<void> => {
      for (const skips of world.random.shuffled([false, maySkipArchive])) {
        await world.sleep(world.random.between(0, SILENCE / 3));
        await this.#expectNoInit(world.random.pick([empty, cluster.ids, [world.random.pick(empty)]]), skips);
      }
    };
    const read = async (id: string): Promise<void> => {
      await world.sleep(world.random.between(SILENCE / 2, SILENCE * 0.75));
      await this.#tryRead(id);
    };
    await Promise.all([operate(), read(world.random.pick(empty))]);
    await world.sleep(Math.max(0, end - world.now));
  }

  /** Each member must be healthy, and serve all writes to a client that knows only its address. */
  async expectAllWrites(): Promise<void> {
    const { world, cluster, production } = this;
    production.stopLoad();
    world.bucket.fault = undefined;
    await production.awaitHealth();
    await production.writeSome(1);
    for (const id of cluster.ids) await world.until(`${id} serves`, () => this.#tryRead(id));
  }

  endpointsOf(ids: readonly string[]): string[] {
    return ids.map((id) => this.cluster.machine(id).address);
  }

  async #expectNoInit(ids: readonly string[], skipsArchive: boolean): Promise<void> {
    const { world } = this;
    const words = ['init', '--timeout', '3000', ...(skipsArchive ? [SKIP_ARCHIVE] : [])];
    const { output } = await raftctl<{ created?: boolean }>({ world, endpoints: this.endpointsOf(ids) }, ...words);
    if (output?.created === true) throw new Violation(`empty cluster: ${words.join(' ')} has created one`);
    world.count(skipsArchive ? 'refused init with the flag' : 'refused init');
  }

  /** A new client accepts any cluster. @returns Whether it has got a state, which then has all acknowledged writes. */
  async #tryRead(id: string): Promise<boolean> {
    const { production, world, cluster } = this;
    const { writes } = production;
    const { now } = world;
    const target = { endpoints: this.endpointsOf([id]), settings: cluster.settings };
    const contents = await production.withClient((client) => attempt(client.read(writes.ids)), target);
    if (contents !== undefined) writes.check(`a read at ${id}`, contents, now);
    return contents !== undefined;
  }
}
