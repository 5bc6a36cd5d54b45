import type { RaftGroup, RaftHost } from '@lolraft/raft-core';
import { eraOf } from '@lolraft/raft-core/internal';
import { OutsideHost } from '../outside-host.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';
import type { SimDisk } from '../storage/sim-disk.js';
import type { SimSnapshotStorage } from '../storage/sim-snapshots.js';

/** A data directory on either side of a forced recovery. Rule 26 is checked after each step of its process. */
export class EraReplica {
  readonly node: SimNode;
  /** The term of each index that the surviving side has committed. Undefined: this directory is declared lost. */
  history: Map<number, number> | undefined;
  /** The era into which the administrator has last sent it. */
  orderedEra = 0;
  readonly #start: () => OutsideHost;
  #outside: OutsideHost;

  constructor(
    cluster: SimCluster,
    node: SimNode,
    disk: SimDisk,
    snapshots: SimSnapshotStorage,
    history: Map<number, number>,
  ) {
    this.node = node;
    this.history = history;
    this.#start = () => {
      cluster.kernel.trace.tell(cluster.now, node.id, `** starts on ${disk.store}`);
      const outside = new OutsideHost(cluster, node, { disk, snapshots, address: node.index });
      // The original runs no more.
      outside.transport.isCopy = false;
      outside.process.inspect = this.#checker((what) => cluster.ledger(0).violate('eras', `${node.id} ${what}`));
      return outside;
    };
    this.#outside = this.#start();
  }

  get host(): RaftHost | undefined {
    return this.#outside.process.alive ? this.#outside.host : undefined;
  }

  get group(): RaftGroup | undefined {
    return this.host && this.#outside.running[0];
  }

  get hasStopped(): boolean {
    return this.#outside.startError !== undefined || (this.host !== undefined && this.group === undefined);
  }

  kill(): void {
    if (this.#outside.process.alive) this.#outside.kill();
  }

  restart(): void {
    this.kill();
    this.#outside = this.#start();
  }

  #checker(violate: (what: string) => void): () => void {
    let era: number | undefined;
    let checked = 0;
    return () => {
      const { history, group } = this;
      if (history !== undefined && this.hasStopped) violate('stops, although it is not lost');
      if (group === undefined) return;
      const { term, seated, log, commitIndex } = group.consensusState;
      if (era !== undefined && ![era, this.orderedEra].includes(eraOf(term)))
        violate(`enters era ${eraOf(term)} by a message`);
      if (seated) era = eraOf(term);
      for (; history !== undefined && checked < commitIndex; checked++) {
        const found = log.termAt(checked + 1);
        if (found === undefined) continue;
        if ((history.get(checked + 1) ?? found) !== found) violate(`replaces the committed entry ${checked + 1}`);
        history.set(checked + 1, found);
      }
    };
  }
}
