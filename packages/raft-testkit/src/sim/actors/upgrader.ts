import type { GroupSettings, VersionRange } from '@lolraft/raft-core';
import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import type { CallEnd } from '../workload/calls.js';
import type { SimRandom } from '../kernel/random.js';
import type { Scenario, UpgradeSettings } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';

/** A build that supports one more cluster version than this one. */
const NEXT: VersionRange = { min: BUILD_VERSIONS.min, max: BUILD_VERSIONS.max + 1 };

/**
 * Draws a session limit to set under load. Commands must still be applied exactly once, and calls must still settle.
 */
function sessionLimits(random: SimRandom): Partial<GroupSettings> {
  return random.pick<Partial<GroupSettings>>([
    { sessionWindow: random.pick([1, 2, 5, 4_096]) },
    { maxSessions: random.pick([1, 3, 10_000]) },
    { maxSessionSequences: random.pick([1, 10, 500_000]) },
    { maxSessionResponses: random.pick([0, 1, 4_096]) },
    { maxSessionResponseBytes: random.pick([0, 100, 4 * 1024 * 1024]) },
    { maxResponseBytes: random.pick([0, 300, 64 * 1024 * 1024]) },
  ]);
}

/**
 * Switches nodes between this build and the next, one at a time, raises the cluster version whether or not all members
 * support it, and changes group settings. It never downgrades once a raise may have taken effect. A node that still
 * runs the older build after a raise stops by itself, and is upgraded.
 */
export class Upgrader {
  readonly #cluster: SimCluster;
  readonly #settings: UpgradeSettings;
  readonly #random: SimRandom;
  /** Raises in flight. */
  #raising = 0;
  #raised = false;
  #stopped = false;

  constructor(cluster: SimCluster, settings: UpgradeSettings) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#random = cluster.kernel.random.fork();
    for (const node of cluster.nodes) if (this.#random.chance(0.5)) node.build = NEXT;
    this.#next();
  }

  static of(cluster: SimCluster, { upgrades }: Scenario): Upgrader | undefined {
    return upgrades === undefined ? undefined : new Upgrader(cluster, upgrades);
  }

  /**
   * Upgrades all nodes if a raise may have taken effect. Call before the nemesis stops and restarts the nodes that are
   * down.
   */
  stop(): void {
    this.#stopped = true;
    if (!this.#raised && this.#raising === 0) return;
    for (const node of this.#cluster.nodes) this.#switchBuild(node, NEXT);
  }

  #next(): void {
    this.#cluster.kernel.after(this.#random.between(0, 2 * this.#settings.every), () => {
      if (this.#stopped) return;
      this.#act();
      this.#next();
    });
  }

  #act(): void {
    const random = this.#random;
    const kind = random.unit();
    const group = random.int(this.#cluster.ledgers.length);
    const leader = random.chance(0.9) ? this.#cluster.leader(group) : random.pick(this.#cluster.nodes);
    if (kind < 0.6) {
      const mayDowngrade = !this.#raised && this.#raising === 0;
      this.#switchBuild(random.pick(this.#cluster.nodes), mayDowngrade && random.chance(0.35) ? BUILD_VERSIONS : NEXT);
    } else if (leader !== undefined) {
      if (kind < 0.85) this.#raise(leader, group);
      else this.#set(leader, group, random.chance(0.5) ? { leases: random.chance(0.5) } : sessionLimits(random));
    }
  }

  /** Switches the node to `build`, and restarts it if it is running another one. */
  #switchBuild(node: SimNode, build: VersionRange): void {
    if (node.build === build) return;
    const { kernel } = this.#cluster;
    kernel.trace.tell(kernel.now, node.id, `-- runs a build of cluster versions up to ${build.max} from now on`);
    node.build = build;
    if (node.process === undefined) return;
    node.crash();
    node.start();
  }

  #raise(leader: SimNode, group: number): void {
    const call = this.#cluster.change(
      leader,
      group,
      [{ type: 'clusterVersion', version: NEXT.max }],
      { timeout: this.#cluster.consensus.electionTimeoutMax * 20 },
      (end: CallEnd) => {
        this.#raising--;
        if (end.type !== 'notApplied') this.#raised = true;
        if (end.type === 'ok') this.#cluster.raises++;
      },
    );
    if (call !== undefined) this.#raising++;
  }

  #set(leader: SimNode, group: number, settings: Partial<GroupSettings>): void {
    this.#cluster.change(
      leader,
      group,
      [{ type: 'settings', settings }],
      { timeout: this.#cluster.consensus.electionTimeoutMax * 20 },
      (end: CallEnd) => {
        if (end.type === 'ok') this.#cluster.settingChanges++;
      },
    );
  }
}
