import { waitFor } from '@lolraft/raft-core';
import { ACTIONS, flipBit, heal, restart, retryRejected } from './actions.js';
import { ELECTION_TIMEOUT, hasStopped, type Node, rowsOf } from './cluster.js';
import { Violation } from './ledger.js';
import { Run, type RunOptions } from './run.js';

const STEPS = 10;

/** Runs one seed. The trace says what has happened. */
export async function simulate(options: RunOptions): Promise<{ trace: readonly string[]; failure?: Error }> {
  const run = new Run(options);
  try {
    await run.cluster.start(undefined, run.release);
    await run.until(
      'all nodes are connected',
      () => run.cluster.findLeader()?.group.consensusState.peerBuilds.size === run.cluster.ids.length - 1,
    );
    // The first timer raises the cluster version, which needs all members.
    run.book(3000);
    await waitFor(run.clock, ELECTION_TIMEOUT / 4);
    await disturb(run, options.actions ?? Object.keys(ACTIONS));
    await recover(run);
    return { trace: run.trace };
  } catch (error) {
    for (const { id, group } of run.cluster.running) {
      const { role, commitIndex, appliedIndex, snapshotIndex, divergence } = group.status();
      run.log(
        `${id}: ${role}, commit ${commitIndex}, applied ${appliedIndex}, snapshot ${snapshotIndex}, stopped: ${String(divergence?.repairing)}`,
      );
    }
    return { trace: run.trace, failure: error as Error };
  } finally {
    await run.cluster.close();
  }
}

async function disturb(run: Run, names: readonly string[]): Promise<void> {
  const { random, clock } = run;
  // With a few kinds of action, each meets the others more often.
  const chosen = random.shuffled(names).slice(0, random.between(3, 8));
  for (let step = 0; step < STEPS; step++) {
    if (run.cluster.running.length === 0 || random.below(3) === 0) await heal(run);
    run.book();
    // The short pauses end around a mark or a report.
    await waitFor(clock, random.below(random.pick([30, 130, 2 * ELECTION_TIMEOUT])));
    await run.check();
    const name = random.pick(chosen);
    const node = (random.below(4) === 0 && run.cluster.findLeader()) || random.pick(run.cluster.running);
    if (run.fault === 'bit flips' && random.below(4) === 0) flipBit(run, random.pick(run.cluster.running));
    run.log(`${name} ${node.id}`);
    await ACTIONS[name]?.(run, node);
  }
}

/** Ends all faults, and deploys correct code. The cluster must then become healthy, by one `keep` at most. */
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
  if (run.members.some(({ group }) => group.status().divergence !== undefined)) await keepOne(run);
  await run.until('the upgrade, the timers and the effects end', async () => {
    const { version, timers, effects, failures } = cluster.findLeader()?.replica.requests.status() ?? {};
    if ((failures ?? 0) > 0) await retryRejected(run);
    return version === run.release.version && timers === 0 && effects === 0 && failures === 0 && isCaughtUp(run);
  });
  const isCronOnTime = ({ handlers, clocks } = run): boolean =>
    handlers.cronDate >= correctedAt && handlers.cronDate <= clocks.trueDate;
  if (run.isBusy) await run.until('the cron job runs on time', () => isCronOnTime() && isCaughtUp(run), 100);
  await run.check();
  for (const node of run.members) {
    const rows = rowsOf(node);
    if (node.group.status().divergence !== undefined || rows.join() !== rowsOf(run.members[0] as Node).join())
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

async function keepOne(run: Run): Promise<void> {
  const kept = run.random.pick(run.members.filter(isVoter));
  const before = rowsOf(kept);
  const isInRepair = kept.group.status().divergence?.message.includes('until it has the snapshot') === true;
  await run.keep(kept);
  await waitFor(run.clock, ELECTION_TIMEOUT / 2);
  await run.until('all nodes get the kept state', () => isCaughtUp(run) && !run.members.some(hasStopped));
  const prices = new Map(rowsOf(kept).map(([id, price]) => [id, price]));
  if (!isInRepair && before.some(([id, price]) => prices.get(id) !== price))
    throw new Violation(`lost state: ${kept.id} was kept`);
}
