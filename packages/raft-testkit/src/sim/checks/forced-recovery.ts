import { MemorySnapshotBucket } from '@lolraft/memory-kit';
import { DEFAULT_GROUP, type MemberChange, RaftError, type RaftGroup, type RaftHost } from '@lolraft/raft-core';
import { eraOf, findMember, isJoint } from '@lolraft/raft-core/internal';
import type { SimRandom } from '../kernel/random.js';
import { outsideDisk } from '../outside-host.js';
import type { SimCluster } from '../sim-cluster.js';
import { QUICK_SNAPSHOTS, SimSnapshotStorage } from '../storage/sim-snapshots.js';
import { encodeCommand } from '../workload/command.js';
import { EraReplica } from './era-replica.js';
import { recoveryTime } from './liveness.js';

type Step = (host: RaftHost) => Promise<unknown>;

function leaderOf(replicas: readonly EraReplica[]): RaftGroup | undefined {
  return replicas.find(({ group }) => group?.consensusState.role === 'leader')?.group;
}

/** Whether the replica has removed `others`. If each side has removed the other, neither dials, so they never meet. */
function hasRemoved({ group }: EraReplica, others: readonly EraReplica[]): boolean {
  return group !== undefined && !others.some(({ node }) => findMember(group.consensusState.configuration, node.id));
}

/**
 * Rule 26, as the last phase of a run with one group: a minority is recovered while the majority keeps writing. The
 * ledger knows only one history, so the nodes go on outside of it, on copies of their disks.
 */
export class ForcedRecoveryCheck {
  readonly #cluster: SimCluster;
  readonly #random: SimRandom;
  readonly #history = new Map<number, number>();
  #replicas: EraReplica[];

  constructor(cluster: SimCluster) {
    this.#cluster = cluster;
    this.#random = cluster.kernel.random.fork();
    const members = cluster.nodes.filter(({ id, disk }) => cluster.ledger(0).membership.binds(id, disk.store));
    for (const node of cluster.nodes) {
      node.crash();
      node.isAddressTaken = true;
      node.begins = 'joins';
    }
    this.#replicas = this.#random.shuffled(members).map((node) => {
      const disk = outsideDisk(cluster);
      disk.copyFrom(node.disk);
      return new EraReplica(cluster, node, disk, node.snapshots, this.#history);
    });
  }

  async run(): Promise<void> {
    const { kernel, network } = this.#cluster;
    const random = this.#random;
    await this.#serve('the restart');
    const voters = leaderOf(this.#replicas)?.consensusState.configuration.voters ?? [];
    const majority = random.shuffled(voters).slice(0, Math.floor(voters.length / 2) + 1);
    const lost = this.#replicas.filter(({ node }) => majority.some(({ id }) => id === node.id) || random.chance(0.1));
    const survivors = this.#replicas.filter((each) => !lost.includes(each));
    if (voters.length === 0 || survivors.length === 0) return;
    for (const each of lost) each.history = undefined;
    // Cut the survivors off one at a time, so that their logs differ.
    for (const { node } of survivors) {
      for (const other of lost) {
        network.cut(node.index, other.node.index);
        network.cut(other.node.index, node.index);
      }
      for (let i = random.int(6); i > 0; i--) await this.#write();
    }
    if (random.chance(0.5)) this.#change(lost, { type: 'remove', id: random.pick(survivors).node.id });
    await this.#recover(survivors);
    // The late replicas meet the recovered group only after their names have returned.
    const late = lost.filter(() => random.chance(0.3));
    for (const each of late) each.kill();
    network.healAll();
    if (random.chance(0.3)) random.pick(survivors).restart();
    for (const each of lost) if (!late.includes(each)) await this.#awaitStop(each, () => hasRemoved(each, survivors));
    this.#replicas = survivors;
    await this.#serve('the recovery');
    for (const each of lost) if (kernel.violation === undefined) await this.#return(each);
    if (kernel.violation !== undefined) return;
    const now = leaderOf(this.#replicas)?.consensusState.configuration.voters ?? voters;
    for (const { id } of voters)
      if (!now.some((voter) => voter.id === id)) this.#cluster.ledger(0).violate('recovery', `${id} votes no more`);
  }

  /** Repeats the steps of an administrator until one log has the new configuration. */
  async #recover(survivors: readonly EraReplica[]): Promise<void> {
    const random = this.#random;
    const keepsMembers = random.chance(0.5);
    let attempts = 0;
    await this.#retry('the recovery does not end', async () => {
      const seen = survivors.flatMap((replica) => (replica.group ? [{ ...replica.group.status(), replica }] : []));
      const [newest] = seen.sort((a, b) => b.lastTerm - a.lastTerm || b.lastIndex - a.lastIndex);
      if (newest === undefined || seen.length < survivors.length) return false;
      if (eraOf(newest.lastTerm) > 0) return true;
      // A log that lacks commits must be refused. That holds only before a crash, which may lose a commit index.
      const chosen = attempts++ === 0 ? random.pick(seen) : newest;
      const term = Math.max(...seen.map((each) => each.term));
      const fenced: Awaited<ReturnType<RaftHost['fenceGroup']>>[] = [];
      const crashChance = attempts < 4 ? 0.3 : 0;
      for (const each of seen.filter((other) => other !== chosen)) {
        const fence: Step = async (host) => fenced.push(await host.fenceGroup(DEFAULT_GROUP, { ...each, term }));
        if (!(await this.#step(each.replica, term, crashChance, fence))) return false;
      }
      const recovery = {
        ...chosen,
        term,
        survivors: fenced,
        keepsMembers,
        removed: [],
        commands: [],
      };
      return this.#step(chosen.replica, term, crashChance, (host) => host.recoverGroup(DEFAULT_GROUP, recovery));
    });
  }

  /** Whether a step of the recovery has succeeded. Its host may crash during it, or right after it. */
  async #step(replica: EraReplica, term: number, crashChance: number, step: Step): Promise<boolean> {
    const { kernel } = this.#cluster;
    const { host } = replica;
    if (host === undefined) return false;
    replica.orderedEra = eraOf(term) + 1;
    const call = this.#watch(step(host));
    const crashes = this.#random.chance(crashChance);
    const time = crashes ? this.#random.pick([0.1, 1, 10]) : recoveryTime(this.#cluster);
    await kernel.run(() => call.isOk !== undefined, kernel.now + time);
    if (crashes) replica.restart();
    return call.isOk === true;
  }

  /** Adds the name again with an empty disk. Then the old directory takes the address once more. */
  async #return(old: EraReplica): Promise<void> {
    const cluster = this.#cluster;
    const { id } = old.node;
    const snapshots = new SimSnapshotStorage(cluster.kernel, new MemorySnapshotBucket(), QUICK_SNAPSHOTS);
    const empty = new EraReplica(cluster, old.node, outsideDisk(cluster), snapshots, this.#history);
    this.#replicas.push(empty);
    await this.#retry(`${id} does not return`, () => {
      this.#change(this.#replicas, { type: 'add', id, address: `sim:${id}`, role: 'voter' });
      return empty.group?.consensusState.seated === true;
    });
    await this.#serve(`the return of ${id}`);
    empty.kill();
    old.restart();
    await this.#awaitStop(old);
    empty.restart();
    await this.#serve(`the old directory of ${id}`);
  }

  async #awaitStop(old: EraReplica, isApart = (): boolean => false): Promise<void> {
    await this.#retry(`the old directory of ${old.node.id} does not stop`, () => old.hasStopped || isApart());
    old.kill();
  }

  /** Waits until a write succeeds, all replicas have applied it, and all promotions have ended. */
  async #serve(after: string): Promise<void> {
    let index = Infinity;
    await this.#retry(`does not serve after ${after}`, () => {
      const leader = leaderOf(this.#replicas);
      if (leader === undefined) return false;
      this.#watch(this.#put(leader).then((written) => (index = Math.min(index, written.index))));
      const { configuration } = leader.consensusState;
      // A member that the recovery has kept does not run until its return.
      const running = configuration.learners.filter(({ id }) => this.#replicas.some(({ node }) => node.id === id));
      if (isJoint(configuration) || running.some(({ promoting }) => promoting)) return false;
      return this.#replicas.every(({ group }) => (group?.consensusState.appliedIndex ?? 0) >= index);
    });
  }

  async #retry(failure: string, attempt: () => boolean | Promise<boolean>): Promise<void> {
    const { kernel } = this.#cluster;
    const deadline = kernel.now + recoveryTime(this.#cluster);
    while (kernel.violation === undefined && !(await attempt())) {
      if (kernel.now > deadline) this.#cluster.ledger(0).violate('recovery', failure);
      await this.#write();
    }
  }

  /** Writes at the leaders of both sides, and lets some time pass. */
  async #write(): Promise<void> {
    const { kernel, consensus } = this.#cluster;
    for (const { group } of this.#replicas) if (group?.consensusState.role === 'leader') this.#watch(this.#put(group));
    await kernel.run(() => false, kernel.now + this.#random.between(0, consensus.electionTimeoutMax));
  }

  #put(group: RaftGroup): Promise<{ readonly index: number }> {
    return group.write(encodeCommand(this.#cluster.put(0, this.#random.int(1_000))));
  }

  #change(side: readonly EraReplica[], change: MemberChange): void {
    const leader = leaderOf(side);
    if (leader !== undefined) this.#watch(leader.changeConfiguration([change]));
  }

  /** Any call may be refused, but only with a typed error. */
  #watch(promise: Promise<unknown>): { readonly isOk?: boolean } {
    const { kernel } = this.#cluster;
    const call: { isOk?: boolean } = {};
    promise.then(
      () => (call.isOk = true),
      (error: unknown) => {
        call.isOk = false;
        if (error instanceof RaftError) kernel.trace.tell(kernel.now, '--', `refused: ${error.message}`);
        else kernel.escaped(error);
      },
    );
    return call;
  }
}
