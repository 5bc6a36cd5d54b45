import { randomUUID } from 'node:crypto';
import { nodeId } from '@lolraft/raft-core';
import { insist } from '../world/raftctl.js';
import { attempt, HOUR, Violation, WorldProcess } from '../world/world.js';
import { type Build, upTo } from './app.js';
import { blockingCalls, starvedCalls } from './blocking-calls.js';
import type { Fleet, Node } from './fleet.js';
import { fault, rollWithFault } from './rollout.js';
import type { User } from './user.js';

const SESSION_TTL = 600;

function atLeader(
  { world, cluster }: Fleet,
  what: string,
  call: (group: Node['group']) => Promise<unknown>,
): Promise<void> {
  return world.until(what, async () => {
    const leader = cluster.findLeader();
    return (await attempt(leader?.process.run(() => call(leader.group).then(() => true)))) === true;
  });
}

function withMigrations(build: Build, ...names: string[]): Build {
  return { ...build, migrations: [...build.migrations, ...names] };
}

/** The next release has any of a new command, a new field and migrations, or only other code. */
function release({ world: { random }, newest, releases }: Fleet, names?: string[]): Build {
  const some = ['field', 'rows'].filter(() => random.chance(0.3)).map((kind) => `${kind}${releases.length}`);
  const build = {
    ...withMigrations(newest, ...(names ?? some)),
    commands: newest.commands + random.int(2),
    fields: newest.fields + random.int(2),
  };
  releases.push(build);
  return build;
}

/** Gives one node a build that must stay unready, while the others serve. */
async function deployUnfit(fleet: Fleet, id: string, build: Build): Promise<void> {
  const { world, cluster } = fleet;
  await fleet.restart(id, build);
  const node = cluster.nodes.get(id) as Node;
  const { lastIndex } = fleet.history;
  const hasError = (): boolean =>
    node.group.consensusState.appliedIndex >= lastIndex && node.replica.modes.changes.build.error !== undefined;
  await world.until(`${id} reports its build`, hasError);
  await fleet.write(fleet.members.find((each) => each !== id) as string);
  if (node.isReady()) throw new Violation(`ready with an unfit build: ${id}`);
}

/** Each action gets a member, often the leader. Before and after an action, all members run or are starting. */
export const ACTIONS: Readonly<Record<string, (fleet: Fleet, id: string) => Promise<void>>> = {
  fault,
  deploy: (fleet, id) => rollWithFault(fleet, release(fleet), id),

  /** A rollout stops after its first node. An old build may then start later than the new one. */
  async canary(fleet, id) {
    const { random } = fleet.world;
    await fleet.roll(release(fleet), [id]);
    if (random.chance(0.5)) await fault(fleet, random.pick(fleet.members));
    await fleet.checkLeadership(id);
  },

  /** The only node of a release cannot lead. The older builds must serve, without attempts to hand over to it. */
  async unhealthy(fleet, id) {
    const { world, cluster } = fleet;
    const machine = cluster.machine(id);
    const others = fleet.members.filter((each) => each !== id);
    await fleet.roll(release(fleet, [`rows${fleet.releases.length}`]), [id]);
    const problem = world.random.pick(['clock', 'full disk', 'hanging disk']);
    world.log(`${id}: ${problem}`);
    if (problem === 'clock') machine.skew = -HOUR;
    else if (problem === 'full disk') machine.stores.disk.full = true;
    else machine.stores.disk.hang();
    const { process, user } = cluster.nodes.get(others[0] as string) as Node;
    await world.until(
      'an older build serves',
      async () => (await process.run(() => user.write())) && cluster.findLeader()?.id !== id,
    );
    for (const end = world.now + 6_000; world.now < end; ) {
      if (cluster.findLeader()?.group.consensusState.leadership?.transfer?.target === id && !fleet.hasPriority)
        throw new Violation(`needless transfer: writes wait for ${id}, which cannot lead`);
      await world.sleep(300);
    }
    machine.skew = 0;
    machine.stores.disk.heal();
  },

  /** A release is rolled back, and the tasks that it has created remain. */
  async rollback(fleet, id) {
    const { newest: old, world } = fleet;
    await fleet.roll(release(fleet), world.random.pick([[id], [...fleet.members]]));
    await fleet.write(id);
    await fleet.roll(old);
    await fleet.checkLeadership(id);
  },

  /** The leader crashes between the entries of a migration, and the others take snapshots there. */
  async interrupt(fleet, id) {
    const { world, cluster, history } = fleet;
    const operator = new WorldProcess(world);
    let crashes = world.random.pick([1, 1, 4]);
    const crash = (): void => {
      if (cluster.findLeader()?.id !== id || crashes-- <= 0) return;
      world.count('interrupted migration');
      cluster.crash(id);
      for (const { process, group } of cluster.running) world.spawn(attempt(process.run(() => group.takeSnapshot())));
      cluster.boot([id]);
    };
    history.onEntry = ({ type }) => {
      if ((type === 'fragment' || type.endsWith('Migration')) && world.random.chance(0.4)) operator.input(crash);
    };
    await fleet.roll(release(fleet, [`rows${fleet.releases.length}`, `field${fleet.releases.length}`]), [id]);
    history.onEntry = undefined;
  },

  async branches(fleet, id) {
    const { newest: base, releases } = fleet;
    const [first, second] = [`rows${releases.length}`, `field${releases.length}`];
    await fleet.roll(
      withMigrations(base, second),
      fleet.members.filter((each) => each !== id),
    );
    await deployUnfit(fleet, id, withMigrations(base, first));
    await fleet.roll(release(fleet, [first, second]));
  },

  async failing(fleet, id) {
    await deployUnfit(fleet, id, withMigrations(fleet.newest, 'beforeFailing', 'failing'));
    if (fleet.world.random.chance(0.5)) await fault(fleet, fleet.world.random.pick(fleet.members));
    await fleet.roll(fleet.newest, [id]);
  },

  /** The member returns with its old build. */
  async memberDown(fleet, id) {
    const others = fleet.members.filter((each) => each !== id);
    fleet.cluster.crash(id);
    await fleet.roll(release(fleet), others);
    await fleet.cluster.start(id);
    await fleet.checkLeadership(others[0] as string);
  },

  /** A session expires at the entry of its own command, on whose changes the next commands have run. */
  async expire(fleet) {
    const { world } = fleet;
    const setTtl = (ttl: number): Promise<void> => insist(fleet.cluster, 'tune', `group.sessionTtl=${ttl}`);
    const process = new WorldProcess(world);
    await process.run(async () => {
      const build = fleet.releases[0] as Build;
      const busy = fleet.connect(build);
      const idle = upTo(2).map(() => fleet.connect(build));
      const write = (user: User): Promise<boolean> => user.write({ id: randomUUID(), kind: 'plain' });
      // The clients learn the long TTL here, and so send no keep-alive in time for the short one.
      await Promise.all([busy, ...idle].map(write));
      await setTtl(SESSION_TTL);
      const writeLate = async (user: User, position: number): Promise<void> => {
        await world.sleep(position * 100);
        await write(user);
        await world.sleep(SESSION_TTL);
        await Promise.all([user, busy, busy].map(write));
      };
      await Promise.all([...idle.map(writeLate), world.sleep(SESSION_TTL / 2).then(() => write(busy))]);
      await setTtl(60_000);
    });
    process.kill();
  },

  /** Calls block their nodes, perhaps during a fault. */
  async block(fleet, id) {
    const { world } = fleet;
    const lateFault = (): Promise<void> => world.sleep(world.random.between(0, 6_000)).then(() => fault(fleet, id));
    await Promise.all([blockingCalls(fleet), world.random.chance(0.3) ? lateFault() : undefined]);
  },

  async overload({ cluster }) {
    await Promise.all(cluster.running.map(({ process, user }) => process.run(() => user.burst(8))));
  },

  priority: (fleet, id) =>
    atLeader(fleet, `${id} gets a priority`, (group) =>
      group.changeMembership([{ type: 'prioritize', id: nodeId(id), priority: 1 + fleet.world.random.int(9) }]),
    ),

  /** The new member may be the first with a release, and may need a snapshot. */
  async join(fleet) {
    const { world, cluster } = fleet;
    const id = 'n4';
    if (fleet.members.includes(id)) return;
    if (world.random.chance(0.5)) await atLeader(fleet, 'the log is compacted', (group) => group.compact());
    fleet.builds.set(id, world.random.chance(0.5) ? release(fleet) : fleet.newest);
    fleet.members = [...fleet.members, id];
    cluster.joining.add(id);
    cluster.boot([id]);
    await insist(cluster, 'add', id, cluster.machine(id).address);
  },
};

/** Actions that run only if `--actions` names them. No seed draws them, so that recorded seeds keep their choices. */
export const REQUESTED_ACTIONS: typeof ACTIONS = {
  starve: starvedCalls,

  /** A follower's build differs only by a field. A new command or migration would make its calls wait earlier. */
  async field(fleet) {
    const { newest, releases, cluster, members } = fleet;
    const id = members.find((each) => each !== cluster.findLeader()?.id) as string;
    releases.push({ ...newest, fields: newest.fields + 1 });
    await fleet.roll(fleet.newest, [id]);
    await fleet.checkLeadership(id);
  },
};
