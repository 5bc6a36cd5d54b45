// What machines, networks and the archive do to production.
import { BUCKET_FAULTS } from '../world/bucket.js';
import { HOUR, Violation } from '../world/world.js';
import type { Action, Production } from './production.js';

const CRASHES = 10;

export const FAULTS = {
  /** The power fails during a write, if there is one soon. */
  async crash({ cluster, world }, id) {
    const { disk } = cluster.machine(id).stores;
    disk.crashAtWrite(1, world.random.pick(['before', 'hardState', 'after']), () => cluster.crash(id));
    await world.sleep(world.random.pick([0, 1_000]));
    disk.heal();
    cluster.crash(id);
    await world.sleep(world.random.between(0, 4_000));
    cluster.boot();
  },

  async blackout({ cluster, world }) {
    for (const id of cluster.ids) cluster.crash(id);
    await world.sleep(world.random.between(0, 1_000));
    cluster.boot();
  },

  async cut({ cluster, world }, id) {
    cluster.isolate(id);
    await world.sleep(world.random.between(0, 6_000));
    cluster.heal();
  },

  async pause({ cluster, world }, id) {
    const duration = world.random.between(0, 5_000);
    cluster.machine(id).process?.block(duration);
    await world.sleep(duration);
  },

  async hang({ cluster, world }, id) {
    const { disk } = cluster.machine(id).stores;
    disk.hang();
    await world.sleep(world.random.between(0, 5_000));
    disk.resume();
  },

  /** It lasts into the next actions. */
  archiveFault: async ({ world }) => {
    const { bucket, random } = world;
    const fault = random.pick(BUCKET_FAULTS);
    world.log(`the archive has ${fault}`);
    bucket.fault = fault;
    await world.sleep(random.between(0, 5_000));
    if (random.chance(0.3)) bucket.fault = undefined;
  },
} satisfies Record<string, (target: Pick<Production, 'cluster' | 'world'>, id: string) => Promise<void>>;

/** Only without shards, where no backup is due in the meantime, and the age of the archive needs no date. */
export const LOG_FAULTS = {
  async clock(production, id) {
    const { cluster, world } = production;
    await production.awaitHealth();
    cluster.machine(id).skew = world.random.pick([-2 * HOUR, 2 * HOUR]);
    await world.sleep(world.random.between(0, 6_000));
    cluster.machine(id).skew = 0;
  },

  async crashLoop(production) {
    const { cluster, world } = production;
    await production.settle();
    const { backups } = world.bucket;
    const startedAt = world.now;
    for (let i = 0; i < CRASHES; i++) {
      await FAULTS.blackout(production);
      await production.writeSome(1, 1_000);
    }
    const elapsed = world.now - startedAt;
    const periods = Math.ceil(elapsed / (cluster.settings.backup?.every ?? Infinity));
    const taken = world.bucket.backups - backups;
    // Each period has five backups without a pause. Then the pause is 5 seconds, and doubles.
    if (taken > periods * 5 + Math.log2(1 + elapsed / 5_000))
      throw new Violation(`flooded archive: ${taken} backups for ${CRASHES} crashes`);
  },
} satisfies Record<string, Action>;
