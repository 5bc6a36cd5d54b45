import { crc32c, groupId, type RaftGroup } from '@lolraft/raft-core';
import { encodeSessions, findMember, isJoint } from '@lolraft/raft-core/internal';
import type { CallEnd, SimCall } from '../workload/calls.js';
import type { NewGroups } from '../actors/new-groups.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';
import { QUICK_DISK } from '../storage/sim-disk.js';
import { QUICK_SNAPSHOTS } from '../storage/sim-snapshots.js';
import { QUIET_NETWORK } from '../network/network-settings.js';

/** Election timeouts within which a healed cluster must recover. */
const RECOVERY_ELECTION_TIMEOUTS = 30;
/** Additional milliseconds for each entry that a node may have to catch up on, one message at a time. */
const CATCH_UP_MS_PER_ENTRY = 8;
/** The most writes that are sent to drive a state check. They are enough for the largest state of a scenario. */
const STATE_CHECK_WRITES = 4;
/** Milliseconds before another try. */
const RETRY_MS = 20;
const PROBE_KEY = 200;

/** Makes the network, the disks and the snapshot stores quick. */
export function endDelays(cluster: SimCluster): void {
  cluster.network.settings = { ...QUIET_NETWORK, delayMax: 1, dialMax: 10 };
  for (const { disk, snapshots } of cluster.nodes) {
    disk.settings = QUICK_DISK;
    // A large snapshot in small chunks takes thousands of steps.
    snapshots.settings = {
      ...snapshots.settings,
      stepMax: Math.min(snapshots.settings.stepMax, QUICK_SNAPSHOTS.stepMax),
    };
  }
}

/**
 * Checks liveness after the faults have ended. Within a bound, each group has one leader and serves a new write and a
 * linearizable read, all members have the same log and state, and all calls settle.
 */
export async function checkLiveness(cluster: SimCluster, isComplete: () => boolean = () => true): Promise<void> {
  endDelays(cluster);
  const timeout = recoveryTime(cluster);
  const deadline = cluster.now + timeout;
  const fail = (what: string): void => {
    if (cluster.kernel.violation !== undefined) return;
    cluster.kernel.violate('liveness', `${what}, ${timeout.toFixed(0)} ms after all faults were over`);
  };
  for (const [group, ledger] of cluster.ledgers.entries()) {
    if (!(await serve(cluster, group, deadline))) {
      fail(`${ledger.group} does not serve a fresh write and read`);
      return;
    }
  }
  const converged = (): boolean => isComplete() && cluster.ledgers.every((_, group) => hasConverged(cluster, group));
  if (!(await cluster.kernel.run(converged, deadline))) fail(`the nodes do not agree: ${describe(cluster)}`);
  const repaired = (): boolean => cluster.ledgers.every((_, group) => isRepairedOrDisputed(cluster, group));
  // The work budget for digesting a large state comes from writes, so a group with few writes gets more. Writes within
  // one interval share a check.
  const pause = cluster.consensus.electionTimeoutMin / 2 + (cluster.consensus.checkInterval ?? 0);
  for (let writes = 0; writes < STATE_CHECK_WRITES && !repaired(); writes++) {
    if (await cluster.kernel.run(repaired, Math.min(deadline, cluster.now + Math.max(pause, timeout / 20)))) break;
    for (const [group] of cluster.ledgers.entries()) await serve(cluster, group, deadline);
  }
  if (!(repaired() && converged()) && !(await cluster.kernel.run(() => repaired() && converged(), deadline)))
    fail(`a corrupt replica is not repaired: ${describe(cluster)}`);
  for (const [group] of cluster.ledgers.entries()) checkSessions(cluster, group);
  // Reads that wait at a node settle by their own time limit.
  const settled = (): boolean => cluster.calls.pending === 0;
  if (!(await cluster.kernel.run(settled, deadline + 6_000)))
    fail(`calls never settled: ${cluster.calls.describePending()}`);
}

/**
 * Creates a group while one of its members is down or restarts in a loop. With a bootstrap record, the others serve in
 * bounded time. Without one, they elect no leader. The member is running again at the end.
 */
export async function checkBootstrap(
  cluster: SimCluster,
  groups: NewGroups,
  absent: 'down' | 'restarting',
): Promise<void> {
  const members = groups.pickMembers(3);
  const [node] = members;
  if (node === undefined || members.length < 3) return;
  groups.absent = node;
  node.crash();
  const restartLater = (): void => {
    cluster.kernel.after(2 * cluster.consensus.electionTimeoutMin, () => {
      if (groups.absent === undefined) return;
      if (node.process === undefined) node.start();
      else node.crash();
      restartLater();
    });
  };
  if (absent === 'restarting') restartLater();
  const group = groups.add(members);
  const time = recoveryTime(cluster);
  const ledger = cluster.ledger(group);
  if (!groups.hasRecords) {
    if (await cluster.kernel.run(() => ledger.newestLeadership > 0, cluster.now + time / 2))
      ledger.violate('bootstrap', `has a leader without a record, while ${node.id} is ${absent}`);
  } else if (!(await serve(cluster, group, cluster.now + time)))
    ledger.violate(
      'bootstrap',
      `does not serve ${time.toFixed(0)} ms after its creation, while ${node.id} is ${absent}`,
    );
  groups.absent = undefined;
  node.start();
}

/**
 * Kills a host of a recovered cluster. Each group that keeps a majority must serve again, whatever happened before. In
 * the other groups, every member must stop reporting the dead host as its leader.
 */
export async function checkFailover(cluster: SimCluster): Promise<void> {
  // Groups become quiescent meanwhile, if they may.
  await cluster.kernel.run(() => false, cluster.now + cluster.consensus.electionTimeoutMin);
  const leaders = cluster.ledgers.map((_, group) => cluster.leader(group));
  const hosts = cluster.nodes.filter((node) => leaders.includes(node));
  if (hosts.length === 0) return;
  const victim = cluster.kernel.random.pick(hosts);
  const keepsMajority = leaders.map((leader, group) => {
    const voters = leader?.group(group)?.consensusState.configuration.voters ?? [];
    return voters.filter(({ id }) => id !== victim.id).length > voters.length / 2;
  });
  victim.crash();
  const time = recoveryTime(cluster);
  const deadline = cluster.now + time;
  for (const [group, ledger] of cluster.ledgers.entries()) {
    if (leaders[group] !== victim || keepsMajority[group] !== true || (await serve(cluster, group, deadline))) continue;
    ledger.violate('failover', `does not serve ${time.toFixed(0)} ms after the death of its leader ${victim.id}`);
    return;
  }
  const follows = (node: SimNode): boolean =>
    leaders.some((leader, index) => {
      const group = leader === victim ? node.group(index) : undefined;
      return group?.failure === undefined && group?.consensusState.leader === victim.id;
    });
  if (!(await cluster.kernel.run(() => !cluster.nodes.some(follows), deadline)))
    cluster.kernel.violate(
      'failover',
      `${String(cluster.nodes.find(follows)?.id)} still follows the dead ${victim.id}`,
    );
}

/** Milliseconds within which a cluster without faults must have recovered. */
export function recoveryTime({ nodes, ledgers, consensus }: SimCluster): number {
  const entries = Math.max(...nodes.flatMap(({ disk }) => ledgers.map((l) => lastIndex(disk, l.group))));
  return RECOVERY_ELECTION_TIMEOUTS * consensus.electionTimeoutMax + 5_000 + entries * CATCH_UP_MS_PER_ENTRY;
}

function lastIndex(disk: SimCluster['nodes'][number]['disk'], group: string): number {
  return disk.group(groupId(group))?.lastIndex ?? 0;
}

/** Sends one call. Returns undefined if the node is down. */
export type Probe = (leader: SimNode, done: (end: CallEnd) => void) => SimCall | undefined;

export function writeProbe(cluster: SimCluster, group: number, padding = 0): Probe {
  return (leader, done) => cluster.write(leader, cluster.put(PROBE_KEY, 7, group), { padding }, done);
}

export function readProbe(cluster: SimCluster, group: number): Probe {
  return (leader, done) => cluster.read(leader, group, PROBE_KEY, {}, done);
}

/** A session is the one entry that can be written without knowing the app. */
function defaultProbes(cluster: SimCluster, group: number): Probe[] {
  if (cluster.node(0).settings.app === undefined) return [writeProbe(cluster, group), readProbe(cluster, group)];
  return [(leader, done) => cluster.session(leader, group, 'open', 0, 0, done)];
}

/** Retries at the current leader until each probe has succeeded, in order. */
export async function serve(
  cluster: SimCluster,
  group: number,
  deadline: number,
  probes = defaultProbes(cluster, group),
): Promise<boolean> {
  for (const send of probes) {
    const ends: CallEnd[] = [];
    while (ends.at(-1)?.type !== 'ok') {
      if (cluster.now >= deadline || cluster.kernel.violation !== undefined) return false;
      const before = ends.length;
      const leader = cluster.leader(group);
      const sent =
        leader !== undefined &&
        send(leader, (outcome) => {
          ends.push(outcome);
        }) !== undefined;
      if (sent) await cluster.kernel.run(() => ends.length > before, deadline);
      // There is no leader, or only a stale one.
      if (ends.at(-1)?.type !== 'ok') await cluster.kernel.run(() => false, Math.min(deadline, cluster.now + RETRY_MS));
    }
  }
  return true;
}

/**
 * Whether all members match the sole leader. Runs after every step, so the conditions that usually fail come first.
 */
export function hasConverged(cluster: SimCluster, group: number): boolean {
  let leader: SimNode | undefined;
  for (const node of cluster.nodes) {
    const found = node.group(group);
    if (found?.failure !== undefined || found?.consensusState.role !== 'leader') continue;
    if (leader !== undefined) return false;
    leader = node;
  }
  const leading = leader?.group(group)?.consensusState;
  if (leader === undefined || leading === undefined || isJoint(leading.configuration)) return false;
  if (leading.configuration.learners.some(({ promoting }) => promoting)) return false;
  const last = leading.log.lastIndex;
  if (leading.appliedIndex !== last) return false;
  const digest = leader.app(group)?.digest;
  for (const node of cluster.nodes) {
    if (findMember(leading.configuration, node.id) === undefined) continue;
    const state = node.group(group)?.consensusState;
    const matchesLeader =
      state !== undefined &&
      state.leader === leader.id &&
      state.log.lastIndex === last &&
      state.log.durableIndex === last &&
      state.appliedIndex === last &&
      node.app(group)?.digest === digest &&
      node.healthy;
    if (!matchesLeader) return false;
  }
  return true;
}

/** Rule 23: all replicas have one state, unless they report that no majority agrees. */
function isRepairedOrDisputed(cluster: SimCluster, group: number): boolean {
  if (cluster.ledger(group).corrupted.size === 0) return true;
  const { nodes } = cluster;
  if (nodes.some((node) => node.isInRepair(group))) return false;
  if (new Set(nodes.map((node) => node.app(group)?.isCorrupt)).size === 1) return true;
  return nodes.some((node) => node.group(group)?.status().divergence !== undefined);
}

export function digestSessions({ sessionTable }: RaftGroup): number {
  let digest = sessionTable.size;
  for (const piece of encodeSessions(sessionTable.freeze())) digest = crc32c(piece, 0, piece.length, digest);
  return digest;
}

/** Rule 15: replicas at the same applied index have the same sessions and cached responses. */
function checkSessions(cluster: SimCluster, group: number): void {
  let first: { readonly node: SimNode; readonly index: number; readonly digest: number } | undefined;
  for (const node of cluster.nodes) {
    const found = node.group(group);
    if (found === undefined || found.failure !== undefined) continue;
    const { appliedIndex, commitIndex } = found.consensusState;
    if (appliedIndex < commitIndex) continue;
    const digest = digestSessions(found);
    first ??= { node, index: appliedIndex, digest };
    if (appliedIndex === first.index && digest !== first.digest)
      cluster
        .ledger(group)
        .violate('sessions', `${node.id} has different sessions after ${appliedIndex} from ${first.node.id}`);
  }
}

function describe(cluster: SimCluster): string {
  return cluster.nodes
    .flatMap((node) =>
      cluster.ledgers.map((ledger, group) => {
        const s = node.group(group)?.consensusState;
        return s === undefined
          ? `${node.id} down`
          : `${node.id} ${ledger.group} ${s.role} t${s.term} last=${s.log.lastIndex} commit=${s.commitIndex} ` +
              `applied=${s.appliedIndex}`;
      }),
    )
    .join('; ');
}
