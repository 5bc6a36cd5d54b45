import { resetRowCache } from '@lolraft/app/internal';
import { awaitSwitch, fault, rollWithFault, somePoint } from '../changes/rollout.js';
import { create, drill } from '../world/runbooks.js';
import { attempt, Violation, type World } from '../world/world.js';
import { AppFleet, type Node } from './fleet.js';
import { drawMemoryProgram } from './memory-program.js';
import type { Build } from './program.js';
import { drawSqlProgram } from './sql-program.js';
import { times } from './values.js';

const STEPS = 2;
const FILLS = 10;
/** Sizes of the row cache, in characters. The last holds all rows of all nodes. */
const ROW_CACHES = [0, 2_000, 20_000, 4_000_000];

type Action = <S>(fleet: AppFleet<S>, id: string) => Promise<void>;

/** The newest release with further migrations, one for each argument. */
function nextBuild<S>({ newest, program, oracle }: AppFleet<S>, ...areRisky: boolean[]): Build<S> {
  const migrations = [...newest.migrations];
  for (const isRisky of areRisky) {
    const migration = program.drawMigration(oracle.migrations.size, migrations, isRisky);
    oracle.migrations.set(migration.name, migration);
    migrations.push(migration);
  }
  return { version: newest.version, migrations };
}

function release<S>(fleet: AppFleet<S>): Build<S> {
  fleet.releases.push(nextBuild(fleet, ...times(1 + fleet.plan.int(3), () => false)));
  return fleet.newest;
}

/** Each action gets a member, often the leader. */
const ACTIONS: Readonly<Record<string, Action>> = {
  fault,
  deploy: (fleet) => fleet.roll(release(fleet)),
  deployWithFault: (fleet, id) => rollWithFault(fleet, release(fleet), id),

  async rollback(fleet, id) {
    const { newest: old } = fleet;
    await fleet.roll(release(fleet), [id]);
    await fleet.write(id);
    await fleet.roll(old, [id]);
  },

  /** One node gets a migration that may fail, and is rolled back. The user may then correct the migration. */
  async risky(fleet, id) {
    const { newest: old, world, oracle, plan } = fleet;
    const build = nextBuild(fleet, ...(plan.chance(0.5) ? [false, true] : [true]));
    const last = build.migrations.at(-1) as (typeof build.migrations)[number];
    await fleet.restart(id, build);
    if (plan.chance(0.2)) await fault(fleet, id);
    await world.until('the migration ends', () => oracle.applied.has(last.name) || oracle.failed.has(last.name));
    await fleet.roll(old, [id]);
    await fleet.write(id);
    await fleet.audit();
    if (oracle.applied.has(last.name)) {
      fleet.releases.push(build);
      // The new migration may fail on the data of an earlier point, so restores begin here.
      fleet.restoresFrom = oracle.lastIndex;
    } else if (last.corrected !== undefined && plan.chance(0.5)) {
      const corrected = { name: last.name, label: 'corrected', form: last.corrected, intent: last.intent };
      oracle.migrations.set(last.name, corrected);
      fleet.releases.push({ ...build, migrations: [...build.migrations.slice(0, -1), corrected] });
      await fleet.roll(fleet.newest, [id]);
    }
  },
};

/** A seed draws an app, which goes through deploys and faults. Then its last build restores some point. */
export function simulateApps(world: World): Promise<void> {
  const app = world.random.fork();
  resetRowCache(app.pick(ROW_CACHES));
  return world.choose('service', ['memory', 'sqlite']) === 'sqlite'
    ? run(new AppFleet(world, drawSqlProgram(app), true))
    : run(new AppFleet(world, drawMemoryProgram(app), false));
}

async function run<S>(fleet: AppFleet<S>): Promise<void> {
  const { world, cluster, plan } = fleet;
  const names = world.chooseActions(Object.keys(ACTIONS));
  await create(cluster);
  await fleet.ready();
  const [first] = cluster.running;
  await attempt(first?.process.run(() => Promise.all(times(FILLS, () => first.user.write('fill')))));
  if (fleet.newest.isReleased) await endCalls(fleet);
  for (let step = 0; step < STEPS; step++) {
    // Only `risky` can show a careless migration, so it comes more often.
    const name = names.includes('risky') && plan.chance(0.3) ? 'risky' : plan.pick(names);
    const id = (world.random.chance(0.5) ? cluster.findLeader()?.id : undefined) ?? world.random.pick(fleet.members);
    world.log(`== ${name} ${id}`);
    world.count(name);
    await ACTIONS[name]?.(fleet, id);
    await fleet.ready();
    await fleet.write(id);
    await fleet.audit();
  }
  if (plan.chance(0.2)) await deployOtherVersion(fleet, plan.pick(fleet.members));
  if (cluster.settings.backup !== undefined) await restore(fleet);
}

/** Upgrades from 0.4.0, perhaps together with a new version. Later builds keep that version, without `previous`. */
async function endCalls<S>(fleet: AppFleet<S>): Promise<void> {
  const version = fleet.world.random.pick([1, 2]);
  await fleet.roll({ version, hasPrevious: version > 1, migrations: [] });
  await awaitSwitch(fleet);
  fleet.releases[0] = { version, migrations: [] };
}

/** One node gets a build with another version than the data has for good. It must stay unready, and run no call. */
async function deployOtherVersion<S>(fleet: AppFleet<S>, id: string): Promise<void> {
  const { world, cluster, newest, oracle } = fleet;
  const version = newest.version === 1 ? 2 : fleet.plan.pick([1, 3]);
  world.log(`== version ${version} on ${id}`);
  await fleet.restart(id, { ...newest, version, hasPrevious: version > newest.version });
  const { process, group, user, isReady } = cluster.nodes.get(id) as Node<S>;
  const { lastIndex } = oracle;
  await world.until(`${id} catches up`, () => group.consensusState.appliedIndex >= lastIndex);
  await world.sleep(2_500);
  if (isReady()) throw new Violation(`ready with an unfit build: ${id} has version ${version}`);
  if (fleet.members.length === 1 && (await process.run(() => user.write('scan'))))
    throw new Violation(`other version: ${id} runs a command with version ${version}`);
  await fleet.roll(newest, [id]);
  await fleet.write(id);
  await fleet.audit();
  world.count(version > newest.version ? 'higher version' : 'lower version');
}

async function restore<S>(fleet: AppFleet<S>): Promise<void> {
  const { world, cluster, launch } = fleet;
  await world.sleep(1_500);
  const before = await somePoint(fleet);
  cluster.destroy();
  world.log(`== restore before ${before}`);
  fleet.oracle = fleet.oracle.before(before);
  fleet.builds.clear();
  ({ cluster: fleet.cluster } = await drill(cluster, { launch, mayDiffer: false, runsWork: true, before }));
  fleet.members = fleet.cluster.ids;
  await fleet.ready();
  await fleet.write('n1');
  await fleet.audit();
  world.count('restore');
}
