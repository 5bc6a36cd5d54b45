import { RaftError, type RaftGroup } from '@lolraft/raft-core';
import { openResource } from '@lolraft/raft-core/internal';
import type { Ledger } from '../checks/ledger.js';
import type { SimProcess } from '../kernel/process.js';
import type { SimCluster } from '../sim-cluster.js';
import type { SimNode } from '../sim-node.js';
import { SimState } from '../workload/sim-state.js';
import type { ReplicaChecker } from './replica-checker.js';
import type { StateDirectory } from './state-directory.js';

async function* bytesOf(group: RaftGroup): AsyncGenerator<Uint8Array> {
  for await (const { bytes } of group.readSnapshot(new AbortController().signal)) yield bytes;
}

/** Reads backups. Each must fail with a `RaftError`, or be a complete snapshot with the state at its index. */
export class Backups {
  readonly #cluster: SimCluster;
  readonly #directories: readonly StateDirectory[];
  readonly #pending = new Set<{ readonly process: SimProcess; readonly checker: ReplicaChecker }>();
  completed = 0;

  constructor(cluster: SimCluster, directories: readonly StateDirectory[]) {
    this.#cluster = cluster;
    this.#directories = directories;
  }

  /** @param isFresh Whether to take a snapshot first. */
  begin(node: SimNode, index: number, isFresh: boolean): void {
    const { kernel } = this.#cluster;
    const { process } = node;
    const group = node.group(index);
    const checker = this.#directories[node.index]?.replica(index).checker;
    if (process === undefined || group === undefined || checker === undefined) return;
    const backup = { process, checker };
    this.#pending.add(backup);
    checker.exportRequests++;
    process.input(() => {
      kernel.trace.tell(kernel.now, node.id, `-- a backup of ${group.id} begins`);
      this.#read(node, group, this.#cluster.ledger(index), isFresh)
        .finally(() => this.#pending.delete(backup))
        .catch((error: unknown) => {
          if (!(error instanceof RaftError)) kernel.escaped(error);
          kernel.trace.tell(kernel.now, node.id, `-- a backup of ${group.id} fails: ${String(error)}`);
        });
    });
  }

  async #read({ id }: SimNode, group: RaftGroup, ledger: Ledger, isFresh: boolean): Promise<void> {
    const taken = isFresh ? (await group.takeSnapshot()).index : 0;
    const { header, state } = await openResource(bytesOf(group), { allowsCheckpoint: true });
    if (header.checkpoint !== undefined) ledger.violate('durable state', `${id} gives a checkpoint as a backup`);
    if (header.index < taken) ledger.violate('snapshot', `${id} gives a backup at ${header.index} after ${taken}`);
    ledger.installs(`the backup of ${id}`, header.index, await SimState.read({ ...header, read: () => state }));
    this.completed++;
  }

  checkEnded(): void {
    for (const { process, checker } of this.#pending) if (process.alive) checker.fail('never ends a backup');
  }
}
