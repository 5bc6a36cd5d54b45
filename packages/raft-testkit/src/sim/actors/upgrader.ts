import { CLUSTER_VERSION, type GroupSettings, type BuildVersions } from '@lolraft/raft-core';
import { BUILD_VERSIONS } from '@lolraft/raft-core/internal';
import type { CallEnd } from '../workload/calls.js';
import type { SimRandom } from '../kernel/random.js';
import type { Scenario, UpgradeSettings } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';

/** A build like the last release: it supports the floor, but begins a cluster at version 1, and leaves it there. */
const RELEASED = { min: BUILD_VERSIONS.min, max: CLUSTER_VERSION, floor: 1 };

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
 * Switches nodes between the last release and this build, one at a time, raises the cluster version above the floor
 * whether or not all members support it, and changes group settings. It never downgrades once that raise may have taken
 * effect. After the raise, a node that still runs the older build stops by itself, and is upgraded.
 */
export class Upgrader {
  readonly #cluster: SimCluster;
  readonly #settings: UpgradeSettings;
  readonly #random: SimRandom;
  readonly #initialGroups: number;
  /** Raises in flight. */
  #raising = 0;
  #raised = false;
  #stopped = false;

  constructor(cluster: SimCluster, settings: UpgradeSettings, initialGroups: number) {
    this.#cluster = cluster;
    this.#initialGroups = initialGroups;
    this.#settings = settings;
    this.#random = cluster.kernel.random.fork();
    const share = this.#random.pick([1, 1, 0.5]);
    for (const node of cluster.nodes) if (node.index === 0 || this.#random.chance(share)) node.build = RELEASED;
    this.#next();
  }

  static of(cluster: SimCluster, { upgrades, groups }: Scenario): Upgrader | undefined {
    return upgrades === undefined ? undefined : new Upgrader(cluster, upgrades, groups);
  }

  /**
   * Upgrades all nodes if a raise may have taken effect. Call before the nemesis stops and restarts the nodes that are
   * down.
   */
  stop(): void {
    this.#stopped = true;
    if (this.#mayRollBack) return;
    for (const node of this.#cluster.nodes) this.#switchBuild(node, BUILD_VERSIONS);
  }

  /** Rule 20: in a cluster that began with an older member, only the operator takes a group above the floor. */
  check(): void {
    if (!this.#mayRollBack) return;
    for (const ledger of this.#cluster.ledgers)
      if (ledger.membership.clusterVersion > CLUSTER_VERSION)
        ledger.violate('cluster version', `has version ${ledger.membership.clusterVersion} without a raise`);
  }

  get #mayRollBack(): boolean {
    return !this.#raised && this.#raising === 0;
  }

  #next(): void {
    this.#cluster.kernel.after(this.#random.between(0, 2 * this.#settings.every), () => {
      if (this.#stopped) return;
      this.check();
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
      const node = random.pick(this.#cluster.nodes);
      // Without an older member, the cluster would be a new one of this build, and could not roll back.
      const isNew = this.#cluster.ledgers.slice(0, this.#initialGroups).some(({ committed }) => committed === 0);
      const isOlder = this.#mayRollBack && (random.chance(0.35) || (isNew && node.index === 0));
      this.#switchBuild(node, isOlder ? RELEASED : BUILD_VERSIONS);
    } else if (leader !== undefined) {
      if (kind < 0.85) this.#raise(leader, group);
      else this.#set(leader, group, random.chance(0.5) ? { leases: random.chance(0.5) } : sessionLimits(random));
    }
  }

  /** Switches the node to `build`, and restarts it if it is running another one. */
  #switchBuild(node: SimNode, build: BuildVersions): void {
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
      [{ type: 'clusterVersion', version: BUILD_VERSIONS.max }],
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
