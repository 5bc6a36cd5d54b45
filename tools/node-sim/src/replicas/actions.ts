// What operators and machines do to a cluster. A new feature of apps adds its action here.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { PermanentError, RetryAfterError } from '@lolraft/app';
import { Transaction } from '@lolraft/app/internal';
import { nodeId } from '@lolraft/raft-core';
import { waitFor } from '@lolraft/raft-core/internal';
import { MAX_NODES } from '../world/cluster.js';
import { attempt, Violation } from '../world/world.js';
import { type Build, ORDERED } from './app.js';
import { POLL_INTERVAL } from './clocks.js';
import { ELECTION_TIMEOUT, hasStopped, type Node, Replicas, statusOf } from './cluster.js';
import { CALL, type Run } from './run.js';

/** Clock offsets, in milliseconds. A clock with the smallest ones still counts as right. */
const SKEWS = [-7_200_000, -10_000, -500, 500, 5_000, 7_200_000];

/** The release, or a build of it with changed code. */
function someBuild({ release, fault, random }: Run): Build {
  const isChanged = (fault === 'price' || fault === 'fails') && random.int(3) > 0;
  return { ...release, isExtended: random.int(2) === 0, ...(isChanged && { mistake: fault }) };
}

/** Runs a stop or a transfer, which resolves with whether it has succeeded. In a healthy cluster no effect repeats. */
async function handOver(run: Run, node: Node, call: () => Promise<boolean>): Promise<boolean> {
  const { term } = node.group.consensusState;
  // A leader that doubts its clock stores no result.
  const isHealthy = (): boolean => run.isHealthy && run.clocks.areRightFor(POLL_INTERVAL);
  const mustDrain = isHealthy() && run.cluster.findLeader() === node;
  const hasSucceeded = await call();
  if (hasSucceeded && mustDrain && isHealthy()) run.handlers.handedOver(node, term);
  return hasSucceeded;
}

/** A graceful restart. A node that serves with an alarm must keep its state. */
export async function restart(run: Run, node: Node, build: Build): Promise<void> {
  const { id } = node;
  const { cluster } = run;
  const { appliedIndex } = statusOf(node);
  const isDisputed = appliedIndex >= (cluster.ledger.disputedAt ?? Infinity) && !run.hasKept;
  const rows = isDisputed && statusOf(node).divergence !== undefined ? await run.read(node) : undefined;
  run.log(`${id} restarts with ${JSON.stringify(build)}`);
  const stop = (): Promise<boolean> => {
    run.handlers.stopping.add(node);
    return node.close().then(() => true);
  };
  await handOver(run, node, () => node.process.run(stop));
  await cluster.restart(id, build);
  if (rows === undefined) return;
  await waitFor(run.clock, 10);
  const next = cluster.node(id);
  const prices = new Map(((await run.read(next)) ?? rows).map(([booking, price]) => [booking, price]));
  // The node may have caught up from a peer's snapshot, which it can record before the first read.
  const isCopy = (next.group.consensusState.copiedAt ?? 0) > appliedIndex;
  if (!isCopy && rows.some(([booking, price]) => prices.get(booking) !== price))
    throw new Violation(`lost state: the restart of ${id} in a dispute has changed its rows`);
}

export async function heal(run: Run): Promise<void> {
  const { cluster } = run;
  cluster.heal();
  run.cutOff.clear();
  for (const id of cluster.builds.keys()) if (!cluster.nodes.has(id)) await cluster.restart(id);
}

function cut(run: Run, node: Node): void {
  run.cutOff.add(node.id);
  run.clocks.observe();
  run.cluster.isolate(node.id);
}

/** Usually corrects the other clocks, because most promises hold only while a minority is wrong. */
function setClock({ clocks, random }: Run, { id }: Node): void {
  if (random.int(4) > 0) clocks.correct();
  clocks.set(id, random.pick(SKEWS));
}

/** Retries the ordered effects whose handler has given up. */
export async function retryRejected(run: Run): Promise<void> {
  await using client = run.client();
  const page = await attempt(client.tasks({ state: 'failed' }, CALL));
  for (const { key, error } of page?.tasks ?? []) if (error === 'rejected') await attempt(client.retry(key, CALL));
}

async function saveBackup({ group }: Node): Promise<Uint8Array[]> {
  const pieces: Uint8Array[] = [];
  await group.takeSnapshot();
  for await (const { bytes } of group.readSnapshot(new AbortController().signal)) pieces.push(Buffer.from(bytes));
  return pieces;
}

/** Waits for a call for one election timeout at most, because a snapshot may wait until a majority is back. */
function briefly<T>({ clock }: Run, { process }: Node, call: () => Promise<T>): Promise<T | undefined> {
  return Promise.race([attempt(process.run(call)), waitFor(clock, ELECTION_TIMEOUT).then(() => undefined)]);
}

function atLeader<T>({ cluster }: Run, call: (group: Node['group']) => Promise<T>): Promise<T | undefined> {
  const leader = cluster.findLeader();
  return attempt(leader?.process.run(() => call(leader.group)));
}

/** Each action gets a node that runs. */
export const ACTIONS: Readonly<Record<string, (run: Run, node: Node) => unknown>> = {
  heal,
  cut,
  deploy: (run, node) => restart(run, node, someBuild(run)),
  rollback: (run, node) => restart(run, node, { ...run.release, version: 1 }),
  crash: (run, { id }) => run.cluster.restart(id, someBuild(run)),
  stop: (run, { id }) => run.cluster.crash(id),
  snapshot: (run, node) => briefly(run, node, () => node.group.takeSnapshot()),
  clock: setClock,
  correct: ({ clocks }) => clocks.correct(),
  reject: ({ handlers }) => (handlers.nextError = new PermanentError('rejected')),
  postpone: ({ handlers }) => (handlers.nextError = new RetryAfterError('busy', 3_000)),

  /** A clock jumps while its node leads, is cut off or starts, or while a peer is down. It then must not lead. */
  async jump(run, node) {
    const { cluster, clocks, random } = run;
    const target = cluster.findLeader() ?? node;
    const when = random.pick(['leading', 'leading', 'cut off', 'starting', 'a peer is down']);
    run.log(`${target.id}: ${when}`);
    if (when === 'cut off') cut(run, target);
    const peer = cluster.running.find((each) => each !== target);
    if (when === 'a peer is down' && peer !== undefined) cluster.crash(peer.id);
    setClock(run, target);
    if (when === 'starting') await cluster.restart(target.id);
    // In an idle log, no recent date hides a clock that is behind.
    if (when === 'a peer is down') await waitFor(run.clock, random.pick([0, 3_000]));
    run.book(4_000);
    if (when === 'a peer is down') await waitFor(run.clock, ELECTION_TIMEOUT).then(() => heal(run));
    const isOver = (): boolean => !clocks.isWrong(cluster.findLeader()?.id ?? '') || !clocks.hasRightMajority;
    await run.until('a leader with a wrong clock hands over', isOver, (2 * POLL_INTERVAL) / ELECTION_TIMEOUT);
  },

  /** No two clocks agree, and commands continue. */
  async disagree(run) {
    const { cluster, clocks, random } = run;
    const skews = random.shuffled([0, ...SKEWS.filter((skew) => Math.abs(skew) > 500)]);
    for (const id of cluster.builds.keys()) clocks.set(id, skews.pop() ?? 0);
    const books = async (): Promise<boolean> => {
      run.book();
      await run.endCalls();
      return cluster.ledger.results.some(({ id }) => id === run.bookings);
    };
    await run.until('commands continue without agreeing clocks', () => !run.isHealthy || books(), 100);
  },

  async retry(run) {
    await using client = run.client();
    run.handlers.hasRetried = true;
    await attempt(client.retry({ name: run.random.pick(ORDERED) }, CALL));
  },

  /** Drops an ordered effect, which may have failed, be blocked, or run. */
  async drop(run) {
    const { handlers, random } = run;
    await using client = run.client();
    const { tasks = [] } = (await attempt(client.tasks({ name: random.pick(ORDERED) }, CALL))) ?? {};
    if (tasks.length === 0) return;
    const { key, name, input } = tasks.find(({ attempts }) => attempts > 0) ?? random.pick(tasks);
    handlers.mayDrop(name, input);
    if (await attempt(client.drop(key, CALL).then(() => true))) handlers.history.ended.set(key, 'its drop');
  },

  /** Restarts the nodes one by one under load, without waiting for readiness. */
  async rollout(run) {
    const build = someBuild(run);
    for (const node of run.random.shuffled(run.cluster.running)) {
      await restart(run, node, build);
      run.book();
      await waitFor(run.clock, run.random.int(ELECTION_TIMEOUT));
    }
  },

  upgrade(run, node) {
    run.release = { ...run.release, version: 2 };
    return ACTIONS['rollout']?.(run, node);
  },

  /** Compacts the logs of most nodes. */
  async compact(run) {
    for (const each of run.cluster.running)
      if (run.random.int(4) > 0) await briefly(run, each, () => each.group.compact());
  },

  async transfer(run, { id }) {
    const { ledger } = run.cluster;
    const leader = run.cluster.findLeader();
    if (leader === undefined) return;
    const { term, leadership } = leader.group.consensusState;
    const isHealthy =
      run.isHealthy && [...(leadership?.peers.values() ?? [])].every(({ state }) => state === 'replicate');
    const transfer = async (): Promise<boolean> =>
      (await atLeader(run, (group) => group.transferLeadership(nodeId(id), CALL))) !== undefined;
    // A transfer to the present leader succeeds, but hands nothing over.
    if (id === leader.id) {
      await transfer();
      return;
    }
    if (!(await handOver(run, leader, transfer)) || !isHealthy) return;
    const open = ledger.results.find(
      (each) => each.term === term && each.index > ledger.keptAt && !ledger.reportOf(each),
    );
    if (open !== undefined) throw new Violation(`unreported result: booking ${open.id} after a transfer`);
  },

  async join(run) {
    const { cluster } = run;
    if (cluster.builds.size >= MAX_NODES) return;
    const id = nodeId(`n${cluster.builds.size + 1}`);
    await cluster.restart(id, someBuild(run));
    const change = { type: 'add', id, address: cluster.machine(id).address, role: 'voter' } as const;
    await atLeader(run, (group) => group.changeMembership([change], CALL));
  },

  async keep(run, node) {
    if (run.cluster.running.some((each) => statusOf(each).divergence !== undefined)) await run.keep(node);
  },

  /** Saves a backup, or restores the last one into a new cluster. */
  async backup(run, node) {
    const { backup } = run;
    run.backup = backup === undefined ? await briefly(run, node, () => saveBackup(node)) : undefined;
    if (backup === undefined) return;
    run.cluster.destroy();
    run.world.bucket.mayLackRecords ||= run.world.bucket.historyOf(run.cluster.label) === undefined;
    run.handlers.restored(run.bookings);
    // A restore takes longer than two right clocks differ.
    await waitFor(run.clock, 1_000);
    const file = path.join(run.world.folder, 'backup');
    writeFileSync(file, Buffer.concat(backup));
    run.hasRestored = true;
    run.cluster = new Replicas(run, 3, file);
    run.cutOff.clear();
    await run.cluster.startAll();
    await run.world.until('a node leads', () => run.cluster.findLeader() !== undefined);
  },
};

export function flipBit({ random }: Run, node: Node): void {
  const { machine } = node.replica;
  const transaction = new Transaction(machine.state, 'write');
  const spare = random.int(1e9);
  if ('spare' in transaction.state) transaction.state['spare'] = spare;
  if (!hasStopped(node)) machine.state = transaction.commit();
}
