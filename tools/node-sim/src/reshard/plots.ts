// What the operator of a sharded service does in one seed. Each plot ends with the newest release on all hosts.
import type { Replica } from '@lolraft/app/internal';
import { AppError } from '@lolraft/raft-core';
import { insist, statusOf } from '../world/raftctl.js';
import { Violation } from '../world/world.js';
import type { Build, Migration } from './app.js';
import type { Host } from './hosts.js';
import { CALM, kill, move, type Service, settledMap } from './moves.js';
import { KEYS } from './users.js';

/** The length of a padding, in characters. The size limit of a key allows this length, but not twice as much. */
const PADDING = 600_000;

function release({ hosts }: Service, changes: Partial<Build>): Build {
  hosts.releases.push({ ...hosts.newest, ...changes });
  return hosts.newest;
}

/** Takes a step of an operator, during a move with the probability `inMove`. A host may be killed meanwhile. */
async function atSomeMoment(service: Service, step: () => Promise<unknown>, inMove = 0.6): Promise<void> {
  const { world } = service.hosts;
  const { random } = world;
  const lateKill = (): Promise<void> => world.sleep(random.between(0, 1_500)).then(() => kill(service));
  const event = (): Promise<unknown> => Promise.all([step(), random.chance(0.25) && lateKill()]);
  if (random.chance(inMove)) await move(service, { event, stalls: random.chance(0.3) });
  else await service.users.during(event(), CALM);
}

/** Saves a backup under load. Returns the function that loses all hosts, and restores it with the newest release. */
async function saveBackup(service: Service): Promise<() => Promise<void>> {
  const { hosts, users } = service;
  const { world } = hosts;
  const [file, known] = [`${world.folder}/backup`, users.now()];
  await users.during(insist(hosts.cluster, 'snapshot', 'save', file), CALM / 3);
  return async () => {
    world.log('== restore');
    await hosts.restore(file);
    users.returnTo(known);
    await settledMap(service);
  };
}

/**
 * Gives one host a migration that fails in the group of `key`. That host must stay unready, while all keys are served.
 * Returns its id. It has the other shard too if any host has, so the groups then have different migrations.
 */
async function deployFailing(service: Service, key: string, migration: Migration): Promise<string> {
  const { hosts, users } = service;
  const { world, cluster } = hosts;
  const { shards, groups } = await settledMap(service);
  const own = groups[shards.findLast(({ from }) => from <= key)?.group ?? '']?.hosts ?? [];
  const withAll = own.filter((id) => shards.every(({ group }) => groups[group]?.hosts.includes(id)));
  const id = world.random.pick(withAll.length > 0 ? withAll : own);
  const hasTried = (): boolean => {
    const { process, replicas } = cluster.nodes.get(id) as Host;
    const statuses = replicas().map(({ requests }) => process.peek(() => requests.status()));
    return statuses.every(({ upgradeError, migrations = [] }) => upgradeError !== undefined || migrations.length > 0);
  };
  await hosts.restart(id, { ...hosts.newest, migration });
  await users.during(world.until(`${id} tries its migration in each group`, hasTried), CALM);
  const readings = await users.readAll();
  if (readings[KEYS.indexOf(key)]?.migrations !== 0) throw new Violation(`migration count: ${key} must fail`);
  if (cluster.nodes.get(id)?.isReady() === true) throw new Violation(`ready with an unfit build: ${id}`);
  world.count(readings.some(({ migrations }) => migrations > 0) ? 'unequal shards' : 'failed migration');
  return id;
}

/** The migration is corrected under its name, in the service or in a restore of its unequal shards. */
async function correct(service: Service, id: string): Promise<void> {
  const { hosts } = service;
  const { world, newest: old } = hosts;
  if (world.random.chance(0.5)) await hosts.roll(old, [id]);
  if (world.random.chance(0.5)) await move(service);
  const corrected = release(service, { migration: {} });
  if (world.random.chance(0.5)) {
    const restore = await saveBackup(service);
    await restore();
  } else await atSomeMoment(service, () => hosts.roll(corrected, [id]).then(() => hosts.roll(corrected)));
}

export const PLOTS = {
  /** Moves with killed hosts, and perhaps an edit or a restore. */
  async moves(service) {
    const { hosts } = service;
    const { random } = hosts.world;
    await move(service, { event: () => kill(service) });
    if (random.chance(0.2)) await atSomeMoment(service, () => hosts.roll(release(service, {})));
    else if (random.chance(0.4)) {
      let restore: (() => Promise<void>) | undefined;
      await move(service, { event: async () => (restore = await saveBackup(service)) });
      await restore?.();
    } else await move(service);
  },

  /** The first host with a migration starts during a long move. Its rollout may halt there, or be rolled back. */
  async migration(service) {
    const { hosts, users } = service;
    const { world, newest: old } = hosts;
    const [build, id] = [release(service, { migration: {} }), world.random.pick(hosts.members)];
    const deploy = async (): Promise<void> => {
      await hosts.restart(id, build);
      await world.sleep(1_500);
      await users.readAll();
    };
    await move(service, { event: deploy, stalls: true });
    await users.readAll();
    if (world.random.chance(0.3)) await hosts.roll(old, [id]);
    await atSomeMoment(service, () => hosts.roll(build), 0.3);
  },

  async failing(service) {
    const key = service.hosts.world.random.pick(KEYS);
    await correct(service, await deployFailing(service, key, { failsFor: key }));
  },

  /** The correction creates fewer tables than the form that has succeeded in the second shard, which then moves. */
  async otherTables(service) {
    const { hosts, users } = service;
    const id = await deployFailing(service, 'a', { failsFor: 'a', hasNotes: true });
    await hosts.roll(release(service, { migration: {} }), [id]);
    await users.readAll();
    await move(service, { at: 'm' });
    await move(service, { at: 'w' });
    await hosts.roll(hosts.newest);
  },

  /** Neither a command nor a migration may make a key too large to move. */
  async large(service) {
    const { hosts, users } = service;
    const { world, client } = hosts;
    const key = 'x';
    const pad = (length: number): Promise<unknown> => client.commands.pad({ key, length });
    await pad(PADDING);
    await pad(2 * PADDING).catch((error: unknown) => {
      if (!(error instanceof AppError && error.appCode === 'KEY_TOO_LARGE')) throw error;
      world.count('refused large key');
    });
    await users.read(key);
    const id = await deployFailing(service, key, { doublesPadding: true });
    await hosts.roll(release(service, { migration: {} }), [id]);
    await move(service, { at: world.random.pick(['m', 'w']) });
    await hosts.roll(hosts.newest);
  },

  /**
   * A service of 0.4.0 is upgraded, perhaps with a pending `migrate`. One host comes last, so that a rollback is
   * possible until then. Afterwards the code is edited, or a backup of 0.4.0 is restored.
   */
  async upgrade(service) {
    const { hosts } = service;
    const { world, cluster, newest: old } = hosts;
    const { random } = world;
    const restore = random.chance(0.2) ? await saveBackup(service) : undefined;
    const build = release(service, { isReleased: false, version: random.pick([1, 2]) });
    const [last = '', ...others] = random.shuffled(hosts.members);
    const first = { ...build, version: 1 } as const;
    if (restore !== undefined) await restore();
    else if (random.chance(0.25)) await atSomeMoment(service, () => blackout(service, build));
    else {
      if (random.chance(0.3)) {
        await atSomeMoment(service, () => hosts.roll(first, others.slice(0, 2)), 0.3);
        await hosts.roll(old, others.slice(0, 1));
        world.count('rollback');
      }
      // The groups without the last host then have only members that could switch at version 1.
      if (hosts.members.length > 3 && build.version > 1) {
        await hosts.roll(first, others);
        cluster.crash(last);
        await service.users.during(world.sleep(3_000), CALM);
        await hosts.restart(last, build);
        world.count('host down');
      }
      await atSomeMoment(service, () => hosts.roll(build, [...others, last]));
    }
    await awaitSwitch(service);
    if (random.chance(0.5)) await move(service);
    else if (random.chance(0.5)) {
      const migration = random.chance(0.5) ? {} : undefined;
      await awaitEndOfWarning(service);
      await hosts.roll(release(service, { isRandom: true, migration }));
    }
  },

  /** The commands were never deterministic, so the replicas differ until the switch. */
  async dispute(service) {
    const { hosts, users } = service;
    await users.during(hosts.world.sleep(3_000), CALM);
    await atSomeMoment(service, () => blackout(service, release(service, { isReleased: false })));
    await awaitSwitch(service);
    // A group that a merge has emptied is no shard, but may still end its log, and repair its replicas.
    await awaitEndOfWarning(service);
    await awaitEqualReplicas(service);
    hosts.mayDiffer = false;
    await move(service);
  },
} satisfies Record<string, (service: Service) => Promise<void>>;

/** All hosts crash, and return with that build. */
async function blackout({ hosts }: Service, build: Build): Promise<void> {
  const { cluster, members, builds } = hosts;
  for (const id of members) cluster.crash(id);
  for (const id of members) builds.set(id, build);
  cluster.boot();
  await hosts.ready();
}

async function awaitSwitch({ hosts, users }: Service): Promise<void> {
  const haveSwitched = (replicas: Replica[]): boolean => replicas.every(({ machine }) => machine.mode === 'changes');
  await hosts.ready();
  await users.during(hosts.untilEachShard('all shards end their logs of calls', haveSwitched), CALM);
}

/** The manual allows edited code only once `status` no longer names the log of calls, which a restart would replay. */
function awaitEndOfWarning({ hosts: { world, cluster } }: Service): Promise<void> {
  return world.until(
    'status no longer names the log of calls',
    async () => (await statusOf(cluster))?.problems.every(({ kind }) => kind !== 'switch') === true,
  );
}

/** Waits until the replicas of each shard have equal digests. No load may run meanwhile. */
export function awaitEqualReplicas({ hosts }: Service): Promise<void> {
  const areEqual = (replicas: Replica[]): boolean => new Set(replicas.map(({ machine }) => machine.digest)).size === 1;
  return hosts.untilEachShard('the replicas of each shard are equal', areEqual);
}
