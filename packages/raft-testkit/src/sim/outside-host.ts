import { MemorySnapshots } from '@lolraft/memory-kit';
import { type RaftGroup, RaftHost, type TransportHandlers } from '@lolraft/raft-core';
import { SimProcess } from './kernel/process.js';
import { type AppWatcher, SimApp } from './workload/sim-app.js';
import { clockOf, type SimClock } from './kernel/sim-clock.js';
import type { SimCluster } from './sim-cluster.js';
import { QUICK_DISK, SimDisk } from './storage/sim-disk.js';
import type { SimNode } from './sim-node.js';
import type { SimSnapshotStorage } from './storage/sim-snapshots.js';
import { SimStorage } from './storage/sim-storage.js';
import { SimTransport } from './network/sim-transport.js';

const UNWATCHED: AppWatcher = {
  onApply: () => undefined,
  onInstall: () => undefined,
  onQuery: () => undefined,
  onBroken: () => undefined,
  later: undefined,
};

/** A disk without faults, which no ledger watches. */
export function outsideDisk({ kernel, network }: SimCluster): SimDisk {
  return new SimDisk(kernel, network.otherAddress, QUICK_DISK);
}

export interface OutsideOptions {
  readonly disk: SimDisk;
  /** The snapshot store. Default: an empty store that ends with the process. */
  readonly snapshots?: SimSnapshotStorage;
  /** The index of the process's address on the network. */
  readonly address: number;
  /** Whether the process bootstraps or joins. Default: as the node's next start. */
  readonly begins?: SimNode['begins'];
  /** Wraps the handlers of the host, to see what its transport reports. */
  readonly observe?: (handlers: TransportHandlers) => TransportHandlers;
}

/**
 * A process with the id and the usual options of a node, on a disk that the cluster must not accept. Clients do not
 * call it, and the ledgers do not record what it does: it may rightly be a second cluster for a while.
 */
export class OutsideHost {
  readonly process: SimProcess;
  readonly transport: SimTransport;
  readonly #disk: SimDisk;
  readonly #clock: SimClock;
  readonly #snapshots: SimSnapshotStorage | undefined;
  host: RaftHost | undefined;
  startError: unknown;

  constructor({ kernel, network, ledgers }: SimCluster, node: SimNode, options: OutsideOptions) {
    const { disk, snapshots, address, begins, observe } = options;
    const process = new SimProcess(kernel, { turnMin: 0, turnMax: 0 });
    const transport = new SimTransport(
      network,
      process,
      address,
      address === node.index ? `sim:${node.id}` : 'sim:other',
    );
    transport.isCopy = disk.store === node.disk.store;
    if (observe !== undefined) {
      const start = transport.start.bind(transport);
      transport.start = (identity, handlers) => start(identity, observe(handlers));
    }
    this.process = process;
    this.transport = transport;
    this.#disk = disk;
    this.#snapshots = snapshots;
    this.#clock = clockOf(process, { rate: 1, origin: 0, slack: 0 });
    const { compaction } = node.settings;
    kernel.stir();
    RaftHost.start(
      {
        ...node.usualOptions(
          ledgers.map(() => new SimApp(UNWATCHED, 0)),
          begins,
        ),
        transport,
        storage: new SimStorage(kernel, disk, process),
        clock: this.#clock,
        ...(compaction && { snapshots: snapshots?.open(process) ?? new MemorySnapshots(), compaction }),
      },
      node.build,
    ).then(
      (host) => {
        this.host = host;
      },
      // Refusing to start may be correct behaviour for this process.
      (error: unknown) => {
        this.startError = error;
      },
    );
  }

  /** The groups that take part. One that has stopped may still wait for its app before it reports a failure. */
  get running(): RaftGroup[] {
    return [...(this.host?.groups.values() ?? [])].filter(
      (group) => group.failure === undefined && !group.consensusState.stopped,
    );
  }

  kill(): void {
    this.process.kill();
    this.#clock.freeze();
    this.transport.detach();
    this.#disk.powerLoss();
    this.#snapshots?.powerLoss();
  }
}
