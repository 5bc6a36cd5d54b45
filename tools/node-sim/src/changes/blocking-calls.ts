import { randomUUID } from 'node:crypto';
import { reliableWorlds } from '../world/watchdog-thread.js';
import { attempt, Violation, WorldProcess } from '../world/world.js';
import type { Build, Input } from './app.js';
import type { Block } from './blocking.js';
import type { Fleet, Node } from './fleet.js';
import type { User } from './user.js';

const CALLS = 3;
/** The timeout of a call, in milliseconds. It outlasts a block and an election, so that the call is retried. */
const TIMEOUT = 12_000;
/**
 * How long a call blocks, in milliseconds. The limits are 300, and 1,000 for a query. A notice takes at least 500, and
 * an election 1,000 to 2,000.
 */
const DURATIONS = [100, 400, 700, 700, 1_400, 2_500, 2_500, 4_000, Infinity];
/** Milliseconds after which a fault that has begun with this action is over. */
const FAULTS_END = 13_000;

/** Makes some calls block their nodes, while other calls of the same functions do not. Restarts ended processes. */
export async function blockingCalls(fleet: Fleet): Promise<void> {
  const { world, cluster, blocking } = fleet;
  const calmAt = world.now + FAULTS_END;
  let isSupervised = true;
  const supervise = async (): Promise<void> => {
    while (isSupervised) {
      cluster.boot(fleet.members);
      await world.sleep(world.random.between(100, 1_500));
    }
  };
  world.spawn(supervise());
  for (let i = 0; i < CALLS; i++) {
    const client = new WorldProcess(world);
    await (world.random.chance(0.35) ? loseResponse(fleet, client) : blockOnce(fleet, client));
    client.kill();
  }
  blocking.plans.clear();
  await world.until('the blocking calls end', () =>
    fleet.members.every((id) => cluster.nodes.get(id)?.process.blocked === false),
  );
  isSupervised = false;
  // Odd seeds skip the wait and the loop, so that their next action follows these calls at once.
  if (world.options.seed % 2 !== 0) return;
  await world.sleep(Math.max(0, calmAt - world.now));
  await loopWithoutFaults(fleet);
}

/** A node gets no processor during a call of each kind. No such call may be refused or fail, and no timer be lost. */
export async function starvedCalls(fleet: Fleet): Promise<void> {
  const { world, blocking } = fleet;
  const client = new WorldProcess(world);
  const user = await client.run(async () => connect(fleet));
  for (const kind of ['command', 'schema', 'timer', 'query'] as const) {
    const milliseconds = world.random.between(600, 8_000);
    const call = plan(fleet, { kind, milliseconds, waits: true, isStarved: true });
    await client.run(async () => {
      await (kind === 'query' ? user.lookUp(call.id, TIMEOUT) : user.write(call, { timeout: TIMEOUT }));
    });
    // A timer is due within two seconds.
    await world.sleep(2_000 + milliseconds);
  }
  blocking.plans.clear();
  client.kill();
}

/** Without faults, an endless loop over the state fails, and costs no election, no process and no other write. */
async function loopWithoutFaults(fleet: Fleet): Promise<void> {
  const { world, cluster, history, blocking } = fleet;
  const client = new WorldProcess(world);
  // The load has loops of its own, which would add to the block.
  fleet.hasLoad = false;
  await world.sleep(TIMEOUT);
  await fleet.checkLeadership(world.random.pick(fleet.members));
  fleet.hasLoad = false;
  reliableWorlds.add(world);
  const nodes = cluster.running;
  const termNow = (): number => Math.max(...nodes.map(({ group }) => group.consensusState.term));
  const term = termNow();
  const user = await client.run(async () => connect(fleet));
  for (const kind of ['command', 'query'] as const) {
    const call = plan(fleet, { kind, milliseconds: Infinity, waits: false, usesState: true });
    const options = { timeout: TIMEOUT };
    const [hasWritten] = await client.run(() =>
      Promise.all([user.write(), kind === 'query' ? user.lookUp(call.id, TIMEOUT) : user.write(call, options)]),
    );
    // An election that the block has caused needs time too.
    await world.sleep(3_000);
    const what = `an endless ${kind} that uses its state`;
    if (!history.slow.has(call.id)) throw new Violation(`no progress: ${what} has not run`);
    if (nodes.some(({ process }) => !process.alive)) throw new Violation(`needless end: ${what} has ended a process`);
    if (termNow() !== term) throw new Violation(`needless election: after ${what}`);
    if (!hasWritten) throw new Violation(`needless failure: of a write beside ${what}`);
    world.count(`endless ${kind} without an election`);
  }
  blocking.plans.clear();
  reliableWorlds.delete(world);
  fleet.hasLoad = true;
  client.kill();
}

function plan({ blocking }: Fleet, block: Block): Input {
  const id = randomUUID().slice(-12);
  blocking.plans.set(id, block);
  return { id, kind: block.kind === 'timer' || Math.random() < 0.5 ? 'tasks' : 'plain' };
}

async function blockOnce(fleet: Fleet, client: WorldProcess): Promise<void> {
  const { world, cluster } = fleet;
  const { random } = world;
  const kind = random.pick(['command', 'command', 'schema', 'timer', 'query', 'query'] as const);
  const milliseconds = random.pick(DURATIONS) * random.between(0.9, 1.1);
  const call = plan(fleet, { kind, milliseconds, waits: milliseconds < Infinity && random.chance(0.4) });
  const options = { timeout: TIMEOUT, ...(random.chance(0.3) && { idempotencyKey: call.id }) };
  const use = async (user: User): Promise<void> => {
    if (kind !== 'query') await user.write(call, options);
    else if (random.chance(0.5)) await user.lookUp(call.id, TIMEOUT);
    else await user.watchLookUp(call.id, TIMEOUT / 3);
    // A timer is due within two seconds, and may then block one leader after the other.
    if (kind === 'timer') await world.sleep(2_000 + Math.min(milliseconds, 3_000));
    if (kind === 'query') await user.lookUp(call.id, TIMEOUT);
    else if ('idempotencyKey' in options) await user.write(call, options);
    await Promise.all([user.write(), user.lookUp(randomUUID(), TIMEOUT)]);
  };
  const node = random.chance(0.5) ? cluster.nodes.get(random.pick(fleet.members)) : undefined;
  await attempt(node?.process.run(() => use(node.user)) ?? client.run(() => use(connect(fleet))));
}

/** A slow call passes and commits, but its response is lost. So its retry reaches a member that has the notice. */
async function loseResponse(fleet: Fleet, client: WorldProcess): Promise<void> {
  const { world, cluster, history } = fleet;
  const { random } = world;
  const kind = random.pick(['command', 'schema', 'schema'] as const);
  const call = plan(fleet, { kind, milliseconds: random.between(550, 900), waits: true });
  const options = { timeout: TIMEOUT, ...(random.chance(0.3) && { idempotencyKey: call.id }) };
  const user = await client.run(async () => connect(fleet));
  // The client opens its session.
  await client.run(() => user.write());
  const stale = random.chance(0.5) ? cluster.findLeader() : undefined;
  const release = stale && keepLeading(fleet, stale);
  const reach = (isReached: (id: string) => boolean): void => {
    client.cuts.clear();
    for (const { id, address } of cluster.machines) if (!isReached(id)) client.cuts.add(address);
  };
  reach((id) => id !== stale?.id);
  let losses = 0;
  history.onRow = ({ input }) => {
    const leader = cluster.findLeader();
    if (input.id !== call.id || leader === undefined) return;
    losses++;
    reach((id) => (stale === undefined ? id !== leader.id : id === stale.id));
    client.input(() => {
      if (stale === undefined) cluster.crash(leader.id);
      setTimeout(() => client.cuts.clear(), stale === undefined ? 500 : 3_000);
    });
  };
  const hasResult = await client.run(() => user.write(call, options));
  history.onRow = undefined;
  release?.();
  if (hasResult && losses > 0) world.count(`retried commit, ${stale === undefined ? 'new' : 'stale'} leader`);
}

/**
 * The others replace this leader, which does not notice it, because its monotonic clock nearly stands. It lacks their
 * entries, so it cannot know whether a call has committed. Notices still reach it. Returns what ends that.
 */
function keepLeading({ cluster }: Fleet, { process }: Node): () => void {
  const own = process.machine.index;
  for (const { index } of cluster.machines) {
    cluster.network.cut(own, index);
    cluster.network.cut(index, own);
  }
  process.clock.setRate(0.01);
  return () => {
    process.clock.setRate(1);
    cluster.heal();
  };
}

function connect(fleet: Fleet): User {
  return fleet.connect(fleet.releases[0] as Build);
}
