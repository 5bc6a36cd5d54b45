import { waitFor } from '@lolraft/raft-core/internal';
import { ACTIONS, flipBit, heal, restart, retryRejected } from './actions.js';
import { ELECTION_TIMEOUT, hasStopped, type Node, rowsOf, statusOf } from './cluster.js';
import { Violation, type World } from '../world/world.js';
import { checkArchive, checkDisputedArchive } from './archive.js';
import { Run } from './run.js';

const STEPS = 10;
/** In the path of a snapshot: the store of the backup before the switch, and that of a state before its repair. */
const [BACKUP, REPLACED] = [`/${'0'.repeat(31)}1/`, `/${'0'.repeat(32)}/`];

/** An app with a log of calls goes through deploys, faults and repairs, while its replicas may differ. */
export async function simulateReplicas(world: World): Promise<void> {
  const run = new Run(world);
  await run.cluster.startAll();
  await run.until(
    'all nodes are connected',
    () => run.cluster.findLeader()?.group.consensusState.peerBuilds.size === run.cluster.ids.length - 1,
  );
  run.book(3000);
  await waitFor(run.clock, ELECTION_TIMEOUT / 4);
  await disturb(run, world.chooseActions(Object.keys(ACTIONS)));
  await checkDisputedArchive(run);
  await recover(run);
  await checkArchive(run);
}

async function disturb(run: Run, names: readonly string[]): Promise<void> {
  const { random, clock } = run;
  for (let step = 0; step < STEPS; step++) {
    if (run.cluster.running.length === 0 || random.int(3) === 0) await heal(run);
    run.book();
    // The short pauses end around a mark or a report.
    await waitFor(clock, random.int(random.pick([30, 130, 2 * ELECTION_TIMEOUT])));
    await run.check();
    const name = random.pick(names);
    const node = (random.int(4) === 0 && run.cluster.findLeader()) || random.pick(run.cluster.running);
    if (run.fault === 'bit flips' && random.int(4) === 0) flipBit(run, random.pick(run.cluster.running));
    run.log(`== ${name} ${node.id}`);
    await ACTIONS[name]?.(run, node);
  }
}

/** Ends all faults, and deploys correct code. One `keep` at most, or the switch, must then heal the cluster. */
async function recover(run: Run): Promise<void> {
  const { cluster } = run;
  await heal(run);
  run.release = { ...run.release, mistake: undefined };
  for (const node of cluster.running) {
    const { version, mistake } = node.build;
    if (mistake !== undefined || version < run.release.version) await restart(run, node, run.release);
  }
  await run.endCalls();
  run.clocks.correct();
  run.handlers.nextError = undefined;
  const correctedAt = run.clocks.trueDate;
  await settle(run);
  const ends = run.world.choose('log', ['calls', 'switch']) === 'switch';
  const isLeftToSwitch = ends && cluster.ledger.disputedAt !== undefined && !run.members.some(hasStopped);
  if (!isLeftToSwitch && run.members.some(hasAlarm)) await keepOne(run);
  if (ends) await switchToChanges(run);
  await run.until('the upgrade, the timers and the effects end', async () => {
    const leader = cluster.findLeader();
    const { version, timers, effects, failures } = leader?.process.peek(() => leader.replica.requests.status()) ?? {};
    if ((failures ?? 0) > 0) await retryRejected(run);
    return version === run.release.version && timers === 0 && effects === 0 && failures === 0 && isCaughtUp(run);
  });
  const isCronOnTime = ({ handlers, clocks } = run): boolean =>
    handlers.cronDate >= correctedAt && handlers.cronDate <= clocks.trueDate;
  if (run.isBusy) await run.until('the cron job runs on time', () => isCronOnTime() && isCaughtUp(run), 100);
  await run.check();
  for (const node of run.members) {
    const rows = rowsOf(node);
    if (hasAlarm(node) || rows.join() !== rowsOf(run.members[0] as Node).join())
      throw new Violation(`not repaired: ${node.id}`);
    for (const [id, , , fired] of rows)
      if ((run.timed.has(id) && (fired !== 1 || !run.handlers.keys.has(id))) || !run.handlers.hasDelivered(id))
        throw new Violation(`lost task: booking ${id}`);
  }
  // The limit is shorter than the interval of audits, which would hide a missed change.
  await run.until('each watch has the latest result', () => run.areWatchesCurrent, 20);
}

function isCaughtUp({ cluster, members }: Run): boolean {
  const last = cluster.findLeader()?.group.consensusState.log.lastIndex;
  return (
    last !== undefined &&
    members.every((node) => node.group.consensusState[hasStopped(node) ? 'commitIndex' : 'appliedIndex'] === last)
  );
}

const hasAlarm = (node: Node): boolean => statusOf(node).divergence !== undefined;

const isVoter = ({ id, group }: Node): boolean =>
  group.consensusState.configuration.voters.some((each) => each.id === id);

/** Waits until a voter that matches the log leads, if there is one, and until a last write is compared. */
async function settle(run: Run): Promise<void> {
  const serves = (): boolean =>
    isCaughtUp(run) && (!hasStopped(run.cluster.findLeader() as Node) || run.members.filter(isVoter).every(hasStopped));
  await run.until('a matching voter leads', serves);
  run.book();
  await run.endCalls();
  await waitFor(run.clock, 2 * ELECTION_TIMEOUT);
  await run.until('a matching voter leads', serves);
}

/** Upgrades all nodes. The switch must end a dispute without an operator, even if the code stays nondeterministic. */
async function switchToChanges(run: Run): Promise<void> {
  const { cluster, world } = run;
  const isDisputed = cluster.ledger.disputedAt !== undefined;
  const before = new Map(run.members.map((node) => [node.id, rowsOf(node)]));
  world.count(new Set([...before.values()].map(String)).size > 1 ? 'switch of differing replicas' : 'switch');
  run.hasKept ||= isDisputed;
  const isRandom = run.fault === 'random' && isDisputed && run.release.version === 1;
  run.release = { ...run.release, endsCalls: true, mistake: isRandom ? 'random' : undefined };
  for (const node of run.random.shuffled(cluster.running)) await restart(run, node, run.release);
  const haveSwitched = (): boolean => run.members.every(({ replica }) => replica.machine.mode === 'changes');
  await run.until('the log of calls ends', () => isCaughtUp(run) && haveSwitched());
  await run.until('the switch ends the dispute', () => isCaughtUp(run) && !run.members.some(hasAlarm), 100);
  for (const node of run.members) {
    const prices = new Map(rowsOf(node).map(([id, price]) => [id, price]));
    const isReplaced = isDisputed && before.get(node.id)?.some(([id, price]) => prices.get(id) !== price) === true;
    const paths = [...node.process.machine.stores.bucket.whole.keys()];
    for (const store of isReplaced ? [BACKUP, REPLACED] : [BACKUP])
      if (!paths.some((path) => path.includes(store)))
        throw new Violation(`lost state: ${node.id} has not saved its own`);
    if (isReplaced) world.count('replaced state');
  }
  run.book();
  await run.endCalls();
}

async function keepOne(run: Run): Promise<void> {
  const kept = run.random.pick(run.members.filter(isVoter));
  const before = rowsOf(kept);
  const isInRepair = statusOf(kept).divergence?.message.includes('until it has the snapshot') === true;
  await run.keep(kept);
  await waitFor(run.clock, ELECTION_TIMEOUT / 2);
  await run.until('all nodes get the kept state', () => isCaughtUp(run) && !run.members.some(hasStopped));
  const prices = new Map(rowsOf(kept).map(([id, price]) => [id, price]));
  if (!isInRepair && before.some(([id, price]) => prices.get(id) !== price))
    throw new Violation(`lost state: ${kept.id} was kept`);
}
