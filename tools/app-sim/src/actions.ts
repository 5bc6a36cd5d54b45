// What operators and machines do to a cluster. A new feature of apps adds its action here.
import type { AppStatus } from '@lolraft/app';
import { decodeResult, Transaction } from '@lolraft/app/internal';
import { changeSnapshot, nodeId, waitFor } from '@lolraft/raft-core';
import { nodeIds } from '@lolraft/tool-cluster-kit';
import type { Build } from './app.js';
import { Cluster, ELECTION_TIMEOUT, hasStopped, type Node, request } from './cluster.js';
import { Violation } from './ledger.js';
import { attempt, CALL, type Run } from './run.js';

const MAX_NODES = 5;

/** The release, or a build of it with changed code. */
function someBuild({ release, fault, random }: Run): Build {
  const isChanged = (fault === 'price' || fault === 'fails') && random.below(3) > 0;
  return { ...release, isExtended: random.below(2) === 0, ...(isChanged && { mistake: fault }) };
}

/** A graceful restart. A node that serves with an alarm must keep its state. */
export async function restart(run: Run, node: Node, build: Build): Promise<void> {
  const { id, group, host } = node;
  const { cluster } = run;
  const { appliedIndex } = group.status();
  const isDisputed = appliedIndex >= (cluster.ledger.disputedAt ?? Infinity) && !run.hasKept;
  const rows = isDisputed && group.status().divergence !== undefined ? await run.read(node) : undefined;
  run.log(`${id} restarts with ${JSON.stringify(build)}`);
  await host.shutdown();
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
  cluster.network.heal();
  run.isCut = false;
  for (const id of cluster.builds.keys()) if (!cluster.nodes.has(id)) await cluster.startNode(id);
}

async function saveBackup({ group }: Node): Promise<Uint8Array[]> {
  const pieces: Uint8Array[] = [];
  await group.takeSnapshot();
  for await (const { bytes } of group.readSnapshot(new AbortController().signal)) pieces.push(Buffer.from(bytes));
  return pieces;
}

/** A snapshot may wait until a majority is back. */
function briefly<T>({ clock }: Run, call: Promise<T>): Promise<T | undefined> {
  return Promise.race([attempt(call), waitFor(clock, ELECTION_TIMEOUT).then(() => undefined)]);
}

/** Each action gets a node that runs. */
export const ACTIONS: Readonly<Record<string, (run: Run, node: Node) => unknown>> = {
  heal,
  deploy: (run, node) => restart(run, node, someBuild(run)),
  rollback: (run, node) => restart(run, node, { ...run.release, ...(!run.release.dropsPrevious && { version: 1 }) }),
  crash: (run, { id }) => run.cluster.restart(id, someBuild(run)),
  stop: (run, { id }) => run.cluster.stop(id),
  snapshot: (run, { group }) => briefly(run, group.takeSnapshot()),
  clock: ({ skews, random }, { id }) => skews.set(id, random.pick([-7_200_000, -500, 500, 7_200_000])),

  /** Restarts the nodes one by one under load, without waiting for readiness. */
  async rollout(run) {
    const build = someBuild(run);
    for (const node of run.random.shuffled(run.cluster.running)) {
      await restart(run, node, build);
      run.book();
      await waitFor(run.clock, run.random.below(ELECTION_TIMEOUT));
    }
  },

  upgrade(run, node) {
    run.release = { ...run.release, version: 2 };
    return ACTIONS['rollout']?.(run, node);
  },

  /** Drops version 1 from the code, if the status allows it. */
  async compact(run, node) {
    for (const { group } of run.cluster.running) if (run.random.below(4) > 0) await briefly(run, group.compact());
    const read = await attempt(run.cluster.findLeader()?.group.read(request('status', ''), CALL));
    const status = read && (decodeResult(read.value) as AppStatus);
    if (status?.oldestVersionNeeded !== 2 || run.members.length < run.cluster.builds.size) return;
    run.release = { ...run.release, dropsPrevious: true };
    await restart(run, node, run.release);
  },

  cut(run, node) {
    const { network, world, builds } = run.cluster;
    run.isCut = true;
    network.cut(
      [world.address(node.id)],
      [...builds.keys()].filter((id) => id !== node.id).map((id) => world.address(id)),
    );
  },

  async transfer(run, { id }) {
    const { ledger } = run.cluster;
    const leader = run.cluster.findLeader();
    if (leader === undefined) return;
    const { term, leadership } = leader.group.consensusState;
    const isHealthy =
      run.isHealthy && [...(leadership?.peers.values() ?? [])].every(({ state }) => state === 'replicate');
    if ((await attempt(leader.group.transferLeadership(nodeId(id), CALL))) === undefined || !isHealthy) return;
    const open = ledger.results.find(
      (each) => each.term === term && each.index > ledger.keptAt && !ledger.reportOf(each),
    );
    if (open !== undefined) throw new Violation(`unreported result: booking ${open.id} after a transfer`);
  },

  async join(run) {
    const { cluster } = run;
    if (cluster.builds.size >= MAX_NODES) return;
    const id = nodeId(`n${cluster.builds.size + 1}`);
    await cluster.startNode(id, someBuild(run));
    const change = { type: 'add', id, address: cluster.world.address(id), role: 'voter' } as const;
    await attempt(cluster.findLeader()?.group.changeMembership([change], CALL));
  },

  async keep(run, node) {
    if (run.cluster.running.some(({ group }) => group.status().divergence !== undefined)) await run.keep(node);
  },

  /** Saves a backup, or restores the last one into a new cluster. */
  async backup(run, node) {
    const { backup } = run;
    run.backup = backup === undefined ? await briefly(run, saveBackup(node)) : undefined;
    if (backup === undefined) return;
    await run.cluster.close();
    const pieces = async function* (): AsyncGenerator<Uint8Array> {
      yield* backup;
    };
    run.cluster = new Cluster(run, nodeIds(3), () => changeSnapshot(pieces(), { index: (taken) => taken + 10_000 }));
    run.release = { ...run.release, dropsPrevious: false };
    run.isCut = false;
    await run.cluster.start(undefined, run.release);
    await run.cluster.leader();
  },
};

export function flipBit({ random }: Run, node: Node): void {
  const { machine } = node.replica;
  const transaction = new Transaction(machine.state, 'write');
  const spare = random.below(1e9);
  if ('spare' in transaction.state) transaction.state['spare'] = spare;
  if (!hasStopped(node)) machine.state = transaction.commit();
}
