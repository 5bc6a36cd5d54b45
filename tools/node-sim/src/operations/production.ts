import { isDeepStrictEqual } from 'node:util';
import { LockError } from '@lolraft/lock-client';
import type { Client, ClientTarget, Contents, Service } from '../services/service.js';
import { Cluster, type ClusterSettings } from '../world/cluster.js';
import { insist } from '../world/raftctl.js';
import { drill, followAdvice, verifyArchive } from '../world/runbooks.js';
import { attempt, Violation, type World, WorldProcess } from '../world/world.js';
import { Writes } from './writes.js';

/** The cluster that an operator keeps running through all disasters, with its load. */
export class Production {
  readonly world: World;
  readonly service: Service;
  readonly writes = new Writes();
  cluster: Cluster;
  /** The time up to which the archive has all writes, as `status` has said. Negative before the first backup. */
  archivedAt = -1;
  #load: WorldProcess | undefined;

  constructor(world: World, service: Service, backup: ClusterSettings['backup']) {
    const { random } = world;
    const network = { delayMax: random.pick([1, 20]), loss: random.pick([0, 0, 0.01]), dialMin: 20, dialMax: 200 };
    const bootstrap = random.pick(['manual', 'manual', 'auto'] as const);
    world.latency = network.delayMax;
    this.world = world;
    this.service = service;
    this.cluster = new Cluster(
      world,
      { name: 'shop', domain: 'shop', size: 3, bootstrap, network, backup },
      service.launch,
    );
  }

  /** Uses a client in a process of its own. */
  async withClient<T>(use: (client: Client) => T | Promise<T>, target: ClientTarget = this.cluster): Promise<T> {
    const process = new WorldProcess(this.world);
    return await process.run(() => use(this.service.connect(target))).finally(() => process.kill());
  }

  /** Makes one write, and returns whether it was acknowledged. */
  async write(client: Client, id = this.writes.begin()): Promise<boolean> {
    const value = await attempt(client.write(id)).catch((error: unknown) => {
      if (!(error instanceof LockError)) throw error;
    });
    this.world.log(`write ${id}: ${String(value)}`);
    if (value !== undefined) this.writes.acknowledged(id, value, this.world.now);
    return value !== undefined;
  }

  /** @param pause milliseconds after each write. */
  writeSome(count: number, pause = 0): Promise<void> {
    return this.withClient(async (client) => {
      for (let i = 0; i < count; i++) {
        await this.world.until('a write succeeds', () => this.write(client));
        await this.world.sleep(pause);
      }
    });
  }

  read(cluster = this.cluster): Promise<Contents> {
    return this.withClient(async (client) => {
      let contents: Contents | undefined;
      await this.world.until(
        `${cluster.label} serves reads`,
        async () => (contents = await attempt(client.read(this.writes.ids))) !== undefined,
      );
      return contents as Contents;
    }, cluster);
  }

  startLoad(): void {
    if (this.#load !== undefined) return;
    const { world, writes } = this;
    const use = async (client: Client): Promise<void> => {
      for (;;) {
        await this.write(client);
        const { now } = world;
        const contents = world.random.chance(0.1) ? await attempt(client.read(writes.ids)) : undefined;
        if (contents !== undefined) writes.check('a read', contents, now);
        await world.sleep(world.random.between(0, 2_500));
      }
    };
    this.#load = new WorldProcess(world);
    this.#load.input(() => world.spawn(use(this.service.connect(this.cluster))));
  }

  stopLoad(): void {
    this.#load?.kill();
    this.#load = undefined;
  }

  /** Waits until `status` has no error. The archive may still fail. */
  async awaitHealth(): Promise<void> {
    await this.world.until('all members start', () => this.cluster.nodes.size === this.cluster.ids.length);
    await insist(this.cluster, 'status');
  }

  /** Ends the load and the faults, and waits until the archive has all writes. */
  async settle(): Promise<void> {
    const { world } = this;
    const { now } = world;
    this.stopLoad();
    world.bucket.fault = undefined;
    await followAdvice(this.cluster);
    this.archivedAt = now;
  }

  /** Restarts the members one by one. */
  async roll(): Promise<void> {
    const { cluster, world } = this;
    for (const id of world.random.shuffled(cluster.ids)) {
      await cluster.stop(id);
      await cluster.start(id);
      await world.sleep(world.random.between(0, 1_500));
    }
  }

  /** Restores the archive beside production, audits the copy, and returns what it had. */
  async readArchive(at?: string): Promise<{ readonly contents: Contents; readonly hasConsent: boolean }> {
    const { launch, mayDiffer } = this.service;
    const { cluster, hasConsent } = await drill(this.cluster, { launch, mayDiffer, at, runsWork: true });
    const contents = await this.read(cluster);
    await this.withClient((client) => client.audit?.(), cluster);
    cluster.destroy();
    return { contents, hasConsent };
  }

  /** If no alarm is raised, the running code restores the newest entry. */
  async checkArchive(): Promise<void> {
    await this.settle();
    await verifyArchive(this.cluster);
    const served = await this.read();
    this.writes.check('production', served, Infinity);
    const { contents, hasConsent } = await this.readArchive();
    this.writes.check('the restore', contents, Infinity, hasConsent);
    if (!hasConsent && !isDeepStrictEqual(contents, served))
      throw new Violation('changed state: the restore differs from production');
  }
}

/** An action gets a member that runs. Afterwards all members run, or are starting. */
export type Action = (production: Production, id: string) => Promise<void>;
