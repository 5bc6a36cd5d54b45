import { groupId } from '@lolraft/raft-core';
import { findMember } from '@lolraft/raft-core/internal';
import { OutsideHost, outsideDisk } from '../outside-host.js';
import type { SimRandom } from '../kernel/random.js';
import type { DuplicateSettings, Scenario } from '../scenarios/scenario.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimDisk } from '../storage/sim-disk.js';
import type { Station } from '../network/sim-network.js';
import type { SimNode } from '../sim-node.js';

/** Milliseconds in which a process on a quick disk starts, or records that it must stop. */
const SETTLE_MS = 50;

/**
 * Starts a second process of a running node at another address, on a copy of its disk or on an empty one. The original
 * must keep running, no peer may drop it in favour of an empty disk, and a rejected copy must stop permanently.
 */
export class Duplicates {
  readonly #cluster: SimCluster;
  readonly #settings: DuplicateSettings;
  readonly #random: SimRandom;
  #host: OutsideHost | undefined;
  #stopped = false;

  constructor(cluster: SimCluster, settings: DuplicateSettings) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#random = cluster.kernel.random.fork();
    cluster.network.onDisplace = (at, former, next) => {
      this.#checkDisplaced(at, former, next);
    };
    this.#next();
  }

  static of(cluster: SimCluster, { duplicates }: Scenario): Duplicates | undefined {
    return duplicates === undefined ? undefined : new Duplicates(cluster, duplicates);
  }

  stop(): void {
    this.#stopped = true;
    this.#host?.kill();
  }

  #later(delay: number, run: () => void): void {
    this.#cluster.kernel.after(delay, () => {
      if (!this.#stopped) run();
    });
  }

  #next(): void {
    this.#later(this.#random.between(0, 2 * this.#settings.every), () => {
      const node = this.#random.pick(this.#cluster.nodes);
      if (this.#isEstablished(node)) this.#start(node);
      else this.#next();
    });
  }

  /** Until the node and all initial members are bound, a group may rightly bind an empty disk or bootstrap with it. */
  #isEstablished(node: SimNode): boolean {
    const { nodes, ledgers } = this.#cluster;
    return nodes
      .filter((each) => each === node || each.begins === 'founds')
      .every((each) => ledgers.every((_, group) => each.group(group)?.consensusState.seated === true));
  }

  #start(node: SimNode): void {
    const { kernel, network, consensus } = this.#cluster;
    const disk = outsideDisk(this.#cluster);
    const isCopy = this.#random.chance(this.#settings.copies);
    if (isCopy) disk.copyFrom(node.disk);
    kernel.trace.tell(kernel.now, node.id, `** is started once more, on ${isCopy ? 'a copy of its' : 'an empty'} disk`);
    let refusedAt = Infinity;
    const host = new OutsideHost(this.#cluster, node, {
      disk,
      address: network.otherAddress,
      observe: (handlers) => ({
        ...handlers,
        onOriginalRunning: (peer) => {
          refusedAt = Math.min(refusedAt, kernel.now);
          handlers.onOriginalRunning?.(peer);
        },
      }),
    });
    this.#host = host;
    this.#later(consensus.electionTimeoutMax * this.#random.pick([0.5, 2, 4]), () => {
      const wasRefused = kernel.now > refusedAt + SETTLE_MS;
      if (wasRefused) this.#checkStopped(host, `the copy of ${node.id} still runs after it was refused`);
      host.kill();
      if (wasRefused) this.#restartAlone(node, disk);
      else this.#next();
    });
  }

  /** Restarts a refused copy without peers, so that it must remember the refusal itself. */
  #restartAlone(node: SimNode, disk: SimDisk): void {
    const host = new OutsideHost(this.#cluster, node, { disk, address: this.#cluster.network.otherAddress });
    host.transport.setPeers = () => undefined;
    this.#host = host;
    this.#later(SETTLE_MS + this.#cluster.consensus.electionTimeoutMin, () => {
      this.#checkStopped(host, `the refused copy of ${node.id} runs again after a restart`);
      host.kill();
      this.#next();
    });
  }

  #checkStopped({ running }: OutsideHost, what: string): void {
    if (running.length > 0) this.#cluster.kernel.violate('copy', what);
  }

  /** Rule 19: a host that knows a node's store keeps its connection to that store. */
  #checkDisplaced(at: Station, { identity: { node, store } }: Station, next: Station): void {
    if (next.identity.store === store) return;
    for (const ledger of this.#cluster.ledgers) {
      const running = this.#cluster.node(at.index).host?.groups.get(groupId(ledger.group));
      if (running === undefined) continue;
      const { configurations, commitIndex } = running.consensusState;
      if (findMember(configurations.at(commitIndex).configuration, node)?.store === store)
        ledger.violate('empty twin', `${at.identity.node} drops ${node} for a process with another disk`);
    }
  }
}
